//! Capacities and per-requester shares of a node's resource pools (`pool`).
//!
//! No requester can take all of a resource, and a reserve keeps signing in and out, disabling,
//! erasing and ending available under overload.

/// The limits of one pool, in its own units: slots or bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PoolLimits {
    /// The total capacity.
    pub units: usize,
    /// The part of it reserved for vital operations.
    pub reserve: usize,
    /// The most that one person may hold at once.
    pub person: usize,
    /// The most that anonymous callers from one network may hold at once.
    pub network: usize,
    /// Requests of one requester that may wait; further ones are refused.
    pub waiting: usize,
}

/// Concurrent password hashes: each takes 19 MiB and a core for tens of milliseconds. An office
/// that signs in at nine shares one queue and does not delay others.
pub const HASHES: PoolLimits =
    PoolLimits { units: 3, reserve: 1, person: 1, network: 2, waiting: 64 };

/// People who create an account on a join page. A lecture hall waits here, where there is room for
/// it, and leaves the queue of [`HASHES`] to those who sign in.
pub const JOINS: PoolLimits =
    PoolLimits { units: 16, reserve: 0, person: 4, network: 4, waiting: 1_024 };

/// Read connections for requests: more than there are cores, so that heavy readers leave some for
/// light ones. Waiters are requests, which time out.
pub const READERS: PoolLimits =
    PoolLimits { units: 8, reserve: 2, person: 2, network: 2, waiting: 1_024 };

/// Extra read connections for the node's own work, which never waits for requests.
pub const READERS_OF_NODE: usize = 2;

/// Bytes of request bodies in memory: forty of the largest CVs, or ten recordings. One person can
/// send six CVs at once, and one network a thousand sign-ins.
pub const BODIES: PoolLimits = PoolLimits {
    units: 224 << 20,
    reserve: 16 << 20,
    person: 32 << 20,
    network: 16 << 20,
    waiting: 0,
};

/// Bytes of recordings being transcribed. They also count as bodies and stay for minutes, so they
/// get a small part of that pool. One person may have one of the longest, or many short ones.
pub const RECORDINGS: PoolLimits =
    PoolLimits { units: 64 << 20, reserve: 0, person: 20 << 20, network: 0, waiting: 0 };

/// Recordings that are being imported or wait for their speakers to be mapped. Each has a file on
/// disk and a decoder process, or up to 1 MiB of text.
pub const RECORDING_IMPORTS: PoolLimits =
    PoolLimits { units: 32, reserve: 0, person: 4, network: 0, waiting: 0 };

/// Bytes of request bodies on a disk of this size: a sixteenth of it, and at most 63 of the largest
/// applications. A job fair behind one address can use a third.
pub fn spooled_bodies(disk_bytes: u64) -> PoolLimits {
    let largest = (super::APPLICATION_BYTES_MAX + super::FORM_BYTES_MAX) as u64;
    let share = (disk_bytes / super::ADDED_SHARE_OF_DISK / 3).clamp(largest, 21 * largest) as usize;
    PoolLimits { units: 3 * share, reserve: 0, person: share, network: share, waiting: 0 }
}

/// Received forms whose files are being parsed and stored. Each has a second copy on disk, and a
/// malformed one is in memory.
pub const DOCUMENT_FORMS: PoolLimits =
    PoolLimits { units: 8, reserve: 0, person: 2, network: 2, waiting: 64 };

/// Uploaded files parsed concurrently: each may take a core and 384 MiB. A waiting one is a request
/// body, which [`BODIES`] limits.
pub const DOCUMENTS: PoolLimits =
    PoolLimits { units: 2, reserve: 0, person: 1, network: 1, waiting: 16 };

/// Bytes of parsed files in memory, until they are decoded or sent. The largest list takes 40 MB.
pub const PARSER_RESULTS: PoolLimits =
    PoolLimits { units: 192 << 20, reserve: 0, person: 96 << 20, network: 96 << 20, waiting: 0 };

/// Runs of the content model: each uses all cores for seconds.
pub const CONTENT_MODEL: PoolLimits =
    PoolLimits { units: 1, reserve: 0, person: 1, network: 0, waiting: 4 };

/// Runs of the sentence encoder outside a content check: a CV takes all cores for two seconds.
pub const ENCODER: PoolLimits = CONTENT_MODEL;

/// Candidate lists imported concurrently: the largest takes 60 MB and the log for seconds.
pub const LIST_IMPORTS: PoolLimits = DOCUMENTS;

/// Exports assembled concurrently: each reads all of a person's data.
pub const EXPORTS: PoolLimits =
    PoolLimits { units: 1, reserve: 0, person: 1, network: 1, waiting: 2 };

/// Exports on disk until they are downloaded: each may be half a GiB, and a slow client keeps it
/// there. Two per person, because the next may start while the first is still being sent.
pub const EXPORTS_KEPT: PoolLimits =
    PoolLimits { units: 16, reserve: 0, person: 2, network: 2, waiting: 0 };

/// Live tickets: 30 s at a thousand sockets per second. A tenth is more than any client opens.
pub const TICKETS: PoolLimits =
    PoolLimits { units: 30_000, reserve: 0, person: 3_000, network: 3_000, waiting: 0 };

/// Idempotency results kept only in this node's memory: one per ticket of the last 30 seconds, and
/// the far fewer backups of the last day.
pub const RESULTS: PoolLimits = TICKETS;

/// Requests that one node forwards concurrently.
pub const FORWARDS: PoolLimits =
    PoolLimits { units: 1_024, reserve: 128, person: 256, network: 256, waiting: 256 };

/// Proposals waiting for the log. Beyond it callers are told to retry instead of queueing for
/// minutes.
pub const PROPOSALS: PoolLimits =
    PoolLimits { units: 4_096, reserve: 256, person: 1_024, network: 1_024, waiting: 0 };

/// Concurrent LLM requests: small model servers handle them in sequence anyway.
pub const CHATS: PoolLimits =
    PoolLimits { units: 4, reserve: 0, person: 2, network: 1, waiting: 0 };

/// Authenticated sockets of one node: a tenth is more than any panel has tabs.
pub const SEATS: PoolLimits =
    PoolLimits { units: super::SOCKETS_MAX, reserve: 0, person: 2_000, network: 0, waiting: 0 };

/// Bodies of refused requests that are being drained, so that their senders receive the response.
/// Each takes about 64 KiB; beyond it connections are closed at once.
pub const UNWANTED: PoolLimits =
    PoolLimits { units: 512, reserve: 0, person: 0, network: 128, waiting: 0 };

/// Threads that analyse text; the actual number depends on the cores. Waiters are requests, which
/// time out.
pub const TEXTS: PoolLimits =
    PoolLimits { units: 1, reserve: 0, person: 1, network: 1, waiting: 1_024 };

/// Passages transcribed concurrently; the actual number depends on the cores. Each waiting one is
/// up to 1.8 MB of audio.
pub const SPEECH: PoolLimits =
    PoolLimits { units: 1, reserve: 0, person: 1, network: 1, waiting: 16 };

/// The same for a remote transcriber: eight speakers who finish a sentence at once.
pub const SPEECH_OUTSIDE: PoolLimits = PoolLimits { units: 8, ..SPEECH };
