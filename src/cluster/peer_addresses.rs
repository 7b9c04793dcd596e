//! The addresses of the other nodes, from the state or, sooner after a move, from their handshakes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use greenroom_store::query;
use greenroom_store::state::StateDb;
use tokio::sync::Notify;
use tokio::sync::futures::Notified;

use super::identity::SeedPeer;
use super::raft_types::{RaftTypes, decode};
use super::wire_protocol::NodeInfo;

type Membership = openraft::alias::StoredMembershipOf<RaftTypes>;

/// The other nodes' addresses and reachability.
#[derive(Clone)]
pub(super) struct PeerAddresses {
    peers: Arc<Mutex<KnownPeers>>,
    changed: Arc<Notify>,
    removed: Arc<AtomicBool>,
    unreachable: Arc<Mutex<BTreeSet<u64>>>,
    state: Arc<StateDb>,
}

#[derive(Default)]
struct KnownPeers {
    /// What nodes have reported about themselves since startup.
    reported: BTreeMap<u64, NodeInfo>,
    /// Where a search found nodes. It may differ from what they report, as behind NAT.
    routes: BTreeMap<u64, String>,
    /// The peers known when this node joined.
    seeds: BTreeMap<u64, SeedPeer>,
}

impl PeerAddresses {
    pub(super) fn new(state: Arc<StateDb>, seeds: &[SeedPeer]) -> PeerAddresses {
        let seeds = seeds.iter().map(|peer| (peer.node, peer.clone())).collect();
        let peers = KnownPeers { seeds, ..KnownPeers::default() };
        PeerAddresses {
            peers: Arc::new(Mutex::new(peers)),
            changed: Arc::default(),
            removed: Arc::default(),
            unreachable: Arc::default(),
            state,
        }
    }

    /// Records a node's self-reported addresses and version.
    pub(super) fn report_node(&self, node: u64, about: NodeInfo) {
        let before = self.lock().reported.insert(node, about.clone());
        if before.as_ref() != Some(&about) {
            self.changed.notify_waiters();
        }
    }

    /// A node's last self-reported details.
    pub(super) fn reported_info(&self, node: u64) -> Option<NodeInfo> {
        self.lock().reported.get(&node).cloned()
    }

    /// Waits until a node reports a change.
    pub(super) fn changed(&self) -> Notified<'_> {
        self.changed.notified()
    }

    /// Logs only changes in a node's reachability, because Raft retries many times a second.
    pub(super) fn record_reachability(&self, node: u64, error: Option<&str>) {
        let mut unreachable = self.unreachable.lock().unwrap_or_else(PoisonError::into_inner);
        match error {
            Some(why) if unreachable.insert(node) => {
                tracing::warn!(node, why, "another node cannot be reached");
            }
            None if unreachable.remove(&node) => {
                tracing::info!(node, "another node can be reached again");
            }
            _ => {}
        }
    }

    /// Records that another node reported this one as removed.
    pub(super) fn mark_removed(&self) {
        if !self.removed.swap(true, Ordering::AcqRel) {
            tracing::error!("this node has been removed from the cluster");
            self.changed.notify_waiters();
        }
    }

    /// Whether this node was removed.
    pub(super) fn is_removed(&self) -> bool {
        self.removed.load(Ordering::Acquire)
    }

    /// Records where a search found a node, or that it does not answer there any more.
    pub(super) fn set_route(&self, node: u64, address: Option<String>) {
        let routes = &mut self.lock().routes;
        routes.remove(&node);
        routes.extend(address.map(|address| (node, address)));
    }

    /// Every known node with its cluster address. May read the disk.
    pub(super) fn all(&self) -> Vec<(u64, String)> {
        self.known_nodes()
            .into_iter()
            .filter_map(|node| Some((node, self.address(node)?)))
            .collect()
    }

    /// A node's cluster address. May read the disk.
    pub(super) fn address(&self, node: u64) -> Option<String> {
        if let Some(route) = self.lock().routes.get(&node) {
            return Some(route.clone());
        }
        if let Some(about) = self.reported_info(node) {
            return Some(about.address);
        }
        if let Some(Some(known)) =
            logged(self.state.read(|db| query::operations::node::by_id(db, node)))
            && !known.cluster.is_empty()
        {
            return Some(known.cluster);
        }
        self.lock().seeds.get(&node).map(|peer| peer.cluster.clone())
    }

    /// All known nodes except removed ones. May read the disk.
    pub(super) fn known_nodes(&self) -> Vec<u64> {
        let known = logged(self.state.read(query::operations::node::active)).unwrap_or_default();
        if known.is_empty() {
            return self.lock().seeds.keys().copied().collect();
        }
        known.into_iter().map(|node| node.id).collect()
    }

    /// Whether a node was removed and a membership without it is committed. Reporting it earlier
    /// would stop a node whose vote is still needed.
    pub(super) async fn has_left(&self, node: u64) -> bool {
        let state = self.state.clone();
        let check = move || {
            logged(state.read(|db| query::operations::node::by_id(db, node)))??.retired_at?;
            let membership: Membership = logged(decode(&logged(state.applied())?.1?))?;
            Some(membership.get_node(&node).is_none())
        };
        tokio::task::spawn_blocking(check).await.ok().flatten().unwrap_or(false)
    }

    fn lock(&self) -> MutexGuard<'_, KnownPeers> {
        self.peers.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Logs a failed read. The caller continues with what it knows from elsewhere.
fn logged<T>(read: Result<T, impl std::fmt::Display>) -> Option<T> {
    read.inspect_err(|error| tracing::error!(%error, "cannot read the cluster's nodes")).ok()
}
