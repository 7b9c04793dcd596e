//! Reads the stored matching of a transcript, and the corrections of its outline.

use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::outline::OutlineCorrection;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Row};

use crate::query::{Fault, time};

/// The encoder's last matching of a transcript.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredOutline {
    /// A hash of its input. If the present input has another, the matching is stale.
    pub fingerprint: String,
    /// The result as JSON.
    pub exchanges: String,
}

/// An interview's matching, stale or not.
pub fn stored(db: &Connection, interview: InterviewId) -> Result<Option<StoredOutline>, Fault> {
    let sql = "SELECT fingerprint, exchanges FROM outline WHERE interview = ?1";
    let read =
        |row: &Row<'_>| Ok(StoredOutline { fingerprint: row.get(0)?, exchanges: row.get(1)? });
    Ok(db.prepare_cached(sql)?.query_row([interview], read).optional()?)
}

/// An interview's corrections with their times, oldest first. Some may name removed lines.
pub fn corrections(
    db: &Connection,
    interview: InterviewId,
) -> Result<Vec<(OutlineCorrection, Time)>, Fault> {
    db.prepare_cached("SELECT * FROM outline_correction WHERE interview = ?1 ORDER BY number")?
        .query_and_then([interview], |row| {
            Ok((serde_json::from_str(&row.get::<_, String>("body")?)?, time(row, "at")?))
        })?
        .collect()
}
