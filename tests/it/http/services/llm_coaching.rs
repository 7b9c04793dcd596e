//! The test of an LLM coaches an answer, and one answer's error is not taken for the server's.

use serde_json::{Value, json};

use super::http_mock::{HttpMock, Request, Response};
use super::{assert_has, start};
use crate::api::{Api, text};
use crate::deadline::until;
use crate::fixtures;
use crate::org::shared;

const PRAISE: &str = "You name what you changed.";
const STEP: &str = "What did you learn from it?";

/// Coaching for four key points, with this for each quote that it does not use.
fn coaching(unused: &Value) -> String {
    let open = json!({"answer_quote": unused, "shown": false});
    json!({
        "checklist": [{"answer_quote": "lost two parcels in ten", "shown": true}, open, open, open],
        "praise": {"answer_quote": "removed the second scan", "text": PRAISE},
        "step": {"item": "4", "cv_quote": unused, "answer_quote": unused, "text": STEP},
    })
    .to_string()
}

fn completion(message: Value, finish_reason: &str) -> Response {
    Response::new(200, json!({"choices": [{"message": message, "finish_reason": finish_reason}]}))
}

/// Ollama, llama.cpp and vLLM keep to the schema.
fn constrained(_: &Request) -> Response {
    completion(json!({"content": coaching(&json!(""))}), "stop")
}

fn unconstrained(_: &Request) -> Response {
    completion(json!({"content": format!("```json\n{}\n```", coaching(&Value::Null))}), "stop")
}

fn lm_studio(_: &Request) -> Response {
    completion(json!({"content": "", "reasoning_content": coaching(&json!(""))}), "stop")
}

/// The v1 API, with a model that does not reason.
fn azure(request: &Request) -> Response {
    let body = request.json();
    let unknown = ["chat_template_kwargs", "reasoning_effort"];
    match unknown.into_iter().find(|name| body.get(name).is_some()) {
        _ if request.path != "/openai/v1/chat/completions" => Response::new(404, ""),
        Some(name) => {
            let message = format!("Unrecognized request argument supplied: {name}");
            Response::new(400, json!({"error": {"message": message, "param": null}}))
        }
        None => constrained(request),
    }
}

fn filtered() -> Response {
    let message = "The response was filtered due to the prompt triggering a content policy.";
    Response::new(400, json!({"error": {"message": message, "code": "content_filter"}}))
}

#[tokio::test]
async fn the_test_shows_the_feedback_of_each_server_and_fails_without_any() {
    let (server, admin) = (HttpMock::start().await, &shared().await.admin.api);
    let test = async |path: &str| {
        let url = format!("{}{path}", server.url);
        let body = json!({"url": url, "model": "tiny", "api_key": "sesame", "send_job": true});
        admin.post("/api/v1/admin/llm/test", body).await
    };

    type Mock = fn(&Request) -> Response;
    let servers: [(Mock, &str); 4] =
        [(constrained, "/v1"), (unconstrained, "/v1"), (lm_studio, "/v1"), (azure, "/openai/v1")];
    for (respond, path) in servers {
        server.respond(respond);
        let result = test(path).await.ok(200);
        let feedback = &result["feedback"];
        assert_eq!(
            json!([feedback["praise"], feedback["step"]]),
            json!([PRAISE, STEP]),
            "{result}"
        );
        assert!(feedback["duration_ms"].is_u64());
    }
    let sent = server.requests()[0].json();
    assert_eq!(sent["response_format"]["type"], "json_schema");
    assert!(text(&sent["messages"][1]["content"]).split(' ').count() > 240);

    server.respond(|_| completion(json!({"content": "OK"}), "stop"));
    assert_has(test("/v1").await.ok(200), &["structured output"]);
    let invented = coaching(&json!("")).replace("lost two parcels in ten", "won a prize");
    server.respond(move |_| completion(json!({"content": invented}), "stop"));
    assert_has(test("/v1").await.ok(200), &["did not keep to that answer"]);

    let versioned = test("/openai/deployments/tiny/chat/completions?api-version=2024-10-21").await;
    assert_has(versioned.refused(400, "input.invalid"), &["azure.com/openai/v1"]);
}

/// Answers a question with four key points, and returns how that was checked.
async fn method(api: &Api) -> String {
    let body = json!({"kind": "practice", "kit_id": "backend-engineer"});
    let practice = api.post("/api/v1/interviews", body).await.ok(201);
    let practice = api.post(&fixtures::path(&practice, "/start"), json!({})).await.ok(200);
    let answer = text(&fixtures::answer(api, &practice, 0, fixtures::ANSWER).await["answer_id"]);
    let path = fixtures::path(&practice, &format!("/answers/{answer}/content"));
    let done = async || Some(api.get(&path).await.ok(200)).filter(|one| one["pending"] == false);
    text(&until("the check", done).await["method"])
}

#[tokio::test]
async fn one_answers_error_pauses_nothing_changes_no_parameter_and_is_counted() {
    let server = HttpMock::start().await;
    let settings = vec![
        ("CHAT_URL", format!("{}/v1", server.url)),
        ("CHAT_MODEL", "tiny".to_owned()),
        ("CHAT_READ", "true".to_owned()),
        // A request may take four seconds, so the wait below does not fit into one.
        ("CHAT_TIMEOUT", "1".to_owned()),
    ];
    let org = start(&settings).await;
    let admin = &org.admin.api;

    let failures: [fn() -> Response; 4] = [
        || Response::new(400, json!({"error": {"message": "Something is wrong."}})),
        filtered,
        filtered,
        || completion(json!({"content": "You name"}), "content_filter"),
    ];
    for (n, fail) in failures.into_iter().enumerate() {
        server.respond(move |_| fail());
        assert_eq!(method(admin).await, "none");
        assert_eq!(server.requests().len(), n + 1, "it is sent once");
    }
    let listed = async || admin.get("/api/v1/admin/services").await.ok(200)["services"][0].take();
    assert_eq!(listed().await["failure"], Value::Null, "a filter at work is no failure");

    let mut limit = Some(Response::new(429, "").retry_after(4));
    server.respond(move |request| limit.take().unwrap_or_else(|| constrained(request)));
    assert_eq!(method(admin).await, "llm");
    assert_eq!(server.requests().last().unwrap().json()["reasoning_effort"], "none");

    let counts = json!({"answers": 5, "not_coached": {"filtered": 3, "status": 1}});
    assert_eq!(listed().await["coaching"], counts);
}

#[tokio::test]
async fn an_answer_from_before_the_llm_is_sent_only_at_its_authors_request() {
    let (server, org) = (HttpMock::start().await, start(&Vec::new()).await);
    server.respond(constrained);
    let api = org.person("candidate").await.api;
    let body = json!({"kind": "practice", "kit_id": "backend-engineer"});
    let practice = api.post("/api/v1/interviews", body).await.ok(201);
    let practice = api.post(&fixtures::path(&practice, "/start"), json!({})).await.ok(200);
    fixtures::answer(&api, &practice, 0, &format!("{} It was in Quxol.", fixtures::ANSWER)).await;
    let is_sent = || server.requests().iter().any(|it| it.json().to_string().contains("Quxol"));

    let settings = json!({"url": format!("{}/v1", server.url), "model": "tiny", "send_job": false});
    org.admin.api.put("/api/v1/admin/llm", settings).await.ok(200);
    // The oldest answer in the queue goes first.
    assert_eq!(method(&api).await, "llm");
    assert!(!is_sent());

    api.post(&fixtures::path(&practice, "/check"), json!({})).await.ok(202);
    until("the requested check", async || is_sent().then_some(())).await;
}
