//! A view of the state at one log position, for reads that outlast later writes.

use std::path::Path;
use std::sync::{PoisonError, RwLock};

use rusqlite::Connection;

use super::{StateDb, guard, markers, open_reader};
use crate::Fault;
use crate::schema::empty_views;

/// Held for writing while a state's file is replaced. SQLite opens the write-ahead log only at the
/// first read, so a new connection could otherwise pair the old file with the new file's log.
pub(super) static FILE_SWAP: RwLock<()> = RwLock::new(());

/// Opens a connection that keeps seeing the state at this path as it is now.
pub(crate) fn open_view(state: &Path) -> Result<Connection, Fault> {
    let _unswapped = FILE_SWAP.read().unwrap_or_else(PoisonError::into_inner);
    let db = open_reader(state)?;
    db.execute_batch("BEGIN")?;
    markers(&db)?;
    Ok(db)
}

impl StateDb {
    /// A connection of its own that keeps seeing the state as it is now, for a long read.
    pub fn freeze_view(&self) -> Result<Connection, Fault> {
        let writer = guard(&self.writer);
        let db = open_view(&self.path)?;
        drop(writer);

        empty_views::renew(&db)?;
        Ok(db)
    }
}
