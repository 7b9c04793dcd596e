//! One hand-in for each member and assignment: improving some answers, and reviewing each change.

use serde_json::{Value, json};

use super::{Class, PRACTICES, answer_first, answer_id, coaching, draft_path, pick, with_hand_in};
use crate::api::text;
use crate::fixtures::{QUESTIONS, path};
use crate::job_ads::column;
use crate::org::{Person, shared};

/// A reviewed hand-in, and then a retry of each of its two answers.
async fn with_two_retries() -> (Class, Person, [Value; 2]) {
    let org = shared().await;
    let class = Class::new(org).await;
    let member = class.member(org).await;

    let first = class.round(&member, &[(0, "I asked."), (1, "I waited.")]).await;
    class.comment(&first, "Whom?").await;

    let second = class.round(&member, &[(0, "I asked the chef.")]).await;
    let third = class.round(&member, &[(1, "I waited a day.")]).await;
    (class, member, [second, third])
}

#[tokio::test]
async fn a_hand_in_waits_until_every_change_has_been_seen() {
    let (class, member, [second, third]) = with_two_retries().await;
    let cell = async || class.cell(&["state", "waiting", "changed"]).await;
    assert_eq!(cell().await, json!(["handed_in", 2, true]));

    let shown = class.open(&third).await.ok(200);
    assert_eq!(shown["questions"][0]["latest"]["answer"]["text"], "I asked the chef.");
    assert_eq!(shown["questions"][0]["earlier"]["answer"]["text"], "I asked.");
    assert_eq!(column(&shown["all_comments"], "text"), ["Whom?"]);

    // It arrives while the coach is reading.
    let fourth = class.round(&member, &[(0, "I asked the owner.")]).await;
    let send = path(&third, "/hand-in/send");
    let seen = json!({"seen": [answer_id(&second), answer_id(&third)]});
    class.coach.api.post(&send, seen).await.ok(204);
    assert_eq!(cell().await, json!(["handed_in", 1, true]));
    let waiting = class.coach.api.get("/api/v1/me/reviews").await.ok(200);
    assert_eq!(waiting, json!({"groups": 1, "to_review": 1}));

    class.coach.api.post(&send, json!({"seen": [answer_id(&fourth)]})).await.ok(204);
    assert_eq!(cell().await, json!(["reviewed", 0, false]));
}

#[tokio::test]
async fn a_client_that_knows_only_rounds_is_led_to_each_that_waits() {
    let (class, _, [second, third]) = with_two_retries().await;
    for round in [third, second] {
        let queue = class.roster("view=to_review").await;
        assert_eq!(queue["items"][0]["interview_id"], round["id"]);
        class.send(&round).await.ok(204);
    }
    assert_eq!(class.roster("").await["counts"]["to_review"], 0);
}

#[tokio::test]
async fn comments_on_one_question_leave_the_others_in_the_queue() {
    let org = shared().await;
    let class = Class::new(org).await;
    let member = class.member(org).await;
    let practice = class.round(&member, &[(0, "I asked."), (1, "I waited.")]).await;

    let comment = json!({"text": "Whom?", "answer_id": answer_id(&practice)});
    class.draft(&practice, comment).await.ok(201);
    assert_eq!(class.table("").await["assignments"][0]["drafts"], 1);
    class.coach.api.post(&class.assignment_path("/send"), json!({"seen": []})).await.ok(204);
    assert_eq!(class.cell(&["state", "waiting", "changed"]).await, json!(["handed_in", 1, false]));

    let own = member.api.get(&class.own_path("")).await.ok(200);
    assert_eq!(column(&own["comments"], "text"), ["Whom?"]);
    assert_eq!([&own["questions"][0]["waiting"], &own["questions"][1]["waiting"]], [false, true]);
}

#[tokio::test]
async fn an_answer_that_was_replaced_before_the_hand_in_stays_private() {
    let org = shared().await;
    let class = Class::new(org).await;
    let member = class.member(org).await;
    let first = class.answer(&member, &[(0, "I forgot it at Vimill."), (1, "I waited.")]).await;
    let retry = json!({"interview_id": first["id"], "answer_id": answer_id(&first)});
    let planned = member.api.post(PRACTICES, json!({"style": "coached", "retry": retry})).await;
    let second = answer_first(&member.api, &planned.ok(201), "I asked.").await;

    let route = class.own_path("/hand-in");
    let both = json!({"answer_ids": [answer_id(&first), answer_id(&second)]});
    assert_eq!(member.api.put(&route, both).await.wrong_fields("input.invalid"), ["answer_ids"]);
    let chosen = json!({"answer_ids": [answer_id(&second), first["questions"][1]["answer_id"]]});
    assert_eq!(class.member(org).await.api.put(&route, chosen.clone()).await.status, 400);
    let own = member.api.put(&route, chosen).await.ok(200);
    assert_eq!(pick(&own["assignment"]["status"], &["answered", "complete"]), json!([2, true]));

    // Deleting its replacement does not uncover it either.
    member.api.delete(&path(&second, "")).await.ok(204);
    let shown = json!([class.open(&first).await.ok(200), class.roster("question=0").await]);
    assert!(!shown.to_string().contains("Vimill"), "{shown}");
    let quote = json!({"text": "Why?", "answer_id": answer_id(&first), "from": 0, "to": 20});
    assert_eq!(class.draft(&first, quote).await.wrong_fields("input.invalid"), ["answer_id"]);
}

#[tokio::test]
async fn the_next_attempt_at_a_reworded_question_shows_its_comments() {
    let (class, member, first) = with_hand_in(shared().await).await;
    class.comment(&first, "Name the cost").await;
    let change = json!({"title": "Week 1", "questions": ["What went wrong?", "What went well?"]});
    class.coach.api.put(&class.assignment_path(""), change).await.ok(200);

    let earlier = &coaching(&member, &class.plan(&member).await.ok(201)).await["earlier"];
    assert_eq!(column(earlier, "question"), ["What went wrong?"]);
    assert_eq!(earlier[0]["asked_as"], QUESTIONS[0]);
    assert_eq!(column(&earlier[0]["comments"], "text"), ["Name the cost"]);
}

#[tokio::test]
async fn a_comment_does_not_quote_an_answer_that_was_taken_back() {
    let org = shared().await;
    let class = Class::new(org).await;
    let member = class.member(org).await;
    let first = class.round(&member, &[(0, "I forgot it at Vimill."), (1, "I waited.")]).await;
    let quote = json!({"text": "Why?", "answer_id": answer_id(&first), "from": 0, "to": 22});
    let comment = class.draft(&first, quote).await.ok(201);
    class.send(&first).await.ok(204);

    let route = class.own_path("/hand-in");
    member.api.delete(&route).await.ok(204);
    member
        .api
        .put(&route, json!({"answer_ids": [first["questions"][1]["answer_id"]]}))
        .await
        .ok(200);

    let by_id = class.coach.api.get(&draft_path(&first, &comment)).await.ok(200);
    let shown = json!([class.open(&first).await.ok(200), by_id]).to_string();
    assert!(shown.contains("Why?") && !shown.contains("Vimill"), "{shown}");
}

#[tokio::test]
async fn deleting_an_attempt_that_was_left_out_takes_nothing_back() {
    let org = shared().await;
    let class = Class::new(org).await;
    let member = class.member(org).await;
    let practice = class.answer(&member, &[(0, "I forgot it at Vimill."), (1, "I waited.")]).await;
    let (api, answers) = (&member.api, path(&practice, "/answers"));
    let retry = format!("{answers}/{}/retry", answer_id(&practice));
    let asked = api.post(&retry, json!({})).await.ok(201);
    let body = json!({"question_id": asked["question_id"], "text": "I asked."});
    let attempt = text(&api.post(&answers, body).await.ok(201)["answer_id"]);
    let chosen = json!({"answer_ids": [practice["questions"][1]["answer_id"]]});
    api.put(&class.own_path("/hand-in"), chosen).await.ok(200);

    api.delete(&format!("{answers}/{attempt}")).await.ok(204);
    let shown = class.open(&practice).await.ok(200);
    assert_eq!(column(&shown["review"]["answers"], "text"), ["I waited."]);
}
