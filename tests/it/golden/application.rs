//! Samples of the commands on applications and on who has access to them.

use greenroom_domain::application::{PositionAccess, ProfileScope};
use greenroom_domain::command::{ApplicationCommand, Command, ProfileCommand};
use greenroom_domain::time::Time;

use super::id;

/// The number of variants.
pub(super) const KINDS: usize = 5;

pub(super) fn variant_index(step: &ApplicationCommand) -> usize {
    match step {
        ApplicationCommand::Scoped { .. } => 0,
        ApplicationCommand::SetAccess { .. } => 1,
        ApplicationCommand::LabelUpload { .. } => 2,
        ApplicationCommand::LabelSession { .. } => 3,
        ApplicationCommand::AdvanceFairnessCutoff { .. } => 4,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let scopes =
        vec![ProfileScope::Position(id(9)), ProfileScope::Interview(id(2)), ProfileScope::General];
    let access = PositionAccess { restricted: true, team: vec![id(1)], deciders_only: true };
    let steps = [
        ApplicationCommand::Scoped { scopes, change: ProfileCommand::DeleteCv { person: id(1) } },
        ApplicationCommand::SetAccess { position: id(9), access },
        ApplicationCommand::LabelUpload { file: id(7), person: id(1) },
        ApplicationCommand::LabelSession { session: id(3), interview: id(2) },
        ApplicationCommand::AdvanceFairnessCutoff { positions: vec![id(9)], to: Time(1_000) },
    ];
    steps.map(Command::from).into()
}
