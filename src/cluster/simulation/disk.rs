//! A node's simulated disk: real files, with random sync latency and failures.

use std::io;
use std::ops::RangeBounds;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;
use std::{fmt::Debug, sync::Arc};

use greenroom_store::journal::Committer;
use openraft::storage::{IOFlushed, LogState, RaftLogStorage};
use openraft::{AsyncRuntime, OptionalSend, RaftLogReader};
use tokio::sync::Notify;

use super::rng::SimRng;
use super::runtime::{SimTasks, Simulated};
use super::{InjectedBug, SimTypes};
use crate::log_storage::LogAdapter;
use crate::raft_types::{Entry, LogId};

/// Caps a write at 1.6 s, which is longer than any election.
const SLOWNESS_MAX: u64 = 400;

/// One disk, which survives its node's crashes.
pub(super) struct SimDisk {
    rng: SimRng,
    /// The permanent slowdown factor.
    base: u64,
    /// An additional, temporary slowdown factor.
    slowness: AtomicU64,
    is_failing: AtomicBool,
    written: Notify,
}

impl SimDisk {
    pub(super) fn new(rng: SimRng, base: u64) -> Arc<SimDisk> {
        Arc::new(SimDisk {
            rng,
            base,
            slowness: AtomicU64::new(1),
            is_failing: AtomicBool::new(false),
            written: Notify::new(),
        })
    }

    pub(super) fn slow_down(&self, times: u64) {
        self.slowness.store(times, Ordering::Relaxed);
    }

    /// Makes the next journal write fail.
    pub(super) fn fail(&self) {
        self.is_failing.store(true, Ordering::Relaxed);
    }

    /// Clears all faults, after a crash or at the end.
    pub(super) fn repair(&self) {
        self.is_failing.store(false, Ordering::Relaxed);
        self.slow_down(1);
    }

    pub(super) fn is_failing(&self) -> bool {
        self.is_failing.load(Ordering::Relaxed)
    }

    /// How long applying a batch, or copying a snapshot, takes.
    pub(super) fn work_time(&self) -> Duration {
        self.rng.micros(20, 600) * self.slowness.load(Ordering::Relaxed) as u32
    }

    fn sync_time(&self) -> Duration {
        let slowness = self.base * self.slowness.load(Ordering::Relaxed);
        self.rng.micros(200, 4_000) * slowness.min(SLOWNESS_MAX) as u32
    }

    /// Syncs pending writes after a random delay. A crash in between loses them.
    pub(super) async fn run(self: Arc<SimDisk>, mut journal: Committer) {
        loop {
            self.written.notified().await;
            SimTasks::sleep(self.sync_time()).await;
            if self.is_failing() {
                // A write whose fsync failed may or may not be on disk.
                if self.rng.permille(500) {
                    journal.step();
                }
                journal.fail();
            }
            journal.step();
        }
    }
}

/// Our log adapter on a simulated disk.
#[derive(Clone)]
pub(super) struct LogOnDisk {
    pub(super) log: LogAdapter<Simulated>,
    pub(super) disk: Arc<SimDisk>,
    pub(super) injected_bug: InjectedBug,
}

impl RaftLogReader<SimTypes> for LogOnDisk {
    async fn try_get_log_entries<RB: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: RB,
    ) -> Result<Vec<Entry>, io::Error> {
        self.log.try_get_log_entries(range).await
    }

    async fn read_vote(&mut self) -> Result<Option<openraft::alias::VoteOf<SimTypes>>, io::Error> {
        self.log.read_vote().await
    }
}

impl RaftLogStorage<SimTypes> for LogOnDisk {
    type LogReader = LogAdapter<Simulated>;

    async fn get_log_state(&mut self) -> Result<LogState<SimTypes>, io::Error> {
        self.log.get_log_state().await
    }

    async fn get_log_reader(&mut self) -> LogAdapter<Simulated> {
        self.log.clone()
    }

    async fn save_vote(
        &mut self,
        vote: &openraft::alias::VoteOf<SimTypes>,
    ) -> Result<(), io::Error> {
        // The disk waits after the notification, so the write is queued by then.
        self.disk.written.notify_one();
        self.log.save_vote(vote).await
    }

    async fn save_committed(&mut self, committed: Option<LogId>) -> Result<(), io::Error> {
        self.log.save_committed(committed).await
    }

    async fn read_committed(&mut self) -> Result<Option<LogId>, io::Error> {
        self.log.read_committed().await
    }

    async fn append<I>(
        &mut self,
        entries: I,
        callback: IOFlushed<SimTypes>,
    ) -> Result<(), io::Error>
    where
        I: IntoIterator<Item = Entry> + OptionalSend,
        I::IntoIter: OptionalSend,
    {
        self.disk.written.notify_one();
        if self.injected_bug == InjectedBug::TellsBeforeTheDisk {
            callback.io_completed(Ok(()));
            return self.log.append(entries, IOFlushed::noop()).await;
        }
        self.log.append(entries, callback).await
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> Result<(), io::Error> {
        self.disk.written.notify_one();
        self.log.truncate_after(last).await
    }

    async fn purge(&mut self, log_id: LogId) -> Result<(), io::Error> {
        self.disk.written.notify_one();
        self.log.purge(log_id).await
    }
}
