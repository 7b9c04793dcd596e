//! A large position is refreshed, and expires, in small commands, between which other writes run.

use std::time::Instant;

use serde_json::{Value, json};

use super::all_pages;
use super::seed::{Team, edit, organisation};
use crate::api::items;

const CANDIDATES: usize = 1_000;

#[tokio::test]
async fn an_import_and_an_edit_of_the_rounds_take_several_commands_and_are_complete_at_once() {
    let org = organisation(&[]).await;
    let team = Team::new(&org).await;
    let api = &team.manager.api;
    let log_index = async || {
        let status = org.admin.api.get("/api/v1/admin/cluster").await.ok(200);
        status["nodes"][0]["matched"].as_u64().unwrap()
    };
    let in_round = async |round: &str| {
        let rows = all_pages(api, &team.path("/pipeline"), 200).await;
        rows.iter().filter(|row| row["round"] == round).count()
    };
    let start = log_index().await;
    let list: Vec<Value> =
        (0..CANDIDATES).map(|n| json!({"email": format!("baker{n}@example.org")})).collect();
    api.post(&team.path("/candidates"), json!({"candidates": list})).await.ok(200);
    let imported = log_index().await;
    assert_eq!(in_round("first").await, CANDIDATES);

    let rounds = [json!({"id": "second", "title": "second", "minutes": 45})];
    api.put(&team.path(""), json!({"title": "Baker", "rounds": rounds})).await.ok(200);
    assert!(imported - start > 5 && log_index().await - imported > 5);
    assert_eq!(in_round("second").await, CANDIDATES);
}

/// `--nocapture` prints how long the other writes took.
#[tokio::test]
async fn other_writes_go_on_while_it_expires() {
    let mut org = organisation(&[]).await;
    let team = Team::new(&org).await;
    for part in 0..3 {
        let entry = |n| json!({"email": format!("baker{part}.{n}@example.org")});
        let list = json!({"candidates": Vec::from_iter((0..CANDIDATES).map(entry))});
        team.manager.api.post(&team.path("/candidates"), list).await.ok(200);
    }
    let close = "UPDATE position SET closed_at = (unixepoch() - 31 * 86400) * 1000,
        body = json_set(body, '$.retention_days', 30)";
    edit(&mut org, |db| db.execute_batch(close).unwrap());

    let api = &org.admin.api;
    let write = async || {
        let start = Instant::now();
        api.put("/api/v1/me/time-zone", json!({"time_zone": "Asia/Tokyo"})).await.ok(204);
        start.elapsed()
    };
    let deleted = async || {
        let newest = items(&api.get("/api/v1/admin/erasures?limit=1").await.ok(200));
        newest.first().and_then(|receipt| receipt["counts"]["applicant"].as_u64())
    };

    let (start, mut busy, mut seen) = (Instant::now(), Vec::new(), Vec::new());
    while seen.last() != Some(&(3 * CANDIDATES as u64)) {
        assert!(start.elapsed().as_secs() < 600, "it stopped at {:?}", seen.last());
        busy.push(write().await);
        seen.extend(deleted().await);
    }
    busy.sort();
    let (median, longest) = (busy[busy.len() / 2], busy[busy.len() - 1]);
    eprintln!(
        "{} writes in {:?}: median {median:?}, longest {longest:?}",
        busy.len(),
        start.elapsed()
    );

    seen.dedup();
    assert!(seen.len() > 30, "writes ran only at {seen:?}");
    let sweeps = api.get("/api/v1/admin/audit?action=retention.expire").await.ok(200);
    assert_eq!(items(&sweeps).len(), 1);
}
