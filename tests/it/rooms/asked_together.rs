//! Two interviewers who press Next together ask the question once.

use serde_json::json;

use super::code_pad::Panel;
use crate::fixtures::{events, path};
use crate::org::{Person, shared};
use crate::socket::Socket;

#[tokio::test]
async fn a_question_that_a_colleague_has_just_asked_is_not_asked_again() {
    let org = shared().await;
    let (panel, colleague) = (Panel::new(org).await, org.person("interviewer").await);
    let (live, owner) = (&panel.live, &panel.owner);
    let member = json!({"person_id": colleague.id, "part": "interviewer"});
    owner.api.post(&path(live, "/members"), member).await.ok(201);
    panel.step("/start").await;

    let mut first = Socket::join(&owner.api, live, None).await;
    let mut second = Socket::join(&colleague.api, live, None).await;
    let next = json!({"type": "ask", "id": "next", "text": "Sum a list."});
    let (one, other) = tokio::join!(first.act(next.clone()), second.act(next));
    assert_eq!((&one["seq"], &one["question_id"]), (&other["seq"], &other["question_id"]));

    let ask = async |who: &Person, text: &str| {
        who.api.post(&path(live, "/questions"), json!({"text": text})).await
    };
    let sorting = ask(owner, "Sort it.").await.ok(201);
    ask(owner, "Why?").await.ok(201);
    assert_eq!(ask(&colleague, "Sort it.").await.ok(201), sorting, "also if it comes late");
    assert!(ask(&panel.observer, "Sort it.").await.status >= 400);
    ask(owner, "How fast is it?").await.ok(201);
    ask(&colleague, "Why?").await.ok(201);

    let all = events(&owner.api, live).await;
    let asked = all.iter().filter(|event| event["kind"] == "question.asked");
    let texts: Vec<_> = asked.filter_map(|event| event["data"]["text"].as_str()).collect();
    assert_eq!(texts, ["Sum a list.", "Sort it.", "Why?", "How fast is it?", "Why?"]);
}
