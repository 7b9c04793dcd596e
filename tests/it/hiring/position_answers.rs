//! A manager reads all of a position's answers to one question.

use serde_json::{Value, json};

use super::spoken::{ANSWER, import_transcript};
use super::{COMPETENCIES, at, card, kit, position, publish, schedule, submit};
use crate::api::{items, text};
use crate::deadline::until;
use crate::fixtures::{self, path};
use crate::org::{Person, shared};
use crate::rooms::code_pad::edit;
use crate::socket::Socket;

/// The item of one interview among the answers to one of its questions.
async fn answer_in(reader: &Person, job: &Value, live: &Value, question: usize) -> Value {
    let rest = format!("/answers?question={}", fixtures::question(live, question));
    let all = items(&reader.api.get(&at(job, &rest)).await.ok(200));
    all.into_iter().find(|item| item["interview_id"] == live["id"]).unwrap()
}

#[tokio::test]
async fn spoken_answers_open_with_the_scorecards_and_follow_the_outline() {
    let org = shared().await;
    let (manager, ann) = (org.person("manager").await, org.person("interviewer").await);
    let guest = org.person("candidate").await;
    let kit = publish(&ann.api, kit(&COMPETENCIES)).await;
    let job = position(&manager, Some(&kit), &[&ann, &manager]).await;
    let live = schedule(&manager, &job, &guest).await;
    assert_eq!(manager.api.get(&at(&job, "/answers")).await.ok(200)["total"], 0);
    let seq = import_transcript(&ann, &live, &guest).await;
    submit(&ann, &live, card(&COMPETENCIES, 4)).await;
    for (reader, why) in [(&manager, "your own scorecard"), (&org.admin, "still missing")] {
        let hidden = answer_in(reader, &job, &live, 0).await;
        assert!(text(&hidden["hidden_because"]).contains(why), "{hidden}");
        assert_eq!(hidden["passages"], json!([]));
    }

    submit(&manager, &live, card(&COMPETENCIES, 2)).await;
    let dispute = json!({"seq": seq, "passage": "four", "text": "At five"});
    guest.api.post(&path(&live, "/contests"), dispute).await.ok(201);
    let passage = &answer_in(&manager, &job, &live, 0).await["passages"][0];
    assert_eq!(passage["turns"][1], json!({"speaker": null, "text": ANSWER}));
    assert_eq!(passage["disputes"], json!(["At five"]));
    assert!(text(&passage["link"]).ends_with(&format!("&at={}", seq - 1)), "{passage}");

    let other = fixtures::question(&live, 1);
    let change = json!({"action": "change", "seq": seq, "question_id": other});
    ann.api.post(&path(&live, "/outline/corrections"), change).await.ok(200);
    assert_eq!(answer_in(&manager, &job, &live, 0).await["passages"], json!([]));
    assert_eq!(answer_in(&manager, &job, &live, 1).await["passages"][0]["turns"], passage["turns"]);
    let feedback = ann.api.get(&path(&live, "/interviewer")).await.ok(200);
    assert!(feedback["kit"]["asked"].to_string().contains(&other), "{feedback}");
}

#[tokio::test]
async fn code_is_an_answer_in_the_comparison_and_the_report() {
    let org = shared().await;
    let (manager, ann) = (org.person("manager").await, org.person("interviewer").await);
    let guest = org.person("candidate").await;
    let kit = publish(&ann.api, kit(&COMPETENCIES)).await;
    let job = position(&manager, Some(&kit), &[&ann]).await;
    let live = schedule(&manager, &job, &guest).await;
    ann.api.post(&path(&live, "/start"), json!({})).await.ok(200);
    let ask = json!({"text": "When was craft needed?"});
    let asked = ann.api.post(&path(&live, "/questions"), ask).await.ok(201);
    let mut code = edit("typed", 0, (0, 0, "def f(): pass"));
    code["question_id"] = asked["question_id"].clone();
    Socket::join(&guest.api, &live, None).await.act(code).await;
    ann.api.post(&path(&live, "/finish"), json!({})).await.ok(200);
    assert_eq!(answer_in(&manager, &job, &live, 0).await["in_code"], false);

    submit(&ann, &live, card(&COMPETENCIES, 4)).await;
    assert_eq!(answer_in(&manager, &job, &live, 0).await["in_code"], true);
    assert_eq!(answer_in(&manager, &job, &live, 1).await["in_code"], false);

    let ready = async || {
        let reply = ann.api.get(&path(&live, "/report")).await;
        (reply.status == 200).then(|| reply.json())
    };
    let report = until("the report", ready).await;
    let timeline = report["timeline"].as_array().unwrap();
    let entry = timeline.iter().find(|entry| entry["question_id"] == asked["question_id"]);
    assert_eq!(entry.unwrap()["kind"], "code", "{report}");
}

#[tokio::test]
async fn typed_answers_are_paged_and_only_for_the_hiring_team() {
    let org = shared().await;
    let (manager, ann) = (org.person("manager").await, org.person("interviewer").await);
    let kit = publish(&ann.api, kit(&COMPETENCIES)).await;
    let job = position(&manager, Some(&kit), &[&ann]).await;
    let rival = org.person("manager").await;
    for (guest, words) in [(&org.person("candidate").await, 3), (&rival, 3_000)] {
        let live = schedule(&manager, &job, guest).await;
        ann.api.post(&path(&live, "/start"), json!({})).await.ok(200);
        let ask = json!({"type": "ask", "id": "q", "text": "When was craft needed?"});
        Socket::join(&ann.api, &live, None).await.act(ask).await;
        fixtures::answer(&guest.api, &live, 0, &"Öfen ".repeat(words)).await;
        ann.api.post(&path(&live, "/finish"), json!({})).await.ok(200);
        submit(&ann, &live, card(&COMPETENCIES, 4)).await;
        let item = answer_in(&manager, &job, &live, 0).await;
        assert_eq!([&item["passages"][0]["typed"], &item["truncated"]], [true, words > 3]);
    }
    let get = async |rest: &str| manager.api.get(&at(&job, rest)).await.ok(200);
    let next = text(&get("/questions?limit=1").await["next"]);
    let question = &get(&format!("/questions?cursor={next}")).await["items"][0];
    assert_eq!(
        json!([question["text"], question["interviews"]]),
        json!(["When was care needed?", 2])
    );
    let first = get("/answers?limit=1").await;
    let second = get(&format!("/answers?limit=1&cursor={}", text(&first["next"]))).await;
    assert_eq!([items(&first), items(&second)].concat(), items(&get("/answers").await));
    assert_eq!(json!([second["total"], second["next"]]), json!([2, null]));

    for rest in ["/questions", "/answers"] {
        ann.api.get(&at(&job, rest)).await.refused(403, "access.denied");
        rival.api.get(&at(&job, rest)).await.refused(404, "not_found");
    }
    let own = position(&rival, None, &[&ann]).await;
    let foreign = format!("/answers?question={}", text(&question["id"]));
    rival.api.get(&at(&own, &foreign)).await.refused(404, "not_found");
}
