//! Queries for the history of an application, and for what scorecards that are due hide of it.

use greenroom_domain::hiring::application::ApplicationEventKind;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::interview_start::{self, Start};
use super::pipeline::ApplicationInterview;
use super::{applicant_status, position, position_access, scorecard};
use crate::query::interviews::room;
use crate::query::{Fault, time, word};

/// An entry in the history of an application.
#[derive(Clone, Debug)]
pub struct ApplicationEvent {
    /// What happened.
    pub kind: ApplicationEventKind,
    /// May be empty.
    pub reason: String,
    /// Who did it.
    pub by: Option<PersonId>,
    /// When it happened.
    pub at: Time,
}

/// The history of an application that a member of the hiring team may see, oldest first.
pub fn events_for(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    viewer: PersonId,
) -> Result<Vec<ApplicationEvent>, Fault> {
    let mut events = events(db, position, person)?;
    let owed = owed_starts(db, (position, person), viewer)?;
    if !owed.is_empty() {
        let mut follows_rejection = false;
        events.retain(|event| match event.kind {
            kind if kind.is_decision() => {
                follows_rejection =
                    event.by != Some(viewer) && owed.iter().any(|start| start.has_passed(event.at));
                !follows_rejection
            }
            ApplicationEventKind::Reinstated => !std::mem::take(&mut follows_rejection),
            ApplicationEventKind::Withdrawn | ApplicationEventKind::NoShow => {
                follows_rejection = false;
                true
            }
            _ => true,
        });
    }
    Ok(events)
}

/// Older schema versions have only the current application and its status.
fn events(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<Vec<ApplicationEvent>, Fault> {
    let sql = if position_access::known(db)? {
        "SELECT * FROM application_event WHERE person = ?1 AND position = ?2 ORDER BY number"
    } else {
        "SELECT 'added' AS kind, '' AS reason, NULL AS by, at FROM applicant
         WHERE person = ?1 AND position = ?2"
    };
    let mut found: Vec<ApplicationEvent> = db
        .prepare_cached(sql)?
        .query_map(params![person, position], |row| {
            let (kind, by) = (word(row, "kind")?, row.get("by")?);
            Ok(ApplicationEvent { kind, reason: row.get("reason")?, by, at: time(row, "at")? })
        })?
        .collect::<Result<_, _>>()?;
    if !position_access::known(db)? {
        found.extend(applicant_status::of(db, position, person)?.map(|stored| {
            let kind = ApplicationEventKind::of(Some(stored.status));
            ApplicationEvent { kind, reason: stored.reason, by: stored.by, at: stored.at }
        }));
    }
    Ok(found)
}

/// The positions that a person has applied for, now or earlier, with their titles.
pub fn positions(db: &Connection, person: PersonId) -> Result<Vec<(PositionId, String)>, Fault> {
    let table = if position_access::known(db)? { "application_event" } else { "applicant" };
    let sql = format!(
        "SELECT id, body ->> 'title' AS title FROM position
         WHERE id IN (SELECT position FROM {table} WHERE person = ?1) ORDER BY id"
    );
    let found = db
        .prepare_cached(&sql)?
        .query_map([person], |row| Ok((row.get("id")?, row.get("title")?)))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// Those who have yet to rate a candidate, each with the start of that interview.
fn raters_due(
    db: &Connection,
    position: PositionId,
    person: PersonId,
) -> Result<Vec<(PersonId, Start)>, Fault> {
    let mut raters = Vec::new();
    for interview in position::round_interviews_of(db, position, person)? {
        if interview.submitted < interview.due
            && let Some(room) = room::load(db, interview.interview)?
            && let Some(start) = interview_start::find(db, &room)?
        {
            let missing = scorecard::standing(db, interview.interview)?.missing(&room);
            raters.extend(missing.into_iter().map(|rater| (rater, start)));
        }
    }
    Ok(raters)
}

/// The starts of a candidate's interviews that this person has yet to rate.
fn owed_starts(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    viewer: PersonId,
) -> Result<Vec<Start>, Fault> {
    let due = raters_due(db, position, person)?.into_iter();
    Ok(due.filter(|(rater, _)| *rater == viewer).map(|(_, start)| start).collect())
}

/// Whether this person has met a candidate by this time, and has yet to rate them.
pub fn owes_scorecard(
    db: &Connection,
    application: (PositionId, PersonId),
    viewer: PersonId,
    at: Time,
) -> Result<bool, Fault> {
    Ok(owed_starts(db, application, viewer)?.iter().any(|start| start.has_passed(at)))
}

/// Whether a candidate has a colleague's rejection or hire that this person must not see yet.
pub(crate) fn hides_rejection(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    viewer: PersonId,
) -> Result<bool, Fault> {
    let Some(stored) = applicant_status::of(db, position, person)? else { return Ok(false) };
    Ok(stored.status.is_decision()
        && stored.by != Some(viewer)
        && owes_scorecard(db, (position, person), viewer, stored.at)?)
}

/// The time from which what colleagues do about a candidate could reveal a hidden outcome: the
/// viewer owes a scorecard since then, or may not read a decision of that time.
pub fn blind_since(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    viewer: PersonId,
) -> Result<Option<Time>, Fault> {
    let mut since = owed_starts(db, (position, person), viewer)?.iter().map(|it| it.at).min();
    for interview in position::round_interviews_of(db, position, person)? {
        let hidden =
            ApplicationInterview::load(db, interview, false)?.first_hidden_decision(viewer);
        since = since.into_iter().chain(hidden).min();
    }
    Ok(since)
}

/// The raters who would learn of a rejection if this interview of the candidate were cancelled.
pub fn blind_witnesses(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    interview: InterviewId,
) -> Result<Vec<PersonId>, Fault> {
    let mut witnesses = Vec::new();
    for (rater, _) in raters_due(db, position, person)? {
        let sees = crate::query::accounts::person::visit(db, rater, interview)?.is_some()
            || position_access::manages(db, rater, Some(position))?;
        let is_active = crate::query::accounts::person::by_id(db, rater)?
            .is_some_and(|account| account.can_interview());
        if sees && is_active && hides_rejection(db, (position, person), rater)? {
            witnesses.push(rater);
        }
    }
    Ok(witnesses)
}

/// An upcoming interview of a rejected candidate.
pub struct DueCancellation {
    /// The interview.
    pub interview: InterviewId,
    /// Who rejected the candidate.
    pub by: Option<PersonId>,
    /// Its lead interviewer.
    pub lead: PersonId,
}

/// The cancellations that waited for a scorecard and no longer do.
pub fn due_cancellations(db: &Connection, now: Time) -> Result<Vec<DueCancellation>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT i.id, i.owner, s.position, s.person, s.by FROM appointment AS a
         CROSS JOIN interview_candidate AS c CROSS JOIN applicant_status AS s
         CROSS JOIN interview AS i
         WHERE a.starts_at > ?1 AND c.interview = a.interview AND s.person = c.person
         AND s.position = a.position AND s.status IN ('rejected', 'hired', 'offer_declined')
         AND i.id = a.interview AND i.state IN ('scheduled', 'lobby')
         AND EXISTS (SELECT 1 FROM member WHERE interview = i.id AND person = i.owner)
         AND NOT EXISTS (SELECT 1 FROM interview_candidate
                         WHERE interview = i.id AND person <> c.person)",
    )?;
    let (mut rows, mut due) = (statement.query(params![now.0])?, Vec::new());
    while let Some(row) = rows.next()? {
        let (interview, application) = (row.get("id")?, (row.get("position")?, row.get("person")?));
        if blind_witnesses(db, application, interview)?.is_empty() {
            let (by, lead) = (row.get("by")?, row.get("owner")?);
            due.push(DueCancellation { interview, by, lead });
        }
    }
    Ok(due)
}
