//! The caller's hiring tasks. They are computed on request, so they are never stale.

use std::fmt;
use std::str::FromStr;

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::accounts::person::Person;
use greenroom_domain::hiring::appointment::format::InterviewFormat;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::interview::{InterviewState, MemberRole};
use greenroom_domain::limit;
use greenroom_domain::permission::{AccessRequest, CardPermission, may};
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::{Page, Paging};
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::hiring::hiring_todos::PendingInterview;
use greenroom_store::query::hiring::position_access;
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::interviews::interview_context::scorecards::names;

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
    /// interviews, 3 for panels with a vacancy.
    group: u8,
    at: Time,
    interview: InterviewId,
}

/// Something that needs the caller's attention.
#[derive(Serialize, ToSchema)]
pub(crate) struct TaskResponse {
    pub(crate) kind: TaskKind,
    interview_id: InterviewId,
    title: String,
    at: Time,
    /// Whether a reminder is due.
    remind: bool,
    /// The names of those whose scorecards are missing, or who must be replaced.
    pub(crate) people: Vec<String>,
}

/// An upcoming interview, the caller's scorecard, the scorecards of others, a decision, a
/// contested passage, or an interviewer to replace.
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
    Query(params): Query<TasksQuery>,
) -> Result<Json<Page<TaskResponse>>, ApiError> {
    let (viewer, now) = (caller.person()?.clone(), app.replica.now());
    let paging = Paging::of(params.limit, params.cursor);
    let page_size = params.limit.map_or(Ok(limit::TASKS_PAGE), |_| paging.limit())?;
    let after = paging.cursor::<TaskCursor>()?;
    // One more than fits shows whether another page follows.
    let mut found =
        app.replica.read(move |db| tasks(db, &viewer, now, after, page_size + 1)).await?;
    let next = (found.len() > page_size).then(|| found[page_size - 1].0.to_string());
    found.truncate(page_size);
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
    let is_wanted = |cursor: TaskCursor, listed: usize| {
        let is_next = Some(cursor) > after && listed < items_max;
        Ok::<_, Fault>(
            is_next && !position_access::hides_interview(db, cursor.interview, viewer.id)?,
        )
    };
    let is_obsolete = |interview| query::hiring::hiring_todos::is_moot(db, interview);
    let upcoming =
        query::hiring::appointment::ahead(db, viewer.id, now.plus_ms(-HOUR_MS), query::ALL)?;
    for (pending, state, part) in upcoming {
        let (id, at) = (pending.appointment.interview, pending.appointment.starts_at);
        let cursor = TaskCursor { group: 0, at, interview: id };
        let has_passed = pending.appointment.ends_at() <= now
            && query::hiring::appointment::format::of(db, id)? != InterviewFormat::Video;
        let soon = at < now.plus_ms(AHEAD_MS) && !state.is_over() && !has_passed;
        if soon
            && part != MemberRole::Candidate
            && is_wanted(cursor, items.len())?
            && !is_obsolete(id)?
        {
            let title = query::interviews::interview::named(db, id)?;
            items.push((cursor, task(TaskKind::Interview, (id, &title), at, now, &[])));
        }
    }
    if !viewer.can_interview() {
        return Ok(items);
    }
    let mut pending = query::hiring::hiring_todos::pending(db, viewer.id)?;
    for unstarted in query::hiring::hiring_todos::unstarted(db, viewer.id, now)? {
        if !query::hiring::attendance::is_missed(db, unstarted.interview)? {
            pending.push(unstarted);
        }
    }
    pending.sort_by_key(|pending| (!pending.rates, pending.at, pending.interview));
    for pending in pending {
        let group = if pending.rates { 1 } else { 2 };
        let cursor = TaskCursor { group, at: pending.at, interview: pending.interview };
        if is_wanted(cursor, items.len())? {
            items.extend(of(db, viewer, &pending, now)?.map(|task| (cursor, task)));
        }
    }
    for pending in query::hiring::staffing::vacancies::understaffed(db, viewer.id, now)? {
        let (id, at) = (pending.interview, pending.at);
        let cursor = TaskCursor { group: 3, at, interview: id };
        if is_wanted(cursor, items.len())? {
            let title = query::interviews::interview::named(db, id)?;
            let kind = TaskKind::ReplaceInterviewer;
            items.push((cursor, task(kind, (id, &title), at, now, &pending.names)));
        }
    }
    Ok(items)
}

/// The viewer's task for a past interview, by priority: their own scorecard, a dispute, others'
/// missing scorecards, the decision.
pub(crate) fn of(
    db: &Connection,
    viewer: &Person,
    pending: &PendingInterview,
    now: Time,
) -> Result<Option<TaskResponse>, Fault> {
    let Some(room) = query::interviews::room::load(db, pending.interview)? else { return Ok(None) };
    let progress = query::hiring::scorecard::standing(db, pending.interview)?;
    let is_over = query::hiring::scorecard_wait::is_over(db, pending.interview)?;
    let missing = if is_over { Vec::new() } else { progress.missing(&room) };
    let title = query::interviews::interview::named(db, pending.interview)?;
    let task = |kind: TaskKind, people: &[String]| {
        Some(task(kind, (pending.interview, &title), pending.at, now, people))
    };
    // A removed member still counts as missing, but can no longer write a scorecard.
    let rates = may(viewer, AccessRequest::Cards(CardPermission::Rate, &room, &progress)).is_ok();
    if pending.rates && rates && missing.contains(&viewer.id) {
        return Ok(task(TaskKind::Card, &[]));
    }
    let position = position_access::position_of(db, pending.interview)?;
    if room.state != InterviewState::Finished || !position_access::manages(db, viewer.id, position)?
    {
        return Ok(None);
    }
    let decided =
        query::hiring::scorecard::decisions(db, pending.interview)?.last().map(|last| last.at);
    let contests = query::hiring::guest_request::contests(db, pending.interview, None)?;
    let open = may(viewer, AccessRequest::Cards(CardPermission::Read, &room, &progress)).is_ok();
    // A dispute matters if it came after the last decision.
    let contested = contests.last().is_some_and(|last| Some(last.at) > decided);
    if contested && (open || decided.is_some() || pending.moot) {
        return Ok(task(TaskKind::Contest, &[]));
    }
    if pending.moot {
        return Ok(None);
    }
    // The remaining tasks are for deciders. They ignore people who can no longer write a scorecard.
    let mut awaited: Vec<PersonId> = Vec::new();
    for person in
        missing.iter().filter(|person| room.part(**person) == Some(MemberRole::Interviewer))
    {
        let account = query::accounts::person::by_id(db, *person)?;
        awaited.extend(account.filter(|account| !account.disabled).map(|account| account.id));
    }
    if !awaited.is_empty() {
        let names = names(db, awaited)?;
        let names: Vec<String> = names.into_values().collect();
        return Ok(task(TaskKind::CardsMissing, &names));
    }
    // A position's candidate needs a next step even if no interviewer rated them.
    if !open && missing.is_empty() && position.is_none() {
        return Ok(None);
    }
    let is_due = query::hiring::hiring_todos::needs_decision(db, room.plan.id)?;
    let decides = is_due && position_access::may_decide(db, viewer.id, position)?;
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
