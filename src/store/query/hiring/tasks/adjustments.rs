//! Queries for the adjustments that a candidate requested for a whole application.

use greenroom_domain::hiring::candidate_requests::{AdjustmentState, Adjustments};
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use crate::Fault;

/// The adjustments of one application.
#[derive(Clone, Debug)]
pub struct AdjustmentRequest {
    /// What the candidate requested.
    pub adjustments: Adjustments,
    /// When they last changed it.
    pub at: Time,
    /// Whether staff have dealt with it.
    pub is_arranged: bool,
}

/// The id of the alert about a request. `scope` is its position, or else its interview.
pub fn alert_id(person: PersonId, scope: impl std::fmt::Display) -> String {
    format!("adjustment.{person}.{scope}")
}

/// What a candidate requested for the interviews of a position.
pub fn of_application(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<Option<AdjustmentRequest>, Fault> {
    let key = params![person, position, alert_id(person, position)];
    let found: Option<(String, i64, bool)> = db
        .prepare_cached(
            "SELECT body, at, NOT EXISTS (SELECT 1 FROM alert WHERE id = ?3 AND NOT done)
             FROM adjustment_request WHERE person = ?1 AND position = ?2",
        )?
        .query_row(key, |row| Ok((row.get(0)?, row.get(1)?, row.get(2)?)))
        .optional()?;
    let Some((body, at, is_arranged)) = found else { return Ok(None) };
    let adjustments = serde_json::from_str(&body)?;
    Ok(Some(AdjustmentRequest { adjustments, at: Time(at), is_arranged }))
}

/// The mark on a candidate in the pipeline.
pub fn state(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<Option<AdjustmentState>, Fault> {
    Ok(of_application(db, position, person)?.map(|request| {
        if request.is_arranged { AdjustmentState::Arranged } else { AdjustmentState::Requested }
    }))
}

/// The length of an appointment before extra time was added; `None` if none was.
pub fn planned_minutes(db: &Connection, interview: InterviewId) -> Result<Option<u32>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT e.planned_minutes FROM extra_time AS e JOIN appointment AS a USING (interview)
         WHERE e.interview = ?1 AND e.planned_minutes < a.minutes",
    )?;
    Ok(statement.query_row([interview], |row| row.get(0)).optional()?)
}

/// The interviews that a request applies to: those of the application that have not started.
pub fn interviews_ahead(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<Vec<InterviewId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT i.id FROM member AS m CROSS JOIN appointment AS a CROSS JOIN interview AS i
         WHERE m.person = ?1 AND m.part = 'candidate' AND m.unassigned IS NULL
         AND a.interview = m.interview AND a.position = ?2
         AND i.id = m.interview AND i.state IN ('scheduled', 'lobby') ORDER BY a.starts_at, i.id",
    )?;
    let key = params![person, position];
    let rows = statement.query_map(key, |row| row.get("id"))?;
    Ok(rows.collect::<Result<_, _>>()?)
}
