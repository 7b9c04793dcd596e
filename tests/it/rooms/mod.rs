//! WebSocket tests: practices, resuming, duplicates, refusals, disconnects and live interviews.

mod admission;
mod asked_together;
mod bad_frames;
mod chat;
pub(crate) mod code_pad;
mod corrections;
mod deduplication;
mod disconnects;
mod faults;
mod fuzzed_frames;
mod lifecycle;
mod live;
mod model;
mod permissions;
mod practice;
mod resume;
mod stress;
mod undo_start;

use serde_json::{Value, json};

/// A `say` frame with this id.
fn say(id: &str, text: &str) -> Value {
    json!({"type": "say", "id": id, "text": text})
}

/// An `answer` frame with this id.
fn answer(id: &str, question: &str, text: &str) -> Value {
    json!({"type": "answer", "id": id, "question_id": question, "text": text})
}

/// A frame with an id only.
fn bare(kind: &str, id: &str) -> Value {
    json!({"type": kind, "id": id})
}
