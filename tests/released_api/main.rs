//! A Rust program written against a release: it uses only the `greenroom` crate.

extern crate greenroom_testing as greenroom;

mod shapes;

use greenroom::config::help_and_template::show_json;
use greenroom::config::settings::Settings;
use greenroom::domain::command::{Command, CommandOutcome, Envelope};
use greenroom::domain::event::Event;
use greenroom::domain::room::RoomCommand;
use greenroom::room::build_command::room_command;
use greenroom::room::protocol::{self, ClientFrame};
use greenroom::store::state::{StateDb, StateEntry, StatePayload};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

/// The examples of a golden file that the released type reads and writes unchanged.
fn unchanged<T: Serialize + DeserializeOwned>(golden: &str) -> Vec<T> {
    let examples: Vec<Value> = serde_json::from_str(golden).expect("a golden file is a JSON array");
    let read =
        |example: &Value| T::deserialize(example).ok().filter(|read| json!(read) == *example);
    examples.iter().filter_map(read).collect()
}

fn commands() -> Vec<Envelope> {
    unchanged(include_str!("../golden/commands.json"))
}

/// The counts are those of `1bb0385`. Later examples need not fit the released types.
#[test]
fn released_commands_and_events_keep_their_json() {
    assert!(commands().len() >= 186);
    assert!(unchanged::<Event>(include_str!("../golden/events.json")).len() >= 20);
}

#[test]
fn a_released_command_is_applied() {
    let folder = tempfile::tempdir().unwrap();
    let state = StateDb::open(&folder.path().join("state.db")).unwrap();
    let commands = commands();
    assert!(matches!(commands[1].command, Command::SetUp { .. }));
    let envelopes = [0, 1].map(|n| Envelope::own(commands[n].at, commands[n].command.clone()));
    let entry =
        |n: usize| StateEntry { log_id: vec![n as u8], what: StatePayload::Command(&envelopes[n]) };
    let applied = state.apply(&[entry(0), entry(1)]).unwrap();
    assert!(matches!(applied[1].outcome, Some(CommandOutcome::SignedIn { .. })), "{applied:?}");
}

#[test]
fn a_released_frame_becomes_a_released_command() {
    let frame = protocol::read(r#"{"type": "chat", "id": "a1", "text": "Olá"}"#).unwrap().0;
    let ClientFrame::Act { wish, .. } = frame else { panic!("{frame:?}") };
    assert_eq!(room_command(wish), RoomCommand::Chat { text: "Olá".into() });
}

#[test]
fn loaded_and_changed_settings_reach_the_product() {
    let loaded = Settings::of_text("file", "[media]\nfallback_port = 8443").unwrap();
    let shown = show_json(&Settings { data_dir: "/srv/rooms".into(), ..loaded }).to_string();
    assert!(shown.contains("8443") && shown.contains("/srv/rooms"), "{shown}");
}
