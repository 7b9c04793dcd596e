//! Opens the state's connections, and lends out those that read.

use std::path::Path;
use std::sync::{MutexGuard, PoisonError};
use std::time::Duration;

use greenroom_domain::limit::pools;
use rusqlite::{Connection, OpenFlags};

use super::{StateDb, guard};
use crate::schema::empty_views::{self, Reader};
use crate::{Fault, crash_recovery};

/// Read connections. `Replica::read` shares out those for requests.
pub(super) const READERS: usize = pools::READERS.units + pools::READERS_OF_NODE;

/// WAL pages (32 MiB) after which the writer checkpoints itself, if the background one lags.
const CHECKPOINT_PAGES_MAX: u32 = 8_192;

/// The writer's page cache. A batch of a thousand commands in as many rooms touches about 2,500
/// pages; with less, SQLite spills them and reads them back before the commit.
pub(super) const CACHE_KIB: i64 = 16 << 10;

impl StateDb {
    /// Runs a read on a consistent view of the state. Waits for a free connection.
    pub fn read<T>(&self, read: impl FnOnce(&Connection) -> Result<T, Fault>) -> Result<T, Fault> {
        let mut reader = self.take();
        let result = match reader.begin() {
            Ok(tx) => read(&tx),
            Err(error) => Err(error.into()),
        };
        guard(&self.readers).push(reader);
        self.returned.notify_one();
        self.mark_if_damaged(result)
    }

    fn take(&self) -> Reader {
        let mut readers = guard(&self.readers);
        loop {
            if let Some(reader) = readers.pop() {
                return reader;
            }
            readers = self.returned.wait(readers).unwrap_or_else(PoisonError::into_inner);
        }
    }

    /// Locks the pool once no read is running; `None` if that takes longer than the timeout.
    pub(super) fn idle_readers(&self, timeout: Duration) -> Option<MutexGuard<'_, Vec<Reader>>> {
        let is_in_use = |readers: &mut Vec<Reader>| readers.len() < READERS;
        let waited = self.returned.wait_timeout_while(guard(&self.readers), timeout, is_in_use);
        let (readers, wait) = waited.unwrap_or_else(PoisonError::into_inner);
        (!wait.timed_out()).then_some(readers)
    }
}

pub(super) fn open_readers(path: &Path) -> Result<Vec<Reader>, Fault> {
    (0..READERS).map(|_| open_reader(path).map(Reader::new)).collect()
}

/// Opens a state that is not in use, such as a backup's, for the functions of `query`.
pub(crate) fn open_for_queries(path: &Path) -> Result<Connection, Fault> {
    let db = open_reader(path)?;
    empty_views::renew(&db)?;
    Ok(db)
}

/// Opens a state without empty views, to copy or check the file.
pub(crate) fn open_reader(path: &Path) -> Result<Connection, Fault> {
    let flags = OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let db = Connection::open_with_flags(path, flags)
        .map_err(|e| Fault::new(format!("cannot read {}", path.display()), e))?;
    db.set_prepared_statement_cache_capacity(128);
    Ok(db)
}

pub(super) fn open_writer(path: &Path) -> Result<Connection, Fault> {
    let db = Connection::open(path)
        .map_err(|e| Fault::new(format!("cannot open {}", path.display()), e))?;
    // Without a boot id a machine crash cannot be detected, so the state must be synced.
    let synchronous = if crash_recovery::boot_id().is_some() { "off" } else { "normal" };
    db.pragma_update(None, "synchronous", synchronous)?;
    // After `synchronous`, or switching a rewritten file would sync it several times.
    db.pragma_update(None, "journal_mode", "wal")?;
    db.pragma_update(None, "wal_autocheckpoint", CHECKPOINT_PAGES_MAX)?;
    db.pragma_update(None, "cache_size", -CACHE_KIB)?;
    db.pragma_update(None, "foreign_keys", true)?;
    // One erasure runs several hundred different statements, and retention repeats it.
    db.set_prepared_statement_cache_capacity(768);
    Ok(db)
}
