//! Tests one configured service from the leader, which is the node that uses it.
//!
//! **Invariant:** the request only selects a service. It cannot name an address or a recipient.

use std::time::Duration;

use axum::Json;
use axum::extract::State;
use greenroom_clients::diagnosis::{self, TestResult};
use greenroom_clients::notifications::{OutgoingEmail, WebhookPayload};
use greenroom_cluster::fresh;
use greenroom_domain::person::Person;
use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::{App, SharedApp};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::ServiceKind;

/// The timeout of a test. The web app gives up on a request after 20 seconds.
const TEST_TIMEOUT: Duration = Duration::from_secs(15);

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
}

pub(crate) async fn run(
    State(app): State<SharedApp>,
    write: WriteRequest<ServiceTestBody>,
) -> Result<Json<ServiceTestResponse>, ApiError> {
    let body = &write.body;
    let recipient = body.send_email.then(|| write.caller.person()).transpose()?;
    let result = test(&app, body, recipient).await;
    Ok(Json(match result.ok_or_else(|| Refusal::not_found("configured service"))? {
        Ok(what) => ServiceTestResponse { ok: true, what, fix: None },
        Err(failure) => {
            tracing::warn!(service = ?body.kind, why = failure.what, "a service test failed");
            ServiceTestResponse { ok: false, what: failure.what, fix: Some(failure.fix) }
        }
    }))
}

/// Returns `None` if the service is not configured.
async fn test(app: &App, body: &ServiceTestBody, recipient: Option<&Person>) -> Option<TestResult> {
    let is_named = |name: &str| body.name.as_deref().is_none_or(|requested| requested == name);
    Some(match body.kind {
        ServiceKind::SignOn => {
            let client = app.sign_ins.iter().find(|client| is_named(&client.provider.name))?;
            diagnosis::sign_on(&client.provider, TEST_TIMEOUT).await
        }
        ServiceKind::Mail if !app.post.sends_mail() => return None,
        ServiceKind::Mail => match recipient {
            Some(person) => diagnosis::email(&app.post, &test_email(person), TEST_TIMEOUT).await,
            None => diagnosis::mail(&app.post, TEST_TIMEOUT).await,
        },
        ServiceKind::Llm => diagnosis::llm(app.chat.as_ref()?, TEST_TIMEOUT).await,
        ServiceKind::Transcription => {
            diagnosis::transcription(app.speech.remote()?, TEST_TIMEOUT).await
        }
        ServiceKind::Webhook => {
            let name = app.post.named().into_iter().find(|name| is_named(name))?;
            let (id, now) = (fresh(), app.replica.now());
            let event = WebhookPayload { id, event: "webhook.test", at: now, interview: None, now };
            diagnosis::webhook(&app.post, name, &event, TEST_TIMEOUT).await
        }
        ServiceKind::Traces => diagnosis::traces(app.otlp_url.as_deref()?, TEST_TIMEOUT).await,
    })
}

fn test_email(to: &Person) -> OutgoingEmail<'_> {
    OutgoingEmail {
        id: fresh(),
        by: "Greenroom",
        to: (&to.display_name, to.email.as_str()),
        reply_to: None,
        subject: "Test email from Greenroom",
        text: "You requested this email on the Integrations page. Greenroom can send email.\n",
        calendar: "",
    }
}
