//! The rules by which uploaded files reach other nodes, independent of the network, so that the
//! simulation runs them too.
//!
//! **Invariant:** a file is attached only after a majority of the voters has it on disk.

use std::collections::BTreeSet;
use std::sync::Arc;

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use greenroom_domain::file::FileRef;
use greenroom_store::file_store::is_intact;

use super::raft_types::RaftPeer;

type Membership = openraft::Membership<u64, RaftPeer>;

/// Reaches the file store of any member, including this node's own.
pub(super) trait FileNetwork {
    /// Stores a file durably on a node, and returns whether that succeeded. A transfer that has
    /// begun continues when the future is dropped.
    fn put(
        &self,
        node: u64,
        file: &FileRef,
        content: &Arc<[u8]>,
    ) -> impl Future<Output = bool> + Send;

    /// Asks a node for a file.
    fn get(&self, node: u64, file: &FileRef) -> impl Future<Output = Lookup> + Send;
}

/// The result of asking for a file.
pub(super) enum Lookup {
    Found(Vec<u8>),
    /// There is no intact copy.
    Absent,
    /// No node responded.
    Unreachable,
}

/// Sends a file to every member, and returns whether a majority of the voters stored it. During a
/// membership change, that means both the old and the new voters.
pub(super) async fn store_on_majority(
    network: &(impl FileNetwork + Sync),
    (own, membership): (u64, &Membership),
    file: &FileRef,
    content: &Arc<[u8]>,
) -> bool {
    let put = |node| async move { (node, network.put(node, file, content).await) };
    let mut puts: FuturesUnordered<_> = membership.nodes().map(|(node, _)| put(*node)).collect();
    let (mut holders, mut is_own_pending) = (BTreeSet::new(), membership.get_node(&own).is_some());
    while let Some((node, is_stored)) = puts.next().await {
        holders.extend(is_stored.then_some(node));
        is_own_pending &= node != own;
        let has_majority =
            |voters: &BTreeSet<u64>| 2 * voters.intersection(&holders).count() > voters.len();
        if !is_own_pending && membership.get_joint_config().iter().all(has_majority) {
            return true;
        }
    }
    false
}

/// Asks the nodes in turn for an intact copy.
pub(super) async fn fetch(
    network: &(impl FileNetwork + Sync),
    nodes: &[u64],
    file: &FileRef,
) -> Lookup {
    let mut result = if nodes.is_empty() { Lookup::Absent } else { Lookup::Unreachable };
    for node in nodes {
        match network.get(*node, file).await {
            Lookup::Found(content) if is_intact(file, &content) => return Lookup::Found(content),
            Lookup::Found(_) | Lookup::Absent => result = Lookup::Absent,
            Lookup::Unreachable => {}
        }
    }
    result
}
