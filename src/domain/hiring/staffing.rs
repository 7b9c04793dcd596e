//! Changes of staff: a position's new owner, a declined interview, a substitute and a handover.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::command_policy::Policy;
use crate::id::{InterviewId, PersonId, PositionId};
use crate::schema_version::PLAN_CHANGES;

/// The interviews, and the scorecards, that one command hands over. Each costs about as much as
/// scheduling an interview.
pub const HANDOVER_ITEMS_MAX: usize = 25;

/// Why an interviewer has to be replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum VacancyReason {
    /// They declined the interview.
    Declined,
    /// Their account is disabled.
    Disabled,
    /// They lost their role, or apply for the position.
    Ineligible,
    /// Their account was erased.
    Erased,
}

/// One part of a handover.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Handover {
    /// Who gives up their work.
    pub from: PersonId,
    /// Who takes their place as owner, decision maker and member of the hiring team.
    pub manager: Option<PersonId>,
    /// Who takes their place in rounds, booking links and interviews.
    pub interviewer: Option<PersonId>,
    /// One position at a time, because it can have thousands of booking links.
    pub position: Option<PositionId>,
    /// The interviews for `interviewer`.
    pub interviews: Vec<InterviewId>,
    /// The interviews whose scorecards are closed without a rating.
    pub scorecards: Vec<InterviewId>,
}

/// A command that changes who does the work.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum StaffingCommand {
    /// Gives a position to another manager.
    SetOwner {
        /// The position.
        position: PositionId,
        /// Its new owner.
        owner: PersonId,
    },
    /// Declines an interview at its current time for the author, or undoes that.
    Decline {
        /// The interview.
        interview: InterviewId,
        /// `false` undoes it.
        declined: bool,
    },
    /// Replaces one interviewer, and changes nothing else.
    Substitute {
        /// The interview.
        interview: InterviewId,
        /// `None` for an erased interviewer.
        leaves: Option<PersonId>,
        /// `None` if the rest of the panel goes ahead.
        joins: Option<PersonId>,
    },
    /// Passes a person's work on.
    HandOver(Handover),
}

impl Handover {
    /// Whether there is nothing to hand over.
    pub fn is_empty(&self) -> bool {
        self.position.is_none() && self.interviews.is_empty() && self.scorecards.is_empty()
    }
}

impl StaffingCommand {
    /// An API token cannot change who has access to a position.
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::SetOwner { .. } | Self::HandOver(_) => Policy::since(PLAN_CHANGES).interactive(),
            Self::Decline { .. } | Self::Substitute { .. } => Policy::since(PLAN_CHANGES),
        }
    }

    /// Whether open rooms must reload their members.
    pub fn changes_panel(&self) -> bool {
        matches!(self, Self::Substitute { .. } | Self::HandOver(_))
    }
}

/// Puts `to` in the place of `from`, without listing them twice.
pub fn replace(people: &mut Vec<PersonId>, from: PersonId, to: PersonId) {
    let is_listed = people.contains(&to);
    if let Some(place) = people.iter_mut().find(|one| **one == from && !is_listed) {
        *place = to;
    }
    people.retain(|one| *one != from || from == to);
}

/// Whether a colleague could take an interview, best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SubstituteStatus {
    /// A candidate could book them at that time.
    Free,
    /// They have no other interview then, but have set no hours, or their calendar is out of date.
    Unknown,
    /// It is outside their hours, or against their buffer or daily maximum.
    OutsideHours,
    /// They have another interview or a calendar event.
    Busy,
}
