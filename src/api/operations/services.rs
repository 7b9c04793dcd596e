//! Lists the external services with their latest failure, and warns admins of stalled deliveries.

pub(crate) mod directory;
pub(crate) mod mail_delay;
pub(crate) mod retry;
pub(crate) mod self_test;

use std::collections::BTreeMap;

use axum::Json;
use axum::extract::State;
use axum::http::Uri;
use greenroom_clients::diagnosis::{self, SIGN_ON_ADVICE, TRANSCRIPTION_ADVICE};
use greenroom_clients::notifications::webhook_advice;
use greenroom_domain::id::PersonId;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_services::app::config_warnings::ProxyNotice;
use greenroom_services::app::{App, SharedApp};
use greenroom_store::query;
use greenroom_store::query::operations::outbox::StalledTarget;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A kind of external service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ServiceKind {
    SignOn,
    Mail,
    Llm,
    Transcription,
    Webhook,
    Traces,
    Directory,
}

/// The external services that are configured. A kind that is not listed is off.
#[derive(Serialize, ToSchema)]
pub(crate) struct ServiceListResponse {
    services: Vec<ServiceResponse>,
    /// Whether emails are waiting because the mail server takes none. Its `failure` says why.
    mail_outage: bool,
}

/// A configured external service.
#[derive(Serialize, ToSchema)]
pub(crate) struct ServiceResponse {
    kind: ServiceKind,
    /// The name of a sign-on provider, webhook or model.
    #[schema(required)]
    name: Option<String>,
    /// Its host and port. The rest of a URL may hold a secret.
    host: String,
    /// The latest failure, until the service works again.
    #[schema(required)]
    failure: Option<ServiceFailure>,
    /// Of an LLM that has received answers since the leader started or its settings changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    coaching: Option<CoachedAnswers>,
}

/// What became of the latest answers that an LLM was to coach.
#[derive(Serialize, ToSchema)]
pub(crate) struct CoachedAnswers {
    /// At most 50.
    answers: usize,
    /// How many were not coached, by reason: `busy`, `resting`, `rate_limited`, `unreachable`,
    /// `late`, `status`, `filtered`, `too_large`, `empty`, `unreadable` or `misquoted`.
    not_coached: BTreeMap<String, usize>,
}

impl CoachedAnswers {
    fn of(app: &App) -> Option<CoachedAnswers> {
        let (answers, reasons) = greenroom_services::llm::current(app)?.outcomes.counts();
        let not_coached = reasons.into_iter().map(|(code, n)| (code.to_owned(), n)).collect();
        (answers > 0).then_some(CoachedAnswers { answers, not_coached })
    }
}

/// Why a service failed.
#[derive(Serialize, ToSchema)]
pub(crate) struct ServiceFailure {
    /// The cause, with the service's own text.
    what: String,
    fix: &'static str,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
) -> Result<Json<ServiceListResponse>, ApiError> {
    let viewer = caller.person_id();
    let outage = mail_delay::failure(&app, viewer).await?;
    let mail_outage = outage.is_some() && mail_delay::is_outage(&app);
    let stalled =
        app.replica.read(move |db| query::operations::outbox::stalled_for(db, viewer)).await?;
    let stalled = |hook: Option<&str>| {
        let target = stalled.iter().find(|target| target.hook.as_deref() == hook)?;
        Some((summary(target), advice(&app, target)))
    };
    let mut services = Vec::new();
    let mut add = |kind: ServiceKind,
                   name: Option<&str>,
                   url: &str,
                   failure: Option<(String, &'static str)>| {
        let failure = failure.map(|(what, fix)| ServiceFailure { what, fix });
        let name = name.map(str::to_owned);
        let coaching = if kind == ServiceKind::Llm { CoachedAnswers::of(&app) } else { None };
        services.push(ServiceResponse { kind, name, host: host_of(url), failure, coaching });
    };
    let mut failures = app.sign_in_problems.failures();
    for provider in app.oidc_providers.iter().map(|client| &client.provider) {
        let failure = failures.remove(&provider.name).map(|why| (why, SIGN_ON_ADVICE));
        add(ServiceKind::SignOn, Some(&provider.name), &provider.issuer, failure);
    }
    if let Some(directory) = &app.ldap {
        let failure = directory.health().failure.map(|why| (why.to_string(), why.step.advice()));
        let hosts: Vec<_> = directory.client.settings.url.split_whitespace().map(host_of).collect();
        add(ServiceKind::Directory, None, &hosts.join(", "), failure);
    }
    if let Some(address) = app.notifier.mail_server() {
        add(ServiceKind::Mail, None, &address, outage.or_else(|| stalled(None)));
    }
    if let Some(llm) = greenroom_services::llm::current(&app) {
        let failure = llm.last_error().map(|error| diagnosis::llm_failure(&llm, &error));
        let failure = failure.map(|failure| (failure.what, failure.fix));
        add(ServiceKind::Llm, Some(&llm.model), &llm.url, failure);
    }
    if let Some(remote) = app.speech.remote() {
        let failure = remote.last_error().map(|why| (why, TRANSCRIPTION_ADVICE));
        add(ServiceKind::Transcription, Some(remote.model()), remote.url(), failure);
    }
    for (name, url) in app.notifier.webhook_urls() {
        add(ServiceKind::Webhook, Some(name), url, stalled(Some(name)));
    }
    if let Some(url) = &app.otlp_url {
        add(ServiceKind::Traces, None, url, None);
    }
    Ok(Json(ServiceListResponse { services, mail_outage }))
}

/// One notice for the mail server and one for the webhooks, while deliveries are held up.
pub(crate) async fn notices(
    app: &App,
    viewer: Option<PersonId>,
) -> Result<Vec<ProxyNotice>, ApiError> {
    // Nothing is retried then, so no fix would end the notice.
    if app.notifier.has_no_targets() {
        return Ok(Vec::new());
    }
    let stalled =
        app.replica.read(move |db| query::operations::outbox::stalled_for(db, viewer)).await?;
    let delay = mail_delay::describe(app, viewer).await?;
    let delay =
        delay.map(|(what, fix)| ProxyNotice { code: "delivery.mail", what, fix: fix.into() });

    let (mail, hooks): (Vec<_>, Vec<_>) = stalled.iter().partition(|target| target.hook.is_none());
    let notice = |(code, targets): (&'static str, Vec<&StalledTarget>)| {
        let fix = format!("{} Then retry on the Integrations page.", advice(app, targets.first()?));
        let what = targets.into_iter().map(summary).collect::<Vec<_>>().join(" ");
        Some(ProxyNotice { code, what, fix })
    };

    let mail = delay.or_else(|| notice(("delivery.mail", mail)));
    Ok(mail.into_iter().chain(notice(("delivery.webhook", hooks))).collect())
}

fn summary(StalledTarget { hook, count, error }: &StalledTarget) -> String {
    let queued = match (hook, count) {
        (None, 1) => "1 email is".to_owned(),
        (None, _) => format!("{count} emails are"),
        (Some(name), 1) => format!("1 event for the webhook {name} is"),
        (Some(name), _) => format!("{count} events for the webhook {name} are"),
    };
    format!("{queued} still queued: {}.", error.trim_end_matches('.'))
}

fn advice(app: &App, target: &StalledTarget) -> &'static str {
    match target.hook {
        Some(_) => webhook_advice(&target.error),
        None => app.notifier.mail_advice(&target.error),
    }
}

/// The host and port of a URL. An address without a scheme is returned as it is.
fn host_of(url: &str) -> String {
    if !url.contains("://") {
        return url.to_owned();
    }
    let uri: Uri = url.parse().unwrap_or_default();
    let port = uri.port().map(|port| format!(":{port}")).unwrap_or_default();
    format!("{}{port}", uri.host().unwrap_or_default())
}
