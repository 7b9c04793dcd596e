//! Idempotency test cases for the routes of booking links.

use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use super::replays::Case;
use crate::api::text;
use crate::org::{Org, token_of};

/// The case for a booking route, with its own people, or `None` for any other route.
pub(super) async fn case(org: &Org, path: &str) -> Option<Case> {
    if !path.contains("/booking") {
        return None;
    }
    let manager = org.person("manager").await;
    let candidate = org.person("candidate").await;
    let created = manager.api.post("/api/v1/positions", json!({"title": "Porter"})).await.ok(201);
    let position = format!("/api/v1/positions/{}", text(&created["id"]));
    let people = json!({"candidates": [{"email": candidate.email}]});
    manager.api.post(&format!("{position}/candidates"), people).await.ok(200);
    let times = [48, 72].map(|n| (Timestamp::now() + SignedDuration::from_hours(n)).to_string());
    let offer = json!({"candidate": candidate.id, "round": "interview", "times": times,
        "interviewers": [manager.id]});
    let links = format!("{position}/booking-links");
    let Some(rest) = path.strip_prefix("/api/v1/booking") else {
        return Some(Case::new(&manager.api, &links, offer));
    };
    let token = token_of(&manager.api.post(&links, offer).await.ok(201)["url"]);
    let at = |n: usize| json!({"token": token, "starts_at": times[n]});
    let body = match rest {
        "" => at(0),
        "/reschedule" => {
            candidate.api.post("/api/v1/booking", at(0)).await.ok(201);
            at(1)
        }
        "/adjustments" => json!({"token": token, "adjustments": {"more_time": 25}}),
        _ => json!({"token": token}),
    };
    Some(Case::new(&candidate.api, path, body))
}
