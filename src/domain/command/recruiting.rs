//! The hiring commands since schema version 16, by subject.

use serde::{Deserialize, Serialize};

use super::{
    ApplicationCommand, Command, OutboxCommand, PipelineCommand, ProfileCommand, ScheduleCommand,
};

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
}

impl RecruitingCommand {
    pub(super) fn is_personal(&self) -> bool {
        match self {
            Self::Profile(step) => step.is_personal(),
            Self::Pipeline(step) => step.is_personal(),
            Self::Schedule(step) => step.is_personal(),
            Self::Outbox(step) => step.is_personal(),
            Self::Application(step) => step.is_personal(),
            Self::Kit(_) => false,
            Self::Transcript(_) => false,
        }
    }

    pub(super) fn is_vital(&self) -> bool {
        match self {
            Self::Profile(step) => step.is_vital(),
            Self::Pipeline(step) => step.is_vital(),
            Self::Schedule(step) => step.is_vital(),
            Self::Outbox(step) => step.is_vital(),
            Self::Application(step) => step.is_vital(),
            // The change that it guards decides.
            Self::Kit(_) => true,
            Self::Transcript(_) => false,
        }
    }
}

impl From<ProfileCommand> for Command {
    fn from(step: ProfileCommand) -> Command {
        Command::Recruit(Box::new(RecruitingCommand::Profile(step)))
    }
}

impl From<PipelineCommand> for Command {
    fn from(step: PipelineCommand) -> Command {
        Command::Recruit(Box::new(RecruitingCommand::Pipeline(step)))
    }
}

impl From<ScheduleCommand> for Command {
    fn from(step: ScheduleCommand) -> Command {
        Command::Recruit(Box::new(RecruitingCommand::Schedule(step)))
    }
}

impl From<OutboxCommand> for Command {
    fn from(step: OutboxCommand) -> Command {
        Command::Recruit(Box::new(RecruitingCommand::Outbox(step)))
    }
}

impl From<ApplicationCommand> for Command {
    fn from(step: ApplicationCommand) -> Command {
        Command::Recruit(Box::new(RecruitingCommand::Application(step)))
    }
}
