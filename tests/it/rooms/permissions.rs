//! The frame permission matrix, compared with a reviewable table: who may send each frame and who
//! receives it, for every role, before and after the start.

use serde_json::{Value, json};

use super::lifecycle::org_with;
use super::{answer, bare, say};
use crate::api::text;
use crate::fixtures;
use crate::golden::same_as_golden;
use crate::org::{Person, shared};
use crate::socket::Socket;

/// In sending order. Frames that end the interview come last.
const FRAMES: [&str; 17] = [
    "ping", "set", "partial", "signal", "say", "correct", "listen", "hush", "note", "ask", "skip",
    "answer", "chat", "edit", "cursor", "start", "finish",
];

/// A member with their socket.
struct Participant {
    name: &'static str,
    id: String,
    socket: Socket,
}

/// A room with all its members. The first is the owner.
struct Cast {
    participants: Vec<Participant>,
    /// The open question, if any.
    open: Option<String>,
    sent: usize,
    pad_version: u64,
}

impl Cast {
    async fn of(interview: &Value, people: Vec<(&'static str, Person)>) -> Cast {
        let mut participants = Vec::new();
        for (name, person) in people {
            let socket = Socket::join(&person.api, interview, None).await;
            participants.push(Participant { name, id: person.id, socket });
        }
        Cast { participants, open: None, sent: 0, pad_version: 0 }
    }

    /// The frames that each member received since the last call, except presence. The sender is
    /// read first: once the room has replied there, it has sent to everyone else.
    async fn received_frames(&mut self, from: usize) -> Vec<Vec<String>> {
        let mut all = vec![Vec::new(); self.participants.len()];
        let others = (0..all.len()).filter(|at| *at != from);
        for at in [from].into_iter().chain(others) {
            let frames = self.participants[at].socket.settle().await;
            all[at] = frames.iter().filter_map(name_of).collect();
        }
        all
    }

    /// Sends a frame as this member, and describes the result and who received it.
    async fn send(&mut self, from: usize, frame: &str) -> String {
        self.sent += 1;
        let id = format!("frame-{}", self.sent);
        let to = usize::from(from == 0).min(self.participants.len() - 1);
        let other = self.participants[to].id.clone();
        let open = self.open.clone().unwrap_or_else(|| other.clone());
        let sent = match frame {
            "ping" => json!({"type": "ping", "at": 1}),
            "set" => json!({"type": "set", "assist_intensity": 2}),
            "partial" => json!({"type": "partial", "text": "We moved a shelf."}),
            "signal" => json!({"type": "signal", "to": other, "data": {}}),
            "say" => say(&id, "We moved the shelf."),
            // The first event is not a transcript.
            "correct" => json!({"type": "correct", "id": id, "seq": 1, "text": "Two shelves."}),
            // No speech model is installed, so a permitted `listen` is refused for that reason.
            "listen" => json!({"type": "listen", "id": id, "sample_rate": 16_000}),
            "hush" => bare("hush", &id),
            "note" => json!({"type": "note", "id": id, "text": "A shelf."}),
            // A colleague's open question is not asked again, so each has its own words.
            "ask" | "chat" => json!({"type": frame, "id": id, "text": format!("Shelf {id}?")}),
            "edit" => super::code_pad::edit(&id, self.pad_version, (0, 0, "shelf")),
            "cursor" => json!({"type": "cursor", "version": 0, "anchor": 0, "head": 0}),
            "skip" => json!({"type": "skip", "id": id, "question_id": open}),
            "answer" => answer(&id, &open, fixtures::ANSWER),
            "start" | "finish" => bare(frame, &id),
            _ => panic!("how is {frame} sent?"),
        };
        let acts = sent.get("id").is_some();
        let participant = &mut self.participants[from];
        participant.socket.send(sent).await;
        let mut refused = None;
        if acts {
            let what = format!("what came of {frame}");
            // A relayed edit has its author's id too.
            let is_reply = |f: &Value| f["id"] == id.as_str() && f["type"] != "pad_edit";
            let reply = participant.socket.find(what, is_reply).await;
            refused = (reply["type"] == "refused").then(|| text(&reply["code"]));
            self.pad_version = reply["version"].as_u64().unwrap_or(self.pad_version);
        }
        if frame == "finish" && refused.is_none() {
            return "ok".to_owned();
        }
        let mut lines = Vec::new();
        for (at, names) in self.received_frames(from).await.into_iter().enumerate() {
            let (code, received): (Vec<_>, Vec<_>) =
                names.into_iter().partition(|name| name.starts_with("refused "));
            if let Some(code) = code.first() {
                assert!(at == from, "{frame}: somebody else hears of the refusal");
                refused = Some(code["refused ".len()..].to_owned());
            }
            if !received.is_empty() {
                lines.push(format!("{}: {}", self.participants[at].name, received.join(" + ")));
            }
        }
        match refused {
            Some(code) => {
                assert!(lines.is_empty(), "{frame} was refused with {code}, and yet: {lines:?}");
                code
            }
            None if lines.is_empty() => "ok".to_owned(),
            None => format!("ok, {}", lines.join(", ")),
        }
    }

    /// Ensures that a question is open.
    async fn question(&mut self) {
        let id = format!("question-{}", self.sent);
        let ask = json!({"type": "ask", "id": id, "text": "What then?"});
        self.open = Some(text(&self.participants[0].socket.act(ask).await["question_id"]));
        self.received_frames(0).await;
    }

    /// Sends every frame as every member, the owner last, and returns the table rows.
    async fn every_frame(&mut self, state: &str) -> Vec<String> {
        let mut rows = Vec::new();
        for frame in FRAMES {
            for from in (0..self.participants.len()).rev() {
                if state == "begun" && ["answer", "skip"].contains(&frame) {
                    self.question().await;
                }
                // Skip this one, because it would start the interview.
                if state == "before" && frame == "start" && from == 0 {
                    continue;
                }
                // An interviewer may start and finish too, which `http::delivery::schedule` tests.
                let advances = [("before", "start"), ("begun", "finish")].contains(&(state, frame));
                if advances && self.participants[from].name == "interviewer" {
                    continue;
                }
                let outcome = self.send(from, frame).await;
                rows.push(format!(
                    "{state:<8}{frame:<9}{:<13}{outcome}",
                    self.participants[from].name
                ));
            }
        }
        rows
    }
}

/// A frame's name in the table. Presence is omitted, because its timing varies.
fn name_of(frame: &Value) -> Option<String> {
    let kind = text(&frame["type"]);
    match kind.as_str() {
        "presence" => None,
        "refused" => Some(format!("refused {}", text(&frame["code"]))),
        "event" if frame["kind"] == "answer.analysed" => {
            let seen = if frame["data"]["analysis"].is_null() { "no" } else { "with its" };
            Some(format!("answer.analysed, {seen} analysis"))
        }
        "event" => Some(text(&frame["kind"])),
        _ => Some(kind),
    }
}

#[tokio::test]
async fn every_frame_is_allowed_for_exactly_the_member_roles_in_the_table() {
    // On a fast machine this test would exceed the frame rate limit.
    let (org, _file) = org_with("[rooms]\nframes_per_second = 1000\n").await;
    let owner = org.person("interviewer").await;
    let body = json!({"kind": "live", "questions": []});
    let live = owner.api.post("/api/v1/interviews", body).await.ok(201);
    let mut people = vec![("owner", owner)];
    for part in ["candidate", "interviewer", "observer"] {
        let person = org.person(part).await;
        let body = json!({"person_id": person.id, "part": part});
        people[0].1.api.post(&fixtures::path(&live, "/members"), body).await.ok(201);
        people.push((part, person));
    }
    let practising = org.person("candidate").await;
    let practice = fixtures::practice(&practising.api, &[]).await;
    // A non-member, even an admin, gets no ticket and so can send no frames.
    for (interview, stranger) in [(&live, &org.admin), (&practice, &org.admin)] {
        let ticket = fixtures::path(interview, "/ticket");
        stranger.api.post(&ticket, json!({})).await.refused(404, "not_found");
    }
    let mut rows = Vec::new();
    let casts = [("live", Cast::of(&live, people).await), {
        let people = vec![("owner", practising)];
        ("practice", Cast::of(&practice, people).await)
    }];
    for (kind, mut cast) in casts {
        let own = rows.len();
        rows.extend(cast.every_frame("before").await);
        cast.participants[0].socket.act(bare("start", "start")).await;
        cast.received_frames(0).await;
        rows.extend(cast.every_frame("begun").await);
        rows[own..].iter_mut().for_each(|row| *row = format!("{kind:<10}{row}"));
        for participant in &mut cast.participants {
            participant.socket.ends(Some("room_finished"), 1000).await;
        }
    }
    let head = "# Which frame is for whom, and who hears of it (besides the acknowledgement).\n\
        # BLESS=1 writes it anew.\n";
    same_as_golden("rights/frames.txt", &format!("{head}{}\n", rows.join("\n")));
}

#[tokio::test]
async fn permission_table_covers_every_frame_type() {
    let org = shared().await;
    let person = org.person("candidate").await;
    let practice = fixtures::practice(&person.api, &[]).await;
    let mut socket = Socket::join(&person.api, &practice, None).await;
    socket.send(json!({"type": "nonsense"})).await;
    let detail = text(&socket.wait("refused").await["detail"]);
    let (_, known) = detail.split_once("the types are ").unwrap();
    let mut known: Vec<&str> = known.split([',', ' ']).filter(|w| !w.is_empty()).collect();
    known.retain(|word| *word != "and");
    let mut tried = FRAMES.to_vec();
    // The message's list of frame types is maintained separately from the parser, so compare them.
    let reader = include_str!("../../../src/room/protocol/decode.rs");
    let arms = reader.lines().filter_map(|line| line.trim().split_once("\" =>"));
    let mut read: Vec<&str> = arms.filter_map(|(arm, _)| arm.strip_prefix('"')).collect();
    // `hello` is sent once, before the client has a role.
    read.retain(|frame| *frame != "hello");
    for list in [&mut known, &mut tried, &mut read] {
        list.sort_unstable();
    }
    assert_eq!((&known, &read), (&tried, &tried), "{detail}");
}
