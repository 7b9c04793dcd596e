//! The time zone in which a person reads their emails.

use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::interview::MemberRole;
use rusqlite::{Connection, OptionalExtension};

use crate::Fault;

/// A candidate's zone is the one in which they booked, and that of staff the one of their weekly
/// hours. Without it, their browser's applies.
pub fn of(db: &Connection, person: PersonId, part: MemberRole) -> Result<Option<String>, Fault> {
    let chosen = if part == MemberRole::Candidate { stored(db, person, "booked")? } else { None };
    let hours = "SELECT body ->> 'time_zone' FROM availability WHERE person = ?1";
    let hours = select(db, hours, person)?;
    Ok(chosen.or(hours).or(reported(db, person)?))
}

/// The zone that a person's browser last reported.
pub fn reported(db: &Connection, person: PersonId) -> Result<Option<String>, Fault> {
    stored(db, person, "reported")
}

fn stored(db: &Connection, person: PersonId, column: &str) -> Result<Option<String>, Fault> {
    select(db, &format!("SELECT {column} FROM person_zone WHERE person = ?1"), person)
}

fn select(db: &Connection, sql: &str, person: PersonId) -> Result<Option<String>, Fault> {
    let found = db.prepare_cached(sql)?.query_row([person], |row| row.get(0));
    Ok(found.optional()?.flatten())
}
