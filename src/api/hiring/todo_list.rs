//! The caller's hiring tasks. They are computed on request, so they are never stale.

use std::fmt;
use std::str::FromStr;

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interview::{InterviewState, MemberRole};
use greenroom_domain::limit;
use greenroom_domain::permission::{AccessRequest, CardPermission, may};
use greenroom_domain::person::Person;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::{Page, Paging};
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::hiring_todos::PendingInterview;
use greenroom_store::query::{self, Connection, position_access};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::decisions::decided;
use crate::interview_context::scorecards::names;

const HOUR_MS: i64 = 60 * 60 * 1_000;

/// How early an upcoming interview is listed.
const AHEAD_MS: i64 = 24 * HOUR_MS;

/// Pagination of the task list.
#[derive(Deserialize)]
pub(crate) struct TasksQuery {
    limit: Option<usize>,
    cursor: Option<String>,
}

/// A task's sort key, which is also the cursor. It stays valid when earlier tasks are done.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct TaskCursor {
    /// 0 for upcoming interviews, 1 for the person's own scorecards, 2 for other finished
    /// interviews, 3 for panels with a disabled interviewer.
    group: u8,
    at: Time,
    interview: InterviewId,
}

/// Something that needs the caller's attention.
#[derive(Serialize, ToSchema)]
pub(crate) struct TaskResponse {
    kind: TaskKind,
    interview_id: InterviewId,
    title: String,
    at: Time,
    /// Whether a reminder is due.
    remind: bool,
    /// The names of those whose scorecards are missing, or who must be replaced.
    people: Vec<String>,
}

/// An upcoming interview, the caller's scorecard, the scorecards of others, a decision, a
/// contested passage, or a disabled interviewer to replace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum TaskKind {
    Interview,
    Card,
    CardsMissing,
    Decision,
    Contest,
    ReplaceInterviewer,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(wanted): Query<TasksQuery>,
) -> Result<Json<Page<TaskResponse>>, ApiError> {
    let (viewer, now) = (caller.person()?.clone(), app.replica.now());
    let paging = Paging::of(wanted.limit, wanted.cursor);
    let most = wanted.limit.map_or(Ok(limit::TASKS_PAGE), |_| paging.limit())?;
    let after = paging.cursor::<TaskCursor>()?;
    // One more than fits shows whether another page follows.
    let mut found = app.replica.read(move |db| tasks(db, &viewer, now, after, most + 1)).await?;
    let next = (found.len() > most).then(|| found[most - 1].0.to_string());
    found.truncate(most);
    let items = found.into_iter().map(|(_, task)| task).collect();
    Ok(Json(Page { items, next }))
}

fn tasks(
    db: &Connection,
    viewer: &Person,
    now: Time,
    after: Option<TaskCursor>,
    items_max: usize,
) -> Result<Vec<(TaskCursor, TaskResponse)>, Fault> {
    let mut items = Vec::new();
    let is_wanted = |place: TaskCursor, listed: usize| {
        let is_next = Some(place) > after && listed < items_max;
        Ok::<_, Fault>(
            is_next && !position_access::hides_interview(db, place.interview, viewer.id)?,
        )
    };
    let is_moot = |interview| query::hiring_todos::is_moot_for(db, interview, Some(viewer.id));
    let ahead = query::appointment::ahead(db, viewer.id, now.plus_ms(-HOUR_MS), query::ALL)?;
    for (one, state, part) in ahead {
        let (id, at) = (one.appointment.interview, one.appointment.starts_at);
        let place = TaskCursor { group: 0, at, interview: id };
        let soon = at < now.plus_ms(AHEAD_MS) && !state.is_over();
        if soon && part != MemberRole::Candidate && is_wanted(place, items.len())? && !is_moot(id)?
        {
            let title = query::interview::named(db, id)?;
            items.push((place, task(TaskKind::Interview, (id, &title), at, now, &[])));
        }
    }
    if !viewer.can_interview() {
        return Ok(items);
    }
    for one in query::hiring_todos::pending(db, viewer.id)? {
        let group = if one.rates { 1 } else { 2 };
        let place = TaskCursor { group, at: one.at, interview: one.interview };
        if is_wanted(place, items.len())? {
            items.extend(of(db, viewer, &one, now)?.map(|task| (place, task)));
        }
    }
    for one in query::hiring_todos::understaffed(db, viewer.id, now)? {
        let (id, at) = (one.interview, one.at);
        let place = TaskCursor { group: 3, at, interview: id };
        if is_wanted(place, items.len())? && !is_moot(id)? {
            let title = query::interview::named(db, id)?;
            let kind = TaskKind::ReplaceInterviewer;
            items.push((place, task(kind, (id, &title), at, now, &one.names)));
        }
    }
    Ok(items)
}

/// The viewer's task for a finished interview, by priority: their own scorecard, a dispute, others'
/// missing scorecards, the decision.
fn of(
    db: &Connection,
    viewer: &Person,
    one: &PendingInterview,
    now: Time,
) -> Result<Option<TaskResponse>, Fault> {
    let Some(room) = query::room::load(db, one.interview)? else { return Ok(None) };
    if room.state != InterviewState::Finished {
        return Ok(None);
    }
    let standing = query::scorecard::standing(db, one.interview)?;
    let missing = standing.missing(&room);
    let title = query::interview::named(db, one.interview)?;
    let task = |kind: TaskKind, people: &[String]| {
        Some(task(kind, (one.interview, &title), one.at, now, people))
    };
    // A removed member still counts as missing, but can no longer write a scorecard.
    let rates = may(viewer, AccessRequest::Cards(CardPermission::Rate, &room, &standing)).is_ok();
    if one.rates && rates && missing.contains(&viewer.id) {
        return Ok(task(TaskKind::Card, &[]));
    }
    let position = position_access::position_of(db, one.interview)?;
    if !position_access::manages(db, viewer.id, position)? {
        return Ok(None);
    }
    let decided = decided(db, viewer, &room, &standing)?.last().map(|last| last.at);
    let contests = query::guest_request::contests(db, one.interview, None)?;
    let open = may(viewer, AccessRequest::Cards(CardPermission::Read, &room, &standing)).is_ok();
    // A dispute matters if it came after the last decision.
    let contested = contests.last().is_some_and(|last| Some(last.at) > decided);
    if contested && (open || decided.is_some() || one.moot) {
        return Ok(task(TaskKind::Contest, &[]));
    }
    if one.moot {
        return Ok(None);
    }
    // The remaining tasks are for deciders. They ignore people who can no longer write a scorecard.
    let mut waits: Vec<PersonId> = Vec::new();
    for person in
        missing.iter().filter(|person| room.part(**person) == Some(MemberRole::Interviewer))
    {
        let account = query::person::by_id(db, *person)?;
        waits.extend(account.filter(|account| !account.disabled).map(|account| account.id));
    }
    if !waits.is_empty() {
        let names = names(db, waits)?;
        let names: Vec<String> = names.into_values().collect();
        return Ok(task(TaskKind::CardsMissing, &names));
    }
    if !open && missing.is_empty() {
        return Ok(None);
    }
    let decides = decided.is_none() && position_access::may_decide(db, viewer.id, position)?;
    Ok(decides.then(|| task(TaskKind::Decision, &[])).flatten())
}

fn task(
    kind: TaskKind,
    (interview, title): (InterviewId, &str),
    at: Time,
    now: Time,
    people: &[String],
) -> TaskResponse {
    // Remind from an hour after the end. The web app can snooze a reminder for a day.
    let remind = kind != TaskKind::Interview && at.plus_ms(HOUR_MS) <= now;
    TaskResponse {
        kind,
        interview_id: interview,
        title: title.to_owned(),
        at,
        remind,
        people: people.to_vec(),
    }
}

impl fmt::Display for TaskCursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.group, self.at.0, self.interview)
    }
}

impl FromStr for TaskCursor {
    type Err = ();

    fn from_str(text: &str) -> Result<TaskCursor, ()> {
        let (group, rest) = text.split_once('.').ok_or(())?;
        let (at, interview) = rest.split_once('.').ok_or(())?;
        Ok(TaskCursor {
            group: group.parse().map_err(|_| ())?,
            at: Time(at.parse().map_err(|_| ())?),
            interview: interview.parse().map_err(|_| ())?,
        })
    }
}
