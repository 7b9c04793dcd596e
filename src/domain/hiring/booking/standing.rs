//! Whether a booking link can be used now, and what its holder is told if not.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::accounts::person::Person;
use crate::error_key::ErrorKey;
use crate::interviews::interview::InterviewState;
use crate::refusal::{Refusal, RefusalCode};
use crate::time::Time;

/// Why a link is not active.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum LinkEndReason {
    /// The position is closed.
    PositionClosed,
    /// The position no longer has the link's round.
    RoundRemoved,
    /// The candidate was moved to another round.
    RoundChanged,
    /// The round has an interview that this link cannot change.
    Scheduled,
    /// The interview has taken place.
    Held,
    /// The interview was cancelled.
    Cancelled,
    /// The candidate withdrew through this link.
    Withdrawn,
    /// There is a newer link.
    Replaced,
    /// Any other cause, so that a link never announces a decision.
    Stopped,
}

impl LinkEndReason {
    /// Tells the link's holder what happened and whom to ask.
    pub fn explain(self, contact: Option<Person>) -> String {
        let name = |person: Person| format!("{} at {}", person.display_name, person.email.as_str());
        let whom = contact.map_or_else(|| "the hiring team".to_owned(), name);
        format!("{}. If you have questions, write to {whom}", self.describe())
    }

    /// The refusal for a genuine token that opens nothing any more.
    pub fn not_found(self, contact: Option<Person>) -> Refusal {
        let person = contact.as_ref();
        let key = ErrorKey::LinkEnded {
            reason: serde_json::json!(self).as_str().unwrap_or_default().to_owned(),
            contacts: usize::from(person.is_some()),
            name: person.map(|person| person.display_name.clone()).unwrap_or_default(),
            email: person.map(|person| person.email.as_str().to_owned()).unwrap_or_default(),
        };
        Refusal::new(RefusalCode::NotFound, self.explain(contact)).about("token").with_key(key)
    }

    const fn describe(self) -> &'static str {
        match self {
            Self::PositionClosed => "this position is closed",
            Self::RoundRemoved => "this interview is no longer part of the hiring process",
            Self::RoundChanged => "your application has moved to a different interview",
            Self::Scheduled => "the hiring team has scheduled this interview",
            Self::Held => "this interview has taken place",
            Self::Cancelled => "this interview was cancelled",
            Self::Withdrawn => "you withdrew your application",
            Self::Replaced => "this link was replaced, so look for a newer email",
            Self::Stopped => "this link was deactivated",
        }
    }
}

impl From<LinkEndReason> for Refusal {
    fn from(reason: LinkEndReason) -> Refusal {
        Refusal::conflict(format!("{}; open the link again to see whom to ask", reason.describe()))
    }
}

/// The facts around a link. They are not stored with it, so undoing one restores the link.
#[derive(Clone, Copy, Debug)]
pub struct Circumstances {
    /// Whether the position is closed.
    pub is_closed: bool,
    /// Whether the position has the link's round.
    pub has_round: bool,
    /// Whether a status, a decision or a disabled account keeps the candidate from booking.
    pub is_suspended: bool,
    /// Whether it is unused, and a later round has begun since it was sent.
    pub is_overtaken: bool,
    /// Whether the application's status is Withdrawn.
    pub is_withdrawn: bool,
    /// The link's interview, while the candidate is its member.
    pub interview: Option<LinkedInterview>,
}

/// The interview of a link.
#[derive(Clone, Copy, Debug)]
pub struct LinkedInterview {
    /// Its lifecycle state.
    pub state: InterviewState,
    /// Its scheduled start.
    pub starts_at: Time,
    /// Whether it has started or has other candidates.
    pub is_fixed: bool,
}
