//! Limits the changes of a name or email address that index a person's CVs again.

use std::time::Instant;

use greenroom_auth::rate_limiter::applications::ApplicationLimit;
use greenroom_domain::id::PersonId;
use greenroom_http::error::ApiError;
use greenroom_services::app::App;
use greenroom_store::Fault;
use greenroom_store::query::hiring::intake::search;

/// Whether the limit applies to this person.
pub(crate) async fn applies(app: &App, person: PersonId) -> Result<bool, Fault> {
    app.replica.read(move |db| search::is_costly_to_rename(db, person)).await
}

/// Counts a change, and refuses one too many.
pub(crate) async fn count(app: &App, person: PersonId) -> Result<(), ApiError> {
    if !applies(app, person).await? {
        return Ok(());
    }
    match app.limiter.count_application(ApplicationLimit::Renames(person), Instant::now()) {
        Some(status) if !status.within => {
            let minutes = status.wait.as_secs() / 60 + 1;
            let detail = format!("this account was changed too often; wait {minutes} minutes");
            Err(ApiError::Limited { detail, retry_after: status.wait })
        }
        _ => Ok(()),
    }
}
