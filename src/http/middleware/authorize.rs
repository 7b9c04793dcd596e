//! Per-route middleware: authenticates, rate limits and authorises a request, then reads its body.

use axum::Extension;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, Method, StatusCode};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use greenroom_auth::rate_limiter::RateStatus;
use greenroom_domain::rate_policy::RateClass;
use greenroom_runtime::pool::{ClientNetwork, Requester, RequesterId};
use hyper::body::Body;

use super::position_filter;
use super::rate_limit;
use crate::auth::caller::{Caller, GuardConfig, admit, counted_as, identify, open_yet};
use crate::auth::credentials::bearer;
use crate::auth::guest_session;
use crate::connection::client_ip;
use crate::connection::request_info::{BodyPreflight, PreflightAccepted, ThroughOperatorSocket};
use crate::error::ApiError;
use crate::extract::body_reader::{BodySlot, BufferedBody};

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
    State(guarded): State<GuardConfig>,
    mut request: Request,
    next: Next,
) -> Response {
    let head = GuardInput {
        method: request.method(),
        path: request.uri().path(),
        headers: request.headers(),
        from: ClientNetwork::of(client_ip::of(request.extensions())),
        operator: request.extensions().get::<ThroughOperatorSocket>().is_some(),
    };
    let vital = guarded.vital || head.operator;
    let checked = match Requester::DOOR.during(check(&guarded, &head)).await {
        Ok(checked) => checked,
        Err(error) => return error.into_response(),
    };
    let GuardResult { who, admitted, counted } = checked;
    let mut response = match admitted {
        Ok(_) if request.extensions().get::<BodyPreflight>().is_some() => {
            // The real request follows and is counted then.
            if let Some((class, _)) = counted {
                guarded.app.limiter.uncount(who, class);
            }
            (StatusCode::NO_CONTENT, Extension(PreflightAccepted(who))).into_response()
        }
        Ok(caller) => {
            request.extensions_mut().insert(caller);
            Requester { who, vital }.during(answer(&guarded, request, next)).await
        }
        Err(error) => error.into_response(),
    };
    if let Some((class, standing)) = counted {
        rate_limit::tell(response.headers_mut(), class, &standing);
    }
    response
}

async fn check(guarded: &GuardConfig, head: &GuardInput<'_>) -> Result<GuardResult, ApiError> {
    open_yet(guarded, head.operator).await?;
    // These routes sign tokens and need the newest key, which another node may have created.
    if guarded.class == Some(RateClass::Auth) {
        guarded.app.renew_keys().await?;
    }
    let asking = match head.operator && bearer(head.headers).is_none() {
        true => Ok((Caller::Operator, false)),
        false => identify(&guarded.app, head.headers, guarded.permission).await,
    };
    // Count before refusing, so that guessing tokens or permissions is rate limited too.
    let known = asking.as_ref().ok().map(|(caller, _)| caller);
    let (who, tier) = counted_as(known, head.from);
    let counted = rate_limit::count(&guarded.app, guarded.class, who, tier).await;
    let admitted = match &counted {
        Some((class, standing)) if !standing.within => {
            Err(rate_limit::too_many(&format!("requests of class {}", class.as_str()), standing))
        }
        _ => asking.and_then(|asking| {
            let caller = admit(guarded, head.method, head.headers, asking)?;
            if let Some(only) = caller.visits() {
                guest_session::stays(only, head.path)?;
            }
            Ok(caller)
        }),
    };
    let admitted = match admitted {
        Ok(caller) => position_filter::check(&guarded.app, caller, head.path).await,
        refused => refused,
    };
    Ok(GuardResult { who, admitted, counted })
}

async fn answer(guarded: &GuardConfig, request: Request, next: Next) -> Response {
    let (parts, body) = request.into_parts();
    if body.is_end_stream() {
        return next.run(Request::from_parts(parts, body)).await;
    }
    let read =
        BufferedBody::read(&parts.headers, body, guarded.body_bytes_max, &guarded.app.bodies);
    let whole = match read.await {
        Ok(whole) => whole,
        Err(error) => return error.into_response(),
    };
    if let Some(left) = parts.extensions.get::<BodySlot>() {
        left.leave(&whole);
    }
    next.run(Request::from_parts(parts, whole.body())).await
}
