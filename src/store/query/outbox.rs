//! Queries for the admin's view of the outbox.

use greenroom_domain::id::InterviewId;
use rusqlite::{Connection, OptionalExtension};
use uuid::Uuid;

use super::{Fault, id, scorecard};

/// The deliveries to one target that failed and will be retried.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StalledTarget {
    /// The webhook's name, or `None` for the mail server.
    pub hook: Option<String>,
    /// The number of deliveries.
    pub count: u32,
    /// The error of the newest one.
    pub error: String,
}

/// The targets that have failed deliveries in the queue.
pub fn stalled(db: &Connection) -> Result<Vec<StalledTarget>, Fault> {
    if !scorecard::known(db)? {
        return Ok(Vec::new());
    }
    // SQLite takes `error` from the row that has the maximum.
    let mut statement = db.prepare_cached(
        "SELECT hook, count(*), error, max(at) FROM delivery
         WHERE again_at IS NOT NULL AND error IS NOT NULL GROUP BY hook ORDER BY hook",
    )?;
    let rows = statement.query_map([], |row| {
        Ok(StalledTarget { hook: row.get(0)?, count: row.get(1)?, error: row.get(2)? })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// The interview that a delivery is about.
pub fn interview_of(db: &Connection, delivery: Uuid) -> Result<Option<InterviewId>, Fault> {
    if !scorecard::known(db)? {
        return Ok(None);
    }
    let mut statement = db.prepare_cached("SELECT interview FROM delivery WHERE id = ?1")?;
    Ok(statement.query_row([delivery.to_string()], |row| id(row, "interview")).optional()?)
}

/// The title of a delivery's interview, and the name of its recipient if it is an email.
pub fn labels(db: &Connection, delivery: Uuid) -> Result<(Option<String>, Option<String>), Fault> {
    let mut statement = db.prepare_cached(
        "SELECT interview.title, person.display_name FROM delivery
         LEFT JOIN interview ON interview.id = delivery.interview
         LEFT JOIN person ON person.id = delivery.person WHERE delivery.id = ?1",
    )?;
    let found = statement.query_row([delivery.to_string()], |row| Ok((row.get(0)?, row.get(1)?)));
    Ok(found.optional()?.unwrap_or_default())
}
