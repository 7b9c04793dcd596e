//! The same comparison for the example of every command, so that a new one cannot grow unseen.
//!
//! The examples get the ids of a real position, interview and candidate. One that is still refused
//! is measured only up to its refusal. `--nocapture` prints each.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;

use greenroom_domain::command::{Command, CommandOutcome, Envelope};
use greenroom_store::state::{StateDb, StateEntry, StatePayload, step_count};
use rusqlite::Connection;
use serde_json::{Value, json};

use super::{SLACK_STEPS, USUAL_SIZE, enlarged};
use crate::scale::seed::{department, in_hours, organisation};

/// The commands that are not run, because they change what all others would meet.
const NOT_RUN: [&str; 5] = [
    "cluster.initialize",
    "cluster.reinitialize",
    "cluster.upgrade",
    "cluster.downgrade",
    "cluster.rewind_clock",
];

/// The commands whose work grows, and why.
const GROWS: &[(&str, &str)] = &[
    ("attendance.set_missed", "it passes once over the events of its own room"),
    ("room.undo_start", "it passes once over the events of its own room"),
    ("key.rotate_all", "it ends every link and session at once, after a restore or a leak"),
    ("list_import.queue", "it counts the position's candidates"),
    ("position.add_candidates", "it counts the position's candidates"),
];

/// The newest example of each command, by its name.
fn examples() -> BTreeMap<String, Value> {
    let path = format!("{}/tests/golden/commands.json", env!("CARGO_WORKSPACE_DIR"));
    let stored: Vec<Value> = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();

    let mut newest: BTreeMap<String, Value> = BTreeMap::new();
    for example in stored {
        let command = Envelope::from_json(&example.to_string()).unwrap().command;
        let in_code = Command::serialize(&command, serde_json::value::Serializer).unwrap();
        let tags = ["/do", "/step", "/act/act", "/card/step", "/change/step"];
        let name: Vec<&str> =
            tags.iter().filter_map(|tag| in_code.pointer(tag)?.as_str()).collect();
        newest.insert(name.join("."), example);
    }

    newest.retain(|name, _| !NOT_RUN.contains(&name.as_str()));
    newest
}

/// Replaces the ids in the fields with these names.
fn use_ids(value: &mut Value, ids: &[(&str, &str)]) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| use_ids(item, ids)),
        Value::Object(fields) => {
            for (name, field) in fields {
                match ids.iter().find(|(known, _)| *known == name.as_str()) {
                    Some((_, id)) if field.is_string() => *field = json!(id),
                    Some((_, id)) if field[0].is_string() => *field = json!([id]),
                    _ => use_ids(field, ids),
                }
            }
        }
        _ => {}
    }
}

/// The steps of a command in a copy of this state, and whether it took effect.
fn measure(state: &Path, envelope: &Envelope) -> (u64, bool) {
    let folder = tempfile::tempdir().unwrap();
    let copy = folder.path().join("state.db");
    std::fs::copy(state, &copy).unwrap();
    let state = StateDb::open(&copy).unwrap();

    let steps = step_count::start(&state).unwrap();
    let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(envelope) };
    let outcome = state.apply_entries(&[entry]).map(|mut all| all.remove(0).outcome);
    let is_applied = outcome.is_ok_and(|it| !matches!(it, Some(CommandOutcome::Refused { .. })));
    (steps.load(Ordering::Relaxed), is_applied)
}

/// An enlarged state as one file, with nothing left to index.
fn prepared(original: &Path, size: usize, shared: &[&str], room: &str) -> PathBuf {
    let _open = enlarged(original, size, shared, room);
    let path = original.with_extension(format!("{size}.prepared"));
    let db = Connection::open(original.with_extension(size.to_string())).unwrap();
    db.execute("VACUUM INTO ?1", [path.to_str()]).unwrap();
    path
}

#[tokio::test]
async fn only_the_listed_commands_grow_with_the_data() {
    let org = organisation(&[]).await;
    let team = department(&org).await;
    let candidate = team.candidate().await;
    let room = team.schedule(&candidate, "first", -1).await;
    team.interviewer.api.post(&format!("{room}/start"), json!({})).await.ok(200);
    let room = room.rsplit('/').next().unwrap();

    let folder = tempfile::tempdir().unwrap();
    let original = folder.path().join("state.db");
    let state = Connection::open(org.node.data_dir().join("state.db")).unwrap();
    state.execute("VACUUM INTO ?1", [original.to_str()]).unwrap();
    let admin = org.admin.id.clone();
    drop((state, org));
    let shared = [&admin, &team.manager.id, &team.interviewer.id, &team.position];
    let shared = shared.map(String::as_str);
    let states = [USUAL_SIZE, 10 * USUAL_SIZE].map(|size| prepared(&original, size, &shared, room));

    let ids: [(&str, &str); 5] = [
        ("position", &team.position),
        ("interview", room),
        ("person", &candidate),
        ("people", &candidate),
        ("by", &admin),
    ];
    let (mut grown, mut applied) = (Vec::new(), 0);
    for (name, mut example) in examples() {
        use_ids(&mut example, &ids);
        example["at"] = json!(in_hours(0));
        example["by"] = json!(if name.starts_with("room") { &team.interviewer.id } else { &admin });
        let mut envelope = Envelope::from_json(&example.to_string()).unwrap();
        envelope.once = None;

        let [(usual, is_applied), (large, _)] =
            states.each_ref().map(|state| measure(state, &envelope));

        let line = format!("{name}: {usual} steps, then {large}; applied: {is_applied}");
        eprintln!("{line}");
        applied += usize::from(is_applied);
        if large > usual + usual / 10 + SLACK_STEPS && GROWS.iter().all(|(it, _)| *it != name) {
            grown.push(line);
        }
    }
    assert!(grown.is_empty(), "{grown:#?}");
    assert!(applied > 150, "only {applied} examples took effect");
}
