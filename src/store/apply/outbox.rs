//! Queues emails and webhook calls, and applies the commands on that outbox.

use greenroom_domain::command::{CommandOutcome, Delivery, Envelope, OutboxCommand};
use greenroom_domain::limit;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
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

/// Queues deliveries. Over the limit, completed ones are evicted first.
pub(super) fn send(db: &Connection, deliveries: &[Delivery], at: Time) -> ApplyResult<()> {
    if deliveries.is_empty() {
        return Ok(());
    }
    for delivery in deliveries {
        db.prepare_cached(
            "INSERT OR IGNORE INTO delivery
             (id, interview, event, person, hook, at, attempts, again_at)
             VALUES (?1, ?2, ?3, ?4, ?5, ?6, 0, ?6)",
        )?
        .execute(params![
            delivery.id.to_string(),
            delivery.interview.to_string(),
            delivery.event,
            delivery.person.map(|id| id.to_string()),
            delivery.hook,
            at.0
        ])?;
    }
    // Counting is cheap; the statement below sorts the whole table.
    let count: i64 = db.query_row("SELECT count(*) FROM delivery", [], |row| row.get(0))?;
    if count as usize <= limit::DELIVERIES_MAX {
        return Ok(());
    }
    db.prepare_cached(
        "DELETE FROM delivery WHERE id IN (
             SELECT id FROM delivery ORDER BY again_at IS NOT NULL DESC,
         at DESC, id DESC LIMIT -1 OFFSET ?1)",
    )?
    .execute([limit::DELIVERIES_MAX as i64])?;
    Ok(())
}
