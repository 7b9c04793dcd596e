//! For how long data are kept, what is held against that, and what was erased.

use axum::Json;
use axum::extract::{Path, Query, State};
use axum::http::StatusCode;
use axum::response::Response;
use serde::Deserialize;
use serde_json::{Value, json};
use utoipa::ToSchema;
use uuid::Uuid;

use crate::api::interview::interview_id;
use crate::cluster::fresh;
use crate::domain::command::{Command, Outcome};
use crate::domain::limit;
use crate::domain::privacy::{Rule, Subject};
use crate::domain::refusal::Refusal;
use crate::domain::text;
use crate::http::app::Shared;
use crate::http::body::{Empty, Write};
use crate::http::error::Error;
use crate::http::paging::{Paging, page};
use crate::store::query;

/// For how long things are kept; a kind that is left out stays for ever.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct RetentionBody {
    /// `{kind: practice, live or cv, days}`
    #[schema(value_type = Vec<Object>)]
    rules: Vec<Rule>,
}

/// What must stay; one of the two ids.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct HoldBody {
    #[serde(default)]
    person_id: Option<String>,
    #[serde(default)]
    interview_id: Option<String>,
    reason: String,
}

/// The rules, and what would go now.
pub(crate) async fn show(State(app): State<Shared>) -> Result<Json<Value>, Error> {
    let now = app.replica.now();
    let read = move |db: &query::Connection| {
        let due = query::privacy::due(db, now, query::ALL)?;
        Ok((query::privacy::retention(db)?, due))
    };
    let (rules, due) = app.replica.read(read).await?;
    let due = json!({"interviews": due.interviews.len(), "contexts": due.contexts.len()});
    Ok(Json(json!({"rules": rules, "due": due})))
}

/// Sets the rules. They are obeyed at once on the node that leads, and then every hour.
pub(crate) async fn replace(
    State(app): State<Shared>,
    write: Write<RetentionBody>,
) -> Result<Response, Error> {
    let rules = write.body.rules.clone();
    let done = write.run(&app, async || Ok(Command::SetRetention { rules })).await?;
    crate::jobs::retention::expire(&app.replica).await?;
    Ok(done.response(StatusCode::OK, show(State(app.clone())).await?))
}

/// Legal holds, the newest first.
pub(crate) async fn holds(
    State(app): State<Shared>,
    Query(paging): Query<Paging>,
) -> Result<Json<Value>, Error> {
    let holds = app.replica.read(query::privacy::holds).await?;
    let items: Vec<Value> = holds
        .iter()
        .map(|hold| {
            json!({
                "id": hold.id, "person_id": hold.person, "interview_id": hold.interview,
                "reason": hold.reason, "created_at": hold.at, "released_at": hold.ended_at,
            })
        })
        .collect();
    Ok(Json(paging.part_of(&items)?))
}

/// Something must stay.
pub(crate) async fn hold(
    State(app): State<Shared>,
    write: Write<HoldBody>,
) -> Result<Response, Error> {
    let body = &write.body;
    let reason = text::prose("reason", &body.reason, limit::HOLD_REASON_BYTES_MAX)?;
    let subject = match (&body.person_id, &body.interview_id) {
        (Some(id), None) => Subject::Person(id.parse().map_err(|_| Refusal::not_found("person"))?),
        (None, Some(id)) => Subject::Interview(interview_id(id)?),
        _ => {
            let detail = "name either a person_id or an interview_id";
            return Err(Refusal::field("person_id", detail).into());
        }
    };
    let done =
        write.run(&app, async || Ok(Command::Hold { hold: fresh(), subject, reason })).await?;
    let Outcome::Held { hold } = &done.outcome else {
        return Err(Refusal::not_found("legal hold").into());
    };
    Ok(done.response(StatusCode::CREATED, Json(json!({"id": hold}))))
}

/// It need not stay any longer.
pub(crate) async fn release(
    State(app): State<Shared>,
    Path(id): Path<String>,
    write: Write<Empty>,
) -> Result<Response, Error> {
    let hold = Uuid::try_parse(&id).map_err(|_| Refusal::not_found("legal hold"))?;
    let done = write.run(&app, async || Ok(Command::Release { hold })).await?;
    Ok(done.response(StatusCode::NO_CONTENT, ()))
}

/// Receipts of what was erased, the newest first.
pub(crate) async fn erasures(
    State(app): State<Shared>,
    Query(paging): Query<Paging>,
) -> Result<Json<Value>, Error> {
    let (limit, before) = (paging.limit()?, paging.cursor::<u64>()?);
    let read = move |db: &query::Connection| query::privacy::receipts(db, before, limit);
    let items: Vec<Value> = app
        .replica
        .read(read)
        .await?
        .iter()
        .map(|receipt| {
            json!({
                "seq": receipt.seq, "receipt_id": receipt.receipt, "person_id": receipt.person,
                "erased_at": receipt.at, "counts": receipt.counts,
            })
        })
        .collect();
    Ok(page(items, limit, |item| item["seq"].to_string()))
}
