//! Commands on changes to scheduled interviews, reminders and decision emails.

use serde::{Deserialize, Serialize};

use super::Policy;
use crate::id::{InterviewId, PersonId, PositionId};
pub use crate::operations::mail::DecisionEmail;
use crate::schema_version::RECRUITING;
use crate::time::Time;

/// A command on changes to scheduled interviews, reminders and decision emails.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum ScheduleCommand {
    /// Changes the interviewers and the lead of an interview that has not started.
    ChangePanel {
        /// The interview.
        interview: InterviewId,
        /// The interviewers to add.
        add: Vec<PersonId>,
        /// The interviewers to remove.
        remove: Vec<PersonId>,
        /// The new lead, who becomes the interview's owner.
        lead: Option<PersonId>,
    },
    /// Records whether the leader has a mail server. Invitations are queued only if it has.
    EnableEmail {
        /// Whether it has.
        enabled: bool,
    },
    /// Queues reminders, except those that were queued before.
    Remind {
        /// An interview that was moved beyond this time in the meantime gets no reminder yet.
        starts_by: Time,
        /// The members to remind of an upcoming interview.
        interviews: Vec<(InterviewId, PersonId)>,
        /// The interviewers to remind of their scorecard.
        scorecards: Vec<(InterviewId, PersonId)>,
    },
    /// Stores and queues emails to candidates of a position.
    EmailCandidates {
        /// The position.
        position: PositionId,
        /// The emails.
        emails: Vec<DecisionEmail>,
    },
}

impl ScheduleCommand {
    /// Cancelling is vital, and so are the emails that announce it.
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::ChangePanel { .. } | Self::Remind { .. } => Policy::since(RECRUITING),
            Self::EnableEmail { .. } => Policy::since(RECRUITING).vital(),
            Self::EmailCandidates { .. } => Policy::since(RECRUITING).interactive(),
        }
    }

    /// Whether open rooms must reload their members and owner.
    pub fn changes_panel(&self) -> bool {
        matches!(self, ScheduleCommand::ChangePanel { .. })
    }
}
