//! An assignment's questions and key points, changing it, and its reminder.

use serde_json::{Value, json};

use super::{Class, OWN_ASSIGNMENTS, PRACTICES, answer_first, coach, list, pick, with_hand_in};
use crate::fixtures::{ANSWER, path};
use crate::hiring::{kit, publish};
use crate::job_ads::{AD, column};
use crate::org::{Org, Person, shared};

/// The key points of a practice's first answer.
async fn points(person: &Person, practice: &Value) -> Vec<String> {
    let review = person.api.get(&path(practice, "/review")).await.ok(200);
    column(&review["answers"][0]["points"], "text")
}

#[tokio::test]
async fn picked_typed_and_ad_questions_each_bring_their_key_points() {
    let org = shared().await;
    let mut class = Class::new(org).await;
    let (member, api) = (class.member(org).await, class.coach.api.clone());
    let picked = list(&class.coach, "/api/v1/me/questions").await.remove(0);
    let on_ad = api.post(&class.group_path("/ad-questions"), json!({"ad": AD})).await.ok(200);
    let mut found = Vec::new();
    for (body, first) in [
        (json!({"title": "A", "question_ids": [picked["id"]]}), &picked["text"]),
        (json!({"title": "B", "questions": ["Why rye?"]}), &json!("Why rye?")),
        (json!({"title": "C", "ad": AD}), &on_ad["items"][0]["text"]),
    ] {
        class.assignment = class.assign(body).await.ok(201);
        let practice = class.practise(&member, ANSWER).await;
        assert_eq!(&practice["questions"][0]["text"], first);
        let given = points(&member, &practice).await;
        assert!(!given.is_empty() && !found.contains(&given), "{first}: {given:?}");
        found.push(given);
    }
    let own =
        api.post(PRACTICES, json!({"style": "coached", "question_ids": [picked["id"]]})).await;
    assert_eq!(
        found[0],
        points(&class.coach, &answer_first(&api, &own.ok(201), ANSWER).await).await
    );
}

#[tokio::test]
async fn members_get_the_key_points_of_a_practice_kit_and_never_of_a_hiring_kit() {
    let org = Org::start().await;
    let mut class = Class::of(coach(&org, "manager").await).await;
    let (member, api) = (class.member(&org).await, class.coach.api.clone());
    for (topic, is_for_practice) in [("rye", true), ("spelt", false)] {
        let mut body = kit(&[topic]);
        body["practice"] = json!(is_for_practice);
        body["questions"][0]["looks_for"] = json!(["I weighed the vimflour."]);
        let question = body["questions"][0]["text"].clone();
        // Trying the kit puts its question into the coach's own list.
        let trial = json!({"kind": "practice", "kit_id": publish(&api, body).await});
        answer_first(&api, &api.post("/api/v1/interviews", trial).await.ok(201), ANSWER).await;
        class.assignment =
            class.assign(json!({"title": topic, "questions": [question]})).await.ok(201);
        let given = points(&member, &class.practise(&member, ANSWER).await).await;
        assert_eq!(given.concat().contains("vimflour"), is_for_practice, "{given:?}");
    }
}

#[tokio::test]
async fn an_assignment_sets_the_style_and_is_deleted_only_without_hand_ins() {
    let (mut class, member, _) = with_hand_in(shared().await).await;
    class.coach.api.delete(&class.assignment_path("")).await.refused(409, "conflict.state");
    let body = json!({"title": "Sooner", "questions": ["Why rye?"], "style": "mock",
        "note": "Be brief", "due_at": "2098-01-01T00:00:00Z"});
    class.assignment = class.assign(body).await.ok(201);
    let practice = class.practise(&member, ANSWER).await;
    let first = list(&member, OWN_ASSIGNMENTS).await.remove(0);
    assert_eq!(pick(&first, &["title", "note", "state"]), json!(["Sooner", "Be brief", "started"]));
    assert_eq!(first["practice"], json!({"interview_id": practice["id"], "finished": false}));
    class.coach.api.delete(&class.assignment_path("")).await.ok(204);
    assert_eq!(member.api.get(&path(&practice, "/review")).await.ok(200)["style"], "mock");
    let unstyled = member.api.post(PRACTICES, json!({"kit_id": "sales"})).await;
    assert_eq!(unstyled.wrong_fields("input.invalid"), ["style"]);
}

#[tokio::test]
async fn a_reminder_shows_without_a_mail_server_and_is_not_repeated_that_day() {
    let org = shared().await;
    let class = Class::new(org).await;
    let (member, reminder) = (class.member(org).await, class.assignment_path("/reminder"));
    let sent = class.coach.api.post(&reminder, json!({})).await.ok(200);
    assert!(sent["next_reminder_at"].is_string() && sent["sends_email"] == false, "{sent}");
    assert!(list(&member, OWN_ASSIGNMENTS).await[0]["reminded_at"].is_string());
    class.coach.api.post(&reminder, json!({})).await.refused(409, "conflict.state");
}
