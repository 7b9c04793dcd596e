//! Idempotency records: a request's outcome is stored under its key, so a retry has no effect.

use greenroom_domain::command::{CommandOutcome, IdempotencyKey};
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::{Fault, query};

/// Deletes some expired records. SQLite plans with the value of a bare `LIMIT ?` and would
/// recompile the statement on every binding; the `+` prevents that.
pub(super) const PRUNE: &str = "DELETE FROM once WHERE (scope, key) IN (
    SELECT scope, key FROM once WHERE expires_at <= ?1
    ORDER BY expires_at, scope, key LIMIT +?2)";

/// The outcome of an earlier request with this key, if any.
pub(super) fn recall(
    db: &Connection,
    idempotency: &IdempotencyKey,
    at: Time,
) -> Result<Option<CommandOutcome>, Fault> {
    let Some((fingerprint, first)) =
        query::idempotency::find(db, &idempotency.scope, &idempotency.key, at)?
    else {
        return Ok(None);
    };
    if fingerprint != idempotency.fingerprint {
        let refusal = Refusal::new(
            RefusalCode::IdempotencyMismatch,
            "this Idempotency-Key was used for another request; use a new key for a new request",
        );
        return Ok(Some(CommandOutcome::Refused { refusal }));
    }
    Ok(Some(CommandOutcome::Replayed { first: Box::new(first) }))
}

pub(super) fn remember(
    db: &Connection,
    idempotency: &IdempotencyKey,
    outcome: &CommandOutcome,
    at: Time,
) -> Result<(), Fault> {
    // A frame id has no fingerprint and lasts as long as its room. A request's key expires.
    let expires_at =
        (!idempotency.fingerprint.is_empty()).then(|| at.plus_ms(limit::IDEMPOTENCY_MS).0);
    if expires_at.is_some() {
        // Each expiring record prunes expired ones, which bounds the table.
        db.prepare_cached(PRUNE)?.execute(params![at.0, limit::IDEMPOTENCY_PRUNE_MAX as i64])?;
    }
    db.prepare_cached(
        "INSERT OR REPLACE INTO once (scope, key, fingerprint, outcome, expires_at)
         VALUES (?1, ?2, ?3, ?4, ?5)",
    )?
    .execute(params![
        idempotency.scope,
        idempotency.key,
        idempotency.fingerprint,
        serde_json::to_string(outcome)?,
        expires_at
    ])?;
    Ok(())
}
