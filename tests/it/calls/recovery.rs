//! The call process dies or hangs, and nothing but the calls' connections is lost.

use serde_json::json;
use str0m::net::Protocol::Udp;

use super::interview::Interview;
use super::receives;
use crate::cluster::Cluster;
use crate::deadline::until;
use crate::fixtures;
use crate::node::{Node, signal};
use crate::org::Org;
use crate::socket::Socket;

/// Waits for a call process other than `previous`.
async fn next_process(node: &Node, previous: u32) -> u32 {
    until("a new call process", async || node.call_process().filter(|pid| *pid != previous)).await
}

#[tokio::test]
async fn a_dead_or_hung_call_process_is_logged_counted_and_replaced() {
    let org = Org::start().await;
    let interview = Interview::with(&org, &["candidate"]).await;
    let [owner, candidate] = &interview.members[..] else { unreachable!() };
    owner.api.post(&interview.path("/start"), json!({})).await.ok(200);
    let mut room = Socket::join(&owner.api, &interview.live, None).await;
    let mut process = next_process(&org.node, 0).await;
    for (restarts, (name, logged)) in (1..).zip([("ABRT", "SIGABRT"), ("STOP", "responding")]) {
        signal(process, name);
        process = next_process(&org.node, process).await;
        let viewer = interview.join(&owner.api, 1, Udp).await;
        let _speaker = interview.join(&candidate.api, 2, Udp).await;
        receives(&viewer, 1, 2).await;
        room.act(json!({"type": "say", "id": name, "text": "We are back."})).await;
        let metrics = org.node.api().get("/metrics").await.text();
        assert!(metrics.contains(&format!("greenroom_call_process_restarts_total {restarts}\n")));
        assert!(org.node.stderr().contains(logged), "{}", org.node.stderr());
    }
}

#[tokio::test]
async fn a_cluster_acknowledges_writes_while_its_call_process_is_killed_sixty_times() {
    let cluster = Cluster::start(3).await;
    let (leader, admin) = (cluster.leader().await, &cluster.org.admin.api);
    let interview = Interview::with(&cluster.org, &["candidate"]).await;
    let mut process = 0;
    for round in 0..60 {
        process = next_process(cluster.node(leader), process).await;
        let _client = interview.join(&interview.members[round % 2].api, 1, Udp).await;
        signal(process, "KILL");
        fixtures::practice(&cluster.at(round % 3, admin), &["Why?"]).await;
    }
    let practices = admin.get("/api/v1/interviews?limit=100").await.ok(200);
    assert_eq!(practices["items"].as_array().unwrap().len(), 60);
}
