//! Three-node cluster tests: any node accepts any request, and one may die at any time.

mod chaos;
mod code_pad;
mod delay_proxy;
mod distance;
mod files;
mod forwarding;
mod idempotency;
mod membership;
mod network;
mod sockets;

use serde_json::Value;

use crate::api::Api;
use crate::deadline::until;
use crate::node::Node;
use crate::org::Org;

/// An organisation on more than one node.
pub(crate) struct Cluster {
    /// The organisation, on the first node, which founded the cluster.
    pub(crate) org: Org,
    others: Vec<Node>,
    /// The first node's id. A recovered cluster continues the old one's numbering.
    first: u64,
}

impl Cluster {
    /// Starts a cluster with this many voters.
    pub(crate) async fn start(nodes: usize) -> Cluster {
        Cluster::of(Org::fresh().await, nodes).await
    }

    /// Builds a cluster around an existing node.
    pub(crate) async fn of(org: Org, nodes: usize) -> Cluster {
        let others = (1..nodes).map(|_| Node::join(&org.node)).collect();
        let seen = org.admin.api.get("/api/v1/admin/cluster").await.ok(200);
        let first = seen["nodes"][0]["id"].as_u64().unwrap();
        let cluster = Cluster { org, others, first };
        cluster.wait_until_all_vote().await;
        cluster
    }

    async fn wait_until_all_vote(&self) {
        until("every node to vote", async || {
            let seen = self.overview(0).await?;
            let seen = seen["nodes"].as_array()?;
            let voters = seen.iter().filter(|node| node["role"] == "voter").count();
            (voters + 1 == self.len()).then_some(())
        })
        .await;
    }

    /// The number of nodes.
    pub(crate) fn len(&self) -> usize {
        self.others.len() + 1
    }

    /// The n-th node, in the order in which they joined.
    pub(crate) fn node(&self, n: usize) -> &Node {
        if n == 0 { &self.org.node } else { &self.others[n - 1] }
    }

    pub(crate) fn node_mut(&mut self, n: usize) -> &mut Node {
        if n == 0 { &mut self.org.node } else { &mut self.others[n - 1] }
    }

    /// The same client, connected to the n-th node.
    pub(crate) fn at(&self, n: usize, somebody: &Api) -> Api {
        somebody.at(self.node(n).address())
    }

    /// The running nodes.
    pub(crate) fn running(&self) -> Vec<usize> {
        (0..self.len()).filter(|n| self.node(*n).is_running()).collect()
    }

    /// The leader. Waits until all running nodes agree on it.
    pub(crate) async fn leader(&self) -> usize {
        until("one leader", async || {
            let mut views = Vec::new();
            for n in self.running() {
                views.push(self.overview(n).await?["leader"].as_u64()?);
            }
            views.dedup();
            let [id] = views[..] else { return None };
            let leader = usize::try_from(id.checked_sub(self.first)?).ok()?;
            self.node(leader).is_running().then_some(leader)
        })
        .await
    }

    /// The running followers.
    pub(crate) async fn followers(&self) -> Vec<usize> {
        let leader = self.leader().await;
        self.running().into_iter().filter(|n| *n != leader).collect()
    }

    /// Kills a node without a shutdown.
    pub(crate) fn kill(&mut self, n: usize) {
        self.node_mut(n).kill();
    }

    /// Restarts a node.
    pub(crate) fn restart(&mut self, n: usize) {
        self.node_mut(n).restart();
    }

    /// Restarts all nodes at once, because each needs a quorum to come up.
    pub(crate) async fn restart_all(&mut self) {
        for n in 0..self.len() {
            self.node_mut(n).restart_without_waiting();
        }
        for n in 0..self.len() {
            self.node_mut(n).wait_until_up();
        }
        self.leader().await;
    }

    /// The n-th node's own view of the cluster.
    async fn overview(&self, n: usize) -> Option<Value> {
        let admin = self.at(n, &self.org.admin.api);
        let reply = admin.get("/api/v1/admin/cluster?stale=ok").await;
        (reply.status == 200).then(|| reply.json())
    }
}
