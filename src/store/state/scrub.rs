//! Rewrites the state without its deleted data, while writes continue.
//!
//! A reader vacuums the state into a new file. Applying is deterministic, so the batches that
//! arrive meanwhile are applied to that file too. Writes wait only for the last few and the rename.

use std::fs::File;
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;
use std::time::Duration;

use greenroom_domain::command::Envelope;
use rusqlite::Connection;

use super::connections::{CACHE_KIB, open_reader};
use super::{StateDb, StateEntry, StatePayload, guard, markers};
use crate::apply::{RollbackMode, RoomCache};
use crate::schema::empty_views;
use crate::{Fault, chunked_write, crash_recovery};

/// A batch that the new file still has to get.
pub(super) struct AppliedBatch {
    entries: Vec<(Vec<u8>, OwnedPayload)>,
    rollback_mode: RollbackMode,
}

enum OwnedPayload {
    Blank,
    Membership(Vec<u8>),
    Command(Box<Envelope>),
}

/// How long a statement waits for another process's lock; rusqlite's default.
const BUSY: Duration = Duration::from_secs(5);

/// The pause between attempts to swap the file while it is being read.
const SWAP_PAUSE: Duration = Duration::from_millis(100);

/// How long writes wait for running reads in one attempt. A page's reads are shorter.
const READS_TIMEOUT: Duration = Duration::from_millis(10);

/// The number of attempts.
const SWAPS_MAX: usize = 50;

/// The rounds of catching up before writes wait. Each is shorter than the one before.
const ROUNDS_MAX: usize = 16;

/// The entries for which writes may wait.
const LAST_ENTRIES_MAX: usize = 16;

impl AppliedBatch {
    pub(super) fn of(entries: &[StateEntry<'_>], rollback_mode: RollbackMode) -> AppliedBatch {
        let own = |entry: &StateEntry<'_>| match &entry.what {
            StatePayload::Blank => OwnedPayload::Blank,
            StatePayload::Membership(bytes) => OwnedPayload::Membership(bytes.clone()),
            StatePayload::Command(envelope) => OwnedPayload::Command(Box::new((*envelope).clone())),
        };
        let entries = entries.iter().map(|entry| (entry.log_id.clone(), own(entry))).collect();
        AppliedBatch { entries, rollback_mode }
    }

    fn entries(&self) -> Vec<StateEntry<'_>> {
        let entries = self.entries.iter().map(|(log_id, payload)| {
            let what = match payload {
                OwnedPayload::Blank => StatePayload::Blank,
                OwnedPayload::Membership(bytes) => StatePayload::Membership(bytes.clone()),
                OwnedPayload::Command(envelope) => StatePayload::Command(envelope),
            };
            StateEntry { log_id: log_id.clone(), what }
        });
        entries.collect()
    }
}

impl StateDb {
    /// Rewrites the state, so that no data that was deleted before the call remains in its pages
    /// or write-ahead log. Returns false if another connection keeps reading the file; the caller
    /// must retry.
    pub fn scrub(&self) -> Result<bool, Fault> {
        let _turn = guard(&self.replacing);
        let fresh = crash_recovery::with_suffix(&self.path, ".new");
        chunked_write::remove(&fresh)?;
        let writer = guard(&self.writer);
        *guard(&self.backlog) = Some(Vec::new());
        drop(writer);
        let scrubbed = self.vacuum_into(&fresh).and_then(|()| self.swap_in(&fresh));
        *guard(&self.backlog) = None;
        chunked_write::remove(&fresh)?;
        scrubbed
    }

    /// Writes the new file, and drops the batches that it already has.
    fn vacuum_into(&self, fresh: &Path) -> Result<(), Fault> {
        let create =
            || File::options().write(true).create(true).mode(0o600).truncate(true).open(fresh);
        let unsaved = |e| Fault::new(format!("cannot save {}", fresh.display()), e);
        let (file, pacing) = (create().map_err(unsaved)?, create().map_err(unsaved)?);
        let source = open_reader(&self.path)?;
        let vacuum = || source.execute("VACUUM INTO ?1", [&*fresh.to_string_lossy()]);
        chunked_write::while_syncing(&pacing, vacuum)?;
        file.sync_all().map_err(unsaved)?;
        let (log_id, _) = markers(&open_reader(fresh)?)?;
        // A batch is committed before it is recorded, and both happen under this lock.
        let _writer = guard(&self.writer);
        if let Some(backlog) = guard(&self.backlog).as_mut() {
            let is_last =
                |batch: &AppliedBatch| batch.entries.last().map(|(id, _)| id) == log_id.as_ref();
            let included = backlog.iter().position(is_last).map_or(0, |last| last + 1);
            backlog.drain(..included);
        }
        Ok(())
    }

    fn swap_in(&self, fresh: &Path) -> Result<bool, Fault> {
        for attempt in 1..=SWAPS_MAX {
            // The last attempt outwaits any read, so that a busy node still gets its rewrite.
            let reads_timeout = if attempt < SWAPS_MAX { READS_TIMEOUT } else { Duration::MAX };
            if self.try_swap(fresh, reads_timeout)? {
                return Ok(true);
            }
            std::thread::sleep(SWAP_PAUSE);
        }
        Ok(false)
    }

    /// Brings the new file up to date, and swaps it in unless the state is being read.
    fn try_swap(&self, fresh: &Path, reads_timeout: Duration) -> Result<bool, Fault> {
        // No descriptor may outlive the rename: closing it would release SQLite's locks.
        let sync = || {
            let synced = File::open(fresh).and_then(|file| file.sync_all());
            synced.map_err(|e| Fault::new(format!("cannot save {}", fresh.display()), e))
        };
        let mut copy = open_copy(fresh)?;
        for _ in 0..ROUNDS_MAX {
            sync()?;
            self.checkpoint()?;
            if self.replay(&mut copy)? <= LAST_ENTRIES_MAX {
                break;
            }
        }

        let mut writer = guard(&self.writer);
        self.replay(&mut copy)?;
        drop(copy);
        if crash_recovery::boot_id().is_none() {
            sync()?;
        }
        let Some(readers) = self.idle_readers(reads_timeout) else { return Ok(false) };

        // Our readers are blocked meanwhile, so do not wait for other connections.
        writer.busy_timeout(Duration::ZERO)?;
        let old =
            self.exchange(&mut writer, readers, |writer| self.rename_into_place(fresh, writer));
        writer.busy_timeout(BUSY)?;
        drop(writer);
        Ok(old?.is_some())
    }

    /// Applies the backlog to the new file, and returns the number of its entries.
    fn replay(&self, copy: &mut Connection) -> Result<usize, Fault> {
        let backlog = guard(&self.backlog).as_mut().map(std::mem::take).unwrap_or_default();
        let mut rooms = RoomCache::default();
        for batch in &backlog {
            let applied = self.apply_to(copy, &mut rooms, &batch.entries(), batch.rollback_mode)?;
            applied.ok_or_else(|| Fault::plain("a command failed on the rewritten state"))?;
        }
        Ok(backlog.iter().map(|batch| batch.entries.len()).sum())
    }
}

/// Opens the new file for writing. It is discarded after a crash, so it needs no journal on disk.
fn open_copy(path: &Path) -> Result<Connection, Fault> {
    let db = Connection::open(path)?;
    db.pragma_update(None, "journal_mode", "memory")?;
    db.pragma_update(None, "synchronous", "off")?;
    db.pragma_update(None, "cache_size", -CACHE_KIB)?;
    db.pragma_update(None, "foreign_keys", true)?;
    db.set_prepared_statement_cache_capacity(256);
    empty_views::renew(&db)?;
    Ok(db)
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicBool, Ordering};

    use greenroom_domain::accounts::person::Role;
    use greenroom_domain::command::{AccountCommand, NewPerson};
    use greenroom_domain::id::PersonId;
    use greenroom_domain::text_validation::Email;
    use greenroom_domain::time::Time;

    use super::*;
    use crate::state_checksum::digest;

    fn add_person(state: &StateDb, n: u64) {
        let person = Box::new(NewPerson {
            id: PersonId(uuid::Uuid::from_u128(n.into())),
            email: Email::new("email", &format!("p{n}@example.org")).unwrap(),
            display_name: "P".to_owned(),
            role: Role::Candidate,
            password_hash: None,
            invite_expires_at: None,
        });
        let envelope = Envelope::own(Time(n as i64), AccountCommand::Create { person }.into());
        let (log_id, what) = (n.to_be_bytes().to_vec(), StatePayload::Command(&envelope));
        state.apply_entries(&[StateEntry { log_id, what }]).unwrap();
    }

    #[test]
    fn a_long_read_postpones_the_swap_instead_of_blocking_writes() {
        let dir = tempfile::tempdir().unwrap();
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        let fresh = dir.path().join("state.db.new");
        state.vacuum_into(&fresh).unwrap();

        assert!(!state.read(|_| state.try_swap(&fresh, READS_TIMEOUT)).unwrap());
        assert!(state.try_swap(&fresh, READS_TIMEOUT).unwrap());
    }

    #[test]
    fn writes_during_a_scrub_are_applied_exactly_once() {
        let dir = tempfile::tempdir().unwrap();
        let [state, control] = ["a.db", "b.db"].map(|name| StateDb::open(&dir.path().join(name)));
        let (state, control) = (state.unwrap(), control.unwrap());
        let is_done = AtomicBool::new(false);
        let written = std::thread::scope(|scope| {
            let writing = scope.spawn(|| {
                let numbers = (1..).take_while(|_| !is_done.load(Ordering::Relaxed));
                numbers.map(|n| add_person(&state, n)).count() as u64
            });
            let scrubbed: Vec<_> = (0..3).map(|_| state.scrub()).collect();
            is_done.store(true, Ordering::Relaxed);
            assert!(scrubbed.iter().all(|result| matches!(result, Ok(true))), "{scrubbed:?}");
            writing.join().unwrap()
        });
        assert!(written > 0);
        (1..=written).for_each(|n| add_person(&control, n));
        assert_eq!(state.read(digest).unwrap(), control.read(digest).unwrap());
    }
}
