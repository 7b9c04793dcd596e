//! The code pad, over its routes and over the room's socket.

pub(crate) mod by_question;

use serde_json::{Value, json};

use crate::api::items;
use crate::fixtures::{self, path};
use crate::org::{Org, Person, shared};
use crate::socket::Socket;

/// A live interview that has not started.
pub(crate) struct Panel {
    pub(crate) live: Value,
    pub(crate) owner: Person,
    pub(crate) candidate: Person,
    pub(crate) observer: Person,
}

impl Panel {
    pub(crate) async fn new(org: &Org) -> Panel {
        let owner = org.person("interviewer").await;
        let (candidate, observer) = (org.person("candidate").await, org.person("observer").await);
        let body = json!({"kind": "live", "questions": ["Sum a list.", "Sort it."]});
        let live = owner.api.post("/api/v1/interviews", body).await.ok(201);
        for (person, part) in [(&candidate, "candidate"), (&observer, "observer")] {
            let body = json!({"person_id": person.id, "part": part});
            owner.api.post(&path(&live, "/members"), body).await.ok(201);
        }
        Panel { live, owner, candidate, observer }
    }

    /// The owner asks the n-th planned question.
    pub(crate) async fn ask(&self, n: usize) {
        let body = json!({"text": self.live["questions"][n]["text"]});
        self.owner.api.post(&path(&self.live, "/questions"), body).await.ok(201);
    }

    /// The owner posts to a route that needs no body.
    pub(crate) async fn step(&self, rest: &str) {
        let reply = self.owner.api.post(&path(&self.live, rest), json!({})).await;
        assert!(reply.status < 300, "{}", reply.text());
    }
}

/// An `edit` frame with one change.
pub(crate) fn edit(id: &str, base_version: u64, (from, to, text): (usize, usize, &str)) -> Value {
    json!({"type": "edit", "id": id, "base_version": base_version, "changes": [[from, to, text]]})
}

/// The body that records a run.
pub(crate) fn run(version: u64, output: &str) -> Value {
    json!({"version": version, "language": "python", "status": "ok", "output": output,
        "duration_ms": 12})
}

#[tokio::test]
async fn members_replace_the_pad_at_its_version_and_it_outlasts_the_interview() {
    let panel = Panel::new(shared().await).await;
    let (pad, candidate) = (path(&panel.live, "/pad"), &panel.candidate.api);
    let empty = panel.observer.api.get(&pad).await.ok(200);
    assert_eq!((&empty["text"], &empty["version"]), (&json!(""), &json!(0)));
    let code = "\tif x:\r\n    print('\u{1f35e}')  \n";
    let body = json!({"text": code, "base_version": 0, "language": "sql"});
    panel.observer.api.put(&pad, body.clone()).await.refused(403, "access.denied");
    let saved = candidate.put(&pad, body.clone()).await.ok(200);
    assert_eq!((&saved["text"], &saved["language"]), (&json!(code), &json!("sql")));
    panel.owner.api.put(&pad, body).await.refused(409, "conflict.state");
    let long = json!({"text": "x".repeat(65_537), "base_version": 1});
    candidate.put(&pad, long).await.refused(413, "input.too_large");
    assert_eq!(panel.owner.api.get(&pad).await.ok(200), saved);
    let full = json!({"text": "\u{1}".repeat(65_536), "base_version": 1});
    let saved = candidate.put(&pad, full).await.ok(200);

    panel.step("/start").await;
    panel.step("/finish").await;
    candidate.put(&pad, json!({"text": "", "base_version": 2})).await.refused(409, "room.closed");
    assert_eq!(panel.owner.api.get(&pad).await.ok(200), saved);
}

#[tokio::test]
async fn edits_and_cursors_reach_the_others_and_a_resend_applies_once() {
    let panel = Panel::new(shared().await).await;
    let mut typist = Socket::join(&panel.candidate.api, &panel.live, None).await;
    let mut watcher = Socket::join(&panel.observer.api, &panel.live, None).await;
    let first = edit("a", 0, (0, 0, "a\u{1f35e}b"));
    assert_eq!(typist.act(first.clone()).await["version"], 1);
    let relayed = watcher.wait("pad_edit").await;
    assert_eq!(relayed["changes"], first["changes"]);
    assert_eq!(relayed["by"], panel.candidate.id);
    assert_eq!(typist.act(first).await["version"], 1);
    typist.refused(edit("b", 0, (0, 0, "late")), "conflict.state").await;
    typist.refused(edit("c", 1, (2, 2, "split")), "input.invalid").await;
    typist.refused(edit("d", 1, (4, 5, "beyond")), "input.invalid").await;
    watcher.refused(edit("e", 1, (0, 0, "x")), "access.denied").await;
    typist.act(edit("f", 1, (3, 4, "c"))).await;
    typist.send(json!({"type": "cursor", "version": 2, "anchor": 0, "head": 3})).await;
    assert_eq!(watcher.wait("cursor").await["head"], 3);

    let mut late = Socket::join(&panel.owner.api, &panel.live, None).await;
    assert_eq!(late.wait("pad_version").await["version"], 2);
    let pad = panel.owner.api.get(&path(&panel.live, "/pad")).await.ok(200);
    assert_eq!(pad["text"], "a\u{1f35e}c");
    let page = panel.owner.api.get(&path(&panel.live, "/pad/edits?limit=1")).await.ok(200);
    assert_eq!((&page["items"][0]["id"], &page["next"]), (&json!("a"), &json!(1)));
    let page = panel.owner.api.get(&path(&panel.live, "/pad/edits?after=1")).await.ok(200);
    assert_eq!((&page["items"][0]["id"], &page["next"]), (&json!("f"), &Value::Null));
}

#[tokio::test]
async fn each_question_keeps_its_final_code_and_runs_are_recorded() {
    let panel = Panel::new(shared().await).await;
    let (live, candidate) = (&panel.live, &panel.candidate.api);
    panel.step("/start").await;
    let mut socket = Socket::join(candidate, live, None).await;
    for (n, (old, code)) in [(0, "sum(xs)"), (7, "sorted(xs)")].into_iter().enumerate() {
        let mut open = edit(code, n as u64, (0, old, code));
        open["question_id"] = json!(fixtures::question(live, n));
        socket.refused(open.clone(), "not_found").await;
        panel.ask(n).await;
        socket.act(open).await;
    }
    let solutions = items(&panel.owner.api.get(&path(live, "/pad/solutions")).await.ok(200));
    let texts: Vec<&Value> = solutions.iter().map(|one| &one["text"]).collect();
    assert_eq!(texts, ["sum(xs)", "sorted(xs)"]);

    let runs = path(live, "/pad/runs");
    panel.observer.api.post(&runs, run(2, "")).await.refused(403, "access.denied");
    assert_eq!(candidate.post(&runs, run(3, "")).await.wrong_fields("input.invalid"), ["version"]);
    candidate.post(&runs, run(2, &"\u{20ac}".repeat(5_000))).await.ok(201);
    assert_eq!(socket.wait_event("code.ran").await["data"]["truncated"], true);
    let listed = items(&panel.observer.api.get(&runs).await.ok(200));
    assert_eq!(listed[0]["output"], "\u{20ac}".repeat(8_192 / 3));
}

#[tokio::test]
async fn a_run_counts_for_the_final_code_only_while_that_is_the_code_that_ran() {
    let panel = Panel::new(shared().await).await;
    panel.step("/start").await;
    let (pad, api) = (path(&panel.live, "/pad"), &panel.candidate.api);
    api.put(&pad, json!({"text": "print(1)", "base_version": 0})).await.ok(200);
    let ran = api.post(&path(&panel.live, "/pad/runs"), run(1, "1")).await.ok(201);

    let steps = [
        (1, "print(2)", json!([])),
        (2, "print(1)\n", json!([ran["seq"]])),
        (3, "print(3)", json!([])),
    ];
    for (version, text, expected) in steps {
        api.put(&pad, json!({"text": text, "base_version": version})).await.ok(200);
        let code = api.get(&path(&panel.live, "/pad/questions")).await.ok(200);
        assert_eq!(code["items"][0]["run_seqs"], expected, "{text}");
    }
}
