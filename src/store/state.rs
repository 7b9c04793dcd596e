//! The state: domain data in SQLite, with one writer and a pool of readers.
//!
//! A batch of log entries and the applied log id are one transaction, so the state always matches a
//! log position. It is not synced (WAL, `synchronous=OFF`). The page cache survives a process
//! crash. After a machine crash the state is rebuilt from the newest snapshot and the journal,
//! which is never purged beyond a durable snapshot (`crash_recovery`).

mod account_cache;
mod checkpoints;
mod connections;
mod frozen_view;
mod install;
mod scrub;
pub mod step_count;

use std::borrow::Cow;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

pub(crate) use account_cache::AccountCache;
use checkpoints::CHECKPOINT_ENTRIES;
pub(crate) use connections::{open_for_queries, open_reader};
use connections::{open_readers, open_writer};
pub(crate) use frozen_view::open_view;
use greenroom_domain::command::{ClusterCommand, Command, CommandOutcome, Envelope, KeyCommand};
use greenroom_domain::time::Time;
pub use install::open_or_recover;
use rusqlite::{Connection, OptionalExtension, params};

pub use super::apply::Applied;
use super::apply::{RollbackMode, RoomCache};
use super::schema::empty_views::Reader;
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
    /// The connection for background checkpoints. After the file is replaced, the next one opens it.
    checkpointer: Mutex<Option<Connection>>,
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
            checkpointer: Mutex::new(Some(open_writer(path)?)),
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
