//! Serialises server frames.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{ConnectionId, PersonId, QuestionId};
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::limit;
use greenroom_domain::refusal::Refusal;
use greenroom_insight::coach::LiveHint;
use serde_json::json;
use serde_json::value::RawValue;

use super::CloseReason;

/// `ack`, with the id of what was created.
pub fn ack(id: &str, seq: Option<u64>, created: Option<(&'static str, String)>) -> String {
    let mut frame = json!({"type": "ack", "id": id, "seq": seq});
    if let Some((noun, created)) = created {
        frame[noun] = created.into();
    }
    frame.to_string()
}

/// `refused`.
pub fn refused(id: Option<&str>, refusal: &Refusal) -> String {
    let mut frame =
        json!({"type": "refused", "code": refusal.code.as_str(), "detail": refusal.detail});
    if let Some(id) = id {
        frame["id"] = id.into();
    }
    if !refusal.fields.is_empty() {
        frame["errors"] = json!(refusal.fields);
    }
    if let Some(reason) = &refusal.reason {
        frame["key"] = json!(reason.key);
        frame["args"] = json!(reason.args);
    }
    frame.to_string()
}

/// `bye`.
pub fn bye(why: CloseReason, retry_after_ms: Option<u64>) -> String {
    let mut frame = json!({"type": "bye", "code": why.code(), "detail": why.detail()});
    if let Some(ms) = retry_after_ms {
        frame["retry_after_ms"] = ms.into();
    }
    frame.to_string()
}

/// `partial`, to the others.
pub fn partial(by: PersonId, question_id: Option<QuestionId>, text: &str) -> String {
    let mut frame = json!({"type": "partial", "by": by, "text": text});
    if let Some(question) = question_id {
        frame["question_id"] = json!(question);
    }
    frame.to_string()
}

/// A transcription result.
#[derive(Clone, Copy, Debug)]
pub struct HeardFrame<'a> {
    /// The audio stream's id.
    pub id: &'a str,
    /// The question that it relates to.
    pub question_id: Option<QuestionId>,
    /// The text; empty for silence.
    pub text: &'a str,
    /// Its start in the stream, in milliseconds.
    pub from_ms: u64,
    /// Its end in the stream, in milliseconds.
    pub to_ms: u64,
    /// Whether it is durable, so that the audio up to its end can be dropped.
    pub is_final: bool,
    /// Word timings.
    pub words: Option<&'a [TimedWord]>,
}

/// `heard`, to the speaker alone.
pub fn heard(heard: &HeardFrame<'_>) -> String {
    let mut frame = json!({
        "type": "heard", "id": heard.id, "text": heard.text, "from_s": seconds(heard.from_ms),
        "to_s": seconds(heard.to_ms), "final": heard.is_final,
    });
    if let Some(question) = heard.question_id {
        frame["question_id"] = json!(question);
    }
    if let Some(words) = heard.words {
        frame["words"] = json!(words);
    }
    frame.to_string()
}

/// `hearing`, to the speaker alone: the transcription lag, and any audio problem with its code and
/// advice.
pub fn hearing(id: &str, behind_s: u64, problem: Option<(&str, &str)>) -> String {
    let mut frame = json!({"type": "hearing", "id": id, "behind_s": behind_s});
    if let Some((code, advice)) = problem {
        (frame["trouble"], frame["advice"]) = (code.into(), advice.into());
    }
    frame.to_string()
}

/// `hushed`, to the speaker alone: the transcript is durable up to this time.
pub fn hushed(id: &str, to_ms: u64) -> String {
    json!({"type": "hushed", "id": id, "to_s": seconds(to_ms)}).to_string()
}

fn seconds(ms: u64) -> Milli {
    Milli(i64::try_from(ms).unwrap_or(i64::MAX))
}

/// `hint`, to the speaker alone.
pub fn hint(question_id: Option<QuestionId>, prompt: &LiveHint) -> String {
    let mut frame = json!({
        "type": "hint", "code": prompt.code, "rule": prompt.rule, "text": prompt.text,
        "severity": prompt.severity, "priority": prompt.priority,
    });
    if let Some((from, to)) = prompt.place {
        frame["from"] = json!(from);
        frame["to"] = json!(to);
    }
    if let Some(question) = question_id {
        frame["question_id"] = json!(question);
    }
    frame.to_string()
}

/// `signal`, to one member.
pub fn signal(from: PersonId, data: &RawValue) -> String {
    // Formatted by hand, so that the signalling data is forwarded byte for byte.
    format!("{{\"type\":\"signal\",\"from\":\"{from}\",\"data\":{}}}", data.get())
}

/// `pong`.
pub fn pong(at: &RawValue) -> String {
    format!("{{\"type\":\"pong\",\"at\":{}}}", at.get())
}

/// The limits announced in `welcome`.
fn limits(frames_per_second: u32) -> serde_json::Value {
    json!({
        "frame_bytes_max": limit::FRAME_BYTES_MAX,
        "messages_per_s": frames_per_second,
        "members_max": limit::MEMBERS_MAX,
        "sockets_per_person_max": limit::SOCKETS_PER_PERSON_MAX,
        "sound_bytes_max": limit::SOUND_BYTES_MAX,
    })
}

/// The content of a `welcome`.
#[derive(Clone, Copy, Debug)]
pub struct WelcomeFrame<'a> {
    /// The connection.
    pub connection: ConnectionId,
    /// The person who joined.
    pub person: PersonId,
    /// Their role in the interview.
    pub part: MemberRole,
    /// The interview as that person sees it.
    pub interview: &'a serde_json::Value,
    /// The last event.
    pub seq: u64,
    /// The epoch to which the events belong.
    pub epoch: &'a str,
    /// How fast the socket may send.
    pub frames_per_second: u32,
    /// Whether `after` could not be served.
    pub missed: bool,
}

/// `welcome`.
pub fn welcome(welcome: &WelcomeFrame<'_>) -> String {
    json!({
        "type": "welcome",
        "connection_id": welcome.connection,
        "you": {"person_id": welcome.person, "part": welcome.part},
        "interview": welcome.interview,
        "members": welcome.interview["members"],
        "seq": welcome.seq,
        "epoch": welcome.epoch,
        "limits": limits(welcome.frames_per_second),
        "missed": welcome.missed,
    })
    .to_string()
}
