//! The same comparison for the example of every command, so that a new one cannot grow unseen.
//!
//! The examples get the ids of a real position, interview and candidate. `examples.toml` says what
//! else each needs to take effect, or why it does not. `--nocapture` prints each.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::atomic::Ordering;

use greenroom_domain::command::{Command, CommandOutcome, Envelope};
use greenroom_store::state::{StateDb, StateEntry, StatePayload, step_count};
use rusqlite::Connection;
use serde::Deserialize;
use serde_json::{Value, json};

use super::{SLACK_STEPS, USUAL_SIZE, enlarged};
use crate::scale::seed::{department, in_hours, organisation};

/// Relative to the package, in which tests run.
const RECIPES: &str = "../../tests/it/scale/work/examples.toml";

/// The start of every id in the examples. In a recipe, `$0a71` stands for the one that ends in `0a71`.
const EXAMPLE_ID: &str = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0";

/// What `examples.toml` says about one command.
#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Recipe {
    /// The command whose example it uses, if it is a variation of one.
    like: Option<String>,
    /// The commands that run first, each after its own.
    after: Vec<String>,
    /// SQL for the rows that it needs, if no example creates them.
    sql: Option<String>,
    /// Who sends it, if not the admin or, in a room, the interviewer: a person, or `server`.
    by: Option<String>,
    /// When it is sent, if not now.
    at: Option<String>,
    /// Fields of the stored example to replace, by JSON pointer. The string `null` stands for null.
    set: BTreeMap<String, Value>,
    /// Why it is not measured.
    unmeasured: Option<String>,
    /// Why its work grows.
    grows: Option<String>,
}

/// Builds the commands from their examples and recipes.
struct Commands {
    examples: BTreeMap<String, Value>,
    recipes: BTreeMap<String, Recipe>,
    /// What `$name` stands for in a recipe.
    values: BTreeMap<&'static str, String>,
}

impl Commands {
    fn recipe(&self, name: &str) -> Recipe {
        self.recipes.get(name).cloned().unwrap_or_default()
    }

    /// Replaces each `$name` in a text.
    fn with_values(&self, text: &str) -> String {
        let mut text = text.replace("$0", EXAMPLE_ID);
        for (variable, value) in &self.values {
            text = text.replace(&format!("${variable}"), value);
        }
        text
    }

    fn envelope(&self, name: &str) -> Result<Envelope, String> {
        let Recipe { like, by, at, set, .. } = self.recipe(name);
        let mut example = self.examples[like.as_deref().unwrap_or(name)].clone();
        let ids = [
            ("position", "$position"),
            ("interview", "$room"),
            ("person", "$candidate"),
            ("people", "$candidate"),
            ("by", "$admin"),
            ("group", "$0a71"),
            ("assignment", "$0a72"),
        ];
        use_ids(&mut example, &ids);
        let sender = if name.starts_with("room") { "$interviewer" } else { "$admin" };
        let sender = by.as_deref().unwrap_or(sender);
        example["by"] = json!((sender != "server").then_some(sender));
        example["at"] = json!(at.as_deref().unwrap_or("$now"));
        for (pointer, value) in set {
            let (parent, field) = pointer.rsplit_once('/').unwrap();
            let parent = example["command"].pointer_mut(parent).and_then(Value::as_object_mut);
            let parent = parent.ok_or_else(|| format!("{name} has no object for {pointer}"))?;
            parent.insert(field.to_owned(), if value == "null" { Value::Null } else { value });
        }

        let text = self.with_values(&example.to_string());
        let envelope = Envelope::from_json(&text).map_err(|error| format!("{name}: {error}"))?;
        Ok(Envelope { once: None, ..envelope })
    }

    /// Adds a command to the list, after those that it needs.
    fn add_with_needs(&self, name: &str, list: &mut Vec<String>) {
        for needed in &self.recipe(name).after {
            self.add_with_needs(needed, list);
        }
        if !list.iter().any(|listed| listed == name) {
            list.push(name.to_owned());
        }
    }

    /// The steps of a command in a copy of this state, or why it did not take effect.
    fn measure(&self, state: &Path, name: &str) -> Result<u64, String> {
        let folder = tempfile::tempdir().unwrap();
        let copy = folder.path().join("state.db");
        std::fs::copy(state, &copy).unwrap();
        let state = StateDb::open(&copy).unwrap();
        let mut list = Vec::new();
        self.add_with_needs(name, &mut list);

        let mut steps = 0;
        for name in list {
            if let Some(sql) = self.recipe(&name).sql {
                let added = Connection::open(&copy).unwrap().execute_batch(&self.with_values(&sql));
                added.map_err(|it| format!("{name}: {it}"))?;
            }

            let envelope = self.envelope(&name)?;
            let counter = step_count::start(&state).unwrap();
            let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(&envelope) };
            let mut applied =
                state.apply_entries(&[entry]).map_err(|it| format!("{name}: {it}"))?;
            if let Some(CommandOutcome::Refused { refusal }) = applied.remove(0).outcome {
                return Err(format!("{name} is refused: {}", refusal.detail));
            }
            steps = counter.load(Ordering::Relaxed);
        }
        Ok(steps)
    }
}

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
    let planned = team.schedule(&team.candidate().await, "first", 72).await;
    let interviewed = team.candidate().await;
    let finished = team.finished(&interviewed, "first").await;

    let folder = tempfile::tempdir().unwrap();
    let original = folder.path().join("state.db");
    let state = Connection::open(org.node.data_dir().join("state.db")).unwrap();
    state.execute("VACUUM INTO ?1", [original.to_str()]).unwrap();
    let admin = org.admin.id.clone();
    drop((state, org));
    let shared = [&admin, &team.manager.id, &team.interviewer.id, &team.position];
    let shared = shared.map(String::as_str);
    let states = [USUAL_SIZE, 10 * USUAL_SIZE].map(|size| prepared(&original, size, &shared, room));

    let id_of = |path: &str| path.rsplit('/').next().unwrap().to_owned();
    let values = BTreeMap::from([
        ("admin", admin.clone()),
        ("manager", team.manager.id.clone()),
        ("interviewer", team.interviewer.id.clone()),
        ("candidate", candidate.clone()),
        ("interviewed", interviewed),
        ("position", team.position.clone()),
        ("room", room.to_owned()),
        ("planned", id_of(&planned)),
        ("finished", id_of(&finished)),
        ("now", in_hours(0)),
        ("soon", in_hours(48)),
        ("later", in_hours(96)),
    ]);
    let recipes = toml::from_str(&std::fs::read_to_string(RECIPES).unwrap()).unwrap();
    let commands = Commands { examples: examples(), recipes, values };
    for (name, recipe) in &commands.recipes {
        assert!(commands.examples.contains_key(recipe.like.as_ref().unwrap_or(name)), "{name}");
    }

    let wrong = surprises(&commands, &states);
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The commands that do not take effect, or grow, against what their recipes say.
fn surprises(commands: &Commands, states: &[PathBuf; 2]) -> Vec<String> {
    let mut wrong = Vec::new();
    for name in commands.examples.keys() {
        let Recipe { unmeasured, grows, .. } = commands.recipe(name);
        if unmeasured.is_some() {
            continue;
        }
        let measure = |state: &Path| commands.measure(state, name);
        let (usual, large) = match measure(&states[0]).and_then(|it| Ok((it, measure(&states[1])?)))
        {
            Ok(steps) => steps,
            Err(why) => {
                wrong.push(format!("{name} needs a recipe, because {why}"));
                continue;
            }
        };

        let line = format!("{name}: {usual} steps, then {large}");
        eprintln!("{line}");
        if (large > usual + SLACK_STEPS) != grows.is_some() {
            wrong.push(line);
        }
    }
    wrong
}
