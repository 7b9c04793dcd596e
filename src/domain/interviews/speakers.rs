//! Who spoke a line of a transcript, where its microphone or track does not tell.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::command::TranscriptImport;
use crate::command_policy::Policy;
use crate::id::{InterviewId, PersonId};
use crate::schema_version::IDENTITY;

/// Stands for the name of a speaker whom no one has named.
pub const UNKNOWN_SPEAKER: &str = "Unknown speaker";

/// The lines that one command names: more than an hour of speech.
pub const NAMED_LINES_MAX: usize = 2_000;

/// How a line from a shared microphone or track got its speaker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SpeakerAttribution {
    /// It has none. The event's `by` only recorded or imported it.
    Unknown,
    /// It sounds like other lines of that person, which is often wrong.
    Guessed,
    /// An interviewer named the speaker.
    Named,
}

impl SpeakerAttribution {
    /// What exports call the speaker of an event by the person with this name.
    pub fn label(attribution: Option<Self>, name: String) -> String {
        match attribution {
            Some(Self::Unknown) => UNKNOWN_SPEAKER.to_owned(),
            Some(Self::Guessed) => format!("{name} (guessed by voice)"),
            Some(Self::Named) | None => name,
        }
    }
}

/// The commands on lines whose speaker is uncertain.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum SpeakerCommand {
    /// Imports a recording in which people share a track.
    Import {
        /// The lines.
        import: TranscriptImport,
        /// One for each line.
        attributions: Vec<SpeakerAttribution>,
    },
    /// Names the speaker of lines that have an attribution.
    Name {
        /// The interview.
        interview: InterviewId,
        /// The lines' events.
        seqs: Vec<u64>,
        /// The speaker.
        person: PersonId,
    },
}

impl SpeakerCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Import { .. } | Self::Name { .. } => Policy::since(IDENTITY),
        }
    }
}
