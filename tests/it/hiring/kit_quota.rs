//! One person cannot use up the organisation's kits or drafts, and unused kits can be deleted.

use greenroom_domain::limit::{KIT_DRAFTS_PER_PERSON_MAX, KITS_PER_PERSON_MAX};
use serde_json::json;

use super::{COMPETENCIES, kit, position, publish};
use crate::org::{Org, shared};

#[tokio::test]
async fn each_person_has_a_quota_of_kits_and_drafts() {
    let org = Org::start().await;
    let (greedy, other) =
        (org.person("interviewer").await.api, org.person("interviewer").await.api);
    let mut last = String::new();
    for _ in 0..KITS_PER_PERSON_MAX {
        last = publish(&greedy, kit(&COMPETENCIES)).await;
    }
    greedy.post("/api/v1/kits", kit(&COMPETENCIES)).await.refused(409, "conflict.state");
    publish(&other, kit(&COMPETENCIES)).await;
    greedy.delete(&format!("/api/v1/kits/{last}")).await.ok(204);
    publish(&greedy, kit(&COMPETENCIES)).await;

    let draft = |n: usize| format!("/api/v1/kits/draft-{n}/draft");
    let body = || json!({"kit": {"title": "Draft"}});
    for n in 0..KIT_DRAFTS_PER_PERSON_MAX {
        greedy.put(&draft(n), body()).await.ok(200);
    }
    let extra = draft(KIT_DRAFTS_PER_PERSON_MAX);
    greedy.put(&extra, body()).await.refused(409, "conflict.state");
    greedy.put(&draft(0), body()).await.ok(200);
    other.put(&extra, body()).await.ok(200);
}

#[tokio::test]
async fn only_an_unused_kit_is_deleted_and_only_by_its_creator_or_a_manager() {
    let org = shared().await;
    let (author, manager) = (org.person("interviewer").await.api, org.person("manager").await);
    let path = |id: &str| format!("/api/v1/kits/{id}");
    let unused = path(&publish(&author, kit(&COMPETENCIES)).await);
    org.person("interviewer").await.api.delete(&unused).await.refused(403, "access.denied");
    manager.api.delete(&unused).await.ok(204);
    author.get(&unused).await.refused(404, "not_found");
    author.delete(&unused).await.refused(404, "not_found");

    let (pinned, practised) = (kit(&COMPETENCIES), kit(&COMPETENCIES));
    let (pinned, practised) = (publish(&author, pinned).await, publish(&author, practised).await);
    position(&manager, Some(&pinned), &[]).await;
    author
        .post("/api/v1/interviews", json!({"kind": "practice", "kit_id": practised}))
        .await
        .ok(201);
    for id in [&pinned, &practised, "backend-engineer"] {
        manager.api.delete(&path(id)).await.refused(409, "conflict.state");
    }
}
