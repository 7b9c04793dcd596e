//! Adding interviewers who have no account yet.

use serde_json::json;

use crate::api::text;
use crate::fixtures;
use crate::org::{PASSWORD, Person, fresh_email, shared, token_of};

#[tokio::test]
async fn admin_can_invite_an_interviewer_and_others_are_referred_to_an_admin() {
    let org = shared().await;
    let ann = org.person("interviewer").await;
    let body = json!({"email": fresh_email("late"), "part": "interviewer"});
    let live = ann.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let reply = ann.api.post(&fixtures::path(&live, "/members"), body.clone()).await;
    assert_eq!(reply.wrong_fields("input.invalid"), ["email"]);
    assert!(text(&reply.json()["errors"][0]["detail"]).contains("admins"), "{}", reply.text());

    let live = org.admin.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let path = fixtures::path(&live, "/members");
    let member = org.admin.api.post(&path, body.clone()).await.ok(201);
    let again = org.admin.api.post(&path, body.clone()).await.ok(201);
    assert_eq!(again["invite_url"], member["invite_url"], "a link that was lost is shown again");
    let accept = json!({"token": token_of(&member["invite_url"]), "password": PASSWORD});
    let login = org.node.api().post("/api/v1/auth/accept", accept).await.ok(200);
    let late = Person::of(&org.node.api(), login);
    assert_eq!(late.login["person"]["role"], "interviewer");
    late.api.get(&fixtures::path(&live, "/scorecards/me")).await.ok(200);
    org.admin.api.post(&path, body).await.refused(409, "conflict.state");
}
