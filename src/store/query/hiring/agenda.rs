//! The interviews of a period that a member of staff may see.

use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::periods::Period;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};
use serde::Deserialize;

use super::position_access;
use crate::query::accounts::person;
use crate::query::{Fault, time};

/// Whose interviews an agenda lists.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AgendaScope {
    /// Those that the viewer is an interviewer or an observer in.
    #[default]
    Mine,
    /// Also those that they manage.
    All,
}

/// The first `items_max` interviews that start in a period and are not cancelled, in order.
pub fn interviews(
    db: &Connection,
    (viewer, scope): (PersonId, AgendaScope),
    period: Period,
    items_max: usize,
) -> Result<Vec<(InterviewId, Time)>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT id, scheduled_at FROM interview AS i
         WHERE scheduled_at >= ?1 AND scheduled_at < ?2 AND kind = 'live' AND state <> 'cancelled'
         AND (?4 OR EXISTS (SELECT 1 FROM member WHERE interview = i.id AND person = ?3))
         ORDER BY scheduled_at, id",
    )?;
    let is_all = scope == AgendaScope::All;
    let mut rows = statement.query(params![period.from.0, period.until.0, viewer, is_all])?;
    let mut found = Vec::new();
    while found.len() < items_max
        && let Some(row) = rows.next()?
    {
        let interview = row.get("id")?;
        if is_listed(db, interview, viewer)? {
            found.push((interview, time(row, "scheduled_at")?));
        }
    }
    Ok(found)
}

fn is_listed(db: &Connection, interview: InterviewId, viewer: PersonId) -> Result<bool, Fault> {
    match person::visit(db, viewer, interview)? {
        Some((MemberRole::Candidate, _)) => Ok(false),
        Some(_) => Ok(!position_access::hides_interview(db, interview, viewer)?),
        None => position_access::manages(db, viewer, position_access::position_of(db, interview)?),
    }
}
