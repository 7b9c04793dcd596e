//! Checkpoints the journal's write-ahead log on a background thread.
//!
//! Copying and syncing a few megabytes would block the writer for ten milliseconds or more. The
//! writer then only checkpoints what it wrote meanwhile, which is much faster. That step is needed
//! because SQLite restarts a write-ahead log only once all of it is checkpointed.

use std::fs::File;
use std::io;
use std::path::Path;
use std::sync::mpsc::{SyncSender, sync_channel};
use std::sync::{Arc, Mutex};
use std::thread::JoinHandle;

use rusqlite::Connection;

use super::{Fault, database, guard};

/// A thread with a connection of its own.
pub(super) struct Checkpointer {
    /// Dropped to stop the thread.
    requests: Option<SyncSender<()>>,
    /// The result of the last checkpoint, until it is collected.
    outcome: Arc<Mutex<Option<io::Result<()>>>>,
    /// Whether a checkpoint was requested and its result not yet collected.
    busy: bool,
    thread: Option<JoinHandle<()>>,
}

impl Checkpointer {
    pub(super) fn start(journal: &Path) -> Result<Checkpointer, Fault> {
        let db = database::connect(journal)?;
        let file = File::open(journal)
            .map_err(|e| Fault::new(format!("cannot open {}", journal.display()), e))?;
        let outcome = Arc::default();
        // One slot suffices: the next request comes only after the result.
        let (sender, receiver) = sync_channel(1);
        let shared_outcome = Arc::clone(&outcome);
        let thread = std::thread::Builder::new()
            .name("journal-mover".to_owned())
            .spawn(move || {
                while receiver.recv().is_ok() {
                    *guard(&shared_outcome) = Some(work(&db, &file));
                }
            })
            .map_err(|e| Fault::new("cannot start the journal's checkpoint thread", e))?;
        Ok(Checkpointer { requests: Some(sender), outcome, busy: false, thread: Some(thread) })
    }

    /// Requests a checkpoint unless one is running. Returns whether the previous one has finished,
    /// so that the writer can checkpoint the rest.
    pub(super) fn poll_or_start(&mut self) -> io::Result<bool> {
        if self.busy
            && let Some(outcome) = guard(&self.outcome).take()
        {
            self.busy = false;
            return outcome.map(|()| true);
        }
        if !self.busy
            && let Some(sender) = &self.requests
        {
            self.busy = sender.try_send(()).is_ok();
        }
        // If the thread has ended, the writer does the checkpoint itself.
        Ok(!self.busy)
    }
}

fn work(db: &Connection, file: &File) -> io::Result<()> {
    database::checkpoint(db).map_err(io::Error::other)?;
    // SQLite syncs only if nothing was written meanwhile, which would leave it to the writer.
    file.sync_data()
}

impl Drop for Checkpointer {
    fn drop(&mut self) {
        self.requests = None;
        if let Some(thread) = self.thread.take() {
            let _ = thread.join();
        }
    }
}
