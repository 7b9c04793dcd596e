//! The JSON messages on a participant's data channel, and the reasons for refusing a join.

use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::interview::MemberRole;
use serde::{Deserialize, Serialize};

/// Who a participant is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Identity {
    /// The person.
    pub person_id: PersonId,
    /// The name that the others see.
    pub display_name: String,
    /// Their role in the interview.
    pub part: MemberRole,
}

/// The tracks that a participant wants to send. This is the only message from a client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sending {
    /// Whether the microphone is unmuted.
    pub microphone: bool,
    /// Whether the camera is on.
    pub camera: bool,
    /// Whether they share their screen.
    pub screen: bool,
}

/// Why a participant's connection ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LeaveReason {
    /// The connection closed or went silent.
    Disconnected,
    /// The same person joined again.
    Replaced,
    /// The person was removed from the room, or their session ended.
    Revoked,
    /// The interview is over.
    Finished,
    /// This node no longer hosts the room. The client joins again.
    Moved,
}

/// Why a person cannot join a call.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum JoinError {
    /// The SDP offer is invalid, for this reason.
    #[error("{0}")]
    Offer(String),
    /// No seat is free for this person.
    #[error("this call is full; wait until another participant leaves")]
    CallFull,
    /// The node forwards as many participants as it can.
    #[error("this node has reached its limit of call participants; try again later")]
    NodeFull,
    /// An automatic reconnect would replace the person's call on another device.
    #[error("you have joined this call on another device; join without `resume` to move it here")]
    OtherDevice,
    /// The media port is not open.
    #[error("calls are unavailable because the media port is not open; run `greenroom doctor`")]
    Unavailable,
    /// The person, or the one who invited them, has their share of the node's seats.
    #[error(
        "too many calls of one organiser are running on this server; try again when one has ended"
    )]
    ShareUsed,
    /// The call process ended before it answered.
    #[error("the call server is restarting; try again in a moment")]
    Restarting,
}

/// A message to a client.
#[derive(Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub(super) enum ServerMessage<'a> {
    Roster(&'a Roster),
    Heartbeat,
    Bye { reason: LeaveReason },
}

/// A call as one participant sees it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(super) struct Roster {
    /// The recipient's seat.
    pub(super) you: usize,
    pub(super) participants: Vec<RosterEntry>,
    /// The seat of the active speaker.
    pub(super) speaker: Option<usize>,
    /// The seat that shares its screen.
    pub(super) presenter: Option<usize>,
    /// Whether the shared screen is forwarded to the recipient.
    pub(super) screen_forwarded: bool,
    /// Whether the recipient must stop sending video, because their upload is congested.
    pub(super) pause_video: bool,
    /// The most bits per second that the viewers of the recipient's camera can take, if limited.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) camera_bitrate: Option<u32>,
    /// The same for the recipient's shared screen.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) screen_bitrate: Option<u32>,
}

/// One participant in a [`Roster`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(super) struct RosterEntry {
    pub(super) seat: usize,
    #[serde(flatten)]
    pub(super) identity: Identity,
    pub(super) microphone: bool,
    pub(super) camera: bool,
    /// Whether their camera is forwarded to the recipient.
    pub(super) camera_forwarded: bool,
    pub(super) quality: Quality,
}

/// The quality of a participant's connection, best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Quality {
    Good,
    Fair,
    Poor,
    /// Not connected yet, or silent.
    Connecting,
}
