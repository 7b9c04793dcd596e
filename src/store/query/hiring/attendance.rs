//! Queries for who did not attend an interview. Below schema version 33 each is empty.

use std::collections::BTreeSet;

use greenroom_domain::hiring::attendance::AttendanceKind;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::room::Room;
use greenroom_domain::schema_version::FAITHFUL_UNDO;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use super::appointment::format::MINUTES_UNTIL_PAST;
use crate::query::interviews::interview::AbandonedInterview;
use crate::query::{Fault, schema_version, time, word};

/// An entry in the attendance history of an interview.
#[derive(Clone, Copy, Debug)]
pub struct AttendanceEntry {
    /// What was recorded.
    pub kind: AttendanceKind,
    /// The interviewer whom it is about.
    pub person: Option<PersonId>,
    /// Who recorded it.
    pub by: Option<PersonId>,
    /// When.
    pub at: Time,
}

/// The attendance history of an interview, oldest first.
pub fn history(db: &Connection, interview: InterviewId) -> Result<Vec<AttendanceEntry>, Fault> {
    let found = db
        .prepare_cached("SELECT * FROM attendance WHERE interview = ?1 ORDER BY number")?
        .query_map([interview], |row| {
            let (person, by) = (row.get("person")?, row.get("by")?);
            Ok(AttendanceEntry { kind: word(row, "kind")?, person, by, at: time(row, "at")? })
        })?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// When the candidate was last not reached, unless the interview was moved or started since.
pub fn missed_at(db: &Connection, interview: InterviewId) -> Result<Option<Time>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT e.at FROM (SELECT * FROM attendance WHERE interview = ?1
                           AND kind IN ('missed', 'missed_undone')
                           ORDER BY number DESC LIMIT 1) AS e CROSS JOIN interview AS i
         WHERE e.kind = 'missed' AND i.id = ?1 AND i.scheduled_at = e.starts_at
         AND i.state IN ('scheduled', 'lobby')",
    )?;
    Ok(statement.query_row([interview], |row| time(row, "at")).optional()?)
}

/// Whether the candidate missed the interview at its current time.
pub fn is_missed(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    Ok(missed_at(db, interview)?.is_some())
}

/// Missed interviews whose candidates have since been given another one in the same round.
pub fn replaced(db: &Connection) -> Result<Vec<AbandonedInterview>, Fault> {
    let mut missed = db.prepare_cached(
        "SELECT DISTINCT i.id, i.last_seq FROM attendance AS e CROSS JOIN interview AS i
         WHERE e.kind = 'missed' AND i.id = e.interview AND i.state IN ('scheduled', 'lobby')",
    )?;
    let mut all_have_another = db.prepare_cached(
        "SELECT coalesce(min(EXISTS (
             SELECT 1 FROM member AS o CROSS JOIN appointment AS b CROSS JOIN interview AS n
             WHERE o.person = c.person AND o.part = 'candidate' AND b.interview = o.interview
             AND b.position = a.position AND b.round = a.round AND n.id = b.interview
             AND n.id <> ?1 AND n.created_at >= ?2 AND n.state <> 'cancelled')), 0)
         FROM appointment AS a CROSS JOIN member AS c
         WHERE a.interview = ?1 AND c.interview = ?1 AND c.part = 'candidate'",
    )?;

    let (mut rows, mut found) = (missed.query([])?, Vec::new());
    while let Some(row) = rows.next()? {
        let interview = row.get("id")?;
        if let Some(at) = missed_at(db, interview)?
            && all_have_another.query_row(params![interview, at.0], |row| row.get::<_, bool>(0))?
        {
            let seen = row.get::<_, i64>("last_seq")? as u64;
            found.push(AbandonedInterview { interview, seen });
        }
    }
    Ok(found)
}

/// Whether it is too late to expect that an interview begins.
pub fn has_passed(db: &Connection, interview: InterviewId, now: Time) -> Result<bool, Fault> {
    let sql = format!(
        "SELECT 1 FROM appointment AS a
         WHERE a.interview = ?1 AND a.starts_at + {MINUTES_UNTIL_PAST} * 60000 <= ?2"
    );
    Ok(db.prepare_cached(&sql)?.exists(params![interview, now.0])?)
}

/// The interviewers who did not attend.
pub fn absent(db: &Connection, interview: InterviewId) -> Result<BTreeSet<PersonId>, Fault> {
    let mut people = BTreeSet::new();
    for entry in history(db, interview)? {
        let Some(person) = entry.person else { continue };
        if entry.kind == AttendanceKind::Absent {
            people.insert(person);
        } else {
            people.remove(&person);
        }
    }
    Ok(people)
}

/// Whether the panel has another member who is not absent. If not, it did not take place.
pub fn has_other_attendee(db: &Connection, room: &Room, person: PersonId) -> Result<bool, Fault> {
    let absent = absent(db, room.plan.id)?;
    Ok(super::booking::panel_of(room).iter().any(|one| *one != person && !absent.contains(one)))
}

/// Whether an interview has anything that shows that it took place: a decision, a transcript, an
/// answer, a candidate's code, or a scorecard that was submitted since it began or was due.
pub fn has_content(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT 1 FROM interview AS i WHERE i.id = ?1 AND (
         EXISTS (SELECT 1 FROM decision WHERE interview = ?1)
         OR EXISTS (SELECT 1 FROM scorecard WHERE interview = ?1 AND state = 'submitted'
                    AND (i.started_at NOT NULL OR submitted_at >= coalesce(i.scheduled_at, 0)))
         OR EXISTS (SELECT 1 FROM event WHERE interview = ?1 AND (kind = 'answer.analysed'
             OR kind = 'transcript.final' AND by IN (
                 SELECT person FROM member WHERE interview = ?1 AND part = 'candidate'))))",
    )?;
    Ok(statement.exists([interview])? || has_code(db, interview)?)
}

/// Whether a candidate has written code since the start.
fn has_code(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    if schema_version::current(db)? < FAITHFUL_UNDO {
        return Ok(false);
    }
    let mut statement = db.prepare_cached(
        "SELECT 1 FROM interview AS i CROSS JOIN pad_edit AS e
         WHERE i.id = ?1 AND e.interview = ?1 AND e.at >= i.started_at
         AND e.by IN (SELECT person FROM member WHERE interview = ?1 AND part = 'candidate')",
    )?;
    Ok(statement.exists([interview])?)
}
