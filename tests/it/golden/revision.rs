//! Samples of the commands on stale saves and reopened positions.

use greenroom_domain::application::ProfileScope;
use greenroom_domain::command::Command;
use greenroom_domain::revision::{RevisionCommand, TaggedRecord};

use super::id;

/// The number of variants.
pub(super) const KINDS: usize = 2;

pub(super) fn variant_index(step: &RevisionCommand) -> usize {
    match step {
        RevisionCommand::Require { .. } => 0,
        RevisionCommand::Reopen { .. } => 1,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let require = |record| RevisionCommand::Require { record, if_match: vec!["ab12".to_owned()] };
    let steps = [
        require(TaggedRecord::Position(id(9))),
        require(TaggedRecord::Appointment(id(2))),
        require(TaggedRecord::Candidate(id(1), ProfileScope::Position(id(9)))),
        RevisionCommand::Reopen { position: id(9) },
    ];
    steps.map(Command::from).to_vec()
}
