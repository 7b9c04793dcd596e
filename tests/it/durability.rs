//! Crash tests: every acknowledged write is stored once and in order, however often the node dies.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use crate::api::text;
use crate::fixtures;
use crate::node::run;
use crate::org::Org;
use crate::socket::Socket;

/// The number of crashes in one test.
const ROUNDS: usize = 20;

/// The number of frames in a burst. The node dies somewhere within it.
const FRAMES: usize = 40;

/// A small seeded pseudo-random number generator.
pub(crate) struct Rng(u64);

impl Rng {
    /// Has a fixed seed, which the nightly run varies with `TEST_SEED`.
    pub(crate) fn new() -> Rng {
        let seed: u64 = std::env::var("TEST_SEED").map_or(0, |seed| seed.parse().unwrap());
        Rng::seeded(seed + 1)
    }

    /// Spreads the bits, so that small seeds start differently.
    pub(crate) fn seeded(seed: u64) -> Rng {
        Rng(seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) | 1)
    }

    /// A number below `n`.
    pub(crate) fn below(&mut self, n: u64) -> u64 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        self.0 % n
    }
}

/// What a client knows across the crashes.
#[derive(Default)]
struct ClientState {
    /// Acknowledged ids with their acknowledgements.
    acked: BTreeMap<String, Value>,
    /// Everything that was ever sent.
    sent: BTreeSet<String>,
    /// The events received so far.
    seen: Vec<Value>,
}

/// One run between crashes. Resends unacknowledged frames, sends new ones, waits for `acks`
/// acknowledgements and leaves the rest in flight.
async fn run_until_crash(
    org: &Org,
    practice: &Value,
    memory: &mut ClientState,
    round: usize,
    acks: u64,
) {
    let after = memory.seen.len() as u64;
    let mut socket = Socket::join(&org.admin.api, practice, Some(after)).await;
    let open: Vec<String> =
        memory.sent.iter().filter(|id| !memory.acked.contains_key(*id)).cloned().collect();
    let answer = format!("answer {round}");
    let fresh = (0..FRAMES).map(|n| format!("say {round} {n}")).chain([answer]);
    let ids: Vec<String> = open.into_iter().chain(fresh).take(95).collect();
    memory.sent.extend(ids.iter().cloned());
    let frame = |id: &String| match id.strip_prefix("answer ") {
        Some(n) => json!({"type": "answer", "id": id, "text": format!("{id} is mine."),
            "question_id": fixtures::question(practice, n.parse().unwrap())}),
        None => json!({"type": "say", "id": id, "text": id}),
    };
    socket.send_all(ids.iter().map(frame)).await;
    for _ in 0..acks {
        let ack = socket
            .find("an ack".to_owned(), |f| f["type"] == "ack" || f["type"] == "refused")
            .await;
        // An answer is refused if a crash lost its question, and is resent later.
        if ack["type"] == "ack" {
            memory.acked.insert(text(&ack["id"]), ack);
        }
    }
    let events = &socket.events;
    if let Some(first) = events.first() {
        assert_eq!(first["seq"], after + 1, "the resume begins where the last one ended");
    }
    memory.seen.extend(events.iter().cloned());
}

#[tokio::test]
async fn twenty_crashes_lose_and_duplicate_no_acknowledged_write() {
    let mut rng = Rng::new();
    let mut org = Org::start().await;
    let questions: Vec<String> = (0..ROUNDS).map(|n| format!("Question {n}?")).collect();
    let questions: Vec<&str> = questions.iter().map(String::as_str).collect();
    let practice = fixtures::practice(&org.admin.api, &questions).await;
    org.admin.api.post(&fixtures::path(&practice, "/start"), json!({})).await.ok(200);
    let mut memory = ClientState::default();
    for round in 0..ROUNDS {
        let acks = rng.below(FRAMES as u64);
        run_until_crash(&org, &practice, &mut memory, round, acks).await;
        org.crash();
    }
    assert!(memory.acked.len() > ROUNDS, "{} acknowledgements", memory.acked.len());
    let events = fixtures::events(&org.admin.api, &practice).await;
    for (seen, kept) in memory.seen.iter().zip(&events) {
        assert_eq!((&seen["seq"], &seen["data"]), (&kept["seq"], &kept["data"]));
    }
    let mut seq_by_id = BTreeMap::new();
    for event in &events {
        let words = event["data"]["text"].as_str().unwrap_or_default();
        let id = words.trim_end_matches(" is mine.").to_owned();
        if event["kind"] != "question.asked" && seq_by_id.insert(id, &event["seq"]).is_some() {
            assert!(words.is_empty(), "twice: {event}");
        }
    }
    for (id, ack) in &memory.acked {
        assert_eq!(seq_by_id.get(id), Some(&&ack["seq"]), "{id} was acknowledged");
    }
    // Each resent frame gets its original acknowledgement.
    let mut socket = Socket::join(&org.admin.api, &practice, None).await;
    for (id, ack) in memory.acked.iter().filter(|(id, _)| id.starts_with("say")).take(50) {
        assert_eq!(&socket.act(json!({"type": "say", "id": id, "text": id})).await, ack);
    }
    assert_eq!(fixtures::events(&org.admin.api, &practice).await.len(), events.len());
}

/// Copies the state's files to another folder.
fn copy_state(from: &Path, to: &Path) {
    for name in ["state.db", "state.db-wal", "state.db-shm"] {
        let _ = std::fs::remove_file(to.join(name));
        if from.join(name).exists() {
            std::fs::copy(from.join(name), to.join(name)).unwrap();
        }
    }
}

#[tokio::test]
async fn a_state_that_fell_behind_catches_up_from_the_journal() {
    let mut org = Org::start().await;
    let practice = fixtures::started(&org.admin.api).await;
    org.node.kill();
    let aside = tempfile::tempdir().unwrap();
    copy_state(&org.node.data_dir(), aside.path());
    org.node.restart();
    let api = org.admin.api.at(org.node.address());
    fixtures::answer(&api, &practice, 0, fixtures::ANSWER).await;
    let finished = api.post(&fixtures::path(&practice, "/finish"), json!({})).await.ok(200);
    let before = fixtures::events(&api, &finished).await;
    org.node.kill();
    // Simulate a power cut, which loses unsynced writes.
    copy_state(aside.path(), &org.node.data_dir());
    org.crash();
    let after = fixtures::events(&org.admin.api, &practice).await;
    assert!(after.len() >= before.len());
    assert_eq!(after[..before.len()], before);
}

#[tokio::test]
async fn second_node_on_the_same_data_directory_is_refused() {
    let mut org = Org::start().await;
    let output = run(org.node.command().args(["serve", "--listen", "127.0.0.1:0"]), b"");
    assert_eq!(output.status.code(), Some(1));
    let words = String::from_utf8(output.stderr).unwrap();
    assert!(words.contains("another greenroom is running on"), "{words}");
    assert!(words.contains("--data-dir"), "it says what to do: {words}");
    assert!(output.stdout.is_empty());
    // The first node is unaffected, and the directory lock is released when it dies.
    fixtures::practice(&org.admin.api, &[]).await;
    org.crash();
    fixtures::practice(&org.admin.api, &[]).await;
    let address = org.node.address().to_string();
    let dir = tempfile::tempdir().unwrap();
    let mut second: Command = crate::node::greenroom();
    second.arg("--data-dir").arg(dir.path()).args(["serve", "--listen", &address]);
    let output = run(&mut second, b"");
    assert_eq!(output.status.code(), Some(1), "the address is taken");
    assert!(String::from_utf8_lossy(&output.stderr).contains("cannot listen on"));
}

#[tokio::test]
async fn foreign_data_directory_is_rejected_with_a_reason() {
    let mut org = Org::start().await;
    assert_eq!(org.node.terminate(), 0);
    let journal = rusqlite::Connection::open(org.node.data_dir().join("journal.db")).unwrap();
    journal.execute("INSERT INTO migration VALUES (99, '0099_later', 'x')", []).unwrap();
    drop(journal);
    let output = run(org.node.command().args(["serve", "--listen", "127.0.0.1:0"]), b"");
    assert_eq!(output.status.code(), Some(4));
    let words = String::from_utf8(output.stderr).unwrap();
    assert!(words.contains("newer Greenroom"), "{words}");
}
