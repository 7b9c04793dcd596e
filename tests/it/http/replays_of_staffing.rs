//! Idempotency test cases for the routes of changes of staff.

use serde_json::json;

use super::replays::Case;
use crate::api::text;
use crate::org::Org;

/// The case for such a route, with its own people, or `None` for any other route.
pub(super) async fn case(org: &Org, path: &str) -> Option<Case> {
    if !path.ends_with("/handover") && !path.ends_with("/substitutes") {
        return None;
    }
    let (leaver, successor) = (org.person("admin").await, org.person("interviewer").await);
    let live = leaver.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let interview = text(&live["id"]);
    let time = json!({"starts_at": "2035-06-15T10:00:00Z", "minutes": 30, "time_zone": "Etc/UTC"});
    leaver.api.put(&format!("/api/v1/interviews/{interview}/appointment"), time).await.ok(200);
    let (id, body) = if path.ends_with("/handover") {
        (leaver.id.clone(), json!({"interviewer": successor.id}))
    } else {
        (interview, json!({"leaves": leaver.id, "joins": successor.id}))
    };
    Some(Case::new(&leaver.api, &path.replace("{id}", &id), body))
}
