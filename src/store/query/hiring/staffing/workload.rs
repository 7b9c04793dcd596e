//! The hiring work that depends on one person, as far as the viewer may know.

use greenroom_domain::hiring::position::Position;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::links;
use super::vacancies::Panel;
use crate::query::hiring::{final_decisions, hiring_todos, position_access};
use crate::{Fault, query};

/// A person's parts in an open position.
#[derive(Clone, Debug)]
pub struct PositionDuties {
    /// The position.
    pub position: Position,
    /// Whether they own it.
    pub owns: bool,
    /// Whether they are named as a decision maker.
    pub decides: bool,
    /// Whether they are on its hiring team.
    pub is_on_team: bool,
    /// The titles of the rounds that name them.
    pub rounds: Vec<String>,
    /// The open booking links that offer their time.
    pub booking_links: usize,
}

impl PositionDuties {
    /// Whether any of them needs a manager.
    pub fn needs_manager(&self) -> bool {
        self.owns || self.decides || self.is_on_team
    }

    /// Whether any of them needs an interviewer.
    pub fn needs_interviewer(&self) -> bool {
        !self.rounds.is_empty() || self.booking_links > 0
    }
}

/// The open positions that mention a person, oldest first.
pub fn position_ids(db: &Connection, person: PersonId) -> Result<Vec<PositionId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT id FROM position AS p WHERE closed_at IS NULL AND (owner = ?1 OR instr(body, ?1)
             OR id IN (SELECT position FROM position_team WHERE person = ?1)
             OR EXISTS (SELECT 1 FROM booking_link WHERE position = p.id AND interview IS NULL
                 AND ended_at IS NULL AND instr(offer, ?1)))
         ORDER BY created_at, id",
    )?;
    let rows = statement.query_map([person], |row| row.get("id"))?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// A person's parts in a position, if they have any.
pub fn duties(
    db: &Connection,
    position: PositionId,
    (person, viewer): (PersonId, PersonId),
    now: Time,
) -> Result<Option<PositionDuties>, Fault> {
    let is_visible = position_access::manages(db, viewer, Some(position))?;
    let stored = query::hiring::position::by_id(db, position)?.filter(|_| is_visible);
    let Some(stored) = stored else { return Ok(None) };
    let rounds = stored.position.rounds.iter().filter(|one| one.interviewers.contains(&person));
    let duties = PositionDuties {
        owns: stored.owner == person,
        decides: stored.position.deciders.contains(&person),
        is_on_team: position_access::settings(db, position)?.team.contains(&person),
        rounds: rounds.map(|round| round.title.clone()).collect(),
        booking_links: links::count_with(db, position, (person, viewer), now)?,
        position: stored.position,
    };
    Ok((duties.needs_manager() || duties.needs_interviewer()).then_some(duties))
}

/// The interviews of an interviewer that have not started and end after a time, earliest first.
pub fn interview_ids(
    db: &Connection,
    person: PersonId,
    after: Time,
) -> Result<Vec<InterviewId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT i.id FROM open_member AS m CROSS JOIN interview AS i CROSS JOIN appointment AS a
         WHERE m.person = ?1 AND m.ahead_at IS NOT NULL AND m.part = 'interviewer'
         AND i.id = m.interview AND i.state IN ('scheduled', 'lobby') AND a.interview = i.id
         AND a.starts_at + a.minutes * 60000 > ?2 ORDER BY a.starts_at, i.id",
    )?;
    let rows = statement.query_map(params![person, after.0], |row| row.get("id"))?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// The panel of one of those, unless it is hidden or moot.
pub fn panel(
    db: &Connection,
    interview: InterviewId,
    viewer: PersonId,
) -> Result<Option<Panel>, Fault> {
    if matters_to(db, interview, viewer)? { Panel::of(db, interview, viewer) } else { Ok(None) }
}

/// The finished interviews for which a person owes a scorecard, with their ends, oldest first.
pub fn scorecards(
    db: &Connection,
    (person, viewer): (PersonId, PersonId),
    items_max: usize,
) -> Result<Vec<(InterviewId, Time)>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT i.id, i.finished_at FROM open_member AS m CROSS JOIN interview AS i
         WHERE m.person = ?1 AND m.ahead_at IS NULL AND m.part = 'interviewer'
         AND i.id = m.interview AND i.finished_at IS NOT NULL
         AND NOT EXISTS (SELECT 1 FROM scorecard
                         WHERE interview = i.id AND person = ?1 AND state <> 'draft')
         AND NOT EXISTS (SELECT 1 FROM early_look WHERE interview = i.id AND person = ?1)
         ORDER BY i.finished_at, i.id",
    )?;
    let (mut rows, mut found) = (statement.query([person])?, Vec::new());
    while found.len() < items_max
        && let Some(row) = rows.next()?
    {
        let (interview, at) = (row.get("id")?, query::time(row, "finished_at")?);
        let is_owed =
            !final_decisions::exists(db, interview)? && matters_to(db, interview, viewer)?;
        found.extend(is_owed.then_some((interview, at)));
    }
    Ok(found)
}

fn matters_to(db: &Connection, interview: InterviewId, viewer: PersonId) -> Result<bool, Fault> {
    Ok(!position_access::hides_interview(db, interview, viewer)?
        && !query::interviews::interview::candidates(db, interview)?.contains(&viewer)
        && !hiring_todos::is_moot(db, interview)?)
}

/// The interviews to end before a person is erased, because no one else could. A position's
/// upcoming interview waits for a substitute instead.
pub fn ended_by_erasure(db: &Connection, person: PersonId) -> Result<Vec<InterviewId>, Fault> {
    let mut found = Vec::new();
    for interview in query::operations::privacy::left_alone(db, person)? {
        let waits =
            Panel::of(db, interview, person)?.is_some_and(|one| one.appointment.position.is_some());
        found.extend((!waits).then_some(interview));
    }
    Ok(found)
}
