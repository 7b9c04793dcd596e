//! A mention asks a colleague by task and email, if they may read the comment.

use serde_json::{Value, json};

use super::{Team, restrict, tasks};
use crate::api::{Reply, text};
use crate::hiring::access::{named, rate};
use crate::hiring::candidate_page::{column, enter, page};
use crate::hiring::{at, in_days};
use crate::org::Person;

async fn ask(team: &Team, colleague: &Person, candidate: &str) -> Reply {
    let body = json!({"text": "Worth a call?", "mentions": [colleague.id]});
    team.comment(&team.owner, candidate, body).await
}

#[tokio::test]
async fn a_mention_is_a_task_and_an_email_and_the_reply_shows_in_the_row() {
    let team = Team::new().await;
    let (martin, cleo) = (&team.colleague, team.add("Cleo").await);
    let opinions = async || team.row(&team.owner, &cleo).await["opinions"].take();
    let of_martin = |opinion: Value| json!([{"person_id": martin.id, "display_name": "Martin", "opinion": opinion}]);
    let profile = ask(&team, martin, &cleo).await.ok(201);
    assert_eq!(profile["comments"][0]["mentions"], json!(["Martin"]));
    assert_eq!(opinions().await, of_martin(Value::Null));
    let task = tasks(martin, "mentions").await.remove(0);
    let shown = ["asked_by", "display_name", "text"].map(|field| text(&task[field]));
    assert_eq!(shown, ["Mona", "Cleo", "Worth a call?"]);
    let emails = team.review_emails(martin).await;
    assert!(emails.len() == 1 && emails[0].contains(&format!("?candidate={cleo}")), "{emails:?}");

    for opinion in ["yes", "no"] {
        team.comment(martin, &cleo, json!({"text": "", "opinion": opinion})).await.ok(201);
        assert_eq!(opinions().await, of_martin(json!(opinion)));
        assert!(tasks(martin, "mentions").await.is_empty());
    }
    for _ in 0..2 {
        ask(&team, martin, &cleo).await.ok(201);
        assert_eq!(tasks(martin, "mentions").await.len(), 1);
    }
    team.comment(martin, &cleo, json!({"text": "As I said"})).await.ok(201);
    assert!(tasks(martin, "mentions").await.is_empty());

    let mistake = text(&ask(&team, martin, &cleo).await.ok(201)["comments"][0]["id"]);
    team.owner.api.delete(&page(&cleo, &format!("/comments/{mistake}"))).await.ok(204);
    assert!(tasks(martin, "mentions").await.is_empty());
}

#[tokio::test]
async fn a_mention_never_reaches_a_person_who_may_not_see_the_candidate() {
    let team = Team::new().await;
    let cleo = team.add("Cleo").await;
    let rival = named(&team.org, "Rita", "manager").await;
    let interviewer = named(&team.org, "Ivan", "interviewer").await;
    let assert_excluded = async |person: &Person| {
        assert!(tasks(person, "mentions").await.is_empty(), "{}", person.email);
        assert!(!column(&team.get("/colleagues").await["items"], "person_id").contains(&person.id));
        assert_eq!(ask(&team, person, &cleo).await.wrong_fields("input.invalid"), ["mentions"]);
    };
    for manager in [&rival, &team.colleague] {
        ask(&team, manager, &cleo).await.ok(201);
        assert_eq!(tasks(manager, "mentions").await.len(), 1);
    }
    assert_eq!(team.review_emails(&rival).await.len(), 1);

    assert_excluded(&interviewer).await;
    enter(&team.owner, &team.job, "", &rival.email).await;
    assert_excluded(&rival).await;
    restrict(&team.owner, &team.job).await;
    assert_excluded(&team.colleague).await;
    assert_eq!(column(&team.get("/colleagues").await["items"], "person_id"), team.org.admin.id);
    for (person, earlier) in [(&interviewer, 0), (&rival, 1), (&team.colleague, 1)] {
        assert_eq!(team.review_emails(person).await.len(), earlier, "{}", person.email);
    }
}

#[tokio::test]
async fn a_colleague_who_owes_a_scorecard_gets_no_task_email_or_opinion() {
    let team = Team::new().await;
    let (martin, cleo) = (&team.colleague, team.add("Cleo").await);
    let live = team.interview(&cleo).await;
    rate(&team.owner, &live).await;
    let before = team.row(martin, &cleo).await;
    let body = json!({"text": "Weak, I think", "opinion": "no", "mentions": [martin.id]});
    team.comment(&team.owner, &cleo, body).await.ok(201);
    assert_eq!(team.row(martin, &cleo).await, before);
    assert!(tasks(martin, "mentions").await.is_empty());
    assert!(team.review_emails(martin).await.is_empty());

    rate(martin, &live).await;
    assert_eq!(tasks(martin, "mentions").await[0]["text"], "Weak, I think");
    assert!(team.row(martin, &cleo).await["opinions"].to_string().contains("\"no\""));
}

#[tokio::test]
async fn an_opinion_after_a_phone_call_is_hidden_although_no_room_was_started() {
    let team = Team::new().await;
    let mut plan = json!({"title": "Night baker", "rounds": team.job["rounds"]});
    plan["rounds"][0]["format"] = json!("phone");
    team.owner.api.put(&at(&team.job, ""), plan).await.ok(200);
    for (name, days, visible) in [("Cleo", 0, 0), ("Dev", 2, 1)] {
        let person = team.add(name).await;
        let call = json!({"candidate": person, "round": "first",
            "starts_at": in_days(days), "time_zone": "Etc/UTC"});
        team.owner.api.post(&at(&team.job, "/interviews"), call).await.ok(201);
        team.comment(&team.owner, &person, json!({"text": "", "opinion": "no"})).await.ok(201);
        let row = team.row(&team.colleague, &person).await;
        assert_eq!(row["opinions"].as_array().unwrap().len(), visible, "{name}");
    }
}

#[tokio::test]
async fn one_person_causes_ten_emails_to_a_colleague_in_an_hour_and_all_tasks() {
    let team = Team::new().await;
    for n in 0..11 {
        ask(&team, &team.colleague, &team.add(&format!("Cleo{n}")).await).await.ok(201);
    }
    assert_eq!(team.review_emails(&team.colleague).await.len(), 10);
    assert_eq!(tasks(&team.colleague, "mentions").await.len(), 11);
}
