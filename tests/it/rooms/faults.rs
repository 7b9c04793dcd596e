//! A stalled, silent or misbehaving client must not harm its room or the node.

use std::time::Duration;

use futures_util::future::join;
use serde_json::{Value, json};

use super::{bare, say};
use crate::deadline::until;
use crate::fixtures;
use crate::org::{Org, Person, shared};
use crate::socket::Socket;

/// Longer than the idle timeout. Only a failing test waits this long.
const SILENCE: Duration = Duration::from_secs(100);

/// A started live interview with an owner, a candidate and an observer.
async fn panel(org: &Org) -> (Person, Person, Person, Value) {
    let owner = org.person("interviewer").await;
    let live = owner.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let mut others = Vec::new();
    for part in ["candidate", "observer"] {
        let person = org.person("candidate").await;
        let body = json!({"person_id": person.id, "part": part});
        owner.api.post(&fixtures::path(&live, "/members"), body).await.ok(201);
        others.push(person);
    }
    owner.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);
    let [candidate, observer] = others.try_into().ok().unwrap();
    (owner, candidate, observer, live)
}

/// A room that waited for its slowest socket would freeze for all members.
#[tokio::test]
async fn stalled_reader_blocks_no_other_member_and_loses_no_events() {
    let org = Org::start().await;
    let (owner, candidate, observer, live) = panel(&org).await;
    let mut stalled = Socket::join_with_small_buffer(&observer.api, &live, Some(0)).await;
    let mut speaks = Socket::join(&owner.api, &live, None).await;
    let mut listener = Socket::join(&candidate.api, &live, None).await;
    let text = "word ".repeat(6_000);
    // Send about 7 MB while one member does not read. Its queue may hold a tenth of that
    // (`room/send_queue/tests.rs` tests the bound).
    for n in 0..120 {
        speaks.send(json!({"type": "partial", "text": text})).await;
        speaks.act(say(&format!("s{n}"), &text)).await;
        listener.wait_event("transcript.final").await;
    }
    let head = listener.events.last().unwrap()["seq"].as_u64().unwrap();
    // It resumes reading and gets every event in order, on this connection or the next.
    let mut seen = 0;
    while seen < head {
        if stalled.try_wait_seq(head).await {
            seen = head;
        } else {
            let last = stalled.events.last().map_or(0, |event| event["seq"].as_u64().unwrap());
            let mut back = Socket::join(&observer.api, &live, Some(last)).await;
            back.events = std::mem::take(&mut stalled.events);
            stalled = back;
        }
    }
    assert_eq!(stalled.events.len() as u64, head);
}

/// A candidate may think for minutes, so only unanswered pings end a connection.
#[tokio::test]
async fn idle_candidate_stays_connected_and_a_dead_connection_is_dropped() {
    let org = shared().await;
    let (owner, candidate, observer, live) = panel(org).await;
    let mut watches = Socket::join(&owner.api, &live, None).await;
    let mut silent = Socket::join(&candidate.api, &live, None).await;
    let mut dead = Socket::join(&observer.api, &live, None).await;
    let here = |frame: &Value, person: &Person| {
        let people = frame["people"].as_array().unwrap();
        people.iter().any(|p| p["person_id"] == person.id.as_str())
    };
    let all = |frame: &Value| {
        frame["type"] == "presence" && frame["people"].as_array().unwrap().len() == 3
    };
    watches.find("all three".to_owned(), all).await;
    // Discard the earlier frames.
    watches.settle().await;
    // The candidate sends nothing but answers pings, like any browser. The observer does not even
    // answer pings.
    let watching = async {
        loop {
            let presence = watches.wait_long("presence", SILENCE).await;
            assert!(here(&presence, &candidate), "the silent one stays: {presence}");
            if !here(&presence, &observer) {
                break;
            }
        }
    };
    let listening = silent.listen_until(watching);
    tokio::time::timeout(SILENCE, listening).await.expect("the dead one to be noticed");
    silent.act(say("still", "I was thinking.")).await;
    // It now answers old pings, which may fail before it reads the close frame.
    assert!(matches!(dead.over().await, Some(1005 | 1006)));
}

/// A socket that stays open but is no longer served looks connected to its client.
#[tokio::test]
async fn neither_a_finish_nor_an_oversized_frame_leaves_a_zombie_socket() {
    let org = Org::start().await;
    let (owner, candidate, observer, live) = panel(&org).await;
    let sockets = async || {
        let metrics = org.node.api().get("/metrics").await;
        let line =
            metrics.text().lines().find(|l| l.starts_with("greenroom_sockets ")).map(str::to_owned);
        line.and_then(|line| line.rsplit(' ').next()?.parse::<f64>().ok())
    };
    let mut owns = Socket::join(&owner.api, &live, None).await;
    let mut sends = Socket::join(&candidate.api, &live, None).await;
    let mut reads = Socket::join(&observer.api, &live, None).await;
    assert_eq!(sockets().await, Some(3.0));
    sends.send(say("big", &"x".repeat(70_000))).await;
    sends.ends(None, 1009).await;
    until("the oversized one to be gone", async || (sockets().await? == 2.0).then_some(())).await;
    owns.act(bare("finish", "f")).await;
    join(owns.ends(Some("room_finished"), 1000), reads.ends(Some("room_finished"), 1000)).await;
    until("all to be gone", async || (sockets().await? == 0.0).then_some(())).await;
}

/// JSON can escape a lone surrogate, which is not valid UTF-8 and must never be stored.
#[tokio::test]
async fn a_lone_surrogate_is_refused_and_spoils_nothing() {
    let mut org = Org::start().await;
    let person = org.person("candidate").await;
    let other = org.person("candidate").await;
    for (path, body) in [
        ("/api/v1/interviews", r#"{"kind": "practice", "role": "\ud800"}"#),
        ("/api/v1/interviews", r#"{"kind": "practice", "questions": ["\udfff?"]}"#),
    ] {
        let call = person.api.call(axum::http::Method::POST, path);
        let reply = call.text("application/json", body).send().await;
        assert_eq!(reply.status, 400, "{}", reply.text());
    }
    let call = person.api.call(axum::http::Method::PUT, "/api/v1/me/context");
    let reply = call.text("application/json", r#"{"target_role": "\ud800"}"#).send().await;
    assert_eq!(reply.status, 400, "{}", reply.text());
    let practice = fixtures::started(&person.api).await;
    let mut socket = Socket::join(&person.api, &practice, None).await;
    let bad = r#"{"type":"say","id":"s","text":"\ud800"}"#;
    socket.send_message(tokio_tungstenite::tungstenite::Message::text(bad)).await;
    assert_eq!(socket.wait("refused").await["code"], "frame.bad");
    socket.act(say("on", "We go on.")).await;
    fixtures::reported(&other.api).await;
    org.crash();
    fixtures::reported(&other.api.at(org.node.address())).await;
}
