//! Queries each member's release and highest supported schema version.

use futures_util::future::join_all;
use greenroom_store::schema::NEWEST;
use openraft::async_runtime::watch::WatchReceiver;

use super::replica::Replica;
use super::wire_protocol::PeerService;

/// A node's self-reported build.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeBuild {
    /// The release.
    pub version: String,
    /// The highest schema version that it supports.
    pub level: u32,
}

/// A member and its build.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberBuild {
    /// The member's id.
    pub node: u64,
    /// Its build; `None` if it does not respond.
    pub build: Option<NodeBuild>,
}

/// This build.
pub(super) fn own_build() -> NodeBuild {
    NodeBuild { version: env!("CARGO_PKG_VERSION").to_owned(), level: NEWEST }
}

impl Replica {
    /// Asks every voter and learner for its build. Earlier reports are ignored, because a node may
    /// have been downgraded since.
    pub async fn capabilities(&self) -> Vec<MemberBuild> {
        let ask = async |node| MemberBuild { node, build: self.build_of(node).await };
        join_all(self.members().into_iter().map(ask)).await
    }

    /// Checks that a majority of the remaining voters responds. Otherwise the change would leave
    /// the cluster stuck in joint consensus.
    pub async fn check_removal(&self, removed: u64) -> Result<(), String> {
        let remaining: Vec<u64> =
            self.voters().into_iter().filter(|voter| *voter != removed).collect();
        let probe = async |node| (node, self.build_of(node).await.is_some());
        let probes: Vec<(u64, bool)> = join_all(remaining.into_iter().map(probe)).await;
        let unreachable: Vec<String> = probes
            .iter()
            .filter(|(_, responds)| !responds)
            .map(|(node, _)| node.to_string())
            .collect();
        if probes.len() - unreachable.len() > probes.len() / 2 {
            return Ok(());
        }
        Err(format!(
            "without node {removed}, no majority of the nodes responds (unreachable: {}); start \
             those, or remove an unreachable one first",
            unreachable.join(", ")
        ))
    }

    /// A member's build; `None` if it does not respond.
    pub(super) async fn build_of(&self, node: u64) -> Option<NodeBuild> {
        if node == self.node() {
            return Some(own_build());
        }
        let dialer = self.inner.dialer.get()?;
        if let Err(error) = dialer.dial(node, PeerService::Presence).await {
            tracing::info!(%error, "cannot query a member's version");
            return None;
        }
        // The handshake has updated the peer addresses.
        let about = self.inner.addresses.reported_info(node)?;
        Some(NodeBuild { version: about.version, level: about.level })
    }

    /// The ids of the cluster's members.
    pub(super) fn members(&self) -> Vec<u64> {
        let metrics = self.inner.raft.metrics();
        let now = metrics.borrow_watched();
        now.membership_config.nodes().map(|(id, _)| *id).collect()
    }
}
