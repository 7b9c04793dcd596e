//! Commands on a position's pipeline and rounds.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Policy;
use crate::hiring::pipeline::CandidateStatus::{self, Hired, New, OfferDeclined};
use crate::hiring::position::PinnedKit;
use crate::id::{PersonId, PositionId};
use crate::schema_version::{BOOKING, RECRUITING};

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
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::SetStatus { status: Some(New | Hired | OfferDeclined), .. } => {
                Policy::since(BOOKING).interactive()
            }
            Self::SetStatus { .. } => Policy::since(RECRUITING).interactive(),
            Self::Describe { .. } | Self::SetRoundKits { .. } => Policy::since(RECRUITING),
        }
    }
}
