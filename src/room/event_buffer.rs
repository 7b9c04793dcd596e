//! A ring buffer of recent event frames, for clients that reconnect quickly.

use std::collections::VecDeque;
use std::sync::Arc;

use greenroom_domain::limit;

/// The newest events as frames.
#[derive(Default)]
pub(super) struct EventRing {
    frames: VecDeque<(u64, Arc<str>)>,
    bytes: usize,
}

impl EventRing {
    /// Appends an event and evicts the oldest ones over the limits.
    pub(super) fn push(&mut self, seq: u64, frame: Arc<str>) {
        self.bytes += frame.len();
        self.frames.push_back((seq, frame));
        while self.frames.len() > limit::RING_EVENTS || self.bytes > limit::RING_BYTES_MAX {
            match self.frames.pop_front() {
                Some((_, frame)) => self.bytes -= frame.len(),
                None => return,
            }
        }
    }

    /// The frames after `seq` up to `head`, if the buffer has all of them.
    pub(super) fn after(&self, seq: u64, head: u64) -> Option<Vec<(u64, Arc<str>)>> {
        let first = self.frames.front()?.0;
        if seq >= head || first > seq + 1 {
            return None;
        }
        Some(self.frames.iter().filter(|(at, _)| *at > seq).cloned().collect())
    }
}
