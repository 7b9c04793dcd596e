//! Per-route middleware: authenticates, rate limits and authorises a request, then reads its body.

use axum::Extension;
use axum::extract::{DefaultBodyLimit, Request, State};
use axum::http::{HeaderMap, Method, StatusCode};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use greenroom_auth::rate_limiter::RateStatus;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::operations::rate_policy::RateClass;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version;
use greenroom_runtime::pool::{ClientNetwork, Requester, RequesterId};
use greenroom_services::app::App;
use greenroom_store::query;
use hyper::body::Body;

use super::versions::{self, Versioning};
use super::{position_filter, rate_limit, upgrade_gate};
use crate::auth::caller::{Caller, GuardConfig, admit, identify, rate_limit_key, require_setup};
use crate::auth::credentials::bearer;
use crate::auth::{guest_session, session_terms};
use crate::connection::client_ip;
use crate::connection::request_info::{BodyPreflight, PreflightAccepted, ThroughOperatorSocket};
use crate::error::ApiError;
use crate::extract::body_reader::{BodySlot, BufferedBody};
use crate::router::access::Audit;
use crate::write::repeat::UncheckedKey;

/// The parts of a request that the guard checks.
struct GuardInput<'a> {
    method: &'a Method,
    path: &'a str,
    headers: &'a HeaderMap,
    from: ClientNetwork,
    operator: bool,
}

/// The result of the checks.
struct GuardResult {
    who: RequesterId,
    /// The caller, or the reason for the refusal.
    admitted: Result<Caller, ApiError>,
    counted: Option<(RateClass, RateStatus)>,
}

/// Admits an authorised request and passes its caller to the handler. The body is read only after
/// that, and all resources used count against the caller.
pub(crate) async fn guard(
    State(config): State<GuardConfig>,
    mut request: Request,
    next: Next,
) -> Response {
    if !config.before_upgrade
        && let Some(refusal) =
            upgrade_gate::refusal(&config.app, request.uri(), request.headers()).await
    {
        return refusal;
    }

    let head = GuardInput {
        method: request.method(),
        path: request.uri().path(),
        headers: request.headers(),
        from: ClientNetwork::of(client_ip::of(request.extensions())),
        operator: request.extensions().get::<ThroughOperatorSocket>().is_some(),
    };
    let vital = config.vital || head.operator;
    let checked = match Requester::AUTHENTICATION.during(check(&config, &head)).await {
        Ok(checked) => checked,
        Err(error) => return error.into_response(),
    };
    let GuardResult { who: requester_id, admitted, counted } = checked;
    let mut response = match admitted {
        Ok(_) if request.extensions().get::<BodyPreflight>().is_some() => {
            // The real request follows and is counted then.
            if let Some((class, _)) = counted {
                config.app.limiter.uncount(requester_id, class);
            }
            (StatusCode::NO_CONTENT, Extension(PreflightAccepted(requester_id))).into_response()
        }
        Ok(caller) => {
            request.extensions_mut().insert(caller);
            Requester { who: requester_id, vital }.during(run_handler(&config, request, next)).await
        }
        Err(error) => error.into_response(),
    };
    if let Some((class, status)) = counted {
        rate_limit::set_headers(response.headers_mut(), class, &status);
    }
    response
}

async fn check(config: &GuardConfig, head: &GuardInput<'_>) -> Result<GuardResult, ApiError> {
    require_setup(config, head.operator).await?;
    // These routes sign tokens and need the newest key, which another node may have created.
    if config.class == Some(RateClass::Auth) {
        config.app.refresh_keys().await?;
    }
    let identified = if head.operator && bearer(head.headers).is_none() {
        Ok((Caller::Operator, false))
    } else {
        identify(&config.app, head.headers, config.permission).await
    };
    // Count before refusing, so that guessing tokens or permissions is rate limited too.
    let known = identified.as_ref().ok().map(|(caller, _)| caller);
    let (requester_id, tier) = rate_limit_key(known, head.from);
    let counted = rate_limit::count(&config.app, config.class, requester_id, tier).await;
    let admitted = match &counted {
        Some((class, status)) if !status.within => {
            Err(rate_limit::too_many(&format!("requests of class {}", class.as_str()), status))
        }
        _ => identified.and_then(|identified| {
            let caller = admit(config, head.method, head.headers, identified)?;
            if let Some(guest_interview) = caller.guest_interview() {
                guest_session::check_path_in_interview(guest_interview, head.path)?;
            }
            Ok(caller)
        }),
    };
    let admitted = match admitted {
        Ok(caller) => {
            session_terms::apply(config, caller, (head.method, head.path), head.headers).await
        }
        refused => refused,
    };
    let admitted = match admitted {
        Ok(caller) => position_filter::check(&config.app, caller, head.path).await,
        refused => refused,
    };
    let admitted = match (admitted, config.since) {
        (Ok(caller), Some(needed)) => require_schema(&config.app, needed).await.map(|()| caller),
        (admitted, _) => admitted,
    };
    Ok(GuardResult { who: requester_id, admitted, counted })
}

/// Refuses a route that is newer than the state, as the state machine refuses such a command.
async fn require_schema(app: &App, needed: u32) -> Result<(), ApiError> {
    let version = app.replica.read(query::schema_version::current).await?;
    if version < needed {
        let refusal = Refusal::conflict(schema_version::too_low(needed, version));
        return Err(refusal.with_key(ErrorKey::UpgradeNotFinalized).into());
    }
    Ok(())
}

/// These steps are not layers of their own, because each layer slows every request down.
async fn run_handler(config: &GuardConfig, mut request: Request, next: Next) -> Response {
    // It counts against the caller's share of memory until the handler has ended.
    let buffered;
    if !request.body().is_end_stream() {
        let (parts, body) = request.into_parts();
        let read = BufferedBody::read(&parts, body, config.body_bytes_max, &config.app);
        buffered = match read.await {
            Ok(buffered) => buffered,
            Err(error) => return error.into_response(),
        };
        if let Some(slot) = parts.extensions.get::<BodySlot>() {
            slot.store(&buffered);
        }
        request = Request::from_parts(parts, buffered.body());
        DefaultBodyLimit::disable().apply(&mut request);
    }

    if let Audit::Router(_) = config.audit {
        request.extensions_mut().insert(config.audit);
    }

    let unchecked = request.headers().contains_key("idempotency-key").then(UncheckedKey::default);
    if let Some(key) = &unchecked {
        request.extensions_mut().insert(key.clone());
    }

    let response = run_versioned(config, request, next).await;
    match unchecked {
        Some(key) if response.status().is_client_error() => {
            Box::pin(key.correct(&config.app, config.is_plain_delete, response)).await
        }
        _ => response,
    }
}

async fn run_versioned(config: &GuardConfig, request: Request, next: Next) -> Response {
    let uses_tags = versions::applies_to(&request);
    let kind = match config.versioning {
        Some(Versioning::Record(kind)) if uses_tags => Some(kind),
        Some(Versioning::InHandler(_)) if uses_tags => None,
        _ => return next.run(request).await,
    };
    Box::pin(versions::around(&config.app, kind, request, next)).await.into_response()
}
