//! Replaces the state's file, to install a snapshot or to scrub erased data.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::sync::{MutexGuard, PoisonError};
use std::time::Duration;

use rusqlite::Connection;

use super::connections::{READERS, open_reader, open_readers, open_writer};
use super::frozen_view::FILE_SWAP;
use super::{StateDb, guard};
use crate::schema::empty_views::{self, Reader};
use crate::{Fault, chunked_write, crash_recovery, schema};

impl StateDb {
    /// Replaces the state with a snapshot. Readers wait only during the rename.
    pub fn install(&self, snapshot: &Path) -> Result<(), Fault> {
        schema::check_state(&open_reader(snapshot)?)?;
        let _turn = guard(&self.replacing);
        let fresh = crash_recovery::with_suffix(&self.path, ".new");
        chunked_write::file(snapshot, &fresh)?;
        let mut writer = guard(&self.writer);
        let readers = self.idle_readers(Duration::MAX);
        let readers = readers.ok_or_else(|| Fault::plain("the state is still being read"))?;
        self.exchange(&mut writer, readers, |writer| self.swap(&fresh, writer))
    }

    /// Runs `work` with all connections closed, except the writer.
    pub(super) fn exchange<T>(
        &self,
        writer: &mut Connection,
        mut readers: MutexGuard<'_, Vec<Reader>>,
        work: impl FnOnce(&mut Connection) -> Result<T, Fault>,
    ) -> Result<T, Fault> {
        guard(&self.rooms).clear();
        let mut checkpointer = guard(&self.checkpointer);
        *checkpointer = None;
        readers.clear();
        let done = work(writer);
        // Also after a failure, which may have replaced the file.
        let renewed = empty_views::renew(writer);
        self.accounts.clear();
        self.key_changes.fetch_add(1, std::sync::atomic::Ordering::SeqCst);
        // If reopening fails, waiting readers get empty connections and fail instead of hanging.
        *readers = match open_readers(&self.path) {
            Ok(opened) => opened,
            Err(_) => {
                let empty = |_| Connection::open_in_memory().map(Reader::new);
                (0..READERS).map(empty).collect::<Result<_, _>>()?
            }
        };
        drop(readers);
        self.returned.notify_all();

        let done = done?;
        renewed?;
        Ok(done)
    }

    fn swap(&self, fresh: &Path, writer: &mut Connection) -> Result<(), Fault> {
        if self.rename_into_place(fresh, writer)?.is_none() {
            // A snapshot build or an external tool is reading the file, so replace its pages in one
            // transaction instead of renaming.
            let copied = install_through(writer, fresh);
            let _ = std::fs::remove_file(fresh);
            return copied;
        }
        Ok(())
    }

    /// Renames another file over the state; `None` if another connection is reading it. Returns the
    /// old file and its log, whose blocks are freed when the caller closes them.
    pub(super) fn rename_into_place(
        &self,
        fresh: &Path,
        writer: &mut Connection,
    ) -> Result<Option<Vec<File>>, Fault> {
        let _swapping = FILE_SWAP.write().unwrap_or_else(PoisonError::into_inner);
        let busy: i64 = writer.query_row("PRAGMA wal_checkpoint(RESTART)", [], |row| row.get(0))?;
        if busy != 0 {
            return Ok(None);
        }
        // The write-ahead log is fully checkpointed, and closing the last connection deletes it, so
        // it cannot be applied to the new file.
        let mut old = Vec::from_iter(File::open(crash_recovery::with_suffix(&self.path, "-wal")));
        *writer = Connection::open_in_memory()?;
        crash_recovery::mark_replacement_unsynced(&self.path, fresh)?;
        let replaced = replace(fresh, &self.path)
            .map_err(|e| Fault::new(format!("cannot replace {}", self.path.display()), e))?;
        old.push(replaced);
        *writer = open_writer(&self.path)?;
        Ok(Some(old))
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
fn replace(fresh: &Path, path: &Path) -> std::io::Result<File> {
    let old = File::open(path)?;
    for suffix in ["-wal", "-shm"] {
        match std::fs::remove_file(crash_recovery::with_suffix(path, suffix)) {
            Err(error) if error.kind() != std::io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
    }
    std::fs::rename(fresh, path)?;
    crash_recovery::sync_folder(path).map(|()| old)
}

/// Opens the state. If it is damaged, it is set aside (the path is returned) and starts empty, to
/// be rebuilt from the snapshot and the journal.
pub fn open_or_recover(path: &Path) -> Result<(StateDb, Option<PathBuf>), Fault> {
    crash_recovery::recover(path, StateDb::open)
}
