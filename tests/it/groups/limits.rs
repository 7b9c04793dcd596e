//! The limits of groups, and each person's share of them.

use greenroom_domain::groups::assignment::{ASSIGNMENTS_MAX, NOTE_BYTES_MAX, QUESTIONS_MAX};
use greenroom_domain::groups::hand_in::{COMMENT_BYTES_MAX, COMMENTS_MAX, ROUNDS_MAX};
use greenroom_domain::groups::{DOMAINS_MAX, GroupRole, SEATS_MAX};
use serde_json::json;

use super::{Class, GROUPS, coach, draft_path, hand_in, with_hand_in};
use crate::fixtures::path;
use crate::org::shared;

#[tokio::test]
async fn input_beyond_a_limit_is_refused_by_its_field() {
    let (class, _, practice) = with_hand_in(shared().await).await;
    let questions: Vec<String> = (0..=QUESTIONS_MAX).map(|n| format!("Why {n}?")).collect();
    let noted =
        json!({"title": "A", "questions": ["Why?"], "note": "a".repeat(NOTE_BYTES_MAX + 1)});
    let comment = json!({"text": "a".repeat(COMMENT_BYTES_MAX + 1)});
    for (reply, field) in [
        (class.change(json!({"seats": SEATS_MAX + 1})).await, "seats"),
        (class.change(json!({"domains": vec!["example.org"; DOMAINS_MAX + 1]})).await, "domains"),
        (class.assign(json!({"title": "A"})).await, "questions"),
        (class.assign(json!({"title": "A", "questions": questions})).await, "questions"),
        (class.assign(noted).await, "note"),
        (class.draft(&practice, comment).await, "text"),
    ] {
        assert_eq!(reply.wrong_fields("input.invalid"), [field]);
    }
}

#[tokio::test]
async fn each_coach_has_a_share_of_the_comments_on_a_hand_in() {
    let org = shared().await;
    let (class, _, practice) = with_hand_in(org).await;
    let body = json!({"text": "More"});
    class.comment(&practice, "Sent").await;
    let draft = class.draft(&practice, body.clone()).await.ok(201);
    for _ in 2..COMMENTS_MAX {
        class.draft(&practice, body.clone()).await.ok(201);
    }
    class.draft(&practice, body.clone()).await.refused(409, "conflict.state");
    class.coach.api.put(&draft_path(&practice, &draft), body.clone()).await.ok(200);
    let colleague = coach(org, "candidate").await;
    class.set_coaches(&[&class.coach, &colleague]).await.ok(204);
    Class { coach: colleague, ..class }.draft(&practice, body).await.ok(201);
}

#[tokio::test]
async fn rounds_assignments_and_memberships_are_limited() {
    let (mut class, member, first) = with_hand_in(shared().await).await;
    for _ in 1..ROUNDS_MAX {
        class.handed_in(&member, "I asked.").await;
    }
    let extra = class.practise(&member, "I asked.").await;
    hand_in(&member, &extra).await.refused(409, "conflict.state");
    member.api.delete(&path(&first, "/hand-in")).await.ok(204);
    hand_in(&member, &extra).await.ok(200);
    for held in 1..=ASSIGNMENTS_MAX {
        let reply = class.assign(json!({"title": "A", "questions": ["Why?"]})).await;
        reply.ok(if held < ASSIGNMENTS_MAX { 201 } else { 409 });
    }
    let most = GroupRole::Member.groups_max();
    for held in 1..=most {
        class.group = class.coach.api.post(GROUPS, json!({"name": "More"})).await.ok(201);
        class.join(&member).await.ok(if held < most { 200 } else { 409 });
    }
}
