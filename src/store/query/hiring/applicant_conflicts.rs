//! Conflicts of interest: an applicant sees nothing of their position except their own interviews,
//! whatever their role. `position_access` adds the restricted positions.

use std::collections::BTreeSet;

use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::schema_version::IDENTITY;
use rusqlite::{Connection, params};

use crate::query::{Fault, schema_version};

/// Person `?1`, and the rows with an address that they proved.
const OWN_RECORDS: &str = "SELECT ?1 UNION ALL SELECT id FROM person WHERE owner_account = ?1
    UNION ALL SELECT r.id FROM person AS p CROSS JOIN person AS r
    WHERE p.id = ?1 AND p.sign_in_email_confirmed AND r.email = p.sign_in_email";

/// The positions that person `?1` applies for, or was interviewed for before being withdrawn.
fn applied_for(db: &Connection) -> Result<String, Fault> {
    // Older nodes look at one row, and all nodes must decide alike.
    let own = if schema_version::current(db)? >= IDENTITY { OWN_RECORDS } else { "?1" };
    Ok(format!(
        "SELECT position FROM applicant WHERE person IN ({own}) UNION SELECT a.position
         FROM member AS m CROSS JOIN appointment AS a ON a.interview = m.interview
         WHERE m.person IN ({own}) AND m.part = 'candidate' AND a.position IS NOT NULL"
    ))
}

/// The condition that person `?1` is not the candidate of appointment `own`.
const IS_NOT_OWN: &str = "NOT EXISTS (SELECT 1 FROM member
    WHERE interview = own.interview AND person = ?1 AND part = 'candidate')";

/// The positions that are hidden from a person.
pub fn hidden_positions(db: &Connection, person: PersonId) -> Result<BTreeSet<PositionId>, Fault> {
    let found = db
        .prepare_cached(&applied_for(db)?)?
        .query_map([person], |row| row.get("position"))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// Whether a person applies for a position, or was interviewed for it.
pub(super) fn applies_for(
    db: &Connection,
    person: PersonId,
    position: PositionId,
) -> Result<bool, Fault> {
    Ok(hidden_positions(db, person)?.contains(&position))
}

/// The interviews that are hidden from a person: those of their rivals.
pub fn hidden_interviews(
    db: &Connection,
    person: PersonId,
) -> Result<BTreeSet<InterviewId>, Fault> {
    let sql = format!(
        "SELECT interview FROM appointment AS own
         WHERE position IN ({}) AND {IS_NOT_OWN}",
        applied_for(db)?
    );
    let found = db
        .prepare_cached(&sql)?
        .query_map([person], |row| row.get("interview"))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// Whether one interview is hidden from a person.
pub fn is_hidden(db: &Connection, interview: InterviewId, person: PersonId) -> Result<bool, Fault> {
    let sql = format!(
        "SELECT EXISTS (SELECT 1 FROM appointment AS own WHERE interview = ?2
             AND position IS NOT NULL AND {IS_NOT_OWN} AND position IN ({}))",
        applied_for(db)?
    );
    let values = params![person, interview];
    Ok(db.prepare_cached(&sql)?.query_row(values, |row| row.get(0))?)
}

/// The interviewers and observers of an interview who apply for its position.
pub fn barred_members(db: &Connection, interview: InterviewId) -> Result<Vec<PersonId>, Fault> {
    let found = db
        .prepare_cached(
            "SELECT m.person FROM member AS m JOIN appointment AS a ON a.interview = m.interview
             JOIN applicant AS c ON c.position = a.position AND c.person = m.person
             WHERE m.interview = ?1 AND m.part <> 'candidate'",
        )?
        .query_map([interview], |row| row.get("person"))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}
