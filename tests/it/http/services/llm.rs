//! LLM and transcription servers: Ollama, llama.cpp, vLLM and OpenAI.

use serde_json::{Value, json};

use super::http_mock::{HttpMock, Request, Response};
use super::{Settings, assert_has, doctor, file, path_of, start, test};
use crate::api::text;
use crate::deadline::until;
use crate::fixtures;
use crate::org::Org;

const EXAMPLE: &str = r#"{"text": "I removed a scan.", "quotes": []}"#;

fn settings(server: &HttpMock, timeout: u32) -> Settings {
    let url = format!("{}/v1", server.url);
    let model = "qwen3".to_owned();
    vec![("CHAT_URL", url), ("CHAT_MODEL", model), ("CHAT_TIMEOUT", timeout.to_string())]
}

/// The path that writes an example for a new answer of the admin.
async fn example_path(org: &Org) -> String {
    let practice = fixtures::started(&org.admin.api).await;
    let answer = fixtures::answer(&org.admin.api, &practice, 0, fixtures::ANSWER).await;
    fixtures::path(&practice, &format!("/answers/{}/model-answer", text(&answer["answer_id"])))
}

fn completion(message: Value, finish_reason: &str) -> Response {
    Response::new(200, json!({"choices": [{"message": message, "finish_reason": finish_reason}]}))
}

fn answer(content: &str) -> Response {
    completion(json!({"role": "assistant", "content": content}), "stop")
}

fn error(status: u16, message: &str, param: Option<&str>) -> Response {
    Response::new(status, json!({"error": {"message": message, "param": param}}))
}

fn ollama(request: &Request) -> Response {
    if request.json()["reasoning_effort"] == "none" {
        answer(EXAMPLE)
    } else {
        completion(json!({"content": "", "reasoning": "Okay, the user"}), "length")
    }
}

/// Older releases know three efforts.
fn vllm(request: &Request) -> Response {
    let body = request.json();
    if body["reasoning_effort"] == "none" {
        let message = "[{'loc': ('body', 'reasoning_effort'), 'msg': \"Input should be 'low', \
            'medium' or 'high'\"}]";
        return Response::new(400, json!({"object": "error", "message": message}));
    }
    if body["chat_template_kwargs"]["enable_thinking"] == false {
        answer(EXAMPLE)
    } else {
        completion(json!({"content": null, "reasoning_content": "Okay"}), "length")
    }
}

/// A model that always reasons, with a context of 8,192 tokens and no reasoning parser.
fn deepseek(request: &Request) -> Response {
    match request.json()["max_tokens"].as_u64().unwrap() {
        ..2_000 => completion(json!({"content": "<think>\nOkay, the user"}), "length"),
        8_000.. => error(400, "This model's maximum context length is 8192 tokens.", None),
        _ => answer(&format!("<think>\nMaybe {{\"text\": \"draft\"}}\n</think>\n\n{EXAMPLE}")),
    }
}

fn openai(request: &Request) -> Response {
    let body = request.json();
    let refuse = |message, param| error(400, message, Some(param));
    if body.get("chat_template_kwargs").is_some() {
        refuse("Unknown parameter: 'chat_template_kwargs'.", "chat_template_kwargs")
    } else if body.get("max_tokens").is_some() {
        let message = "Unsupported parameter: 'max_tokens' is not supported with this model. Use \
            'max_completion_tokens' instead.";
        refuse(message, "max_tokens")
    } else if body.get("temperature").is_some() {
        refuse(
            "Unsupported value: 'temperature' does not support 0 with this model.",
            "temperature",
        )
    } else if body["reasoning_effort"] == "none" {
        let message = "Unsupported value: 'reasoning_effort' does not support 'none' with this \
            model. Supported values are: 'low', 'medium', and 'high'.";
        refuse(message, "reasoning_effort")
    } else if body["max_completion_tokens"].as_u64() < Some(2_000) {
        let usage = json!({"completion_tokens_details": {"reasoning_tokens": 700}});
        let choice = json!({"message": {"content": ""}, "finish_reason": "length"});
        Response::new(200, json!({"choices": [choice], "usage": usage}))
    } else {
        answer(EXAMPLE)
    }
}

#[tokio::test]
async fn each_server_type_works_and_its_api_variant_is_cached() {
    let server = HttpMock::start().await;
    let mut org = start(&settings(&server, 25)).await;
    let path = example_path(&org).await;
    type Mock = fn(&Request) -> Response;
    let servers: [(Mock, usize); 4] = [(ollama, 1), (vllm, 2), (deepseek, 3), (openai, 6)];
    for (n, (respond, first_requests)) in servers.into_iter().enumerate() {
        // OpenAI is met with nothing learned.
        if n == 3 {
            org.crash();
        }
        server.respond(respond);
        for requests in [first_requests, 1] {
            let before = server.requests().len();
            let example = org.admin.api.post(&path, json!({})).await.ok(200);
            assert_eq!(example["text"], "I removed a scan.", "server {n}");
            assert_eq!(server.requests().len() - before, requests, "server {n}");
        }
    }
}

#[tokio::test]
async fn a_model_that_cannot_turn_reasoning_off_gets_a_low_effort() {
    let server = HttpMock::start().await;
    let mut org = start(&settings(&server, 25)).await;
    let path = example_path(&org).await;
    let failures: [fn() -> Response; 3] = [
        || answer(""),
        || error(500, "The model's output could not be parsed.", None),
        || error(400, "reasoning_effort must be one of: low, medium, high", None),
    ];

    for fail in failures {
        server.respond(move |request| {
            if request.json()["reasoning_effort"] == "low" { answer(EXAMPLE) } else { fail() }
        });
        for requests in [2, 1] {
            let before = server.requests().len();
            org.admin.api.post(&path, json!({})).await.ok(200);
            assert_eq!(server.requests().len() - before, requests);
        }
        org.crash();
    }

    // One empty reply does not turn reasoning on for a model that works without it.
    let mut replies = [EXAMPLE, "", EXAMPLE].into_iter();
    server.respond(move |request| replies.next().map_or_else(|| ollama(request), answer));
    for _ in 0..3 {
        org.admin.api.post(&path, json!({})).await.ok(200);
    }
}

#[tokio::test]
async fn failures_reach_the_admin_with_the_servers_text_and_the_user_without_it() {
    let (server, key) = (HttpMock::start().await, file("sk-proj-0123456789"));
    let mut settings = settings(&server, 25);
    settings.extend([("CHAT_API_KEY_FILE", path_of(&key)), ("SPEECH_KEY_FILE", path_of(&key))]);
    settings.push(("SPEECH_URL", format!("{}/v1", server.url)));
    let org = start(&settings).await;
    let (admin, path) = (&org.admin.api, example_path(&org).await);
    let refused = async || admin.post(&path, json!({})).await.refused(503, "chat.unavailable");

    server.respond(|_| error(401, "Incorrect API key provided: sk-proj-0123456789.", None));
    assert!(!refused().await.to_string().contains("Incorrect"));
    let echoed = "Incorrect API key provided: [hidden].";
    let (status, what) = doctor(&org.node, &settings, "802").await;
    assert_eq!((status.as_str(), what.matches(echoed).count()), ("fail", 2), "{what}");
    assert_has(test(admin, json!({"kind": "transcription"})).await, &[echoed, "speech.key_file"]);
    let listed = admin.get("/api/v1/admin/services").await.ok(200).to_string();
    assert_eq!(listed.matches(echoed).count(), 2, "{listed}");
    assert!(org.node.stderr().contains(echoed) && !org.node.stderr().contains("sk-proj"));

    // llama.cpp while it loads, then a rate limit that ends at once.
    for kind in ["llm", "transcription"] {
        let mut queue =
            vec![Response::new(429, "").retry_after(0), error(503, "Loading model", None)];
        let both = json!({"text": "", "choices": [{"message": {"content": "OK"}}]});
        server.respond(move |_| queue.pop().unwrap_or_else(|| Response::new(200, &both)));
        assert_eq!(test(admin, json!({"kind": kind})).await["ok"], true, "{kind}");
    }
    assert!(!admin.get("/api/v1/admin/services").await.text().contains("what"));
    let (status, what) = doctor(&org.node, &settings, "802").await;
    assert_eq!(status, "ok", "{what}");
    assert_has(what, &["coaching was not tested"]);

    for (content, finish_reason, words) in [
        (r#"{"text": "I removed a"#, "length", "cut off"),
        ("<think>Okay, the user", "length", "empty"),
        (" \n", "stop", "empty"),
        (r#"{"text": "I said "no"."}"#, "stop", "not valid JSON"),
    ] {
        server.respond(|_| answer(EXAMPLE));
        admin.post(&path, json!({})).await.ok(200);
        server.respond(move |_| completion(json!({"content": content}), finish_reason));
        assert_has(refused().await, &[words]);
    }

    server.respond(|_| error(429, "Rate limit reached", None).retry_after(50));
    let before = server.requests().len();
    for _ in 0..2 {
        assert_has(refused().await, &["status 429", "try again in"]);
    }
    assert_eq!(server.requests().len(), before + 1, "nothing is sent during the pause");
}

#[tokio::test]
async fn a_model_that_loads_for_longer_than_the_timeout_is_not_aborted() {
    let server = HttpMock::start().await;
    server.respond(ollama);
    server.is_blocked.send_replace(true);
    let org = start(&settings(&server, 1)).await;
    let (admin, path) = (&org.admin.api, example_path(&org).await);
    for words in ["may still be loading", "may still be loading", "may still be loading", "paused"]
    {
        assert_has(admin.post(&path, json!({})).await.refused(503, "chat.unavailable"), &[words]);
    }
    server.is_blocked.send_replace(false);
    let has_loaded = || org.node.stderr().contains("responded after a slow start");
    until("the load", async || has_loaded().then_some(())).await;
    assert!(!admin.post(&path, json!({})).await.text().contains("paused"));
}
