//! The hub: the registry of rooms in memory.
//!
//! A room's loop starts when the first member joins, and ends some time after the last one leaves.
//! The hub observes applied commands and notifies the affected rooms.

mod command_dispatch;

use std::collections::HashMap;
use std::sync::{Arc, MutexGuard, OnceLock};
use std::time::Instant;

use greenroom_auth::socket_ticket::TicketHolder;
use greenroom_cluster::Replica;
use greenroom_domain::id::{ConnectionId, InterviewId, PersonId};
use greenroom_domain::limit;
use greenroom_runtime::pool::{Requester, RequesterId};
use greenroom_runtime::telemetry::metrics::Metrics;
use tokio::sync::{Notify, mpsc, oneshot, watch};

use super::build_command::AnswerAnalyser;
use super::disconnect::{close_frame, reconnect_delay_ms};
use super::frame_rate_limit::{FrameLimiter, PersonFrameRate};
use super::protocol::{ClientFrame, CloseReason};
pub use super::registry::{Draft, OnDraft, RoomSettings};
use super::registry::{Registry, RoomHandle};
use super::send_queue::{OutgoingFrame, SendQueue};
use super::speech_channel::SpeechHandle;
use super::task::RoomLoop;
pub use super::task_messages::Disconnect;
use super::task_messages::{JoinRoom, RoomInput};

/// The rooms of this node.
#[derive(Clone)]
pub struct Hub {
    inner: Arc<HubInner>,
}

/// A connection's handle to its room.
pub struct RoomConnection {
    connection: ConnectionId,
    room: mpsc::Sender<RoomInput>,
    outbox: SendQueue,
    rate: PersonFrameRate,
    per_second: u32,
}

struct HubInner {
    registry: Arc<Registry>,
    on_finished: OnceLock<OnFinished>,
    session_terms: watch::Sender<()>,
    answers: Notify,
}

/// Called for each finished interview; it must not block.
pub type OnFinished = Box<dyn Fn(InterviewId) + Send + Sync>;

/// Commits queued for one room. A room that falls further behind reads the store instead.
const COMMITS_WAITING_MAX: usize = 256;

/// Join attempts, because a join can race with its room being unloaded.
const JOIN_TRIES: usize = 5;

impl Hub {
    /// Creates a hub that observes every command applied from now on.
    pub fn new(analyser: AnswerAnalyser, rules: RoomSettings) -> Hub {
        let hub = Hub {
            inner: Arc::new(HubInner {
                registry: Arc::new(Registry::new(analyser, rules)),
                on_finished: OnceLock::new(),
                session_terms: watch::Sender::new(()),
                answers: Notify::new(),
            }),
        };
        let rooms = Arc::downgrade(&hub.inner);
        hub.replica().set_on_applied(Box::new(move |envelope, applied| {
            if let Some(inner) = rooms.upgrade() {
                Hub { inner }.applied(envelope, applied);
            }
        }));
        hub
    }

    /// Joins a room; `None` if the room refused the connection or does not exist. The caller must
    /// have ensured that the state is up to date.
    pub async fn join(
        &self,
        holder: TicketHolder,
        after: Option<u64>,
        outbox: SendQueue,
    ) -> Option<RoomConnection> {
        for _ in 0..JOIN_TRIES {
            // Only the leader hosts rooms; otherwise a room would be split across two nodes.
            if self.replica().leader_location() != greenroom_cluster::LeaderLocation::Here {
                outbox.close(close_frame(CloseReason::LeaderChanged, Some(reconnect_delay_ms())));
                return None;
            }
            let room = self.room_handle(holder.interview).inputs;
            let (joined, join_result) = oneshot::channel();
            let join = JoinRoom { holder, after, outbox: outbox.clone(), joined };
            if room.send(RoomInput::Join(join)).await.is_err() {
                continue;
            }
            match join_result.await {
                Ok(Some((connection, rate))) => {
                    let per_second = self.inner.registry.rules().frames_per_second;
                    return Some(RoomConnection { connection, room, outbox, rate, per_second });
                }
                Ok(None) => return None,
                // The loop ended in between; the next attempt starts a new one.
                Err(_) => continue,
            }
        }
        None
    }

    /// Signals each command after which a session may be over, or miss the requirement for staff.
    pub fn watch_session_terms(&self) -> watch::Receiver<()> {
        self.inner.session_terms.subscribe()
    }

    /// Registers the callback for finished interviews. Only the first call has an effect.
    pub fn on_finished(&self, callback: OnFinished) {
        let _ = self.inner.on_finished.set(callback);
    }

    /// Registers the callback for drafts in practices. Only the first call has an effect.
    pub fn on_draft(&self, callback: OnDraft) {
        let _ = self.inner.registry.on_draft.set(callback);
    }

    /// Waits until an answer has been applied since the last call. It serves one caller.
    pub async fn answered(&self) {
        self.inner.answers.notified().await;
    }

    /// Disconnects all members, because the node is stopping.
    pub async fn drain(&self) {
        let handles: Vec<RoomHandle> = self.lock_rooms().values().cloned().collect();
        for handle in handles {
            let _ = handle.inputs.send(RoomInput::Drain).await;
        }
    }

    fn replica(&self) -> &Replica {
        self.inner.registry.replica()
    }

    fn metrics(&self) -> &Metrics {
        self.inner.registry.metrics()
    }

    fn room_handle(&self, interview: InterviewId) -> RoomHandle {
        let mut rooms = self.lock_rooms();
        if let Some(handle) = rooms.get(&interview)
            && !handle.inputs.is_closed()
        {
            return handle.clone();
        }
        let (inputs, received) = mpsc::channel(limit::MAILBOX_INPUTS_MAX);
        let (commits, commit_receiver) = mpsc::channel(COMMITS_WAITING_MAX);
        let handle = RoomHandle { inputs: inputs.clone(), commits };
        rooms.insert(interview, handle.clone());
        self.metrics().rooms.set(rooms.len() as i64);
        let hub = self.clone();
        tokio::spawn(async move {
            let registry = hub.inner.registry.clone();
            let loaded =
                RoomLoop::load(registry, interview, received, inputs.clone(), commit_receiver);
            match Requester::of(RequesterId::Room(interview)).during(loaded).await {
                Ok(Some(task)) => task.requester().during(task.run()).await,
                Ok(None) => {}
                Err(fault) => tracing::error!(%fault, %interview, "a room could not be loaded"),
            }
            hub.forget(interview, &inputs);
        });
        handle
    }

    /// Drops the entry of a loop that has ended.
    fn forget(&self, interview: InterviewId, mailbox: &mpsc::Sender<RoomInput>) {
        let mut rooms = self.lock_rooms();
        if rooms.get(&interview).is_some_and(|handle| handle.inputs.same_channel(mailbox)) {
            rooms.remove(&interview);
            self.metrics().rooms.set(rooms.len() as i64);
        }
    }

    fn send_to_all(&self, input: impl Fn() -> RoomInput) {
        for handle in self.lock_rooms().values() {
            send_input(handle.inputs.clone(), input());
        }
    }

    /// The members who are connected to a room. A room that is too busy to say counts as empty.
    pub async fn present(&self, interview: InterviewId) -> Vec<PersonId> {
        let Some(handle) = self.lock_rooms().get(&interview).cloned() else { return Vec::new() };
        let (reply, present) = oneshot::channel();
        drop(handle.inputs.try_send(RoomInput::Present(reply)));
        drop(handle);
        present.await.unwrap_or_default()
    }

    fn lock_rooms(&self) -> MutexGuard<'_, HashMap<InterviewId, RoomHandle>> {
        self.inner.registry.lock_rooms()
    }
}

/// Delivers a rare input that must not be lost. It is queued at once, so that no later frame
/// overtakes it; only a full mailbox needs a task that waits.
fn send_input(inputs: mpsc::Sender<RoomInput>, input: RoomInput) {
    let Err(mpsc::error::TrySendError::Full(input)) = inputs.try_send(input) else { return };
    tokio::spawn(async move {
        let _ = inputs.send(input).await;
    });
}

impl RoomConnection {
    /// Sends a frame to the room. Waits if the room is busy, which slows only this connection.
    pub async fn send_frame(&self, frame: ClientFrame) {
        let _ = self.room.send(RoomInput::Frame(self.connection, frame)).await;
    }

    /// Shows the other members that this person is in the call, until the connection ends.
    pub async fn mark_in_call(&self) {
        let _ = self.room.send(RoomInput::InCall(self.connection)).await;
    }

    /// Creates the limiter for this connection's frames.
    pub fn frame_limiter(&self, now: Instant) -> FrameLimiter {
        FrameLimiter::new(self.per_second, self.rate.clone(), now)
    }

    /// Replies directly, to refuse a frame. Waits for queue space, which slows only this
    /// connection.
    pub async fn reply(&self, frame: String) {
        let _ = self.outbox.event_when_ready(frame.into()).await;
    }

    /// The handle for this connection's speech.
    pub fn speech_handle(&self) -> SpeechHandle {
        SpeechHandle::new(self.connection, self.room.clone(), self.outbox.clone())
    }

    /// Sends an optional last frame and closes.
    pub fn close(&self, last: Option<String>, code: u16) {
        self.outbox.close(OutgoingFrame::Close(last.map(Into::into), code));
    }

    /// Sends `bye` and closes.
    pub fn dismiss(&self, why: CloseReason) {
        self.outbox.close(close_frame(why, None));
    }

    /// Leaves the room.
    pub async fn leave(self, disconnect: Disconnect) {
        let _ = self.room.send(RoomInput::Leave(self.connection, disconnect)).await;
    }

    /// The connection's id.
    pub fn connection(&self) -> ConnectionId {
        self.connection
    }
}
