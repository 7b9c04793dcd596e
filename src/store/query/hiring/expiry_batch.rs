//! Chooses the applications that one command deletes from a large position whose period is over.
//!
//! **Invariant:** what is left to do follows from the rows alone, so any leader can continue.

use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::schema_version::EXPIRY_BATCHES;
use greenroom_domain::time::Time;
use rusqlite::Connection;

use super::{application_retention, hired_records};
use crate::query::operations::privacy;
use crate::query::{Fault, schema_version};

/// The applications in a batch. Each can erase a person, and other writes wait meanwhile.
const APPLICATIONS_MAX: usize = 3;

/// The applications that are left to the sweep's own command. A small position thus goes at once.
const REST_MAX: usize = 10;

/// Without a batch for this long, the series has stopped, for example at a legal hold.
const PAUSE_MAX_MS: i64 = 10_000;

/// The next batch. It is empty under a legal hold, and when the sweep's own command can delete the
/// rest.
pub fn next(db: &Connection, position: PositionId, now: Time) -> Result<Vec<PersonId>, Fault> {
    if schema_version::current(db)? < EXPIRY_BATCHES
        || !application_retention::is_over(db, position, now)?
    {
        return Ok(Vec::new());
    }

    let hires = hired_records::in_position(db, position)?;
    let mut statement = db.prepare_cached(
        "SELECT DISTINCT person FROM application_event WHERE position = ?1 ORDER BY person",
    )?;
    let mut rows = statement.query([position])?;

    let mut batch = Vec::new();
    while let Some(row) = rows.next()? {
        let person: PersonId = row.get(0)?;
        if hires.get(&person).is_some_and(|hire| hire.postpone(now) != Some(now)) {
            continue;
        }
        if batch.len() == REST_MAX {
            batch.truncate(APPLICATIONS_MAX);
            let is_held = application_retention::is_held(db, position)?;
            return Ok(if is_held { Vec::new() } else { batch });
        }
        batch.push(person);
    }
    Ok(Vec::new())
}

/// Whether the cleaning of files can wait, because more batches are about to follow and no erasure
/// has been requested since the receipt `scrubbed`.
pub fn defers_scrub(db: &Connection, scrubbed: u64, now: Time) -> Result<bool, Fault> {
    // A batch stores its time in both, and the command that ends the series only in the receipt.
    let sql = "SELECT 1 FROM erasure AS r, early_deletion AS d
        WHERE r.seq = (SELECT max(seq) FROM erasure) AND r.person IS NULL
        AND d.decided_until = r.at AND abs(?1 - r.at) < ?2";
    Ok(db.prepare_cached(sql)?.exists([now.0, PAUSE_MAX_MS])?
        && privacy::requested_after(db, scrubbed)?.is_empty())
}
