//! A connection's send queue: a bounded queue between the room and the socket.
//!
//! It carries three kinds of frame. Events must not be lost, so a full queue refuses them and the
//! room replays them from the store. Replies to the connection's own frames can use a reserve.
//! Ephemeral frames are dropped to make space for both, and for a slow reader a newer one replaces
//! an older one on the same topic. A slow reader's memory is therefore bounded.
//!
//! **Invariant:** frames leave the queue in the order in which they entered it.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use greenroom_domain::id::{ConnectionId, PersonId, QuestionId};
use greenroom_domain::limit;
use tokio::sync::Notify;

/// An item to send on a connection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OutgoingFrame {
    /// A text frame.
    Frame(Arc<str>),
    /// The last frame, if any, and the close code.
    Close(Option<Arc<str>>, u16),
}

/// The topic of an ephemeral frame; a newer frame on the same topic supersedes an older one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FrameTopic {
    /// A member's partial text.
    Partial(PersonId),
    /// The meters for the reader's own partial answer.
    Meters(Option<QuestionId>),
    /// Who is connected.
    Presence,
    /// The reader's own interim transcription.
    Heard,
    /// The reader's audio status.
    Hearing,
    /// A connection's selection in the code pad.
    Cursor(ConnectionId),
    /// Never superseded: a hint, or WebRTC signalling.
    Single,
}

/// Why a frame was not queued.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EnqueueError {
    /// The queue is full.
    Full,
    /// The reader is gone, or the queue was closed.
    Closed,
}

/// The sending half, held by the room.
#[derive(Debug)]
pub struct SendQueue(Arc<SharedQueue>);

/// The receiving half, held by the socket.
#[derive(Debug)]
pub struct SendQueueReader(Arc<SharedQueue>);

/// Creates both halves.
pub fn outbox() -> (SendQueue, SendQueueReader) {
    let shared = Arc::new(SharedQueue::default());
    (SendQueue(shared.clone()), SendQueueReader(shared))
}

#[derive(Debug, Default)]
struct SharedQueue {
    queue: Mutex<FrameQueue>,
    /// Signals a new frame, or that the last sender was dropped.
    pushed: Notify,
    /// Signals that frames were dequeued.
    taken: Notify,
}

#[derive(Debug, Default)]
struct FrameQueue {
    waiting: VecDeque<QueuedFrame>,
    bytes: usize,
    ephemeral: EphemeralUsage,
    /// Senders besides the first.
    more_senders: usize,
    /// No sender is left.
    abandoned: bool,
    /// No more frames are accepted.
    closed: bool,
}

/// The size of the droppable part of the queue.
#[derive(Debug, Default)]
struct EphemeralUsage {
    frames: usize,
    bytes: usize,
}

#[derive(Debug)]
struct QueuedFrame {
    what: OutgoingFrame,
    /// `None` if the frame must not be dropped.
    topic: Option<FrameTopic>,
}

impl SendQueue {
    /// Queues the connection's first frame regardless of its size, because it cannot be replayed.
    pub fn handshake(&self, frame: Arc<str>) {
        // This fails only if the reader is gone.
        let _ = self.put(frame, usize::MAX, usize::MAX);
    }

    /// Queues a frame that must not be lost, if there is space.
    pub fn event(&self, frame: Arc<str>) -> Result<(), EnqueueError> {
        self.put(frame, limit::OUTBOX_FRAMES_MAX, limit::OUTBOX_BYTES_MAX)
    }

    /// Queues a reply to one of the connection's own frames, using the reserve if needed.
    pub fn send_reply(&self, frame: Arc<str>) -> Result<(), EnqueueError> {
        let frames = limit::OUTBOX_FRAMES_MAX + limit::OUTBOX_ANSWERS_MAX;
        self.put(frame, frames, 2 * limit::OUTBOX_BYTES_MAX)
    }

    /// Queues a frame that must not be lost, waiting for space.
    pub async fn event_when_ready(&self, frame: Arc<str>) -> Result<(), EnqueueError> {
        loop {
            let taken = self.0.taken.notified();
            match self.event(frame.clone()) {
                Err(EnqueueError::Full) => taken.await,
                done => return done,
            }
        }
    }

    /// Queues a frame that may be dropped.
    pub fn send_ephemeral(&self, topic: FrameTopic, frame: Arc<str>) {
        let mut queue = self.0.lock();
        if queue.closed || frame.len() > limit::OUTBOX_EPHEMERAL_BYTES_MAX {
            return;
        }
        // A reader that keeps up gets every one of them.
        if queue.waiting.len() >= limit::OUTBOX_BEHIND_FRAMES {
            queue.forget(topic);
        }
        while queue.ephemeral.frames >= limit::OUTBOX_EPHEMERAL_MAX
            || queue.ephemeral.bytes + frame.len() > limit::OUTBOX_EPHEMERAL_BYTES_MAX
        {
            queue.drop_oldest_ephemeral();
        }
        queue.ephemeral.frames += 1;
        queue.ephemeral.bytes += frame.len();
        queue.push(QueuedFrame { what: OutgoingFrame::Frame(frame), topic: Some(topic) });
        drop(queue);
        self.0.pushed.notify_one();
    }

    /// Queues the close, which always fits. Nothing is accepted after it.
    pub fn close(&self, close_frame: OutgoingFrame) {
        let mut queue = self.0.lock();
        if queue.closed {
            return;
        }
        queue.closed = true;
        queue.push(QueuedFrame { what: close_frame, topic: None });
        drop(queue);
        self.0.pushed.notify_one();
        self.0.taken.notify_waiters();
    }

    fn put(&self, frame: Arc<str>, frames: usize, bytes: usize) -> Result<(), EnqueueError> {
        let mut queue = self.0.lock();
        if queue.closed {
            return Err(EnqueueError::Closed);
        }
        // An empty queue takes a frame of any size, such as the welcome to a room of 500.
        let fits = |queue: &FrameQueue| {
            queue.waiting.is_empty()
                || (queue.waiting.len() < frames && queue.bytes + frame.len() <= bytes)
        };
        while !fits(&queue) && queue.ephemeral.frames > 0 {
            queue.drop_oldest_ephemeral();
        }
        if !fits(&queue) {
            return Err(EnqueueError::Full);
        }
        queue.push(QueuedFrame { what: OutgoingFrame::Frame(frame), topic: None });
        drop(queue);
        self.0.pushed.notify_one();
        Ok(())
    }
}

impl Clone for SendQueue {
    fn clone(&self) -> SendQueue {
        self.0.lock().more_senders += 1;
        SendQueue(self.0.clone())
    }
}

impl Drop for SendQueue {
    fn drop(&mut self) {
        let mut queue = self.0.lock();
        match queue.more_senders.checked_sub(1) {
            Some(senders) => queue.more_senders = senders,
            None => {
                queue.abandoned = true;
                drop(queue);
                self.0.pushed.notify_one();
            }
        }
    }
}

impl SendQueueReader {
    /// Waits for frames and dequeues a batch; false once no more can come.
    pub async fn take(&mut self, batch: &mut Vec<OutgoingFrame>, frames_max: usize) -> bool {
        loop {
            let pushed = self.0.pushed.notified();
            let ended = {
                let mut queue = self.0.lock();
                let frames = queue.waiting.len().min(frames_max);
                for _ in 0..frames {
                    batch.extend(queue.pop());
                }
                if queue.waiting.is_empty() && queue.waiting.capacity() > RETAINED_CAPACITY {
                    queue.waiting = VecDeque::new();
                }
                queue.abandoned
            };
            if !batch.is_empty() {
                self.0.taken.notify_waiters();
                return true;
            }
            if ended {
                return false;
            }
            pushed.await;
        }
    }
}

/// The capacity that an idle connection keeps; most never queue more frames.
const RETAINED_CAPACITY: usize = 16;

impl Drop for SendQueueReader {
    fn drop(&mut self) {
        let mut queue = self.0.lock();
        queue.closed = true;
        queue.waiting = VecDeque::new();
        drop(queue);
        self.0.taken.notify_waiters();
    }
}

impl SharedQueue {
    fn lock(&self) -> MutexGuard<'_, FrameQueue> {
        self.queue.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl FrameQueue {
    fn push(&mut self, waiting: QueuedFrame) {
        self.bytes += waiting.what.bytes();
        self.waiting.push_back(waiting);
    }

    fn pop(&mut self) -> Option<OutgoingFrame> {
        let waiting = self.waiting.pop_front()?;
        self.uncount(&waiting);
        Some(waiting.what)
    }

    /// Drops the oldest frame on a topic.
    fn forget(&mut self, topic: FrameTopic) {
        if self.ephemeral.frames > 0 && topic != FrameTopic::Single {
            self.remove_first(|waiting| waiting.topic == Some(topic));
        }
    }

    fn drop_oldest_ephemeral(&mut self) {
        self.remove_first(|waiting| waiting.topic.is_some());
    }

    fn remove_first(&mut self, which: impl Fn(&QueuedFrame) -> bool) {
        if let Some(index) = self.waiting.iter().position(which)
            && let Some(waiting) = self.waiting.remove(index)
        {
            self.uncount(&waiting);
        }
    }

    fn uncount(&mut self, waiting: &QueuedFrame) {
        let bytes = waiting.what.bytes();
        self.bytes -= bytes;
        if waiting.topic.is_some() {
            self.ephemeral.frames -= 1;
            self.ephemeral.bytes -= bytes;
        }
    }
}

impl OutgoingFrame {
    fn bytes(&self) -> usize {
        match self {
            OutgoingFrame::Frame(text) => text.len(),
            OutgoingFrame::Close(text, _) => text.as_ref().map_or(0, |text| text.len()),
        }
    }
}

#[cfg(test)]
mod tests;
