//! The link between a connection's transcription task and its room's loop.
//!
//! Final transcripts reach the room through the log, like any other command. This link covers what
//! only the room knows: who may speak, when they must stop, and who sees interim text.

use greenroom_domain::id::{ConnectionId, QuestionId};
use greenroom_domain::refusal::Refusal;
use tokio::sync::{mpsc, oneshot};

use super::disconnect::{close_frame, reconnect_delay_ms};
use super::protocol::{ClientFrame, CloseReason};
use super::send_queue::{FrameTopic, SendQueue};
pub use super::task_messages::{InterimText, SpeakingPermit, SpeechProblem};
use super::task_messages::{RoomInput, SpeechInput};

/// A transcription task's handle to its room.
#[derive(Clone)]
pub struct SpeechHandle {
    connection: ConnectionId,
    room: mpsc::Sender<RoomInput>,
    outbox: SendQueue,
}

impl SpeechHandle {
    pub(super) fn new(
        connection: ConnectionId,
        room: mpsc::Sender<RoomInput>,
        outbox: SendQueue,
    ) -> SpeechHandle {
        SpeechHandle { connection, room, outbox }
    }

    /// The connection's id.
    pub fn connection(&self) -> ConnectionId {
        self.connection
    }

    /// Asks whether the person may speak now; `None` if the room has dropped the connection.
    pub async fn begin_speaking(
        &self,
        on: Option<QuestionId>,
    ) -> Option<Result<SpeakingPermit, Refusal>> {
        let (sender, receiver) = oneshot::channel();
        self.send_input(SpeechInput::Begin(on, sender)).await;
        receiver.await.ok()
    }

    /// Shows interim text to the other members.
    pub async fn send_interim(&self, interim: InterimText) {
        self.send_input(SpeechInput::Murmur(interim)).await;
    }

    /// Tells the other members whether this person is being transcribed.
    pub async fn set_streaming(&self, is_open: bool) {
        self.send_input(SpeechInput::Streaming(is_open)).await;
    }

    /// Tells the members why this person's speech is not being stored, or that it is again.
    pub async fn set_problem(&self, problem: Option<SpeechProblem>) {
        self.send_input(SpeechInput::Problem(problem)).await;
    }

    /// Sends a frame to the room on behalf of the connection.
    pub async fn send_frame(&self, frame: ClientFrame) {
        let _ = self.room.send(RoomInput::Frame(self.connection, frame)).await;
    }

    /// Sends the speaker a frame that must not be lost.
    pub async fn reply(&self, frame: String) {
        let _ = self.outbox.event_when_ready(frame.into()).await;
    }

    /// Sends the speaker an ephemeral frame.
    pub fn reply_ephemeral(&self, subject: FrameTopic, frame: String) {
        self.outbox.send_ephemeral(subject, frame.into());
    }

    /// Tells the client to reconnect; it resumes after its last durable passage.
    pub fn disconnect(&self) {
        self.outbox.close(close_frame(CloseReason::LeaderChanged, Some(reconnect_delay_ms())));
    }

    async fn send_input(&self, speech: SpeechInput) {
        let _ = self.room.send(RoomInput::Speech(self.connection, speech)).await;
    }
}
