//! Samples of the commands on alerts.

use greenroom_domain::command::Command;
use greenroom_domain::id::PersonId;
use greenroom_domain::tasks::{AlertEmail, TaskCommand};
use greenroom_domain::time::Time;
use uuid::Uuid;

/// The number of variants.
pub(super) const KINDS: usize = 2;

pub(super) fn variant_index(step: &TaskCommand) -> usize {
    match step {
        TaskCommand::Mark { .. } => 0,
        TaskCommand::Notify { .. } => 1,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let person = PersonId(Uuid::from_u128(2));
    let alert = format!("hours.{person}");
    vec![
        TaskCommand::Mark { alert: alert.clone(), at: Time(1_000), done: true }.into(),
        TaskCommand::Notify { emails: vec![AlertEmail { alert, to: Some(person) }] }.into(),
    ]
}
