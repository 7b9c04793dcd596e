//! Adapts the state database to openraft's state machine.

use std::io;
use std::path::PathBuf;
use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Instant;

use futures_util::{Stream, StreamExt};
use greenroom_domain::command::{Command, CommandOutcome, Envelope};
use greenroom_domain::limit;
use greenroom_domain::operations::OperationsCommand;
use greenroom_domain::time::Time;
use greenroom_runtime::telemetry::metrics::Metrics;
use greenroom_store::snapshot::{self, Snapshot as File};
use greenroom_store::state::{self, Applied, StateDb, StateEntry as StoreEntry, StatePayload};
use greenroom_store::{Fault, disk_space, query};
use openraft::entry::RaftEntry;
use openraft::storage::{EntryResponder, RaftStateMachine};
use openraft::{AsyncRuntime, EntryPayload, OptionalSend, RaftSnapshotBuilder};

use super::async_runtime::{RaftRuntime, ThreadedRuntime};
use super::raft_types::{Entry, LogId, RaftResponse, RaftTypes, RaftTypesOn, decode, encode};
use super::state_digest::StateDigests;

type RaftSnapshotMeta = openraft::alias::SnapshotMetaOf<RaftTypes>;
type Snapshot = openraft::alias::SnapshotOf<RaftTypes, PathBuf>;
type Membership = openraft::alias::StoredMembershipOf<RaftTypes>;

/// The most small edits that are applied on an async thread. They take a millisecond or two.
const QUICK_ENTRIES_MAX: usize = 64;

/// Called after each command is applied, in log order. It must not block.
pub type OnApplied = Box<dyn Fn(&Envelope, &Applied) + Send + Sync>;

/// The state machine for openraft. Clones share their state.
#[derive(Clone)]
pub(super) struct MachineAdapter<R = ThreadedRuntime> {
    pub(super) runtime: R,
    pub(super) state: Arc<StateDb>,
    pub(super) snapshots: PathBuf,
    pub(super) on_applied: Arc<OnceLock<OnApplied>>,
    pub(super) metrics: Arc<Metrics>,
    /// The time of the newest command in the state.
    pub(super) clock: Arc<AtomicI64>,
    /// Receives the checksums that the leader asks for.
    pub(super) digests: Option<StateDigests>,
}

impl<R: RaftRuntime> RaftStateMachine<RaftTypesOn<R>> for MachineAdapter<R> {
    type SnapshotData = PathBuf;
    type SnapshotBuilder = MachineAdapter<R>;

    async fn applied_state(&mut self) -> Result<(Option<LogId>, Membership), io::Error> {
        let (log_id, membership) = self.state.applied().map_err(Fault::into_io)?;
        read_markers(log_id.as_deref(), membership.as_deref())
    }

    async fn apply<Strm>(&mut self, mut entries: Strm) -> Result<(), io::Error>
    where
        Strm:
            Stream<Item = Result<EntryResponder<RaftTypesOn<R>>, io::Error>> + Unpin + OptionalSend,
    {
        // The entries of one call were committed together, so apply them in one transaction.
        let (mut batch, mut responders) = (Vec::new(), Vec::new());
        while let Some(item) = entries.next().await {
            let (entry, responder) = item?;
            batch.push(entry);
            responders.push(responder);
        }
        let results = if self.is_quick(&batch) {
            self.apply_batch(&batch).map_err(Fault::into_io)?
        } else {
            let machine = self.clone();
            in_place(self.runtime, move || machine.apply_and_check(&batch)).await?
        };
        for (responder, outcome) in responders.into_iter().zip(results) {
            if let Some(responder) = responder {
                responder.send(RaftResponse(outcome));
            }
        }
        if self.state.is_checkpoint_due() {
            let state = self.state.clone();
            // Run in the background, so that the next batch can be applied meanwhile.
            let runtime = self.runtime;
            let _detached = R::Tasks::spawn(async move {
                if let Err(fault) = blocking(runtime, move || state.checkpoint()).await {
                    tracing::warn!(%fault, "cannot checkpoint the state's write-ahead log");
                }
            });
        }
        Ok(())
    }

    async fn try_create_snapshot_builder(&mut self, force: bool) -> Option<MachineAdapter<R>> {
        (force || self.has_room_for_snapshot()).then(|| self.clone())
    }

    async fn get_snapshot_builder(&mut self) -> MachineAdapter<R> {
        self.clone()
    }

    async fn install_snapshot(
        &mut self,
        _meta: &RaftSnapshotMeta,
        snapshot: PathBuf,
    ) -> Result<(), io::Error> {
        let machine = self.clone();
        blocking(self.runtime, move || {
            snapshot::install(&machine.state, &snapshot, &machine.snapshots)?;
            let newest = machine.state.read(query::operations::cluster::newest_time)?;
            machine.clock.store(newest.0, Ordering::Relaxed);
            Ok(())
        })
        .await
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot>, io::Error> {
        let machine = self.clone();
        // Pin the file, because it may be sent some time after it was described.
        let pinned = move || {
            let found = machine.current_snapshot()?;
            found.map(|found| greenroom_store::pin(&found, &machine.snapshots)).transpose()
        };
        match blocking(self.runtime, pinned).await? {
            Some(file) => to_raft_snapshot(file).map(Some),
            None => Ok(None),
        }
    }
}

impl<R: RaftRuntime> RaftSnapshotBuilder<RaftTypesOn<R>> for MachineAdapter<R> {
    type SnapshotData = PathBuf;

    async fn build_snapshot(&mut self) -> Result<Snapshot, io::Error> {
        let machine = self.clone();
        let building = move || {
            let started = Instant::now();
            let built = snapshot::build(&machine.state, &machine.snapshots)?;
            machine.metrics.snapshot.observe(started.elapsed().as_secs_f64());
            Ok(built)
        };
        to_raft_snapshot(blocking(self.runtime, building).await?)
    }
}

impl<R: RaftRuntime> MachineAdapter<R> {
    /// Whether the disk has space for a copy of the state plus a margin.
    fn has_room_for_snapshot(&self) -> bool {
        let needed =
            disk_space::file_bytes(self.state.path()).unwrap_or(0) + limit::DISK_FREE_BYTES_MIN;
        let free = disk_space::free_bytes(&self.snapshots).unwrap_or(u64::MAX);
        if free < needed {
            tracing::error!(
                free,
                needed,
                "not enough disk space for a snapshot, so the journal keeps growing; free some \
                 space"
            );
        }
        free >= needed
    }

    /// The current snapshot. A damaged one is rebuilt at once, because a follower that is behind
    /// the journal may need it.
    fn current_snapshot(&self) -> Result<Option<File>, Fault> {
        let exists = snapshot::exists(&self.snapshots);
        match snapshot::current(&self.snapshots)? {
            None if exists && self.state.applied()?.0.is_some() => {
                snapshot::build(&self.state, &self.snapshots).map(Some)
            }
            found => Ok(found),
        }
    }

    /// Whether a batch is applied sooner than another thread could take over this one's tasks.
    fn is_quick(&self, batch: &[Entry]) -> bool {
        let is_quick = |entry: &Entry| match &entry.payload {
            EntryPayload::Normal(proposal) => self.state.is_quick(&proposal.0.command),
            _ => false,
        };
        batch.len() <= QUICK_ENTRIES_MAX && batch.iter().all(is_quick)
    }

    /// Applies a batch, and pauses where the leader has asked for a checksum.
    fn apply_and_check(&self, batch: &[Entry]) -> Result<Vec<Option<CommandOutcome>>, Fault> {
        let is_check = |entry: &Entry| match &entry.payload {
            EntryPayload::Normal(proposal) => match &proposal.0.command {
                Command::Operations(step) => *step == OperationsCommand::CheckState {},
                _ => false,
            },
            _ => false,
        };
        let (Some(digests), Some(check)) = (&self.digests, batch.iter().rposition(is_check)) else {
            return self.apply_batch(batch);
        };
        let (before, after) = batch.split_at(check + 1);
        let mut outcomes = self.apply_batch(before)?;
        digests.start(&self.state, batch[check].log_id().index);
        if !after.is_empty() {
            outcomes.extend(self.apply_batch(after)?);
        }
        Ok(outcomes)
    }

    /// Applies a batch of committed entries.
    pub(super) fn apply_batch(
        &self,
        batch: &[Entry],
    ) -> Result<Vec<Option<CommandOutcome>>, Fault> {
        let started = Instant::now();
        let mut entries = Vec::with_capacity(batch.len());
        for entry in batch {
            let log_id = encode_fault(&entry.log_id())?;
            let payload = match &entry.payload {
                EntryPayload::Blank => StatePayload::Blank,
                EntryPayload::Normal(proposal) => StatePayload::Command(&proposal.0),
                EntryPayload::Membership(membership) => {
                    let stored = Membership::new(Some(entry.log_id()), membership.clone());
                    StatePayload::Membership(encode_fault(&stored)?)
                }
            };
            entries.push(StoreEntry { log_id, what: payload });
        }
        let results = self.state.apply_entries(&entries)?;
        let mut newest = Time(self.clock.load(Ordering::Relaxed));
        for (entry, applied) in entries.iter().zip(&results) {
            if let StatePayload::Command(envelope) = &entry.what {
                newest = state::time_after(newest, envelope, applied);
            }
        }
        self.clock.store(newest.0, Ordering::Relaxed);
        self.metrics.apply.observe(started.elapsed().as_secs_f64());
        log_applied(batch, &results);
        if let Some(on_applied) = self.on_applied.get() {
            for (entry, applied) in batch.iter().zip(&results) {
                if let EntryPayload::Normal(proposal) = &entry.payload {
                    on_applied(&proposal.0, applied);
                }
            }
        }
        Ok(results.into_iter().map(|applied: Applied| applied.outcome).collect())
    }
}

/// Logs each command with the id of its request.
fn log_applied(batch: &[Entry], results: &[Applied]) {
    if !tracing::enabled!(tracing::Level::DEBUG) {
        return;
    }
    for (entry, applied) in batch.iter().zip(results) {
        let EntryPayload::Normal(proposal) = &entry.payload else { continue };
        let refused = match &applied.outcome {
            Some(CommandOutcome::Refused { refusal }) => Some(refusal.code.as_str()),
            _ => None,
        };
        let (request_id, log_index) = (proposal.0.request_id.as_deref(), entry.log_id().index);
        tracing::debug!(request_id, log_index, refused, "a command was applied");
    }
}

fn encode_fault<T: serde::Serialize>(value: &T) -> Result<Vec<u8>, Fault> {
    encode(value).map_err(|e| Fault::new("cannot encode a log id", e))
}

fn read_markers(
    log_id: Option<&[u8]>,
    membership: Option<&[u8]>,
) -> io::Result<(Option<LogId>, Membership)> {
    let log_id = log_id.map(decode).transpose()?;
    let membership = membership.map(decode).transpose()?.unwrap_or_default();
    Ok((log_id, membership))
}

fn to_raft_snapshot(file: File) -> io::Result<Snapshot> {
    let (last_log_id, last_membership) =
        read_markers(file.log_id.as_deref(), file.membership.as_deref())?;
    Ok(Snapshot { meta: RaftSnapshotMeta { last_log_id, last_membership }, snapshot: file.path })
}

/// Runs latency-sensitive blocking work on the current thread where possible.
async fn in_place<R: RaftRuntime, T: Send + 'static>(
    runtime: R,
    work: impl FnOnce() -> Result<T, Fault> + Send + 'static,
) -> io::Result<T> {
    runtime.in_place(work).await?.map_err(Fault::into_io)
}

/// Runs disk work on a blocking thread.
async fn blocking<R: RaftRuntime, T: Send + 'static>(
    runtime: R,
    work: impl FnOnce() -> Result<T, Fault> + Send + 'static,
) -> io::Result<T> {
    runtime.blocking(work).await?.map_err(Fault::into_io)
}
