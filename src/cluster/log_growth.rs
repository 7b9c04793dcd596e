//! Tracks the log's growth since the last compaction, to decide when a snapshot is due.

use std::sync::atomic::{AtomicU64, Ordering};

use greenroom_domain::limit;
use tokio::sync::Notify;

/// The bytes appended since the last compaction.
pub(super) struct LogGrowth {
    bytes: AtomicU64,
    pub(super) notify: Notify,
}

/// The compaction task is woken each time this many bytes have been appended.
const CHECK_EVERY_BYTES: u64 = 1 << 20;

impl LogGrowth {
    pub(super) fn new(bytes: u64) -> LogGrowth {
        let growth = LogGrowth { bytes: AtomicU64::new(0), notify: Notify::new() };
        growth.add(bytes);
        growth
    }

    /// Counts appended bytes.
    pub(super) fn add(&self, bytes: u64) {
        let before = self.bytes.fetch_add(bytes, Ordering::Relaxed);
        if before / CHECK_EVERY_BYTES != (before + bytes) / CHECK_EVERY_BYTES {
            self.notify.notify_one();
        }
    }

    /// Resets the count after a compaction.
    pub(super) fn reset(&self) {
        self.bytes.store(0, Ordering::Relaxed);
    }

    /// Whether a snapshot is due. It needs a log of at least half the state's size, so large states
    /// are copied rarely.
    pub(super) fn is_due(&self, state_bytes: u64) -> bool {
        self.bytes.load(Ordering::Relaxed) >= limit::SNAPSHOT_BYTES.max(state_bytes / 2)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn snapshot_threshold_depends_on_log_and_state_size() {
        let growth = LogGrowth::new(limit::SNAPSHOT_BYTES - 1);
        assert!(!growth.is_due(0));
        growth.add(1);
        assert!(growth.is_due(0) && growth.is_due(2 * limit::SNAPSHOT_BYTES));
        assert!(!growth.is_due(2 * limit::SNAPSHOT_BYTES + 2));
        growth.reset();
        assert!(!growth.is_due(0));
    }
}
