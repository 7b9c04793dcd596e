//! The end of the wait for an interview's scorecards, and the scorecards that come after it.

use greenroom_domain::hiring::scorecard::CardState;
use greenroom_domain::id::InterviewId;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::pipeline::legacy;
use super::scorecard::StoredCard;
use super::{final_decisions, hiring_todos};
use crate::query::Fault;

/// Whether the missing scorecards are no longer awaited: there is a decision other than a hold, the
/// candidate has left, or the position is closed.
pub fn is_over(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    let mut has_left = db.prepare_cached(
        "SELECT 1 FROM contest WHERE interview = ?1 AND EXISTS (
             SELECT 1 FROM appointment AS a CROSS JOIN member AS c CROSS JOIN applicant_status AS s
             WHERE a.interview = ?1 AND c.interview = ?1 AND c.part = 'candidate'
             AND s.person = c.person AND s.position = a.position AND s.status <> 'new')",
    )?;
    // A dispute keeps an interview from being moot, but needs no scorecard.
    Ok(final_decisions::exists(db, interview)?
        || has_left.exists([interview])?
        || hiring_todos::is_moot(db, interview)?)
}

/// Whether something that ends the wait was undone after the first scorecard came in. Managers
/// could read the scorecards in the meantime.
pub(crate) fn was_resumed(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    if legacy::applies(db)? {
        return Ok(false);
    }

    let mut statement = db.prepare_cached(
        "SELECT 1 FROM scorecard AS s CROSS JOIN interview AS i CROSS JOIN appointment AS a
         CROSS JOIN member AS c
         WHERE s.interview = ?1 AND s.state = 'submitted' AND i.id = ?1 AND a.interview = ?1
         AND c.interview = ?1 AND c.part = 'candidate'
         AND (EXISTS (SELECT 1 FROM application_event
                      WHERE person = c.person AND position = a.position AND at >= s.submitted_at
                      AND kind IN ('reinstated', 'applied', 'added'))
              OR EXISTS (SELECT 1 FROM member AS o CROSS JOIN appointment AS b
                         CROSS JOIN decision AS d
                         WHERE o.person = c.person AND o.part = 'candidate'
                         AND b.interview = o.interview AND b.position = a.position
                         AND d.interview = b.interview AND d.outcome = 'decline'
                         AND d.at >= i.finished_at)
              OR EXISTS (SELECT 1 FROM audit WHERE action = 'position.reopen'
                         AND subject = a.position AND at >= s.submitted_at))",
    )?;
    Ok(statement.exists([interview])?)
}

/// Whether a scorecard was submitted after the decision.
pub fn is_late(db: &Connection, card: &StoredCard) -> Result<bool, Fault> {
    let Some(at) = card.submitted_at.filter(|_| card.state == CardState::Submitted) else {
        return Ok(false);
    };
    was_decided(db, card.interview, at)
}

/// Whether there was a decision at a time: one on this interview or a later one of the application,
/// or a rejection or hire that still stood.
pub fn was_decided(db: &Connection, interview: InterviewId, at: Time) -> Result<bool, Fault> {
    let is_final = final_decisions::condition(db)?;
    let mut decided = db.prepare_cached(&format!(
        "SELECT 1 FROM decision AS d WHERE interview = ?1 AND at < ?2 AND {is_final}
         UNION ALL SELECT 1 FROM appointment AS a CROSS JOIN member AS c CROSS JOIN member AS o
         CROSS JOIN appointment AS b CROSS JOIN decision AS d
         WHERE a.interview = ?1 AND c.interview = ?1 AND c.part = 'candidate'
         AND o.person = c.person AND o.part = 'candidate' AND b.interview = o.interview
         AND b.position = a.position AND d.interview = b.interview AND d.at < ?2 AND {is_final}
         AND (b.starts_at > a.starts_at OR d.outcome IN ('offer', 'decline') AND d.at >=
              (SELECT finished_at FROM interview WHERE id = ?1))"
    ))?;
    if decided.exists(params![interview, at.0])? {
        return Ok(true);
    }

    let mut status = db.prepare_cached(
        "SELECT 1 FROM appointment AS a CROSS JOIN member AS c
         WHERE a.interview = ?1 AND c.interview = ?1 AND c.part = 'candidate'
         AND (SELECT kind IN ('rejected', 'hired', 'offer_declined') FROM application_event
              WHERE person = c.person AND position = a.position AND at < ?2
              AND kind IN ('rejected', 'hired', 'offer_declined', 'reinstated', 'applied', 'added')
              ORDER BY number DESC LIMIT 1)",
    )?;
    Ok(status.exists(params![interview, at.0])?)
}

/// Whether a scorecard's last amendment was made after the decision.
pub fn is_amended_late(db: &Connection, card: &StoredCard) -> Result<bool, Fault> {
    card.amendments.last().map_or(Ok(false), |last| was_decided(db, card.interview, last.at))
}
