//! Samples of the commands on the outbox of emails and webhook calls.

use greenroom_domain::command::{Command, OutboxCommand};
use uuid::Uuid;

/// The number of variants.
pub(super) const KINDS: usize = 1;

pub(super) fn variant_index(step: &OutboxCommand) -> usize {
    match step {
        OutboxCommand::Retry { .. } => 0,
    }
}

pub(super) fn commands() -> Vec<Command> {
    vec![OutboxCommand::Retry { delivery: Uuid::from_u128(9) }.into()]
}
