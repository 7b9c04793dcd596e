//! Client frames as released. Its parser refuses newer frames, as that release did.

use std::time::Instant;

use greenroom_domain::compat::{self, NewerVariant};
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::frozen;
use greenroom_domain::id::{ConnectionId, PersonId, QuestionId};
use greenroom_domain::interviews::analysis::TimedWord;
use greenroom_domain::interviews::pad::PadEdit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use serde_json::value::RawValue;

use crate::frame_rate_limit::{self, FrameLimiter};
use crate::protocol::{self, ListenRequest, PadCursor};
use crate::send_queue;

frozen! {
    #[derive(Debug)]
    pub enum ClientFrame = protocol::ClientFrame {
        Act { id: String, wish: ClientRequest },
        Partial { question_id: Option<QuestionId>, text: String },
        Listen(value: ListenRequest),
        Hush { id: String },
        Signal { to: PersonId, data: Box<RawValue> },
        Set { assist_intensity: u8 },
        Ping { at: Box<RawValue> },
        Edit(value: PadEdit),
        Cursor(value: PadCursor),
    }
}

frozen! {
    #[derive(Debug)]
    pub enum ClientRequest = protocol::ClientRequest {
        Start,
        Finish,
        Ask { text: String },
        Skip { question_id: QuestionId },
        Say { question_id: Option<QuestionId>, text: String, words: Option<Vec<TimedWord>> },
        Correct { seq: u64, text: String },
        Answer {
            question_id: QuestionId,
            text: Option<String>,
            words: Option<Vec<TimedWord>>,
            duration_s: Option<Milli>,
        },
        Note { text: String, question_id: Option<QuestionId> },
        Chat { text: String },
    }
}

frozen! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum FrameTopic = send_queue::FrameTopic {
        Partial(value: PersonId),
        Meters(value: Option<QuestionId>),
        Presence,
        Heard,
        Hearing,
        Cursor(value: ConnectionId),
        Single,
    }
}

frozen! {
    #[derive(Debug)]
    pub enum FrameDecision = frame_rate_limit::FrameDecision {
        Pass(value: ClientFrame, kind: &'static str),
        Refuse(value: String, kind: RefusalCode),
        RefuseAndClose(value: String, kind: RefusalCode, close: u16),
    }
}

#[derive(Debug)]
pub struct BadFrame {
    pub id: Option<String>,
    pub refusal: compat::Refusal,
}

impl From<protocol::BadFrame> for BadFrame {
    fn from(bad: protocol::BadFrame) -> Self {
        Self { id: bad.id, refusal: bad.refusal.into() }
    }
}

pub fn read(text: &str) -> Result<(ClientFrame, &'static str), BadFrame> {
    let (frame, kind) = protocol::read(text)?;
    Ok((
        frame.try_into().map_err(|newer| BadFrame { id: None, refusal: refusal(newer).into() })?,
        kind,
    ))
}

#[doc(hidden)]
impl FrameLimiter {
    /// Now [`Self::check_text`].
    pub fn receive(&mut self, text: &str, now: Instant) -> FrameDecision {
        released(self.check_text(text, now))
    }

    /// Now [`Self::check_binary`].
    pub fn receive_binary(
        &mut self,
        bytes: usize,
        has_audio_stream: bool,
        now: Instant,
    ) -> Option<FrameDecision> {
        self.check_binary(bytes, has_audio_stream, now).map(released)
    }
}

fn released(decision: frame_rate_limit::FrameDecision) -> FrameDecision {
    decision.try_into().unwrap_or_else(|newer| {
        FrameDecision::Refuse(protocol::refused(None, &refusal(newer)), RefusalCode::FrameBad)
    })
}

fn refusal(newer: NewerVariant) -> Refusal {
    Refusal::new(RefusalCode::FrameBad, newer.to_string())
}
