//! Samples of the commands on candidates' way through the rounds.

use greenroom_domain::command::{Command, DecisionEmail, RoundCommand};
use greenroom_domain::rounds::RoundChange;

use super::commands::text;
use super::id;

/// The number of variants.
pub(super) const KINDS: usize = 2;

pub(super) fn variant_index(step: &RoundCommand) -> usize {
    match step {
        RoundCommand::Change { .. } => 0,
        RoundCommand::Conclude { .. } => 1,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let (position, person) = (id(9), id(1));
    let change = |change| RoundCommand::Change {
        position,
        people: vec![person],
        round: text("first"),
        change,
    };
    let email = DecisionEmail { id: id(7), person, subject: text("Baker"), text: text("Closed") };
    let conclude = RoundCommand::Conclude { position, people: vec![person], emails: vec![email] };
    [change(RoundChange::MoveTo), change(RoundChange::Skip), conclude].map(Command::from).to_vec()
}
