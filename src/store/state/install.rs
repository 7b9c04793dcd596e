//! Replaces the state's file, to install a snapshot or to scrub erased data.

use std::path::{Path, PathBuf};
use std::sync::PoisonError;
use std::time::Duration;

use rusqlite::Connection;

use super::{READERS, StateDb, guard, open_reader, open_readers, open_writer};
use crate::data_dir::restrict;
use crate::{Fault, chunked_write, crash_recovery, schema};

/// How long a statement waits for another process's lock; rusqlite's default.
const BUSY: Duration = Duration::from_secs(5);

impl StateDb {
    /// Replaces the state with a snapshot. Readers wait only during the rename.
    pub fn install(&self, snapshot: &Path) -> Result<(), Fault> {
        schema::check_state(&open_reader(snapshot)?)?;
        let fresh = crash_recovery::with_suffix(&self.path, ".new");
        chunked_write::file(snapshot, &fresh)?;
        let mut writer = guard(&self.writer);
        self.exchange(&mut writer, |own, writer, checkpointer| {
            own.swap(&fresh, writer, checkpointer)
        })
    }

    /// Rewrites the state, so that no deleted data remains in its pages or write-ahead log. Writes
    /// wait throughout, readers only during the rename. Returns false if another connection is
    /// reading the file; the caller must retry.
    pub fn scrub(&self) -> Result<bool, Fault> {
        let fresh = crash_recovery::with_suffix(&self.path, ".new");
        chunked_write::remove(&fresh)?;
        let mut writer = guard(&self.writer);
        // Our readers are blocked meanwhile, so do not wait for other connections.
        writer.busy_timeout(Duration::ZERO)?;
        let scrubbed = self.scrub_with(&mut writer, &fresh);
        writer.busy_timeout(BUSY)?;
        scrubbed
    }

    fn scrub_with(&self, writer: &mut Connection, fresh: &Path) -> Result<bool, Fault> {
        let name = fresh.to_string_lossy();
        let written = writer.execute("VACUUM INTO ?1", [&*name]).map_err(Fault::from);
        if let Err(fault) = written {
            chunked_write::remove(fresh)?;
            return Err(fault);
        }
        let kept = restrict(fresh, 0o600).and_then(|()| match crash_recovery::boot_id() {
            Some(_) => Ok(()),
            None => std::fs::File::open(fresh)?.sync_all(),
        });
        kept.map_err(|e| Fault::new(format!("cannot save {}", fresh.display()), e))?;
        self.exchange(writer, |own, writer, checkpointer| {
            let taken = own.rename_into_place(fresh, writer, checkpointer)?;
            if !taken {
                chunked_write::remove(fresh)?;
            }
            Ok(taken)
        })
    }

    /// Runs `work` with all read connections closed.
    fn exchange<T>(
        &self,
        writer: &mut Connection,
        work: impl FnOnce(&StateDb, &mut Connection, &mut Connection) -> Result<T, Fault>,
    ) -> Result<T, Fault> {
        guard(&self.rooms).clear();
        let mut checkpointer = guard(&self.checkpointer);
        let mut readers = guard(&self.readers);
        while readers.len() < READERS {
            readers = self.returned.wait(readers).unwrap_or_else(PoisonError::into_inner);
        }
        readers.clear();
        let done = work(self, writer, &mut checkpointer);
        self.accounts.clear();
        self.key_changes.fetch_add(1, std::sync::atomic::Ordering::SeqCst);
        // If reopening fails, waiting readers get empty connections and fail instead of hanging.
        *readers = match open_readers(&self.path) {
            Ok(opened) => opened,
            Err(_) => {
                (0..READERS).map(|_| Connection::open_in_memory()).collect::<Result<_, _>>()?
            }
        };
        drop(readers);
        self.returned.notify_all();
        done
    }

    fn swap(
        &self,
        fresh: &Path,
        writer: &mut Connection,
        checkpointer: &mut Connection,
    ) -> Result<(), Fault> {
        if !self.rename_into_place(fresh, writer, checkpointer)? {
            // A snapshot build or an external tool is reading the file, so replace its pages in one
            // transaction instead of renaming.
            let copied = install_through(writer, fresh);
            let _ = std::fs::remove_file(fresh);
            return copied;
        }
        Ok(())
    }

    /// Renames another file over the state; false if another connection is reading it.
    fn rename_into_place(
        &self,
        fresh: &Path,
        writer: &mut Connection,
        checkpointer: &mut Connection,
    ) -> Result<bool, Fault> {
        let busy: i64 =
            writer.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0))?;
        if busy != 0 {
            return Ok(false);
        }
        // The write-ahead log is fully checkpointed, and closing the last connection deletes it, so
        // it cannot be applied to the new file.
        *checkpointer = Connection::open_in_memory()?;
        *writer = Connection::open_in_memory()?;
        crash_recovery::mark_replacement_unsynced(&self.path, fresh)?;
        replace(fresh, &self.path)
            .map_err(|e| Fault::new(format!("cannot replace {}", self.path.display()), e))?;
        *writer = open_writer(&self.path)?;
        *checkpointer = open_writer(&self.path)?;
        Ok(true)
    }
}

fn install_through(writer: &mut Connection, snapshot: &Path) -> Result<(), Fault> {
    let source = open_reader(snapshot)?;
    let copy = rusqlite::backup::Backup::new(&source, writer)?;
    match copy.step(-1)? {
        rusqlite::backup::StepResult::Done => Ok(()),
        other => Err(Fault::plain(format!("the snapshot could not be installed: {other:?}"))),
    }
}

/// Renames a database that has no write-ahead log over a closed one.
fn replace(fresh: &Path, path: &Path) -> std::io::Result<()> {
    for suffix in ["-wal", "-shm"] {
        match std::fs::remove_file(crash_recovery::with_suffix(path, suffix)) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
    }
    std::fs::rename(fresh, path)?;
    crash_recovery::sync_folder(path)
}

/// Opens the state. If it is damaged, it is set aside (the path is returned) and starts empty, to
/// be rebuilt from the snapshot and the journal.
pub fn open_or_recover(path: &Path) -> Result<(StateDb, Option<PathBuf>), Fault> {
    crash_recovery::recover(path, StateDb::open)
}
