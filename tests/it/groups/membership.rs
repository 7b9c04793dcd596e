//! The join link, archiving, handing a group over, and leaving it.

use serde_json::json;

use super::{Class, OWN_ASSIGNMENTS, coach, coaching, hand_in, list, with_hand_in};
use crate::fixtures::{ANSWER, path};
use crate::job_ads::column;
use crate::org::shared;

#[tokio::test]
async fn only_the_current_link_admits_people_within_its_domains_and_seats() {
    let org = shared().await;
    let (mut class, person) = (Class::new(org).await, org.person("candidate").await);
    let link = class.group_path("/link");
    let replaced = class.coach.api.post(&link, json!({})).await.ok(200);
    class.join(&person).await.refused(404, "not_found");
    class.group = replaced;
    let first = class.member(org).await;
    class.change(json!({"domains": ["ample.org"]})).await.ok(200);
    class.join(&person).await.refused(403, "access.denied");
    class.change(json!({"domains": ["@Example.org"], "seats": 1})).await.ok(200);
    class.join(&person).await.refused(409, "conflict.state");
    assert_eq!(class.join(&first).await.ok(200)["role"], "member");
    assert_eq!(class.join(&class.coach).await.ok(200)["role"], "coach");
    class.coach.api.delete(&class.group_path(&format!("/members/{}", first.id))).await.ok(204);
    class.join(&person).await.ok(200);
    assert!(class.coach.api.delete(&link).await.ok(200)["join_url"].is_null());
    class.join(&first).await.refused(404, "not_found");
}

#[tokio::test]
async fn an_archived_group_is_read_only_but_work_can_be_taken_back() {
    let (class, member, practice) = with_hand_in(shared().await).await;
    let running = class.practise(&member, ANSWER).await;
    class.change(json!({"archived": true})).await.ok(200);
    for reply in [
        class.join(&member).await,
        class.plan(&member).await,
        hand_in(&member, &running).await,
        class.assign(json!({"title": "Week 2", "questions": ["Why?"]})).await,
        class.draft(&practice, json!({"text": "Good"})).await,
        class.send(&practice).await,
    ] {
        reply.refused(409, "conflict.state");
    }
    assert_eq!(member.api.get(&path(&running, "")).await.ok(200)["state"], "live");
    assert!(list(&member, OWN_ASSIGNMENTS).await.is_empty());
    class.open(&practice).await.ok(200);
    member.api.delete(&path(&practice, "/hand-in")).await.ok(204);
    class.change(json!({"archived": false})).await.ok(200);
    hand_in(&member, &running).await.ok(200);
}

#[tokio::test]
async fn an_unread_review_is_still_announced_after_archiving() {
    let (class, member, practice) = with_hand_in(shared().await).await;
    class.assign(json!({"title": "Week 2", "questions": ["Why?"]})).await.ok(201);
    class.comment(&practice, "Clear").await;
    class.change(json!({"archived": true})).await.ok(200);

    let listed = list(&member, OWN_ASSIGNMENTS).await;
    assert_eq!((listed.len(), &listed[0]["unread"]), (1, &practice["id"]));
    member.api.put(&path(&practice, "/hand-in/read"), json!({})).await.ok(204);
    assert!(list(&member, OWN_ASSIGNMENTS).await.is_empty());
}

#[tokio::test]
async fn a_new_coach_gets_the_hand_ins_and_sent_comments_and_the_former_loses_them() {
    let org = shared().await;
    let (class, member, practice) = with_hand_in(org).await;
    class.comment(&practice, "Sent").await;
    class.draft(&practice, json!({"text": "Unsent"})).await.ok(201);
    for reply in [class.set_coaches(&[]).await, class.set_coaches(&[&member]).await] {
        assert_eq!(reply.wrong_fields("input.invalid"), ["person_ids"]);
    }
    let next = coach(org, "candidate").await;
    class.set_coaches(&[&next]).await.ok(204);
    class.open(&practice).await.refused(404, "not_found");
    class.send(&practice).await.refused(404, "not_found");
    let class = Class { coach: next, ..class };
    assert_eq!(column(&class.open(&practice).await.ok(200)["comments"], "text"), ["Sent"]);
}

#[tokio::test]
async fn leaving_takes_hand_ins_back_and_the_member_keeps_the_comments() {
    let (class, member, practice) = with_hand_in(shared().await).await;
    class.comment(&practice, "Sent").await;
    member.api.delete(&class.group_path(&format!("/members/{}", member.id))).await.ok(204);
    assert_eq!(
        class.roster("").await["counts"],
        json!({"members": 0, "handed_in": 0, "not_handed_in": 0, "to_review": 0})
    );
    assert_eq!(column(&coaching(&member, &practice).await["comments"], "text"), ["Sent"]);
    hand_in(&member, &practice).await.refused(404, "not_found");
    class.join(&member).await.ok(200);
    class.open(&practice).await.refused(404, "not_found");
}
