//! Rotates all keys after a restore or recovery, so that credentials revoked after the copy was
//! made do not become valid again.

use greenroom_domain::accounts::person::BY_INTERVIEW;
use greenroom_domain::command::{CommandOutcome, Envelope, RotatedKeys};
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::audit;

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
