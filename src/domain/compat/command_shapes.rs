//! Commands as they were released. They convert to and from today's through their stored JSON,
//! which is the same, so a new command or field needs no change here.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::{CandidateDetailsPatch, RoomCommand};
use crate::accounts::person::{self, Session};
use crate::command::*;
use crate::file::{self, NewFile};
use crate::hiring::appointment::Appointment;
use crate::hiring::availability::AvailabilityCommand;
use crate::hiring::booking::BookingCommand;
use crate::hiring::candidate_requests::Demographics;
use crate::hiring::intake::IntakeCommand;
use crate::hiring::position::{self, PinnedKit, Position};
use crate::hiring::tasks::TaskCommand;
use crate::id::*;
use crate::interviews::{interview, kit};
use crate::operations::mail::MailCommand;
use crate::operations::{legacy_import, metrics_sample, privacy};
use crate::practice::llm_review;
use crate::revision::RevisionCommand;
use crate::text_validation;
use crate::time::{Day, Time};

#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "do", rename_all = "snake_case")]
pub enum Command {
    Found { cluster_id: ClusterId, signing_key: String, link_key: String },
    SetUp { organisation: String, admin: Box<NewPerson>, session: Session },
    KeepAuthority { certificate: String, key: String, node: u64, public_key: String },
    InviteNode { token: Uuid, expires_at: Time },
    AdmitNode { token: Uuid, public_key: String, cluster: String, http: String },
    PlaceNode { node: u64, cluster: String, http: String },
    RetireNode { node: u64 },
    Refound { cluster_id: ClusterId, reason: String, loss: String },
    ChangeLocks(Box<RotatedKeys>),
    TurnBack(ClockRewind),
    AddPerson { person: Box<NewPerson> },
    ChangePerson {
        person: PersonId,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        display_name: Option<String>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        email: Option<text_validation::Email>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        role: Option<person::Role>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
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
    TellCareer(Box<CareerUpdate>),
    KeepReading(Box<llm_review::ReviewedAnswer>),
    CheckContent(Box<ContentCheck>),
    JobAd(Box<crate::practice::job_ad::JobAdCommand>),
    Practice(Box<crate::practice::PracticeCommand>),
    Pad(Box<crate::interviews::pad::PadCommand>),
    SaveNotebook(Box<crate::interviews::notebook::NotebookSave>),
    Recruit(Box<RecruitingCommand>),
    KeepFilePart { person: PersonId, file: FileId, number: u32, content: String },
    KeepCv { person: PersonId, file: Box<file::NewFile>, text: String },
    PutKit { kit: Box<kit::Kit> },
    PutCalibration { version: String, sha256: String, toml: String, golden: String },
    ActivateCalibration { version: String },
    CreateInterview {
        plan: Box<interview::InterviewPlan>,
        members: Vec<interview::Member>,
        questions: Vec<interview::Question>,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        kit: Option<Box<position::PinnedKit>>,
    },
    Hire(Box<HiringCommand>),
    Access(Box<AccessCommand>),
    Act { interview: InterviewId, act: Box<RoomCommand> },
    Share { share: ShareId, interview: InterviewId, token_hash: String, expires_at: Time },
    Unshare { share: ShareId, interview: InterviewId },
    GiveFeedback {
        feedback: FeedbackId,
        interview: InterviewId,
        accurate: bool,
        note: Option<String>,
    },
    SetRateLimits { rules: Vec<crate::operations::rate_policy::RateRule> },
    Welcome { outsider: Box<ExternalSubject>, person: Box<NewPerson> },
    Consent { interview: InterviewId, person: PersonId, given: bool, text: String, sha256: String },
    SetRetention { rules: Vec<privacy::RetentionRule> },
    Hold { hold: Uuid, subject: privacy::HoldSubject, reason: String },
    Release { hold: Uuid },
    Erase { person: PersonId, receipt: Uuid },
    Expire(privacy::ExpiredData),
    ChangePassword { person: PersonId, password_hash: String, keep: Option<SessionId> },
    BeginTotp { person: PersonId, secret: String },
    ConfirmTotp { person: PersonId, step: u64, recovery: Vec<String> },
    DropTotp { person: PersonId },
    OpenSessionWith { session: Session, factor: SecondFactor },
    Witness { what: AuditedAction, subject: String },
    OpenToken { session: Session, name: String, read_only: bool },
    RotateKey(KeyRotation),
    NextKey { step: KeyStep },
    NoteUses { day: Day, tokens: Vec<SessionId> },
    Acme(Box<crate::operations::acme::AcmeCommand>),
    KeepMinute(Box<metrics_sample::MinuteMetrics>),
    Import(Box<legacy_import::Import>),
    Batch(Box<Batch>),
    RaiseLevel { to: u32 },
    LowerLevel { to: u32 },
}

#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum HiringCommand {
    Rate {
        interview: InterviewId,
        card: Box<ScorecardCommand>,
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        tell: Vec<Delivery>,
    },
    Visit { interview: InterviewId, word: Box<CandidateCommand> },
    Keep {
        position: Position,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        kit: Option<PinnedKit>,
    },
    Close { position: PositionId },
    Enter { position: PositionId, people: Vec<PersonId> },
    Withdraw { position: PositionId, person: PersonId },
    Appoint {
        appointment: Appointment,
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        tell: Vec<Delivery>,
    },
    DraftKit { id: String, body: String },
    DropKit { id: String },
    OpenCalendar { calendar: Uuid },
    CloseCalendar {},
    Send { deliveries: Vec<Delivery> },
    Sent { delivery: Uuid, error: Option<String>, again_at: Option<Time> },
}

#[rustfmt::skip]
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum AccessCommand {
    TokenShare {
        share: ShareId,
        interview: InterviewId,
        token_hash: String,
        expires_at: Time,
        token: SessionId,
    },
    GuestConsent {
        interview: InterviewId,
        person: PersonId,
        given: bool,
        text: String,
        sha256: String,
        session: SessionId,
    },
    GuestDemographics { interview: InterviewId, demographics: Demographics, session: SessionId },
    ReissueLink {
        interview: InterviewId,
        person: PersonId,
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        tell: Vec<Delivery>,
    },
    DeleteKit { id: String },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "area", rename_all = "snake_case")]
pub enum RecruitingCommand {
    Profile(ProfileCommand),
    Pipeline(PipelineCommand),
    Schedule(ScheduleCommand),
    Outbox(OutboxCommand),
    Kit(KitPrecondition),
    Transcript(TranscriptImport),
    Application(ApplicationCommand),
    Intake(IntakeCommand),
    Availability(AvailabilityCommand),
    Booking(BookingCommand),
    Mail(MailCommand),
    Task(TaskCommand),
    Revision(RevisionCommand),
    TranscriptFile(TranscriptFileCommand),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum ProfileCommand {
    Import { profiles: Vec<ImportedProfile> },
    Update { person: PersonId, patch: CandidateDetailsPatch },
    Correct { person: PersonId, name: bool, email: bool },
    SetCv { person: PersonId, file: NewFile, text: String, interview: Option<InterviewId> },
    DeleteCv { person: PersonId },
    AddComment { comment: Uuid, person: PersonId, position: Option<PositionId>, text: String },
    DeleteComment { comment: Uuid, person: PersonId },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum OutboxCommand {
    Retry { delivery: Uuid },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Batch {
    pub before: Vec<Command>,
    pub main: Command,
    pub after: Vec<Command>,
}

macro_rules! into_command {
    ($($area:ident($step:ty),)*) => {$(
        impl From<$step> for Command {
            fn from(step: $step) -> Command {
                Command::Recruit(Box::new(RecruitingCommand::$area(step)))
            }
        }
    )*};
}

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
