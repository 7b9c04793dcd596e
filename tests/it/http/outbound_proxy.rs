//! Requests to external services go through the outbound proxy. The mock proxy answers for every
//! host, so no name is looked up.

use std::sync::{Arc, Mutex};

use axum::extract::{Request, State};
use axum::http::{Method, StatusCode};
use axum::response::{IntoResponse, Response};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::json;

use super::issuers::env_wrapper;
use crate::deadline::until;
use crate::node::{greenroom, run};
use crate::org::Org;

/// The requests that the proxy received, as method and target.
type Seen = Arc<Mutex<Vec<String>>>;

/// Starts a proxy that requires a password and refuses tunnels. Returns its host and port.
async fn proxy() -> (String, Seen) {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let (address, seen) = (listener.local_addr().unwrap().to_string(), Seen::default());
    let routes = axum::Router::new().fallback(respond).with_state(seen.clone());
    tokio::spawn(axum::serve(listener, routes).into_future());
    (address, seen)
}

async fn respond(State(seen): State<Seen>, request: Request) -> Response {
    let line = format!("{} {}", request.method(), request.uri());
    let mut seen = seen.lock().unwrap();
    let is_first = !seen.contains(&line);
    seen.push(line);
    let expected = format!("Basic {}", STANDARD.encode("ada:s3cret@#"));
    if request.headers().get("proxy-authorization").is_none_or(|sent| *sent != expected) {
        return StatusCode::PROXY_AUTHENTICATION_REQUIRED.into_response();
    }
    match request.uri().path() {
        _ if request.method() == Method::CONNECT => StatusCode::FORBIDDEN.into_response(),
        "/v1/traces" if is_first => {
            (StatusCode::SERVICE_UNAVAILABLE, [("retry-after", "0")]).into_response()
        }
        "/a/b/model.bin" => (StatusCode::FOUND, [("location", "../model.bin")]).into_response(),
        _ => "not a model".into_response(),
    }
}

#[tokio::test]
async fn a_node_uses_the_proxy_except_for_loopback_and_never_shows_its_password() {
    let (address, seen) = proxy().await;
    let providers = json!([
        {"name": "Far", "issuer": "https://id.example.test", "client_id": "rooms"},
        {"name": "Near", "issuer": format!("http://{address}/near"), "client_id": "rooms"},
    ]);
    let variables = [
        format!("GREENROOM_OUTBOUND_PROXY=http://ada:s3cret%40#@{address}"),
        format!("GREENROOM_AUTH_OIDC={providers}"),
        "GREENROOM_TELEMETRY_OTLP_URL=http://collector.example.test".to_owned(),
        "GREENROOM_LOG_FILTER=info,reqwest=trace,hyper_util=trace".to_owned(),
    ];
    let org = Org::start_in(&env_wrapper(&variables)).await;
    for name in ["far", "near"] {
        org.node.api().get(&format!("/api/v1/auth/oidc/{name}/start")).await;
    }
    let notices = org.admin.api.get("/api/v1/admin/notices").await.text();
    let reason = format!("through the proxy http://***@{address} (outbound.proxy): it blocks");
    assert!(notices.contains(&reason), "{notices}");
    let metrics = until("exported spans", async || {
        let metrics = org.admin.api.get("/metrics").await.text();
        let is_sent =
            |line: &str| line.contains("spans_total{result=\"sent\"") && !line.ends_with(" 0");
        metrics.lines().any(is_sent).then_some(metrics)
    })
    .await;
    let dropped = metrics.lines().find(|line| line.contains("spans_total{result=\"dropped\""));
    assert!(dropped.is_none_or(|line| line.ends_with(" 0")), "the 503 was retried: {dropped:?}");
    for request in [
        "CONNECT id.example.test:443",
        "POST http://collector.example.test/v1/traces",
        // A target without a host was sent to the server itself.
        "GET /near/.well-known/openid-configuration",
    ] {
        assert!(seen.lock().unwrap().iter().any(|line| line == request), "{request}: {seen:?}");
    }
    let (name, value) = variables[0].split_once('=').unwrap();
    let shown = run(greenroom().env(name, value).args(["config", "show"]), b"").stdout;
    let shown = String::from_utf8(shown).unwrap();
    assert!(shown.contains(&format!("outbound.proxy = \"http://***@{address}\"")), "{shown}");
    assert!(!(notices + &org.node.stderr()).contains("s3cret"));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_environments_proxy_is_used_for_a_host_that_cannot_be_reached_directly() {
    let (address, seen) = proxy().await;
    let folder = tempfile::tempdir().unwrap();
    // A label of more than 63 characters fails to resolve without a DNS query.
    let host = format!("{}.test", "x".repeat(64));
    let install = |scheme: &str, variables: &[(&str, &str)]| {
        let mut command = greenroom();
        command.env_clear().envs(variables.iter().copied()).arg("--data-dir").arg(folder.path());
        command.args(["speech", "install", &format!("{scheme}://{host}/a/b/model.bin")]);
        String::from_utf8(run(&mut command, b"").stderr).unwrap()
    };
    let url = format!("http://ada:s3cret%40%23@{address}");
    let proxy = ("HTTPS_PROXY", url.as_str());
    for (variables, words) in [
        (vec![], "if this network requires a proxy, set outbound.proxy"),
        (vec![proxy, ("NO_PROXY", "localhost, .test")], "NO_PROXY lists it"),
        (vec![proxy, ("GREENROOM_OUTBOUND_PROXY", "none")], "set outbound.proxy"),
    ] {
        let error = install("http", &variables);
        assert!(error.contains(words), "{error}");
    }
    assert!(seen.lock().unwrap().is_empty());
    install("http", &[proxy]);
    let fetched = ["a/b", "a"].map(|path| format!("GET http://{host}/{path}/model.bin"));
    assert_eq!(*seen.lock().unwrap(), fetched);
    for scheme in ["http", "https"] {
        let error = install(scheme, &[("https_proxy", &format!("ada:wr0ng@{address}"))]);
        assert!(error.contains("(https_proxy): it requires a valid user name"), "{error}");
        assert!(!error.contains("wr0ng"), "{error}");
    }
}
