//! The envelope around every command: requester, time, origin and idempotency key.

use serde::{Deserialize, Serialize};

use super::Command;
use crate::id::PersonId;
use crate::time::Time;

/// The version that this build writes; a node that reads a higher one stops.
pub const ENVELOPE_VERSION: u8 = 1;

/// A command with its metadata, as stored in the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Envelope {
    /// [`ENVELOPE_VERSION`] of the proposer.
    pub v: u8,
    /// The proposer's clock; it never goes back within one journal.
    pub at: Time,
    /// The requester; `None` for the server itself and for unauthenticated callers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<PersonId>,
    /// The request id, for logs and the audit log.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub request_id: Option<String>,
    /// The client's network, for the audit log. A full IP address could not be erased from there.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The idempotency key, stored atomically with the effect.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub once: Option<IdempotencyKey>,
    /// The command.
    pub command: Command,
}

/// The key under which a request's first result is stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IdempotencyKey {
    /// The key's owner, so that keys of different people never collide.
    pub scope: String,
    /// The `Idempotency-Key`, or a frame's `id` with its room.
    pub key: String,
    /// SHA-256 of method, route and body; empty for frames, where the key alone identifies the
    /// request.
    pub fingerprint: String,
}

impl Envelope {
    /// Parses an envelope. The parser of all commands is large, and this compiles it only once.
    pub fn from_json(text: &str) -> serde_json::Result<Envelope> {
        serde_json::from_str(text)
    }

    /// Wraps a command that the server issues itself.
    pub fn own(at: Time, command: Command) -> Envelope {
        let v = ENVELOPE_VERSION;
        Envelope { v, at, by: None, request_id: None, from: None, once: None, command }
    }
}
