//! What a later step of an application does to the links and scorecards of earlier ones.

use serde_json::{Value, json};

use super::{act, add, decide, interview, set_status, stage};
use crate::api::{items, text};
use crate::fixtures::path;
use crate::hiring::{at, card, in_days, position, submit};
use crate::org::{Person, shared, token_of};

async fn tasks(viewer: &Person) -> Vec<String> {
    let listed = items(&viewer.api.get("/api/v1/me/tasks").await.ok(200));
    let today = viewer.api.get("/api/v1/me/today").await.ok(200);
    let kinds = |tasks: &[Value]| tasks.iter().map(|task| text(&task["kind"])).collect::<Vec<_>>();
    assert_eq!(kinds(today["tasks"].as_array().unwrap()), kinds(&listed), "{today}");
    kinds(&listed)
}

#[tokio::test]
async fn an_unused_link_stops_at_a_later_round_or_an_offer_and_returns_with_the_undo() {
    let org = shared().await;
    let max = org.person("manager").await;
    let round = |id| json!({"id": id, "title": id, "minutes": 45, "interviewers": [max.id]});
    let plan = json!({"title": "Baker", "rounds": (["phone", "second", "final"].map(round))});
    let job = max.api.post("/api/v1/positions", plan).await.ok(201);
    let [ada] = add(&max, &job, ["Ada"]).await;
    let send = async |round: &str| {
        let body = json!({"candidate": ada, "round": round, "times": [in_days(9)],
            "send_email": false});
        token_of(&max.api.post(&at(&job, "/booking-links"), body).await.json()["url"])
    };
    let tokens = [send("phone").await, send("final").await];
    let links = async || {
        let mut states = Vec::new();
        for token in &tokens {
            let page = org.node.api().post("/api/v1/booking/slots", json!({"token": token})).await;
            states.push(page.ok(200)["ended_reason"].as_str().unwrap_or("works").to_owned());
        }
        states
    };

    let second = json!({"candidate": ada, "round": "second", "starts_at": in_days(7),
        "time_zone": "Etc/UTC"});
    let second = max.api.post(&at(&job, "/interviews"), second).await.ok(201);
    let second = json!({"id": second["interview_id"]});
    assert_eq!(links().await, ["works", "works"]);
    for _ in 0..2 {
        max.api.post(&path(&second, "/reopen"), json!({})).await.ok(200);
        assert_eq!(links().await, ["works", "works"]);
        act(&[&max], &second, "/start").await;
        act(&[&max], &second, "/finish").await;
        assert_eq!(links().await, ["round_changed", "works"]);
    }

    submit(&max, &second, card(&[], 4)).await;
    for (outcome, last, expected) in [
        ("offer", "stopped", "offer"),
        ("hold", "stopped", "on_hold"),
        ("advance", "works", "choosing_time"),
    ] {
        decide(&max, &second, outcome).await;
        assert_eq!(links().await, ["round_changed", last], "{outcome}");
        assert_eq!(stage(&max, &job).await, expected);
    }

    let token = send("phone").await;
    let past = json!({"candidate": ada, "round": "final", "starts_at": in_days(-3),
        "time_zone": "Etc/UTC"});
    let past =
        json!({"id": max.api.post(&at(&job, "/interviews"), past).await.ok(201)["interview_id"]});
    let reason = async || {
        let page = org.node.api().post("/api/v1/booking/slots", json!({"token": token})).await;
        page.ok(200)["ended_reason"].take()
    };
    assert_eq!(reason().await, Value::Null);
    max.api.post(&path(&past, "/held"), json!({})).await.ok(200);
    assert_eq!(reason().await, "round_changed", "it was logged after the link was sent");
}

#[tokio::test]
async fn a_hold_waits_for_the_missing_scorecard_and_then_asks_for_a_decision() {
    let org = shared().await;
    let max = org.person("manager").await;
    let (ann, ben) = (org.person("interviewer").await, org.person("interviewer").await);
    let job = position(&max, None, &[&ann, &ben]).await;
    let [ada] = add(&max, &job, ["Ada"]).await;
    let live = interview(&max, &job, &ada).await;
    act(&[&ann, &ben], &live, "/start").await;
    act(&[&ann, &ben], &live, "/finish").await;
    submit(&ann, &live, card(&[], 4)).await;

    decide(&max, &live, "hold").await;
    assert_eq!([tasks(&ben).await, tasks(&max).await], [["card"], ["cards_missing"]]);
    assert_eq!(max.api.get(&at(&job, "")).await.ok(200)["cards_missing"], 1);

    assert_ne!(submit(&ben, &live, card(&[], 2)).await["after_decision"], true);
    assert_eq!(tasks(&max).await, ["decision"]);
    assert_eq!(stage(&max, &job).await, "on_hold");
    decide(&max, &live, "hold").await;
    assert_eq!(tasks(&max).await, [""; 0]);
}

#[tokio::test]
async fn a_candidate_who_skipped_every_round_gets_an_offer_that_a_move_retracts() {
    let org = shared().await;
    let max = org.person("manager").await;
    let job = position(&max, None, &[&max]).await;
    let [ada] = add(&max, &job, ["Ada"]).await;
    let offer =
        async || max.api.post(&at(&job, "/pipeline/offer"), json!({"person_id": ada})).await;
    let state = async || {
        max.api.get(&at(&job, &format!("/candidates/{ada}/offer"))).await.ok(200)["state"].take()
    };
    let round = json!({"people": [ada], "round": "first"});
    offer().await.refused(409, "conflict.state");

    max.api.post(&at(&job, "/pipeline/skip"), round.clone()).await.ok(200);
    assert_eq!(offer().await.ok(200)["items"][0]["stage"], "offer");
    offer().await.refused(409, "conflict.state");
    assert_eq!(state().await, "open");
    for (status, expected) in [(json!("hired"), "accepted"), (Value::Null, "open")] {
        set_status(&max, &job, &[&ada], status).await;
        assert_eq!(state().await, expected);
    }

    max.api.post(&at(&job, "/pipeline/skip"), round.clone()).await.ok(200);
    assert_eq!(state().await, "open");

    max.api.post(&at(&job, "/pipeline/move"), round).await.ok(200);
    assert_eq!(state().await, Value::Null);
    assert_eq!(stage(&max, &job).await, "to_schedule");
}
