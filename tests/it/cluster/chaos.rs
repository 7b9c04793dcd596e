//! Kills and freezes nodes under load. Every acknowledged write must exist once on every node.

use std::collections::BTreeMap;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use axum::http::Method;
use futures_util::future::join_all;
use serde_json::{Value, json};

use super::Cluster;
use crate::api::{Api, items};
use crate::deadline::until;
use crate::node::Node;

/// Creates interviews on each node in turn, and retries each under its own idempotency key until it
/// is acknowledged. Counts how often each title was acknowledged as new.
pub(super) struct Writers {
    next: AtomicUsize,
    pub(super) stop: AtomicBool,
    acknowledged: Mutex<BTreeMap<String, String>>,
}

impl Writers {
    pub(super) fn new() -> Writers {
        let (next, stop) = (AtomicUsize::new(0), AtomicBool::new(false));
        Writers { next, stop, acknowledged: Mutex::default() }
    }

    pub(super) fn count(&self) -> usize {
        self.acknowledged.lock().unwrap().len()
    }

    pub(super) async fn run(&self, nodes: &[Api]) {
        while !self.stop.load(Ordering::Relaxed) {
            let n = self.next.fetch_add(1, Ordering::Relaxed);
            let title = format!("interview {n}");
            let body = json!({"kind": "practice", "title": title});
            for turn in n.. {
                let api = &nodes[turn % nodes.len()];
                let call = api.call(Method::POST, "/api/v1/interviews").key(&title).json(&body);
                match call.try_send().await {
                    Some(reply) if reply.status == 201 => {
                        let id = reply.json()["id"].as_str().unwrap().to_owned();
                        self.acknowledged.lock().unwrap().insert(title, id);
                        break;
                    }
                    Some(reply) => assert!([409, 503].contains(&reply.status), "{}", reply.text()),
                    None => tokio::task::yield_now().await,
                }
            }
        }
    }
}

/// The interviews in a node's local state, from title to id. Fails on a duplicate title.
async fn stored(api: &Api) -> Option<BTreeMap<String, String>> {
    let mut found = BTreeMap::new();
    let mut path = "/api/v1/interviews?stale=ok&limit=100".to_owned();
    loop {
        let reply = api.get(&path).await;
        if reply.status != 200 {
            return None;
        }
        let page = reply.json();
        for interview in items(&page) {
            let text = |field: &str| interview[field].as_str().unwrap().to_owned();
            let twice = found.insert(text("title"), text("id"));
            assert_eq!(twice, None, "{} is there twice", text("title"));
        }
        match &page["next"] {
            Value::String(next) => {
                path = format!("/api/v1/interviews?stale=ok&limit=100&cursor={next}");
            }
            _ => return Some(found),
        }
    }
}

/// Checks that all nodes converge on the same data, including every acknowledged write.
pub(super) async fn check(cluster: &Cluster, writers: &Writers) {
    let acknowledged = writers.acknowledged.lock().unwrap().clone();
    let mut all = Vec::new();
    for n in cluster.running() {
        let api = cluster.at(n, &cluster.org.admin.api);
        let found = until("a node to catch up", async || {
            let found = stored(&api).await?;
            acknowledged.keys().all(|title| found.contains_key(title)).then_some(found)
        })
        .await;
        for (title, id) in &acknowledged {
            assert_eq!(&found[title], id, "{title} at node {}", n + 1);
        }
        all.push(found);
    }
    all.dedup();
    assert_eq!(all.len(), 1, "the nodes have the same");
}

pub(super) async fn wait_for(writers: &Writers, more: usize) {
    let goal = writers.count() + more;
    until("writes to go on", async || (writers.count() >= goal).then_some(())).await;
}

#[tokio::test]
async fn repeated_leader_kills_under_load_lose_no_writes() {
    let mut cluster = Cluster::start(3).await;
    let writers = Writers::new();
    let mut kills = Vec::new();
    for _ in 0..4 {
        writers.stop.store(false, Ordering::Relaxed);
        // A restarted node gets a new port.
        let nodes: Vec<Api> = (0..3).map(|n| cluster.at(n, &cluster.org.admin.api)).collect();
        let writing = join_all((0..4).map(|_| writers.run(&nodes)));
        let killer = async {
            wait_for(&writers, 20).await;
            let leader = cluster.leader().await;
            kills.push(leader + 1);
            cluster.kill(leader);
            wait_for(&writers, 20).await;
            writers.stop.store(true, Ordering::Relaxed);
            leader
        };
        let (_, leader) = tokio::join!(writing, killer);
        cluster.restart(leader);
    }
    eprintln!("killed the leader of each round: {kills:?}, {} acknowledged", writers.count());
    check(&cluster, &writers).await;
}

#[tokio::test]
async fn cluster_recovers_after_all_nodes_are_killed_at_once() {
    let mut cluster = Cluster::start(3).await;
    let writers = Writers::new();
    let nodes: Vec<Api> = (0..3).map(|n| cluster.at(n, &cluster.org.admin.api)).collect();
    let writing = join_all((0..4).map(|_| writers.run(&nodes)));
    let killer = async {
        wait_for(&writers, 30).await;
        writers.stop.store(true, Ordering::Relaxed);
    };
    tokio::join!(writing, killer);
    for n in 0..3 {
        cluster.kill(n);
    }
    cluster.restart_all().await;
    check(&cluster, &writers).await;
}

#[tokio::test]
async fn node_that_starts_without_a_quorum_reports_it() {
    let mut cluster = Cluster::start(3).await;
    let leader = cluster.leader().await;
    let admin = cluster.org.admin.api.clone();
    let body = json!({"kind": "practice", "title": "Before"});
    cluster.at(leader, &admin).post("/api/v1/interviews", body).await.ok(201);
    // The majority may not include this follower, and the checks below read its local state.
    let other = (leader + 1) % 3;
    let follower = cluster.at(other, &admin);
    until("the follower to have it too", async || {
        stored(&follower).await?.contains_key("Before").then_some(())
    })
    .await;
    for n in 0..3 {
        cluster.kill(n);
    }
    // Restart the former leader, then a former follower.
    for n in [leader, other] {
        cluster.restart(n);
        let api = cluster.at(n, &admin);
        assert_eq!(api.get("/readyz").await.status, 503);
        let seen = api.get("/api/v1/interviews?stale=ok").await.ok(200);
        assert_eq!(items(&seen)[0]["title"], "Before");
        assert_eq!(cluster.overview(n).await.unwrap()["leader"], Value::Null);
        let body = json!({"kind": "practice", "title": "Alone"});
        api.post("/api/v1/interviews", body).await.refused(503, "cluster.no_leader");
        cluster.kill(n);
    }
    cluster.restart_all().await;
    let api = cluster.at(leader, &admin);
    let seen = api.get("/api/v1/interviews").await.ok(200);
    assert_eq!(items(&seen).len(), 1, "what was refused is not there");
}

#[tokio::test]
async fn frozen_leader_serves_no_stale_reads_after_it_resumes() {
    let cluster = Cluster::start(3).await;
    let leader = cluster.leader().await;
    let other = cluster.followers().await[0];
    let admin = cluster.at(other, &cluster.org.admin.api);
    let context = |words: &str| {
        json!({"cv_text": words, "job_description": "",
        "target_role": "", "mode": "general", "assist_intensity": 1})
    };
    for round in 0..3 {
        let frozen = cluster.node(leader);
        frozen.freeze();
        let words = format!("written while node {} was frozen, {round}", leader + 1);
        until("a write without it", async || {
            let reply = admin.put("/api/v1/me/context", context(&words)).await;
            (reply.status == 200).then_some(())
        })
        .await;
        // Send the request before the node wakes. It must not respond from stale state.
        let sleeper = cluster.at(leader, &cluster.org.admin.api);
        let pending_read = tokio::spawn(async move {
            sleeper.call(Method::GET, "/api/v1/me/context").try_send().await
        });
        tokio::task::yield_now().await;
        frozen.thaw();
        if let Some(reply) = pending_read.await.unwrap() {
            assert!([200, 503].contains(&reply.status), "{}", reply.text());
            if reply.status == 200 {
                assert_eq!(reply.json()["cv_text"], words.as_str());
            }
        }
        let again = cluster.at(leader, &cluster.org.admin.api);
        until("the one that woke to answer", async || {
            let reply = again.get("/api/v1/me/context").await;
            if reply.status == 200 {
                assert_eq!(reply.json()["cv_text"], words.as_str());
            }
            (reply.status == 200).then_some(())
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn new_node_catches_up_during_writes() {
    let cluster = Cluster::start(1).await;
    let writers = Writers::new();
    let nodes = [cluster.at(0, &cluster.org.admin.api)];
    let writing = join_all((0..8).map(|_| writers.run(&nodes)));
    let joining = async {
        wait_for(&writers, 200).await;
        let node = tokio::task::block_in_place(|| Node::join(cluster.node(0)));
        wait_for(&writers, 20).await;
        writers.stop.store(true, Ordering::Relaxed);
        node
    };
    let (_, node) = tokio::join!(writing, joining);
    let api = cluster.org.admin.api.at(node.address());
    until("the new node to have it all", async || {
        (stored(&api).await?.len() >= writers.count()).then_some(())
    })
    .await;
    check(&cluster, &writers).await;
}
