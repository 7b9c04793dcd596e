//! What waits for somebody who hires, the most urgent first. It is found out when they look, so
//! that nothing has to be sent and nothing can be out of date.

use axum::Json;
use axum::extract::State;
use serde_json::{Value, json};

use crate::domain::id::{InterviewId, PersonId};
use crate::domain::interview::{Part, State as InterviewState};
use crate::domain::limit;
use crate::domain::may::{Action, OnCards, may};
use crate::domain::person::{Person, Role};
use crate::domain::time::Time;
use crate::http::app::Shared;
use crate::http::caller::Caller;
use crate::http::error::Error;
use crate::store::Fault;
use crate::store::query::scorecard::Waiting;
use crate::store::query::{self, Connection};

use crate::api::interview::cards::names;

const HOUR_MS: i64 = 60 * 60 * 1_000;

/// What is ahead is told a day before.
const AHEAD_MS: i64 = 24 * HOUR_MS;

pub(crate) async fn list(State(app): State<Shared>, caller: Caller) -> Result<Json<Value>, Error> {
    let (viewer, now) = (caller.person()?.clone(), app.replica.now());
    let read = move |db: &Connection| {
        let mut items = tasks(db, &viewer, now)?;
        let hidden = query::applicant::hidden_interviews(db, viewer.id)?;
        items.retain(|task| !hidden.iter().any(|id| task["interview_id"] == json!(id)));
        Ok(items)
    };
    let items = app.replica.read(read).await?;
    Ok(Json(json!({"items": items, "next": null})))
}

fn tasks(db: &Connection, viewer: &Person, now: Time) -> Result<Vec<Value>, Fault> {
    let mut items = Vec::new();
    let ahead = query::appointment::ahead(db, viewer.id, now.plus_ms(-HOUR_MS), limit::PAGE_ITEMS)?;
    for (one, state, part) in ahead {
        let soon = one.appointment.starts_at < now.plus_ms(AHEAD_MS) && !state.is_over();
        if soon && part != Part::Candidate {
            let id = one.appointment.interview;
            let title = query::interview::named(db, id)?;
            items.push(task("interview", (id, &title), one.appointment.starts_at, now, &[]));
        }
    }
    if !matches!(viewer.role, Role::Interviewer | Role::Manager | Role::Admin) {
        return Ok(items);
    }
    for waiting in query::scorecard::waiting(db, viewer.id, limit::PAGE_ITEMS_MAX)? {
        items.extend(of(db, viewer, &waiting, now)?);
    }
    Ok(items)
}

/// What one interview that is over wants of somebody: their card first, else others', else a
/// decision.
fn of(db: &Connection, viewer: &Person, one: &Waiting, now: Time) -> Result<Option<Value>, Fault> {
    let Some(room) = query::room::load(db, one.interview)? else { return Ok(None) };
    if room.state != InterviewState::Finished {
        return Ok(None);
    }
    let standing = query::scorecard::standing(db, one.interview)?;
    let missing = standing.missing(&room);
    let title = query::interview::named(db, one.interview)?;
    let task = |kind: &str, people: &[String]| {
        Some(task(kind, (one.interview, &title), one.at, now, people))
    };
    // Whoever was let out owes a card and can write none.
    let rates = may(viewer, Action::Cards(OnCards::Rate, &room, &standing)).is_ok();
    if rates && missing.contains(&viewer.id) {
        return Ok(task("card", &[]));
    }
    let decided = query::scorecard::decisions(db, one.interview)?.last().map(|last| last.at);
    let contests = query::visit::contests(db, one.interview, None)?;
    let open = may(viewer, Action::Cards(OnCards::Read, &room, &standing)).is_ok();
    // Whoever decided before has not seen it.
    let contested = contests.last().is_some_and(|last| Some(last.at) > decided);
    if contested && (open || decided.is_some()) {
        return Ok(task("contest", &[]));
    }
    // The rest waits for those above only, and they for nobody who can no longer write a card.
    let rates = |person: &PersonId| room.part(*person) == Some(Part::Interviewer);
    let waits: Vec<PersonId> = missing.iter().copied().filter(rates).collect();
    if !waits.is_empty() {
        let names = names(db, waits)?;
        let names: Vec<String> = names.into_values().collect();
        return Ok(task("cards_missing", &names));
    }
    if !open && missing.is_empty() {
        return Ok(None);
    }
    Ok(decided.is_none().then(|| task("decision", &[])).flatten())
}

fn task(
    kind: &str,
    (interview, title): (InterviewId, &str),
    at: Time,
    now: Time,
    people: &[String],
) -> Value {
    // An hour after the end it is time; the page puts it away for a day at a time.
    let remind = kind != "interview" && at.plus_ms(HOUR_MS) <= now;
    json!({
        "kind": kind, "interview_id": interview, "title": title, "at": at, "remind": remind,
        "people": people,
    })
}
