//! An interview that nobody started gets its scorecards.

use serde_json::json;

use super::{COMPETENCIES, at, card, in_days, kit, position, publish, schedule, submit};
use crate::api::text;
use crate::fixtures::path;
use crate::org::shared;

#[tokio::test]
async fn yesterdays_interview_is_a_task_and_its_scorecard_marks_it_as_held() {
    let org = shared().await;
    let (manager, ann) = (org.person("manager").await, org.person("interviewer").await);
    let guest = org.person("candidate").await;
    let kit = publish(&ann.api, kit(&COMPETENCIES)).await;
    let opening = position(&manager, Some(&kit), &[&ann]).await;
    let body = json!({"candidates": [{"email": guest.email}]});
    manager.api.post(&at(&opening, "/candidates"), body).await.ok(200);
    let body = json!({"candidate": guest.id, "round": "first", "starts_at": in_days(-1),
        "time_zone": "Europe/Berlin"});
    let logged = manager.api.post(&at(&opening, "/interviews"), body).await.ok(201);
    let live = json!({"id": logged["interview_id"]});
    let tasks = ann.api.get("/api/v1/me/tasks").await.ok(200).to_string();
    assert!(tasks.contains(&text(&live["id"])), "{tasks}");

    submit(&ann, &live, card(&COMPETENCIES, 4)).await;
    let held = manager.api.get(&path(&live, "")).await.ok(200);
    assert_eq!((&held["state"], &held["started_at"]), (&json!("finished"), &held["scheduled_at"]));
    let decision = json!({"outcome": "advance", "reason": "Good call"});
    assert!(manager.api.post(&path(&live, "/decision"), decision).await.status < 300);
}

#[tokio::test]
async fn staff_mark_an_interview_as_held_before_its_time_and_the_candidate_cannot() {
    let org = shared().await;
    let (manager, ann) = (org.person("manager").await, org.person("interviewer").await);
    let guest = org.person("candidate").await;
    let live = schedule(&manager, &position(&manager, None, &[&ann]).await, &guest).await;
    let held = path(&live, "/held");
    guest.api.post(&held, json!({})).await.refused(403, "access.denied");
    for staff in [&manager, &ann] {
        assert_eq!(staff.api.post(&held, json!({})).await.ok(200)["state"], "finished");
    }
}
