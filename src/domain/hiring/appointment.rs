//! Appointments: the time and place of a live interview.

pub mod format;
pub mod invitation;

use serde::{Deserialize, Serialize};

use super::position;
use crate::error_key::ErrorKey;
use crate::id::{InterviewId, PositionId};
use crate::limit;
use crate::refusal::FieldError;
use crate::text_validation::wrong;
use crate::time::Time;

/// An appointment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Appointment {
    /// The interview.
    pub interview: InterviewId,
    /// The start time.
    pub starts_at: Time,
    /// The duration.
    pub minutes: u32,
    /// The IANA name of the time zone in which it was scheduled.
    pub time_zone: String,
    /// A room, an address or the URL of an external meeting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    /// The position that it is for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<PositionId>,
    /// The round of that position.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub round: Option<String>,
}

impl Appointment {
    /// The end time.
    pub fn ends_at(&self) -> Time {
        self.starts_at.plus_ms(i64::from(self.minutes) * 60_000)
    }

    /// Returns all validation errors. The caller checks that the time zone exists.
    pub fn errors(&self) -> Vec<FieldError> {
        let mut found: Vec<FieldError> =
            position::minutes("minutes", self.minutes).into_iter().collect();
        found.extend(self.place.as_deref().and_then(|place| check_place("place", place)));
        found
    }
}

/// Whether a place is the link to an online meeting.
pub fn is_link(place: &str) -> bool {
    place.starts_with("https://") || place.starts_with("http://")
}

fn check_place(field: &str, place: &str) -> Option<FieldError> {
    // A place used to be a link always, so a client may still render it as one.
    let lower = place.to_lowercase();
    let is_script = ["javascript:", "vbscript:", "data:text/"].iter().any(|s| lower.starts_with(s));
    if place.len() > limit::PLACE_BYTES_MAX {
        let error = wrong(field, format!("must be at most {} bytes long", limit::PLACE_BYTES_MAX));
        return Some(error.with_key(ErrorKey::over_bytes(place, limit::PLACE_BYTES_MAX)));
    }
    let detail = "must be a room, an address or a meeting link, on one line";
    (is_script || place.chars().any(char::is_control))
        .then(|| wrong(field, detail).with_key(ErrorKey::NotAPlace))
}
