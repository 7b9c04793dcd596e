//! Envelopes, room commands and outcomes as released, and the conversion of released commands.
//!
//! That conversion needs a second encoder and decoder of every command. Each function that uses it,
//! in any crate, is `#[inline]`, so that they are compiled only into a program that calls it.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::frozen::through_json;
use super::{Batch, Command, NewerVariant, Person, Refusal};
use crate::accounts::person::{self, Session};
use crate::command::{self, ENVELOPE_VERSION, IdempotencyKey};
use crate::fixed_point::Milli;
use crate::frozen;
use crate::id::*;
use crate::interviews::analysis::{Analysis, TimedWord};
use crate::interviews::code_run::CodeRun;
use crate::interviews::event::AudioSpan;
use crate::interviews::interview::{MemberRole, QuestionReason};
use crate::interviews::room;
use crate::operations::privacy;
use crate::time::Time;

frozen! {
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(into = "command::Envelope", try_from = "command::Envelope")]
    pub struct Envelope = command::Envelope {
        pub v: u8,
        pub at: Time,
        pub by: Option<PersonId>,
        pub request_id: Option<String>,
        pub from: Option<String>,
        pub once: Option<IdempotencyKey>,
        pub command: Command,
    }
}

frozen! {
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(into = "room::RoomCommand", try_from = "room::RoomCommand")]
    pub enum RoomCommand = room::RoomCommand {
        Start {},
        Finish {},
        Cancel {},
        Ask { question_id: QuestionId, text: String },
        Next { question_id: QuestionId, text: String, because: QuestionReason },
        Skip { question_id: QuestionId },
        Say {
            question_id: Option<QuestionId>,
            text: String,
            words: Option<Vec<TimedWord>>,
            spoken: Option<AudioSpan>,
        },
        Correct { seq: u64, text: String },
        Answer {
            answer_id: AnswerId,
            question_id: QuestionId,
            text: String,
            words: Option<Vec<TimedWord>>,
            duration_s: Option<Milli>,
            analysis: Option<Box<Analysis>>,
        },
        Note { note_id: NoteId, text: String, question_id: Option<QuestionId> },
        AddMember { person: PersonId, part: MemberRole },
        RemoveMember { person: PersonId },
        Lapse { seen: u64 },
        ReportReady { report: String, score: Option<Milli> },
        UndoStart {},
        MarkHeld { from: Time, to: Time },
        Chat { text: String },
        RecordRun { run: CodeRun },
    }
}

frozen! {
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(into = "command::CommandOutcome", try_from = "command::CommandOutcome")]
    pub enum CommandOutcome = command::CommandOutcome {
        Done,
        Refused { refusal: Refusal },
        Replayed { first: Box<CommandOutcome> },
        Person { person: Box<Person> },
        Invited { token: Uuid, expires_at: Time },
        Admitted { node: u64 },
        SignedIn { person: Box<Person>, session: Session },
        FileKept { file: FileId, characters: u64 },
        Kit { id: String, version: u32 },
        JobAd { job_ad: JobAdId },
        Interview { interview: InterviewId },
        Acted {
            seq: Option<u64>,
            question_id: Option<QuestionId>,
            answer_id: Option<AnswerId>,
            note_id: Option<NoteId>,
        },
        Shared { share: ShareId, expires_at: Time },
        Thanked { feedback: FeedbackId },
        Entered { added: u64, known: u64 },
        Held { hold: Uuid },
        Erased { receipt: Uuid, at: Time, counts: privacy::DeletionCounts },
    }
}

impl From<Command> for command::Command {
    #[inline]
    fn from(released: Command) -> Self {
        through_json(&released).expect("invariant: the JSON of commands only grows")
    }
}

impl TryFrom<command::Command> for Command {
    type Error = NewerVariant;

    #[inline]
    fn try_from(current: command::Command) -> Result<Self, NewerVariant> {
        through_json(&current)
    }
}

impl From<Batch> for command::Batch {
    #[inline]
    fn from(Batch { before, main, after }: Batch) -> Self {
        let all = |commands: Vec<Command>| commands.into_iter().map(Into::into).collect();
        Self { before: all(before), main: main.into(), after: all(after) }
    }
}

/// Converts the types that variants hold in a box.
macro_rules! boxed {
    ($($module:ident::$name:ident),*) => {$(
        impl From<Box<$name>> for Box<$module::$name> {
            fn from(released: Box<$name>) -> Self {
                Box::new((*released).into())
            }
        }

        impl TryFrom<Box<$module::$name>> for Box<$name> {
            type Error = NewerVariant;

            fn try_from(current: Box<$module::$name>) -> Result<Self, NewerVariant> {
                Ok(Box::new((*current).try_into()?))
            }
        }
    )*};
}

boxed!(command::CommandOutcome, person::Person);

impl Envelope {
    pub fn own(at: Time, command: Command) -> Envelope {
        let v = ENVELOPE_VERSION;
        Envelope { v, at, by: None, request_id: None, from: None, once: None, command }
    }
}

impl CommandOutcome {
    /// To a released program, a newer kind of success is `Done`.
    #[doc(hidden)]
    pub fn from_current(outcome: command::CommandOutcome) -> Self {
        match outcome {
            command::CommandOutcome::Replayed { first } => {
                Self::Replayed { first: Box::new(Self::from_current(*first)) }
            }
            command::CommandOutcome::Tagged { inner, .. } => Self::from_current(*inner),
            outcome => outcome.try_into().unwrap_or(Self::Done),
        }
    }
}

impl Command {
    #[inline]
    pub fn is_personal(&self) -> bool {
        command::Command::from(self.clone()).policy().is_interactive
    }

    #[inline]
    pub fn is_vital(&self) -> bool {
        command::Command::from(self.clone()).policy().is_vital
    }

    #[inline]
    pub fn signing_in_person(&self) -> Option<PersonId> {
        command::Command::from(self.clone()).signing_in_person()
    }

    #[inline]
    pub fn lets_in(&self) -> Option<PersonId> {
        self.signing_in_person()
    }

    pub fn parts(&self) -> impl Iterator<Item = &Command> {
        let (before, main, after) = match self {
            Command::Batch(batch) => (&batch.before[..], &batch.main, &batch.after[..]),
            single => (&[][..], single, &[][..]),
        };
        before.iter().chain([main]).chain(after)
    }
}
