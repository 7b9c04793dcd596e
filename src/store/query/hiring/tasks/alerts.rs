//! Queries for alerts.
//!
//! **Invariant:** the list, the actions and the emails all ask [`is_for`].

use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::hiring::tasks::AlertKind;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Params, Row, params};

use super::positions::OwnPosition;
use crate::Fault;
use crate::query::accounts::person;
use crate::query::hiring::booking::{self, is_in_pipeline};
use crate::query::hiring::position_access::{self, owner};
use crate::query::hiring::staffing::{links, vacancies};
use crate::query::hiring::{pipeline, position};
use crate::query::{time, word};

/// How long a calendar feed must have failed before its owner gets an email. Most outages are
/// shorter, and the last busy times still apply.
const CALENDAR_GRACE_MS: i64 = 60 * 60 * 1_000;

/// An urgent task.
#[derive(Clone, Debug)]
pub struct Alert {
    /// Its id, made of its kind and subject. A counter would reveal hidden alerts.
    pub id: String,
    /// What happened.
    pub kind: AlertKind,
    /// Whom it is about.
    pub person: PersonId,
    /// The position whose hiring team sees it.
    pub position: Option<PositionId>,
    /// The interview concerned.
    pub interview: Option<InterviewId>,
    /// The round of the booking link.
    pub round: Option<String>,
    /// The event of the email that bounced.
    pub event: Option<String>,
    /// Who is told first.
    pub assignee: Option<PersonId>,
    /// When it happened or last changed.
    pub at: Time,
    /// Whether it was marked as done.
    pub done: bool,
    /// Whether the leader has queued its email, or found that none is due.
    pub notified: bool,
}

/// The alert with this id.
pub fn by_id(db: &Connection, alert: &str) -> Result<Option<Alert>, Fault> {
    Ok(select(db, "id = ?1", [alert], 1, |_| Ok(true))?.pop())
}

/// The alerts whose email is due.
pub fn unreported(db: &Connection, now: Time, items_max: usize) -> Result<Vec<Alert>, Fault> {
    let condition = "NOT notified AND (kind <> 'calendar' OR at <= ?1)";
    select(db, condition, [now.0 - CALENDAR_GRACE_MS], items_max, |_| Ok(true))
}

/// The open alerts that are for the viewer, their positions or their interviews, newest first.
pub fn open(
    db: &Connection,
    viewer: &Person,
    own: &[OwnPosition],
    items_max: usize,
) -> Result<Vec<Alert>, Fault> {
    let positions = own.iter().filter(|one| one.is_responsible);
    let sources = positions.map(|one| ("position", one.position.id.to_string()));
    let mut found = Vec::new();
    for (column, key) in sources.chain([("assignee", viewer.id.to_string())]) {
        let condition = format!("{column} = ?1 AND NOT done ORDER BY at DESC");
        let keep = |alert: &Alert| {
            let is_theirs = column == "position" || assignee(db, alert)?.is_some();
            Ok(is_theirs && !alert.kind.is_about_panel() && needs(db, alert, viewer)?)
        };
        found.extend(select(db, &condition, [key], items_max, keep)?);
    }
    let messages = "interview IN (SELECT interview FROM open_member WHERE person = ?1)
        AND kind = 'message' AND NOT done ORDER BY at DESC";
    let key = [viewer.id];
    found.extend(select(db, messages, key, items_max, |alert| needs(db, alert, viewer))?);
    if viewer.role == Role::Admin {
        let outside = "position IS NULL AND NOT done AND +interview IS NOT NULL ORDER BY at DESC";
        let keep = |alert: &Alert| Ok(!alert.kind.is_about_panel() && needs(db, alert, viewer)?);
        found.extend(select(db, outside, [], items_max, keep)?);
    }
    found.sort_by(|a, b| (b.at, &b.id).cmp(&(a.at, &a.id)));
    found.dedup_by(|a, b| a.id == b.id);
    found.truncate(items_max);
    Ok(found)
}

/// Whether a person may see an alert and act on it.
pub fn is_for(db: &Connection, alert: &Alert, viewer: &Person) -> Result<bool, Fault> {
    if !viewer.can_interview() {
        return Ok(false);
    }
    if let Some(interview) = alert.interview.filter(|_| alert.kind.is_about_panel()) {
        return Ok(vacancies::task(db, interview, viewer)?.is_some());
    }
    if alert.position.is_some() {
        return position_access::manages(db, viewer.id, alert.position);
    }
    let is_for_panel = alert.kind == AlertKind::Message;
    let may_see = match alert.interview {
        Some(interview) => {
            let part = person::visit(db, viewer.id, interview)?.map(|(part, _)| part);
            let manages = viewer.role != Role::Interviewer && !is_for_panel;
            part.map_or(manages, |part| part == MemberRole::Interviewer)
                && !position_access::hides_interview(db, interview, viewer.id)?
        }
        None => alert.person == viewer.id || viewer.role != Role::Interviewer,
    };
    let is_theirs = is_for_panel || alert.assignee == Some(viewer.id);
    Ok(may_see && (is_theirs || (viewer.role == Role::Admin && is_left_behind(db, alert)?)))
}

/// Whether an alert is about an interview, and its assignee can no longer act on it.
fn is_left_behind(db: &Connection, alert: &Alert) -> Result<bool, Fault> {
    let account = alert.assignee.map(|id| person::by_id(db, id)).transpose()?.flatten();
    Ok(alert.interview.is_some() && account.is_none_or(|one| one.disabled))
}

/// Whether an alert is for this person and still matters.
pub fn needs(db: &Connection, alert: &Alert, viewer: &Person) -> Result<bool, Fault> {
    if alert.done || !is_for(db, alert, viewer)? {
        return Ok(false);
    }
    if alert.kind == AlertKind::Unstaffed {
        return Ok(!stranded(db, alert, viewer.id, 1)?.is_empty());
    }
    let (AlertKind::Adjustment | AlertKind::NoTime, Some(id)) = (alert.kind, alert.position) else {
        return Ok(true);
    };
    if let Some(round) = alert.round.as_deref().filter(|_| alert.kind == AlertKind::NoTime)
        && let Some(link) = booking::of_round(db, (id, alert.person), round)?
        && link.interview.is_none()
        && link.later_steps(db)? != (false, false)
    {
        return Ok(false);
    }

    let rounds = position::rounds(db, id)?;
    let application = pipeline::application(db, id, alert.person)?;
    Ok(application.is_some_and(|one| !one.placement(&rounds).stage.is_archived()))
}

/// The assignee, unless they have handed the position over.
fn assignee(db: &Connection, alert: &Alert) -> Result<Option<PersonId>, Fault> {
    let has_handed_over = match alert.position.zip(alert.assignee) {
        Some((position, person)) => owner::is_former(db, position, person)?,
        None => false,
    };
    Ok(alert.assignee.filter(|_| !has_handed_over))
}

/// Who gets an alert's email: its assignee, or else the person responsible for its position, or
/// else its interview's lead, or else an admin.
pub fn recipient(db: &Connection, alert: &Alert) -> Result<Option<PersonId>, Fault> {
    let responsible = alert.position.map_or(Ok(None), |id| owner::responsible(db, id))?;
    // The organiser of a declined interview knows its arrangements best.
    let declined = alert.interview.filter(|_| alert.kind == AlertKind::Declined);
    let organiser = declined.map_or(Ok(None), |id| vacancies::organiser(db, id))?;
    let first = [organiser, assignee(db, alert)?, responsible.map(|one| one.id)];
    let mut statement = db.prepare_cached(
        "SELECT owner AS id, 0 AS rank FROM interview WHERE id = ?1
         UNION ALL SELECT id, created_at FROM person WHERE role = 'admin' ORDER BY rank",
    )?;
    let interview = alert.interview;
    let others = statement.query_map([interview], |row| row.get::<_, PersonId>("id"))?;
    for candidate in first.into_iter().flatten().map(Ok).chain(others) {
        let Some(account) = person::by_id(db, candidate?)? else { continue };
        if is_for(db, alert, &account)? {
            let is_own = matches!(alert.kind, AlertKind::Bounce | AlertKind::Declined)
                && account.id == alert.person;
            return Ok((!is_own && needs(db, alert, &account)?).then_some(account.id));
        }
    }
    Ok(None)
}

/// What the candidate wrote, or the mail server's reply.
pub fn note(db: &Connection, alert: &Alert) -> Result<Option<String>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT nullif(CASE a.kind
             WHEN 'bounce' THEN (SELECT error FROM email_log WHERE id = a.delivery)
             WHEN 'no_time' THEN (SELECT no_time_note FROM booking_link
                 WHERE person = a.person AND position = a.position AND round = a.round)
             WHEN 'withdrawal' THEN (SELECT reason FROM applicant_status
                 WHERE person = a.person AND position = a.position AND status = 'withdrawn')
             WHEN 'message' THEN (SELECT data ->> 'text' FROM event WHERE interview = a.interview
                 AND by = a.person AND kind = 'chat.message' ORDER BY seq DESC LIMIT 1)
         END, '') FROM alert AS a WHERE a.id = ?1",
    )?;
    Ok(statement.query_row(params![alert.id], |row| row.get(0)).optional()?.flatten())
}

/// The title of an alert's position, or else of its interview.
pub fn title(db: &Connection, alert: &Alert) -> Result<Option<String>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT coalesce((SELECT body ->> 'title' FROM position WHERE id = a.position),
             (SELECT title FROM interview WHERE id = a.interview)) FROM alert AS a WHERE a.id = ?1",
    )?;
    Ok(statement.query_row(params![alert.id], |row| row.get(0)).optional()?.flatten())
}

fn select(
    db: &Connection,
    condition: &str,
    values: impl Params,
    items_max: usize,
    keep: impl Fn(&Alert) -> Result<bool, Fault>,
) -> Result<Vec<Alert>, Fault> {
    let mut found = Vec::new();
    let mut statement = db.prepare_cached(&format!(
        "SELECT *, (SELECT event FROM email_log AS e WHERE e.id = alert.delivery) AS event
         FROM alert WHERE {condition}"
    ))?;
    let mut rows = statement.query(values)?;
    while found.len() < items_max
        && let Some(row) = rows.next()?
    {
        let alert = from_row(row)?;
        found.extend(keep(&alert)?.then_some(alert));
    }
    Ok(found)
}

fn from_row(row: &Row<'_>) -> Result<Alert, rusqlite::Error> {
    Ok(Alert {
        id: row.get("id")?,
        kind: word(row, "kind")?,
        person: row.get("person")?,
        position: row.get("position")?,
        interview: row.get("interview")?,
        round: row.get("round")?,
        event: row.get("event")?,
        assignee: row.get("assignee")?,
        at: time(row, "at")?,
        done: row.get("done")?,
        notified: row.get("notified")?,
    })
}

/// The active candidates, as far as the viewer knows, who cannot book in an alert's round.
pub fn stranded(
    db: &Connection,
    alert: &Alert,
    viewer: PersonId,
    items_max: usize,
) -> Result<Vec<PersonId>, Fault> {
    let mut found = Vec::new();
    let Some(id) = alert.position else { return Ok(found) };
    let mut rounds = position::rounds(db, id)?.into_iter();
    if let Some(round) = rounds.find(|round| alert.round.as_ref() == Some(&round.id))
        && links::remaining(db, id, &round.interviewers)?.is_empty()
    {
        for (person, _) in links::orphaned(db, (id, &round), alert.at)? {
            if found.len() < items_max && is_in_pipeline(db, (id, person), viewer)? {
                found.push(person);
            }
        }
    }
    Ok(found)
}
