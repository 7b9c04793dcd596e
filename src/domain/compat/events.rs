//! Events as released.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use utoipa::openapi::{RefOr, Schema};
use utoipa::{PartialSchema, ToSchema};

use crate::frozen;
use crate::id::{AnswerId, PersonId, QuestionId};
use crate::interviews::analysis::{Analysis, TimedWord};
use crate::interviews::code_run::CodeRun;
use crate::interviews::event::{self, AudioSpan};
use crate::interviews::interview::{MemberRole, QuestionReason};
use crate::time::Time;

frozen! {
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(into = "event::Event", try_from = "event::Event")]
    pub struct Event = event::Event {
        pub seq: u64,
        pub at: Time,
        pub by: Option<PersonId>,
        pub what: EventKind,
    }
}

frozen! {
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(into = "event::EventKind", try_from = "event::EventKind")]
    pub enum EventKind = event::EventKind {
        Started {},
        Asked {
            question_id: QuestionId,
            text: String,
            auto: bool,
            because: Option<QuestionReason>,
        },
        Skipped { question_id: QuestionId },
        Said {
            question_id: Option<QuestionId>,
            text: String,
            words: Option<Vec<TimedWord>>,
            spoken: Option<AudioSpan>;
            attribution
        },
        Corrected { of: u64, text: String },
        Answered {
            answer_id: AnswerId,
            question_id: QuestionId,
            text: String,
            analysis: Option<Box<Analysis>>,
        },
        MemberAdded { person_id: PersonId, part: MemberRole },
        MemberRemoved { person_id: PersonId },
        Finished {},
        Cancelled {},
        ReportReady {},
        Reset {},
        Chat { text: String },
        CodeRan(value: CodeRun),
        ImportRemoved { listen: String },
    }
}

impl EventKind {
    /// The serialised kind. It was released as `const`, so it cannot convert and delegate.
    pub const fn kind(&self) -> &'static str {
        match self {
            EventKind::Started {} => "interview.started",
            EventKind::Asked { .. } => "question.asked",
            EventKind::Skipped { .. } => "question.skipped",
            EventKind::Said { .. } => "transcript.final",
            EventKind::Corrected { .. } => "transcript.corrected",
            EventKind::Answered { .. } => "answer.analysed",
            EventKind::MemberAdded { .. } => "member.added",
            EventKind::MemberRemoved { .. } => "member.removed",
            EventKind::Finished {} => "interview.finished",
            EventKind::Cancelled {} => "interview.cancelled",
            EventKind::ReportReady {} => "report.ready",
            EventKind::Reset {} => "interview.reset",
            EventKind::Chat { .. } => "chat.message",
            EventKind::CodeRan(_) => "code.ran",
            EventKind::ImportRemoved { .. } => "transcript.removed",
        }
    }
}

macro_rules! same_schema {
    ($($name:ident),*) => {$(
        impl PartialSchema for $name {
            fn schema() -> RefOr<Schema> {
                event::$name::schema()
            }
        }

        impl ToSchema for $name {
            fn name() -> Cow<'static, str> {
                event::$name::name()
            }

            fn schemas(schemas: &mut Vec<(String, RefOr<Schema>)>) {
                event::$name::schemas(schemas);
            }
        }
    )*};
}

same_schema!(Event, EventKind);
