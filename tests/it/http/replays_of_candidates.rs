//! Idempotency test cases for the POST routes of the candidate page.

use serde_json::json;

use super::replays::Case;
use crate::api::text;
use crate::org::{Org, fresh_email};

/// The case for such a route, with its own people, or `None` for any other route.
pub(super) async fn case(org: &Org, path: &str) -> Option<Case> {
    match path {
        "/api/v1/candidates/{id}/comments" => Some(comment(org).await),
        "/api/v1/positions/{id}/pipeline/copy" => Some(copy(org).await),
        _ => None,
    }
}

async fn copy(org: &Org) -> Case {
    let manager = org.person("manager").await.api;
    let mut ids = Vec::new();
    for title in ["Baker", "Cook", "Porter"] {
        let created = manager.post("/api/v1/positions", json!({"title": title})).await.ok(201);
        ids.push(text(&created["id"]));
    }
    let path = |n: usize, rest: &str| format!("/api/v1/positions/{}{rest}", ids[n]);
    let list = json!({"candidates": [{"email": fresh_email("copied")}]});
    manager.post(&path(0, "/candidates"), list).await.ok(200);
    let people = manager.get(&path(0, "/pipeline/ids")).await.ok(200)["people"].take();
    let body = |n: usize| json!({"people": people, "to": ids[n], "agreed": true});
    let case = Case::new(&manager, &path(0, "/pipeline/copy"), body(1));
    case.other(body(2)).watch(&path(1, "/pipeline"))
}

async fn comment(org: &Org) -> Case {
    let manager = org.person("manager").await.api;
    let live = manager.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let guest = json!({"email": fresh_email("guest"), "part": "candidate"});
    let guest = manager.post(&crate::fixtures::path(&live, "/members"), guest).await.ok(201);
    let page = format!("/api/v1/candidates/{}", text(&guest["person_id"]));
    let case = Case::new(&manager, &format!("{page}/comments"), json!({"text": "Called"}));
    case.other(json!({"text": "Wrote"})).watch(&page)
}
