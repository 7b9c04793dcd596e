//! Reads the receipts of hand-ins.

use greenroom_domain::groups::outcome::Decision;
use greenroom_domain::groups::question_set::QuestionSet;
use greenroom_domain::groups::receipt::Receipt;
use greenroom_domain::id::{AssignmentId, PersonId};
use rusqlite::{Connection, Row, params};

use super::{hand_in, has_terms, rows};
use crate::Fault;
use crate::query::{optional_time, time, word};

/// A member's receipt. Until the schema stores receipts, it follows from their rounds.
pub fn find(
    db: &Connection,
    assignment: AssignmentId,
    person: PersonId,
) -> Result<Option<Receipt>, Fault> {
    if !has_terms(db)? {
        return Ok(Receipt::updated(None, &hand_in::rounds(db, assignment, person)?, None));
    }

    let sql = "SELECT r.*, o.at AS decided_at, o.asked, o.owed FROM hand_in_receipt AS r
               LEFT JOIN hand_in_outcome AS o ON o.assignment = ?1 AND o.person = ?2
               WHERE r.assignment = ?1 AND r.person = ?2";
    Ok(rows(db, sql, params![assignment, person], read)?.pop())
}

/// The receipts of everyone who has handed in to an assignment.
pub(super) fn of_assignment(
    db: &Connection,
    assignment: AssignmentId,
) -> Result<Vec<(PersonId, Receipt)>, Fault> {
    let sql = "SELECT r.*, o.at AS decided_at, o.asked, o.owed FROM hand_in_receipt AS r
               LEFT JOIN hand_in_outcome AS o ON o.assignment = ?1 AND o.person = r.person
               WHERE r.assignment = ?1";
    rows(db, sql, [assignment], |row| Ok((row.get("person")?, read(row)?)))
}

fn read(row: &Row<'_>) -> rusqlite::Result<Receipt> {
    Ok(Receipt {
        first_handed_in_at: time(row, "first_handed_in_at")?,
        answered_at: time(row, "answered_at")?,
        reviewed_at: optional_time(row, "reviewed_at")?,
        answered: QuestionSet(row.get("answered")?),
        reviewed: QuestionSet(row.get("reviewed")?),
        readable: QuestionSet(row.get("readable")?),
        taken_back: QuestionSet(row.get("taken_back")?),
        waiting: row.get("waiting")?,
        practice: row.get("practice")?,
        gone: row.get::<_, Option<String>>("gone")?.map(|_| word(row, "gone")).transpose()?,
        decision: read_decision(row)?,
    })
}

fn read_decision(row: &Row<'_>) -> rusqlite::Result<Option<Decision>> {
    let Some(at) = optional_time(row, "decided_at")? else { return Ok(None) };
    let (asked, owed) = (QuestionSet(row.get("asked")?), QuestionSet(row.get("owed")?));
    Ok(Some(Decision { at, asked, owed }))
}
