//! Idempotency test cases for the POST routes of the candidate page.

use serde_json::json;

use super::replays::Case;
use crate::api::text;
use crate::org::{Org, fresh_email};

/// The case for such a route, with its own people, or `None` for any other route.
pub(super) async fn case(org: &Org, path: &str) -> Option<Case> {
    if path != "/api/v1/candidates/{id}/comments" {
        return None;
    }
    let manager = org.person("manager").await.api;
    let live = manager.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let guest = json!({"email": fresh_email("guest"), "part": "candidate"});
    let guest = manager.post(&crate::fixtures::path(&live, "/members"), guest).await.ok(201);
    let page = format!("/api/v1/candidates/{}", text(&guest["person_id"]));
    let case = Case::new(&manager, &format!("{page}/comments"), json!({"text": "Called"}));
    Some(case.other(json!({"text": "Wrote"})).watch(&page))
}
