//! Commands that refuse a stale save and that reopen a position.

use serde::{Deserialize, Serialize};

use crate::application::ProfileScope;
use crate::command_policy::Policy;
use crate::id::{InterviewId, PersonId, PositionId};
use crate::schema_version::BOOKING;

/// A record that is edited as a whole, and has an entity tag.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TaggedRecord {
    /// A position with its rounds, kits, description and access settings.
    Position(PositionId),
    /// An interview's time, place and panel.
    Appointment(InterviewId),
    /// A candidate's name and email address, and their details in one scope.
    Candidate(PersonId, ProfileScope),
}

/// A command on the revision of a record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum RevisionCommand {
    /// Precedes a change in a batch, and refuses the batch if the record has none of these tags.
    Require {
        /// The record.
        record: TaggedRecord,
        /// The entity tags of `If-Match`, without quotes.
        if_match: Vec<String>,
    },
    /// Reopens a closed position, which stops its retention period.
    Reopen {
        /// The position.
        position: PositionId,
    },
}

impl RevisionCommand {
    /// In a batch, the change that it guards decides.
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Require { .. } | Self::Reopen { .. } => Policy::since(BOOKING).vital(),
        }
    }
}
