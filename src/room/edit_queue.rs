//! Chooses the next edit of a code pad, so that a distant author is not starved.
//!
//! An edit is refused if another one came first. A nearby author who keeps typing would always come
//! first, so after a refusal the others wait for the retry.

use std::collections::VecDeque;
use std::time::Duration;

use greenroom_domain::id::ConnectionId;
use tokio::time::Instant;

/// The longest wait for one retry: three round trips on a satellite link.
const HOLD: Duration = Duration::from_secs(2);

/// The edits that wait to be proposed.
pub(super) struct EditQueue<T> {
    waiting: VecDeque<(ConnectionId, T)>,
    /// The authors who were refused, in that order.
    retrying: VecDeque<ConnectionId>,
    /// When the first of them loses their turn.
    held_until: Option<Instant>,
}

impl<T> EditQueue<T> {
    pub(super) fn new() -> Self {
        EditQueue { waiting: VecDeque::new(), retrying: VecDeque::new(), held_until: None }
    }

    pub(super) fn waiting(&self) -> usize {
        self.waiting.len()
    }

    pub(super) fn push(&mut self, from: ConnectionId, edit: T) {
        self.waiting.push_back((from, edit));
    }

    /// The edit to propose now, if any.
    pub(super) fn pop(&mut self, now: Instant) -> Option<(ConnectionId, T)> {
        while let Some(&first) = self.retrying.front() {
            if now < *self.held_until.get_or_insert(now + HOLD) {
                let retry = self.waiting.iter().position(|(from, _)| *from == first)?;
                return self.waiting.remove(retry);
            }
            self.release(first);
        }
        self.waiting.pop_front()
    }

    /// When a waiting edit can go ahead without the retry.
    pub(super) fn due(&self) -> Option<Instant> {
        self.held_until.filter(|_| !self.waiting.is_empty())
    }

    /// Reserves a turn for an author whose edit was stale.
    pub(super) fn hold_for(&mut self, from: ConnectionId) {
        if !self.retrying.contains(&from) {
            self.retrying.push_back(from);
        }
    }

    /// Ends an author's turn.
    pub(super) fn release(&mut self, from: ConnectionId) {
        if self.retrying.front() == Some(&from) {
            self.held_until = None;
        }
        self.retrying.retain(|other| *other != from);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NEAR: ConnectionId = ConnectionId(uuid::Uuid::from_u128(1));
    const FAR: ConnectionId = ConnectionId(uuid::Uuid::from_u128(2));

    #[test]
    fn a_retry_goes_before_edits_that_arrived_earlier() {
        let (mut queue, now) = (EditQueue::new(), Instant::now());
        queue.hold_for(FAR);
        queue.push(NEAR, "typed");
        assert_eq!(queue.pop(now), None);
        queue.push(FAR, "retry");
        assert_eq!(queue.pop(now), Some((FAR, "retry")));
        queue.release(FAR);
        assert_eq!(queue.pop(now), Some((NEAR, "typed")));
    }

    #[test]
    fn repeated_stale_edits_do_not_extend_the_wait() {
        let (mut queue, now) = (EditQueue::new(), Instant::now());
        queue.hold_for(FAR);
        queue.push(NEAR, "typed");
        assert_eq!(queue.pop(now), None);
        queue.hold_for(FAR);
        queue.push(FAR, "stale");
        assert_eq!(queue.due(), Some(now + HOLD));
        assert_eq!(queue.pop(now + HOLD), Some((NEAR, "typed")));
    }
}
