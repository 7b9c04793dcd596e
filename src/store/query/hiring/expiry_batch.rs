//! Plans the commands that delete a large position's applications, one each. Only the plan reads
//! the whole position, and it does so outside the log.
//!
//! **Invariant:** what is left to do follows from the rows alone, so any leader can continue.

use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::id::{PersonId, PositionId, ReceiptId};
use greenroom_domain::limit;
use greenroom_domain::operations::privacy::ExpiryBatch;
use greenroom_domain::schema_version::{EXPIRY_BATCHES, OPERATIONS};
use greenroom_domain::time::Time;
use rusqlite::Connection;
use serde_json::json;

use super::{applicant_status, application_retention, fairness, position, position_access};
use crate::query::operations::privacy;
use crate::query::{Fault, schema_version};

/// The applications of a position that is small enough for the sweep's own command.
const SMALL_MAX: usize = 10;

/// Without a batch for this long, the series has stopped, for example at a legal hold.
const PAUSE_MAX_MS: i64 = 10_000;

/// The commands for the applications that are due. There are none under a legal hold, or for a
/// small position.
pub fn plan(
    db: &Connection,
    position: PositionId,
    receipt: ReceiptId,
    now: Time,
) -> Result<Vec<ExpiryBatch>, Fault> {
    if schema_version::current(db)? < EXPIRY_BATCHES
        || application_retention::is_held(db, position)?
    {
        return Ok(Vec::new());
    }
    let stored = application_retention::all_terms(db, position)?.len();
    if stored <= SMALL_MAX {
        return Ok(Vec::new());
    }

    let due = application_retention::due_people(db, position, now)?;
    // All leave the fairness report with the first batch, or its changes would reveal answers.
    let mut decided_until = if application_retention::is_over(db, position, now)? {
        Some(now)
    } else {
        fairness::last_to_leave(db, position, &due)?
    };
    let mut total = new_total(db, position)?;

    let batches = due.iter().map(|&person| ExpiryBatch {
        position,
        receipt,
        person,
        total: total.take(),
        decided_until: decided_until.take(),
        is_last: due.last() == Some(&person),
    });
    Ok(batches.collect())
}

/// A position's candidates.
pub(crate) fn candidates(db: &Connection, id: PositionId) -> Result<BTreeSet<PersonId>, Fault> {
    let mut people: BTreeSet<PersonId> =
        position::applicants(db, id)?.iter().map(|one| one.person).collect();
    // Include candidates withdrawn after an interview. Older nodes do not delete them.
    if schema_version::current(db)? >= OPERATIONS {
        people.extend(position::round_interviews(db, id)?.into_keys());
    }
    Ok(people)
}

/// Whether a position is closed, and has yet to store its totals. Only the first are stored,
/// because the difference between two would identify a candidate.
pub(crate) fn lacks_total(db: &Connection, id: PositionId) -> Result<bool, Fault> {
    let has_total = position_access::known(db)? && position::total(db, id)?.is_some();
    Ok(!has_total && application_retention::period(db, id)?.closed_at.is_some())
}

/// The totals to store before a deletion, as JSON. A position with few candidates has none.
pub(crate) fn new_total(db: &Connection, id: PositionId) -> Result<Option<String>, Fault> {
    if !lacks_total(db, id)? {
        return Ok(None);
    }
    let count = candidates(db, id)?.len();
    if count < limit::TOTAL_OF_MIN {
        return Ok(None);
    }

    let mut outcomes: BTreeMap<&str, usize> = BTreeMap::new();
    for (_, outcome) in position::outcomes(db, Some(id))? {
        *outcomes.entry(outcome.as_str()).or_default() += 1;
    }
    let mut body = json!({"candidates": count, "outcomes": outcomes});
    for (status, count) in applicant_status::offer_totals(db, id)? {
        body[status] = count.into();
    }
    Ok(Some(body.to_string()))
}

/// Whether the cleaning of files can wait, because more batches are about to follow and no erasure
/// was requested since the receipt `scrubbed`.
pub fn defers_scrub(db: &Connection, scrubbed: u64, now: Time) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM erasure WHERE seq = (SELECT max(seq) FROM erasure)
        AND is_partial AND abs(?1 - at) < ?2";
    Ok(schema_version::current(db)? >= EXPIRY_BATCHES
        && db.prepare_cached(sql)?.exists([now.0, PAUSE_MAX_MS])?
        && privacy::requested_after(db, scrubbed)?.is_empty())
}
