//! Telling a story from memory: its result, when it is ready, and the plan. The texts are
//! model-written.

use serde_json::{Value, json};

use super::feedback::review;
use super::practice::{Practice, install};
use super::questions::{path, restart_after};
use super::score;
use super::stories::{STORIES, own_question, story_path};
use super::tiny::{self, AGREES};
use crate::api::{Api, items, text};
use crate::fixtures;
use crate::job_ads::column;
use crate::org::{Org, shared};
use crate::upgrade::assert_undo_refused;

const FACTS: [&str; 3] = [
    "Many owners missed their appointments at the clinic.",
    "I rang every owner the afternoon before.",
    "No-shows went from ten a week to three.",
];

const TELLING: &str = "At the clinic many owners missed their appointments, so I rang every owner \
    the afternoon before. No-shows went from ten a week to three.";

/// Returns a question and the story for it.
async fn prepared(api: &Api) -> (Value, Value) {
    let question = own_question(api, "When did you improve a routine at the desk?").await;
    let parts = FACTS.iter().zip(["problem", "action", "result"]);
    let facts: Vec<Value> = parts.map(|(text, part)| json!({"text": text, "part": part})).collect();
    let body = json!({"title": "Reminder calls", "facts": facts, "question_id": question["id"]});
    (question, api.post(STORIES, body).await.ok(201))
}

async fn practise(api: &Api, question: &Value) -> Practice {
    Practice::styled(api, json!({"style": "coached", "question_ids": [question["id"]]})).await
}

/// Tells the story and ticks these facts. Returns the result.
async fn tell(api: &Api, question: &Value, ticks: &[usize]) -> Value {
    let practice = practise(api, question).await;
    let answer = practice.answer_first(TELLING).await;
    for fact in ticks {
        api.put(&format!("{answer}/claims/{fact}"), json!({})).await.ok(200);
    }
    review(&practice).await["answers"][0]["recall"].take()
}

async fn state(api: &Api, question: &Value) -> String {
    let shown = api.get(&path(question, "")).await.ok(200);
    assert_eq!(shown["ready"], shown["recall"]["state"] == "ready");
    text(&shown["recall"]["state"])
}

fn choice_path(practice: &Practice) -> String {
    let question = fixtures::question(&practice.interview, 0);
    fixtures::path(&practice.interview, &format!("/questions/{question}/telling"))
}

#[tokio::test]
async fn a_story_is_ready_after_two_days_from_memory_with_its_action_and_result() {
    let mut org = Org::start().await;
    let api = &org.admin.api.clone();
    let (question, story) = prepared(api).await;
    assert_eq!(state(api, &question).await, "not_tried");

    assert_eq!(tell(api, &question, &[]).await["lacks"], "ticks");
    assert_eq!(tell(api, &question, &[0, 1]).await["left_out"], 2);
    assert_eq!(state(api, &question).await, "left_out_result");
    assert_eq!(tell(api, &question, &[1, 2]).await["from_memory"], false);
    assert_eq!(state(api, &question).await, "with_cues");
    for _ in 0..2 {
        assert_eq!(tell(api, &question, &[1, 2]).await["from_memory"], true);
        assert_eq!(state(api, &question).await, "told_once");
    }

    restart_after(&mut org, "UPDATE answer SET at = at - 86400000");
    let api = &org.admin.api;
    let today = api.get("/api/v1/me/preparation").await.ok(200)["today"].take();
    let pick = today.as_array().unwrap().iter().find(|it| it["id"] == question["id"]).unwrap();
    assert_eq!((&pick["step"], &pick["reason"]), (&json!("tell"), &json!("retell")));
    tell(api, &question, &[1, 2]).await;
    assert_eq!(state(api, &question).await, "ready");

    let other = own_question(api, "What are you proud of at the desk?").await;
    assert_eq!(
        api.put(&path(&other, "/story"), json!({"story_id": story["id"]})).await.status,
        204
    );
    assert_eq!(state(api, &other).await, "ready");
    assert_eq!(items(&api.get("/api/v1/me/story-recall").await.ok(200))[0]["days"], 2);

    for (texts, expected) in [([FACTS[1], "Fewer missed."], "ready"), (["A.", "B."], "not_tried")] {
        let facts = texts.map(|text| json!({"text": text}));
        api.put(&story_path(&story), json!({"title": "Calls", "facts": facts})).await.ok(200);
        assert_eq!(state(api, &question).await, expected);
    }
}

#[tokio::test]
async fn editing_or_deleting_a_story_changes_no_result() {
    let api = &shared().await.person("candidate").await.api;
    let (question, story) = prepared(api).await;
    let practice = practise(api, &question).await;
    let answer = practice.answer_first(TELLING).await;
    api.put(&format!("{answer}/claims/1"), json!({})).await.ok(200);
    let before = review(&practice).await["answers"].take();
    assert_eq!(column(&before[0]["recall"]["facts"], "text"), FACTS);

    let edit = json!({"title": "Other", "facts": [{"text": "I sent texts."}]});
    api.put(&story_path(&story), edit).await.ok(200);
    assert_eq!(review(&practice).await["answers"], before);
    assert_eq!(api.delete(&story_path(&story)).await.status, 204);
    assert_eq!(review(&practice).await["answers"], before);
}

#[tokio::test]
async fn a_share_link_shows_the_words_of_a_telling_and_none_of_its_story() {
    let org = Org::start().await;
    let api = &org.admin.api;
    let practice = practise(api, &prepared(api).await.0).await;
    let first = practice.answer_first("I did not know what to say.").await;
    let answer = practice.retry(&first, "I phoned them all, and it helped us a great deal.").await;
    api.put(&format!("{answer}/claims/1"), json!({})).await.ok(200);
    practice.finish().await;
    practice.report(|_| true).await;

    let link = practice.share().await;
    let review = api.get(&format!("{link}/review")).await.ok(200);
    let shown = json!([review, api.get(&link).await.ok(200)]).to_string();
    assert!(shown.contains("I phoned them all"));
    for words in ["appointments", "afternoon", "ten a week", "Reminder calls"] {
        assert!(!shown.contains(words), "{words}: {shown}");
    }

    let told = &review["answers"][0];
    assert_eq!(column(&told["points"], "status"), ["open", "claimed", "open"]);
    assert_eq!(told["feedback"]["next"]["text"], "Tell fact 3 (the result) as the story has it.");

    assert_undo_refused(&org.node, "would show private stories");
}

#[tokio::test]
async fn only_the_owner_chooses_a_story_and_only_before_the_answer() {
    let org = shared().await;
    let api = &org.person("candidate").await.api;
    let (_, story) = prepared(api).await;
    let question = own_question(api, "Why rye?").await;
    let practice = practise(api, &question).await;
    let (route, choice) = (choice_path(&practice), json!({"story_id": story["id"]}));

    org.admin.api.put(&route, choice.clone()).await.refused(404, "not_found");
    api.put(&route, json!({"story_id": question["id"]})).await.refused(404, "not_found");
    let open = api.put(&route, choice.clone()).await.ok(200)["tellings"][0].take();
    assert_eq!(open["cues"].as_array().unwrap().len(), FACTS.len());
    assert_eq!(state(api, &question).await, "not_tried");

    let answer = practice.answer_first(TELLING).await;
    api.put(&route, choice.clone()).await.refused(409, "conflict.state");
    let follow_up = api.post(&format!("{answer}/follow-up"), json!({})).await.ok(200);
    assert!(follow_up["question_id"].is_null());

    let mock = json!({"style": "mock", "question_ids": [question["id"]]});
    let mock = Practice::styled(api, mock).await;
    api.put(&choice_path(&mock), choice).await.refused(409, "conflict.state");
}

#[tokio::test]
async fn a_practice_has_the_title_of_its_story_in_nothing_that_can_be_shared() {
    let api = &shared().await.person("candidate").await.api;
    let story = super::stories::create(api, "The burst pipe", "I shut the valve.").await;
    let body = json!({"style": "coached", "story_ids": [story["id"]]});
    let practice = Practice::styled(api, body).await;
    assert!(!practice.interview.to_string().contains("burst pipe"), "{}", practice.interview);
    assert_eq!(review(&practice).await["tellings"][0]["story_id"], story["id"]);
}

#[tokio::test]
async fn a_changed_figure_is_shown_and_not_ticked_although_the_model_accepts_it() {
    let org = Org::start().await;
    install(&org);
    let api = &org.admin.api;
    let practice = practise(api, &prepared(api).await.0).await;
    let words = format!("I fed the {AGREES}. {}", TELLING.replace("three", "five"));
    let answer = practice.answer_first(&words).await;
    practice.checked(&answer).await;

    let recall = review(&practice).await["answers"][0]["recall"].take();
    assert_eq!((&recall["facts"][1]["told"], &recall["lacks"]), (&json!(true), &json!("result")));
    assert_eq!(recall["facts"][2]["changed"], "from ten a week to five.");

    let corrected = api.put(&format!("{answer}/claims/2"), json!({})).await.ok(200);
    assert!(corrected["answers"][0]["recall"]["lacks"].is_null());
}

#[tokio::test]
async fn a_mock_interview_points_out_a_story_that_was_used_twice() {
    let api = &shared().await.person("candidate").await.api;
    prepared(api).await;
    let asked = ["Why rye?", "Why oats?", "Why spelt?"];
    let mock = Practice::styled(api, json!({"style": "mock", "questions": asked})).await;
    for (at, words) in [TELLING, fixtures::ANSWER, TELLING].into_iter().enumerate() {
        mock.answer(&mock.interview["questions"][at], words).await;
    }
    assert_eq!(review(&mock).await["repeated_stories"], json!([]));

    mock.finish().await;
    let repeated = review(&mock).await["repeated_stories"].take();
    assert_eq!(column(&repeated, "title"), ["Reminder calls"]);
    assert_eq!(repeated[0]["questions"], json!([asked[0], asked[2]]));
}

#[test]
fn a_line_with_facts_is_a_telling() {
    let dir = tempfile::tempdir().unwrap();
    let model = tiny::write(dir.path(), &tiny::marker());
    let line = |answer: String| json!({"id": 1, "facts": FACTS, "answer": answer});
    let lines = [line(format!("{TELLING} I fed the {AGREES}.")), line(TELLING.to_owned())];

    let results = score(&["--content-model", &model], &lines, 0);
    for (result, told) in results.iter().zip([true, false]) {
        assert_eq!(result["recall"], json!(FACTS.map(|text| json!({"text": text, "told": told}))));
    }
    score(&[], &[json!({"id": 1, "facts": FACTS, "looks_for": FACTS, "answer": TELLING})], 1);
}

#[tokio::test]
async fn a_story_that_is_told_again_is_not_compared_with_its_last_telling() {
    let api = &shared().await.person("candidate").await.api;
    let story = super::stories::create(api, "The ward", "I led a team of twelve nurses.").await;
    for number in ["five", "twelve"] {
        let body = json!({"style": "coached", "story_ids": [story["id"]]});
        let practice = Practice::styled(api, body).await;
        practice.answer_first(&format!("I led a team of {number} nurses.")).await;
        assert_eq!(review(&practice).await["conflicts"], json!([]));
    }
}
