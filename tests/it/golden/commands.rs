//! Commands as journals store them. `commands.json` is the source: append an example for a new
//! command or field, and never change one.

use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::command::{Command, Envelope, Policy};
use serde_json::{Value, json};

/// Where a command names its variant, at each level of nesting.
const TAGS: [&str; 7] =
    ["/do", "/step", "/change", "/act/act", "/card/step", "/word/step", "/change/step"];

fn examples() -> Vec<(Value, Envelope)> {
    let stored: Vec<Value> =
        serde_json::from_str(include_str!("../../golden/commands.json")).unwrap();
    let read = |json: Value| match Envelope::from_json(&json.to_string()) {
        Ok(envelope) => (json, envelope),
        Err(error) => panic!("{error}: {json}"),
    };
    stored.into_iter().map(read).collect()
}

/// A command with the tags that it has in code.
fn in_code(command: &Command) -> Value {
    Command::serialize(command, serde_json::value::Serializer).unwrap()
}

#[test]
fn every_example_is_written_as_it_was_read() {
    for (stored, envelope) in examples() {
        assert_eq!(json!(envelope), stored);
    }
}

/// The list has a line for each released example. Later examples need none.
#[test]
fn released_commands_keep_their_meaning_and_policy() {
    let examples = examples();
    for (n, released) in include_str!("../../golden/command-policies.txt").lines().enumerate() {
        let command = &examples[n].1.command;
        let json = in_code(command);
        let name: Vec<&str> = TAGS.iter().filter_map(|tag| json.pointer(tag)?.as_str()).collect();
        let Policy { schema_version, is_interactive, is_vital } = command.policy();
        let interactive = if is_interactive { " interactive" } else { "" };
        let vital = if is_vital { " vital" } else { "" };
        assert_eq!(format!("{} {schema_version}{interactive}{vital}", name.join(".")), released);
    }
}

/// Serde lists all variants of an enum when it is given an unknown one.
#[test]
fn every_command_has_an_example() {
    let mut seen_by_enum: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (_, envelope) in examples() {
        for tag in TAGS {
            let mut json = in_code(&envelope.command);
            let Some(Value::String(variant)) = json.pointer_mut(tag) else { continue };
            let variant = std::mem::replace(variant, "?".to_owned());
            let error = Command::deserialize(json).unwrap_err().to_string();
            let (_, all) = error.split_once("`?`, expected").unwrap();
            seen_by_enum.entry(all.to_owned()).or_default().insert(variant);
        }
    }
    for (all, seen) in &seen_by_enum {
        for variant in all.split('`').skip(1).step_by(2) {
            assert!(seen.contains(variant), "add `{variant}` ({all}) to commands.json");
        }
    }
}

#[test]
fn debug_output_has_no_secret_keys() {
    let mut with_secrets = examples();
    with_secrets.retain(|(stored, _)| stored.to_string().contains("\"private\""));
    assert!(with_secrets.len() >= 4);
    for (_, envelope) in with_secrets {
        assert!(!format!("{envelope:?}").contains("private"), "{envelope:?}");
    }
}
