//! Files that are made to exhaust a parser cost the node neither its life nor its memory.

use futures_util::future::join_all;
use serde_json::{Value, json};

use super::form;
use crate::api::text;
use crate::fixtures;
use crate::node::Node;
use crate::org::{Org, shared};
use crate::speech::transcript_import;

/// What the node's peak memory may grow by. Parsing one of these files takes several times that.
const GROWTH_KIB_MAX: u64 = 100 << 10;

#[tokio::test]
async fn deeply_nested_files_are_refused_with_their_cause() {
    let org = Org::fresh().await;
    let key = format!("{}a", "a.".repeat(70));
    let toml = format!("{}1{}", format!("{key} = {{").repeat(70) + "a = ", "}".repeat(70));
    let author = org.person("interviewer").await.api;
    let texts = [
        ("toml", toml.clone()),
        ("toml", format!("a = {}", "[".repeat(100_000))),
        ("yaml", format!("a: {}", "[".repeat(100_000))),
        ("yaml", format!("a:\n{}x", "- ".repeat(100_000))),
    ];
    for (format, text) in texts {
        let read = author.post("/api/v1/kits/read", json!({"text": text, "format": format})).await;
        let read = read.ok(200);
        assert!(read["kit"].is_null() && read["wrong"][0]["detail"].is_string(), "{read}");
    }
    let calibration = json!({"version": "deep", "toml": toml});
    let refused = org.admin.api.post("/api/v1/calibrations", calibration).await;
    assert!(refused.refused(400, "input.invalid").to_string().contains("nested"));
}

#[tokio::test]
async fn a_body_with_countless_errors_gets_the_first_thousand() {
    let question = json!({"id": "a", "text": "A", "competency": "a", "probes": vec![""; 300_000]});
    let kit =
        json!({"id": "a", "title": "A", "role": "A", "competencies": [], "questions": [question]});
    let author = shared().await.person("interviewer").await.api;
    let refusal = author.post("/api/v1/kits", kit).await.refused(400, "input.invalid");
    assert_eq!(refusal["errors"].as_array().unwrap().len(), 1_000);
    assert!(text(&refusal["detail"]).ends_with("and more; fix these first"));
}

#[tokio::test]
async fn oversized_lists_and_transcripts_are_refused_without_filling_the_node() {
    let org = Org::fresh().await;
    let list: String = (0..1_000_000).map(|n| format!("{n:x}@b.c\n")).collect();
    let cues = format!("WEBVTT\n\n{}", "00:01.000 --> 00:02.000\na\n\n".repeat(190_000));
    let mut managers = Vec::new();
    for _ in 0..3 {
        managers.push(org.person("manager").await.api);
    }
    let live = managers[0].post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let before = org.node.peak_kib();
    let file = ("list.csv", list.as_bytes());
    let sent = managers.iter().map(|api| form(api, "/api/v1/lists/read", file, Value::Null).send());
    for reply in join_all(sent).await {
        assert!(reply.refused(422, "input.unreadable").to_string().contains("5000"));
    }
    let path = fixtures::path(&live, "/transcript");
    let reply = transcript_import::form(&managers[0], &path, cues.as_bytes(), &json!({})).send();
    reply.await.refused(413, "input.too_large");
    assert!(org.node.peak_kib() < before + GROWTH_KIB_MAX, "{}", org.node.peak_kib() - before);
}

#[tokio::test]
async fn a_very_wide_list_is_imported_in_bounded_memory() {
    // With an arena for each thread, the peak depends on which threads happen to do the work.
    let mut node = Node::on(|_| {});
    node.set_wrapper(&["env", "MALLOC_ARENA_MAX=1"]);
    node.restart();
    let org = Org::on(node).await;

    let header: String = (0..290).map(|n| format!(",Field {n}")).collect();
    let rows: String = (0..1_500).map(|n| format!("p{n}@wide.org{}\n", ",x".repeat(290))).collect();
    let created = org.admin.api.post("/api/v1/positions", json!({"title": "Porter"})).await.ok(201);
    let (path, before) =
        (format!("/api/v1/positions/{}", text(&created["id"])), org.node.peak_kib());
    let file = format!("Email{header}\n{rows}");
    let candidates = format!("{path}/candidates");
    let import = form(&org.admin.api, &candidates, ("wide.csv", file.as_bytes()), Value::Null);
    let imported = import.send().await.ok(200);
    assert_eq!(imported["added"], 1_500);
    let growth = org.node.peak_kib() - before;
    assert!(growth < GROWTH_KIB_MAX / 2, "{growth}");
    // On an overloaded machine the request runs out of time, and must say where it stopped.
    let warnings = imported["warnings"].to_string();
    let is_first_missing = |n: &usize| warnings.contains(&format!("details from p{n}@wide.org on"));
    let stored = (1..1_500).find(is_first_missing).unwrap_or(1_500);
    let last = format!("/api/v1/people?q=p{}@wide.org", stored - 1);
    let last = org.admin.api.get(&last).await.ok(200);
    let page = format!("/api/v1/candidates/{}", text(&last["items"][0]["id"]));
    assert!(org.admin.api.get(&page).await.text().contains("Field 289"));
}
