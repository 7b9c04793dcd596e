//! Tests one configured service from the leader, which is the node that uses it.
//!
//! **Invariant:** the request only selects a service. It cannot name an address or a recipient.

use std::time::Duration;

use axum::Json;
use axum::extract::State;
use greenroom_clients::diagnosis::{self, TestResult};
use greenroom_clients::llm::LlmClient;
use greenroom_clients::notifications::{Notifier, OutgoingEmail, WebhookPayload};
use greenroom_cluster::fresh;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::id::DeliveryId;
use greenroom_domain::refusal::Refusal;
use greenroom_export::message;
use greenroom_http::error::ApiError;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::{App, SharedApp};
use greenroom_services::content::llm_trial;
use greenroom_services::email_content::{EmailContent, Sender, base_url};
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::ServiceKind;

/// The timeout of a test. The web app gives up on a request after 20 seconds.
pub(crate) const TEST_TIMEOUT: Duration = Duration::from_secs(15);

/// The service to test.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ServiceTestBody {
    kind: ServiceKind,
    /// The name of the sign-on provider or webhook. The default is the first.
    #[serde(default)]
    name: Option<String>,
    /// For `mail`: send a test email to the caller.
    #[serde(default)]
    send_email: bool,
    /// For `directory`: a user name or email address, whose entry and role are looked up.
    #[serde(default)]
    username: Option<String>,
}

/// The result of a test.
#[derive(Serialize, ToSchema)]
pub(crate) struct ServiceTestResponse {
    ok: bool,
    /// What the test showed, or why it failed, with the service's own text.
    what: String,
    /// The next step after a failure.
    #[schema(required)]
    fix: Option<&'static str>,
    /// In a test of unsaved email settings: the fingerprint of a certificate that is not trusted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) certificate_sha256: Option<String>,
    /// From an LLM that coaches answers: its feedback on a built-in one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    feedback: Option<SampleFeedback>,
}

/// An LLM's feedback on a built-in answer. It has at least one of `praise` and `step`.
#[derive(Serialize, ToSchema)]
pub(crate) struct SampleFeedback {
    question: &'static str,
    #[schema(required)]
    praise: Option<String>,
    #[schema(required)]
    step: Option<String>,
    /// How long it took.
    duration_ms: u64,
}

pub(crate) async fn run(
    State(app): State<SharedApp>,
    write: WriteRequest<ServiceTestBody>,
) -> Result<Json<ServiceTestResponse>, ApiError> {
    let body = &write.body;
    if body.kind == ServiceKind::Llm
        && let Some(llm) = greenroom_services::content::llm(&app)
    {
        return Ok(Json(ServiceTestResponse::of_coaching(&app, &llm).await));
    }
    let recipient = body.send_email.then(|| write.caller.person()).transpose()?;
    let result = test(&app, body, recipient).await;
    let result = result.ok_or_else(|| Refusal::not_found("configured service"))?;
    if body.kind == ServiceKind::Mail && result.is_ok() {
        app.notifier.retry_mail();
    }
    Ok(Json(ServiceTestResponse::of(body.kind, result)))
}

impl ServiceTestResponse {
    pub(crate) fn of(service: ServiceKind, result: TestResult) -> ServiceTestResponse {
        match result {
            Ok(what) => ServiceTestResponse {
                ok: true,
                what,
                fix: None,
                certificate_sha256: None,
                feedback: None,
            },
            Err(failure) => {
                tracing::warn!(?service, why = failure.what, "a service test failed");
                ServiceTestResponse {
                    ok: false,
                    what: failure.what,
                    fix: Some(failure.fix),
                    certificate_sha256: None,
                    feedback: None,
                }
            }
        }
    }

    /// Has an LLM coach the built-in answer.
    pub(crate) async fn of_coaching(app: &App, llm: &LlmClient) -> ServiceTestResponse {
        let trial = match llm_trial::run(app, llm).await {
            Ok(trial) => trial,
            Err(failure) => return Self::of(ServiceKind::Llm, Err(failure)),
        };
        let feedback = Some(SampleFeedback {
            question: llm_trial::QUESTION,
            praise: trial.praise,
            step: trial.step,
            duration_ms: trial.took.as_millis() as u64,
        });
        let what = format!("{} coached a sample answer", llm.model);
        ServiceTestResponse { feedback, ..Self::of(ServiceKind::Llm, Ok(what)) }
    }
}

/// Returns `None` if the service is not configured.
async fn test(app: &App, body: &ServiceTestBody, recipient: Option<&Person>) -> Option<TestResult> {
    let is_named = |name: &str| body.name.as_deref().is_none_or(|requested| requested == name);
    Some(match body.kind {
        ServiceKind::SignOn => {
            let client =
                app.oidc_providers.iter().find(|client| is_named(&client.provider.name))?;
            diagnosis::sign_on(&client.provider, TEST_TIMEOUT).await
        }
        ServiceKind::Directory => {
            super::directory::test(app.ldap.as_ref()?, body.username.as_deref()).await
        }
        ServiceKind::Mail if !app.notifier.sends_mail() => return None,
        ServiceKind::Mail => match recipient {
            Some(person) => send_test_email(app, &app.notifier, person, &base_url(app)).await,
            None => diagnosis::mail(&app.notifier, TEST_TIMEOUT).await,
        },
        // This one only writes on request.
        ServiceKind::Llm => {
            let llm = greenroom_services::llm::current(app)?;
            diagnosis::llm(&llm, TEST_TIMEOUT).await
        }
        ServiceKind::Transcription => {
            diagnosis::transcription(app.speech.remote()?, TEST_TIMEOUT).await
        }
        ServiceKind::Webhook => {
            let name = app.notifier.named().into_iter().find(|name| is_named(name))?;
            let id = DeliveryId(fresh());
            let now = app.replica.now();
            let event = WebhookPayload { id, event: "webhook.test", at: now, interview: None, now };
            diagnosis::webhook(&app.notifier, name, &event, TEST_TIMEOUT).await
        }
        ServiceKind::Traces => diagnosis::traces(app.otlp_url.as_deref()?, TEST_TIMEOUT).await,
    })
}

/// Sends an email whose button shows whether the links in emails work.
pub(crate) async fn send_test_email(
    app: &App,
    notifier: &Notifier,
    to: &Person,
    base_url: &str,
) -> TestResult {
    let reader = to.id;
    let language = app
        .replica
        .read(move |db| query::language::of_person(db, reader))
        .await
        .unwrap_or_default();
    let body = message!(language, "email-test-body");
    let content = EmailContent::new(language, message!(language, "email-test-subject"), body)
        .button(message!(language, "email-open-greenroom"), format!("{base_url}/services"))
        .note(message!(language, "email-test-note", base_url));
    let legal = app.replica.read(Sender::read).await.unwrap_or_default().legal;
    let sender = Sender { name: "Greenroom".to_owned(), legal };
    let email = OutgoingEmail {
        id: DeliveryId(fresh()),
        by: &sender.name,
        to: (&to.display_name, to.email.as_str()),
        reply_to: None,
        subject: &content.subject,
        text: &content.text(&sender),
        html: &content.html(&sender),
        calendar: "",
        unsubscribe: None,
        attachments: &[],
    };
    diagnosis::email(notifier, &email, TEST_TIMEOUT).await
}
