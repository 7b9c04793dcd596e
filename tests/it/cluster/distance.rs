//! A cluster whose nodes are far apart works with the default settings.

use std::time::Duration;

use futures_util::future::join_all;
use serde_json::json;

use super::Cluster;
use super::delay_proxy::{DelayProxy, LISTEN};
use crate::deadline::until;
use crate::fixtures;
use crate::node::{Node, run};
use crate::org::Org;
use crate::socket::Socket;

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn cluster_works_at_a_round_trip_of_50_ms() {
    works_at(Duration::from_millis(50)).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn cluster_works_at_a_round_trip_of_150_ms() {
    works_at(Duration::from_millis(150)).await;
}

async fn works_at(round_trip: Duration) {
    let proxy = DelayProxy::start(round_trip).await;
    let org = Org::on(Node::start_in(&proxy.wrapper, LISTEN)).await;
    // An erasure purges the journal, so the other nodes need a snapshot.
    org.person("candidate").await.api.delete("/api/v1/me").await.ok(200);
    let is_purged = || org.node.stderr().contains("erased data has been removed");
    until("the journal to be purged", async || is_purged().then_some(())).await;
    let others = (1..3).map(|_| Node::join_in(&org.node, &proxy.wrapper, LISTEN)).collect();
    let mut cluster = Cluster { org, others, first: 1 };
    cluster.wait_until_all_vote().await;
    assert!(proxy.connections() > 0, "the nodes bypass the proxy");
    serves_without_an_election(&cluster).await;

    let first = cluster.leader().await;
    let handover = run(cluster.node(first).command().args(["cluster", "stepdown"]), b"");
    assert!(handover.status.success(), "{}", String::from_utf8_lossy(&handover.stderr));
    let second = cluster.leader().await;
    assert_ne!(second, first);

    let admin = cluster.at(first, &cluster.org.admin.api);
    let practice = fixtures::practice(&admin, &["Why?"]).await;
    cluster.kill(second);
    cluster.leader().await;
    admin.get(&fixtures::path(&practice, "")).await.ok(200);
    serves_without_an_election(&cluster).await;
}

/// Writes, speaks in a room and reads through every running node.
async fn serves_without_an_election(cluster: &Cluster) {
    let leader = cluster.leader().await;
    let term = async || cluster.overview(leader).await.unwrap()["term"].as_u64().unwrap();
    let before = term().await;
    join_all(cluster.running().into_iter().map(async |n| {
        let admin = cluster.at(n, &cluster.org.admin.api);
        let practice = fixtures::started(&admin).await;
        let mut socket = Socket::join(&admin, &practice, Some(0)).await;
        for id in ["one", "two", "three"] {
            socket.act(json!({"type": "say", "id": id, "text": "Word."})).await;
        }
        assert_eq!(fixtures::events(&admin, &practice).await.len(), 5);
    }))
    .await;
    assert_eq!(term().await, before);
}
