//! Turns a stopped node's state into a new single-node cluster, after a permanent loss of quorum or
//! a restore.
//!
//! Unapplied journal entries are applied first, because the lost majority may have acknowledged
//! them. The new cluster gets its id, keys, CA and audit entries at the next start.

use std::collections::BTreeSet;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::AtomicI64;

use greenroom_domain::time::Time;
use greenroom_runtime::telemetry::metrics::Metrics;
use greenroom_store::data_dir::DataDir;
use greenroom_store::journal::{Journal, PURGED};
use greenroom_store::query::operations::cluster::CredentialCounts;
use greenroom_store::state::{StateDb, open_or_recover};
use greenroom_store::{Fault, crash_recovery, former_states, query, snapshot};
use openraft::entry::RaftEntry;

use super::async_runtime::ThreadedRuntime;
use super::identity::{NodeIdentity, PendingRecovery};
use super::log_storage::VOTE;
use super::raft_types::{Entry, LogId, RaftPeer, RaftTypes, decode, encode};
use super::state_machine::MachineAdapter;
use super::{run, run_ledger};

type Vote = openraft::alias::VoteOf<RaftTypes>;
type Membership = openraft::Membership<u64, RaftPeer>;
type StoredMembership = openraft::alias::StoredMembershipOf<RaftTypes>;

/// What a data directory offers for recovery.
#[derive(Clone, Debug)]
pub struct RecoverableData {
    /// The node's new id. Ids are never reused.
    pub node: u64,
    /// The log index that the recovered state will have.
    pub index: u64,
    /// The number of journal entries not yet applied.
    pub unapplied: u64,
    /// The time of the newest command in the state.
    pub newest: Time,
    /// The old cluster's nodes and addresses. All but this one are abandoned.
    pub nodes: Vec<(u64, String)>,
    /// This node's old id.
    pub was: Option<u64>,
    /// The journal's damage, if any. In that case only the state is kept.
    pub damage: Option<String>,
    /// The tokens and links that the key rotation will invalidate.
    pub given_out: CredentialCounts,
}

/// The number of entries applied per batch.
const BATCH: u64 = 256;

/// Inspects a directory, making only the changes that a normal start would.
pub fn remains(directory: &DataDir) -> Result<RecoverableData, Fault> {
    let state = open_state(directory)?;
    let applied = applied(&state)?;
    let (last, damage) = match last_entry(directory) {
        Err(fault) if fault.is_damage() => (None, Some(fault.to_string())),
        last => (last?, None),
    };
    let last_log_id = applied.max(last).ok_or_else(nothing_to_recover)?;
    let unapplied = last_log_id.index + 1 - applied.map_or(0, |log_id| log_id.index + 1);
    let nodes = state.read(query::operations::node::active)?;
    let was = NodeIdentity::load(directory)?.map(|identity| identity.node);
    let newest = state.read(query::operations::cluster::newest_time)?;
    let highest = state.read(query::operations::node::highest)?.max(was.unwrap_or(0));
    Ok(RecoverableData {
        node: highest + 1,
        index: last_log_id.index,
        unapplied,
        newest,
        nodes: nodes.into_iter().map(|node| (node.id, node.cluster)).collect(),
        was,
        damage,
        given_out: state.read(move |db| query::operations::cluster::given_out(db, newest))?,
    })
}

/// Performs the recovery. `reason` is `recover` or `restore`; `loss` describes the lost data.
pub fn reinitialize_cluster(
    directory: &DataDir,
    reason: &str,
    loss: &str,
) -> Result<RecoverableData, Fault> {
    let remains = remains(directory)?;
    let state = Arc::new(open_state(directory)?);
    let applied = match remains.damage {
        Some(_) => applied(&state)?,
        None => catch_up(directory, &state)?,
    };
    let applied = applied.ok_or_else(nothing_to_recover)?;
    let only = Membership::new_with_defaults(vec![BTreeSet::from([remains.node])], []);
    let stored = StoredMembership::new(Some(applied), only);
    state.replace_membership(&encode(&stored).map_err(cannot_write)?)?;
    // Sync now, because the journal that could rebuild the state is about to be replaced.
    state.close_cleanly()?;
    drop(state);
    let vote = Vote::new(applied.committed_leader_id().term + 1, remains.node);
    if remains.damage.is_some() {
        crash_recovery::set_aside_damaged(&directory.journal())?;
    }
    replace_journal(directory, &applied, &vote)?;
    empty_snapshots(directory)?;
    run_ledger::remove(directory)?;
    let mut identity = NodeIdentity::new(remains.node);
    identity.port = NodeIdentity::load(directory)?.and_then(|before| before.port);
    identity.anew = Some(PendingRecovery { reason: reason.to_owned(), loss: loss.to_owned() });
    identity.save(directory)?;
    run::remove_fence(directory)?;
    Ok(remains)
}

/// The number of uploaded files that the state names and the data directory lacks.
pub fn count_absent_files(directory: &DataDir) -> Result<u64, Fault> {
    open_state(directory)?.count_absent_files()
}

/// Leaves a node without a state, journal and snapshots. Their data is kept as one former state,
/// or as damaged files if it cannot be read.
pub(super) fn set_aside_replica(directory: &DataDir, node: u64) -> Result<(), Fault> {
    let (state, journal) = (directory.state(), directory.journal());
    // An earlier attempt may have got this far.
    if former_states::find(directory, node).is_none() {
        match bring_up_to_date(directory) {
            Ok(true) => drop(former_states::keep(directory, node)?),
            Ok(false) => {}
            Err(fault) if fault.is_damage() => crash_recovery::set_aside_damaged(&state)?,
            Err(fault) => return Err(fault),
        }
    }
    remove_database(&journal)?;
    remove_database(&state)?;
    empty_snapshots(directory)
}

/// Puts all that a node has into its state, and closes that. Returns false if it has nothing.
fn bring_up_to_date(directory: &DataDir) -> Result<bool, Fault> {
    let state = Arc::new(open_state(directory)?);
    if let Err(fault) = catch_up(directory, &state) {
        tracing::warn!(%fault, "the journal cannot be applied, so it is set aside");
        crash_recovery::set_aside_damaged(&directory.journal())?;
    }
    if applied(&state)?.is_none() {
        return Ok(false);
    }
    // Its free pages may hold erased data.
    state.scrub()?;
    state.close_cleanly().map(|()| true)
}

/// Deletes every snapshot.
fn empty_snapshots(directory: &DataDir) -> Result<(), Fault> {
    read_dir(&directory.snapshots())?.iter().try_for_each(|entry| {
        std::fs::remove_file(entry)
            .map_err(|e| Fault::new(format!("cannot remove {}", entry.display()), e))
    })
}

/// Opens the state, restoring it from the snapshot if it must be rebuilt.
fn open_state(directory: &DataDir) -> Result<StateDb, Fault> {
    let (state, _aside) = open_or_recover(&directory.state())?;
    if state.applied()?.0.is_none()
        && let Some(kept) = snapshot::current(&directory.snapshots())?
    {
        state.install(&kept.path)?;
    }
    Ok(state)
}

fn applied(state: &StateDb) -> Result<Option<LogId>, Fault> {
    let read = |bytes: Vec<u8>| decode(&bytes);
    let log_id = state.applied()?.0.map(read).transpose();
    log_id.map_err(|e| Fault::new("cannot read the state's applied log id", e))
}

fn nothing_to_recover() -> Fault {
    Fault::plain("there is nothing to recover: this node has never written anything")
}

fn journal(path: &Path) -> Result<Journal, Fault> {
    Journal::open(path, Box::new(|_| {}))
}

fn last_entry(directory: &DataDir) -> Result<Option<LogId>, Fault> {
    if !directory.journal().exists() {
        return Ok(None);
    }
    let last = journal(&directory.journal())?.last()?;
    let read = |payload: &[u8]| -> io::Result<LogId> { Ok(decode::<Entry>(payload)?.log_id()) };
    last.map(|payload| read(&payload))
        .transpose()
        .map_err(|e| Fault::new("the journal's last entry cannot be read", e))
}

/// Applies the remaining journal entries and returns the last applied log id.
fn catch_up(directory: &DataDir, state: &Arc<StateDb>) -> Result<Option<LogId>, Fault> {
    let mut at = applied(state)?;
    if !directory.journal().exists() {
        return Ok(at);
    }
    let journal = journal(&directory.journal())?;
    let machine = MachineAdapter {
        runtime: ThreadedRuntime,
        state: state.clone(),
        snapshots: directory.snapshots(),
        on_applied: Arc::default(),
        metrics: Metrics::new(),
        clock: Arc::new(AtomicI64::new(0)),
        digests: None,
    };
    loop {
        let next = at.map_or(0, |log_id| log_id.index + 1);
        let payloads = journal.read(next..next + BATCH)?;
        if payloads.is_empty() {
            return Ok(at);
        }
        let batch: io::Result<Vec<Entry>> = payloads.iter().map(|bytes| decode(bytes)).collect();
        let batch = batch.map_err(|e| Fault::new("an entry of the journal cannot be read", e))?;
        let first = batch.first().map(|entry| entry.log_id().index);
        if first != Some(next) {
            return Err(Fault::plain(format!(
                "the journal has no entry {next}, and its next one is {first:?}"
            )));
        }
        machine.apply_batch(&batch)?;
        at = applied(state)?;
    }
}

/// Replaces the journal with an empty one that starts after `applied`.
fn replace_journal(directory: &DataDir, applied: &LogId, vote: &Vote) -> Result<(), Fault> {
    let path = directory.journal();
    let fresh = path.with_extension("new");
    remove_database(&fresh)?;
    {
        let journal = journal(&fresh)?;
        let marker = encode(applied).map_err(cannot_write)?;
        let vote = encode(vote).map_err(cannot_write)?;
        for write in [
            Box::new(|done| journal.mark(VOTE, vote, done)) as Box<dyn FnOnce(_)>,
            Box::new(|done| journal.purge(applied.index, marker, done)),
        ] {
            let (sender, receiver) = std::sync::mpsc::channel();
            write(Box::new(move |result| {
                let _ = sender.send(result);
            }));
            receiver
                .recv()
                .map_err(|e| Fault::new("the journal has stopped", e))?
                .map_err(cannot_write)?;
        }
        debug_assert!(journal.marker(PURGED).is_ok());
    }
    remove_database(&path)?;
    std::fs::rename(&fresh, &path)
        .map_err(|e| Fault::new(format!("cannot replace {}", path.display()), e))?;
    // Remove the new file's sidecar files. The next start recreates them.
    remove_database(&fresh)
}

/// Removes a database and its sidecar files.
fn remove_database(path: &Path) -> Result<(), Fault> {
    for suffix in ["", "-wal", "-shm", "-count"] {
        let file = path.with_file_name(format!(
            "{}{suffix}",
            path.file_name().unwrap_or_default().to_string_lossy()
        ));
        match std::fs::remove_file(&file) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                return Err(Fault::new(format!("cannot remove {}", file.display()), error));
            }
            _ => {}
        }
    }
    Ok(())
}

fn read_dir(path: &Path) -> Result<Vec<std::path::PathBuf>, Fault> {
    let list = || -> io::Result<Vec<_>> {
        std::fs::read_dir(path)?.map(|entry| Ok(entry?.path())).collect()
    };
    list().map_err(|e| Fault::new(format!("cannot list {}", path.display()), e))
}

fn cannot_write(error: io::Error) -> Fault {
    Fault::new("cannot write the new cluster's initial log position", error)
}
