//! Commands: every durable write, with all that applying it needs. Their stored JSON only grows.

mod access;
mod application;
mod candidate_profile;
mod envelope;
mod hiring;
mod interactive_only;
mod kit_precondition;
mod outbox;
mod outcome;
mod payloads;
mod pipeline;
mod priority;
mod recruiting;
mod schedule;
mod transcript_import;
mod variants;

pub use application::ApplicationCommand;
pub use kit_precondition::KitPrecondition;
pub use transcript_import::{ImportedLine, TranscriptFileCommand, TranscriptImport};
pub use variants::Command;
pub use {access::AccessCommand, envelope::*, hiring::*, outcome::*, payloads::*};
pub use {candidate_profile::*, outbox::*, pipeline::*, recruiting::*, schedule::*};

impl From<crate::practice::PracticeCommand> for Command {
    fn from(step: crate::practice::PracticeCommand) -> Command {
        Command::Practice(Box::new(step))
    }
}
