//! Applies a session's terms to a request: renews the session, and requires a second factor.

use std::time::Duration;

use axum::http::{HeaderMap, Method};
use greenroom_cluster::LeaderLocation;
use greenroom_domain::accounts::person::Session;
use greenroom_domain::accounts::sign_in_policy::{Compliance, SessionTerms};
use greenroom_domain::command::{Envelope, SessionCommand};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::SessionId;
use greenroom_domain::limit::sessions::RENEWAL_TIMEOUT_MS;
use greenroom_domain::permission::Permission;
use greenroom_domain::refusal::Refusal;
use greenroom_services::app::App;
use greenroom_store::Fault;

use super::caller::{Caller, CallerCredential, GuardConfig};
use crate::error::ApiError;

/// Marks a request that no person caused, such as a page's polling. It renews no session.
const BACKGROUND_HEADER: &str = "x-background";

/// All that a session can do while its account lacks a required second factor.
const FACTOR_SETUP: [(&str, &str); 5] = [
    ("GET", "/api/v1/me"),
    ("GET", "/api/v1/language"),
    ("POST", "/api/v1/me/totp"),
    ("POST", "/api/v1/me/totp/confirm"),
    ("POST", "/api/v1/auth/logout"),
];

/// The terms of a session, usually from the cache.
pub async fn find(app: &App, session: Option<SessionId>) -> Result<Option<SessionTerms>, Fault> {
    let Some(session) = session else { return Ok(None) };
    Ok(app.replica.find_session(session).await?.and_then(|(.., terms)| terms))
}

/// Runs for every request that has its route's permission.
pub(crate) async fn apply(
    config: &GuardConfig,
    caller: Caller,
    (method, path): (&Method, &str),
    headers: &HeaderMap,
) -> Result<Caller, ApiError> {
    let Caller::Person(
        person,
        CallerCredential::Login(session) | CallerCredential::Visit(session, _),
    ) = &caller
    else {
        return Ok(caller);
    };
    let Some(terms) = find(&config.app, Some(session.id)).await? else { return Ok(caller) };

    if terms.compliance(person) != Compliance::Met
        && !FACTOR_SETUP.contains(&(method.as_str(), path))
    {
        if config.permission == Permission::Public {
            return Ok(Caller::Anonymous);
        }
        let detail = "your organisation requires a second factor; set one up first";
        return Err(Refusal::denied(detail).with_key(ErrorKey::SecondFactorRequired).into());
    }

    if !headers.contains_key(BACKGROUND_HEADER) {
        renew(&config.app, session, terms, 0).await;
    }
    Ok(caller)
}

/// Counts this moment as activity. It writes only if that moves the expiry by a whole step.
pub(super) async fn renew(app: &App, session: &Session, terms: SessionTerms, overtime_ms: i64) {
    let now = app.replica.now();
    let renewal = terms.renewal(session, now, app.login_seconds * 1_000, overtime_ms);
    let Some(expires_at) = renewal else { return };
    if app.replica.leader_location() != LeaderLocation::Here {
        return;
    }

    let command = SessionCommand::Renew { session: session.id, expires_at };
    let write = Box::pin(app.replica.propose_command(Envelope::own(now, command.into())));
    let written = tokio::time::timeout(Duration::from_millis(RENEWAL_TIMEOUT_MS), write).await;
    if !matches!(written, Ok(Ok(_))) {
        tracing::debug!("cannot renew a session");
    }
}
