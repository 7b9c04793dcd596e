//! Every frame of the subprotocol: how client frames are parsed and server frames serialised.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_insight::coach::{HintSeverity, LiveHint};
use greenroom_room::protocol::{self, CloseReason, HeardFrame, WelcomeFrame, tunnel_frames};
use serde_json::value::RawValue;
use serde_json::{Value, json};

use super::{id, same_as_golden};

const QUESTION: &str = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a02";
const PERSON: &str = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a01";

/// Valid and invalid client frames. `Q` and `P` are placeholders for a question and a person.
const CLIENT: [&str; 36] = [
    r#"{"type":"start","id":"1"}"#,
    r#"{"type":"finish","id":"1"}"#,
    r#"{"type":"ask","id":"1","text":"Why?"}"#,
    r#"{"type":"say","id":"1","text":"So."}"#,
    r#"{"type":"say","id":"1","text":"So.","question_id":"Q","words":[["So.",0,0.25]]}"#,
    r#"{"type":"answer","id":"1","question_id":"Q"}"#,
    r#"{"type":"answer","id":"1","question_id":"Q","text":"So.","words":[],"duration_s":1.5}"#,
    r#"{"type":"note","id":"1","text":"Calm."}"#,
    r#"{"type":"note","id":"1","text":"Calm.","question_id":"Q"}"#,
    r#"{"type":"partial","text":""}"#,
    r#"{"type":"partial","text":"I me","question_id":"Q"}"#,
    r#"{"type":"signal","to":"P","data":{"sdp":"v=0"}}"#,
    r#"{"type":"set","assist_intensity":3}"#,
    r#"{"type":"ping","at":1795000000120}"#,
    r#"{ "id" : "1" , "type" : "start" }"#,
    r#"{"type":"start"}"#,
    r#"{"type":"start","id":"1","force":true}"#,
    r#"{"type":"ask","id":"1","text":" "}"#,
    r#"{"type":"set","assist_intensity":0}"#,
    r#"{"type":"hello","ticket":"t"}"#,
    r#"{"type":"jump","id":"1"}"#,
    r#"["start"]"#,
    r#"{"type":"say","id":"1","text":"\ud800"}"#,
    r#"{"type":"skip","id":"1","question_id":"Q"}"#,
    r#"{"type":"correct","id":"1","seq":7,"text":"So."}"#,
    r#"{"type":"correct","id":"1","seq":7,"text":""}"#,
    r#"{"type":"listen","id":"1","sample_rate":48000}"#,
    r#"{"type":"listen","id":"1","sample_rate":16000,"question_id":"Q","from_s":2.5}"#,
    r#"{"type":"listen","id":"1","sample_rate":16000,"from_s":-1}"#,
    r#"{"type":"listen","id":"1"}"#,
    r#"{"type":"hush","id":"1"}"#,
    r#"{"type":"chat","id":"1","text":"Hello."}"#,
    r#"{"type":"edit","id":"1","base_version":7,"changes":[[0,2,"x"]]}"#,
    r#"{"type":"edit","id":"1","base_version":0,"changes":[],"language":"sql","question_id":"Q"}"#,
    r#"{"type":"edit","id":"1","base_version":0,"changes":[],"language":"<b>"}"#,
    r#"{"type":"cursor","version":7,"anchor":0,"head":2}"#,
];

/// First frames.
const FIRST: [&str; 5] = [
    r#"{"type":"hello","ticket":"t"}"#,
    r#"{"type":"hello","ticket":"t","after":0}"#,
    r#"{"type":"hello","ticket":"t","after":-1}"#,
    r#"{"type":"hello"}"#,
    r#"{"type":"ping","at":1}"#,
];

/// First frames of a tunnel from another node.
const FROM_NODES: [&str; 5] = [
    r#"{"type":"rehello","person_id":"P","session_id":"Q","after":7}"#,
    r#"{"type":"rehello","person_id":"P","session_id":null,"after":0}"#,
    r#"{"type":"rehello","person_id":"P","session_id":null}"#,
    r#"{"type":"hello","ticket":"t","after":7}"#,
    r#"{"type":"seated","person_id":"P","session_id":null}"#,
];

/// Leader frames as a tunnel parses them.
const TO_TUNNELS: [&str; 11] = [
    r#"{"type":"seated","person_id":"P","session_id":"Q"}"#,
    r#"{"type":"seated","person_id":"P","session_id":null}"#,
    r#"{"type":"welcome","seq":7,"epoch":"e","missed":false,"you":{"person_id":"P"}}"#,
    r#"{"type":"event","seq":7,"kind":"transcript.final","data":{"text":"\"type\":\"ack\""}}"#,
    r#"{"type":"ack","id":"1","seq":null,"note_id":"Q"}"#,
    r#"{"type":"refused","code":"frame.bad","detail":"no"}"#,
    r#"{"type":"refused","id":"1","code":"room.closed","detail":"no"}"#,
    r#"{"type":"hushed","id":"1","to_s":2.5}"#,
    r#"{"type":"bye","code":"leader_changed","detail":"","retry_after_ms":750}"#,
    r#"{"type":"bye","code":"removed","detail":""}"#,
    r#"{"type":"partial","by":"P","text":"I me"}"#,
];

fn filled(text: &str) -> String {
    text.replace("\"Q\"", &format!("\"{QUESTION}\"")).replace("\"P\"", &format!("\"{PERSON}\""))
}

fn parse_frame(text: &str) -> String {
    match protocol::read(text) {
        Ok((frame, kind)) => format!("{kind}: {frame:?}"),
        Err(bad) => format!("refused, id {:?}: {}", bad.id, bad.refusal),
    }
}

fn parse_first(text: &str) -> String {
    match protocol::hello(text) {
        Ok(hello) => format!("{hello:?}"),
        Err(bad) => format!("refused, id {:?}: {}", bad.id, bad.refusal),
    }
}

fn parse_opening(text: &str) -> String {
    match tunnel_frames::opening(text) {
        Ok(opening) => format!("{opening:?}"),
        Err(bad) => format!("refused, id {:?}: {}", bad.id, bad.refusal),
    }
}

fn parse_passing(text: &str) -> String {
    format!("{:?}", tunnel_frames::leader_frame_of(text))
}

fn parse_keeping(text: &str) -> String {
    format!("{:?}", tunnel_frames::replay_policy(text))
}

fn between_nodes() -> [String; 2] {
    let person_id: PersonId = PERSON.parse().unwrap();
    let session_id = Some(QUESTION.parse().unwrap());
    [
        tunnel_frames::frame(&tunnel_frames::SeatedFrame {
            person_id,
            session_id: None,
            until: None,
        }),
        tunnel_frames::frame(&tunnel_frames::RehelloFrame {
            person_id,
            session_id,
            until: None,
            after: 7,
        }),
    ]
}

fn raw(text: &str) -> Box<RawValue> {
    RawValue::from_string(text.to_owned()).unwrap()
}

fn prompt(span: Option<(u32, u32)>) -> LiveHint {
    LiveHint {
        code: "ownership.own_part",
        rule: "coach.no_own_action",
        text: "Say which part of this you did yourself.".to_owned(),
        severity: HintSeverity::Medium,
        priority: 3,
        place: span,
    }
}

fn server() -> Vec<String> {
    let created = |noun| Some((noun, QUESTION.to_owned()));
    let person: PersonId = PERSON.parse().unwrap();
    let plain = Refusal::new(RefusalCode::ConflictState, "the interview has not begun");
    let field = Refusal::field("text", "must not be empty");
    let interview = json!({"id": QUESTION, "members": []});
    let mut frames = vec![
        protocol::ack("1", Some(7), None),
        protocol::ack("1", Some(7), created("question_id")),
        protocol::ack("1", Some(7), created("answer_id")),
        protocol::ack("1", None, created("note_id")),
        protocol::refused(Some("1"), &plain),
        protocol::refused(None, &field),
        protocol::partial(person, None, "I me"),
        protocol::partial(person, Some(QUESTION.parse().unwrap()), "I me"),
        protocol::signal(person, &raw(r#"{"sdp": "v=0"}"#)),
        protocol::pong(&raw("1795000000120")),
        protocol::hint(Some(QUESTION.parse().unwrap()), &prompt(Some((3, 9)))),
        protocol::hint(None, &prompt(None)),
        protocol::welcome(&WelcomeFrame {
            connection: id(9),
            person,
            part: MemberRole::Candidate,
            interview: &interview,
            seq: 7,
            epoch: PERSON,
            frames_per_second: 50,
            missed: false,
        }),
        protocol::bye(CloseReason::Draining, Some(750)),
    ];
    frames.extend(byes().map(|bye| protocol::bye(bye, None)));
    frames.extend(to_speakers());
    frames
}

fn to_speakers() -> [String; 5] {
    let words = [TimedWord("So.".to_owned(), Milli(1_250), Milli(1_500))];
    let guess = HeardFrame {
        id: "1",
        question_id: None,
        text: "So",
        from_ms: 1_000,
        to_ms: 2_500,
        is_final: false,
        words: None,
    };
    let question_id = Some(QUESTION.parse().unwrap());
    let known =
        HeardFrame { question_id, text: "So.", is_final: true, words: Some(&words), ..guess };
    [
        protocol::heard(&guess),
        protocol::heard(&known),
        protocol::hearing("1", 0, None),
        protocol::hearing("1", 7, Some(("clipped", "Lower its level."))),
        protocol::hushed("1", 2_500),
    ]
}

fn byes() -> impl Iterator<Item = CloseReason> {
    [
        CloseReason::Draining,
        CloseReason::LeaderChanged,
        CloseReason::SlowReader,
        CloseReason::TooManySockets,
        CloseReason::TicketInvalid,
        CloseReason::Removed,
        CloseReason::SessionEnded,
        CloseReason::RoomFinished,
    ]
    .into_iter()
}

#[test]
fn every_frame_parses_and_serialises_as_in_the_golden_file() {
    let parse_all = |texts: &[&str], parse_frame: fn(&str) -> String| -> Vec<Value> {
        let texts = texts.iter().map(|text| filled(text));
        texts.map(|text| json!({"means": parse_frame(&text), "text": text})).collect()
    };
    let closes: Vec<Value> = byes().map(|bye| json!([bye.code(), bye.close_code()])).collect();
    let page = json!({
        "client": parse_all(&CLIENT, parse_frame),
        "first": parse_all(&FIRST, parse_first),
        "tunnel": {
            "first": parse_all(&FROM_NODES, parse_opening),
            "keeps": parse_all(&CLIENT, parse_keeping),
            "passes": parse_all(&TO_TUNNELS, parse_passing),
            "says": between_nodes(),
        },
        "server": server(),
        "closes": closes,
    });
    same_as_golden("frames.json", &(serde_json::to_string_pretty(&page).unwrap() + "\n"));
}
