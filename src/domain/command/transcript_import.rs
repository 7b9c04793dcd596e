//! The command that imports the transcript of an interview that was held elsewhere.

use serde::{Deserialize, Serialize};

use crate::id::{InterviewId, PersonId};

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
