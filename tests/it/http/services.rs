//! External services, against mocks that follow each service's documentation.

mod http_mock;
mod llm;
mod llm_coaching;
mod mail;
mod smtp_mock;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use http_mock::{HttpMock, Response};
use serde_json::{Value, json};
use tempfile::NamedTempFile;

use crate::api::{Api, items, text};
use crate::deadline::until;
use crate::fixtures;
use crate::node::{Node, run};
use crate::org::Org;

/// Environment variables without the `GREENROOM_` prefix.
type Settings = Vec<(&'static str, String)>;

fn file(text: &str) -> NamedTempFile {
    let file = NamedTempFile::new().unwrap();
    std::fs::write(file.path(), text).unwrap();
    file
}

fn path_of(file: &NamedTempFile) -> String {
    file.path().display().to_string()
}

async fn start(settings: &Settings) -> Org {
    let variables = settings.iter().map(|(name, value)| format!("GREENROOM_{name}={value}"));
    let wrapper: Vec<String> = ["env".to_owned()].into_iter().chain(variables).collect();
    Org::start_in(&wrapper).await
}

/// The status and text of one check of `greenroom doctor`.
async fn doctor(node: &Node, settings: &Settings, id: &str) -> (String, String) {
    let mut command = node.command();
    command.envs(settings.iter().map(|(name, value)| (format!("GREENROOM_{name}"), value)));
    command.env("GREENROOM_LISTEN", "127.0.0.1:0").args(["doctor", "--json"]);
    let output = tokio::task::spawn_blocking(move || run(&mut command, b"")).await.unwrap();
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let check =
        report["checks"].as_array().unwrap().iter().find(|check| check["id"] == id).unwrap();
    (text(&check["status"]), format!("{} {}", check["what"], check["fix"]))
}

async fn test(admin: &Api, body: Value) -> Value {
    admin.post("/api/v1/admin/services/test", body).await.ok(200)
}

/// Waits for a delivery that matches.
async fn delivery(admin: &Api, matches: impl Fn(&Value) -> bool) -> Value {
    until("the delivery", async || {
        items(&admin.get("/api/v1/admin/deliveries").await.ok(200)).into_iter().find(&matches)
    })
    .await
}

fn retry_path(delivery: &Value) -> String {
    format!("/api/v1/admin/deliveries/{}/retry", text(&delivery["id"]))
}

#[track_caller]
fn assert_has(text: impl ToString, words: &[&str]) {
    let text = text.to_string();
    assert!(words.iter().all(|word| text.contains(word)), "{words:?} in {text}");
}

#[tokio::test]
async fn a_failed_webhook_shows_the_receivers_text_and_is_retried_once_per_key() {
    let receiver = HttpMock::start().await;
    let key = [7; 32];
    let secret = file(&format!("whsec_{}", STANDARD.encode(key).trim_end_matches('=')));
    let url = format!("{}/in?token=s3cr3t-t0ken", receiver.url);
    let hooks = json!([{"name": "ATS", "url": url, "secret_file": secret.path()}]);
    let org = start(&vec![("WEBHOOKS", hooks.to_string())]).await;
    let admin = &org.admin.api;

    // The signature as the Standard Webhooks specification defines it.
    receiver.respond(move |request| {
        let header = |name: &str| request.headers[name].to_str().unwrap().to_owned();
        let signed = [header("webhook-id"), header("webhook-timestamp"), request.body.clone()];
        let key = aws_lc_rs::hmac::Key::new(aws_lc_rs::hmac::HMAC_SHA256, &key);
        let signature = STANDARD.encode(aws_lc_rs::hmac::sign(&key, signed.join(".").as_bytes()));
        let is_valid = header("webhook-signature") == format!("v1,{signature}");
        Response::new(if is_valid { 204 } else { 401 }, "")
    });
    assert_eq!(test(admin, json!({"kind": "webhook", "name": "ATS"})).await["ok"], true);
    assert_eq!(receiver.requests()[0].json()["event"], "webhook.test");
    for off in [json!({"kind": "mail"}), json!({"kind": "webhook", "name": "Board"})] {
        admin.post("/api/v1/admin/services/test", off).await.refused(404, "not_found");
    }

    let busy = format!("Cannot POST /in?token=s3cr3t-t0ken\n{}", "at handler ".repeat(500));
    receiver.respond(move |_| Response::new(503, &busy).retry_after(7_200));
    let live = admin.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let card = fixtures::path(&live, "/scorecards/me");
    admin.put(&card, json!({"recommendation": "yes"})).await.ok(200);
    admin.post(&format!("{card}/submit"), json!({})).await.ok(200);
    let queued = delivery(admin, |one| one["attempts"] == 1).await;
    assert_has(&queued["error"], &["status 503: Cannot POST /in?token=[hidden] at handler", "…"]);
    let time = |field: &str| text(&queued[field]).parse::<jiff::Timestamp>().unwrap();
    assert!(time("again_at").duration_since(time("at")).as_secs() >= 7_200, "{queued}");
    let listed = admin.get("/api/v1/admin/services").await.ok(200);
    assert_has(&listed["services"][0]["failure"], &["webhook ATS is still queued", "Cannot POST"]);
    assert!(!format!("{listed}{}", org.node.stderr()).contains("s3cr3t"));

    receiver.respond(|_| Response::new(204, ""));
    let path = retry_path(&queued);
    let retry = |key| admin.call(hyper::Method::POST, &path).key(key).json(&json!({})).send();
    retry("first").await.ok(200);
    delivery(admin, |one| one["state"] == "sent").await;
    assert!(retry("first").await.is_replayed());
    retry("second").await.refused(409, "conflict.state");
    assert_eq!(receiver.requests().len(), 3, "the test, the failure and the retry");
}

#[tokio::test]
async fn doctor_finds_a_wrong_issuer_a_wrong_collector_and_a_changed_audit_log() {
    let server = HttpMock::start().await;
    server.respond(|request| match request.path.as_str() {
        "/.well-known/openid-configuration" => {
            Response::new(200, json!({"issuer": "https://sso.example.org/realms/main"}))
        }
        _ => Response::new(404, "404 page not found"),
    });
    let providers = json!([{"name": "staff", "issuer": server.url, "client_id": "greenroom"}]);
    let settings =
        vec![("AUTH_OIDC", providers.to_string()), ("TELEMETRY_OTLP_URL", server.url.clone())];
    let mut org = start(&settings).await;
    let (status, what) = doctor(&org.node, &settings, "802").await;
    assert_eq!(status, "fail");
    assert_has(what, &["realms/main", "404 page not found"]);
    for (kind, words) in [("sign_on", "realms/main"), ("traces", "404 page not found")] {
        assert_has(test(&org.admin.api, json!({"kind": kind})).await, &["\"ok\":false", words]);
    }

    assert_eq!(doctor(&org.node, &vec![], "410").await.0, "ok");
    org.node.terminate();
    let db = rusqlite::Connection::open(org.node.data_dir().join("state.db")).unwrap();
    db.execute("UPDATE audit SET action = 'nothing' WHERE seq = 2", []).unwrap();
    drop(db);
    org.node.restart();
    let (status, what) = doctor(&org.node, &vec![], "410").await;
    assert_eq!((status.as_str(), what.contains("row 2 breaks")), ("fail", true), "{what}");
}
