//! External service checks (8xx): mail server, other configured servers and the speech model.

use std::time::Duration;

use futures_util::FutureExt;
use futures_util::future::{BoxFuture, join_all};
use greenroom_clients::diagnosis::{self, TestFailure, TestResult};
use greenroom_clients::ldap::LdapClient;
use greenroom_clients::notifications::Notifier;
use greenroom_clients::transcription;
use greenroom_config::settings::Settings;
use greenroom_inference::models::speech;
use greenroom_inference::speech::remote::RemoteTranscriber;
use tokio::time::timeout;

use super::finding::{CheckResult, CheckResults, CheckStatus};
use super::installation::Installation;
use crate::client::url_probe::connects;
use crate::serve;

/// The timeout of each test: just below that of the whole run.
const TEST_TIME: Duration = Duration::from_secs(8);

const INSTALL: &str = "greenroom model install speech";

/// Tests the servers of the settings. It delivers no email or event, and has no answer coached,
/// which can take minutes.
pub(super) async fn run_checks(installation: &Installation, results: &CheckResults) {
    let settings = &installation.settings;
    let mail = async { results.note("801", mail(installation).await) };
    tokio::join!(mail, async { results.note("802", others(settings).await) });
}

/// A server can pass the test and refuse every email, so an outage that the node reports wins.
async fn mail(installation: &Installation) -> CheckResult {
    let settings = &installation.settings;
    let test = async { Some(test_mail(settings, settings.mail.host.as_ref()?).await) };
    let (tested, services) = tokio::join!(test, installation.services());
    let Some(services) = services else {
        let why = "the node does not respond, and the settings name no mail server";
        return tested.unwrap_or_else(|| CheckResult::skipped(why));
    };

    let mut listed = services["services"].as_array().into_iter().flatten();
    match (listed.find(|service| service["kind"] == "mail"), tested) {
        (_, Some(tested)) if tested.status == CheckStatus::Fail => tested,
        (Some(server), _) if services["mail_outage"] == true => {
            let text = |field: &str| server["failure"][field].as_str().unwrap_or_default();
            CheckResult::fail(text("what"), text("fix"))
        }
        (_, Some(tested)) => tested,
        (Some(_), None) => CheckResult::skipped("no outage is known; test it under Integrations"),
        (None, None) => CheckResult::skipped("no mail server is listed under Integrations"),
    }
}

async fn test_mail(settings: &Settings, host: &str) -> CheckResult {
    let pinned = settings.mail_certificate_sha256.as_deref();
    let notifier = match Notifier::open_pinned(&settings.mail, pinned, &[]) {
        Ok(notifier) => notifier,
        Err(why) => return CheckResult::fail(why, "correct the mail settings (102)"),
    };
    match diagnosis::mail(&notifier, TEST_TIME).await {
        Ok(what) => CheckResult::ok(format!("{host}: {what}")),
        Err(TestFailure { what, fix, .. }) => CheckResult::fail(format!("{host}: {what}"), fix),
    }
}

async fn others(settings: &Settings) -> CheckResult {
    // Check 102 reports settings from which no client can be built.
    let chat = serve::llm::from(settings).ok().flatten();
    let speech = serve::speech::from(settings).ok();
    let remote =
        speech.and_then(|speech| RemoteTranscriber::new(&speech, transcription::http_sender()));
    let ldap = settings.ldap.clone().and_then(|ldap| LdapClient::open(ldap).ok());
    let mut tests: Vec<(String, BoxFuture<'_, TestResult>)> = Vec::new();
    if let Some(chat) = &chat {
        tests.push(("chat.url".to_owned(), diagnosis::llm(chat, TEST_TIME).boxed()));
    }
    if let Some(remote) = &remote {
        tests.push(("speech.url".to_owned(), diagnosis::transcription(remote, TEST_TIME).boxed()));
    }
    for url in settings.issuers.iter().filter_map(|issuer| issuer.jwks_url.as_ref()) {
        tests.push(("auth.issuer".to_owned(), reachable(url).boxed()));
    }
    for provider in &settings.providers {
        let test = diagnosis::sign_on(provider, TEST_TIME).boxed();
        tests.push((format!("auth.oidc {}", provider.name), test));
    }
    if let Some(ldap) = &ldap {
        tests.push(("auth.ldap".to_owned(), diagnosis::directory(ldap, TEST_TIME).boxed()));
    }
    for hook in &settings.webhooks {
        let test = reachable(&hook.url).boxed();
        tests.push((format!("webhook {}", hook.name), test));
    }
    if let Some(url) = &settings.otlp_url {
        tests.push(("telemetry.otlp_url".to_owned(), diagnosis::traces(url, TEST_TIME).boxed()));
    }
    let (names, tests): (Vec<_>, Vec<_>) = tests.into_iter().unzip();
    summary(&names, join_all(tests).await)
}

/// Only connects, because a request could trigger something at a webhook's receiver.
async fn reachable(url: &str) -> TestResult {
    let fix = "Check that it is running and reachable from this machine.";
    match timeout(TEST_TIME, connects(url)).await {
        Ok(Ok(())) => Ok("it is reachable".to_owned()),
        Ok(Err(why)) => Err(TestFailure::new(format!("it cannot be reached: {why}"), fix)),
        Err(_) => Err(TestFailure::new("it does not respond", fix)),
    }
}

fn summary(names: &[String], results: Vec<TestResult>) -> CheckResult {
    if names.is_empty() {
        let why = "the settings name none; test any other under Integrations";
        return CheckResult::skipped(why);
    }
    let (mut passed, mut failed, mut fixes) = (Vec::new(), Vec::new(), Vec::new());
    let mut only_loading = true;
    for (name, result) in names.iter().zip(results) {
        match result {
            Ok(what) => passed.push(format!("{name}: {what}")),
            Err(TestFailure { what, fix, is_loading }) => {
                failed.push(format!("{name}: {what}"));
                fixes.push(fix);
                only_loading &= is_loading;
            }
        }
    }
    fixes.dedup();
    match (failed.is_empty(), only_loading) {
        (true, _) => CheckResult::ok(passed.join("; ")),
        (false, true) => CheckResult::warn(failed.join("; "), fixes.join(" ")),
        (false, false) => CheckResult::fail(failed.join("; "), fixes.join(" ")),
    }
}

/// Checks that a speech model is available.
pub(super) fn model(installation: &Installation, results: &CheckResults) {
    results.note(
        "803",
        match speech::current(&speech::folder(installation.data_dir())) {
            Ok(Some(installed)) => CheckResult::ok(format!("{} is installed", installed.name)),
            Ok(None) if installation.settings.speech.url.is_some() => {
                CheckResult::ok("speech.url is used instead")
            }
            Ok(None) => CheckResult::warn("none is installed", INSTALL),
            Err(why) => CheckResult::fail(why.to_string(), INSTALL),
        },
    );
}
