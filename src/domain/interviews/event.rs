//! Events: the ordered, permanent history of a room.
//!
//! **Invariant:** `seq` starts at 1 and has no gaps. Only an erasure, the removal of an import,
//! the naming of a speaker or the deletion of an answer changes a written event.
//!
//! **Invariant:** the JSON of every kind is both a wire and a storage format, pinned by
//! `tests/golden/events.json`.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::analysis::{Analysis, TimedWord};
use super::code_run::CodeRun;
use super::interview::{MemberRole, QuestionReason};
use super::speakers::SpeakerAttribution;
use crate::id::{AnswerId, PersonId, QuestionId};
use crate::time::Time;

/// The position of transcribed text in its audio stream.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = SpeechSpan)]
pub struct AudioSpan {
    /// The id that the speaker's client gave the stream.
    pub listen: String,
    /// The start in the stream, in milliseconds.
    pub from_ms: u64,
    /// The end in the stream, in milliseconds.
    pub to_ms: u64,
    /// When the first word was spoken. The event's own time is that of transcription.
    pub at: Time,
}

/// The kind of an event, with its data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(tag = "kind", content = "data")]
#[schema(as = EventPayload)]
pub enum EventKind {
    /// The owner started the interview.
    #[serde(rename = "interview.started")]
    Started {},
    /// A question was asked.
    #[serde(rename = "question.asked")]
    Asked {
        /// The question.
        question_id: QuestionId,
        /// Its text.
        text: String,
        /// Whether the room asked it automatically.
        auto: bool,
        /// Why the coach chose it, in a practice that requested its next question.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        because: Option<QuestionReason>,
    },
    /// A question was skipped.
    #[serde(rename = "question.skipped")]
    Skipped {
        /// The question.
        question_id: QuestionId,
    },
    /// A member added to the transcript.
    #[serde(rename = "transcript.final")]
    Said {
        /// The question that it relates to.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        question_id: Option<QuestionId>,
        /// The text.
        text: String,
        /// Word timings.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        words: Option<Vec<TimedWord>>,
        /// Its position in the audio, unless it was typed.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        spoken: Option<AudioSpan>,
        /// Present if people shared the microphone or track.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[schema(nullable = false)]
        attribution: Option<SpeakerAttribution>,
    },
    /// A speaker corrected their own transcript.
    #[serde(rename = "transcript.corrected")]
    Corrected {
        /// The corrected event.
        of: u64,
        /// The new text.
        text: String,
    },
    /// An answer was submitted and analysed.
    #[serde(rename = "answer.analysed")]
    Answered {
        /// The answer.
        answer_id: AnswerId,
        /// The question.
        question_id: QuestionId,
        /// The whole answer.
        text: String,
        /// The analysis; always `None` in a live interview.
        #[schema(required)]
        analysis: Option<Box<Analysis>>,
    },
    /// A member was added.
    #[serde(rename = "member.added")]
    MemberAdded {
        /// The member.
        person_id: PersonId,
        /// Their role in the interview.
        part: MemberRole,
    },
    /// A member was removed.
    #[serde(rename = "member.removed")]
    MemberRemoved {
        /// The former member.
        person_id: PersonId,
    },
    /// The owner finished the interview.
    #[serde(rename = "interview.finished")]
    Finished {},
    /// The owner cancelled the interview.
    #[serde(rename = "interview.cancelled")]
    Cancelled {},
    /// The report can be read.
    #[serde(rename = "report.ready")]
    ReportReady {},
    /// The start was undone: the interview has not begun, and no question has been asked.
    #[serde(rename = "interview.reset")]
    Reset {},
    /// A member wrote in the chat.
    #[serde(rename = "chat.message")]
    Chat {
        /// The message.
        text: String,
    },
    /// A member ran the pad's code in their browser.
    #[serde(rename = "code.ran")]
    CodeRan(CodeRun),
    /// An imported transcript was removed. Its lines and their corrections become this kind too.
    #[serde(rename = "transcript.removed")]
    ImportRemoved {
        /// The `spoken.listen` of the earlier lines that are gone.
        listen: String,
    },
    /// The owner of a practice deleted an attempt. Its `answer.analysed` has become
    /// `question.skipped`, and its other events `transcript.removed`. The report is built again.
    #[serde(rename = "answer.deleted")]
    AnswerDeleted {
        /// The answer.
        answer_id: AnswerId,
        /// Its question, which now counts as skipped.
        question_id: QuestionId,
        /// Its follow-up questions, which are gone with their replies.
        follow_ups: Vec<QuestionId>,
    },
    /// An interviewer named the speaker of earlier lines, which are now `by` that person.
    #[serde(rename = "transcript.attributed")]
    SpeakerNamed {
        /// The lines' events.
        seqs: Vec<u64>,
        /// The speaker.
        person_id: PersonId,
    },
}

impl EventKind {
    /// The serialised kind, for metrics.
    pub const fn kind(&self) -> &'static str {
        match self {
            EventKind::Started {} => "interview.started",
            EventKind::Asked { .. } => "question.asked",
            EventKind::Skipped { .. } => "question.skipped",
            EventKind::Said { .. } => "transcript.final",
            EventKind::Corrected { .. } => "transcript.corrected",
            EventKind::SpeakerNamed { .. } => "transcript.attributed",
            EventKind::Answered { .. } => "answer.analysed",
            EventKind::MemberAdded { .. } => "member.added",
            EventKind::MemberRemoved { .. } => "member.removed",
            EventKind::Finished {} => "interview.finished",
            EventKind::Cancelled {} => "interview.cancelled",
            EventKind::ReportReady {} => "report.ready",
            EventKind::Reset {} => "interview.reset",
            EventKind::Chat { .. } => "chat.message",
            EventKind::CodeRan(_) => "code.ran",
            EventKind::AnswerDeleted { .. } => "answer.deleted",
            EventKind::ImportRemoved { .. } => "transcript.removed",
        }
    }
}

/// An event in a room.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = RoomEvent)]
pub struct Event {
    /// Its sequence number in the room.
    pub seq: u64,
    /// Its time.
    pub at: Time,
    /// The actor; `None` if the server caused it.
    #[schema(required)]
    pub by: Option<PersonId>,
    /// Its kind and data.
    #[serde(flatten)]
    pub what: EventKind,
}
