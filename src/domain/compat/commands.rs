//! Commands and their outcomes as released.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::NewerVariant;
use crate::analysis::{Analysis, TimedWord};
use crate::command::{self, *};
use crate::id::*;
use crate::interview::{self, MemberRole, QuestionReason};
use crate::person::{self, Person, Session};
use crate::time::{Day, Time};
use crate::{availability::AvailabilityCommand, booking::BookingCommand, intake::IntakeCommand};
use crate::{code_run::CodeRun, event::AudioSpan, fixed_point::Milli, refusal::Refusal};
use crate::{file, frozen, kit, legacy_import, llm_review, metrics_sample};
use crate::{mail::MailCommand, revision::RevisionCommand, tasks::TaskCommand};
use crate::{position, privacy, room, text_validation};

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
    #[serde(into = "command::Command", try_from = "command::Command")]
    pub enum Command = command::Command {
        Found { cluster_id: ClusterId, signing_key: String, link_key: String },
        SetUp { organisation: String, admin: Box<NewPerson>, session: Session },
        KeepAuthority { certificate: String, key: String, node: u64, public_key: String },
        InviteNode { token: Uuid, expires_at: Time },
        AdmitNode { token: Uuid, public_key: String, cluster: String, http: String },
        PlaceNode { node: u64, cluster: String, http: String },
        RetireNode { node: u64 },
        Refound { cluster_id: ClusterId, reason: String, loss: String },
        ChangeLocks(value: Box<RotatedKeys>),
        TurnBack(value: ClockRewind),
        AddPerson { person: Box<NewPerson> },
        ChangePerson {
            person: PersonId,
            display_name: Option<String>,
            email: Option<text_validation::Email>,
            role: Option<person::Role>,
            disabled: Option<bool>,
        },
        RenewInvite { person: PersonId, expires_at: Time },
        AcceptInvite {
            person: PersonId,
            generation: u32,
            display_name: Option<String>,
            password_hash: String,
            session: Session,
        },
        OpenSession { session: Session },
        RefreshSession { session: SessionId, generation: u32, expires_at: Time },
        CloseSession { session: SessionId },
        SetContext { person: PersonId, context: Box<person::CandidateContext> },
        TellCareer(value: Box<CareerUpdate>),
        KeepReading(value: Box<llm_review::ReviewedAnswer>),
        CheckContent(value: Box<ContentCheck>),
        JobAd(value: Box<crate::job_ad::JobAdCommand>),
        Practice(value: Box<crate::practice::PracticeCommand>),
        Pad(value: Box<crate::pad::PadCommand>),
        SaveNotebook(value: Box<crate::notebook::NotebookSave>),
        Recruit(value: Box<RecruitingCommand>),
        KeepFilePart { person: PersonId, file: FileId, number: u32, content: String },
        KeepCv { person: PersonId, file: Box<file::NewFile>, text: String },
        PutKit { kit: Box<kit::Kit> },
        PutCalibration { version: String, sha256: String, toml: String, golden: String },
        ActivateCalibration { version: String },
        CreateInterview {
            plan: Box<interview::InterviewPlan>,
            members: Vec<interview::Member>,
            questions: Vec<interview::Question>,
            kit: Option<Box<position::PinnedKit>>,
        },
        Hire(value: Box<HiringCommand>),
        Access(value: Box<AccessCommand>),
        Act { interview: InterviewId, act: Box<RoomCommand> },
        Share { share: ShareId, interview: InterviewId, token_hash: String, expires_at: Time },
        Unshare { share: ShareId, interview: InterviewId },
        GiveFeedback {
            feedback: FeedbackId,
            interview: InterviewId,
            accurate: bool,
            note: Option<String>,
        },
        SetRateLimits { rules: Vec<crate::rate_policy::RateRule> },
        Welcome { outsider: Box<ExternalSubject>, person: Box<NewPerson> },
        Consent {
            interview: InterviewId,
            person: PersonId,
            given: bool,
            text: String,
            sha256: String,
        },
        SetRetention { rules: Vec<privacy::RetentionRule> },
        Hold { hold: Uuid, subject: privacy::HoldSubject, reason: String },
        Release { hold: Uuid },
        Erase { person: PersonId, receipt: Uuid },
        Expire(value: privacy::ExpiredData),
        ChangePassword { person: PersonId, password_hash: String, keep: Option<SessionId> },
        BeginTotp { person: PersonId, secret: String },
        ConfirmTotp { person: PersonId, step: u64, recovery: Vec<String> },
        DropTotp { person: PersonId },
        OpenSessionWith { session: Session, factor: SecondFactor },
        Witness { what: AuditedAction, subject: String },
        OpenToken { session: Session, name: String, read_only: bool },
        RotateKey(value: KeyRotation),
        NextKey { step: KeyStep },
        NoteUses { day: Day, tokens: Vec<SessionId> },
        Acme(value: Box<crate::acme::AcmeCommand>),
        KeepMinute(value: Box<metrics_sample::MinuteMetrics>),
        Import(value: Box<legacy_import::Import>),
        Batch(value: Box<Batch>),
        RaiseLevel { to: u32 },
        LowerLevel { to: u32 },
    }
}

frozen! {
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(into = "command::RecruitingCommand", try_from = "command::RecruitingCommand")]
    pub enum RecruitingCommand = command::RecruitingCommand {
        Profile(value: ProfileCommand),
        Pipeline(value: PipelineCommand),
        Schedule(value: ScheduleCommand),
        Outbox(value: OutboxCommand),
        Kit(value: KitPrecondition),
        Transcript(value: TranscriptImport),
        Application(value: ApplicationCommand),
        Intake(value: IntakeCommand),
        Availability(value: AvailabilityCommand),
        Booking(value: BookingCommand),
        Mail(value: MailCommand),
        Task(value: TaskCommand),
        Revision(value: RevisionCommand),
        TranscriptFile(value: TranscriptFileCommand),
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

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Batch {
    pub before: Vec<Command>,
    pub main: Command,
    pub after: Vec<Command>,
}

impl From<Batch> for command::Batch {
    fn from(Batch { before, main, after }: Batch) -> Self {
        let all = |commands: Vec<Command>| commands.into_iter().map(Into::into).collect();
        Self { before: all(before), main: main.into(), after: all(after) }
    }
}

impl TryFrom<command::Batch> for Batch {
    type Error = NewerVariant;

    fn try_from(batch: command::Batch) -> Result<Self, NewerVariant> {
        let all = |commands: Vec<command::Command>| -> Result<_, _> {
            commands.into_iter().map(Command::try_from).collect()
        };
        let (before, after) = (all(batch.before)?, all(batch.after)?);
        Ok(Self { before, main: batch.main.try_into()?, after })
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
                (*current).try_into().map(Box::new)
            }
        }
    )*};
}

boxed!(command::Batch, command::CommandOutcome, command::RecruitingCommand, room::RoomCommand);

into_command! {
    Profile(ProfileCommand),
    Pipeline(PipelineCommand),
    Schedule(ScheduleCommand),
    Outbox(OutboxCommand),
    Application(ApplicationCommand),
    Intake(IntakeCommand),
    Availability(AvailabilityCommand),
    Booking(BookingCommand),
    Mail(MailCommand),
    Task(TaskCommand),
    Revision(RevisionCommand),
    TranscriptFile(TranscriptFileCommand),
}

impl From<crate::practice::PracticeCommand> for Command {
    fn from(step: crate::practice::PracticeCommand) -> Command {
        Command::Practice(Box::new(step))
    }
}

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
            outcome => outcome.try_into().unwrap_or(Self::Done),
        }
    }
}

impl Command {
    pub fn is_personal(&self) -> bool {
        command::Command::from(self.clone()).is_personal()
    }

    pub fn is_vital(&self) -> bool {
        command::Command::from(self.clone()).is_vital()
    }

    pub fn signing_in_person(&self) -> Option<PersonId> {
        command::Command::from(self.clone()).signing_in_person()
    }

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
