//! What is stored of a transcript's outline: the encoder's matching, and people's corrections.
//!
//! **Invariant:** neither holds words of the transcript, so an erasure leaves no copy here.

use serde::{Deserialize, Serialize};

use crate::command_policy::Policy;
use crate::id::{InterviewId, QuestionId};
use crate::schema_version::EVIDENCE;

/// The size of a stored matching. It is one log entry, which other writes wait for.
pub const EXCHANGES_BYTES_MAX: usize = 1 << 20;

/// The commands that store and correct an outline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum OutlineCommand {
    /// Replaces the encoder's matching. Corrections stay.
    Store {
        /// The interview.
        interview: InterviewId,
        /// A hash of the matching's input, by which a reader recognises a stale one.
        fingerprint: String,
        /// The result as JSON, which the store does not read.
        exchanges: String,
    },
    /// Adds a correction by the caller.
    Correct {
        /// The interview.
        interview: InterviewId,
        /// It overrides earlier ones where they overlap.
        correction: OutlineCorrection,
    },
}

impl OutlineCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Store { .. } | Self::Correct { .. } => Policy::since(EVIDENCE),
        }
    }
}

/// Says that a run of lines is one section. Changing, splitting and joining all take this form.
///
/// It names events and not sections, because a new matching may divide the lines differently.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutlineCorrection {
    /// The event of the line that was spoken first.
    pub first_seq: u64,
    /// The event of the line that was spoken last, which may have been transcribed earlier.
    pub last_seq: u64,
    /// What the section is about.
    pub topic: SectionTopic,
}

/// What a section of a transcript is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SectionTopic {
    /// A question of the guide, with its follow-ups.
    Question(QuestionId),
    /// Greetings and small talk.
    Opening,
    /// The candidate's questions, and goodbyes.
    Closing,
    /// A question outside the guide.
    Other,
}
