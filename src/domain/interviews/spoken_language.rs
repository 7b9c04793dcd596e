//! The language in which interviews are held and transcribed.

use serde::{Deserialize, Serialize};

use crate::command_policy::Policy;
use crate::id::{InterviewId, PositionId};
use crate::schema_version::EVIDENCE;

/// Sets or clears a spoken language. The proposer validates the code, because the languages that a
/// model knows may differ between nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum LanguageCommand {
    /// Sets the default of a position's interviews.
    Position {
        /// The position.
        position: PositionId,
        /// `None` returns to the installation's language.
        language: Option<String>,
    },
    /// Sets the language of one interview.
    Interview {
        /// The interview.
        interview: InterviewId,
        /// `None` returns to its position's language.
        language: Option<String>,
    },
}

impl LanguageCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Position { .. } | Self::Interview { .. } => Policy::since(EVIDENCE),
        }
    }
}
