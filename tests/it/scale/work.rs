//! A command does no more work in an organisation, a position and a room of ten times the size.
//!
//! The commands of a hiring round are recorded from a node's journal, and applied again to two
//! enlarged copies of its earlier state. `--nocapture` prints the steps and bytes of each.

mod every_command;

use std::path::Path;
use std::sync::atomic::Ordering;

use greenroom_domain::command::{
    AccountCommand, Command, CommandOutcome, Envelope, PrivacyCommand,
};
use greenroom_domain::hiring::intake::IntakeCommand;
use greenroom_domain::id::ReceiptId;
use greenroom_domain::time::Time;
use greenroom_store::query;
use greenroom_store::state::{StateDb, StateEntry, StatePayload, step_count};
use rusqlite::Connection;
use serde_json::{Value, json};

use super::seed::{DEPARTMENT_INTERVIEWS, Team, copy_all, department, organisation};
use crate::org::Org;
use crate::rooms::code_pad::run;

/// The position's candidates, each with an interview, and the events of the open room.
const USUAL_SIZE: usize = 50;

/// Less than one step for each added row, so that any scan fails.
const SLACK_STEPS: u64 = 200;

/// Larger B-trees have another level, and split other pages.
const SLACK_BYTES: u64 = 24 * 4_096;

#[derive(Clone, Copy, Debug)]
struct Work {
    /// Of SQLite's virtual machine, with those of triggers.
    steps: u64,
    /// Read with a cold cache, and written.
    bytes: u64,
}

async fn hiring_round(org: &Org, team: &Team, room: &str) {
    let (admin, manager, api) = (&org.admin.api, &team.manager.api, &team.interviewer.api);
    let at = |rest: &str| format!("{room}/{rest}");
    api.post(&at("start"), json!({})).await.ok(200);
    api.post(&at("messages"), json!({"text": "Hello"})).await.ok(201);
    api.post(&at("questions"), json!({"text": "Sum a list."})).await.ok(201);
    api.put(&at("pad"), json!({"text": "sum(xs)", "base_version": 0})).await.ok(200);
    api.post(&at("pad/runs"), run(1, "3")).await.ok(201);
    let hold = json!({"person_id": team.manager.id, "reason": "A claim"});
    let hold = admin.post("/api/v1/admin/holds", hold).await.ok(201);
    api.put(&at("notebook/general"), json!({"text": "Calm", "base_revision": 0})).await.ok(200);
    admin.delete(&format!("/api/v1/admin/holds/{}", hold["id"].as_str().unwrap())).await.ok(204);
    api.post(&at("finish"), json!({})).await.ok(200);
    team.rate(room).await;
    team.decide(room, "advance").await;

    let candidate = team.candidate().await;
    let interview = team.schedule(&candidate, "first", 72).await;
    api.put("/api/v1/me/time-zone", json!({"time_zone": "Asia/Tokyo"})).await.ok(204);
    api.put(&format!("{interview}/attendance"), json!({"declined": true})).await.ok(200);
    let swap = json!({"leaves": team.interviewer.id, "joins": team.manager.id});
    manager.post(&format!("{interview}/substitutes"), swap).await.ok(200);
    manager.put(&team.path("/owner"), json!({"owner": org.admin.id})).await.ok(200);
    let handover = format!("/api/v1/people/{}/handover", team.manager.id);
    admin.post(&handover, json!({"interviewer": team.interviewer.id})).await.ok(200);
    api.post(&format!("{interview}/cancel"), json!({})).await.ok(200);
    for change in ["/pipeline/skip", "/pipeline/move"] {
        let body = json!({"people": [candidate], "round": "first"});
        manager.post(&team.path(change), body).await.ok(200);
    }
    let account = format!("/api/v1/people/{candidate}");
    admin.patch(&account, json!({"display_name": "Cleo Roux"})).await.ok(200);
    manager.delete(&team.path(&format!("/candidates/{candidate}"))).await.ok(204);
    let account = format!("/api/v1/people/{}", team.interviewer.id);
    admin.patch(&account, json!({"display_name": "Sam Berg"})).await.ok(200);
    let closing = json!({"people": [team.candidate().await], "message": null});
    manager.post(&team.path("/closing"), closing).await.ok(200);
    admin.patch(&account, json!({"disabled": true})).await.ok(200);
}

/// The commands that requests have added to a journal.
fn requested(journal: &Connection) -> Vec<Envelope> {
    let mut select = journal.prepare("SELECT payload FROM entry ORDER BY idx").unwrap();
    let payloads = select.query_map([], |row| row.get::<_, Vec<u8>>(0)).unwrap();
    let envelopes = payloads.filter_map(|payload| {
        let payload = String::from_utf8_lossy(&payload.unwrap()).into_owned();
        let json = serde_json::Deserializer::from_str(&payload[payload.find("{\"v\":")?..]);
        let envelope = json.into_iter::<Value>().next()?.unwrap();
        Some(Envelope::from_json(&envelope.to_string()).unwrap())
    });
    envelopes.filter(|envelope| envelope.by.is_some()).collect()
}

fn enlarged(original: &Path, size: usize, shared: &[&str], room: &str) -> StateDb {
    let path = original.with_extension(size.to_string());
    std::fs::copy(original, &path).unwrap();
    let db = Connection::open(&path).unwrap();
    db.execute_batch("PRAGMA synchronous = off; BEGIN; PRAGMA defer_foreign_keys = on").unwrap();
    copy_all(&db, size / DEPARTMENT_INTERVIEWS - 1, shared);
    super::budgets::add_chat(&db, room, size);
    db.execute_batch("COMMIT").unwrap();
    drop(db);
    let state = StateDb::open(&path).unwrap();
    // This derives the rows of the copies.
    let index = Envelope::own(Time(0), IntakeCommand::ContinueIndexing {}.into());
    apply(&state, &index);
    while state.read(query::accounts::person_index::has_backlog).unwrap() {
        apply(&state, &index);
    }
    assert!(state.read(query::hiring::intake::search::is_complete).unwrap());
    state
}

fn apply(state: &StateDb, envelope: &Envelope) {
    let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(envelope) };
    let outcome = state.apply_entries(&[entry]).unwrap().remove(0).outcome;
    assert!(!matches!(outcome, Some(CommandOutcome::Refused { .. })), "{outcome:?}: {envelope:?}");
}

fn measure(state: &StateDb, envelope: &Envelope) -> Work {
    let bytes = || -> u64 {
        let counters = std::fs::read_to_string("/proc/thread-self/io").unwrap();
        let counts = counters.lines().filter_map(|line| line.split_once("char: "));
        counts.map(|(_, count)| count.parse::<u64>().unwrap()).sum()
    };
    let (steps, before) = (step_count::start(state).unwrap(), bytes());
    apply(state, envelope);
    Work { steps: steps.load(Ordering::Relaxed), bytes: bytes() - before }
}

/// The names of the variants in a command, such as `Room Start`.
fn name(command: &Command) -> String {
    if let Command::Batch(batch) = command {
        return name(&batch.main);
    }
    let text = format!("{command:?}");
    let words = text.split([' ', '(']).filter(|word| word.starts_with(char::is_uppercase));
    words
        .filter(|word| !word.ends_with("Id") && *word != "Hyphenated")
        .take(3)
        .collect::<Vec<_>>()
        .join(" ")
}

#[tokio::test]
async fn the_work_of_a_command_does_not_grow_with_the_data() {
    let org = organisation(&[]).await;
    let team = department(&org).await;
    let candidate = team.candidate().await;
    let room = team.schedule(&candidate, "first", -1).await;
    let folder = tempfile::tempdir().unwrap();
    let original = folder.path().join("state.db");
    let open = |file: &str| Connection::open(org.node.data_dir().join(file)).unwrap();
    open("state.db").execute("VACUUM INTO ?1", [original.to_str()]).unwrap();
    let earlier = requested(&open("journal.db")).len();
    hiring_round(&org, &team, &room).await;
    let mut commands = requested(&open("journal.db")).split_off(earlier);
    assert!(commands.len() >= 18, "{commands:?}");

    let room = room.rsplit('/').next().unwrap();
    let shared = [&org.admin.id, &team.manager.id, &team.interviewer.id, &team.position];
    let shared = shared.map(String::as_str);
    let states = [USUAL_SIZE, 10 * USUAL_SIZE].map(|size| enlarged(&original, size, &shared, room));
    // An erasure clears the journal. This one is of a candidate whose room was not enlarged.
    let other = "SELECT person FROM member WHERE part = 'candidate' ORDER BY person";
    let person: String = open("state.db").query_row(other, [], |row| row.get(0)).unwrap();
    let erase = PrivacyCommand::Erase {
        person: person.parse().unwrap(),
        receipt: ReceiptId(uuid::Uuid::max()),
    }
    .into();
    commands.push(Envelope::own(Time(0), erase));
    drop(org);

    let mut grown = Vec::new();
    for envelope in &commands {
        let [usual, large] = states.each_ref().map(|state| measure(state, envelope));
        let line = format!("{}: {usual:?}, then {large:?}", name(&envelope.command));
        eprintln!("{line}");
        assert!(usual.steps > 0 && usual.bytes > 0, "{line}");
        // These pass once over the position's candidates or appointments.
        let steps_each = match name(&envelope.command).as_str() {
            "Position AddCandidates" => 3,
            "Position Close" | "Staffing SetOwner" => 6,
            // One candidate in ten has an upcoming interview, which needs a task.
            _ if matches!(
                envelope.command,
                Command::Account(AccountCommand::Update { disabled: Some(_), .. })
            ) =>
            {
                60
            }
            _ => 0,
        };
        let counted = steps_each * 10 * USUAL_SIZE as u64;
        if large.steps > usual.steps + counted + SLACK_STEPS
            || large.bytes > usual.bytes * 3 / 2 + SLACK_BYTES
        {
            grown.push(line);
        }
    }
    assert!(grown.is_empty(), "{grown:#?}");
}
