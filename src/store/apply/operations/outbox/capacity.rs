//! Counts new deliveries against their sender's share, and evicts completed ones.
//!
//! **Invariant:** a waiting delivery is never evicted. A full outbox refuses the command instead.

use greenroom_domain::budget::{Exhausted, Usage};
use greenroom_domain::command::{Command, Envelope};
use greenroom_domain::limit;
use greenroom_domain::operations::mail::OUTBOX;
use greenroom_domain::operations::mail::lifecycle::EmailEvent;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, Params};

use crate::apply::ApplyResult;
use crate::apply::operations::outbox::lifecycle;
use crate::query::operations::mail::{self, facts};

const WAITING: &str = "SELECT count(*) FROM delivery WHERE again_at IS NOT NULL";

/// Accounts for the deliveries that the command just applied has queued.
pub(in crate::apply) fn settle(db: &Connection, envelope: &Envelope) -> ApplyResult<()> {
    if !mail::has_lifecycle(db)? {
        return Ok(());
    }
    let sender = envelope.by.map(|by| by.to_string()).unwrap_or_default();
    let charge = "UPDATE delivery SET sender = ?1 WHERE sender IS NULL AND again_at IS NOT NULL";
    let added = db.prepare_cached(charge)?.execute([&sender])? as u64;
    if added == 0 {
        return Ok(());
    }
    // SQLite counts a whole table without visiting its rows.
    let stored = count(db, "SELECT count(*) FROM delivery", [])?;
    if stored <= limit::DELIVERIES_MAX as u64 {
        return Ok(());
    }
    let waiting = count(db, WAITING, [])?;
    if may_refuse(envelope) && !OUTBOX.has_spare(waiting - added, added) {
        let own = count(db, &format!("{WAITING} AND sender = ?1"), [&sender])? - added;
        OUTBOX.admit(Usage { total: waiting - added, own }, added).map_err(refusal)?;
    }
    // Twice what was added bounds the work, and still shrinks the log after a backlog.
    let excess = (stored - waiting).saturating_sub(limit::DELIVERIES_MAX as u64).min(2 * added);
    let oldest = "SELECT id FROM delivery INDEXED BY delivery_completed WHERE again_at IS NULL
        ORDER BY at, id LIMIT ?1";
    for id in facts::ids(db, oldest, [excess as i64])? {
        if !lifecycle::handle(db, id, EmailEvent::Evicted)? {
            db.prepare_cached("DELETE FROM delivery WHERE id = ?1")?.execute([id.to_string()])?;
        }
    }
    Ok(())
}

/// Cancelling, erasing and the server's own emails always go through: the rows that cause them
/// bound their number. So do room commands, which have no savepoint to roll back to.
fn may_refuse(Envelope { by, command, .. }: &Envelope) -> bool {
    by.is_some() && !command.policy().is_vital && !matches!(command, Command::Room { .. })
}

fn refusal(exhausted: Exhausted) -> Refusal {
    let whose = match exhausted {
        Exhausted::Share => "too many of your emails and webhook calls are waiting to be sent",
        Exhausted::Total => "the outbox is full",
    };
    Refusal::conflict(format!(
        "{whose}, so nothing was changed; try again later, or ask an admin to check Integrations"
    ))
}

fn count(db: &Connection, sql: &str, values: impl Params) -> ApplyResult<u64> {
    Ok(db.prepare_cached(sql)?.query_row(values, |row| row.get::<_, u32>(0))?.into())
}
