//! Remembers the run of every other node, and rejects runs that do not continue it.
//!
//! **Invariant:** a node exchanges Raft messages with one run of each other node, and only while
//! that run has every committed entry that the node ever acknowledged.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use greenroom_domain::time::Time;
use greenroom_store::Fault;
use greenroom_store::data_dir::DataDir;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use uuid::Uuid;

use super::clock::ClusterClock;
use super::run::{self, FenceReason, Run};

/// This node's run and what it knows of the others'. Clones share it.
#[derive(Clone)]
pub(super) struct RunLedger(Arc<Shared>);

struct Shared {
    directory: Arc<DataDir>,
    own: Option<Run>,
    known: Mutex<KnownRuns>,
    /// Why this node is fenced.
    fenced: watch::Sender<Option<String>>,
}

/// The accepted runs by node id.
pub(super) type KnownRuns = BTreeMap<u64, KnownRun>;

/// The accepted run of one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct KnownRun {
    pub(super) id: Uuid,
    pub(super) count: u64,
    pub(super) address: String,
    pub(super) host: Option<String>,
    /// The last committed log index that the node has acknowledged.
    pub(super) floor: u64,
    /// Why this run and all later ones are rejected.
    pub(super) fenced: Option<FenceReason>,
    /// The latest other run that claimed this node's id.
    pub(super) rejected: Option<Rejection>,
}

/// A run that was turned away.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Rejection {
    pub(super) run: Uuid,
    pub(super) reason: FenceReason,
    pub(super) address: String,
    pub(super) at: Time,
}

/// A run that wants to act as a node.
pub(super) struct Claim<'a> {
    pub(super) node: u64,
    pub(super) run: &'a Run,
    pub(super) address: &'a str,
}

impl RunLedger {
    /// Begins this node's run.
    pub(super) fn open(directory: Arc<DataDir>, start_index: u64) -> RunLedger {
        let (own, known) = (Run::begin(&directory, start_index), Mutex::new(load(&directory)));
        let fenced = watch::Sender::new(run::fence_reason(directory.root()));
        RunLedger(Arc::new(Shared { directory, own, known, fenced }))
    }

    pub(super) fn own(&self) -> Option<Run> {
        self.0.own.clone()
    }

    pub(super) fn known(&self) -> KnownRuns {
        self.lock().clone()
    }

    /// The accepted run that may still be alive on another machine, with its address.
    pub(super) fn rival(&self, claim: &Claim<'_>) -> Option<(Uuid, String)> {
        let known = self.lock().get(&claim.node).cloned()?;
        let is_rival = known.id != claim.run.id && known.address != claim.address;
        (is_rival && known.fenced.is_none()).then_some((known.id, known.address))
    }

    /// Accepts a run as its node's current one, or says why not.
    pub(super) fn judge(&self, claim: &Claim<'_>, rival_lives: bool) -> Result<(), FenceReason> {
        let mut all = self.lock();
        let mut known = all.get_mut(&claim.node);
        let verdict = known.as_deref().and_then(|known| objection(known, claim.run, rival_lives));
        if let (Some(known), Some(reason)) = (&mut known, verdict) {
            let is_new = known.rejected.as_ref().is_none_or(|last| last.run != claim.run.id);
            if known.fenced.is_none() && is_new {
                let (node, address) = (claim.node, claim.address.to_owned());
                tracing::error!(node, address, "a node is fenced: {}", reason.cause());
                let at = ClusterClock::system_time();
                known.rejected = Some(Rejection { run: claim.run.id, reason, address, at });
            }
            return Err(reason);
        }
        let accepted = KnownRun {
            id: claim.run.id,
            count: claim.run.count,
            address: claim.address.to_owned(),
            host: claim.run.host.clone(),
            floor: known.as_ref().map_or(0, |known| known.floor),
            fenced: None,
            rejected: known.and_then(|known| known.rejected.take()),
        };
        all.insert(claim.node, accepted);
        Ok(())
    }

    /// Whether a connection that was opened to this run may still be used.
    pub(super) fn is_current(&self, node: u64, run: Option<Uuid>) -> bool {
        // An earlier release announces no run.
        let is_accepted = |known: &KnownRun| run.is_none_or(|run| run == known.id);
        self.own_fence().is_none()
            && self.lock().get(&node).is_none_or(|it| it.fenced.is_none() && is_accepted(it))
    }

    /// Records that a node has a committed entry on its disk.
    pub(super) fn raise_floor(&self, node: u64, index: u64) {
        if let Some(known) = self.lock().get_mut(&node) {
            known.floor = known.floor.max(index);
        }
    }

    /// Rejects a node until it has rejoined under a new id. False if it announces no runs.
    pub(super) fn fence(&self, node: u64, reason: FenceReason) -> bool {
        let mut all = self.lock();
        let Some(known) = all.get_mut(&node) else { return false };
        if known.fenced.is_none() {
            tracing::error!(node, "a node is fenced: {}", reason.cause());
            known.fenced = Some(reason);
        }
        true
    }

    /// Records that a node's accepted run is alive, so the rejected one was a second machine.
    pub(super) fn note_alive(&self, node: u64) {
        if let Some(rejected) = self.lock().get_mut(&node).and_then(|it| it.rejected.as_mut()) {
            rejected.reason = FenceReason::Cloned;
        }
    }

    /// Adopts what another node knows about the runs on which both agree.
    pub(super) fn merge(&self, theirs: KnownRuns) {
        let mut all = self.lock();
        for (node, theirs) in theirs {
            let Some(ours) = all.get_mut(&node).filter(|it| it.id == theirs.id) else { continue };
            ours.floor = ours.floor.max(theirs.floor);
            ours.fenced = ours.fenced.or(theirs.fenced);
            let time = |rejected: &Option<Rejection>| rejected.as_ref().map(|it| it.at);
            if time(&theirs.rejected) > time(&ours.rejected) {
                ours.rejected = theirs.rejected;
            }
        }
    }

    /// Forgets a node that has left.
    pub(super) fn forget(&self, node: u64) {
        self.lock().remove(&node);
    }

    /// Saves the known runs, so that a restart of every node does not forget them.
    pub(super) fn save(&self, known: &KnownRuns) -> Result<(), Fault> {
        let directory = &self.0.directory;
        directory.write_secret(&path(directory), &serde_json::to_string(known)?)
    }

    /// Stops this node from counting, because another has rejected it.
    pub(super) fn fence_self(&self, why: &str) {
        if self.own_fence().is_some() {
            return;
        }
        tracing::error!(why, "this node is fenced");
        if let Err(fault) = run::write_fence(&self.0.directory, why) {
            tracing::warn!(%fault, "the next start will ask the other nodes again");
        }
        self.0.fenced.send_replace(Some(why.to_owned()));
    }

    /// Why this node is fenced, if it is.
    pub(super) fn own_fence(&self) -> Option<String> {
        self.0.fenced.borrow().clone()
    }

    /// Subscribes to [`RunLedger::own_fence`].
    pub(super) fn watch_own_fence(&self) -> watch::Receiver<Option<String>> {
        self.0.fenced.subscribe()
    }

    fn lock(&self) -> MutexGuard<'_, KnownRuns> {
        self.0.known.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The runs that this data directory knows. Without the file, it accepts the next ones.
pub(super) fn load(directory: &DataDir) -> KnownRuns {
    let text = std::fs::read_to_string(path(directory)).unwrap_or_default();
    serde_json::from_str(&text).unwrap_or_default()
}

/// Forgets them, for a new cluster.
pub(super) fn remove(directory: &DataDir) -> Result<(), Fault> {
    greenroom_store::chunked_write::remove(&path(directory))
}

fn path(directory: &DataDir) -> PathBuf {
    directory.root().join("peers.json")
}

/// Why a run may not follow the accepted one.
fn objection(known: &KnownRun, run: &Run, rival_lives: bool) -> Option<FenceReason> {
    if known.fenced.is_some() || known.id == run.id {
        return known.fenced;
    }
    if rival_lives {
        return Some(FenceReason::Cloned);
    }
    let earlier_verdict = known.rejected.as_ref().filter(|rejected| rejected.run == run.id);
    let continues = run.descends_from(known.id, known.count) && run.start_index >= known.floor;
    earlier_verdict.map(|it| it.reason).or((!continues).then_some(FenceReason::Reverted))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ledger(folder: &tempfile::TempDir) -> RunLedger {
        RunLedger::open(Arc::new(DataDir::open(folder.path()).unwrap()), 0)
    }

    fn claim(run: &Run) -> Claim<'_> {
        Claim { node: 2, run, address: "10.0.0.2:8081" }
    }

    #[test]
    fn restarts_are_accepted_and_end_the_earlier_run() {
        let folder = tempfile::tempdir().unwrap();
        let (ledger, first) = (ledger(&folder), Run::after(None, 0));
        ledger.judge(&claim(&first), false).unwrap();
        ledger.raise_floor(2, 40);
        let unseen = (0..40).fold(first.clone(), |run, _| Run::after(Some(&run), 40));
        ledger.judge(&claim(&unseen), false).unwrap();
        assert!(ledger.is_current(2, Some(unseen.id)));
        assert!(!ledger.is_current(2, Some(first.id)));
    }

    #[test]
    fn a_run_with_a_shorter_log_or_another_history_is_reverted() {
        let folder = tempfile::tempdir().unwrap();
        let (ledger, first) = (ledger(&folder), Run::after(None, 0));
        let second = Run::after(Some(&first), 10);
        ledger.judge(&claim(&second), false).unwrap();
        ledger.raise_floor(2, 40);
        for run in [Run::after(Some(&second), 39), Run::after(Some(&first), 99)] {
            assert_eq!(ledger.judge(&claim(&run), false), Err(FenceReason::Reverted));
        }
        ledger.judge(&claim(&second), false).unwrap();
    }

    #[test]
    fn a_clone_stays_rejected_after_the_original_stops_and_after_a_restart() {
        let folder = tempfile::tempdir().unwrap();
        let (before, original) = (ledger(&folder), Run::after(None, 0));
        let clone = Run::after(Some(&original), 0);
        before.judge(&claim(&original), false).unwrap();
        assert_eq!(before.judge(&claim(&clone), true), Err(FenceReason::Cloned));
        before.save(&before.known()).unwrap();
        drop(before);
        assert_eq!(ledger(&folder).judge(&claim(&clone), false), Err(FenceReason::Cloned));
    }
}
