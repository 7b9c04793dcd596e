//! Rate limiting: counts each request against the policy for its class and tier, and sets the
//! `RateLimit` headers.

use std::sync::PoisonError;
use std::time::{Duration, Instant};

use axum::http::{HeaderMap, HeaderName, HeaderValue};
use greenroom_auth::rate_limiter::{AuthAttempt, ClientNetwork, RateStatus, RequesterId};
use greenroom_domain::limit::http as limit;
use greenroom_domain::operations::rate_policy::{RateClass, RateTier};
use greenroom_services::app::{App, SharedApp};
use greenroom_store::query;

use crate::error::ApiError;

/// The headers of the IETF draft on rate limit fields.
pub(crate) const HEADERS: [HeaderName; 2] =
    [HeaderName::from_static("ratelimit-policy"), HeaderName::from_static("ratelimit")];

/// Counts a request; `None` if no limit applies.
pub(crate) async fn count(
    app: &SharedApp,
    class: Option<RateClass>,
    who: RequesterId,
    tier: RateTier,
) -> Option<(RateClass, RateStatus)> {
    let class = class?;
    refresh_if_due(app).await;
    app.limiter.count(who, tier, class, Instant::now()).map(|status| (class, status))
}

/// Adds the `RateLimit-Policy` and `RateLimit` headers.
pub(crate) fn set_headers(headers: &mut HeaderMap, class: RateClass, status: &RateStatus) {
    let RateStatus { policy, remaining, reset, .. } = status;
    let name = class.as_str();
    let reset = reset.as_millis().div_ceil(1_000);
    let lines = [
        format!("\"{name}\";q={};w={}", policy.requests, policy.window_seconds),
        format!("\"{name}\";r={remaining};t={reset}"),
    ];
    for (header, line) in HEADERS.into_iter().zip(lines) {
        if let Ok(line) = HeaderValue::try_from(line) {
            headers.insert(header, line);
        }
    }
}

/// The 429 error for an exceeded limit.
pub(crate) fn too_many(what: &str, status: &RateStatus) -> ApiError {
    let policy = status.policy;
    let (requests, window) = (policy.requests, policy.window_seconds);
    let seconds = status.wait.as_millis().div_ceil(1_000);
    ApiError::Limited {
        detail: format!(
            "too many {what}: the limit is {requests} per {window} seconds; try again in \
             {seconds} seconds"
        ),
        retry_after: status.wait,
    }
}

/// Counts an attempt to use a secret, before the secret is checked.
pub fn attempt(app: &App, attempt: AuthAttempt) -> Result<(), ApiError> {
    let what = match attempt {
        AuthAttempt::Password(..) => "wrong passwords for this account from your address",
        AuthAttempt::AnyPassword(_) => "wrong passwords from your address",
        AuthAttempt::Code(_) => "wrong codes for this account",
        AuthAttempt::Share(_) => "invalid share links from your address",
    };
    match app.limiter.attempt(attempt, Instant::now()) {
        Some(status) if !status.within => Err(too_many(what, &status)),
        _ => Ok(()),
    }
}

/// Counts an account from a group's join page, before it is created.
pub fn new_account(app: &App, from: ClientNetwork) -> Result<(), ApiError> {
    match app.limiter.count_new_account(from, Instant::now()) {
        Some(status) if !status.within => Err(too_many("new accounts from your address", &status)),
        _ => Ok(()),
    }
}

/// Periodically reloads the policies, which an admin may have changed on another node.
async fn refresh_if_due(app: &SharedApp) {
    let pause = Duration::from_millis(limit::RATE_LOOK_MS);
    {
        let mut checked_at = app.limits_checked_at.lock().unwrap_or_else(PoisonError::into_inner);
        if checked_at.is_some_and(|at| at.elapsed() < pause) {
            return;
        }
        *checked_at = Some(Instant::now());
    }
    if let Err(error) = refresh(app).await {
        tracing::error!(?error, "cannot reload the rate limit policies; keeping the previous ones");
    }
}

/// Reloads the policies that admins have set.
pub async fn refresh(app: &SharedApp) -> Result<(), ApiError> {
    let rules = app.replica.read(query::accounts::access_policy::rules).await?;
    app.limiter.set_rules(rules);
    Ok(())
}
