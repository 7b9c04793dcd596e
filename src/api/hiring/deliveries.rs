//! Who outside is to hear of something: webhooks that listen, people who get a letter. And the log
//! of it.

use axum::Json;
use axum::extract::{Query, State};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::cluster::fresh;
use crate::domain::command::Delivery;
use crate::domain::id::{InterviewId, PersonId};
use crate::domain::limit;
use crate::http::app::{App, Shared};
use crate::http::caller::Caller;
use crate::http::error::Error;
use crate::http::paging::Paging;
use crate::store::query;

/// Which page of the log.
#[derive(Deserialize)]
pub(crate) struct LogQuery {
    limit: Option<usize>,
    cursor: Option<String>,
}

/// One delivery for each webhook that listens for this.
pub(super) fn hooks(app: &App, interview: InterviewId, event: &str) -> Vec<Delivery> {
    let to = |hook: &str| Delivery {
        id: fresh(),
        interview,
        event: event.to_owned(),
        person: None,
        hook: Some(hook.to_owned()),
    };
    app.post.hooks(event).into_iter().map(to).collect()
}

/// One letter for each of these people, where letters are sent.
pub(super) fn letters(
    app: &App,
    interview: InterviewId,
    event: &str,
    people: impl IntoIterator<Item = PersonId>,
) -> Vec<Delivery> {
    if !app.post.sends_mail() {
        return Vec::new();
    }
    let to = |person| Delivery {
        id: fresh(),
        interview,
        event: event.to_owned(),
        person: Some(person),
        hook: None,
    };
    people.into_iter().map(to).collect()
}

pub(crate) async fn log(
    State(app): State<Shared>,
    caller: Caller,
    Query(wanted): Query<LogQuery>,
) -> Result<Json<Value>, Error> {
    let viewer = caller.person_id();
    let paging = Paging::of(wanted.limit.or(Some(limit::PAGE_ITEMS_MAX)), wanted.cursor);
    let (most, before) = (paging.limit()?, paging.cursor()?);
    let read = move |db: &query::Connection| {
        let hidden = match viewer {
            Some(viewer) => query::applicant::hidden_interviews(db, viewer)?,
            None => Default::default(),
        };
        // Hidden rows take no place on a page; the table has a limit of its own.
        let rows = if hidden.is_empty() { most + 1 } else { query::ALL };
        let mut log = query::appointment::log_before(db, before, rows)?;
        log.retain(|one| !hidden.contains(&one.interview));
        Ok(log)
    };
    let mut log = app.replica.read(read).await?;
    let next = (log.len() > most).then(|| log[most - 1].id);
    log.truncate(most);
    let items: Vec<Value> = log
        .iter()
        .map(|one| {
            let state = match (one.again_at, &one.error) {
                (Some(_), _) => "waiting",
                (None, None) => "sent",
                (None, Some(_)) => "failed",
            };
            json!({
                "id": one.id, "event": one.event, "interview_id": one.interview, "at": one.at,
                "person_id": one.person, "webhook": one.hook, "attempts": one.attempts,
                "state": state, "again_at": one.again_at, "error": one.error,
            })
        })
        .collect();
    let on = json!({"mail": app.post.sends_mail(), "webhooks": app.post.named()});
    Ok(Json(json!({"items": items, "next": next, "on": on})))
}
