//! Applies the commands on the outbox of emails and webhook calls.

use greenroom_domain::command::{CommandOutcome, Envelope, OutboxCommand};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::{ApplyResult, RoomCache};
use crate::audit;

pub(super) fn apply(
    db: &Connection,
    _rooms: &mut RoomCache,
    envelope: &Envelope,
    step: &OutboxCommand,
) -> ApplyResult<CommandOutcome> {
    let OutboxCommand::Retry { delivery } = step;
    let delivery = delivery.to_string();
    let changed = db.execute(
        "UPDATE delivery SET again_at = ?2 WHERE id = ?1 AND error IS NOT NULL",
        params![delivery, envelope.at.0],
    )?;
    if changed == 0 {
        let detail = "only a delivery whose last attempt failed can be retried";
        return Err(Refusal::conflict(detail).into());
    }
    audit::record(db, envelope, "delivery.retry", &delivery)?;
    Ok(CommandOutcome::Done)
}
