//! Stored reports.

use greenroom_domain::id::{InterviewId, PersonId};
use rusqlite::{Connection, OptionalExtension, params};

use crate::query::Fault;

/// The ids of a person's latest practices with a scored report, oldest first. Reports are long, so
/// callers load them one at a time.
pub fn of_practices(
    db: &Connection,
    person: PersonId,
    items_max: usize,
) -> Result<Vec<InterviewId>, Fault> {
    let mut practices: Vec<InterviewId> = db
        .prepare_cached(
            "SELECT i.id FROM member AS m JOIN interview AS i ON i.id = m.interview
             JOIN report AS r ON r.interview = i.id
             WHERE m.person = ?1 AND i.owner = ?1 AND i.kind = 'practice' AND r.score IS NOT NULL
             ORDER BY m.interview DESC LIMIT ?2",
        )?
        .query_map(params![person, items_max as i64], |row| row.get("id"))?
        .collect::<Result<_, _>>()?;
    practices.reverse();
    Ok(practices)
}

/// A person's finished practices that have no report, newest first.
pub fn missing(
    db: &Connection,
    owner: PersonId,
    items_max: usize,
) -> Result<Vec<InterviewId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT i.id FROM member AS m CROSS JOIN interview AS i ON i.id = m.interview
         WHERE m.person = ?1 AND i.owner = ?1 AND i.kind = 'practice' AND i.state = 'finished'
         AND NOT EXISTS (SELECT 1 FROM report WHERE interview = i.id)
         ORDER BY m.interview DESC LIMIT ?2",
    )?;
    let values = params![owner, items_max as i64];
    Ok(statement.query_map(values, |row| row.get("id"))?.collect::<Result<_, _>>()?)
}

/// The report of an interview as JSON text, once it was made.
pub fn body(db: &Connection, interview: InterviewId) -> Result<Option<String>, Fault> {
    let body = db
        .prepare_cached("SELECT body FROM report WHERE interview = ?1")?
        .query_row(params![interview], |row| row.get(0))
        .optional()?;
    Ok(body)
}
