//! Reads the settings for off-site backups.

use greenroom_domain::operations::offsite::{OffsiteCopy, OffsiteSettings};
use rusqlite::{Connection, OptionalExtension};

use crate::query::Fault;

/// The settings, with their secret, and the newest copy that was made with them.
#[derive(Clone, Debug)]
pub struct Offsite {
    /// The settings.
    pub settings: OffsiteSettings,
    /// The newest complete copy.
    pub newest: Option<OffsiteCopy>,
}

/// `None` unless off-site backups are set up.
pub fn of(db: &Connection) -> Result<Option<Offsite>, Fault> {
    let row: Option<(String, Option<String>)> = db
        .prepare_cached("SELECT settings, newest FROM offsite_backup")?
        .query_row([], |row| Ok((row.get(0)?, row.get(1)?)))
        .optional()?;
    let Some((settings, newest)) = row else { return Ok(None) };
    Ok(Some(Offsite {
        settings: serde_json::from_str(&settings)?,
        newest: newest.as_deref().map(serde_json::from_str).transpose()?,
    }))
}
