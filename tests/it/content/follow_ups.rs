//! The follow-up questions of a mock interview.

use serde_json::{Value, json};

use super::practice::{Practice, install, story_with};
use super::tiny::AGREES;
use crate::api::{Api, text};
use crate::fixtures;
use crate::org::{Org, shared};

const CONFLICT: &str = "Tell me about a conflict with a difficult coworker. How did you handle it?";
const CHALLENGE: &str =
    "Tell me about a challenge or difficult situation that you faced. How did you overcome it?";
const WEAKNESS: &str = "What is your biggest weakness at work, and what are you doing about it?";
const OPEN_END: &str = "Um, the van broke down, so I called the depot and I asked for another one.";

async fn mock(api: &Api, questions: &[&str]) -> Practice {
    Practice::styled(api, json!({"style": "mock", "questions": questions})).await
}

async fn follow_up(api: &Api, answer: &str) -> Value {
    let reply = api.post(&format!("{answer}/follow-up"), json!({})).await;
    assert!(reply.status < 300, "{}", reply.text());
    reply.json()
}

/// The follow-up to one answer in a new mock interview, or an empty text.
async fn asked_after(api: &Api, question: &str, words: &str) -> String {
    let answer = mock(api, &[question]).await.answer_first(words).await;
    follow_up(api, &answer).await["text"].as_str().unwrap_or_default().to_owned()
}

#[tokio::test]
async fn a_non_answer_gets_a_request_for_the_nearest_experience() {
    let api = shared().await.person("candidate").await.api;
    for (question, words, expected) in [
        (CONFLICT, "I have never had a conflict.", "difference of opinion"),
        (CONFLICT, "Um, that's never really happened. I get along with everyone.", "closest"),
        (CHALLENGE, "Sorry, I can’t, uh, think of one right now.", "closest"),
        (WEAKNESS, "I dont know", "any feedback"),
        ("What is the difference between a mutex and a semaphore?", "No idea.", "find out"),
        ("What would you do if a guest fainted?", "I'm not sure.", "closest situation"),
    ] {
        let asked = asked_after(&api, question, words).await;
        assert!(asked.contains(expected), "{words}: {asked}");
    }
}

#[tokio::test]
async fn a_follow_up_asks_for_something_new_and_repeats_nothing_private() {
    let api = shared().await.person("candidate").await.api;
    let private = "I am five months pregnant, and I have been a cashier for three years.";
    let hesitant = "I don't know, I guess I take on too much and leave my paperwork until Friday.";
    let ended = format!("{OPEN_END} In the end every parcel arrived.");
    for (question, words, expected) in [
        ("Tell me about yourself.", private, "Of the things that you have done so far"),
        (WEAKNESS, hesitant, "What is one step"),
        (CHALLENGE, OPEN_END, "How did things turn out?"),
        (CHALLENGE, ended.as_str(), "Which step, if any,"),
    ] {
        let asked = asked_after(&api, question, words).await;
        assert!(asked.starts_with(expected), "{words}: {asked}");
    }

    assert_eq!(asked_after(&api, CONFLICT, "I'd rather not talk about that.").await, "");
}

#[tokio::test]
async fn only_a_sparse_answer_is_asked_for_a_point_and_any_other_gets_a_deeper_question() {
    let api = shared().await.person("candidate").await.api;
    let figure = "I removed the duplicate code. It was 300 lines lighter by cloc.";
    let change = "I took three extra shifts last March. My colleagues now see me say no.";
    let long = format!(
        "{OPEN_END} While I waited I rang each shop on my round and told them when to expect me. \
        The second van came at noon, and all the parcels were with their owners by five."
    );
    for (question, words, expected) in [
        (CHALLENGE, figure, "least sure"),
        (CHALLENGE, long.as_str(), "least sure"),
        (WEAKNESS, change, "test you most"),
        (
            "Tell me about yourself.",
            "I plan the rota, and conflicts fell by 40%.",
            "least familiar",
        ),
    ] {
        let asked = asked_after(&api, question, words).await;
        assert!(asked.contains(expected), "{words}: {asked}");
    }
}

#[tokio::test]
async fn a_follow_up_does_not_ask_for_what_any_answer_has_told() {
    let api = shared().await.person("candidate").await.api;
    let about_you = "Tell me about yourself.";
    let plain = "I have been a cashier for three years, and before that I drove a van.";
    let highlight = format!("{plain} The highlight was opening our second shop.");
    assert!(asked_after(&api, about_you, plain).await.contains("proudest"));
    assert!(asked_after(&api, about_you, &highlight).await.contains("next job"));

    let practice = mock(&api, &[CHALLENGE, about_you]).await;
    practice.answer_first(&format!("{OPEN_END} It is what I am proudest of.")).await;
    let second = practice.answer(&practice.interview["questions"][1], plain).await;
    assert!(text(&follow_up(&api, &second).await["text"]).contains("next job"));
}

#[tokio::test]
async fn a_follow_up_needs_no_check_and_its_reply_is_part_of_the_answer() {
    let org = Org::start().await;
    install(&org);
    let api = &org.admin.api;
    // The general key points have no red flag, which the marker model would raise.
    let own = "Tell me about a time when a delivery was held up.";
    let practice = mock(api, &[own, CONFLICT]).await;
    api.put(&super::key_points::path(&practice), json!({"source": "general"})).await.ok(200);

    let first = practice.answer_first(OPEN_END).await;
    let asked = follow_up(api, &first).await;
    assert_eq!(asked["text"], "How did things turn out?");
    let reply = practice.answer(&asked, &story_with(AGREES)).await;
    assert_eq!(follow_up(api, &reply).await["question_id"], Value::Null);
    practice.checked(&reply).await;
    assert!(reply.ends_with(&text(&practice.checked(&first).await["points"][2]["answer_id"])));

    let second = practice.answer(&practice.interview["questions"][1], OPEN_END).await;
    let other = follow_up(api, &second).await;
    assert_ne!(text(&other["text"]), text(&asked["text"]));
    practice.finish().await;

    let review = api.get(&fixtures::path(&practice.interview, "/review")).await.ok(200);
    assert_eq!(review["answers"][0]["follow_up"]["question"], asked["text"]);
    let report = practice.report(|_| true).await.to_string();
    assert!(!report.contains(&text(&other["text"])), "a follow-up is optional");
}
