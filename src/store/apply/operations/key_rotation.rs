//! Rotates all keys after a restore or recovery, so that credentials revoked after the copy was
//! made do not become valid again.

use greenroom_domain::accounts::person::BY_INTERVIEW;
use greenroom_domain::command::{CommandOutcome, Envelope, RotatedKeys};
use greenroom_domain::limit::CLOCK_EARLIEST_MS;
use greenroom_domain::schema_version::RESTORE_REVIEW;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::audit;
use crate::query::schema_version;

/// Revokes every session, API token, share link and invite, and replaces both keys. The CA that
/// browsers trust is kept.
pub(in crate::apply) fn change(
    db: &Connection,
    envelope: &Envelope,
    keys: &RotatedKeys,
) -> ApplyResult<CommandOutcome> {
    let RotatedKeys { signing_key, link_key, site_key, site } = keys;
    let at = envelope.at.0;
    super::ended_links::record(db, envelope.at)?;
    skip_lost_sequence_numbers(db, envelope.at)?;

    // Keep the first CA key: it is the one that users have installed.
    db.execute(
        "INSERT OR IGNORE INTO site_authority (one, cluster, key) VALUES (1, ?1, ?2)",
        params![site, site_key],
    )?;
    db.execute("UPDATE cluster SET signing_key = ?1, link_key = ?2", [signing_key, link_key])?;
    db.execute("DELETE FROM former_key", [])?;
    db.execute("DELETE FROM next_key", [])?;
    db.execute("INSERT OR REPLACE INTO signing_key_age (one, made_at) VALUES (1, ?1)", [at])?;
    db.execute("UPDATE session SET revoked_at = ?1 WHERE revoked_at IS NULL", [at])?;
    db.execute("UPDATE share SET revoked_at = ?1 WHERE revoked_at IS NULL", [at])?;
    // Expire invitations instead of clearing them, or the accounts would count as joined.
    db.execute(
        "UPDATE person SET invite_generation = invite_generation + 1, invite_expires_at =
         CASE invite_expires_at WHEN ?2 THEN ?2 ELSE min(invite_expires_at, ?1) END",
        [at, BY_INTERVIEW.0],
    )?;
    super::acme::after_restore(db)?;
    audit::record(db, envelope, "cluster.locks", "every login, token and link has ended")?;
    Ok(CommandOutcome::Done)
}

/// Calendars ignore an update unless its `SEQUENCE` is the highest so far, and this copy does not
/// know how many the lost server sent. The time in seconds is higher, also at a second restore.
fn skip_lost_sequence_numbers(db: &Connection, now: Time) -> ApplyResult<()> {
    /// Leaves room below iCalendar's limit of 2³¹.
    const SEQUENCE_MAX: i64 = 2_000_000_000;

    if schema_version::current(db)? >= RESTORE_REVIEW {
        let seconds = ((now.0 - CLOCK_EARLIEST_MS) / 1_000).min(SEQUENCE_MAX);
        db.execute("UPDATE invitation SET sequence = max(sequence, ?1)", [seconds])?;
    }
    Ok(())
}
