//! How a review ends, and what gives credit.

use serde_json::{Value, json};

use super::emails::{confirm, email, with_mail};
use super::{Class, OWN_ASSIGNMENTS, answer_id, coach, coaching, hand_in, list, with_hand_in};
use crate::api::{Reply, items, text};
use crate::fixtures::path;
use crate::job_ads::column;
use crate::org::{Org, Person, shared};

const POOR: [(usize, &str); 2] = [(0, "asdf"), (1, "asdf")];

impl Class {
    /// Reads a member's hand-in as it is now, and gives it this outcome.
    pub(crate) async fn decide(&self, member: &Person, outcome: &str) -> Reply {
        self.put_outcome(member, json!({"outcome": outcome, "saw": self.saw(member).await})).await
    }

    async fn put_outcome(&self, member: &Person, body: Value) -> Reply {
        self.coach.api.put(&self.outcome_path(member), body).await
    }

    fn outcome_path(&self, member: &Person) -> String {
        self.assignment_path(&format!("/outcomes/{}", member.id))
    }

    async fn saw(&self, member: &Person) -> Value {
        let table = self.table("").await;
        let columns = table["assignments"].as_array().unwrap();
        let at = columns.iter().position(|it| it["id"] == self.assignment["id"]).unwrap();
        let row = items(&table).into_iter().find(|row| row["person_id"] == member.id).unwrap();
        let status = &row["cells"][at];

        let mut answer_ids = Vec::new();
        if status["interview_id"].is_string() {
            let shown = self.open(&json!({"id": status["interview_id"]})).await.ok(200);
            let questions = shown["questions"].as_array().unwrap().iter();
            answer_ids.extend(questions.map(|it| it["latest"]["answer"]["answer_id"].clone()));
            answer_ids.retain(Value::is_string);
        }
        json!({"answer_ids": answer_ids, "answered": status["answered"],
            "decided_at": status["decided_at"]})
    }

    /// The first cell's credit, outcome, questions to redo and waiting answers.
    async fn credit(&self) -> Value {
        self.cell(&["counts", "outcome", "redo_questions", "waiting"]).await
    }
}

async fn with_poor_work(org: &Org) -> (Class, Person, Value) {
    let class = Class::new(org).await;
    let member = class.member(org).await;
    let practice = class.round(&member, &POOR).await;
    (class, member, practice)
}

#[tokio::test]
async fn a_redo_counts_only_once_it_is_handed_in_and_accepted() {
    let (class, member, first) = with_poor_work(shared().await).await;
    class.draft(&first, json!({"text": "Give an example"})).await.ok(201);
    let redo = json!({"outcome": "redo", "questions": [1], "saw": class.saw(&member).await});
    class.put_outcome(&member, redo).await.ok(204);
    assert_eq!(class.credit().await, json!([false, "redo", [1], 0]));
    assert_eq!(list(&member, OWN_ASSIGNMENTS).await[0]["status"]["redo"], true);
    assert_eq!(column(&coaching(&member, &first).await["comments"], "text"), ["Give an example"]);
    assert_eq!(items(&class.roster("view=not_handed_in").await).len(), 1);

    let due_at = &class.cell(&["decided_at"]).await[0];
    let change = json!({"title": "Week 1", "due_at": due_at});
    class.coach.api.put(&class.assignment_path(""), change).await.ok(200);
    class.round(&member, &[(1, "I rang the supplier.")]).await;
    assert_eq!(class.credit().await, json!([false, "redo", [], 1]));
    let counts = json!({"members": 1, "handed_in": 1, "not_handed_in": 0, "to_review": 1});
    assert_eq!(class.roster("").await["counts"], counts);

    class.decide(&member, "accepted").await.ok(204);
    assert_eq!(class.credit().await, json!([true, "accepted", [], 0]));
    assert_eq!(class.cell(&["late", "completed_late"]).await, json!([false, false]));

    let better = class.round(&member, &[(0, "I asked twice.")]).await;
    assert_eq!(class.credit().await, json!([true, "accepted", [], 1]));
    member.api.delete(&path(&better, "")).await.ok(204);
    member.api.delete(&class.own_path("/hand-in")).await.ok(204);
    assert_eq!(class.credit().await, json!([true, "accepted", [], 0]));
}

#[tokio::test]
async fn a_member_cannot_turn_a_redo_into_credit() {
    let (class, member, first) = with_poor_work(shared().await).await;
    let unchanged = async || {
        let questions = &class.open(&first).await.ok(200)["questions"];
        json!([questions[0]["unchanged"], questions[1]["unchanged"]])
    };
    let owed = json!([false, "redo", [0, 1], 0]);
    let queued = json!([false, "redo", [], 2]);
    class.decide(&member, "redo").await.ok(204);
    hand_in(&member, &first).await.ok(200);
    assert_eq!(class.credit().await, owed);

    member.api.delete(&class.own_path("/hand-in")).await.ok(204);
    assert_eq!(class.credit().await, owed);
    hand_in(&member, &first).await.ok(200);
    assert_eq!(class.credit().await, queued);
    assert_eq!(unchanged().await, json!([true, true]));

    class.decide(&member, "redo").await.ok(204);
    let second = class.round(&member, &[(0, "asdf"), (1, "I waited.")]).await;
    assert_eq!(class.credit().await, queued);
    assert_eq!(unchanged().await, json!([true, false]));
    member.api.delete(&path(&second, "")).await.ok(204);
    assert_eq!(class.credit().await, owed);

    member.api.delete(&class.group_path(&format!("/members/{}", member.id))).await.ok(204);
    class.join(&member).await.ok(200);
    class.change(json!({"archived": true})).await.ok(200);
    member.api.delete(&path(&first, "")).await.ok(204);
    assert_eq!(class.credit().await, owed);
    class.decide(&member, "accepted").await.refused(409, "conflict.state");
    class.coach.api.delete(&class.group_path("")).await.ok(204);
}

#[tokio::test]
async fn an_outcome_is_corrected_also_after_the_answers_are_deleted() {
    let (class, member, practice) = with_poor_work(shared().await).await;
    member.api.delete(&path(&practice, "")).await.ok(204);
    assert_eq!(class.credit().await, json!([false, null, [], 0]));

    for (outcome, expected) in [
        ("accepted", json!([true, "accepted", [], 0])),
        ("redo", json!([false, "redo", [0, 1], 0])),
        ("accepted", json!([true, "accepted", [], 0])),
    ] {
        class.decide(&member, outcome).await.ok(204);
        assert_eq!(class.credit().await, expected);
    }
}

#[tokio::test]
async fn an_outcome_is_refused_after_a_new_answer_or_another_coachs_outcome() {
    let org = shared().await;
    let (class, member, practice) = with_poor_work(org).await;
    let other = coach(org, "candidate").await;
    class.set_coaches(&[&class.coach, &other]).await.ok(204);
    class.draft(&practice, json!({"text": "Fine"})).await.ok(201);

    let accept = json!({"outcome": "accepted", "saw": class.saw(&member).await});
    class.round(&member, &[(1, "qwerty")]).await;
    class.put_outcome(&member, accept).await.refused(409, "conflict.state");
    assert_eq!(coaching(&member, &practice).await["comments"], json!([]));

    let saw = class.saw(&member).await;
    let [accept, redo] = ["accepted", "redo"].map(|it| json!({"outcome": it, "saw": saw}));
    other.api.put(&class.outcome_path(&member), redo.clone()).await.ok(204);
    let decided = class.cell(&["outcome", "decided_at"]).await;
    class.put_outcome(&member, accept).await.refused(409, "conflict.state");
    class.put_outcome(&member, redo).await.ok(204);
    assert_eq!(class.cell(&["outcome", "decided_at"]).await, decided);
    assert_eq!(column(&coaching(&member, &practice).await["comments"], "text"), ["Fine"]);
}

#[tokio::test]
async fn an_accepted_part_earns_the_credit_until_a_coach_asks_for_more() {
    let (class, member, _) = with_hand_in(shared().await).await;
    let accept = json!({"outcome": "accepted", "saw": class.saw(&member).await});
    class.put_outcome(&member, accept.clone()).await.ok(204);
    assert_eq!(class.credit().await, json!([true, "accepted", [], 0]));

    let rest = class.round(&member, &[(1, "asdf")]).await;
    member.api.delete(&path(&rest, "")).await.ok(204);
    class.put_outcome(&member, accept).await.refused(409, "conflict.state");
    assert_eq!(class.cell(&["complete", "counts"]).await, json!([true, true]));

    let redo = json!({"outcome": "redo", "questions": [1], "saw": class.saw(&member).await});
    class.put_outcome(&member, redo).await.ok(204);
    assert_eq!(class.cell(&["counts", "done"]).await, json!([false, false]));

    class.round(&member, &[(1, "I waited.")]).await;
    class.decide(&member, "accepted").await.ok(204);
    assert_eq!(class.credit().await, json!([true, "accepted", [], 0]));
}

#[tokio::test]
async fn sending_only_comments_accepts_nothing() {
    let (class, member, practice) = with_poor_work(shared().await).await;
    for route in [path(&practice, "/hand-in/send"), class.assignment_path("/send")] {
        for question in practice["questions"].as_array().unwrap() {
            let draft = json!({"text": "Why?", "answer_id": question["answer_id"]});
            class.draft(&practice, draft).await.ok(201);
        }
        class.coach.api.post(&route, json!({"comments_only": true})).await.ok(204);
        assert_eq!(class.credit().await, json!([false, null, [], 2]));
    }

    let seen = coaching(&member, &practice).await;
    assert_eq!(column(&seen["comments"], "text"), ["Why?"; 4]);
    assert_eq!(seen["unread"], true);
}

#[tokio::test]
async fn a_review_without_an_outcome_counts_but_ends_only_a_redo_that_was_handed_in() {
    let (class, member, first) = with_poor_work(shared().await).await;
    class.send(&first).await.ok(204);
    assert_eq!(class.credit().await, json!([true, null, [], 0]));

    class.decide(&member, "redo").await.ok(204);
    class.comment(&first, "One more thing").await;
    assert_eq!(class.credit().await, json!([false, "redo", [0, 1], 0]));

    class.send(&class.round(&member, &[(0, "I asked.")]).await).await.ok(204);
    assert_eq!(class.credit().await, json!([false, "redo", [1], 0]));
    let last = class.round(&member, &[(1, "I waited.")]).await;
    let seen = json!({"seen": [answer_id(&last)]});
    class.coach.api.post(&path(&last, "/hand-in/send"), seen).await.ok(204);
    assert_eq!(class.credit().await, json!([true, null, [], 0]));
}

#[tokio::test]
async fn only_the_groups_coach_decides_and_only_on_work_that_stands() {
    let org = shared().await;
    let (class, member, _) = with_poor_work(org).await;
    let saw = class.saw(&member).await;
    let (route, accept) = (class.outcome_path(&member), json!({"outcome": "accepted", "saw": saw}));
    assert_eq!(member.api.put(&route, accept.clone()).await.status, 403);
    for outsider in [&org.admin, &coach(org, "manager").await] {
        outsider.api.put(&route, accept.clone()).await.refused(404, "not_found");
    }
    class.put_outcome(&class.member(org).await, accept).await.refused(404, "not_found");

    for (outcome, questions) in
        [("redo", json!([])), ("redo", json!([2])), ("accepted", json!([0]))]
    {
        let body = json!({"outcome": outcome, "questions": questions, "saw": saw});
        let refused = class.put_outcome(&member, body).await;
        assert_eq!(refused.wrong_fields("input.invalid"), ["questions"]);
    }

    member.api.delete(&class.own_path("/hand-in")).await.ok(204);
    class.decide(&member, "accepted").await.refused(409, "conflict.state");
}

#[tokio::test]
async fn a_redo_is_emailed_and_reminded_of_and_so_is_its_end() {
    let (org, smtp) = with_mail().await;
    let class = Class::new(&org).await;
    let joining = super::joining::Class::of(&org).await;
    let member = joining.join("ann@example.org").await;
    confirm(&smtp, &member).await;
    class.join(&member).await.ok(200);
    let practice = class.round(&member, &POOR).await;
    let overdue = json!({"title": "Week 1", "due_at": "2021-01-01T00:00:00Z"});
    class.coach.api.put(&class.assignment_path(""), overdue).await.ok(200);

    class.comment(&practice, "Too short").await;
    email(&smtp, &member.email, "has reviewed").await;
    class.decide(&member, "redo").await.ok(204);
    let redo = email(&smtp, &member.email, "Please redo: Week 1").await;
    assert!(redo.contains(&format!("/assignments/{}/work", text(&class.assignment["id"]))));

    let recipients = class.coach.api.get(&class.assignment_path("/recipients")).await.ok(200);
    assert!(recipients["people"][0]["left_out"].is_null());
    class.coach.api.post(&class.assignment_path("/reminder"), json!({})).await.ok(200);
    let reminder = email(&smtp, &member.email, "Reminder: Week 1").await;
    assert!(reminder.contains("to redo") && !reminder.contains("due date"), "{reminder}");

    member.api.delete(&path(&practice, "")).await.ok(204);
    class.decide(&member, "accepted").await.ok(204);
    email(&smtp, &member.email, "Accepted: Week 1").await;
}

#[tokio::test]
async fn emails_say_what_is_still_to_hand_in_or_to_review() {
    let (org, smtp) = with_mail().await;
    let class = Class::new(&org).await;
    let member = super::joining::Class::of(&org).await.join("ann@example.org").await;
    confirm(&smtp, &member).await;
    class.join(&member).await.ok(200);
    let practice = class.answer(&member, &POOR).await;
    member.api.post(&path(&practice, "/finish"), json!({})).await.ok(200);

    class.coach.api.post(&class.assignment_path("/reminder"), json!({})).await.ok(200);
    let reminder = email(&smtp, &member.email, "Reminder: Week 1").await;
    assert!(reminder.contains("You have practised it"), "{reminder}");

    super::hand_in(&member, &practice).await.ok(200);
    class.draft(&practice, json!({"text": "Which job?"})).await.ok(201);
    let body = json!({"comments_only": true});
    class.coach.api.post(&path(&practice, "/hand-in/send"), body).await.ok(204);
    let comments = email(&smtp, &member.email, "Comments: Week 1").await;
    assert!(!comments.contains("has reviewed"), "{comments}");
}

#[tokio::test]
async fn incomplete_work_is_reminded_by_email() {
    let (org, smtp) = with_mail().await;
    let class = Class::new(&org).await;
    let member = class.member(&org).await;
    class.round(&member, &POOR[..1]).await;

    class.coach.api.post(&class.assignment_path("/reminder"), json!({})).await.ok(200);
    let reminder = email(&smtp, &member.email, "Reminder: Week 1").await;
    assert!(reminder.contains("the rest"), "{reminder}");
}
