//! The hiring commands since schema version 16, by subject.

use serde::{Deserialize, Serialize};

use super::rounds::RoundCommand;
use super::{
    ApplicationCommand, Command, OutboxCommand, PipelineCommand, ProfileCommand, ScheduleCommand,
};
use crate::availability::AvailabilityCommand;
use crate::booking::BookingCommand;
use crate::intake::IntakeCommand;
use crate::mail::{DeliveryCommand, MailCommand};
use crate::outline::OutlineCommand;
use crate::pad::{MaskCode, PadDraft};
use crate::quote::QuoteCommand;
use crate::revision::RevisionCommand;
use crate::spoken_language::LanguageCommand;
use crate::staffing::StaffingCommand;
use crate::tasks::TaskCommand;

/// A command for day-to-day recruiting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "area", rename_all = "snake_case")]
pub enum RecruitingCommand {
    /// Candidate profiles: contact details, CVs and comments.
    Profile(ProfileCommand),
    /// A position's pipeline and rounds.
    Pipeline(PipelineCommand),
    /// Changes to scheduled interviews, reminders and decision emails.
    Schedule(ScheduleCommand),
    /// The outbox of emails and webhook calls.
    Outbox(OutboxCommand),
    /// The condition for a change to a kit.
    Kit(super::KitPrecondition),
    /// The import of a transcript.
    Transcript(super::TranscriptImport),
    /// Applications, and who has access to them.
    Application(ApplicationCommand),
    /// Application pages and the applications that they receive.
    Intake(IntakeCommand),
    /// Interviewers' hours and busy times.
    Availability(AvailabilityCommand),
    /// Booking links and the times that candidates choose.
    Booking(BookingCommand),
    /// Email settings, templates and account emails.
    Mail(MailCommand),
    /// The results of sending emails, and their readers' time zones.
    Delivery(DeliveryCommand),
    /// Tasks and the emails about urgent ones.
    Task(TaskCommand),
    /// Owners, substitutes and handovers.
    Staffing(StaffingCommand),
    /// Moves between rounds, and the end of a closed position's applications.
    Round(RoundCommand),
    /// Stale saves and reopened positions.
    Revision(RevisionCommand),
    /// Removed transcripts and unfinished recordings.
    TranscriptFile(super::TranscriptFileCommand),
    /// The outline of a transcript.
    Outline(OutlineCommand),
    /// Quotes in scorecards.
    Quote(QuoteCommand),
    /// The spoken language of a position or an interview.
    Language(LanguageCommand),
    /// A part of an erasure's work on code pads.
    MaskCode(MaskCode),
    /// Typed code that could not become an edit of the pad.
    PadDraft(PadDraft),
}

impl RecruitingCommand {
    pub(super) fn is_personal(&self) -> bool {
        match self {
            Self::Profile(step) => step.is_personal(),
            Self::Pipeline(step) => step.is_personal(),
            Self::Schedule(step) => step.is_personal(),
            Self::Outbox(step) => step.is_personal(),
            Self::Application(step) => step.is_personal(),
            Self::Intake(step) => step.is_personal(),
            Self::Availability(step) => step.is_personal(),
            Self::Booking(step) => step.is_personal(),
            Self::Mail(step) => step.is_personal(),
            Self::Task(step) => step.is_personal(),
            Self::Staffing(step) => step.is_personal(),
            Self::Round(_) => true,
            Self::Revision(step) => step.is_personal(),
            Self::MaskCode(_) => true,
            Self::Kit(_) | Self::Delivery(_) => false,
            Self::Transcript(_) | Self::TranscriptFile(_) => false,
            Self::Outline(_) | Self::Quote(_) | Self::Language(_) | Self::PadDraft(_) => false,
        }
    }

    pub(super) fn is_vital(&self) -> bool {
        match self {
            Self::Profile(step) => step.is_vital(),
            Self::Pipeline(step) => step.is_vital(),
            Self::Schedule(step) => step.is_vital(),
            Self::Outbox(step) => step.is_vital(),
            Self::Delivery(step) => step.is_vital(),
            Self::Application(step) => step.is_vital(),
            Self::MaskCode(_) => true,
            // The change that it guards decides.
            Self::Kit(_) | Self::Revision(_) => true,
            Self::Transcript(_)
            | Self::TranscriptFile(_)
            | Self::Outline(_)
            | Self::Quote(_)
            | Self::Language(_)
            | Self::PadDraft(_)
            | Self::Round(_)
            | Self::Intake(_)
            | Self::Availability(_)
            | Self::Booking(_)
            | Self::Staffing(_)
            | Self::Mail(_)
            | Self::Task(_) => false,
        }
    }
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

pub(crate) use into_command;

into_command! {
    Round(RoundCommand),
    MaskCode(MaskCode),
    Profile(ProfileCommand),
    Pipeline(PipelineCommand),
    Schedule(ScheduleCommand),
    Outbox(OutboxCommand),
    Application(ApplicationCommand),
    Intake(IntakeCommand),
    Availability(AvailabilityCommand),
    Booking(BookingCommand),
    Mail(MailCommand),
    Delivery(DeliveryCommand),
    Task(TaskCommand),
    Staffing(StaffingCommand),
    Revision(RevisionCommand),
    TranscriptFile(super::TranscriptFileCommand),
    Outline(OutlineCommand),
    Quote(QuoteCommand),
    Language(LanguageCommand),
    PadDraft(PadDraft),
}
