//! LLM rephrasing of hints and follow-ups: it is labelled and verified, and never blocks the
//! built-in wording.

use serde_json::{Value, json};

use super::{Behaviour, Model, with};
use crate::api::{items, text};
use crate::deadline::until;
use crate::fixtures;
use crate::org::{Org, Person, shared};

/// An answer in one long sentence that omits the speaker's own part.
const GROUP: &str = "The company had a problem with the returns desk. The team worked on it \
    together, and everyone did their part, and we removed the second scan, and nine colleagues \
    were taught the new order before the summer began, and in the end management was pleased with \
    the team and with the desk.";

/// A practice whose one answer was followed up.
struct Fixture {
    person: Person,
    practice: Value,
    probe: Value,
    answer: Value,
}

impl Fixture {
    async fn begin(org: &Org) -> Fixture {
        let person = org.person("candidate").await;
        let context = json!({"cv_text": "Shift lead at Lighthouse Parcels."});
        person.api.put("/api/v1/me/context", context).await.ok(200);
        let body = json!({"kind": "practice", "questions": [fixtures::QUESTIONS[0]]});
        let practice = person.api.post("/api/v1/interviews", body).await.ok(201);
        let practice =
            person.api.post(&fixtures::path(&practice, "/start"), json!({})).await.ok(200);
        let answer = fixtures::answer(&person.api, &practice, 0, GROUP).await;
        let next = fixtures::path(&practice, "/questions/next");
        let probe = person.api.post(&next, json!({})).await.ok(201);
        assert_eq!(probe["because"]["rule"], "probe.own_part", "{probe}");
        assert_eq!(probe["source"], "local");
        Fixture { person, practice, probe, answer }
    }

    fn probe_path(&self) -> String {
        let id = text(&self.probe["question_id"]);
        fixtures::path(&self.practice, &format!("/questions/{id}/rephrase"))
    }

    fn hints_path(&self) -> String {
        let id = text(&self.answer["answer_id"]);
        fixtures::path(&self.practice, &format!("/answers/{id}/rephrase"))
    }

    async fn rephrase(&self, path: &str) -> Value {
        self.person.api.post(path, json!({})).await.ok(200)
    }
}

async fn org_with_llm(model: &Model) -> Org {
    with(model, &["GREENROOM_CHAT_REPHRASE=true".to_owned()]).await
}

#[tokio::test]
async fn rephrased_follow_up_is_labelled_and_changes_no_stored_data() {
    let model = Model::start().await;
    let org = org_with_llm(&model).await;
    let fixture = Fixture::begin(&org).await;
    let before = fixtures::events(&fixture.person.api, &fixture.practice).await;
    let theirs = "You “removed the second scan” and nine colleagues learnt the new order. What was \
        different afterwards, and who could tell?";
    model.respond_with(&format!("Sure!\n```json\n{}\n```", json!({"texts": [theirs]})));
    let rephrased = fixture.rephrase(&fixture.probe_path()).await;
    let id = &fixture.probe["question_id"];
    assert_eq!(
        rephrased,
        json!({"question_id": id, "text": theirs, "source": "model", "model": "tiny"})
    );
    let (_, request) = model.last();
    let material = text(&request["messages"][1]["content"]);
    for part in [GROUP, fixtures::QUESTIONS[0], &text(&fixture.probe["text"])] {
        assert!(material.contains(part), "{material}");
    }
    for part in
        ["Lighthouse", &fixture.person.id, &fixture.person.email, &fixtures::id(&fixture.practice)]
    {
        assert!(!request.to_string().contains(part), "the model learns {part}");
    }
    assert_eq!(fixtures::events(&fixture.person.api, &fixture.practice).await, before);
    let shown = fixture.person.api.get(&fixtures::path(&fixture.practice, "")).await.ok(200);
    let questions = shown["questions"].as_array().unwrap();
    let kept = questions.iter().find(|question| question["question_id"] == *id).unwrap();
    assert_eq!(kept["text"], fixture.probe["text"], "what is stored and measured is ours");
}

#[tokio::test]
async fn each_rephrased_hint_is_validated_separately() {
    let model = Model::start().await;
    let org = org_with_llm(&model).await;
    let fixture = Fixture::begin(&org).await;
    let hints = fixture.answer["analysis"]["hints"].as_array().unwrap();
    let ours: Vec<String> = hints.iter().map(|hint| text(&hint["text"])).collect();
    assert!(ours.len() >= 2, "{hints:?}");
    let fine = |ours: &String| {
        if ours.contains('?') {
            "What would somebody else at the desk have seen?"
        } else {
            "Tell how the desk worked once the new order was there."
        }
    };
    let mut theirs: Vec<&str> = ours.iter().map(fine).collect();
    let invented = format!("{} It fell by 30 percent.", theirs[1]);
    theirs[1] = &invented;
    model.respond_rephrased(&theirs);
    let rephrased = fixture.rephrase(&fixture.hints_path()).await;
    assert_eq!(rephrased["answer_id"], fixture.answer["answer_id"]);
    let rephrased = rephrased["hints"].as_array().unwrap();
    assert_eq!(rephrased.len(), ours.len());
    for (n, (rephrased, hint)) in rephrased.iter().zip(hints).enumerate() {
        for field in ["code", "from", "to"] {
            assert_eq!(rephrased[field], hint[field], "the place and the advice stay: {rephrased}");
        }
        let (words, source) =
            if n == 1 { (&hint["text"], "local") } else { (&json!(theirs[n]), "model") };
        assert_eq!(
            (&rephrased["text"], &rephrased["source"]),
            (words, &json!(source)),
            "{rephrased}"
        );
    }
    assert_eq!(rephrased[1]["reason"], "number");
}

#[tokio::test]
async fn invalid_rephrasing_falls_back_to_the_built_in_text() {
    let model = Model::start().await;
    let org = org_with_llm(&model).await;
    let fixture = Fixture::begin(&org).await;
    let path = fixture.probe_path();
    let ours = async |reason: &str| {
        let rephrased = fixture.rephrase(&path).await;
        let is = (&rephrased["text"], &rephrased["source"], &rephrased["reason"]);
        assert_eq!(is, (&fixture.probe["text"], &json!("local"), &json!(reason)), "{rephrased}");
        assert!(rephrased.get("model").is_none(), "{rephrased}");
    };
    for (theirs, reason) in [
        ("You said “I moved the second scan”. What came of it?", "quote"),
        ("What came of it? Did it save 40 parcels?", "number"),
        ("What did Mallory say to it?", "name"),
        ("Say what came of it.", "no_question"),
        ("What came of it, and were you nervous?", "judgement"),
        ("What came of it? https://example.org", "markup"),
        ("", "empty"),
    ] {
        model.respond_rephrased(&[theirs]);
        ours(reason).await;
    }
    model.respond_rephrased(&[&"And what came of it then? ".repeat(40)]);
    ours("long").await;
    model.respond_rephrased(&["What came of it?", "And then?"]);
    ours("unreadable").await;
    model.respond_with("What came of it?");
    ours("unreadable").await;
    let say = |status, headers, body: &str| Behaviour::Say(status, headers, body.to_owned());
    for (act, reason) in [
        (Behaviour::Wait, "late"),
        (Behaviour::Flood, "too_large"),
        (say(500, "", "oops"), "status"),
        (say(302, "location: http://127.0.0.1:9/stolen\r\n", ""), "status"),
        (say(200, "", "{\"choices\": ["), "unreadable"),
    ] {
        model.set_behaviour(act);
        ours(reason).await;
        // Succeed in between, so that the circuit breaker stays closed.
        model.respond_rephrased(&["What came of it?"]);
        assert_eq!(fixture.rephrase(&path).await["source"], "model");
    }
}

#[tokio::test]
async fn unreachable_llm_does_not_block_a_practice() {
    let model = Model::start().await;
    let org = org_with_llm(&model).await;
    let fixture = Fixture::begin(&org).await;
    model.stop().await;
    let reasons = async |path: &str, count: usize| {
        let mut reasons = Vec::new();
        for _ in 0..count {
            reasons.push(text(&fixture.rephrase(path).await["reason"]));
        }
        reasons
    };
    assert_eq!(reasons(&fixture.probe_path(), 3).await, ["unreachable"; 3]);
    assert_eq!(reasons(&fixture.probe_path(), 3).await, ["resting"; 3]);
    let hints = fixture.rephrase(&fixture.hints_path()).await;
    for hint in items(&json!({"items": hints["hints"]})) {
        assert_eq!((&hint["source"], &hint["reason"]), (&json!("local"), &json!("resting")));
    }
    let path = fixtures::path(&fixture.practice, "/finish");
    fixture.person.api.post(&path, json!({})).await.ok(200);
}

#[tokio::test]
async fn concurrent_llm_requests_are_limited_per_person() {
    let model = Model::start().await;
    let long = ["GREENROOM_CHAT_REPHRASE=true", "GREENROOM_CHAT_TIMEOUT=25"].map(str::to_owned);
    let org = with(&model, &long).await;
    let (fixture, other) = (Fixture::begin(&org).await, Fixture::begin(&org).await);
    let example = fixture.hints_path().replace("/rephrase", "/model-answer");
    let ask = |of: &Fixture| {
        let example = of.hints_path().replace("/rephrase", "/model-answer");
        let api = of.person.api.clone();
        tokio::spawn(async move { api.post(&example, json!({})).await.status })
    };
    let mut waiting = vec![ask(&fixture), ask(&fixture)];
    until("they all wait", async || (model.request_count() == 2).then_some(())).await;
    let problem = fixture.person.api.post(&example, json!({})).await;
    let problem = problem.refused(503, "chat.unavailable");
    assert!(text(&problem["detail"]).contains("busy"), "{problem}");
    let rephrased = fixture.rephrase(&fixture.probe_path()).await;
    assert_eq!((&rephrased["source"], &rephrased["reason"]), (&json!("local"), &json!("busy")));
    assert_eq!(model.request_count(), 2);
    waiting.push(ask(&other));
    until("somebody else to be heard", async || (model.request_count() == 3).then_some(())).await;
    for task in waiting {
        task.abort();
    }
}

#[tokio::test]
async fn rephrasing_is_opt_in_and_sends_only_follow_ups() {
    let model = Model::start().await;
    let org = with(&model, &[]).await;
    let fixture = Fixture::begin(&org).await;
    let rephrased = fixture.rephrase(&fixture.probe_path()).await;
    let is = (&rephrased["text"], &rephrased["source"], &rephrased["reason"]);
    assert_eq!(is, (&fixture.probe["text"], &json!("local"), &json!("off")));
    let hints = fixture.rephrase(&fixture.hints_path()).await;
    assert_eq!(hints["hints"][0]["source"], "local");
    let first = text(&fixture.practice["questions"][0]["question_id"]);
    let path = fixtures::path(&fixture.practice, &format!("/questions/{first}/rephrase"));
    let rephrased = fixture.rephrase(&path).await;
    assert_eq!(
        (&rephrased["source"], &rephrased["reason"]),
        (&json!("local"), &json!("not_a_follow_up"))
    );
    assert_eq!(model.request_count(), 0);
}

#[tokio::test]
async fn rephrasing_is_refused_in_live_interviews_and_for_other_users() {
    let org = shared().await;
    let fixture = Fixture::begin(org).await;
    for path in [fixture.probe_path(), fixture.hints_path()] {
        org.admin.api.post(&path, json!({})).await.refused(404, "not_found");
    }
    for path in ["/questions/no-id/rephrase", "/answers/no-id/rephrase"] {
        let path = fixtures::path(&fixture.practice, path);
        fixture.person.api.post(&path, json!({})).await.refused(404, "not_found");
    }
    let owner = org.person("interviewer").await;
    let body = json!({"kind": "live", "questions": ["Why here?"]});
    let live = owner.api.post("/api/v1/interviews", body).await.ok(201);
    let question = fixtures::question(&live, 0);
    for path in [format!("/questions/{question}/rephrase"), "/answers/no-id/rephrase".to_owned()] {
        let path = fixtures::path(&live, &path);
        owner.api.post(&path, json!({})).await.refused(403, "access.denied");
    }
}
