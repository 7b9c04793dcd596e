//! Commands on a position's pipeline and rounds.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::id::{PersonId, PositionId};
use crate::pipeline::CandidateStatus;
use crate::position::PinnedKit;

/// A command on a position's pipeline and rounds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum PipelineCommand {
    /// Sets or clears the status of candidates.
    SetStatus {
        /// The position.
        position: PositionId,
        /// Its candidates.
        people: Vec<PersonId>,
        /// `None` returns them to the pipeline.
        status: Option<CandidateStatus>,
        /// The reason; may be empty.
        reason: String,
    },
    /// Replaces the job description.
    Describe {
        /// The position.
        position: PositionId,
        /// The text; empty deletes it.
        description: String,
    },
    /// Replaces the kits of the rounds that do not use the position's kit.
    SetRoundKits {
        /// The position.
        position: PositionId,
        /// The kits by round id.
        kits: BTreeMap<String, PinnedKit>,
    },
}

impl PipelineCommand {
    /// See [`super::Command::is_personal`]. Rejecting a candidate is a hiring decision.
    pub(super) fn is_personal(&self) -> bool {
        matches!(self, Self::SetStatus { .. })
    }

    /// See [`super::Command::is_vital`].
    pub(super) fn is_vital(&self) -> bool {
        match self {
            Self::SetStatus { .. } | Self::Describe { .. } | Self::SetRoundKits { .. } => false,
        }
    }
}
