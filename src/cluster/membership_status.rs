//! Determines whether this node is still a member of its cluster, and records its removal.

use std::time::Duration;

use greenroom_domain::limit;
use greenroom_store::{Fault, query};

use super::error::StopReason;
use super::identity::NodeIdentity;
use super::leader_location::LeaderLocation;
use super::replica::Replica;

/// How long to wait for a leader after opening, which has already waited for the other nodes.
const REMOVAL_CHECK_TIMEOUT: Duration = Duration::from_secs(1);

impl Replica {
    /// Waits briefly until there is a leader or this node learns of its removal. Returns true if it
    /// was removed.
    pub async fn is_removed(&self) -> bool {
        if self.members() == [self.inner.node] {
            return false;
        }
        let mut location = self.watch_leader_location();
        let outcome = async {
            tokio::select! {
                _ = location.wait_for(|location| *location != LeaderLocation::Nowhere) => false,
                ended = self.stopped() => matches!(ended, StopReason::Removed),
            }
        };
        tokio::time::timeout(REMOVAL_CHECK_TIMEOUT, outcome).await.unwrap_or(false)
    }

    /// Whether the state marks this node as removed.
    pub async fn is_leaving(&self) -> Result<bool, Fault> {
        self.is_retired(self.inner.node).await
    }

    /// Whether the state marks a node as removed. The others may still need its vote.
    pub async fn is_retired(&self, node: u64) -> Result<bool, Fault> {
        let known = self.read(move |db| query::operations::node::by_id(db, node)).await?;
        Ok(known.is_some_and(|known| known.retired_at.is_some()))
    }

    /// Whether a node was removed and is no longer in the Raft membership.
    pub async fn has_left(&self, node: u64) -> bool {
        self.inner.addresses.has_left(node).await
    }

    /// Records the removal on disk, so that the next start need not ask the cluster.
    pub(super) fn record_removal(&self) {
        let saved = NodeIdentity::load(&self.inner.directory).and_then(|identity| match identity {
            Some(mut identity) if !identity.removed => {
                identity.removed = true;
                identity.save(&self.inner.directory)
            }
            _ => Ok(()),
        });
        if let Err(fault) = saved {
            tracing::warn!(%fault, "cannot record this node's removal; the next start will ask \
                the cluster");
        }
    }

    /// Whether this node has seen a leader recently enough to authorise stale reads.
    pub fn is_in_touch(&self) -> bool {
        self.inner.leader_contact.had_leader_within(Duration::from_secs(limit::STALE_READ_SECONDS))
    }
}
