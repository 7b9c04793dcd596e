//! Runs the frame parser on the fuzz corpus and thousands of mutations. It must accept a frame or
//! refuse it with a message, and never panic.

use std::path::Path;

use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::pad::apply_changes;
use greenroom_domain::limit;
use greenroom_domain::refusal::RefusalCode;
use greenroom_room::protocol::{
    self, BadFrame, ClientFrame, ClientRequest, ListenRequest, tunnel_frames,
};
use serde_json::{Value, json};

use crate::durability::Rng;

/// The number of mutated frames per run.
const FRAMES: usize = 6_000;

/// Larger corpus files are mutated less often, because they are slow and find little.
const SMALL_BYTES: usize = 4_096;

/// Fragments to insert into frames.
const PIECES: [&[u8]; 22] = [
    b"{",
    b"}",
    b"[",
    b"]",
    b"\"",
    b"\\",
    b",",
    b":",
    b"\0",
    b"null",
    b"-1",
    b"1e999",
    b"1.5",
    b"\\ud800",
    b"\\udc00",
    b"\xef\xbb\xbf",
    b"\xff",
    b"\"id\":\"1\"",
    b"\"type\":\"say\"",
    b"\"text\":\"x\"",
    b"\"at\":",
    b"18446744073709551616",
];

/// The files of the corpus by their names, in order.
fn corpus() -> Vec<(String, Vec<u8>)> {
    let folder = Path::new(env!("CARGO_WORKSPACE_DIR")).join("tests/fuzz/corpus/frame");
    let files = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap());
    let files = files
        .map(|file| (file.file_name().into_string().unwrap(), std::fs::read(file.path()).unwrap()));
    let mut files: Vec<(String, Vec<u8>)> = files.collect();
    files.sort();
    files
}

/// Applies one or two mostly small changes, so that some results are still valid frames.
fn mutate(rng: &mut Rng, frame: &[u8], other: &[u8]) -> Vec<u8> {
    let mut mutated = frame.to_vec();
    for _ in 0..=rng.below(2) {
        let mut random_offset = |bytes: &[u8]| rng.below(bytes.len() as u64 + 1) as usize;
        let (a, b) = (random_offset(&mutated), random_offset(&mutated));
        let (from, to) = (a.min(b), a.max(b));
        let tail = other[random_offset(other)..].to_vec();
        let to = if rng.below(4) == 0 { to } else { to.min(from + 3) };
        match rng.below(7) {
            0 if from < mutated.len() => mutated[from] ^= 1 << rng.below(8),
            1 if from < mutated.len() => mutated[from] = rng.below(256) as u8,
            2 => mutated.truncate(to),
            3 => drop(mutated.drain(from..to)),
            4 => {
                let twice = mutated[from..to].to_vec();
                drop(mutated.splice(from..from, twice));
            }
            5 => drop(mutated.splice(from.., tail)),
            _ => {
                let piece = PIECES[rng.below(PIECES.len() as u64) as usize];
                drop(mutated.splice(from..from, piece.iter().copied()));
            }
        }
    }
    mutated
}

/// Feeds a text to every parser of external input. Returns whether a client's socket would accept
/// it, as a first or a later frame.
fn feed(text: &str) -> bool {
    let _ = (tunnel_frames::leader_frame_of(text), tunnel_frames::replay_policy(text));
    if let Err(bad) = tunnel_frames::opening(text) {
        check_refusal(&bad, text);
    }
    let first = protocol::hello(text);
    let later = protocol::read(text);
    match &first {
        Ok(hello) => {
            let again = json!({"type": "hello", "ticket": hello.ticket, "after": hello.after});
            let again = protocol::hello(&again.to_string()).unwrap();
            assert_eq!(format!("{again:?}"), format!("{hello:?}"), "{text:.200}");
        }
        Err(bad) => check_refusal(bad, text),
    }
    match &later {
        Ok((frame, kind)) => {
            check_bounds(frame, text);
            let written = write(frame);
            let (again, kind_again) = protocol::read(&written)
                .unwrap_or_else(|bad| panic!("{written:.200}: {}", bad.refusal));
            assert_eq!(*kind, kind_again);
            assert_eq!(format!("{again:?}"), format!("{frame:?}"), "{text:.200}");
        }
        Err(bad) => check_refusal(bad, text),
    }
    assert!(first.is_err() || later.is_err(), "two meanings: {text:.200}");
    first.is_ok() || later.is_ok()
}

fn check_refusal(bad: &BadFrame, text: &str) {
    let refusal = &bad.refusal;
    let codes = [RefusalCode::FrameBad, RefusalCode::InputInvalid, RefusalCode::NotFound];
    assert!(codes.contains(&refusal.code), "{refusal}: {text:.200}");
    assert!(!refusal.detail.trim().is_empty(), "a reason: {text:.200}");
    let chars = refusal.detail.chars().count();
    assert!(chars <= limit::REFUSAL_CHARS_MAX, "{chars} characters about {text:.200}");
    if let Some(id) = &bad.id {
        assert!((1..=64).contains(&id.chars().count()), "an id that could be used: {text:.200}");
    }
    let refused_frame = protocol::refused(bad.id.as_deref(), refusal);
    let refused_frame: Value = serde_json::from_str(&refused_frame).unwrap();
    assert_eq!(refused_frame["code"], refusal.code.as_str());
}

/// An accepted frame is within all limits, and relayed data can be parsed by its recipient.
fn check_bounds(frame: &ClientFrame, text: &str) {
    let (words, bytes_max) = match frame {
        ClientFrame::Act { wish: ClientRequest::Ask { text }, .. } => (text.as_str(), 2_000),
        ClientFrame::Act {
            wish: ClientRequest::Say { text, .. } | ClientRequest::Correct { text, .. },
            ..
        } => (text.as_str(), 32_768),
        ClientFrame::Act { wish: ClientRequest::Answer { text, .. }, .. } => {
            (text.as_deref().unwrap_or_default(), 32_768)
        }
        ClientFrame::Act { wish: ClientRequest::Note { text, .. }, .. } => (text.as_str(), 8_192),
        ClientFrame::Act { wish: ClientRequest::Chat { text }, .. } => (text.as_str(), 8_192),
        ClientFrame::Partial { text, .. } => (text.as_str(), 32_768),
        _ => ("", 0),
    };
    assert!(words.len() <= bytes_max, "{} bytes: {text:.200}", words.len());
    assert!(!words.contains('\0'), "{text:.200}");
    let by: PersonId = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a01".parse().unwrap();
    let relayed = match frame {
        ClientFrame::Act { id, .. } => {
            assert!((1..=64).contains(&id.chars().count()), "{text:.200}");
            assert!(!id.chars().any(char::is_control), "{text:.200}");
            protocol::ack(id, Some(1), None)
        }
        ClientFrame::Partial { question_id, text } => protocol::partial(by, *question_id, text),
        ClientFrame::Signal { data, .. } => protocol::signal(by, data),
        ClientFrame::Ping { at } => protocol::pong(at),
        ClientFrame::Listen(ListenRequest { id, .. }) | ClientFrame::Hush { id } => {
            assert!((1..=64).contains(&id.chars().count()), "{text:.200}");
            protocol::hushed(id, 1)
        }
        ClientFrame::Edit(edit) => {
            // Any offsets are applied or refused, and never split a character.
            let _ = apply_changes("a\u{1f35e}\u{e9}\r\n", &edit.changes);
            protocol::ack(&edit.id, None, None)
        }
        ClientFrame::Cursor(cursor) => json!(cursor).to_string(),
        ClientFrame::Set { assist_intensity } => {
            assert!((1..=3).contains(assist_intensity), "{text:.200}");
            return;
        }
    };
    let read: Result<Value, _> = serde_json::from_str(&relayed);
    assert!(read.is_ok(), "{read:?} in {relayed:.200}");
}

fn with_type(kind: &str, mut fields: Value) -> Value {
    fields["type"] = kind.into();
    fields
}

/// Serialises a frame.
fn write(frame: &ClientFrame) -> String {
    let value = match frame {
        // Signalling data is kept as raw text, so these frames are not built from a `Value`.
        ClientFrame::Signal { to, data } => {
            return format!(r#"{{"type":"signal","to":"{to}","data":{data}}}"#);
        }
        ClientFrame::Ping { at } => return format!(r#"{{"type":"ping","at":{at}}}"#),
        ClientFrame::Set { assist_intensity } => {
            json!({"type": "set", "assist_intensity": assist_intensity})
        }
        ClientFrame::Partial { question_id, text } => {
            json!({"type": "partial", "question_id": question_id, "text": text})
        }
        ClientFrame::Listen(request) => json!({
            "type": "listen", "id": request.id, "question_id": request.question_id,
            "sample_rate": request.sample_rate, "from_s": request.from_s,
            "new_microphone": request.new_microphone,
        }),
        ClientFrame::Hush { id } => json!({"type": "hush", "id": id}),
        ClientFrame::Edit(edit) => with_type("edit", json!(edit)),
        ClientFrame::Cursor(cursor) => with_type("cursor", json!(cursor)),
        ClientFrame::Act { id, wish: request } => match request {
            ClientRequest::Start => json!({"type": "start", "id": id}),
            ClientRequest::Finish => json!({"type": "finish", "id": id}),
            ClientRequest::Skip { question_id } => {
                json!({"type": "skip", "id": id, "question_id": question_id})
            }
            ClientRequest::Ask { text } => json!({"type": "ask", "id": id, "text": text}),
            ClientRequest::Chat { text } => json!({"type": "chat", "id": id, "text": text}),
            ClientRequest::Say { question_id, text, words } => json!({"type": "say", "id": id,
                "question_id": question_id, "text": text, "words": words}),
            ClientRequest::Correct { seq, text } => {
                json!({"type": "correct", "id": id, "seq": seq, "text": text})
            }
            ClientRequest::Answer { question_id, text, words, duration_s } => {
                json!({"type": "answer",
                "id": id, "question_id": question_id, "text": text, "words": words,
                "duration_s": duration_s})
            }
            ClientRequest::Note { text, question_id } => json!({"type": "note", "id": id,
                "text": text, "question_id": question_id}),
        },
    };
    value.to_string()
}

#[test]
fn corpus_frames_are_accepted_or_rejected_as_their_names_say() {
    let files = corpus();
    assert!(files.len() >= 50, "{} files", files.len());
    for (name, bytes) in &files {
        let good = name.starts_with("good-");
        // Invalid UTF-8 never reaches the parser: the socket closes with 1007.
        let accepted = std::str::from_utf8(bytes).is_ok_and(feed);
        assert_eq!(accepted, good, "{name}");
    }
}

#[test]
fn mutated_frames_parse_completely_or_are_rejected_with_a_reason() {
    let mut rng = Rng::new();
    let (good, bad): (Vec<_>, Vec<_>) =
        corpus().into_iter().partition(|(name, _)| name.starts_with("good-"));
    let bytes = |files: Vec<(String, Vec<u8>)>| files.into_iter().map(|(_, bytes)| bytes);
    let good: Vec<Vec<u8>> = bytes(good).collect();
    let (small, large): (Vec<_>, Vec<_>) = bytes(bad).partition(|bytes| bytes.len() <= SMALL_BYTES);
    let mut accepted = 0;
    for n in 0..FRAMES {
        let from = match n % 64 {
            0 => &large,
            n if n % 2 == 0 => &small,
            _ => &good,
        };
        let frame = &from[rng.below(from.len() as u64) as usize];
        let other = &small[rng.below(small.len() as u64) as usize];
        let mutated = mutate(&mut rng, frame, other);
        accepted += usize::from(feed(&String::from_utf8_lossy(&mutated)));
    }
    assert!(accepted > FRAMES / 100, "some are still frames: {accepted}");
    assert!(accepted < FRAMES / 2, "most are not: {accepted}");
}
