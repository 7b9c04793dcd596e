//! Reads a person's earlier full practices for one kit or job ad, whatever became of them.
//!
//! Retries and practices of chosen questions have other titles, and are no part of a series.

use greenroom_domain::id::{InterviewId, JobAdId, PersonId};
use rusqlite::{Connection, params};

use crate::query::Fault;

/// Practices of a series: enough to go through the largest kit.
const PRACTICES_MAX: u32 = 12;

/// The newest interviews that are searched for them: over a year of five attempts a day.
const SEARCHED_MAX: u32 = 2_000;

/// The practices with a kit, newest first.
pub fn of_kit(
    db: &Connection,
    person: PersonId,
    kit_id: &str,
    title: &str,
) -> Result<Vec<InterviewId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT i.id
         FROM (SELECT interview FROM member WHERE person = ?1 ORDER BY interview DESC LIMIT ?4) AS m
         CROSS JOIN interview AS i ON i.id = m.interview
         WHERE i.kind = 'practice' AND i.kit_id = ?2 AND i.title = ?3 ORDER BY i.id DESC LIMIT ?5",
    )?;
    let values = params![person, kit_id, title, SEARCHED_MAX, PRACTICES_MAX];
    Ok(statement.query_map(values, |row| row.get("id"))?.collect::<Result<_, _>>()?)
}

/// The practices for an ad, newest first.
pub fn of_job_ad(db: &Connection, ad: JobAdId) -> Result<Vec<InterviewId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT i.id FROM (
           SELECT interview FROM job_practice WHERE job_ad = ?1 ORDER BY interview DESC LIMIT ?2
         ) AS p CROSS JOIN interview AS i ON i.id = p.interview
         WHERE i.title = i.role ORDER BY i.id DESC LIMIT ?3",
    )?;
    let values = params![ad, SEARCHED_MAX, PRACTICES_MAX];
    Ok(statement.query_map(values, |row| row.get("id"))?.collect::<Result<_, _>>()?)
}

/// The questions of each practice, asked or not.
pub fn questions(db: &Connection, practices: &[InterviewId]) -> Result<Vec<Vec<String>>, Fault> {
    let mut statement = db.prepare_cached("SELECT text FROM question WHERE interview = ?1")?;
    let read = |practice: &InterviewId| -> Result<Vec<String>, Fault> {
        Ok(statement.query_map([practice], |row| row.get(0))?.collect::<Result<_, _>>()?)
    };
    practices.iter().map(read).collect()
}
