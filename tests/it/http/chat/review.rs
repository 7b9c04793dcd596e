//! The released LLM review, which the coaching request answers: it is verified and stored, and no
//! score changes.

use serde_json::{Value, json};

use super::{Behaviour, Model, with};
use crate::api::{items, text};
use crate::fixtures;
use crate::node::{greenroom, run};
use crate::org::Org;

const GROUP: &str = "The company had a problem with late orders. The team worked on it together \
    and everyone did their part. In the end the orders were on time again and management was \
    pleased with the team.";

fn reply() -> String {
    let praise = json!({"answer_quote": "On time again.", "text": "You say what came of it."});
    let ticks = json!([{"answer_quote": "a problem with late orders", "shown": true}, {}]);
    json!({"checklist": ticks, "praise": praise}).to_string()
}

async fn org_with_llm(model: &Model) -> Org {
    with(model, &["GREENROOM_CHAT_READ=true".to_owned()]).await
}

#[tokio::test]
async fn llm_review_is_verified_stored_and_changes_no_score() {
    let model = Model::start().await;
    let org = org_with_llm(&model).await;
    let person = org.person("candidate").await;
    assert_eq!(person.api.get("/api/v1/me").await.ok(200)["careful_reader"], "tiny");
    let practice = fixtures::started(&person.api).await;
    let analysed = fixtures::answer(&person.api, &practice, 0, GROUP).await;
    let path =
        fixtures::path(&practice, &format!("/answers/{}/reading", text(&analysed["answer_id"])));
    model.respond_with(&reply());
    let before = fixtures::events(&person.api, &practice).await;
    let read = person.api.post(&path, json!({})).await.ok(200);
    let strong = json!({"text": "on time again", "from": 131, "to": 144,
        "why": "You say what came of it."});
    let expected = json!({"model": "tiny", "answered": "partial", "strong": [strong],
        "open": ["I give specific details."], "taken_back": []});
    assert_eq!(read["reading"], expected);
    let (_, request) = model.last();
    assert!(!request.to_string().contains(&person.id), "the model learns no id of ours");
    assert_eq!(request["response_format"]["type"], "json_schema");

    // The review runs once, is stored beside the answer, and changes no events.
    model.stop().await;
    assert_eq!(person.api.post(&path, json!({})).await.ok(200), read);
    assert_eq!(fixtures::events(&person.api, &practice).await, before);
    person.api.post(&fixtures::path(&practice, "/finish"), json!({})).await.ok(200);
    let list = person.api.get(&fixtures::path(&practice, "/readings")).await.ok(200);
    assert_eq!(items(&list), [read]);
    org.admin.api.get(&fixtures::path(&practice, "/readings")).await.refused(404, "not_found");
}

#[tokio::test]
async fn llm_review_is_opt_in_and_its_failures_are_harmless() {
    let model = Model::start().await;
    let org = with(&model, &[]).await;
    let person = org.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    let analysed = fixtures::answer(&person.api, &practice, 0, GROUP).await;
    let path =
        fixtures::path(&practice, &format!("/answers/{}/reading", text(&analysed["answer_id"])));
    let read = person.api.post(&path, json!({})).await.ok(200);
    assert_eq!((&read["reading"], &read["reason"]), (&json!(null), &json!("off")));
    assert_eq!(model.request_count(), 0);

    let org = org_with_llm(&model).await;
    let person = org.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    let analysed = fixtures::answer(&person.api, &practice, 0, GROUP).await;
    let path =
        fixtures::path(&practice, &format!("/answers/{}/reading", text(&analysed["answer_id"])));
    let misquoted = reply().replace("late orders", "early birds");
    let cases = [("I like it.", "unreadable"), ("[]", "unreadable"), (&*misquoted, "misquoted")];
    for (written, reason) in cases {
        model.respond_with(written);
        let read = person.api.post(&path, json!({})).await.ok(200);
        assert_eq!((&read["reading"], &read["reason"]), (&json!(null), &json!(reason)));

        let services = org.admin.api.get("/api/v1/admin/services").await.ok(200);
        let advises = services.to_string().contains("Turn on structured output");
        assert_eq!(advises, reason == "unreadable", "{services}");
    }

    // If the endpoint rejects the schema, the request is retried without one.
    let before = model.request_count();
    model.set_behaviour(Behaviour::Say(400, "", "no response_format here".to_owned()));
    let read = person.api.post(&path, json!({})).await.ok(200);
    assert_eq!((&read["reading"], &read["reason"]), (&json!(null), &json!("status")));
    assert_eq!(model.request_count(), before + 2);
    assert_eq!(model.last().1["response_format"], json!(null));
    let is_logged = async || org.node.stderr().contains("without its JSON schema").then_some(());
    crate::deadline::until("the warning", is_logged).await;

    // If it rejects a length limit, the schema is first sent without those.
    model.set_behaviour(Behaviour::Say(400, "", "json_schema: maxLength is refused".to_owned()));
    person.api.post(&path, json!({})).await.ok(200);
    assert_eq!(model.request_count(), before + 5);
}

#[tokio::test]
async fn score_command_runs_the_llm_review_and_reports_unreviewed_answers() {
    let model = Model::start().await;
    let line = json!({"id": "a", "question": fixtures::QUESTIONS[0], "answer": GROUP}).to_string();
    let score = async || {
        let (url, line) = (model.url.clone(), line.clone());
        let score = move || {
            run(
                greenroom().args(["score", "--model", &url, "--model-name", "tiny"]),
                line.as_bytes(),
            )
        };
        tokio::task::spawn_blocking(score).await.unwrap()
    };
    model.respond_with(&reply());
    let scored: Value = serde_json::from_slice(&score().await.stdout).unwrap();
    assert_eq!((&scored["id"], &scored["answered"]["label"]), (&json!("a"), &json!("partial")));
    assert_eq!(scored["reading"]["strong"][0]["text"], "on time again");
    model.respond_with("no object at all");
    let output = score().await;
    let scored: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(scored["reading"], json!({"reason": "unreadable"}));
    assert!(String::from_utf8_lossy(&output.stderr).contains("did not review a: unreadable"));
}
