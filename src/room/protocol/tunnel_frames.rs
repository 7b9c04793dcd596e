//! The extra frames of a tunnel, which connects a client's socket on a follower to the leader.
//!
//! The tunnel forwards the client's `hello` and receives `seated` with the client's identity. After
//! a leader change it sends `rehello` without a ticket: that was already redeemed, and a node of
//! the same cluster is trusted, on the cluster port only.
//!
//! **Invariant:** neither frame is accepted from a client or sent to one.

use std::borrow::Cow;

use greenroom_domain::id::{PersonId, SessionId};
use greenroom_domain::limit;
use greenroom_domain::text_validation;
use greenroom_domain::time::Time;
use serde::{Deserialize, Serialize};

use super::{BadFrame, HelloFrame, decode};

/// The identity of a tunnel's client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename = "seated", tag = "type")]
pub struct SeatedFrame {
    /// The person.
    pub person_id: PersonId,
    /// Their session.
    pub session_id: Option<SessionId>,
    /// When their external token expires, if they have no session.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
}

/// The first frame of a tunnel that resumes at a new leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename = "rehello", tag = "type")]
pub struct RehelloFrame {
    /// The person.
    pub person_id: PersonId,
    /// Their session, which must still be valid.
    pub session_id: Option<SessionId>,
    /// When their external token expires, if they have no session.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<Time>,
    /// The last event that was forwarded.
    pub after: u64,
}

/// The first frame of a tunnel.
#[derive(Debug)]
pub enum TunnelOpening {
    /// A new client.
    Hello(HelloFrame),
    /// A client that was authenticated before.
    Rehello(RehelloFrame),
}

/// A frame from the leader, parsed only as far as a tunnel needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LeaderFrame {
    /// The client's identity.
    Seated(SeatedFrame),
    /// The room's `welcome`.
    Welcome {
        /// The last durable event.
        seq: u64,
        /// The epoch to which `seq` belongs.
        epoch: String,
        /// Whether the requested events could not be replayed.
        missed: bool,
    },
    /// The event with this sequence number.
    Event(u64),
    /// The `ack` of the frame with this id.
    Answer(String),
    /// The refusal of the frame with this id.
    Refused(String),
    /// The audio stream with this id is fully transcribed.
    Hushed(String),
    /// The node is no longer the leader and is disconnecting its clients.
    Moved,
    /// Anything else.
    Other,
}

/// What a tunnel must keep of a client's frame, in case the leader changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplayPolicy {
    /// The whole frame, until this id is acknowledged or refused.
    Act(String),
    /// The whole frame, until a newer one replaces it.
    Setting,
    /// The id of an audio stream, until it is transcribed. The audio itself is not kept.
    Voice(String),
    /// Nothing: ephemeral frames may be lost.
    Nothing,
}

/// Reads the first frame of a tunnel.
pub fn opening(text: &str) -> Result<TunnelOpening, BadFrame> {
    match decode::kind(text)?.as_str() {
        "rehello" => Ok(TunnelOpening::Rehello(decode::fields(text)?)),
        _ => Ok(TunnelOpening::Hello(decode::hello(text)?)),
    }
}

/// `seated` or `rehello` as a frame.
pub fn frame(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("invariant: ids and numbers have a JSON form")
}

/// Classifies a frame from the leader.
pub fn leader_frame_of(text: &str) -> LeaderFrame {
    #[derive(Deserialize)]
    struct Head<'a> {
        #[serde(rename = "type", borrow)]
        kind: Cow<'a, str>,
        #[serde(default)]
        seq: Option<u64>,
        #[serde(default, borrow)]
        id: Option<Cow<'a, str>>,
        #[serde(default, borrow)]
        code: Option<Cow<'a, str>>,
        #[serde(default, borrow)]
        epoch: Option<Cow<'a, str>>,
        #[serde(default)]
        missed: bool,
    }
    let Ok(head) = serde_json::from_str::<Head<'_>>(text) else { return LeaderFrame::Other };
    match (head.kind.as_ref(), head.seq, head.id) {
        ("event", Some(seq), _) => LeaderFrame::Event(seq),
        ("ack", _, Some(id)) => LeaderFrame::Answer(id.into_owned()),
        ("refused", _, Some(id)) => LeaderFrame::Refused(id.into_owned()),
        ("hushed", _, Some(id)) => LeaderFrame::Hushed(id.into_owned()),
        ("welcome", Some(seq), _) => {
            let epoch = head.epoch.unwrap_or_default().into_owned();
            LeaderFrame::Welcome { seq, epoch, missed: head.missed }
        }
        ("bye", ..) if matches!(head.code.as_deref(), Some("leader_changed" | "draining")) => {
            LeaderFrame::Moved
        }
        ("seated", ..) => {
            serde_json::from_str(text).map_or(LeaderFrame::Other, LeaderFrame::Seated)
        }
        _ => LeaderFrame::Other,
    }
}

/// Classifies a client's frame. The leader validates it.
pub fn replay_policy(text: &str) -> ReplayPolicy {
    #[derive(Deserialize)]
    struct Head<'a> {
        #[serde(rename = "type", borrow)]
        kind: Cow<'a, str>,
        #[serde(default, borrow)]
        id: Option<Cow<'a, str>>,
    }
    let Ok(head) = serde_json::from_str::<Head<'_>>(text) else { return ReplayPolicy::Nothing };
    match (head.kind.as_ref(), head.id) {
        ("set", _) => ReplayPolicy::Setting,
        (_, Some(id)) if text_validation::key("id", &id, limit::CLIENT_ID_CHARS_MAX).is_err() => {
            ReplayPolicy::Nothing
        }
        ("listen", Some(id)) => ReplayPolicy::Voice(id.into_owned()),
        ("start" | "finish" | "ask" | "skip" | "say" | "correct" | "answer" | "note", Some(id)) => {
            ReplayPolicy::Act(id.into_owned())
        }
        ("chat" | "edit", Some(id)) => ReplayPolicy::Act(id.into_owned()),
        _ => ReplayPolicy::Nothing,
    }
}
