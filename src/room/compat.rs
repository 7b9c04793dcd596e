//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

#![allow(missing_docs, reason = "the current types are documented")]

mod frames;
mod requests;

pub use frames::{BadFrame, ClientFrame, ClientRequest, FrameDecision, FrameTopic, read};
pub use requests::{Draft, PrepareError, room_command, simple};

use std::sync::Arc;
use std::time::Instant;

use greenroom_domain::compat::{Freeze, Refusal};
use greenroom_domain::id::QuestionId;

use crate::frame_rate_limit::FrameLimiter;
use crate::hub::RoomConnection;
use crate::send_queue::{EnqueueError, SendQueue};
use crate::speech_channel::{InterimText, SpeakingPermit, SpeechHandle};

#[doc(hidden)]
impl RoomConnection {
    /// Now [`Self::send_frame`].
    pub async fn send(&self, frame: ClientFrame) {
        self.send_frame(frame.into()).await
    }

    /// Now [`Self::frame_limiter`].
    pub fn gate(&self, now: Instant) -> FrameLimiter {
        self.frame_limiter(now)
    }

    /// Now [`Self::speech_handle`].
    pub fn voice(&self) -> SpeechHandle {
        self.speech_handle()
    }
}

#[doc(hidden)]
impl SendQueue {
    /// Now [`Self::send_ephemeral`].
    pub fn ephemeral(&self, topic: FrameTopic, frame: Arc<str>) {
        self.send_ephemeral(topic.into(), frame)
    }

    /// Now [`Self::handshake`].
    pub fn greet(&self, frame: Arc<str>) {
        self.handshake(frame)
    }

    /// Now [`Self::send_reply`].
    pub fn answer(&self, frame: Arc<str>) -> Result<(), EnqueueError> {
        self.send_reply(frame)
    }

    /// Now [`Self::event_when_ready`].
    pub async fn event_when_room(&self, frame: Arc<str>) -> Result<(), EnqueueError> {
        self.event_when_ready(frame).await
    }
}

#[doc(hidden)]
impl SpeechHandle {
    /// Now [`Self::begin_speaking`].
    pub async fn begin(&self, on: Option<QuestionId>) -> Option<Result<SpeakingPermit, Refusal>> {
        self.begin_speaking(on).await.freeze()
    }

    /// Now [`Self::send_frame`].
    pub async fn send(&self, frame: ClientFrame) {
        self.send_frame(frame.into()).await
    }

    /// Now [`Self::reply_ephemeral`].
    pub fn send_ephemeral(&self, subject: FrameTopic, frame: String) {
        self.reply_ephemeral(subject.into(), frame)
    }

    /// Now [`Self::send_interim`].
    pub async fn murmur(&self, interim: InterimText) {
        self.send_interim(interim).await
    }

    /// Now [`Self::reply_ephemeral`].
    pub fn whisper(&self, subject: FrameTopic, frame: String) {
        self.send_ephemeral(subject, frame)
    }

    /// Now [`Self::disconnect`].
    pub fn part(&self) {
        self.disconnect()
    }
}
