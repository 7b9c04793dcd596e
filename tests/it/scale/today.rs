//! The Today page costs the same however many candidates one team has, settled or waiting.

use std::time::{Duration, Instant};

use serde_json::json;

use super::seed::{Team, edit, multiply, organisation};
use crate::api::Api;
use crate::deadline::until_idle;
use crate::org::Org;

/// Candidates that go through the API, and are then copied.
const ORIGINALS: usize = 10;

/// One position in which a tenth of the candidates await a scorecard, a tenth a decision, two
/// tenths are rejected, and the rest are unscheduled. Returns its manager and its interviewer.
async fn one_team(candidates: usize) -> (Org, [Api; 2]) {
    let mut org = organisation(&[]).await;
    let team = Team::new(&org).await;
    for n in 0..ORIGINALS {
        let candidate = team.candidate().await;
        if n < 4 {
            let interview = team.finished(&candidate, "first").await;
            if n > 0 {
                team.rate(&interview).await;
            }
            if n > 1 {
                team.decide(&interview, "decline").await;
            }
        }
    }
    let shared = [&team.manager.id, &team.interviewer.id, &team.position].map(String::as_str);
    multiply(&mut org, candidates / ORIGINALS - 1, &shared).await;
    // The next command derives the pipeline's rows for the copies, which may outlast a request.
    until_idle("the derived rows", async || {
        (org.admin.api.post("/api/v1/me/calendar", json!({})).await.status == 201).then_some(())
    })
    .await;
    let viewers = [&team.manager, &team.interviewer].map(|one| one.api.at(org.node.address()));
    (org, viewers)
}

/// `SCALE_CANDIDATES=20000` runs it at full size.
#[tokio::test]
async fn today_takes_at_most_twice_as_long_with_ten_times_the_candidates() {
    let size = std::env::var("SCALE_CANDIDATES").map_or(2_100, |size| size.parse().unwrap());
    let (_small_org, small) = one_team(size / 10).await;
    let (_large_org, large) = one_team(size).await;
    let today = large[0].get("/api/v1/me/today").await.ok(200);
    assert_eq!(today["waiting"][0]["count"], size * 6 / 10);
    for ((small, large), tasks) in small.iter().zip(&large).zip([40, 20]) {
        let mut fastest = [Duration::MAX; 2];
        for _ in 0..25 {
            for (api, fastest) in [small, large].into_iter().zip(&mut fastest) {
                let start = Instant::now();
                let reply = api.get("/api/v1/me/today").await;
                *fastest = start.elapsed().min(*fastest);
                let today = reply.ok(200);
                assert_eq!(today["tasks"].as_array().unwrap().len(), tasks);
                assert_eq!(today["more"], true);
            }
        }
        println!("{tasks} tasks, at a tenth of {size} candidates and at all: {fastest:?}");
        assert!(fastest[1] <= 2 * fastest[0], "{tasks} tasks: {fastest:?}");
    }
}

#[tokio::test]
async fn a_long_wait_is_a_task_and_an_admin_inherits_it_from_a_disabled_owner() {
    let mut org = organisation(&[]).await;
    let team = Team::new(&org).await;
    for outcome in ["offer", "hold"] {
        let interview = team.finished(&team.candidate().await, "first").await;
        team.rate(&interview).await;
        team.decide(&interview, outcome).await;
    }
    edit(&mut org, |db| {
        let sql = "UPDATE pipeline_entry SET waiting_since = waiting_since - 8 * 86400000";
        assert_eq!(db.execute(sql, []).unwrap(), 2);
    });
    let waiting = async |api: &Api| api.get("/api/v1/me/today").await.ok(200)["waiting"].take();
    let late = waiting(&team.manager.api.at(org.node.address())).await;
    assert_eq!((late.as_array().unwrap().len(), &late[0]["stage"]), (1, &json!("offer")));
    assert_eq!(waiting(&org.admin.api).await, json!([]));
    let owner = format!("/api/v1/people/{}", team.manager.id);
    org.admin.api.patch(&owner, json!({"disabled": true})).await.ok(200);
    assert_eq!(waiting(&org.admin.api).await, late);
}
