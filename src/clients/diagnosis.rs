//! Tests external services with real requests, for the Integrations page and `greenroom doctor`.
//!
//! **Invariant:** a test contacts only a configured address, and sends no user's content.

use std::time::Duration;

use greenroom_config::identity_providers::OidcSettings;
use greenroom_inference::speech::remote::RemoteTranscriber;
use tokio::time::timeout;

use super::http::{OutboundRequest, RequestLimits, TrustRoots, exchange};
use super::ldap::{LdapClient, describe_servers};
use super::llm::{LlmClient, LlmError};
use super::notifications::{Notifier, OutgoingEmail, WebhookPayload, webhook_advice};
use super::oidc;

/// What a passed test showed, or why it failed.
pub type TestResult = Result<String, TestFailure>;

/// A failed test.
#[derive(Clone, Debug)]
pub struct TestFailure {
    /// The cause, with the service's own text.
    pub what: String,
    /// The next step.
    pub fix: &'static str,
    /// Whether a model may only need more time to load.
    pub is_loading: bool,
}

const LOADING: &str = "The model may still be loading. A test on the Integrations page lets it \
    finish; repeat it in a few minutes. If it stays slow, choose a smaller model.";

/// The next step after a failed sign-in or test of a provider.
pub const SIGN_ON_ADVICE: &str = "Compare [[auth.oidc]] with the handbook's example.";

/// The next step after a failure of the transcription server.
pub const TRANSCRIPTION_ADVICE: &str =
    "Check speech.url, speech.outside_model, speech.key_file and the server's log.";

impl TestFailure {
    /// A failure with its fix.
    pub fn new(what: impl Into<String>, fix: &'static str) -> TestFailure {
        TestFailure { what: what.into(), fix, is_loading: false }
    }

    fn loading(what: String) -> TestFailure {
        TestFailure { what, fix: LOADING, is_loading: true }
    }
}

/// Fetches a provider's discovery document and keys.
pub async fn sign_on(provider: &OidcSettings, limit: Duration) -> TestResult {
    with_timeout(limit, oidc::check(provider))
        .await
        .map_err(|why| TestFailure::new(why, SIGN_ON_ADVICE))
}

/// Binds to each of the directory's servers, and searches for people and the mapped groups.
pub async fn directory(client: &LdapClient, limit: Duration) -> TestResult {
    describe_servers(&client.settings, &client.test_servers(limit).await)
}

/// Signs in to the mail server and names the sender, without sending an email.
pub async fn mail(notifier: &Notifier, limit: Duration) -> TestResult {
    with_timeout(limit, notifier.check_mail_server())
        .await
        .map_err(|why| mail_failure(notifier, why))?;
    Ok("the mail server accepts this client and the sender address".to_owned())
}

/// Sends an email. Some servers refuse a sender only after the body.
pub async fn email(notifier: &Notifier, email: &OutgoingEmail<'_>, limit: Duration) -> TestResult {
    let sent = async { notifier.send(email).await.map_err(|error| error.why) };
    with_timeout(limit, sent).await.map_err(|why| mail_failure(notifier, why))?;
    Ok("the mail server accepted a test email to you; check that it arrives".to_owned())
}

fn mail_failure(notifier: &Notifier, why: String) -> TestFailure {
    let fix = notifier.mail_advice(&why);
    TestFailure::new(why, fix)
}

/// Requests one word. Unlike coaching, that needs no schema and takes little time.
pub async fn llm(client: &LlmClient, limit: Duration) -> TestResult {
    match client.test(limit).await {
        Ok(()) => {
            Ok(format!("{} replied to a one-word prompt; coaching was not tested", client.model))
        }
        Err(error) => Err(llm_failure(client, &error)),
    }
}

/// An LLM error as admins see it.
pub fn llm_failure(client: &LlmClient, error: &LlmError) -> TestFailure {
    if error.is_loading() {
        TestFailure::loading(error.detail())
    } else if client.is_from_browser {
        TestFailure::new(error.detail(), error.form_advice())
    } else {
        TestFailure::new(error.detail(), error.advice())
    }
}

/// Has a second of silence transcribed.
pub async fn transcription(remote: &RemoteTranscriber, limit: Duration) -> TestResult {
    match timeout(limit, remote.test()).await {
        Ok(Ok(())) => Ok(format!("{} accepted a short recording", remote.model())),
        Ok(Err(why)) => Err(TestFailure::new(why, TRANSCRIPTION_ADVICE)),
        Err(_) => Err(TestFailure::loading(timeout_message(limit))),
    }
}

/// Sends a signed event to a webhook.
pub async fn webhook(
    notifier: &Notifier,
    name: &str,
    event: &WebhookPayload<'_>,
    limit: Duration,
) -> TestResult {
    let sent = async { notifier.send_webhook(name, event).await.map_err(|error| error.why) };
    match with_timeout(limit, sent).await {
        Ok(()) => Ok(format!("it accepted the signed event {}", event.event)),
        Err(why) => Err(TestFailure::new(&why, webhook_advice(&why))),
    }
}

/// Exports an empty batch of spans.
pub async fn traces(collector: &str, limit: Duration) -> TestResult {
    let url = format!("{collector}/v1/traces");
    let request = OutboundRequest::message(&url, r#"{"resourceSpans":[]}"#.to_owned(), Vec::new());
    let limits = RequestLimits { timeout: limit, bytes_max: 0 };
    let fix = "Set telemetry.otlp_url to the collector's OTLP/HTTP port, usually 4318.";
    match exchange(request, &TrustRoots::MACHINE, limits).await {
        Ok(_) => Ok("the collector accepted an empty batch".to_owned()),
        Err(failure) => Err(TestFailure::new(failure.describe(&[]), fix)),
    }
}

async fn with_timeout<T>(
    limit: Duration,
    test: impl Future<Output = Result<T, String>>,
) -> Result<T, String> {
    timeout(limit, test).await.unwrap_or_else(|_| Err(timeout_message(limit)))
}

fn timeout_message(limit: Duration) -> String {
    format!("it took longer than {} seconds", limit.as_secs())
}
