//! After an upgrade, shows admins what counting retention from an application's end would delete,
//! and takes their confirmation.

use axum::Json;
use axum::extract::State;
use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::command::PrivacyCommand;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_services::app::config_warnings::ProxyNotice;
use greenroom_store::Fault;
use greenroom_store::query::Connection;
use greenroom_store::query::hiring::application_retention::{self, RetentionPreview};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// What waits for an admin's confirmation.
#[derive(Serialize, ToSchema)]
pub(crate) struct RetentionReviewResponse {
    /// The applications whose date comes earlier. Null if there is nothing to confirm.
    #[schema(required)]
    waiting: Option<RetentionPreview>,
}

/// The count that the admin saw.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ConfirmRetentionBody {
    /// `waiting.due`. The request is refused if more are due by now.
    due: usize,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
) -> Result<Json<RetentionReviewResponse>, ApiError> {
    Ok(Json(RetentionReviewResponse { waiting: waiting(&app, caller.person_id()).await? }))
}

pub(crate) async fn confirm(
    State(app): State<SharedApp>,
    write: WriteRequest<ConfirmRetentionBody>,
) -> Result<NoContent, ApiError> {
    let command = async || {
        let due = waiting(&app, write.caller.person_id()).await?.map_or(0, |found| found.due);
        if due > write.body.due {
            let detail = format!("the count is now {due}; review it again, and send it as `due`");
            return Err(Refusal::conflict(detail).with_key(ErrorKey::Stale).into());
        }
        Ok(PrivacyCommand::ConfirmRetention {}.into())
    };
    let done = write.run(&app, command).await?;

    // The page says that they are deleted at once.
    greenroom_services::jobs::retention::expire_now(&app.replica).await?;
    Ok(done.no_content())
}

/// The count for an admin's task.
pub(crate) fn task(db: &Connection, viewer: &Person, now: Time) -> Result<Option<usize>, Fault> {
    if viewer.role != Role::Admin {
        return Ok(None);
    }
    Ok(application_retention::review(db, Some(viewer.id), now)?.map(|found| found.due))
}

/// The warning for System status and `greenroom doctor`.
pub(super) async fn notice(app: &SharedApp, caller: &Caller) -> Result<Vec<ProxyNotice>, Fault> {
    let notice = |found: RetentionPreview| ProxyNotice {
        code: "retention.review",
        what: format!(
            "Retention does not count from a rejection or withdrawal until an admin confirms it. \
             Applications that would be deleted at once: {}.",
            found.due
        ),
        fix: "Review and confirm it under Administration > Data protection.".to_owned(),
    };
    Ok(Vec::from_iter(waiting(app, caller.person_id()).await?.map(notice)))
}

async fn waiting(
    app: &SharedApp,
    viewer: Option<PersonId>,
) -> Result<Option<RetentionPreview>, Fault> {
    let now = app.replica.now();
    app.replica.read(move |db| application_retention::review(db, viewer, now)).await
}
