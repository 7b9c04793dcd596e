//! What candidates of live interviews say for themselves.

use std::collections::BTreeMap;

use rusqlite::{Connection, OptionalExtension, params};

use super::{Fault, id, scorecard, time};
use crate::domain::id::{ContestId, InterviewId, PersonId, PositionId};
use crate::domain::time::Time;
use crate::domain::visit::{Adjustments, Demographics};

/// A passage that a candidate contests.
#[derive(Clone, Debug)]
pub struct Contest {
    /// Its id.
    pub id: ContestId,
    /// The event that holds it.
    pub seq: u64,
    /// The words.
    pub passage: String,
    /// What is wrong with them.
    pub text: String,
    /// When.
    pub at: Time,
}

/// What somebody needs in an interview; nothing, if they have said nothing.
pub fn adjustments(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
) -> Result<Adjustments, Fault> {
    if !scorecard::known(db)? {
        return Ok(Adjustments::default());
    }
    let body: Option<String> = db
        .prepare_cached("SELECT body FROM adjustment WHERE interview = ?1 AND person = ?2")?
        .query_row([interview.to_string(), person.to_string()], |row| row.get(0))
        .optional()?;
    Ok(body.map(|body| serde_json::from_str(&body)).transpose()?.unwrap_or_default())
}

/// Whether a candidate of an interview wants no figure about how they speak.
pub fn no_delivery(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    if !scorecard::known(db)? {
        return Ok(false);
    }
    let found = db
        .prepare_cached(
            "SELECT EXISTS (SELECT 1 FROM adjustment WHERE interview = ?1
             AND json_extract(body, '$.no_delivery'))",
        )?
        .query_row([interview.to_string()], |row| row.get(0))?;
    Ok(found)
}

/// What is contested in an interview, by everybody or one person.
pub fn contests(
    db: &Connection,
    interview: InterviewId,
    person: Option<PersonId>,
) -> Result<Vec<Contest>, Fault> {
    if !scorecard::known(db)? {
        return Ok(Vec::new());
    }
    let person = person.map(|id| id.to_string());
    let found = db
        .prepare_cached(
            "SELECT * FROM contest WHERE interview = ?1 AND person = coalesce(?2, person)
             ORDER BY at, id",
        )?
        .query_map(params![interview.to_string(), person], |row| {
            Ok(Contest {
                id: id(row, "id")?,
                seq: row.get::<_, i64>("seq")? as u64,
                passage: row.get("passage")?,
                text: row.get("text")?,
                at: time(row, "at")?,
            })
        })?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// What somebody has said of themselves.
pub fn demographics(db: &Connection, person: PersonId) -> Result<Demographics, Fault> {
    let body: Option<String> = db
        .prepare_cached("SELECT body FROM demographics WHERE person = ?1")?
        .query_row([person.to_string()], |row| row.get(0))
        .optional()?;
    Ok(body.map(|body| serde_json::from_str(&body)).transpose()?.unwrap_or_default())
}

/// The same of all candidates of one position, or of all: only for sums.
pub fn all_demographics(
    db: &Connection,
    position: Option<PositionId>,
) -> Result<BTreeMap<PersonId, Demographics>, Fault> {
    // Two statements, because a condition that fits both cases cannot use the index.
    let which = if position.is_some() { "position = ?1" } else { "?1 IS NULL" };
    let position = position.map(|id| id.to_string());
    let mut statement = db.prepare_cached(&format!(
        "SELECT person, body FROM demographics WHERE person IN
             (SELECT person FROM applicant WHERE {which})"
    ))?;
    let rows = statement
        .query_map([position], |row| Ok((id(row, "person")?, row.get::<_, String>("body")?)))?;
    rows.map(|row| {
        let (person, body): (PersonId, String) = row?;
        Ok((person, serde_json::from_str(&body)?))
    })
    .collect()
}
