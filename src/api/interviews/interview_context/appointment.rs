//! Validates a requested appointment and pins a kit.

use greenroom_auth::cluster_secrets::hash_token;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::appointment::Appointment;
use greenroom_domain::hiring::position::PinnedKit;
use greenroom_domain::id::{InterviewId, PositionId};
use greenroom_domain::interviews::kit::Kit;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::{without_direction_marks, wrong};
use greenroom_domain::time::Time;
use greenroom_export::icalendar::is_zone;
use serde_json::json;

use super::moment;

/// An appointment as requested, before validation.
#[derive(Clone)]
pub(crate) struct AppointmentInput<'a> {
    pub(crate) interview: InterviewId,
    pub(crate) starts_at: &'a str,
    pub(crate) minutes: u32,
    pub(crate) time_zone: &'a str,
    pub(crate) place: Option<&'a str>,
    pub(crate) position: Option<PositionId>,
    pub(crate) round: Option<String>,
}

/// Validates the input and reports all invalid fields at once.
pub(crate) fn checked(input: AppointmentInput<'_>) -> Result<Appointment, Refusal> {
    let starts_at = moment("starts_at", Some(input.starts_at));
    let place = input.place.map(without_direction_marks);
    let place = place.as_deref().map(str::trim).filter(|place| !place.is_empty());
    let appointment = Appointment {
        interview: input.interview,
        starts_at: starts_at.as_ref().ok().copied().flatten().unwrap_or(Time(0)),
        minutes: input.minutes,
        time_zone: input.time_zone.to_owned(),
        place: place.map(str::to_owned),
        position: input.position,
        round: input.round,
    };
    let mut errors = appointment.errors();
    errors.extend(starts_at.err());
    if !is_zone(input.time_zone) {
        let detail = "is not a time zone; send an IANA name such as Europe/Berlin or Etc/UTC";
        errors.push(wrong("time_zone", detail).with_key(ErrorKey::UnknownTimeZone));
    }
    if errors.is_empty() { Ok(appointment) } else { Err(Refusal::fields(errors)) }
}

/// Pairs a kit with its SHA-256, under which its content is stored once.
pub(crate) fn pinned(kit: Kit) -> PinnedKit {
    PinnedKit { sha256: hash_token(&json!(kit).to_string()), kit }
}
