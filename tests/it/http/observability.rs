//! Operator visibility: the overview and its warnings, the metrics history, and log lines that can
//! be traced by id.

use hyper::Method;
use rusqlite::Connection;
use serde_json::{Value, json};

use super::delivery::webhook_mock::WebhookReceiver;
use crate::api::items;
use crate::deadline::until;
use crate::fixtures;
use crate::node::Node;
use crate::org::Org;
use crate::socket::Socket;

const OVERVIEW: &str = "/api/v1/admin/overview";
const HISTORY: &str = "/api/v1/admin/history";

/// An organisation on a node with these settings.
async fn with_settings(settings: &str) -> Org {
    let mut node = Node::on(|data_dir| {
        std::fs::write(data_dir.with_file_name("greenroom.toml"), settings).unwrap();
    });
    node.restart();
    Org::on(node).await
}

/// Waits for a log line that has all of these words.
async fn line(node: &Node, words: &[&str]) -> String {
    until(&format!("a line with {words:?}"), async || {
        let all = node.stderr();
        let found = all.lines().find(|line| words.iter().all(|word| line.contains(word)));
        found.map(str::to_owned)
    })
    .await
}

#[tokio::test]
async fn healthy_node_overview_has_metrics_and_no_warnings() {
    let org = Org::fresh().await;
    org.wait_for_backup().await;
    let practice = fixtures::started(&org.admin.api).await;
    let _socket = Socket::join(&org.admin.api, &practice, None).await;
    let overview = org.admin.api.get(OVERVIEW).await.ok(200);
    assert_eq!(overview["warnings"], json!([]), "{overview}");
    assert_eq!((&overview["node"], &overview["cluster"]["leader"]), (&json!(1), &json!(1)));
    let node = &overview["cluster"]["nodes"][0];
    assert_eq!((&node["role"], &node["last_contact_ms"]), (&json!("leader"), &json!(0)));
    assert_eq!((&overview["live"]["rooms"], &overview["live"]["sockets"]), (&json!(1), &json!(1)));
    let number = |value: &Value| value.as_f64().unwrap_or_else(|| panic!("{value}: {overview}"));
    let (disk, backup) = (&overview["disk"], &overview["backup"]);
    assert!(number(&disk["free_bytes"]) <= number(&disk["total_bytes"]));
    assert!(number(&disk["data_bytes"]) > 0.0 && number(&overview["memory_bytes"]) > 1e6);
    assert!(number(&overview["open_files"]) < number(&overview["open_files_max"]));
    assert!(backup["dir"].is_string() && backup["verified_at"] == backup["newest_at"], "{backup}");
    assert!(backup["next_at"].as_str() > backup["verified_at"].as_str(), "{backup}");
    assert_eq!(overview["certificate"], json!({"ends_at": null, "by": null}));
    let mut routes = overview["routes"].as_array().unwrap().iter();
    let create_route =
        routes.find(|one| one["method"] == "POST" && one["route"] == "/api/v1/interviews");
    let create_route = create_route.unwrap();
    assert_eq!((&create_route["count"], &create_route["errors"]), (&json!(1), &json!(0)));
    let [p50, p95, p99] = ["p50_ms", "p95_ms", "p99_ms"].map(|name| number(&create_route[name]));
    assert!(0.0 < p50 && p50 <= p95 && p95 <= p99, "{create_route}");
}

#[tokio::test]
async fn overview_warnings_include_the_next_step() {
    let org = with_settings("[backup]\nevery_hours = 0\n").await;
    let overview = org.admin.api.get(OVERVIEW).await.ok(200);
    let [warning] = &overview["warnings"].as_array().unwrap()[..] else { panic!("{overview}") };
    assert_eq!((&warning["id"], &warning["level"]), (&json!("backup.off"), &json!("warn")));
    assert!(warning["fix"].as_str().unwrap().contains("backup.every_hours"), "{warning}");
    assert_eq!(overview["backup"]["next_at"], Value::Null);
    let candidate = org.person("candidate").await;
    for path in [OVERVIEW, HISTORY] {
        candidate.api.get(path).await.refused(403, "access.denied");
    }
}

#[tokio::test]
async fn metrics_history_survives_a_restart() {
    let mut org = Org::fresh().await;
    let empty = org.admin.api.get(HISTORY).await.ok(200);
    assert_eq!(empty, json!({"step_seconds": 60, "items": []}));
    // A node that has run for some minutes.
    assert_eq!(org.node.terminate(), 0);
    let state = Connection::open(org.node.data_dir().join("state.db")).unwrap();
    let figures = |minute: u32| {
        json!({
            "at": format!("2026-11-18T11:0{minute}:00.000Z"), "leader": 1, "requests": 240,
            "errors": 1, "p50_us": 900, "p99_us": 12_500, "rooms": 3, "sockets": 8,
            "memory_bytes": 90, "disk_free_bytes": 40, "lag": 0,
        })
    };
    for minute in [7, 6] {
        let row = (i64::from(minute) * 60_000, figures(minute).to_string());
        state.execute("INSERT INTO minute (at, figures) VALUES (?1, ?2)", row).unwrap();
    }
    drop(state);
    org.node.restart();
    let kept = org.admin.api.at(org.node.address()).get(HISTORY).await.ok(200);
    let kept = items(&kept);
    assert_eq!(kept.len(), 2);
    assert_eq!(
        kept[0],
        json!({
            "at": "2026-11-18T11:06:00.000Z", "leader": 1, "requests": 240, "errors": 1,
            "p50_ms": 0.9, "p95_ms": null, "p99_ms": 12.5, "fsync_p99_ms": null, "rooms": 3,
            "sockets": 8, "memory_bytes": 90, "disk_free_bytes": 40, "lag": 0,
        })
    );
}

#[tokio::test]
async fn request_id_is_logged_at_every_stage_from_http_to_the_room() {
    let org = with_settings("[log]\nfilter = \"info,greenroom=debug\"\n").await;
    let admin = org.admin.api.clone().with("x-request-id", "follow.me-1");
    let practice = fixtures::practice(&admin, &["Why?"]).await;
    for stage in ["route=\"/api/v1/interviews\"", "a majority has it", "a command was applied"] {
        line(&org.node, &["request_id=\"follow.me-1\"", stage]).await;
    }
    // Socket activity is logged under the connection id that the client received.
    let mut socket = Socket::join(&org.admin.api, &practice, None).await;
    let connection = socket.welcome["connection_id"].as_str().unwrap().to_owned();
    socket.act(json!({"type": "start", "id": "1"})).await;
    let by_id = format!("request_id=\"{connection}\"");
    for stage in ["a majority has it", "a command was applied", "notified a room"] {
        line(&org.node, &[&by_id, stage]).await;
    }
    socket.refused(json!({"type": "start", "id": "2"}), "conflict.state").await;
    line(&org.node, &[&connection, "a room command was refused", "conflict.state"]).await;
    drop(socket);
    let end = line(&org.node, &["a socket closed", &connection]).await;
    assert!(end.contains("reason=\"left\"") && end.contains("request_id="), "{end}");
}

#[tokio::test]
async fn request_with_traceparent_gets_a_traceresponse_header() {
    let org = Org::fresh().await;
    let (trace, caller) = ("4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7");
    let call = org.admin.api.call(Method::GET, "/api/v1/me");
    let reply = call.header("traceparent", &format!("00-{trace}-{caller}-01")).send().await;
    let trace_response = reply.header("traceresponse").to_owned();
    let parts: Vec<&str> = trace_response.split('-').collect();
    let [_, same, span, _] = parts[..] else { panic!("{trace_response}") };
    assert!(same == trace && span != caller, "{trace_response}");
    line(&org.node, &[trace, span, "/api/v1/me"]).await;
    let untraced = org.admin.api.get("/api/v1/me").await;
    assert!(untraced.headers.get("traceresponse").is_none());
}

#[tokio::test]
async fn trace_collector_receives_a_span_for_each_request() {
    let receiver = WebhookReceiver::open().await;
    let collector = receiver.url.split("/in").next().unwrap();
    let org = with_settings(&format!("[telemetry]\notlp_url = \"{collector}\"\n")).await;
    let (trace, caller) = ("4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7");
    let traced = org.admin.api.clone().with("traceparent", &format!("00-{trace}-{caller}-01"));
    traced.with("x-request-id", "traced-1").get("/api/v1/me").await.ok(200);
    let span = until("the span of the request", async || {
        receiver.received().iter().find_map(|(head, body)| {
            assert!(head.starts_with("POST /v1/traces HTTP/1.1"), "{head}");
            let exported: Value = serde_json::from_str(body).unwrap();
            let spans = exported["resourceSpans"][0]["scopeSpans"][0]["spans"].as_array().unwrap();
            spans.iter().find(|span| span.to_string().contains("traced-1")).cloned()
        })
    })
    .await;
    assert_eq!((&span["name"], &span["kind"]), (&json!("GET /api/v1/me"), &json!(2)));
    assert_eq!((&span["traceId"], &span["parentSpanId"]), (&json!(trace), &json!(caller)));
    let time = |name: &str| span[name].as_str().unwrap().parse::<u128>().unwrap();
    assert!(time("startTimeUnixNano") < time("endTimeUnixNano"), "{span}");
}
