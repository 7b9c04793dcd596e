//! Alerts: the urgent tasks, which are stored until they are dealt with and send one email.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::command_policy::Policy;
use crate::id::PersonId;
use crate::schema_version::BOOKING;
use crate::time::Time;

/// The event name of an alert's email in the outbox.
pub const ALERT_EVENT: &str = "task.alert";

/// What an alert is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum AlertKind {
    /// A candidate requested an adjustment.
    Adjustment,
    /// An email failed, or is stuck in the queue while an interview depends on it.
    Bounce,
    /// None of the offered times works for a candidate.
    NoTime,
    /// A candidate withdrew.
    Withdrawal,
    /// The person's calendar feed cannot be read.
    Calendar,
    /// A booking link needs the person's weekly hours.
    Hours,
    /// A candidate wrote in the chat before their interview started.
    Message,
    /// An interviewer declined. It is listed as the task to replace them, not as an alert.
    Declined,
    /// An interviewer has left. It is listed in the same way.
    Vacancy,
    /// The open booking links of a round have no interviewer left.
    Unstaffed,
    /// A candidate's interview changed while email was off, so they must be told in another way.
    Changed,
    /// The same for an interview that was cancelled.
    Cancelled,
    /// A candidate whose application had ended applied again, and is new.
    Reapplied,
}

impl AlertKind {
    /// Whether it ends only with a change to the panel, and cannot be marked as done.
    pub fn is_about_panel(self) -> bool {
        matches!(self, Self::Declined | Self::Vacancy)
    }
}

/// The email about one alert.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlertEmail {
    /// The alert's id.
    pub alert: String,
    /// The recipient; `None` if no email is to be sent.
    pub to: Option<PersonId>,
}

/// A command on alerts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum TaskCommand {
    /// Marks an alert as done, or opens it again.
    Mark {
        /// The alert's id.
        alert: String,
        /// Its time as the caller saw it. A request that has changed since stays open.
        at: Time,
        /// Whether it is done.
        done: bool,
    },
    /// Queues the email of each alert that has had none.
    Notify {
        /// The emails.
        emails: Vec<AlertEmail>,
    },
}

impl TaskCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Mark { .. } | Self::Notify { .. } => Policy::since(BOOKING),
        }
    }
}
