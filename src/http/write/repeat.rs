//! Corrects the refusal of a repeated write. A handler may check its record before it looks for the
//! first result, and the first request may have deleted or changed that record.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use greenroom_services::app::SharedApp;

use super::build_response;
use super::idempotency_key::ScopedKey;
use super::propose::stored_outcome;
use crate::error::{ApiError, Problem};

/// The refusals that a record's absence or state can cause.
const CAUSED_BY_STATE: [StatusCode; 4] =
    [StatusCode::BAD_REQUEST, StatusCode::FORBIDDEN, StatusCode::NOT_FOUND, StatusCode::CONFLICT];

/// A request's idempotency key, until its handler looks for the first result.
#[derive(Clone, Default)]
pub(crate) struct UncheckedKey(Arc<Mutex<Option<ScopedKey>>>);

impl UncheckedKey {
    pub(super) fn set(&self, key: Option<ScopedKey>) {
        *self.lock() = key;
    }

    /// The handler's response, unless it refuses a request that was applied before. A repeated
    /// deletion without a response body then succeeds, and any other refusal is marked `applied`.
    pub(crate) async fn correct(
        self,
        app: &SharedApp,
        is_plain_delete: bool,
        mut response: Response,
    ) -> Response {
        let status = response.status();
        let key = self.lock().take();
        let Some(key) = key.filter(|_| CAUSED_BY_STATE.contains(&status)) else { return response };

        match was_applied(app, &key).await {
            Ok(false) => response,
            Ok(true) if is_plain_delete && status == StatusCode::NOT_FOUND => {
                build_response(StatusCode::NO_CONTENT, (), true)
            }
            Ok(true) => {
                if let Some(problem) = response.extensions_mut().get_mut::<Problem>() {
                    problem.applied = true;
                }
                response
            }
            Err(error) => error.into_response(),
        }
    }

    fn lock(&self) -> MutexGuard<'_, Option<ScopedKey>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

async fn was_applied(app: &SharedApp, key: &ScopedKey) -> Result<bool, ApiError> {
    let Some((fingerprint, _)) = stored_outcome(app, key).await? else { return Ok(false) };
    Ok(key.fingerprint(app).await? == fingerprint)
}
