//! The idempotency test case for inviting people to a group.

use serde_json::json;

use super::replays::Case;
use crate::api::text;
use crate::org::Org;

/// The case for that route, with its own coach, or `None` for any other route.
pub(super) async fn case(org: &Org, path: &str) -> Option<Case> {
    if path != "/api/v1/groups/{id}/invitations" {
        return None;
    }
    let coach = org.person("admin").await;
    let group = coach.api.post("/api/v1/groups", json!({"name": "Spring"})).await.ok(201);
    let path = path.replace("{id}", &text(&group["id"]));
    let case = Case::new(&coach.api, &path, json!({"text": "Ann Lee, ann@example.org"}));
    Some(case.other(json!({"text": "Bo Chen, bo@example.org"})).watch(&path))
}
