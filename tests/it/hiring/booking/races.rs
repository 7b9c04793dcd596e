//! Simultaneous bookings have exactly one winner.

use futures_util::future::join_all;
use futures_util::stream::{FuturesUnordered, StreamExt};
use hyper::Method;
use serde_json::json;

use super::{Link, Opening, set_hours, utc};
use crate::api::{Api, Reply, items};
use crate::cluster::Cluster;
use crate::deadline::until;
use crate::org::shared;

fn winners(replies: &[Reply]) -> usize {
    for lost in replies.iter().filter(|reply| reply.status != 201) {
        lost.refused(409, "conflict.state");
    }
    replies.iter().filter(|reply| reply.status == 201).count()
}

async fn invite_eight(opening: &Opening) -> Vec<Link> {
    let body = json!({"candidates": opening.add_candidates(8).await});
    let sent = opening.request("", body).await.ok(201);
    sent["links"].as_array().unwrap().iter().map(|link| opening.link(link)).collect()
}

#[tokio::test]
async fn a_race_for_a_time_a_buffer_a_daily_maximum_or_one_link_has_one_winner() {
    for (rules, times, candidates) in [
        (json!({}), ["09:00", "09:30"], 8),
        (json!({"buffer_minutes": 30}), ["09:00", "10:00"], 8),
        (json!({"daily_max": 1}), ["09:00", "11:00"], 8),
        (json!({}), ["09:00", "11:00"], 1),
    ] {
        let opening = Opening::new(shared().await, 1).await;
        set_hours(&opening.panel[0], ("09:00", "12:00"), rules.clone()).await;
        let links = invite_eight(&opening).await;
        let replies = join_all((0..8).map(|n| links[n % candidates].book(times[n % 2]))).await;
        assert_eq!(winners(&replies), 1, "{rules}");
        let interviews = opening.panel[0].api.get("/api/v1/interviews").await.ok(200);
        assert_eq!(items(&interviews).len(), 1, "{rules}");
    }
}

async fn attempt(api: &Api, link: &Link) -> Option<Reply> {
    let body = json!({"token": link.token, "starts_at": utc("09:00")});
    api.call(Method::POST, "/api/v1/booking").json(&body).key("booking").try_send().await
}

#[tokio::test]
async fn a_race_across_a_failover_has_one_winner_whose_retry_is_replayed() {
    let mut cluster = Cluster::start(3).await;
    let opening = Opening::new(&cluster.org, 1).await;
    let links = invite_eight(&opening).await;
    let leader = cluster.leader().await;
    let followers = cluster.followers().await;
    let old = cluster.node(leader).api();
    // Half of them race on the leader, which dies at its first response.
    let mut early: FuturesUnordered<_> = links[..4].iter().map(|one| attempt(&old, one)).collect();
    early.next().await.unwrap().unwrap();
    cluster.kill(leader);
    drop(early);
    let mut retries = Vec::new();
    for (n, link) in links.iter().enumerate() {
        let api = cluster.node(followers[n % 2]).api();
        let retry = async move || attempt(&api, link).await.filter(|reply| reply.status != 503);
        retries.push(until("a new leader", retry));
    }
    let replies = join_all(retries).await;
    assert_eq!(winners(&replies), 1);
    let winner = replies[..4].iter().find(|reply| reply.status == 201).unwrap();
    assert!(winner.is_replayed());
    let interviewer = cluster.at(followers[0], &opening.panel[0].api);
    let interviews = items(&interviewer.get("/api/v1/interviews").await.ok(200));
    assert_eq!(interviews.len(), 1);
    assert_eq!(interviews[0]["id"], winner.json()["interview_id"]);
}
