//! The journal's writer thread: commits all queued writes at once, then runs their callbacks.

use std::sync::mpsc::Receiver;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use super::checkpointer::Checkpointer;
use super::database::JournalDb;
use super::{COMMITTED, CommitTiming, JournalWrite, OnWritten, PendingLog, guard};

/// Writes per transaction, which bounds how long the first one waits for the others.
const WRITES_PER_SYNC_MAX: usize = 1_024;

/// Bytes between checkpoints. SQLite would checkpoint inside a commit, delaying its callers; we do
/// it after the callbacks.
const CHECKPOINT_BYTES: usize = 2 << 20;

/// The writing side of the log.
pub struct Committer {
    db: JournalDb,
    pub(super) received: Receiver<(Instant, JournalWrite)>,
    pending: Arc<Mutex<PendingLog>>,
    on_written: OnWritten,
    pub(super) broken: Option<String>,
    unsaved_bytes: usize,
    /// `None` in tests that step the journal manually.
    checkpointer: Option<Checkpointer>,
}

impl Committer {
    pub(super) fn new(
        db: JournalDb,
        received: Receiver<(Instant, JournalWrite)>,
        pending: Arc<Mutex<PendingLog>>,
        on_written: OnWritten,
    ) -> Committer {
        let (broken, unsaved_bytes, checkpointer) = (None, 0, None);
        Committer { db, received, pending, on_written, broken, unsaved_bytes, checkpointer }
    }

    /// Writes until it is told to stop.
    pub(super) fn run(mut self, checkpointer: Checkpointer) {
        self.checkpointer = Some(checkpointer);
        while self.received.recv().is_ok_and(|first| !self.commit(first)) {}
    }

    /// Commits a write and all queued behind it, then runs the callbacks. Returns whether to stop.
    pub(super) fn commit(&mut self, (since, first): (Instant, JournalWrite)) -> bool {
        let waited = since.elapsed();
        let mut batch = vec![first];
        while batch.len() < WRITES_PER_SYNC_MAX {
            match self.received.try_recv() {
                Ok((_, write)) => batch.push(write),
                Err(_) => break,
            }
        }
        let stop = batch.iter().any(|write| matches!(write, JournalWrite::Stop));
        let is_ping_only = batch.iter().all(|write| matches!(write, JournalWrite::Ask(_)));
        if self.broken.is_none() && !is_ping_only {
            let committed = guard(&self.pending).committed.clone();
            if let Err(error) =
                write_batch(&mut self.db, &batch, committed.as_deref(), waited, &self.on_written)
            {
                self.broken = Some(format!("the journal cannot be written: {error}"));
            } else {
                clear_written(&self.pending, &batch, committed.as_deref());
            }
        }
        self.unsaved_bytes += batch.iter().map(JournalWrite::bytes).sum::<usize>();
        let scrubbed = self.scrub_if_asked(&batch);
        for write in batch {
            let scrub = matches!(write, JournalWrite::Scrub(_));
            write.finish(match (&self.broken, &scrubbed) {
                (Some(why), _) => Err(std::io::Error::other(why.clone())),
                (None, Err(why)) if scrub => Err(std::io::Error::other(why.clone())),
                (None, _) => Ok(()),
            });
        }
        // After a failed fsync the disk's content is unknown, and a retry would falsely succeed.
        // The write-ahead log is still intact, and the next start checkpoints it again.
        if self.broken.is_none()
            && let Err(error) = self.checkpoint_if_due()
        {
            tracing::error!(%error, "the journal's checkpoint failed");
            self.broken = Some(format!("the journal cannot be written: {error}"));
        }
        stop
    }

    /// Scrubs the file if the batch requests it. If a reader is active or the disk is too full for
    /// a copy, nothing is lost and the request can be repeated.
    fn scrub_if_asked(&mut self, batch: &[JournalWrite]) -> Result<(), String> {
        if self.broken.is_some()
            || !batch.iter().any(|write| matches!(write, JournalWrite::Scrub(_)))
        {
            return Ok(());
        }
        self.db.scrub().map_err(|error| {
            let why = format!("the journal could not be scrubbed: {error}");
            if error.sqlite_error_code() == Some(rusqlite::ErrorCode::SystemIoFailure) {
                self.broken = Some(why.clone());
            }
            why
        })
    }

    /// Checkpoints the write-ahead log once it is large enough.
    fn checkpoint_if_due(&mut self) -> std::io::Result<()> {
        if self.unsaved_bytes < CHECKPOINT_BYTES {
            return Ok(());
        }
        let may_checkpoint = match &mut self.checkpointer {
            Some(checkpointer) => checkpointer.poll_or_start()?,
            None => true,
        };
        if may_checkpoint {
            self.unsaved_bytes = 0;
            self.db.checkpoint().map_err(std::io::Error::other)?;
        }
        Ok(())
    }
}

fn write_batch(
    db: &mut JournalDb,
    batch: &[JournalWrite],
    committed: Option<&[u8]>,
    waited: Duration,
    on_written: &OnWritten,
) -> Result<(), rusqlite::Error> {
    let mut started = Instant::now();
    db.write(|tx| {
        for write in batch {
            match write {
                JournalWrite::Append(entries, _) => {
                    for (index, payload) in entries {
                        tx.entry(*index, payload)?;
                    }
                }
                JournalWrite::Marker(name, payload, _) => tx.marker(name, payload)?,
                JournalWrite::Truncate(index, _) => tx.truncate(*index)?,
                JournalWrite::Purge(upto, payload, _) => tx.purge(*upto, payload)?,
                JournalWrite::Scrub(_) | JournalWrite::Ask(_) | JournalWrite::Stop => {}
            }
        }
        if let Some(payload) = committed {
            tx.marker(COMMITTED, payload)?;
        }
        started = Instant::now();
        Ok(())
    })?;
    on_written(CommitTiming { waited, synced: started.elapsed() });
    Ok(())
}

/// Drops the written entries from memory, unless a newer one has replaced them.
fn clear_written(pending: &Mutex<PendingLog>, batch: &[JournalWrite], committed: Option<&[u8]>) {
    let mut pending = guard(pending);
    for write in batch {
        if let JournalWrite::Append(entries, _) = write {
            for (index, payload) in entries {
                if pending.entries.get(index).is_some_and(|waiting| Arc::ptr_eq(waiting, payload)) {
                    pending.entries.remove(index);
                }
            }
        }
    }
    if committed.is_some() && pending.committed.as_deref() == committed {
        pending.committed = None;
    }
}
