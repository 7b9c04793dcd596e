//! Keeps the file store in step with the state.
//!
//! **Invariant:** a node stores a file only while its state names it. A file that a current state
//! does not name was therefore deleted, and can go at once. No grace period has to guess whether
//! its command is still to come.

use greenroom_domain::file::FileRef;
use greenroom_domain::id::FileId;
use rusqlite::Connection;

use crate::file_store::FileStore;
use crate::query::stored_files::{self, Place};
use crate::state::StateDb;
use crate::{Fault, chunked_write};

/// The files that are looked up in one read transaction.
const PAGE: usize = 1_000;

impl StateDb {
    /// The files beside this state.
    pub fn files(&self) -> FileStore {
        FileStore::beside(self.path())
    }

    /// Stores a file durably, or returns false if the state does not name it.
    pub fn accept_file(&self, file: &FileRef, content: &[u8]) -> Result<bool, Fault> {
        let is_named = || self.read(|db| stored_files::is_named(db, file.id));
        if !is_named()? {
            return Ok(false);
        }
        let written = self.files().write(file, content);
        // An erasure may have finished during the write.
        if !is_named()? {
            return self.files().remove(file.id).map(|()| false);
        }
        written.map(|()| true)
    }

    /// Deletes the files that the state does not name. Returns false if a backup keeps some. The
    /// state must be as current as it has ever been, which it is not while it is being rebuilt.
    pub fn delete_unnamed_files(&self) -> Result<bool, Fault> {
        let files = self.files();
        let mut entries = files.entries()?;
        loop {
            // List first: an older view would not name a file that has just been accepted.
            let mut page = entries.by_ref().take(PAGE).collect::<Result<Vec<_>, _>>()?;
            if page.is_empty() {
                return Ok(true);
            }
            let unnamed = self.read(|db| {
                let mut unnamed = Vec::new();
                for (file, path) in page.drain(..) {
                    unnamed.extend((!stored_files::is_named(db, file)?).then_some(path));
                }
                Ok(unnamed)
            })?;
            if unnamed.is_empty() {
                continue;
            }
            let Some(_lock) = files.lock_for_deleting()? else { return Ok(false) };
            unnamed.iter().try_for_each(|path| chunked_write::remove(path))?;
        }
    }

    /// The absent files among the next page, and the cursor for the page after it.
    pub fn absent_files(
        &self,
        after: Option<FileId>,
    ) -> Result<(Vec<FileRef>, Option<FileId>), Fault> {
        let mut page = self.read(|db| stored_files::page(db, Place::Disk, after, PAGE))?;
        let next = page.last().filter(|_| page.len() == PAGE).map(|file| file.id);
        let files = self.files();
        page.retain(|file| !files.is_present(file));
        Ok((page, next))
    }

    /// The number of absent files.
    pub fn count_absent_files(&self) -> Result<u64, Fault> {
        let (mut count, mut after) = (0, None);
        loop {
            let (absent, next) = self.absent_files(after)?;
            count += absent.len() as u64;
            if next.is_none() {
                return Ok(count);
            }
            after = next;
        }
    }

    /// Whether most of the database is free pages, as after its files have moved out.
    pub fn is_mostly_free_pages(&self) -> Result<bool, Fault> {
        /// 4 MiB. Less is not worth a rewrite.
        const FREE_PAGES_MIN: i64 = 1_024;
        self.read(|db: &Connection| {
            let pages = |name| db.pragma_query_value(None, name, |row| row.get::<_, i64>(0));
            let free = pages("freelist_count")?;
            Ok(free >= FREE_PAGES_MIN && 2 * free > pages("page_count")?)
        })
    }
}
