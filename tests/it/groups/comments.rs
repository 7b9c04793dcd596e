//! Drafts, sending, quotes, reuse, and a coach's grade.

use serde_json::json;

use super::{
    Class, OWN_ASSIGNMENTS, answer_id, coach, coaching, draft_path, list, pick, with_hand_in,
};
use crate::api::text;
use crate::deadline::until_idle;
use crate::fixtures::{ANSWER, path};
use crate::job_ads::column;
use crate::org::shared;

#[tokio::test]
async fn a_draft_is_its_authors_until_it_is_sent_and_then_never_changes() {
    let org = shared().await;
    let (class, member, practice) = with_hand_in(org).await;
    let (api, colleague) = (&class.coach.api, coach(org, "candidate").await);
    class.set_coaches(&[&class.coach, &colleague]).await.ok(204);
    let kept = draft_path(&practice, &class.draft(&practice, json!({"text": "Hm"})).await.ok(201));
    api.put(&kept, json!({"text": "Clear"})).await.ok(200);
    let dropped = class.draft(&practice, json!({"text": "Dull"})).await.ok(201);
    api.delete(&draft_path(&practice, &dropped)).await.ok(204);
    colleague.api.delete(&kept).await.refused(404, "not_found");
    colleague.api.post(&class.assignment_path("/send"), json!({})).await.ok(204);
    assert_eq!(
        pick(&coaching(&member, &practice).await, &["comments", "unread"]),
        json!([[], false])
    );
    assert_eq!(class.row(&["state", "drafts"]).await, json!(["handed_in", 1]));

    class.send(&practice).await.ok(204);
    assert_eq!(column(&coaching(&member, &practice).await["comments"], "text"), ["Clear"]);
    assert_eq!(list(&member, OWN_ASSIGNMENTS).await[0]["unread"], practice["id"]);
    member.api.put(&path(&practice, "/hand-in/read"), json!({})).await.ok(204);
    class.send(&practice).await.ok(204);
    assert_eq!(coaching(&member, &practice).await["unread"], false, "nothing new was sent");
    api.put(&kept, json!({"text": "Vague"})).await.refused(404, "not_found");
}

#[tokio::test]
async fn drafts_are_sent_together_and_only_saved_ones_are_offered_for_reuse() {
    let org = shared().await;
    let (class, _, _) = with_hand_in(org).await;
    for (words, is_taken_back) in [("Slower", false), ("Slower", false), ("Louder", true)] {
        let member = class.member(org).await;
        let practice = class.handed_in(&member, ANSWER).await;
        class.draft(&practice, json!({"text": words})).await.ok(201);
        if is_taken_back {
            member.api.delete(&path(&practice, "/hand-in")).await.ok(204);
        }
    }
    assert_eq!(class.roster("").await["drafts"], 2);
    class.coach.api.post(&class.assignment_path("/send"), json!({})).await.ok(204);
    let counts = json!({"members": 4, "handed_in": 3, "not_handed_in": 4, "to_review": 1});
    assert_eq!(pick(&class.roster("").await, &["drafts", "counts"]), json!([0, counts]));

    let route = "/api/v1/me/coach-comments";
    assert!(list(&class.coach, route).await.is_empty());
    let saved = class.coach.api.post(route, json!({"text": "Slower"})).await.ok(201);
    class.coach.api.post(route, json!({"text": "Slower"})).await.ok(201);
    let expected = json!({"id": saved["id"], "text": "Slower", "uses": 2});
    assert_eq!(list(&class.coach, route).await, [expected]);

    let one = format!("{route}/{}", text(&saved["id"]));
    let member = class.member(org).await;
    assert_eq!(member.api.post(route, json!({"text": "Mine"})).await.status, 403);
    org.admin.api.delete(&one).await.refused(404, "not_found");
    class.coach.api.delete(&one).await.ok(204);
    assert!(list(&class.coach, route).await.is_empty());
}

#[tokio::test]
async fn only_its_author_withdraws_a_sent_comment_and_its_grade_goes_too() {
    let org = shared().await;
    let (class, member, practice) = with_hand_in(org).await;
    let colleague = coach(org, "candidate").await;
    class.set_coaches(&[&class.coach, &colleague]).await.ok(204);
    let band =
        async || list(&member, "/api/v1/me/questions?view=answered").await[0]["best_band"].clone();
    let before = band().await;

    let grade = json!({"text": "See me", "answer_id": answer_id(&practice), "band": "rethink"});
    let comment = class.draft(&practice, grade).await.ok(201);
    class.send(&practice).await.ok(204);
    assert_ne!(band().await, before);
    let graded = list(&member, "/api/v1/me/questions?view=answered").await.remove(0);
    assert_eq!(json!([graded["best_result"]["by_coach"], graded["ready"]]), json!([true, false]));

    let withdraw = draft_path(&practice, &comment) + "/withdraw";
    for other in [&colleague, &member] {
        other.api.post(&withdraw, json!({})).await.refused(404, "not_found");
    }
    class.coach.api.post(&withdraw, json!({})).await.ok(204);
    assert_eq!(coaching(&member, &practice).await["comments"], json!([]));
    assert_eq!(band().await, before);
}

#[tokio::test]
async fn a_quote_counts_code_points_and_lies_within_its_answer() {
    let org = shared().await;
    let class = Class::new(org).await;
    let practice = class.handed_in(&class.member(org).await, "🎉 My café 🥐").await;
    let id = answer_id(&practice);
    let on = |from: u32, to: u32| json!({"text": "Nice", "answer_id": id, "from": from, "to": to});
    assert_eq!(class.draft(&practice, on(5, 11)).await.ok(201)["quote"], "café 🥐");
    for (body, field) in [
        (on(5, 12), "to"),
        (on(5, 5), "to"),
        (json!({"text": "Nice", "from": 0, "to": 1}), "to"),
        (json!({"text": "Nice", "band": "good"}), "band"),
        (json!({"text": " "}), "text"),
    ] {
        assert_eq!(class.draft(&practice, body).await.wrong_fields("input.invalid"), [field]);
    }
}

#[tokio::test]
async fn a_sent_grade_overrules_the_model_and_its_comment_stays_out_of_share_links() {
    let (class, member, practice) = with_hand_in(shared().await).await;
    let bands = async || {
        let review = member.api.get(&path(&practice, "/review")).await.ok(200);
        let listed = list(&member, "/api/v1/me/questions?view=answered").await;
        json!([review["answers"][0]["feedback"]["band"], listed[0]["best_band"]])
    };
    for band in ["strong", "rethink"] {
        let before = bands().await;
        let grade = json!({"text": "Vimreason", "answer_id": answer_id(&practice), "band": band});
        class.draft(&practice, grade).await.ok(201);
        assert_eq!(bands().await, before);
        class.send(&practice).await.ok(204);
        assert_eq!(bands().await, json!([band, band]));
    }
    let report = path(&practice, "/report");
    until_idle("the report", async || (member.api.get(&report).await.status == 200).then_some(()))
        .await;
    let share = member.api.post(&path(&practice, "/shares"), json!({})).await.ok(201);
    for rest in ["", "/review"] {
        let shown =
            member.api.get(&format!("/api/v1/shared/{}{rest}", text(&share["token"]))).await;
        assert!(!shown.ok(200).to_string().contains("Vimreason"), "{}", shown.text());
    }
}
