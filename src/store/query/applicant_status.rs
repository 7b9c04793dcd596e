//! Queries for the candidates who were rejected, withdrew or did not show up.

use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::pipeline::CandidateStatus;
use greenroom_domain::schema_version::RECRUITING;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension};

use super::{Fault, optional_id, schema_version, time, word};

/// The statuses of person `?1`, for the export of their personal data.
pub(super) const PERSONAL_STATUSES: &str =
    "SELECT p.body ->> 'title' AS position, s.status, s.reason, s.at
     FROM applicant_status AS s JOIN position AS p ON p.id = s.position
     WHERE s.person = ?1 ORDER BY s.at";

/// A candidate's status.
#[derive(Clone, Debug)]
pub struct StoredStatus {
    /// The status.
    pub status: CandidateStatus,
    /// The reason; may be empty.
    pub reason: String,
    /// Who set it.
    pub by: Option<PersonId>,
    /// When it was set.
    pub at: Time,
}

/// A candidate's unfiltered status. To show it, use `Application::status_for`.
pub fn of(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<Option<StoredStatus>, Fault> {
    if schema_version::current(db)? < RECRUITING {
        return Ok(None);
    }
    let found = db
        .prepare_cached("SELECT * FROM applicant_status WHERE person = ?1 AND position = ?2")?
        .query_row([person.to_string(), position.to_string()], |row| {
            Ok(StoredStatus {
                status: word(row, "status")?,
                reason: row.get("reason")?,
                by: optional_id(row, "by")?,
                at: time(row, "at")?,
            })
        })
        .optional()?;
    Ok(found)
}

/// Whether an interview needs no more work: its candidate has a status and contests nothing.
pub fn is_abandoned(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    let sql = "SELECT EXISTS (SELECT 1 FROM appointment AS a
                   CROSS JOIN interview_candidate AS c CROSS JOIN applicant_status AS s
                   WHERE a.interview = ?1 AND c.interview = ?1
                   AND s.person = c.person AND s.position = a.position)
               AND NOT EXISTS (SELECT 1 FROM contest WHERE interview = ?1)";
    Ok(schema_version::current(db)? >= RECRUITING
        && db.prepare_cached(sql)?.query_row([interview.to_string()], |row| row.get(0))?)
}
