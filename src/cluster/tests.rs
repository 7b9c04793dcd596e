//! Runs openraft's storage test suite against our adapters, plus cases that it does not cover.

use std::sync::Arc;

use greenroom_runtime::telemetry::metrics::Metrics;
use greenroom_store::journal::Journal;
use greenroom_store::state::StateDb;
use openraft::StorageError;
use openraft::entry::RaftEntry;
use openraft::storage::{IOFlushed, RaftLogStorage, RaftStateMachine};
use openraft::testing::log::{StoreBuilder, Suite};
use openraft::type_config::TypeConfigExt;
use openraft::{RaftLogReader, RaftSnapshotBuilder};
use tempfile::TempDir;

use super::async_runtime::ThreadedRuntime;
use super::log_storage::LogAdapter;
use super::raft_types::{Entry, LogId, RaftTypes, decode, encode};
use super::startup_check;
use super::state_machine::MachineAdapter;

struct Builder;

impl StoreBuilder<RaftTypes, LogAdapter, MachineAdapter, TempDir> for Builder {
    async fn build(
        &self,
    ) -> Result<(TempDir, LogAdapter, MachineAdapter), StorageError<RaftTypes>> {
        let dir = tempfile::tempdir().unwrap();
        let (log, machine) = open(&dir);
        Ok((dir, log, machine))
    }
}

fn open(dir: &TempDir) -> (LogAdapter, MachineAdapter) {
    let snapshots = dir.path().join("snapshots");
    std::fs::create_dir_all(&snapshots).unwrap();
    let journal = Journal::open(&dir.path().join("journal.db"), Box::new(|_| {})).unwrap();
    let machine = MachineAdapter {
        digests: None,
        clock: Arc::default(),
        runtime: ThreadedRuntime,
        state: Arc::new(StateDb::open(&dir.path().join("state.db")).unwrap()),
        snapshots,
        on_applied: Arc::default(),
        metrics: Metrics::new(),
    };
    (LogAdapter::new(journal), machine)
}

fn blank(index: u64) -> Entry {
    let leader = openraft::alias::LeaderIdOf::<RaftTypes> { term: 1, node_id: 1 };
    Entry::new_blank(LogId { leader_id: leader, index })
}

async fn append(log: &mut LogAdapter, entries: Vec<Entry>) {
    let (sender, receiver) = RaftTypes::oneshot();
    log.append(entries, IOFlushed::signal(sender)).await.unwrap();
    receiver.await.unwrap().unwrap();
}

#[test]
fn openraft_storage_suite_passes() {
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build().unwrap();
    runtime.block_on(Suite::test_all(Builder)).unwrap();
}

#[tokio::test]
async fn entries_are_the_same_from_memory_from_disk_and_after_a_restart() {
    let dir = tempfile::tempdir().unwrap();
    let (mut log, machine) = open(&dir);
    // More than the cache holds, so that the first ones come from disk.
    append(&mut log, (0..400).map(blank).collect()).await;
    let indices = |entries: Vec<Entry>| -> Vec<u64> {
        entries.iter().map(|entry| entry.log_id().index).collect()
    };
    let all: Vec<u64> = (0..400).collect();
    assert_eq!(indices(log.try_get_log_entries(..).await.unwrap()), all);
    assert_eq!(indices(log.try_get_log_entries(390..400).await.unwrap()), all[390..]);
    assert_eq!(indices(log.try_get_log_entries(100..350).await.unwrap()), all[100..350]);
    drop((log, machine));
    let (mut log, _machine) = open(&dir);
    assert_eq!(indices(log.try_get_log_entries(..).await.unwrap()), all);
    assert_eq!(log.get_log_state().await.unwrap().last_log_id.map(|id| id.index), Some(399));
}

#[tokio::test]
async fn truncated_tail_is_not_served_from_the_cache() {
    let dir = tempfile::tempdir().unwrap();
    let (mut log, _machine) = open(&dir);
    append(&mut log, (0..10).map(blank).collect()).await;
    log.truncate_after(Some(blank(4).log_id())).await.unwrap();
    assert_eq!(log.try_get_log_entries(..).await.unwrap().len(), 5);
    append(&mut log, vec![blank(5)]).await;
    assert_eq!(log.try_get_log_entries(3..9).await.unwrap().len(), 3);
    log.truncate_after(None).await.unwrap();
    assert!(log.try_get_log_entries(..).await.unwrap().is_empty());
}

#[tokio::test]
async fn corrupt_snapshot_is_set_aside_and_rebuilt() {
    let dir = tempfile::tempdir().unwrap();
    let (_log, mut machine) = open(&dir);
    machine.build_snapshot().await.unwrap();
    let kept = machine.get_current_snapshot().await.unwrap().unwrap();
    let mut bytes = std::fs::read(&kept.snapshot).unwrap();
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    std::fs::write(&kept.snapshot, bytes).unwrap();
    // Nothing has been applied yet, so there is nothing to rebuild it from.
    assert!(machine.get_current_snapshot().await.unwrap().is_none());
    let mut applied = machine.clone();
    applied.apply_batch(&[blank(0)]).unwrap();
    let good = applied.build_snapshot().await.unwrap();
    let mut bytes = std::fs::read(&good.snapshot).unwrap();
    bytes[middle] ^= 1;
    std::fs::write(&good.snapshot, bytes).unwrap();
    let again = applied.get_current_snapshot().await.unwrap().unwrap();
    assert_eq!(again.meta, good.meta);
    assert!(applied.get_current_snapshot().await.unwrap().is_some());
}

#[test]
fn value_in_an_unknown_format_is_refused() {
    let bytes = encode(&blank(7)).unwrap();
    let again: Entry = decode(&bytes).unwrap();
    assert_eq!(again.log_id().index, 7);
    let mut newer = bytes.clone();
    newer[0] = 9;
    assert!(decode::<Entry>(&newer).unwrap_err().to_string().contains("format 9"));
    assert!(decode::<Entry>(&[]).is_err());
}

#[tokio::test]
async fn state_ahead_of_the_journal_is_snapshotted_before_raft_starts() {
    let dir = tempfile::tempdir().unwrap();
    let (mut log, mut machine) = open(&dir);
    let index = |machine: &MachineAdapter| {
        let mut machine = machine.clone();
        async move {
            let kept = machine.get_current_snapshot().await.unwrap();
            kept.and_then(|kept| kept.meta.last_log_id).map(|log_id| log_id.index)
        }
    };
    let apply = |range: std::ops::Range<u64>| {
        let entries = range.map(|n| Ok::<_, std::io::Error>((blank(n), None)));
        futures_util::stream::iter(entries.collect::<Vec<_>>())
    };
    append(&mut log, (0..10).map(blank).collect()).await;
    machine.apply(apply(0..10)).await.unwrap();
    startup_check::ensure_snapshot(&mut log, &mut machine).await.unwrap();
    assert_eq!(index(&machine).await, None);
    // A crash lost journal entries that were already applied.
    machine.apply(apply(10..12)).await.unwrap();
    startup_check::ensure_snapshot(&mut log, &mut machine).await.unwrap();
    assert_eq!(index(&machine).await, Some(11));
}
