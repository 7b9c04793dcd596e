//! What schema version 16 stored for a person reaches each of their applications.

use serde_json::{Value, json};

use super::{count, follow_link, interview, legal_hold, outside, room_cv, set_status, upload_cv};
use crate::api::text;
use crate::fixtures;
use crate::hiring::candidate_page::{column, enter, page, put_file};
use crate::hiring::{add_member, appoint, at, position};
use crate::org::{Org, fresh_email};

#[tokio::test]
async fn profiles_and_statuses_survive_the_upgrade_and_its_undoing() {
    let org = Org::start().await;
    let (manager, lead) = (&org.admin, org.person("interviewer").await);
    let upgrade = async |step: &str, body: Value| {
        manager.api.post(&format!("/api/v1/admin/upgrade/{step}"), body).await.ok(200);
    };
    while count(&org.node, "SELECT max(version) FROM migration") > 16 {
        upgrade("undo", json!({"accept_loss": true})).await;
    }
    let openings = [position(manager, None, &[&lead]).await, position(manager, None, &[]).await];
    let email = fresh_email("twice");
    let id = enter(manager, &openings[0], "Twice", &email).await;
    enter(manager, &openings[1], "Twice", &email).await;
    upload_cv(&manager.api, &id, "Both").await.ok(200);
    manager.api.patch(&page(&id, ""), json!({"phone": "555 0101"})).await.ok(200);
    set_status(&manager.api, &openings[1], &id, Some("rejected")).await.ok(200);
    let (live, friend) =
        (interview(&appoint(manager, &openings[0], &id).await), org.person("interviewer").await);
    add_member(&lead, &live, &friend, "interviewer").await;
    let (own, guest) = outside(&lead, &fresh_email("guest")).await;
    put_file(&follow_link(&org, &guest).await, &fixtures::path(&own, "/cv"), "cv.txt", b"Sent")
        .await
        .ok(200);
    let restricted = json!({"title": "Porter", "restricted": true});
    let early =
        manager.api.put(&at(&openings[1], ""), restricted).await.refused(409, "conflict.state");
    assert!(text(&early["detail"]).contains("schema version 17"));

    upgrade("finalize", json!({})).await;
    for opening in &openings {
        let path = page(&id, &format!("?position_id={}", text(&opening["id"])));
        let seen = manager.api.get(&path).await.ok(200);
        assert_eq!(
            json!([seen["cv"]["text"], seen["details"]["phone"]]),
            json!(["Both", "555 0101"])
        );
        let events = "interview_scheduled rejected details_edited cv_uploaded added added";
        assert_eq!(column(&seen["timeline"], "kind"), events);
    }
    assert_eq!([room_cv(&lead.api, &live).await, room_cv(&lead.api, &own).await], ["Both", "Sent"]);
    assert_eq!(room_cv(&friend.api, &live).await, Value::Null);
    assert_eq!(manager.api.get(&page(&text(&guest["person_id"]), "/cv")).await.text(), "Sent");

    let newer = page(&id, &format!("/cv?position_id={}", text(&openings[1]["id"])));
    put_file(&manager.api, &newer, "cv.txt", b"Newest").await.ok(200);
    upgrade("undo", json!({"accept_loss": true})).await;
    let seen = manager.api.get(&page(&id, "")).await.ok(200);
    assert_eq!(
        json!([seen["cv"]["text"], seen["details"]["phone"]]),
        json!(["Newest", "555 0101"])
    );
    assert_eq!(count(&org.node, "SELECT count(*) FROM file_part"), 2);
}

#[tokio::test]
async fn a_person_is_erased_beside_a_hold_before_the_upgrade_is_finalized() {
    let org = Org::start().await;
    let admin = &org.admin.api;
    admin.post("/api/v1/admin/upgrade/undo", json!({"accept_loss": true})).await.ok(200);
    legal_hold(&org, &org.person("candidate").await.id).await;
    let leaver = org.person("manager").await;
    admin.delete(&format!("/api/v1/people/{}", leaver.id)).await.ok(204);
}
