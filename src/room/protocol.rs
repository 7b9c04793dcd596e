//! The frames of the `greenroom.v1` WebSocket protocol, with their parser and serialiser.
//!
//! **Invariant:** a frame is parsed completely or refused with a reason; nothing is guessed.
//!
//! **Invariant:** `tests/golden/frames.json` has every frame in both directions.

mod decode;
mod encode;
mod pad_frames;
mod word_timestamps;

pub mod tunnel_frames;

pub use decode::{hello, read};
pub use encode::{
    HeardFrame, WelcomeFrame, ack, bye, heard, hearing, hint, hushed, partial, pong, refused,
    signal, welcome,
};
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{PersonId, QuestionId};
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::interviews::pad::PadEdit;
use greenroom_domain::refusal::Refusal;
pub use pad_frames::PadCursor;
use serde_json::value::RawValue;
pub use word_timestamps::{check_duration, check_words};

/// The subprotocol's name.
pub const SUBPROTOCOL: &str = "greenroom.v1";

/// What a client sends after its `hello`.
#[derive(Debug)]
pub enum ClientFrame {
    /// A durable request with a client-chosen id.
    Act {
        /// The id, which makes a resend idempotent.
        id: String,
        /// The request.
        wish: ClientRequest,
    },
    /// Text that is still being typed or spoken.
    Partial {
        /// The question that it relates to.
        question_id: Option<QuestionId>,
        /// The whole text so far.
        text: String,
    },
    /// Opens an audio stream; binary frames carry audio from now on.
    Listen(ListenRequest),
    /// Ends the audio stream.
    Hush {
        /// The stream's id.
        id: String,
    },
    /// WebRTC signalling to one member.
    Signal {
        /// The recipient.
        to: PersonId,
        /// Opaque data for the other browser.
        data: Box<RawValue>,
    },
    /// Sets this connection's assistance level.
    Set {
        /// The level, 1 to 3.
        assist_intensity: u8,
    },
    /// Asks for a `pong` with the same content.
    Ping {
        /// The content.
        at: Box<RawValue>,
    },
    /// An edit of the code pad.
    Edit(PadEdit),
    /// The sender's selection in the code pad.
    Cursor(PadCursor),
}

/// The request that opens an audio stream.
#[derive(Clone, Debug)]
pub struct ListenRequest {
    /// The stream's id; reusing it resumes the stream.
    pub id: String,
    /// The question being answered.
    pub question_id: Option<QuestionId>,
    /// Samples per second.
    pub sample_rate: u32,
    /// The offset in the stream at which the following audio starts.
    pub from_s: Milli,
    /// Whether the microphone may differ from that of the connection's previous stream.
    pub new_microphone: bool,
}

/// What a durable frame requests, before ids and an analysis are added.
#[derive(Debug)]
pub enum ClientRequest {
    /// Starts the interview.
    Start,
    /// Finishes the interview.
    Finish,
    /// Asks a question.
    Ask {
        /// Its text.
        text: String,
    },
    /// Skips a question.
    Skip {
        /// The question.
        question_id: QuestionId,
    },
    /// Adds to the transcript.
    Say {
        /// The question that it relates to.
        question_id: Option<QuestionId>,
        /// The text.
        text: String,
        /// Word timings.
        words: Option<Vec<TimedWord>>,
    },
    /// Corrects the sender's own transcript.
    Correct {
        /// The event to correct.
        seq: u64,
        /// The new text.
        text: String,
    },
    /// Submits an answer.
    Answer {
        /// The question.
        question_id: QuestionId,
        /// The answer; `None` means the transcript since the question.
        text: Option<String>,
        /// Word timings.
        words: Option<Vec<TimedWord>>,
        /// How long it took.
        duration_s: Option<Milli>,
    },
    /// Stores a note.
    Note {
        /// The note.
        text: String,
        /// The question that it relates to.
        question_id: Option<QuestionId>,
    },
    /// Writes in the chat.
    Chat {
        /// The message.
        text: String,
    },
}

/// The first frame of a connection.
#[derive(Debug)]
pub struct HelloFrame {
    /// The single-use ticket.
    pub ticket: String,
    /// The last event that the client has; `None`: only new ones are wanted.
    pub after: Option<u64>,
}

/// A refused frame, with its id if it had a valid one.
#[derive(Debug)]
pub struct BadFrame {
    /// The frame's id.
    pub id: Option<String>,
    /// The reason.
    pub refusal: Refusal,
}

/// Why the server closes a connection, as a `bye` frame and a close code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CloseReason {
    /// The node is stopping.
    Draining,
    /// This node is no longer the leader.
    LeaderChanged,
    /// The client reads too slowly.
    SlowReader,
    /// Too many sockets of one person in one room.
    TooManySockets,
    /// The ticket is used, expired or unknown.
    TicketInvalid,
    /// No longer a member.
    Removed,
    /// The session ended.
    SessionEnded,
    /// The interview is over.
    RoomFinished,
}

impl CloseReason {
    /// The code in the `bye` frame.
    pub const fn code(self) -> &'static str {
        match self {
            CloseReason::Draining => "draining",
            CloseReason::LeaderChanged => "leader_changed",
            CloseReason::SlowReader => "slow_reader",
            CloseReason::TooManySockets => "too_many_sockets",
            CloseReason::TicketInvalid => "ticket_invalid",
            CloseReason::Removed => "removed",
            CloseReason::SessionEnded => "session_ended",
            CloseReason::RoomFinished => "room_finished",
        }
    }

    /// The WebSocket close code.
    pub const fn close_code(self) -> u16 {
        match self {
            CloseReason::Draining | CloseReason::LeaderChanged => 1012,
            CloseReason::SlowReader | CloseReason::TooManySockets => 1013,
            CloseReason::TicketInvalid | CloseReason::Removed | CloseReason::SessionEnded => 1008,
            CloseReason::RoomFinished => 1000,
        }
    }

    const fn detail(self) -> &'static str {
        match self {
            CloseReason::Draining => "this node is stopping; reconnect with your last seq",
            CloseReason::LeaderChanged => "the leader has changed; reconnect with your last seq",
            CloseReason::SlowReader => {
                "this connection reads too slowly; reconnect with your last seq"
            }
            CloseReason::TooManySockets => {
                "you have too many connections to this room; close another tab"
            }
            CloseReason::TicketInvalid => "the ticket is used, expired or unknown; get a new one",
            CloseReason::Removed => "you are no longer a member of this interview",
            CloseReason::SessionEnded => "your session has ended; sign in again",
            CloseReason::RoomFinished => "the interview is over",
        }
    }
}

/// Application close codes, and those of RFC 6455 that we use.
pub mod close {
    /// Three bad frames.
    pub const BAD_FRAMES: u16 = 4400;
    /// No `hello` in time.
    pub const NO_HELLO: u16 = 4408;
    /// Too fast for too long.
    pub const TOO_FAST: u16 = 4429;
    /// The first frame was not a `hello`.
    pub const POLICY: u16 = 1008;
    /// Not UTF-8.
    pub const NOT_UTF8: u16 = 1007;
    /// Over the frame limit.
    pub const TOO_BIG: u16 = 1009;
}
