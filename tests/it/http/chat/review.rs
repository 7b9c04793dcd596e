//! LLM review: quotes are verified, the review is stored, it can withdraw hints, and no score
//! changes.

use serde_json::{Value, json};

use super::{Behaviour, Model, with};
use crate::api::{items, text};
use crate::fixtures;
use crate::node::{greenroom, run};
use crate::org::Org;

/// An answer in which the engine misses the speaker's own part.
const GROUP: &str = "The company had a problem with late orders. The team worked on it together \
    and everyone did their part. In the end the orders were on time again and management was \
    pleased with the team.";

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
    let hints = analysed["analysis"]["hints"].to_string();
    assert!(hints.contains("ownership.own_part"), "{hints}");
    let path =
        fixtures::path(&practice, &format!("/answers/{}/reading", text(&analysed["answer_id"])));
    let written = json!({
        "parts": [{"asked": "what happened", "said": "a problem with late orders", "told": true},
                  {"asked": "what you did yourself", "said": "", "told": false}],
        "strong": [{"quote": "on time again", "why": "It says what came of it."},
                   {"quote": "saved a million", "why": "A figure."}],
        "wrong_hints": [{"code": "ownership.own_part", "quote": "everyone did their part"},
                        {"code": "structure.result", "quote": "never said"}],
    });
    model.respond_with(&written.to_string());
    let before = fixtures::events(&person.api, &practice).await;
    let read = person.api.post(&path, json!({})).await.ok(200);
    let reading = &read["reading"];
    assert_eq!((&reading["model"], &reading["answered"]), (&json!("tiny"), &json!("partial")));
    assert_eq!(reading["open"], json!(["what you did yourself"]));
    assert_eq!(reading["strong"].as_array().unwrap().len(), 1, "a quote that stands nowhere goes");
    assert_eq!(reading["taken_back"], json!(["ownership.own_part"]));
    let (_, request) = model.last();
    assert!(!request.to_string().contains(&person.id), "the model learns no id of ours");
    assert_eq!(request["response_format"]["type"], "json_schema");
    let order = "parts asked said told strong quote why wrong_hints code quote";
    assert_eq!(model.schema_properties(), order);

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
    let hint = r#"[{"code": "structure.result", "text": "What came of it?"}]"#;
    let cases = [("I like this answer.", "unreadable"), ("[]", "empty"), (hint, "empty")];
    for (written, reason) in cases {
        model.respond_with(written);
        let read = person.api.post(&path, json!({})).await.ok(200);
        assert_eq!((&read["reading"], &read["reason"]), (&json!(null), &json!(reason)));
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
    let wrong = json!([{"code": "ownership.own_part", "quote": "everyone did their part"}]);
    let parts = json!([{"asked": "what happened", "said": "late orders", "told": true},
        {"asked": "your own part", "said": "", "told": false}]);
    model.respond_with(&json!({"parts": parts, "wrong_hints": wrong}).to_string());
    let scored: Value = serde_json::from_slice(&score().await.stdout).unwrap();
    assert_eq!((&scored["id"], &scored["answered"]["label"]), (&json!("a"), &json!("partial")));
    assert!(!scored["hints"].to_string().contains("ownership.own_part"), "{scored}");
    model.respond_with("no object at all");
    let output = score().await;
    let scored: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(scored["reading"], json!({"reason": "unreadable"}));
    assert!(String::from_utf8_lossy(&output.stderr).contains("did not review a: unreadable"));
}
