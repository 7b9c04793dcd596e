//! Reads the rules for signing in, and the terms of a session.

use greenroom_domain::accounts::sign_in_policy::{SessionTerms, SignInPolicy};
use greenroom_domain::id::{InterviewId, PersonId, SessionId};
use greenroom_domain::interviews::interview::InterviewState;
use greenroom_domain::schema_version::IDENTITY;
use rusqlite::{Connection, OptionalExtension};

use crate::query::{Fault, schema_version, word};

/// The rules. `None` at a schema version that has none.
pub fn current(db: &Connection) -> Result<Option<SignInPolicy>, Fault> {
    if schema_version::current(db)? < IDENTITY {
        return Ok(None);
    }

    let mut statement = db.prepare_cached("SELECT body FROM sign_in_policy")?;
    let body: Option<String> = statement.query_row([], |row| row.get(0)).optional()?;
    let stored: Option<SignInPolicy> = body.map(|body| serde_json::from_str(&body)).transpose()?;
    Ok(Some(stored.unwrap_or_default()))
}

/// The terms of a session. An API token has none, and neither has an older schema version.
pub fn terms(db: &Connection, session: SessionId) -> Result<Option<SessionTerms>, Fault> {
    let Some(policy) = current(db)? else { return Ok(None) };

    let found = db
        .prepare_cached(
            "SELECT method, used_factor, EXISTS (SELECT 1 FROM totp
                 WHERE person = s.person AND confirmed_at IS NOT NULL) AS has_factor
             FROM session AS s
             WHERE id = ?1 AND NOT EXISTS (SELECT 1 FROM api_token WHERE session = s.id)",
        )?
        .query_row([session], |row| {
            Ok(SessionTerms {
                policy,
                method: word(row, "method")?,
                used_factor: row.get("used_factor")?,
                has_factor: row.get("has_factor")?,
            })
        })
        .optional()?;
    Ok(found)
}

/// Whether this is an admin whose current link came from the operator socket.
pub fn has_recovery_link(db: &Connection, person: PersonId) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM person
        WHERE id = ?1 AND role = 'admin' AND recovery_generation = invite_generation";
    Ok(db.prepare_cached(sql)?.exists([person])?)
}

/// The state of a live interview, which decides how long it renews sessions. `None` for a practice.
pub fn live_state(db: &Connection, id: InterviewId) -> Result<Option<InterviewState>, Fault> {
    let sql = "SELECT state FROM interview WHERE id = ?1 AND kind = 'live'";
    Ok(db.prepare_cached(sql)?.query_row([id], |row| word(row, "state")).optional()?)
}
