//! Reads the browser and the device on which a session began.

use greenroom_domain::accounts::user_agent::UserAgent;
use greenroom_domain::id::SessionId;
use greenroom_domain::schema_version::SESSION_DEVICES;
use rusqlite::{Connection, OptionalExtension};

use crate::Fault;
use crate::query::schema_version;

/// What is known of a session's client.
pub fn of(db: &Connection, session: SessionId) -> Result<UserAgent, Fault> {
    if schema_version::current(db)? < SESSION_DEVICES {
        return Ok(UserAgent::default());
    }

    let found = db
        .prepare_cached("SELECT browser, device FROM session WHERE id = ?1")?
        .query_row([session], |row| Ok(UserAgent { browser: row.get(0)?, device: row.get(1)? }))
        .optional()?;
    Ok(found.unwrap_or_default())
}
