//! A group's record for the term: receipts, former members, extensions and deletion.

use serde_json::json;

use super::{Class, OWN_ASSIGNMENTS, answer_id, coach, coaching, hand_in, list, with_hand_in};
use crate::api::{items, text};
use crate::fixtures::path;
use crate::job_ads::column;
use crate::org::shared;

#[tokio::test]
async fn a_receipt_counts_the_answers_and_outlasts_them() {
    let (class, member, first) = with_hand_in(shared().await).await;
    let cell = async || class.cell(&["state", "answered", "complete", "waiting", "gone"]).await;
    let date = class.cell(&["first_handed_in_at"]).await;
    assert_eq!(cell().await, json!(["handed_in", 1, false, 1, null]));
    class.send(&first).await.ok(204);

    let second = class.round(&member, &[(0, "I asked."), (1, "I waited.")]).await;
    assert_eq!(cell().await, json!(["handed_in", 2, true, 2, null]));
    member.api.delete(&path(&second, "/hand-in")).await.ok(204);
    assert_eq!(cell().await, json!(["reviewed", 1, false, 0, null]));
    member.api.delete(&class.own_path("/hand-in")).await.ok(204);
    assert_eq!(cell().await, json!(["reviewed", 2, false, 0, "taken_back"]));

    hand_in(&member, &second).await.ok(200);
    member.api.delete(&path(&second, &format!("/answers/{}", answer_id(&second)))).await.ok(204);
    assert_eq!(class.cell(&["waiting", "missing"]).await, json!([1, 1]));

    class.send(&second).await.ok(204);
    class.change(json!({"archived": true})).await.ok(200);
    member.api.delete(&path(&second, "")).await.ok(204);
    assert_eq!(cell().await, json!(["reviewed", 2, true, 0, "deleted"]));
    assert_eq!(class.cell(&["first_handed_in_at"]).await, date);
}

#[tokio::test]
async fn a_removal_can_be_undone_but_leaving_cannot() {
    let (class, member, practice) = with_hand_in(shared().await).await;
    class.comment(&practice, "Clear").await;
    let before = class.table("").await;
    let api = &class.coach.api;
    let route = class.group_path(&format!("/members/{}", member.id));

    api.delete(&route).await.ok(204);
    assert_eq!(class.table("").await["items"][0]["membership"], "removed");
    assert_eq!(class.cell(&["state", "gone"]).await, json!(["reviewed", "left"]));
    class.open(&practice).await.refused(404, "not_found");
    member.api.put(&route, json!({})).await.refused(404, "not_found");
    api.put(&route, json!({})).await.ok(204);
    assert_eq!(class.table("").await, before);

    api.delete(&route).await.ok(204);
    class.join(&member).await.ok(200);
    assert_eq!(class.table("").await, before);

    member.api.delete(&route).await.ok(204);
    api.put(&route, json!({})).await.refused(404, "not_found");
    class.join(&member).await.ok(200);
    class.open(&practice).await.refused(404, "not_found");
    assert_eq!(class.cell(&["state", "gone"]).await, json!(["reviewed", "taken_back"]));
}

#[tokio::test]
async fn the_table_lists_everyone_by_name_and_only_for_coaches() {
    let org = shared().await;
    let class = Class::new(org).await;
    for name in ["Zoe", "Ann", "Émile", "bo"] {
        let member = class.member(org).await;
        member.api.patch("/api/v1/me", json!({"display_name": name})).await.ok(200);
        assert_eq!(member.api.get(&class.group_path("/table")).await.status, 403);
        if ["Ann", "bo"].contains(&name) {
            member.api.delete(&class.group_path(&format!("/members/{}", member.id))).await.ok(204);
        }
    }
    let invited = json!({"text": "Hugo <hugo@example.org>"});
    class.coach.api.post(&class.group_path("/invitations"), invited).await.ok(200);

    let all = class.table("").await;
    assert_eq!(column(&all["items"], "display_name"), ["Émile", "Hugo", "Zoe", "Ann", "bo"]);
    assert_eq!(
        column(&all["items"], "membership"),
        ["member", "invited", "member", "left", "left"]
    );
    assert_eq!(column(&class.table("q=EMI").await["items"], "display_name"), ["Émile"]);
    for row in items(&all) {
        assert_eq!(items(&class.table(&format!("q={}", text(&row["email"]))).await), [row]);
    }

    let mut page = class.table("limit=1").await;
    for row in &items(&all)[1..] {
        page = class.table(&format!("limit=1&cursor={}", text(&page["next"]))).await;
        assert_eq!(&page["items"][0], row);
    }
    assert!(page["next"].is_null());

    for outsider in [&org.admin, &coach(org, "manager").await] {
        outsider.api.get(&class.group_path("/table")).await.refused(404, "not_found");
    }
}

#[tokio::test]
async fn an_extension_moves_the_due_date_of_one_member() {
    let org = shared().await;
    let (class, member, _) = with_hand_in(org).await;
    let api = &class.coach.api;
    let overdue = json!({"title": "Week 1", "due_at": "2021-01-01T00:00:00.000Z"});
    api.put(&class.assignment_path(""), overdue.clone()).await.ok(200);
    assert_eq!(class.cell(&["late"]).await, json!([true]));

    let route = class.assignment_path(&format!("/extensions/{}", member.id));
    let later = json!({"due_at": "2099-01-01T00:00:00.000Z"});
    assert_eq!(member.api.put(&route, later.clone()).await.status, 403);
    let earlier = api.put(&route, json!({"due_at": "2020-06-01T00:00:00Z"})).await;
    assert_eq!(earlier.wrong_fields("input.invalid"), ["due_at"]);
    api.put(&route, later.clone()).await.ok(204);
    assert_eq!(class.cell(&["late", "extended_to"]).await, json!([false, later["due_at"]]));

    let classmate = class.member(org).await;
    assert_eq!(list(&member, OWN_ASSIGNMENTS).await[0]["due_at"], later["due_at"]);
    assert_eq!(list(&classmate, OWN_ASSIGNMENTS).await[0]["due_at"], overdue["due_at"]);
    api.delete(&route).await.ok(204);
    assert_eq!(list(&member, OWN_ASSIGNMENTS).await[0]["status"]["late"], true);
}

#[tokio::test]
async fn deleting_a_group_leaves_members_their_practices_and_comments() {
    let org = shared().await;
    let (class, member, practice) = with_hand_in(org).await;
    class.comment(&practice, "Clear").await;
    class.draft(&practice, json!({"text": "Unsent"})).await.ok(201);
    let (other, ..) = with_hand_in(org).await;

    assert_eq!(member.api.delete(&class.group_path("")).await.status, 403);
    other.coach.api.delete(&class.group_path("")).await.refused(404, "not_found");
    class.coach.api.delete(&class.group_path("")).await.ok(204);

    class.open(&practice).await.refused(404, "not_found");
    class.join(&member).await.refused(404, "not_found");
    assert_eq!(member.api.get("/api/v1/me").await.ok(200)["has_groups"], false);
    assert_eq!(column(&coaching(&member, &practice).await["comments"], "text"), ["Clear"]);
    assert_eq!(other.table("").await["to_review"], 1);
}

#[tokio::test]
async fn unreviewed_work_that_is_taken_back_counts_only_after_archiving() {
    let (class, member, _) = with_hand_in(shared().await).await;
    let due_at = &class.cell(&["first_handed_in_at"]).await[0];
    let change = json!({"title": "Week 1", "due_at": due_at});
    class.coach.api.put(&class.assignment_path(""), change).await.ok(200);
    let whole = class.round(&member, &[(0, "I asked."), (1, "I waited.")]).await;
    assert_eq!(class.cell(&["late", "completed_late"]).await, json!([false, true]));

    member.api.delete(&class.group_path(&format!("/members/{}", member.id))).await.ok(204);
    class.join(&member).await.ok(200);
    assert_eq!(class.cell(&["complete", "gone"]).await, json!([false, "taken_back"]));

    hand_in(&member, &whole).await.ok(200);
    class.change(json!({"archived": true})).await.ok(200);
    member.api.delete(&class.own_path("/hand-in")).await.ok(204);
    assert_eq!(class.cell(&["complete", "gone"]).await, json!([true, "taken_back"]));
}

#[tokio::test]
async fn work_that_was_taken_back_is_completed_when_it_is_handed_in_again() {
    let org = shared().await;
    let class = Class::new(org).await;
    let member = class.member(org).await;
    class.round(&member, &[(0, "xyz"), (1, "xyz")]).await;
    member.api.delete(&class.own_path("/hand-in")).await.ok(204);
    let due_at = &class.cell(&["first_handed_in_at"]).await[0];
    let change = json!({"title": "Week 1", "due_at": due_at});
    class.coach.api.put(&class.assignment_path(""), change).await.ok(200);

    class.round(&member, &[(0, "I asked."), (1, "I waited.")]).await;
    let cell = class.cell(&["complete", "late", "completed_late"]).await;
    assert_eq!(cell, json!([true, false, true]));
}
