//! Commands on positions and their candidates.

use serde::{Deserialize, Serialize};

use super::Policy;
use crate::hiring::position::{PinnedKit, Position};
use crate::id::{PersonId, PositionId};
use crate::schema_version::{HIRING, KINDS, RUBRICS};

/// A command on positions and their candidates.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
#[expect(clippy::large_enum_variant, reason = "a `Command` is as large anyway")]
pub enum PositionCommand {
    /// Creates or updates a position.
    Save {
        /// The position.
        position: Position,
        /// The kit that it uses from now on.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        kit: Option<PinnedKit>,
    },
    /// Closes a position.
    Close {
        /// The position.
        position: PositionId,
    },
    /// Adds candidates to a position.
    AddCandidates {
        /// The position.
        position: PositionId,
        /// The candidates.
        people: Vec<PersonId>,
    },
    /// Withdraws a candidate.
    RemoveCandidate {
        /// The position.
        position: PositionId,
        /// The candidate.
        person: PersonId,
    },
}

impl PositionCommand {
    pub(super) fn policy(&self) -> Policy {
        match self {
            Self::Save { kit, .. } => Policy::since(match kit {
                Some(pinned) if pinned.kit.has_rubrics() => RUBRICS,
                Some(pinned) if pinned.kit.has_kinds() => KINDS,
                _ => HIRING,
            }),
            Self::Close { .. } | Self::AddCandidates { .. } => Policy::since(HIRING),
            Self::RemoveCandidate { .. } => Policy::since(HIRING).interactive(),
        }
    }
}
