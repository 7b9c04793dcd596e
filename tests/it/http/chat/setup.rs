//! An admin sets the LLM up in the browser.

use serde_json::{Value, json};

use super::{Behaviour, Model, practised, with};
use crate::api::text;
use crate::org::Org;

const LLM: &str = "/api/v1/admin/llm";
const TEST: &str = "/api/v1/admin/llm/test";

fn settings(url: &str, key: Option<&str>) -> Value {
    json!({"url": url, "model": "tiny", "api_key": key, "send_job": true})
}

#[tokio::test]
async fn a_stored_llm_works_at_once_and_its_key_goes_only_to_its_address() {
    let (model, other) = (Model::start().await, Model::start().await);
    let mut org = Org::start().await;
    let (admin, keyed) = (org.admin.api.clone(), settings(&model.url, Some("open-sesame")));
    let manager = org.person("manager").await.api;
    manager.put(LLM, keyed.clone()).await.refused(403, "access.denied");
    manager.post(TEST, keyed.clone()).await.refused(403, "access.denied");

    model.set_behaviour(Behaviour::Say(401, "", "{}".to_owned()));
    assert_eq!(admin.post(TEST, keyed.clone()).await.ok(200)["fix"], "Check the API key.");
    model.respond_with("OK");
    assert_eq!(admin.post(TEST, keyed.clone()).await.ok(200)["ok"], false, "that is no coaching");
    let praise =
        json!({"answer_quote": "removed the second scan", "text": "You name what you changed."});
    model.respond_with(&json!({"checklist": [{}, {}, {}, {}], "praise": praise}).to_string());
    assert_eq!(admin.post(TEST, keyed.clone()).await.ok(200)["ok"], true);
    assert_eq!(admin.get(LLM).await.ok(200)["stored"], Value::Null, "a test saves nothing");

    let saved = admin.put(LLM, keyed).await.ok(200);
    let me = manager.get("/api/v1/me").await.ok(200);
    assert_eq!((&me["careful_reader"], &me["llm_reads_job"]), (&json!("tiny"), &json!(true)));
    let audit = admin.get("/api/v1/admin/audit").await.text();
    assert!(audit.contains("llm.server_with_cv"), "{audit}");
    assert!(!format!("{saved}{audit}{}", org.node.stderr()).contains("open-sesame"));

    for (body, field) in [
        (settings(&other.url, None), "api_key"),
        (settings(&model.url, Some("two words")), "api_key"),
        (settings("models:80", Some("")), "url"),
        (settings(&format!("{}?key=1", model.url), Some("")), "url"),
    ] {
        assert_eq!(admin.post(TEST, body).await.wrong_fields("input.invalid"), [field]);
    }
    assert_eq!(other.request_count(), 0);

    admin.put(LLM, settings(&format!("{}/", model.url), None)).await.ok(200);
    org.crash();
    model.respond_with("OK");
    let (person, example) = practised(&org).await;
    person.api.post(&example, json!({})).await.ok(200);
    assert!(model.last().0.contains("Bearer open-sesame"));

    org.admin.api.delete(LLM).await.ok(204);
    person.api.post(&example, json!({})).await.refused(503, "chat.unavailable");
}

#[tokio::test]
async fn the_settings_file_wins_and_sends_no_cv_unless_it_says_so() {
    let model = Model::start().await;
    let org = with(&model, &["GREENROOM_CHAT_READ=true".to_owned()]).await;
    let shown = org.admin.api.get(LLM).await.ok(200);
    let expected =
        json!({"set_by_operator": true, "sends_answers": true, "sends_job": false, "stored": null});
    assert_eq!(shown, expected);

    let refused = org.admin.api.put(LLM, settings(&model.url, None)).await;
    assert!(text(&refused.refused(409, "conflict.state")["detail"]).contains("chat.url"));
}
