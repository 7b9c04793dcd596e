//! Raft timing: heartbeats, elections and snapshots.

use std::time::Duration;

use greenroom_domain::limit;
use greenroom_store::Fault;
use openraft::{Config, SnapshotPolicy};

/// The openraft configuration.
pub(super) fn config(election: Duration) -> Result<Config, Fault> {
    let election = election.as_millis() as u64;
    let config = Config {
        cluster_name: "greenroom".to_owned(),
        // A follower waits the maximum timeout plus a random one before it campaigns, so failover
        // takes about 2.5 times the minimum. Three heartbeats fit into the minimum.
        heartbeat_interval: (election / 3).max(10),
        election_timeout_min: election,
        election_timeout_max: 2 * election,
        enable_pre_vote: Some(true),
        // Entries are replicated before the leader's own fsync. If it lost its tail in a crash and
        // resumed the same term, it would reuse an index and the replicas would diverge.
        enable_leader_restore: Some(false),
        snapshot_policy: SnapshotPolicy::LogsSinceLast(limit::SNAPSHOT_ENTRIES),
        max_in_snapshot_log_to_keep: limit::LOG_TAIL_ENTRIES,
        ..Config::default()
    };
    config.validate().map_err(|e| Fault::new("the Raft configuration is invalid", e))
}
