//! The state: domain data in SQLite, with one writer and a pool of readers.
//!
//! A batch of log entries and the applied log id are one transaction, so the state always matches a
//! log position. It is not synced (WAL, `synchronous=OFF`). The page cache survives a process
//! crash. After a machine crash the state is rebuilt from the newest snapshot and the journal,
//! which is never purged beyond a durable snapshot (`crash_recovery`).

mod account_cache;
mod frozen_view;
mod install;
mod scrub;
pub mod step_count;

use std::borrow::Cow;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

pub(crate) use account_cache::AccountCache;
pub(crate) use frozen_view::open_view;
use greenroom_domain::command::{ClusterCommand, Command, CommandOutcome, Envelope, KeyCommand};
use greenroom_domain::limit::pools;
use greenroom_domain::time::Time;
pub use install::open_or_recover;
use rusqlite::{Connection, OpenFlags, OptionalExtension, params};

pub use super::apply::Applied;
use super::apply::{RollbackMode, RoomCache};
use super::schema::empty_views::{self, Reader};
use super::{Fault, apply, crash_recovery, query, schema};

/// A log entry, as the state sees it.
pub struct StateEntry<'a> {
    /// The log id, in Raft's encoding.
    pub log_id: Vec<u8>,
    /// Its payload.
    pub what: StatePayload<'a>,
}

/// The payload of a log entry.
pub enum StatePayload<'a> {
    /// Nothing.
    Blank,
    /// A cluster membership, in Raft's encoding.
    Membership(Vec<u8>),
    /// A command.
    Command(&'a Envelope),
}

/// The last applied log id and membership, in Raft's encoding.
pub type RaftMarkers = (Option<Vec<u8>>, Option<Vec<u8>>);

/// The state of one node.
pub struct StateDb {
    path: PathBuf,
    writer: Mutex<Connection>,
    /// The writer's room cache; lock it after `writer`.
    rooms: Mutex<RoomCache>,
    /// The connection for background checkpoints.
    checkpointer: Mutex<Connection>,
    /// Entries applied since the last checkpoint.
    entries_since_checkpoint: AtomicUsize,
    /// The number of entries that triggers the next checkpoint.
    due: AtomicUsize,
    /// When the state was last synced.
    synced: Mutex<Instant>,
    readers: Mutex<Vec<Reader>>,
    returned: Condvar,
    /// Accounts and sessions that requests have read.
    pub accounts: AccountCache,
    /// Counts the times that the signing keys may have changed.
    pub key_changes: AtomicU64,
    /// Held while a snapshot is built, because all builds use the same temporary file.
    pub(super) building: Mutex<()>,
    /// Held while the file is being replaced; lock it before `writer`.
    replacing: Mutex<()>,
    /// What was applied since a scrub began; lock it after `writer`.
    backlog: Mutex<Option<Vec<scrub::AppliedBatch>>>,
}

/// Read connections. `Replica::read` shares out those for requests.
const READERS: usize = pools::READERS.units + pools::READERS_OF_NODE;

/// WAL pages between checkpoints (16 MiB), so that a hot page is copied only once.
const CHECKPOINT_PAGES: usize = 4_096;

/// Entries before the first checkpoint, at up to about 60 KiB each. Later intervals are estimated
/// from what recent entries wrote.
const CHECKPOINT_ENTRIES: usize = 64;

/// Caps that estimate, because every entry writes at least a few pages.
const CHECKPOINT_ENTRIES_MAX: usize = 2_048;

/// WAL pages (32 MiB) after which the writer checkpoints itself, if the background one lags.
const CHECKPOINT_PAGES_MAX: u32 = 8_192;

/// How long a disk error may go undetected while snapshots are built.
const SYNC_AFTER: Duration = Duration::from_secs(60);

/// How long a shutdown waits for active readers.
const SHUTDOWN_BUSY_TIMEOUT: Duration = Duration::from_secs(1);

/// The writer's page cache. A batch of a thousand commands in as many rooms touches about 2,500
/// pages; with less, SQLite spills them and reads them back before the commit.
const CACHE_KIB: i64 = 16 << 10;

const LOG_ID: &str = "log_id";
const MEMBERSHIP: &str = "membership";

impl StateDb {
    /// Opens or creates the state.
    pub fn open(path: &Path) -> Result<StateDb, Fault> {
        let mut writer = open_writer(path)?;
        schema::open_state(&mut writer)?;
        let readers = open_readers(path)?;
        Ok(StateDb {
            path: path.to_owned(),
            writer: Mutex::new(writer),
            rooms: Mutex::default(),
            checkpointer: Mutex::new(open_writer(path)?),
            entries_since_checkpoint: AtomicUsize::new(0),
            due: AtomicUsize::new(CHECKPOINT_ENTRIES),
            synced: Mutex::new(Instant::now()),
            readers: Mutex::new(readers),
            returned: Condvar::new(),
            accounts: AccountCache::default(),
            key_changes: AtomicU64::new(0),
            building: Mutex::default(),
            replacing: Mutex::default(),
            backlog: Mutex::default(),
        })
    }

    /// The database's path.
    pub fn path(&self) -> &Path {
        &self.path
    }

    /// The last applied log id and membership.
    pub fn applied(&self) -> Result<RaftMarkers, Fault> {
        markers(&guard(&self.writer))
    }

    /// Applies a batch in one transaction: all of it or nothing.
    pub fn apply_entries(&self, entries: &[StateEntry<'_>]) -> Result<Vec<Applied>, Fault> {
        let applied = self.apply_all(entries);
        let commands = entries.iter().filter_map(|entry| match entry.what {
            StatePayload::Command(envelope) => Some(&envelope.command),
            StatePayload::Blank | StatePayload::Membership(_) => None,
        });
        if commands.clone().any(account_cache::is_invalidated_by) {
            self.accounts.clear();
        }
        for command in commands {
            if matches!(
                command,
                Command::Key(KeyCommand::RotateNow(_))
                    | Command::Key(KeyCommand::RotateInSteps { .. })
            ) {
                self.key_changes.fetch_add(1, Ordering::SeqCst);
            }
        }
        self.mark_if_damaged(applied)
    }

    /// Whether this command would be applied in a moment: it is a small edit, and nothing else holds
    /// the writer.
    pub fn is_quick(&self, command: &Command) -> bool {
        apply::is_small_edit(command) && self.writer.try_lock().is_ok()
    }

    /// On a corruption error, marks the state for the next start.
    fn mark_if_damaged<T>(&self, result: Result<T, Fault>) -> Result<T, Fault> {
        if result.as_ref().is_err_and(Fault::is_damage) {
            crash_recovery::mark_damaged(&self.path);
        }
        result
    }

    /// Marks the state as corrupt for the next start, and returns the fault.
    pub(super) fn damage_error(&self) -> Fault {
        crash_recovery::mark_damaged(&self.path);
        Fault::damaged("the state is damaged; it will be rebuilt at the next start")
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
    pub(super) fn sync_if_due(&self) -> Result<(), Fault> {
        let mut synced = guard(&self.synced);
        if synced.elapsed() >= SYNC_AFTER {
            self.sync()?;
            *synced = Instant::now();
        }
        Ok(())
    }

    /// Syncs the state. This also reports errors from earlier background writeback.
    pub(super) fn sync(&self) -> Result<(), Fault> {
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

    fn apply_all(&self, entries: &[StateEntry<'_>]) -> Result<Vec<Applied>, Fault> {
        let mut db = guard(&self.writer);
        let mut rooms = guard(&self.rooms);
        for rollback_mode in [RollbackMode::Usual, RollbackMode::Savepoints] {
            match self.apply_to(&mut db, &mut rooms, entries, rollback_mode) {
                Ok(Some(results)) => {
                    if let Some(backlog) = guard(&self.backlog).as_mut() {
                        backlog.push(scrub::AppliedBatch::of(entries, rollback_mode));
                    }
                    return Ok(results);
                }
                Ok(None) => rooms.clear(),
                Err(fault) => {
                    rooms.clear();
                    return Err(fault);
                }
            }
        }
        Err(Fault::plain("a command aborted and could not be rolled back"))
    }

    /// `None` if a command aborted without a savepoint; nothing was applied then.
    fn apply_to(
        &self,
        db: &mut Connection,
        rooms: &mut RoomCache,
        entries: &[StateEntry<'_>],
        rollback_mode: RollbackMode,
    ) -> Result<Option<Vec<Applied>>, Fault> {
        let tx = db.transaction()?;
        let mut results = Vec::with_capacity(entries.len());
        let mut stored_at = query::operations::cluster::newest_time(&tx)?;
        let mut newest_at = stored_at;
        for entry in entries {
            results.push(match &entry.what {
                StatePayload::Blank => Applied::default(),
                StatePayload::Membership(membership) => {
                    mark(&tx, MEMBERSHIP, membership)?;
                    Applied::default()
                }
                StatePayload::Command(envelope) => {
                    let envelope = not_before(newest_at, envelope);
                    // A migration may read the clock, which must not depend on the batching.
                    if matches!(envelope.command, Command::Cluster(ClusterCommand::Upgrade { .. }))
                    {
                        store_clock(&tx, stored_at, newest_at)?;
                        stored_at = newest_at;
                    }
                    apply::operations::observed_time::follow(&tx, rooms, newest_at, envelope.at)?;
                    let Some(applied) = apply::apply(&tx, rooms, &envelope, rollback_mode)? else {
                        return Ok(None);
                    };
                    newest_at = time_after(newest_at, &envelope, &applied);
                    applied
                }
            });
        }
        if let Some(last) = entries.last() {
            mark(&tx, LOG_ID, &last.log_id)?;
        }
        store_clock(&tx, stored_at, newest_at)?;
        tx.commit()?;
        self.entries_since_checkpoint.fetch_add(entries.len(), Ordering::Relaxed);
        Ok(Some(results))
    }

    /// Replaces the stored membership, for a node that starts a new cluster.
    pub fn replace_membership(&self, membership: &[u8]) -> Result<(), Fault> {
        mark(&guard(&self.writer), MEMBERSHIP, membership)?;
        Ok(())
    }

    /// Whether [`StateDb::checkpoint`] has something to do.
    pub fn is_checkpoint_due(&self) -> bool {
        self.entries_since_checkpoint.load(Ordering::Relaxed) >= self.due.load(Ordering::Relaxed)
    }

    /// Checkpoints the write-ahead log without blocking the writer. A concurrent call returns at
    /// once.
    pub fn checkpoint(&self) -> Result<(), Fault> {
        let Ok(checkpointer) = self.checkpointer.try_lock() else { return Ok(()) };
        let entries = self.entries_since_checkpoint.swap(0, Ordering::Relaxed);
        let pages: i64 =
            checkpointer.query_row("PRAGMA wal_checkpoint(PASSIVE)", [], |row| row.get("log"))?;
        // Pages that a reader held back count again, so the next checkpoint comes sooner.
        let pages = usize::try_from(pages).unwrap_or(0).max(1);
        let due = entries.saturating_mul(CHECKPOINT_PAGES) / pages;
        self.due.store(due.clamp(1, CHECKPOINT_ENTRIES_MAX), Ordering::Relaxed);
        Ok(())
    }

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
}

/// The state's time after a command. It never decreases, except by a clock rewind.
pub fn time_after(newest: Time, envelope: &Envelope, applied: &Applied) -> Time {
    match (&envelope.command, &applied.outcome) {
        (Command::Cluster(ClusterCommand::RewindClock(back)), Some(CommandOutcome::Done)) => {
            back.to
        }
        // Metrics do not advance the time, so a clock that is wrong overnight is not adopted.
        (Command::Cluster(ClusterCommand::RecordMetrics(_)), _) => newest,
        _ => newest.max(envelope.at),
    }
}

/// Reads the Raft markers from any database with our schema.
pub(super) fn markers(db: &Connection) -> Result<RaftMarkers, Fault> {
    let get = |name: &str| {
        db.query_row("SELECT payload FROM raft WHERE name = ?1", [name], |row| row.get(0))
            .optional()
    };
    Ok((get(LOG_ID)?, get(MEMBERSHIP)?))
}

fn open_readers(path: &Path) -> Result<Vec<Reader>, Fault> {
    (0..READERS).map(|_| open_reader(path).map(Reader::new)).collect()
}

/// Opens a state that is not in use, such as a backup's, for the functions of `query`.
pub(super) fn open_for_queries(path: &Path) -> Result<Connection, Fault> {
    let db = open_reader(path)?;
    empty_views::renew(&db)?;
    Ok(db)
}

/// Opens a state without empty views, to copy or check the file.
pub(super) fn open_reader(path: &Path) -> Result<Connection, Fault> {
    let flags = OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let db = Connection::open_with_flags(path, flags)
        .map_err(|e| Fault::new(format!("cannot read {}", path.display()), e))?;
    db.set_prepared_statement_cache_capacity(128);
    Ok(db)
}

fn open_writer(path: &Path) -> Result<Connection, Fault> {
    let db = Connection::open(path)
        .map_err(|e| Fault::new(format!("cannot open {}", path.display()), e))?;
    db.pragma_update(None, "journal_mode", "wal")?;
    // Without a boot id a machine crash cannot be detected, so the state must be synced.
    let synchronous = if crash_recovery::boot_id().is_some() { "off" } else { "normal" };
    db.pragma_update(None, "synchronous", synchronous)?;
    db.pragma_update(None, "wal_autocheckpoint", CHECKPOINT_PAGES_MAX)?;
    db.pragma_update(None, "cache_size", -CACHE_KIB)?;
    db.pragma_update(None, "foreign_keys", true)?;
    // One erasure runs several hundred different statements, and retention repeats it.
    db.set_prepared_statement_cache_capacity(768);
    Ok(db)
}

/// Raises a command's time to that of the previous one. A new leader's clock may be behind, and it
/// may not have applied the preceding entries yet.
fn not_before(newest_at: Time, envelope: &Envelope) -> Cow<'_, Envelope> {
    if envelope.at < newest_at {
        Cow::Owned(Envelope { at: newest_at, ..envelope.clone() })
    } else {
        Cow::Borrowed(envelope)
    }
}

fn store_clock(db: &Connection, stored_at: Time, newest_at: Time) -> Result<(), rusqlite::Error> {
    if newest_at != stored_at {
        db.prepare_cached("INSERT OR REPLACE INTO clock (one, newest_at) VALUES (1, ?1)")?
            .execute([newest_at.0])?;
    }
    Ok(())
}

fn mark(db: &Connection, name: &str, payload: &[u8]) -> Result<(), rusqlite::Error> {
    db.prepare_cached("INSERT OR REPLACE INTO raft (name, payload) VALUES (?1, ?2)")?
        .execute(params![name, payload])?;
    Ok(())
}

fn guard<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use greenroom_domain::accounts::person::Role;
    use greenroom_domain::command::{AccountCommand, NewPerson};
    use greenroom_domain::id::PersonId;
    use greenroom_domain::text_validation::Email;

    use super::*;

    #[test]
    fn time_does_not_go_back_when_a_clock_does() {
        let dir = tempfile::tempdir().unwrap();
        let state = StateDb::open(&dir.path().join("state.db")).unwrap();
        let add = |n: u128, at: i64| {
            let person = Box::new(NewPerson {
                id: PersonId(uuid::Uuid::from_u128(n)),
                email: Email::new("email", &format!("p{n}@example.org")).unwrap(),
                display_name: "P".to_owned(),
                role: Role::Candidate,
                password_hash: None,
                invite_expires_at: None,
            });
            Envelope::own(Time(at), AccountCommand::Create { person }.into())
        };
        let envelopes = [add(1, 5_000), add(2, 3_000), add(3, 6_000), add(4, 2_000)];
        let entry =
            |envelope| StateEntry { log_id: vec![1], what: StatePayload::Command(envelope) };
        // Within one batch, and from one to the next.
        state.apply_entries(&[entry(&envelopes[0]), entry(&envelopes[1])]).unwrap();
        state.apply_entries(&[entry(&envelopes[2])]).unwrap();
        state.apply_entries(&[entry(&envelopes[3])]).unwrap();
        let times: Vec<i64> = state
            .read(|db| {
                let mut rows = db.prepare("SELECT created_at FROM person ORDER BY id")?;
                let rows = rows.query_map([], |row| row.get(0))?;
                Ok(rows.collect::<Result<_, _>>()?)
            })
            .unwrap();
        assert_eq!(times, [5_000, 5_000, 6_000, 6_000]);
        assert_eq!(state.read(query::operations::cluster::newest_time).unwrap(), Time(6_000));
    }
}
