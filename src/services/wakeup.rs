//! Wakes a worker whose queue is in the state.

use std::time::{Duration, Instant};

use greenroom_cluster::Replica;

/// The delay after a commit. It limits a worker to ten reads a second, however many writes arrive.
const DEBOUNCE: Duration = Duration::from_millis(100);

/// A long queue is slow to read, so the delay is also this many times the worker's last round.
const REST_FACTOR: u32 = 10;

/// Tells a worker when to read its queue again.
pub(crate) struct Wakeup {
    replica: Replica,
    /// The log index that was applied before the worker's last read.
    seen: u64,
    woken_at: Instant,
}

impl Wakeup {
    pub(crate) fn new(replica: &Replica) -> Wakeup {
        Wakeup { replica: replica.clone(), seen: 0, woken_at: Instant::now() }
    }

    /// Waits for a commit since the last call. The timeout is for work that becomes due with time,
    /// such as a retry.
    pub(crate) async fn wait(&mut self, timeout: Duration) {
        let delay = DEBOUNCE.max(self.woken_at.elapsed() * REST_FACTOR);
        let commit = async {
            self.replica.applied_after(self.seen).await;
            tokio::time::sleep(delay).await;
        };
        tokio::select! {
            () = commit => {}
            () = tokio::time::sleep(timeout) => {}
        }

        self.seen = self.replica.applied_index();
        self.woken_at = Instant::now();
    }
}

#[cfg(test)]
mod tests;
