//! The candidate's side: the guide, adjustments, the stored transcript, disputes, demographics, and
//! the erasure of all of it on request.

use hyper::Method;
use serde_json::{Value, json};

use super::leaks::{PathIds, unpacked};
use super::{COMPETENCIES, add_member, at, card, kit, position, publish, schedule, submit};
use crate::api::{items, text};
use crate::deadline::until;
use crate::fixtures;
use crate::http::routes::{NOWHERE, routes};
use crate::org::{Org, Person, shared};
use crate::privacy::files_with;
use crate::socket::Socket;

/// An interview that a manager scheduled and the host conducts.
struct Meeting {
    manager: Person,
    host: Person,
    guest: Person,
    opening: Value,
    live: Value,
}

async fn meet(org: &Org) -> Meeting {
    let (manager, host) = (org.person("manager").await, org.person("interviewer").await);
    let guest = org.person("candidate").await;
    let kit = publish(&host.api, kit(&COMPETENCIES)).await;
    let opening = position(&manager, Some(&kit), &[&host]).await;
    let live = schedule(&manager, &opening, &guest).await;
    Meeting { manager, host, guest, opening, live }
}

impl Meeting {
    fn path(&self, rest: &str) -> String {
        fixtures::path(&self.live, rest)
    }

    /// Starts the interview, asks the question and answers it.
    async fn talk(&self, question: &str, answer: &str) {
        self.host.api.post(&self.path("/start"), json!({})).await.ok(200);
        let asked = json!({"text": question});
        let asked = self.host.api.post(&self.path("/questions"), asked).await.ok(201);
        let answer = json!({"question_id": asked["question_id"], "text": answer});
        self.guest.api.post(&self.path("/answers"), answer).await.ok(201);
    }

    /// Disputes a passage in the guest's first stored words.
    async fn contest(&self, passage: &str, text: &str) -> Value {
        let kept = items(&self.guest.api.get(&self.path("/kept")).await.ok(200));
        let body = json!({"seq": kept[0]["seq"], "passage": passage, "text": text});
        let call = self.guest.api.call(Method::POST, &self.path("/contests"));
        call.key("contest").json(&body).send().await.ok(201)
    }
}

#[tokio::test]
async fn candidates_read_the_guide_and_request_adjustments() {
    let org = shared().await;
    let meeting = meet(org).await;
    let Meeting { host, guest, live, .. } = &meeting;
    let guide = guest.api.get(&meeting.path("/guide")).await.ok(200);
    let nothing = json!({"more_time": 0, "text_only": false, "no_delivery": false, "note": ""});
    for (field, expected) in [
        ("organisation", &json!("Lighthouse")),
        ("title", &json!("Night baker")),
        ("starts_at", &live["scheduled_at"]),
        ("minutes", &json!(45)),
        ("time_zone", &json!("Europe/Berlin")),
        ("asks_demographics", &json!(true)),
        ("adjustments", &nothing),
    ] {
        assert_eq!(&guide[field], expected, "{field}");
    }
    assert_eq!(guide["people"].as_array().map(Vec::len), Some(2));
    assert!(!guide.to_string().contains(&text(&meeting.opening["id"])), "{guide}");

    let path = meeting.path("/adjustments");
    let needs = json!({"more_time": 50, "text_only": true, "no_delivery": true, "note": "A lift"});
    let changed = guest.api.put(&path, needs.clone()).await.ok(200);
    assert_eq!(changed["adjustments"], needs);
    let seen = host.api.get(&meeting.path("/guide")).await.ok(200);
    assert_eq!((&seen["adjustments"], &seen["asks_demographics"]), (&needs, &json!(false)));
    let odd = guest.api.put(&path, json!({"more_time": 30})).await;
    assert_eq!(odd.wrong_fields("input.invalid"), ["more_time"]);
    host.api.put(&path, needs).await.refused(403, "access.denied");
    let other = org.person("interviewer").await;
    other.api.get(&meeting.path("/guide")).await.refused(404, "not_found");
}

#[tokio::test]
async fn opting_out_of_delivery_metrics_removes_them_from_analyses() {
    let meeting = meet(shared().await).await;
    meeting.talk("Why nights?", fixtures::ANSWER).await;
    submit(&meeting.host, &meeting.live, card(&COMPETENCIES, 4)).await;
    for no_delivery in [true, false] {
        let needs = json!({"no_delivery": no_delivery});
        meeting.guest.api.put(&meeting.path("/adjustments"), needs).await.ok(200);
        let analyses = meeting.host.api.get(&meeting.path("/analyses")).await.ok(200);
        let signals = &analyses["items"][0]["signals"];
        assert!(signals["structure"].is_object(), "{analyses}");
        for name in ["filler_rate", "words_per_minute", "pause_share"] {
            assert_eq!(signals.get(name).is_none(), no_delivery, "{name}");
        }
    }
}

#[tokio::test]
async fn candidates_read_their_stored_transcript_and_dispute_errors() {
    let meeting = meet(shared().await).await;
    let Meeting { manager, host, guest, opening, live } = &meeting;
    meeting.talk("Why nights?", "I saved 50 loaves a night.").await;
    let mut guest_socket = Socket::join(&guest.api, live, None).await;
    guest_socket.act(json!({"type": "say", "id": "s", "text": "And I like rye."})).await;
    let mut host_socket = Socket::join(&host.api, live, None).await;
    let others =
        host_socket.act(json!({"type": "say", "id": "s", "text": "We begin at two."})).await;
    let kept = items(&guest.api.get(&meeting.path("/kept")).await.ok(200));
    let words: Value = kept.iter().map(|one| json!([one["question"], one["text"]])).collect();
    let expected =
        json!([["Why nights?", "I saved 50 loaves a night."], [null, "And I like rye."]]);
    assert_eq!(words, expected);

    let dispute = meeting.contest("50 loaves", "It was 15").await;
    assert_eq!(meeting.contest("50 loaves", "It was 15").await, dispute, "once under its key");
    let path = meeting.path("/contests");
    for (seq, passage) in [(&kept[0]["seq"], "60 loaves"), (&others["seq"], "at two")] {
        let body = json!({"seq": seq, "passage": passage, "text": "T"});
        let reply = guest.api.post(&path, body).await;
        assert_eq!(reply.wrong_fields("input.invalid"), ["passage"]);
    }
    let own = guest.api.get(&meeting.path("/kept")).await.ok(200);
    assert_eq!(own["contests"], json!([dispute]));
    assert_eq!(items(&host.api.get(&path).await.ok(200)), [dispute]);
    guest.api.get(&path).await.refused(403, "access.denied");
    let seen = manager.api.get(&at(opening, "")).await.ok(200);
    assert_eq!(seen["people"][0]["interviews"][0]["contested"], 1);
}

#[tokio::test]
async fn demographic_answers_are_hidden_from_everyone_else() {
    let org = Org::start().await;
    let meeting = meet(&org).await;
    let Meeting { manager, host, guest, opening, live } = &meeting;
    let path = meeting.path("/demographics");
    let form = guest.api.get(&path).await.ok(200);
    let empty = json!({"sex": null, "ethnicity": null});
    assert_eq!((&form["asked"], &form["answers"]), (&json!(true), &empty));
    let answers = json!({"sex": "other", "ethnicity": "pacific_islander"});
    assert_eq!(guest.api.put(&path, answers.clone()).await.ok(200)["answers"], answers);
    guest.api.put(&path, json!({"sex": "tall"})).await.refused(400, "input.invalid");

    let ids = PathIds {
        interview: fixtures::id(live),
        position: text(&opening["id"]),
        kit: text(&live["kit_id"]),
        person: guest.id.clone(),
        calendar: NOWHERE.to_owned(),
    };
    let all = routes(&org.node.api().get("/api/openapi.json").await.ok(200));
    for (person, is_own) in [(guest, true), (host, false), (manager, false), (&org.admin, false)] {
        let reply = person.api.get(&path).await;
        assert_eq!(reply.status == 200, is_own, "{}", reply.text());
        let mut found = ids.read_all(&all, &person.api).await;
        let reveals = |response_body: &str| {
            response_body.contains("pacific_islander") || response_body.contains("PacificIsl")
        };
        // Exclude the OpenAPI document, which lists every possible answer.
        found.retain(|(route, response_body)| {
            route.starts_with("/api/v1/") && reveals(response_body)
        });
        assert_eq!(!found.is_empty(), is_own, "{found:#?}");
    }
    // Demographics are not stored unless a position asks for them.
    let elsewhere = host.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    add_member(host, &elsewhere, guest, "candidate").await;
    let path = fixtures::path(&elsewhere, "/demographics");
    let form = guest.api.get(&path).await.ok(200);
    assert_eq!((&form["asked"], &form["answers"]), (&json!(false), &empty));
    guest.api.put(&path, answers).await.refused(409, "conflict.state");
}

#[tokio::test]
async fn personal_export_contains_all_candidate_input() {
    // Use a separate node: concurrent exports are limited, and other tests use the shared one.
    let org = Org::start().await;
    let meeting = meet(&org).await;
    let guest = &meeting.guest;
    meeting.talk("Why nights?", "vimanswer").await;
    meeting.contest("vimanswer", "vimcontest").await;
    guest.api.put(&meeting.path("/adjustments"), json!({"note": "vimneed"})).await.ok(200);
    let answers = json!({"ethnicity": "pacific_islander"});
    guest.api.put(&meeting.path("/demographics"), answers).await.ok(200);
    let file: String = unpacked(&guest.api.get("/api/v1/me/export").await).into_values().collect();
    for word in ["vimanswer", "vimcontest", "vimneed", "pacific_islander"] {
        assert!(file.contains(word), "{word} is missing");
    }
}

/// A unique marker word.
fn mark(field: &str) -> String {
    format!("Quxolguest{field}zyn")
}

/// Puts a marker in every place that can hold data from or about a candidate.
async fn leave_marks(meeting: &Meeting) -> Vec<String> {
    let Meeting { manager, host, guest, live, .. } = meeting;
    let needs = json!({"note": mark("need")});
    guest.api.put(&meeting.path("/adjustments"), needs).await.ok(200);
    meeting.talk(&mark("question"), &mark("answer")).await;
    meeting.contest(&mark("answer"), &mark("contest")).await;
    let mut socket = Socket::join(&host.api, live, None).await;
    socket.act(json!({"type": "note", "id": "n", "text": mark("note")})).await;
    let early_reveal = json!({"reason": mark("look")});
    manager.api.post(&meeting.path("/scorecards/open"), early_reveal).await.ok(200);
    let mut whole = card(&COMPETENCIES, 4);
    whole["ratings"][0]["evidence"] = json!(mark("evidence"));
    whole["summary"] = json!(mark("summary"));
    whole["private_note"] = json!(mark("private"));
    submit(host, live, whole).await;
    let later = json!({"reason": mark("amended"), "summary": mark("later")});
    host.api.post(&meeting.path("/scorecards/me/amendments"), later).await.ok(200);
    let decision = json!({"outcome": "offer", "reason": mark("decision")});
    manager.api.post(&meeting.path("/decision"), decision).await.ok(200);
    let fields = [
        "need", "question", "answer", "contest", "note", "look", "evidence", "summary", "private",
        "amended", "later", "decision",
    ];
    fields.map(mark).into_iter().chain([guest.email.clone()]).collect()
}

#[tokio::test]
async fn erasing_a_candidate_removes_all_their_data() {
    let org = Org::start().await;
    let meeting = meet(&org).await;
    let marks = leave_marks(&meeting).await;
    let held = files_with(&org.node.data_dir(), &marks);
    for mark in &marks {
        assert!(held.iter().any(|line| line.starts_with(mark)), "{mark} is in no file");
    }
    meeting.guest.api.delete("/api/v1/me").await.ok(200);
    meeting.host.api.get(&meeting.path("")).await.refused(404, "not_found");
    let opening = meeting.manager.api.get(&at(&meeting.opening, "")).await.ok(200);
    assert_eq!((&opening["people"], &opening["candidates"]), (&json!([]), &json!(0)));
    until("what was written about them to be in no file", async || {
        files_with(&org.node.data_dir(), &marks).is_empty().then_some(())
    })
    .await;
}
