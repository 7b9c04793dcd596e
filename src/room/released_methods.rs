//! The released names of methods. Rust allows them only in the crate of their type; all other
//! released names are in the root crate's `compat`. Use the new names.

use std::sync::Arc;
use std::time::Instant;

use crate::frame_rate_limit::FrameLimiter;
use crate::hub::RoomConnection;
use crate::send_queue::{EnqueueError, FrameTopic, SendQueue};
use crate::speech_channel::{InterimText, SpeechHandle};

#[doc(hidden)]
impl RoomConnection {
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
    /// Now [`Self::send_interim`].
    pub async fn murmur(&self, interim: InterimText) {
        self.send_interim(interim).await
    }

    /// Now [`Self::send_ephemeral`].
    pub fn whisper(&self, subject: FrameTopic, frame: String) {
        self.send_ephemeral(subject, frame)
    }

    /// Now [`Self::disconnect`].
    pub fn part(&self) {
        self.disconnect()
    }
}
