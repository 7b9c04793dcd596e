//! What follows an answer: a retry, a harder question, and the band of code that fails its tests.

use hyper::Method;
use serde_json::{Value, json};

use super::feedback::review;
use super::practice::{Practice, install, publish, story_with};
use super::tiny::AGREES;
use crate::api::{items, text};
use crate::fixtures;
use crate::org::{Org, shared};
use crate::rooms::code_pad::run;
use crate::socket::Socket;

async fn start() -> (Org, Practice) {
    let org = Org::start().await;
    install(&org);
    let practice = Practice::start(&org.admin.api, &publish(&org).await).await;
    (org, practice)
}

/// Starts a practice of its own for the first answer's question, or for its harder one.
pub(super) async fn in_new_practice(practice: &Practice, harder: bool) -> Practice {
    let last = review(practice).await;
    let retry = json!({"interview_id": last["interview_id"], "harder": harder,
        "answer_id": last["answers"][0]["answer_id"]});
    Practice::styled(&practice.api, json!({"style": "coached", "retry": retry})).await
}

#[tokio::test]
async fn a_retry_names_its_new_points_and_a_share_link_hides_the_last_attempt() {
    let (_org, practice) = start().await;
    let first = practice.answer_first(fixtures::ANSWER).await;
    practice.checked(&first).await;
    let ticked = practice.api.put(&format!("{first}/claims/0"), json!({})).await.ok(200);
    assert_eq!(ticked["answers"][0]["last_attempt"], Value::Null);
    let later = in_new_practice(&practice, false).await;
    later.checked(&later.answer_first(&story_with(AGREES)).await).await;
    practice.retry(&first, &story_with(AGREES)).await;
    let words = fixtures::ANSWER.split_whitespace().count();
    let expected = json!({"text": fixtures::ANSWER, "new_points": ["I asked the customers"],
        "improved": [], "lost_points": [], "comparison": "compared", "band": "good",
        "reply": null, "is_unchanged": false, "words": words, "words_now": words + 4});
    for practice in [practice, later] {
        assert_eq!(review(&practice).await["answers"][0]["last_attempt"], expected);
        practice.finish().await;
        practice.report(|_| true).await;
        let shared = practice.api.get(&format!("{}/review", practice.share().await)).await.ok(200);
        assert_eq!(shared["answers"][0]["last_attempt"], Value::Null);
    }
}

#[tokio::test]
async fn the_room_offers_the_attempt_that_the_feedback_compares_with() {
    let org = shared().await;
    let api = org.person("candidate").await.api;
    let of_kit = || Practice::styled(&api, json!({"style": "coached", "kit_id": "sales"}));
    let answer_after = async |practice: &Practice, last: &str, words: &str| {
        let question = fixtures::question(&practice.interview, 0);
        let path = format!("/questions/{question}/preparation");
        let offered = api.get(&fixtures::path(&practice.interview, &path)).await.ok(200);
        assert_eq!(offered["last"]["answer"]["text"], last);
        assert_eq!(offered["from_memory"], false);

        practice.answer_first(words).await;
        let since = review(practice).await["answers"][0]["last_attempt"].take();
        assert_eq!([&since["text"], &since["comparison"]], [last, "no_result"]);
    };

    let first = of_kit().await;
    first.answer_first(fixtures::ANSWER).await;
    answer_after(&of_kit().await, fixtures::ANSWER, "I sell bicycles in Leeds.").await;

    // An older report retries its own answer, and not the newest.
    answer_after(&in_new_practice(&first, false).await, fixtures::ANSWER, "I sell boats.").await;
}

#[tokio::test]
async fn the_harder_question_follows_a_complete_answer_once_and_gets_its_own_feedback() {
    let (_org, practice) = start().await;
    let api = &practice.api;
    let weak = practice.answer_first(fixtures::ANSWER).await;
    practice.checked(&weak).await;
    api.post(&format!("{weak}/harder"), json!({})).await.refused(409, "conflict.state");
    let path = format!("{}/harder", practice.retry(&weak, &story_with(AGREES)).await);
    let strong = review(&practice).await["answers"][0].take();
    assert_eq!(strong["can_ask_harder"], true);
    let ask = || api.call(Method::POST, &path).json(&json!({})).key("once");
    let asked = ask().send().await.ok(201);
    assert_eq!(asked["text"], strong["feedback"]["next"]["question"]);
    assert!(ask().send().await.is_replayed());
    api.post(&path, json!({})).await.refused(409, "conflict.state");

    practice.checked(&practice.answer(&asked, fixtures::ANSWER).await).await;
    practice.finish().await;
    let later = in_new_practice(&practice, true).await;
    later.checked(&later.answer_first(fixtures::ANSWER).await).await;
    for (practice, at) in [(practice, 1), (later, 0)] {
        let harder = review(&practice).await["answers"][at].take();
        assert_eq!(harder["question"], asked["text"]);
        assert_eq!(
            (&harder["method"], &harder["points_source"]),
            (&json!("model"), &json!("general"))
        );
    }
}

#[tokio::test]
async fn an_answer_is_not_good_until_an_attempt_passes_its_tests() {
    let (_org, practice) = start().await;
    let (api, words) = (&practice.api, story_with(AGREES));
    let record = async |status: &str, tests: Value| {
        let mut ran = run(0, "");
        (ran["status"], ran["tests"]) = (json!(status), tests);
        ran["question_id"] = json!(fixtures::question(&practice.interview, 0));
        api.post(&fixtures::path(&practice.interview, "/pad/runs"), ran).await.ok(201);
    };
    let band = async |answer: &str| practice.checked(answer).await["feedback"]["band"].take();
    record("ok", json!({"passed": 2, "total": 3})).await;
    let mut answer = practice.answer_first(&words).await;
    for (status, tests, expected) in [
        ("ok", Value::Null, "developing"),
        ("ok", json!({"passed": 3, "total": 3}), "strong"),
        ("timeout", Value::Null, "developing"),
    ] {
        let before = band(&answer).await;
        record(status, tests).await;
        assert_eq!(band(&answer).await, before, "a later run does not change an answer");
        answer = practice.retry(&answer, &words).await;
        assert_eq!(band(&answer).await, expected);
    }
    let history = api.get("/api/v1/me/practices").await.ok(200);
    assert_eq!(history["retry"][0]["band"], "developing");
}

fn led(number: &str) -> String {
    format!("At St Mary Hospital I led a team of {number} nurses.")
}

#[tokio::test]
async fn correcting_an_answer_is_no_inconsistency() {
    let api = shared().await.person("candidate").await.api;
    let ledger = async || items(&api.get("/api/v1/me/ledger").await.ok(200));
    let conflicts = async |practice: &Practice| {
        review(practice).await["conflicts"].as_array().unwrap().len() + ledger().await.len()
    };
    let practice = Practice::typed(&api, &["Whom did you lead?"]).await;
    let first = practice.answer_first(&led("five")).await;
    let mut socket = Socket::join(&api, &practice.interview, None).await;

    let asked = api.post(&format!("{first}/retry"), json!({})).await.ok(201);
    socket.settle().await;
    socket.send(json!({"type": "set", "assist_intensity": 1})).await;
    socket.send(json!({"type": "partial", "text": led("twelve")})).await;
    socket.wait("meters").await;
    assert!(socket.settle().await.iter().all(|frame| frame["type"] != "hint"));
    practice.answer(&asked, &led("twelve")).await;
    assert_eq!(conflicts(&practice).await, 0);

    let later = in_new_practice(&practice, false).await;
    later.answer_first(&led("forty")).await;
    assert_eq!(conflicts(&later).await, 0);

    // Another question is compared with the latest attempt alone.
    let other = Practice::typed(&api, &["How large was the team?"]).await;
    other.answer_first(&led("three")).await;
    let quoted = Vec::from_iter(ledger().await.iter().map(|entry| text(&entry["a"]["text"])));
    assert!(matches!(&quoted[..], [only] if only.contains("forty")), "{quoted:?}");
}

#[tokio::test]
async fn correcting_the_earlier_of_two_answers_ends_their_inconsistency() {
    let api = shared().await.person("candidate").await.api;
    let practice = Practice::typed(&api, &["Whom did you lead?", "How large was the team?"]).await;
    let mut first = practice.answer_first(&led("five")).await;
    practice.answer(&practice.interview["questions"][1], &led("twelve")).await;

    for (number, conflicts) in [("five", 1), ("twelve", 0)] {
        first = practice.retry(&first, &led(number)).await;
        assert_eq!(review(&practice).await["conflicts"].as_array().unwrap().len(), conflicts);
    }
    practice.finish().await;
    assert_eq!(practice.report(|_| true).await["conflicts"], json!([]));
}
