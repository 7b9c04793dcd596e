//! The commands that import the transcript of an interview that was held elsewhere, or remove it.

use serde::{Deserialize, Serialize};

use super::Policy;
use crate::id::{InterviewId, PersonId};
use crate::schema_version::CERTIFICATES;

/// Adds one `transcript.final` event for each line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TranscriptImport {
    /// The interview.
    pub interview: InterviewId,
    /// Identifies the file, so that it is imported once. It becomes each event's `spoken.listen`.
    pub source: String,
    /// The lines in spoken order.
    pub lines: Vec<ImportedLine>,
}

/// One line of an imported transcript.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ImportedLine {
    /// The speaker.
    pub by: PersonId,
    /// The text.
    pub text: String,
    /// The start, in milliseconds since the meeting began.
    pub from_ms: u64,
    /// The end.
    pub to_ms: u64,
}

/// A step before or after a [`TranscriptImport`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum TranscriptFileCommand {
    /// Removes the lines of an import, and their corrections.
    Remove {
        /// The interview.
        interview: InterviewId,
        /// The event of the import's first line.
        first_seq: u64,
    },
    /// Notes that the caller is importing a recording, so that any node can report its loss.
    BeginRecording {
        /// The interview.
        interview: InterviewId,
    },
    /// Deletes that note. An import deletes it too.
    DiscardRecording {
        /// The interview.
        interview: InterviewId,
    },
}

impl TranscriptFileCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Remove { .. } | Self::BeginRecording { .. } | Self::DiscardRecording { .. } => {
                Policy::since(CERTIFICATES)
            }
        }
    }
}
