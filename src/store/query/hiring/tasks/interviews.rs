//! The interviews on a person's Today page. They are found through the open memberships and the
//! pipeline's stages, so that settled interviews cost nothing.

use std::collections::BTreeSet;

use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::hiring::pipeline::PipelineStage;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::limit;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::positions::{self, OwnPosition};
use crate::Fault;
use crate::query::hiring::appointment::format::MINUTES_UNTIL_PAST;
use crate::query::hiring::hiring_todos::{self, PendingInterview};
use crate::query::hiring::{position, position_access};
use crate::query::{optional_time, word};

/// The candidates on hold who are checked for a scorecard that is awaited or has arrived. Most have
/// neither, so this is more than a page of tasks.
const ON_HOLD_MAX: usize = 200;

/// An interview that is still to be held, or is taking place.
#[derive(Clone, Copy, Debug)]
pub struct UpcomingInterview {
    /// The interview.
    pub interview: InterviewId,
    /// Its start, if it has one.
    pub at: Option<Time>,
    /// The viewer's role in it.
    pub part: MemberRole,
    /// Whether it has yet to start.
    pub is_ahead: bool,
}

/// The title of an interview.
pub fn title(db: &Connection, interview: InterviewId) -> Result<String, Fault> {
    let mut statement = db.prepare_cached("SELECT title FROM interview WHERE id = ?1")?;
    Ok(statement.query_row([interview], |row| row.get(0))?)
}

/// A person's interviews that are running, may still begin or have no time, soonest first.
pub fn upcoming(
    db: &Connection,
    viewer: PersonId,
    now: Time,
    items_max: usize,
) -> Result<Vec<UpcomingInterview>, Fault> {
    let minutes = format!(
        "coalesce((SELECT {MINUTES_UNTIL_PAST} FROM appointment AS a WHERE a.interview = i.id), 60)"
    );
    let longest_ms = limit::INTERVIEW_MINUTES_MAX * 60_000;
    // The list of states selects the partial index of open interviews.
    let mut statement = db.prepare_cached(&format!(
        "SELECT m.interview AS id, m.part, i.scheduled_at AS at, m.ahead_at AS rank
         FROM open_member AS m CROSS JOIN interview AS i
         WHERE m.person = ?1 AND m.ahead_at > ?2 - {longest_ms}
         AND i.id = m.interview AND i.kind = 'live' AND i.state IN ('scheduled', 'lobby')
         AND m.ahead_at > ?2 - {minutes} * 60000
         UNION ALL SELECT i.id, m.part, i.started_at, 0 FROM interview AS i CROSS JOIN member AS m
         WHERE i.state IN ('scheduled', 'lobby', 'live') AND i.state = 'live' AND +i.kind = 'live'
         AND m.interview = i.id AND m.person = ?1
         ORDER BY rank, id"
    ))?;
    let mut rows = statement.query(params![viewer, now.0])?;
    let mut found = Vec::new();
    while found.len() < items_max
        && let Some(row) = rows.next()?
    {
        let interview = row.get("id")?;
        let part: MemberRole = word(row, "part")?;
        // A colleague who applies must not learn of a decision from this list.
        let is_moot = part != MemberRole::Candidate && hiring_todos::is_moot(db, interview)?;
        if !is_moot && !position_access::hides_interview(db, interview, viewer)? {
            let (at, rank): (_, i64) = (optional_time(row, "at")?, row.get("rank")?);
            found.push(UpcomingInterview { interview, at, part, is_ahead: rank != 0 });
        }
    }
    Ok(found)
}

/// Offers each past interview that may need the viewer to `take`, which returns whether it made a
/// task of it. Their own interviews, disputes, decisions and missing scorecards each stop at
/// `items_max` tasks, so that none crowds out another. Returns whether any was cut short.
pub fn each_pending(
    db: &Connection,
    (viewer, own): (&Person, &[OwnPosition]),
    now: Time,
    items_max: usize,
    mut take: impl FnMut(&PendingInterview) -> Result<bool, Fault>,
) -> Result<bool, Fault> {
    let mut seen = BTreeSet::new();
    let mut more = false;
    let mut offer = |found: Vec<PendingInterview>, left: &mut usize| {
        for pending in found {
            if position_access::hides_interview(db, pending.interview, viewer.id)?
                || seen.contains(&pending.interview)
            {
                continue;
            }
            if *left == 0 {
                more = true;
                return Ok(false);
            }
            seen.insert(pending.interview);
            *left -= usize::from(take(&pending)?);
        }
        Ok::<_, Fault>(true)
    };
    let mut left = items_max;
    offer(hiring_todos::first_unstarted(db, viewer.id, now, items_max + 1)?, &mut left)?;
    let pending = |id, oversees| hiring_todos::pending_of(db, viewer.id, oversees, Some(id));
    let manages = matches!(viewer.role, Role::Manager | Role::Admin);
    for sql in [ATTENDED, DISPUTED] {
        let mut statement = db.prepare_cached(sql)?;
        let mut rows = statement.query([viewer.id])?;
        left = items_max;
        while let Some(row) = rows.next()? {
            let position: Option<PositionId> = row.get("position")?;
            let leads: bool = row.get("leads")?;
            let oversees = leads || own.iter().any(|one| Some(one.position.id) == position);
            if !offer(pending(row.get("id")?, manages && oversees)?, &mut left)? {
                break;
            }
        }
    }
    let mut is_cut = false;
    for (stage, read_max) in [
        (PipelineStage::AwaitingDecision, items_max),
        (PipelineStage::AwaitingScorecards, items_max),
        (PipelineStage::OnHold, ON_HOLD_MAX),
    ] {
        let mut waiting = in_stage(db, (viewer.id, own), stage, read_max + 1)?;
        is_cut |= stage != PipelineStage::OnHold && waiting.len() > read_max;
        waiting.truncate(read_max);
        left = items_max;
        for (_, position, person) in waiting {
            for held in position::round_interviews_of(db, position, person)? {
                offer(pending(held.interview, true)?, &mut left)?;
            }
        }
    }
    Ok(more || is_cut)
}

/// The finished interviews of person `?1` that are not settled.
const ATTENDED: &str = "SELECT i.id, i.owner = ?1 AS leads, a.position
    FROM open_member AS m CROSS JOIN interview AS i ON i.id = m.interview
    LEFT JOIN appointment AS a ON a.interview = i.id LEFT JOIN position AS p ON p.id = a.position
    WHERE m.person = ?1 AND m.ahead_at IS NULL AND p.closed_at IS NULL ORDER BY m.interview";

/// The interviews with a disputed passage, which is a task even after the position has closed.
const DISPUTED: &str = "SELECT i.id, a.position,
        coalesce(i.owner = ?1 OR p.owner = ?1 OR instr(p.body, ?1) > 0, 0) AS leads
    FROM (SELECT DISTINCT interview FROM contest) AS c
    CROSS JOIN interview AS i ON i.id = c.interview
    LEFT JOIN appointment AS a ON a.interview = i.id LEFT JOIN position AS p ON p.id = a.position
    WHERE leads OR p.id IN (SELECT position FROM position_team WHERE person = ?1) ORDER BY i.id";

/// The candidates in a stage, longest wait first; at most `items_max` of each position.
fn in_stage(
    db: &Connection,
    (viewer, own): (PersonId, &[OwnPosition]),
    stage: PipelineStage,
    items_max: usize,
) -> Result<Vec<(Time, PositionId, PersonId)>, Fault> {
    let mut found = Vec::new();
    for id in own.iter().map(|one| one.position.id) {
        let waiting = positions::waiting(db, viewer, (id, stage), Time(i64::MAX), items_max)?;
        let needs_decider = stage == PipelineStage::AwaitingDecision && !waiting.is_empty();
        if !needs_decider || position_access::may_decide(db, viewer, Some(id))? {
            found.extend(waiting.into_iter().map(|(person, since)| (since, id, person)));
        }
    }
    found.sort();
    Ok(found)
}
