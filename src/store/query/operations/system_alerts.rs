//! Queries for the problems of the installation about which the admins were emailed.

use greenroom_domain::id::PersonId;
use greenroom_domain::time::Time;
use rusqlite::Connection;

use crate::query::{Fault, time};

/// The admins who get an alert's email, oldest account first. It bounds the command's work.
const RECIPIENTS_MAX: i64 = 20;

/// A problem as it was first reported.
#[derive(Clone, Debug)]
pub struct SystemAlert {
    /// The warning's id, with the node that it is about.
    pub key: String,
    /// What is wrong.
    pub what: String,
    /// The next step.
    pub fix: String,
    /// When it was raised.
    pub at: Time,
}

/// All alerts. There is at most one for each kind of warning and node.
pub fn all(db: &Connection) -> Result<Vec<SystemAlert>, Fault> {
    let mut statement = db.prepare_cached("SELECT * FROM system_alert ORDER BY key")?;
    let rows = statement.query_map([], |row| {
        let (key, what, fix) = (row.get("key")?, row.get("what")?, row.get("fix")?);
        Ok(SystemAlert { key, what, fix, at: time(row, "at")? })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// The admins who can sign in.
pub fn recipients(db: &Connection) -> Result<Vec<PersonId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT id FROM person WHERE role = 'admin' AND NOT disabled
         AND (password_hash IS NOT NULL OR invite_expires_at IS NULL)
         ORDER BY created_at, id LIMIT +?1",
    )?;
    let rows = statement.query_map([RECIPIENTS_MAX], |row| row.get("id"))?;
    Ok(rows.collect::<Result<_, _>>()?)
}
