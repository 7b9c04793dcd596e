//! One standing connection to each other node, for heartbeats and votes.
//!
//! Connecting takes three round trips. Between distant nodes that is longer than a vote may take,
//! and longer than the voters wait for a new leader's first heartbeat.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use futures_util::future::{join_all, select_ok};
use openraft::Raft;
use openraft::async_runtime::watch::WatchReceiver;
use openraft::raft::VoteRequest;

use super::connect::Dialer;
use super::peer_connection::{RpcConnection, RpcFailure};
use super::raft_types::{RaftTypes, encode};
use super::state_machine::MachineAdapter;
use super::wire_protocol::RpcKind;

/// The connections by node id. Clones share them.
#[derive(Clone)]
pub(super) struct ControlConnections {
    dialer: Arc<OnceLock<Dialer>>,
    open: Arc<Mutex<BTreeMap<u64, RpcConnection>>>,
}

/// The pause between a follower's probes, which open the connections and replace broken ones.
const PROBE_INTERVAL: Duration = Duration::from_secs(1);

impl ControlConnections {
    pub(super) fn new(dialer: Arc<OnceLock<Dialer>>) -> ControlConnections {
        ControlConnections { dialer, open: Arc::default() }
    }

    /// The connection to a node, which is opened if necessary.
    pub(super) fn to(&self, node: u64) -> RpcConnection {
        let mut open = self.lock();
        open.retain(|_, connection| !connection.is_dead());
        open.entry(node).or_insert_with(|| RpcConnection::open(self.dialer.clone(), node)).clone()
    }

    /// Sends an RPC on the standing connection and on a new one, and keeps the first that responds.
    /// An election cannot wait to learn that a connection broke, and Raft tolerates duplicates.
    pub(super) async fn race(
        &self,
        node: u64,
        call: RpcKind,
        body: &[u8],
        timeout: Duration,
    ) -> Result<Vec<u8>, RpcFailure> {
        let connections = [self.to(node), RpcConnection::open(self.dialer.clone(), node)];
        let attempts = connections.map(|connection| {
            Box::pin(async move {
                let reply = connection.call(call, body.to_vec(), timeout).await;
                reply.map(|reply| (reply, connection))
            })
        });
        let ((reply, connection), _slower) = select_ok(attempts).await?;
        self.lock().insert(node, connection);
        Ok(reply)
    }

    /// Keeps a follower connected to every voter. A leader's heartbeats do the same.
    pub(super) async fn keep_open(self, raft: Raft<RaftTypes, MachineAdapter>) {
        let own_id = *raft.node_id();
        // A pre-vote for term 0 changes nothing, and every release answers it.
        let probe = VoteRequest::<RaftTypes>::new(openraft::Vote::new(0, own_id), None);
        let probe = &encode(&probe).expect("invariant: a vote request is plain data");
        loop {
            tokio::time::sleep(PROBE_INTERVAL).await;
            let now = raft.server_metrics().borrow_watched().clone();
            self.lock().retain(|node, _| now.membership_config.get_node(node).is_some());
            if now.state.is_leader() {
                continue;
            }
            let mut probes = Vec::new();
            for node in now.membership_config.voter_ids().filter(|node| *node != own_id) {
                let connection = self.to(node);
                probes.push(async move {
                    // The dialer logs an unreachable node.
                    let _ = connection.call(RpcKind::PreVote, probe.clone(), PROBE_INTERVAL).await;
                });
            }
            join_all(probes).await;
        }
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<u64, RpcConnection>> {
        self.open.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
