//! Moves the write-ahead log into the state's file, and syncs that file.

use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use super::connections::open_writer;
use super::{StateDb, guard};
use crate::{Fault, crash_recovery};

/// WAL pages between checkpoints (16 MiB), so that a hot page is copied only once.
const CHECKPOINT_PAGES: usize = 4_096;

/// Entries before the first checkpoint, at up to about 60 KiB each. Later intervals are estimated
/// from what recent entries wrote.
pub(super) const CHECKPOINT_ENTRIES: usize = 64;

/// Caps that estimate, because every entry writes at least a few pages.
const CHECKPOINT_ENTRIES_MAX: usize = 2_048;

/// How long a disk error may go undetected while snapshots are built.
const SYNC_AFTER: Duration = Duration::from_secs(60);

/// How long a shutdown waits for active readers.
const SHUTDOWN_BUSY_TIMEOUT: Duration = Duration::from_secs(1);

impl StateDb {
    /// Whether [`StateDb::checkpoint`] has something to do.
    pub fn is_checkpoint_due(&self) -> bool {
        self.entries_since_checkpoint.load(Ordering::Relaxed) >= self.due.load(Ordering::Relaxed)
    }

    /// Checkpoints the write-ahead log without blocking the writer. A concurrent call returns at
    /// once.
    pub fn checkpoint(&self) -> Result<(), Fault> {
        let Ok(mut checkpointer) = self.checkpointer.try_lock() else { return Ok(()) };
        let checkpointer = match &mut *checkpointer {
            Some(open) => open,
            closed => closed.insert(open_writer(&self.path)?),
        };

        let entries = self.entries_since_checkpoint.swap(0, Ordering::Relaxed);
        let pages: i64 =
            checkpointer.query_row("PRAGMA wal_checkpoint(PASSIVE)", [], |row| row.get("log"))?;
        // Pages that a reader held back count again, so the next checkpoint comes sooner.
        let pages = usize::try_from(pages).unwrap_or(0).max(1);
        let due = entries.saturating_mul(CHECKPOINT_PAGES) / pages;
        self.due.store(due.clamp(1, CHECKPOINT_ENTRIES_MAX), Ordering::Relaxed);
        Ok(())
    }

    /// Syncs the file and marks a clean shutdown, so that the next start skips its check. Call it
    /// last.
    pub fn close_cleanly(&self) -> Result<(), Fault> {
        let writer = guard(&self.writer);
        // Queries take milliseconds. If a reader takes longer, the next start checks the file.
        writer.busy_timeout(SHUTDOWN_BUSY_TIMEOUT)?;
        let busy: i64 =
            writer.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0))?;
        if busy != 0 {
            return Ok(());
        }
        self.sync()?;
        crash_recovery::mark_clean_shutdown(&self.path)
    }

    /// Syncs periodically to detect disk errors. Not every time, because it delays the journal's
    /// fsync.
    pub(crate) fn sync_if_due(&self) -> Result<(), Fault> {
        let mut synced = guard(&self.synced);
        if synced.elapsed() >= SYNC_AFTER {
            self.sync()?;
            *synced = Instant::now();
        }
        Ok(())
    }

    /// Syncs the state. This also reports errors from earlier background writeback.
    fn sync(&self) -> Result<(), Fault> {
        let sync = || -> std::io::Result<()> {
            match std::fs::File::open(crash_recovery::with_suffix(&self.path, "-wal")) {
                Ok(wal) => wal.sync_all()?,
                Err(error) if error.kind() == std::io::ErrorKind::NotFound => {}
                Err(error) => return Err(error),
            }
            std::fs::File::open(&self.path)?.sync_all()
        };
        sync().map_err(|e| Fault::new(format!("cannot write {}", self.path.display()), e))
    }
}
