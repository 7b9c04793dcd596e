//! Handlers that show and change the active rate limit policies.

use axum::Json;
use axum::extract::State;
use greenroom_auth::rate_limiter::PolicyOrigin;
use greenroom_domain::command::ClusterCommand;
use greenroom_domain::limit::http as limit;
use greenroom_domain::operations::rate_policy::{self, RateClass, RateRule, RateTier};
use greenroom_http::error::ApiError;
use greenroom_http::middleware::rate_limit::refresh;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::{App, SharedApp};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// All rate limit policies that override the defaults and the settings.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct LimitsBody {
    /// At most one for each class (auth, read, write, upload, socket) and tier (anonymous,
    /// candidate, interviewer, admin, service).
    #[schema(value_type = Vec<Object>)]
    policies: Vec<RateRule>,
}

/// The rate limits in effect.
#[derive(Serialize, ToSchema)]
pub(crate) struct RateLimitsResponse {
    enabled: bool,
    policies: Vec<RateLimitPolicy>,
    attempts: Vec<AttemptLimit>,
    trusted_proxies: Vec<String>,
}

/// The limit for one class of request and one tier of caller.
#[derive(Serialize, ToSchema)]
pub(crate) struct RateLimitPolicy {
    class: RateClass,
    tier: RateTier,
    requests: u32,
    window_seconds: u32,
    origin: PolicySource,
}

/// Where a policy was set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum PolicySource {
    Default,
    Settings,
    Admin,
}

/// A fixed limit on attempts at a password, code or link.
#[derive(Serialize, ToSchema)]
pub(crate) struct AttemptLimit {
    name: &'static str,
    /// What attempts are counted by.
    per: &'static str,
    requests: u32,
    window_seconds: u32,
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
) -> Result<Json<RateLimitsResponse>, ApiError> {
    refresh(&app).await?;
    Ok(Json(view(&app)))
}

pub(crate) async fn replace(
    State(app): State<SharedApp>,
    write: WriteRequest<LimitsBody>,
) -> Result<Reply<RateLimitsResponse>, ApiError> {
    rate_policy::check(&write.body.policies)?;
    let rules = write.body.policies.clone();
    let done = write.run(&app, async || Ok(ClusterCommand::SetRateLimits { rules }.into())).await?;
    refresh(&app).await?;
    Ok(done.reply(Json(view(&app))))
}

fn view(app: &App) -> RateLimitsResponse {
    let pairs =
        RateClass::ALL.into_iter().flat_map(|class| RateTier::ALL.map(|tier| (class, tier)));
    let policies = pairs.map(|(class, tier)| {
        let (policy, origin) = app.limiter.policy(class, tier);
        RateLimitPolicy {
            class,
            tier,
            requests: policy.requests,
            window_seconds: policy.window_seconds,
            origin: match origin {
                PolicyOrigin::Default => PolicySource::Default,
                PolicyOrigin::Settings => PolicySource::Settings,
                PolicyOrigin::Admin => PolicySource::Admin,
            },
        }
    });
    let attempt = |name, per, (requests, each): (u32, u32)| AttemptLimit {
        name,
        per,
        requests,
        window_seconds: requests * each,
    };
    RateLimitsResponse {
        enabled: app.limiter.is_enabled(),
        policies: policies.collect(),
        attempts: vec![
            attempt("password", "account and address", limit::LOGIN_ATTEMPTS),
            attempt("password", "address", limit::LOGIN_ATTEMPTS_OF_ADDRESS),
            attempt("share_link", "address", limit::SHARE_ATTEMPTS),
            attempt("second_factor", "account", limit::CODE_ATTEMPTS),
        ],
        trusted_proxies: app.trusted_proxies.iter().map(ToString::to_string).collect(),
    }
}
