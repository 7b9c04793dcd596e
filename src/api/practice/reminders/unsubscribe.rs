//! One-click unsubscribe from practice reminders (RFC 8058).
//!
//! **Invariant:** only a POST unsubscribes, because mail scanners follow links. The token can do
//! nothing else, and reveals nothing.

use axum::extract::{Query, State};
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::practice::reminder::ReminderCommand;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::read_key;
use greenroom_services::app::SharedApp;
use greenroom_store::query::practice::reminder;
use serde::Deserialize;

#[derive(Deserialize)]
pub(crate) struct UnsubscribeQuery {
    #[serde(default)]
    token: String,
}

/// Mail programs without one-click open the header's link in a browser.
pub(crate) async fn to_page(Query(query): Query<UnsubscribeQuery>) -> Response {
    let is_base64url = |c: &char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
    let token: String = query.token.chars().filter(is_base64url).collect();
    (StatusCode::SEE_OTHER, [(header::LOCATION, format!("/unsubscribe#{token}"))]).into_response()
}

/// Mail providers post a form, which is not read.
pub(crate) async fn unsubscribe(
    State(app): State<SharedApp>,
    headers: HeaderMap,
    Query(UnsubscribeQuery { token }): Query<UnsubscribeQuery>,
) -> Result<NoContent, ApiError> {
    // Every POST validates its idempotency key, even if it does not use it.
    read_key(&headers)?;

    let found = app.replica.read(move |db| reminder::subscriber(db, &token)).await?;
    let detail = "this link is incomplete, or its account was deleted; use the link in the newest \
        reminder, or turn the reminder off on the job's page";
    let person = found.ok_or_else(|| Refusal::new(RefusalCode::NotFound, detail))?;

    let stored = app.replica.read(move |db| reminder::of(db, person)).await?;
    if stored.is_none_or(|stored| stored.jobs.is_empty()) {
        return Ok(NoContent::default());
    }

    let command = ReminderCommand::Disable { person, job_ad: None };
    match app.replica.propose_command(Envelope::own(app.replica.now(), command.into())).await? {
        CommandOutcome::Refused { refusal } => Err(refusal.into()),
        _ => Ok(NoContent::default()),
    }
}
