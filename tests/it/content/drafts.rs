//! A practice's draft is read for its key points before it is submitted.

use serde_json::{Value, json};

use super::practice::{Practice, install_files, publish, story_with};
use super::tiny::{self, AGREES};
use crate::api::Api;
use crate::deadline::until_idle;
use crate::fixtures;
use crate::org::Org;
use crate::socket::Socket;

/// The key points of the kit's question.
const POINTS: usize = 2;

async fn with_model() -> (Org, String) {
    let org = Org::start().await;
    install_files(&org, &tiny::two_label_marker());
    let kit = publish(&org).await;
    (org, kit)
}

async fn points(org: &Org, name: &str) -> usize {
    let page = org.node.api().get("/metrics").await.text();
    let series = format!("greenroom_content_points_{name}_total ");
    page.lines().find_map(|line| line.strip_prefix(&series)).unwrap().parse().unwrap()
}

/// Starts a practice, types a draft, and waits until it has been read.
async fn draft(org: &Org, api: &Api, kit: &str, words: &str) -> Practice {
    let practice = Practice::start(api, kit).await;
    let question = &practice.interview["questions"][0]["question_id"];
    let mut socket = Socket::join(api, &practice.interview, None).await;
    socket.send(json!({"type": "partial", "question_id": question, "text": words})).await;

    let is_read = async || (points(org, "read_ahead").await == POINTS).then_some(());
    until_idle("the draft to be read", is_read).await;
    practice
}

async fn result(practice: &Practice, words: &str) -> Value {
    let content = practice.checked(&practice.answer_first(words).await).await;
    assert_eq!(content["method"], "model");
    json!([content["points"], content["score"], content["feedback"]["band"]])
}

#[tokio::test]
async fn an_answer_takes_the_verdicts_of_its_draft_and_gets_the_same_result() {
    let (org, kit) = with_model().await;
    let words = story_with(AGREES);
    let expected = result(&Practice::start(&org.admin.api, &kit).await, &words).await;

    let practice = draft(&org, &org.admin.api, &kit, &format!("{words}\n")).await;
    assert_eq!(result(&practice, &words).await, expected);
    assert_eq!(points(&org, "reused").await, POINTS);
}

#[tokio::test]
async fn an_answer_that_differs_from_its_draft_is_read_again() {
    let (org, kit) = with_model().await;
    let expected = result(&Practice::start(&org.admin.api, &kit).await, fixtures::ANSWER).await;

    let practice = draft(&org, &org.admin.api, &kit, &story_with(AGREES)).await;
    assert_eq!(result(&practice, fixtures::ANSWER).await, expected);
    assert_eq!(points(&org, "reused").await, 0);
}

#[tokio::test]
async fn a_draft_does_not_speed_up_the_same_words_from_another_person() {
    let (org, kit) = with_model().await;
    let words = story_with(AGREES);
    draft(&org, &org.admin.api, &kit, &words).await;

    let other = org.person("candidate").await.api;
    result(&Practice::start(&other, &kit).await, &words).await;
    assert_eq!(points(&org, "reused").await, 0);
}
