//! The JSON of a command in the journal.
//!
//! A command is stored as `{"do": subject, "step": variant, ...fields}`. Commands up to schema
//! version 28 have other tags, which journals contain and older nodes expect. [`STORED_TAGS`] maps
//! them in both directions. A new command needs no entry.

use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};
use serde_json::{Map, Value};

use super::Command;

type Tags = &'static [&'static str];

/// The tags of a command, or of a whole subject, in code and in the journal.
const STORED_TAGS: &[(Tags, Tags)] = &[
    (&["cluster", "initialize"], &["found"]),
    (&["cluster", "reinitialize"], &["refound"]),
    (&["cluster", "store_ca"], &["keep_authority"]),
    (&["cluster", "invite_node"], &["invite_node"]),
    (&["cluster", "admit_node"], &["admit_node"]),
    (&["cluster", "set_node_address"], &["place_node"]),
    (&["cluster", "remove_node"], &["retire_node"]),
    (&["cluster", "rewind_clock"], &["turn_back"]),
    (&["cluster", "upgrade"], &["raise_level"]),
    (&["cluster", "downgrade"], &["lower_level"]),
    (&["cluster", "set_rate_limits"], &["set_rate_limits"]),
    (&["cluster", "record_metrics"], &["keep_minute"]),
    (&["key", "rotate_all"], &["change_locks"]),
    (&["key", "rotate_now"], &["rotate_key"]),
    (&["key", "rotate_in_steps"], &["next_key"]),
    (&["account", "set_up"], &["set_up"]),
    (&["account", "create"], &["add_person"]),
    (&["account", "update"], &["change_person"]),
    (&["account", "sync_external"], &["welcome"]),
    (&["account", "renew_invite"], &["renew_invite"]),
    (&["account", "accept_invite"], &["accept_invite"]),
    (&["account", "change_password"], &["change_password"]),
    (&["account", "begin_totp"], &["begin_totp"]),
    (&["account", "confirm_totp"], &["confirm_totp"]),
    (&["account", "remove_totp"], &["drop_totp"]),
    (&["account", "create_calendar_feed"], &["hire", "open_calendar"]),
    (&["account", "revoke_calendar_feed"], &["hire", "close_calendar"]),
    (&["session", "sign_in"], &["open_session"]),
    (&["session", "sign_in_with_factor"], &["open_session_with"]),
    (&["session", "refresh"], &["refresh_session"]),
    (&["session", "revoke"], &["close_session"]),
    (&["session", "create_token"], &["open_token"]),
    (&["session", "record_token_use"], &["note_uses"]),
    (&["privacy", "consent"], &["consent"]),
    (&["privacy", "guest_consent"], &["access", "guest_consent"]),
    (&["privacy", "set_retention"], &["set_retention"]),
    (&["privacy", "place_hold"], &["hold"]),
    (&["privacy", "release_hold"], &["release"]),
    (&["privacy", "erase"], &["erase"]),
    (&["privacy", "mask_code"], &["recruit", "mask_code"]),
    (&["privacy", "expire"], &["expire"]),
    (&["privacy", "audit"], &["witness"]),
    (&["cv", "set_context"], &["set_context"]),
    (&["cv", "set_career"], &["tell_career"]),
    (&["cv", "store_chunk"], &["keep_file_part"]),
    (&["cv", "finish_upload"], &["keep_cv"]),
    (&["kit", "publish"], &["put_kit"]),
    (&["kit", "set_essential_points"], &["coaching", "set_essential_points"]),
    (&["kit", "delete"], &["access", "delete_kit"]),
    (&["kit", "save_draft"], &["hire", "draft_kit"]),
    (&["kit", "discard_draft"], &["hire", "drop_kit"]),
    (&["kit", "require"], &["recruit", "kit"]),
    (&["scoring", "store_calibration"], &["put_calibration"]),
    (&["scoring", "activate_calibration"], &["activate_calibration"]),
    (&["scoring", "store_llm_review"], &["keep_reading"]),
    (&["scoring", "rate_report"], &["give_feedback"]),
    (&["share_link", "create"], &["share"]),
    (&["share_link", "create_with_token"], &["access", "token_share"]),
    (&["share_link", "revoke"], &["unshare"]),
    (&["interview", "create"], &["create_interview"]),
    (&["interview", "schedule"], &["hire", "appoint"]),
    (&["interview", "scorecard"], &["hire", "rate"]),
    (&["interview", "candidate_request"], &["hire", "visit"]),
    (&["interview", "guest_demographics"], &["access", "guest_demographics"]),
    (&["interview", "reissue_link"], &["access", "reissue_link"]),
    (&["interview", "save_notebook"], &["save_notebook"]),
    (&["interview", "save_pad_draft"], &["recruit", "pad_draft"]),
    (&["interview", "import_transcript"], &["recruit", "transcript"]),
    (&["position", "save"], &["hire", "keep"]),
    (&["position", "close"], &["hire", "close"]),
    (&["position", "add_candidates"], &["hire", "enter"]),
    (&["position", "remove_candidate"], &["hire", "withdraw"]),
    (&["outbox", "queue"], &["hire", "send"]),
    (&["outbox", "record_attempt"], &["hire", "sent"]),
    (&["outbox", "retry"], &["recruit", "outbox", "retry"]),
    (&["profile"], &["recruit", "profile"]),
    (&["pipeline"], &["recruit", "pipeline"]),
    (&["schedule"], &["recruit", "schedule"]),
    (&["application"], &["recruit", "application"]),
    (&["intake"], &["recruit", "intake"]),
    (&["availability"], &["recruit", "availability"]),
    (&["booking"], &["recruit", "booking"]),
    (&["mail"], &["recruit", "mail"]),
    (&["delivery"], &["recruit", "delivery"]),
    (&["task"], &["recruit", "task"]),
    (&["staffing"], &["recruit", "staffing"]),
    (&["round"], &["recruit", "round"]),
    (&["revision"], &["recruit", "revision"]),
    (&["transcript_file"], &["recruit", "transcript_file"]),
    (&["outline"], &["recruit", "outline"]),
    (&["quote"], &["recruit", "quote"]),
    (&["language"], &["recruit", "language"]),
    (&["question"], &["coaching", "question"]),
    (&["practice_privacy"], &["coaching", "privacy"]),
    (&["content_check"], &["check_content"]),
    (&["legacy_import"], &["import"]),
    (&["room"], &["act"]),
];

/// Two commands are stored with a field `step`. In code, that key holds their tag.
const STEP_FIELD: &str = "step_field";

/// Pairs each tag with its key.
fn keyed(tags: Tags) -> impl Iterator<Item = (&'static str, &'static str)> {
    let keys: Tags = if tags[0] == "recruit" { &["do", "area", "step"] } else { &["do", "step"] };
    keys.iter().copied().zip(tags.iter().copied())
}

/// Replaces the tags of a command by the first row that matches.
fn retag(command: &mut Map<String, Value>, rows: impl Iterator<Item = (Tags, Tags)>) {
    let first = command.get("do").and_then(Value::as_str);
    let has = |(key, tag): (&str, &str)| command.get(key).is_some_and(|value| value == tag);
    let mut rows = rows.filter(|(from, _)| Some(from[0]) == first);
    let Some((from, to)) = rows.find(|(from, _)| keyed(from).all(has)) else { return };
    for (key, _) in keyed(from) {
        command.remove(key);
    }
    if let Some(field) = command.remove(STEP_FIELD) {
        command.insert("step".to_owned(), field);
    }
    for (key, tag) in keyed(to) {
        if let Some(field) = command.insert(key.to_owned(), tag.into()) {
            command.insert(STEP_FIELD.to_owned(), field);
        }
    }
}

// Neither function is generic, so the derived code of all commands is compiled once.
fn to_stored(command: &Command) -> serde_json::Result<Value> {
    let mut json = Command::serialize(command, serde_json::value::Serializer)?;
    if let Value::Object(fields) = &mut json {
        retag(fields, STORED_TAGS.iter().copied());
    }
    Ok(json)
}

fn from_stored(mut fields: Map<String, Value>) -> serde_json::Result<Command> {
    retag(&mut fields, STORED_TAGS.iter().map(|&(in_code, stored)| (stored, in_code)));
    Command::deserialize(Value::Object(fields))
}

impl Serialize for Command {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        to_stored(self).map_err(ser::Error::custom)?.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Command {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        from_stored(Map::deserialize(deserializer)?).map_err(de::Error::custom)
    }
}
