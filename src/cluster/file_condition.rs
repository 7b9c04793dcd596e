//! What this node knows about the condition of its uploaded files.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use greenroom_domain::file::FileRef;
use greenroom_domain::id::FileId;
use tokio::sync::Semaphore;

/// The condition, shared by requests and background jobs.
#[derive(Default)]
pub(super) struct FileCondition(Mutex<FileFindings>);

#[derive(Default)]
pub(super) struct FileFindings {
    /// Files of which this node has no intact copy and found none elsewhere.
    pub(super) lost: BTreeMap<FileId, FileRef>,
    /// The files that it still has to fetch.
    pub(super) missing: u64,
    /// Whether it has every file that can be had.
    pub(super) is_complete: bool,
    /// Whether every file that can leave the database has left it.
    pub(super) is_moved: bool,
    write_failed_at: Option<Instant>,
    transfers: BTreeMap<u64, Arc<Semaphore>>,
}

/// The lost files that are remembered and listed.
pub const LOST_FILES_MAX: usize = 1_000;

/// The transfers that run at once to one node, so that a slow one cannot fill the memory.
const TRANSFERS_MAX: usize = 8;

/// How long a failed write counts against this node, unless a later one succeeds.
const WRITE_FAILURE_TIME: Duration = Duration::from_secs(60);

impl FileCondition {
    pub(super) fn lock(&self) -> MutexGuard<'_, FileFindings> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn note_lost(&self, file: &FileRef) {
        let lost = &mut self.lock().lost;
        if lost.len() < LOST_FILES_MAX && lost.insert(file.id, file.clone()).is_none() {
            tracing::error!(file = %file.id, "an uploaded file is damaged, and no copy was found");
        }
    }

    pub(super) fn note_write(&self, succeeded: bool) {
        self.lock().write_failed_at = (!succeeded).then(Instant::now);
    }

    pub(super) fn cannot_write(&self) -> bool {
        self.lock().write_failed_at.is_some_and(|at| at.elapsed() < WRITE_FAILURE_TIME)
    }

    /// The permits for transfers to a node.
    pub(super) fn transfers_to(&self, node: u64) -> Arc<Semaphore> {
        let permits = || Arc::new(Semaphore::new(TRANSFERS_MAX));
        self.lock().transfers.entry(node).or_insert_with(permits).clone()
    }
}
