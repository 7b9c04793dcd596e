//! Idempotency keys: a request is executed once, and repeats get its first result.

use std::collections::BTreeSet;

use futures_util::future::join_all;
use hyper::Method;
use serde_json::{Value, json};

use crate::api::{Api, Reply, items, text};
use crate::deadline::until;
use crate::fixtures;
use crate::org::{Org, PASSWORD, fresh_email, shared};
use crate::socket::{PLAIN, Socket};

const INTERVIEWS: &str = "/api/v1/interviews";

async fn keyed(api: &Api, path: &str, key: &str, body: &Value) -> Reply {
    api.call(Method::POST, path).json(body).key(key).send().await
}

async fn count(api: &Api) -> usize {
    items(&api.get("/api/v1/interviews?limit=200").await.ok(200)).len()
}

#[tokio::test]
async fn same_key_replays_the_result_and_rejects_a_different_request() {
    let person = shared().await.person("candidate").await;
    let body = json!({"kind": "practice", "title": "One"});
    let first = keyed(&person.api, INTERVIEWS, "k1", &body).await;
    assert!(!first.is_replayed());
    let again = keyed(&person.api, INTERVIEWS, "k1", &body).await;
    assert!(again.is_replayed());
    assert_eq!(again.ok(201)["id"], first.ok(201)["id"]);

    let other = json!({"kind": "practice", "title": "Two"});
    let reply = keyed(&person.api, INTERVIEWS, "k1", &other).await;
    reply.refused(422, "idempotency.mismatch");
    let start = fixtures::path(&first.json(), "/start");
    let reply = keyed(&person.api, &start, "k1", &json!({})).await;
    reply.refused(422, "idempotency.mismatch");
    assert_eq!(count(&person.api).await, 1);

    let started = keyed(&person.api, &start, "k2", &json!({})).await.ok(200);
    assert_eq!(started["state"], "live");
    assert!(keyed(&person.api, &start, "k2", &json!({})).await.is_replayed());
    keyed(&person.api, &start, "k3", &json!({})).await.refused(409, "conflict.state");
}

#[tokio::test]
async fn a_repeated_delete_succeeds_although_its_record_is_gone() {
    let person = shared().await.person("candidate").await;
    let create = async |name: &str| {
        let token = person.api.post("/api/v1/me/tokens", json!({"name": name})).await.ok(201);
        format!("/api/v1/me/tokens/{}", text(&token["id"]))
    };
    let (one, other) = (create("One").await, create("Other").await);
    let delete = |path: &str, key: &str| person.api.call(Method::DELETE, path).key(key).send();

    assert_eq!(delete(&one, "first").await.status, 204);
    let again = delete(&one, "first").await;
    assert_eq!((again.status, again.is_replayed()), (204, true));
    delete(&one, "second").await.refused(404, "not_found");

    assert_eq!(delete(&other, "third").await.status, 204);
    let reused = delete(&other, "first").await.refused(404, "not_found");
    assert_eq!(reused["applied"], Value::Null, "that key deleted something else");
}

#[tokio::test]
async fn a_refused_repeat_says_that_the_first_request_was_applied() {
    let person = shared().await.person("candidate").await;
    let practice = fixtures::reported(&person.api).await;
    let (share, body) = (fixtures::path(&practice, "/shares"), json!({"expires_in": 600}));
    keyed(&person.api, &share, "share", &body).await.ok(201);
    assert_eq!(person.api.delete(&fixtures::path(&practice, "")).await.status, 204);

    let again = keyed(&person.api, &share, "share", &body).await.refused(404, "not_found");
    assert_eq!(again["applied"], true);
    let new = keyed(&person.api, &share, "new", &body).await.refused(404, "not_found");
    assert_eq!(new["applied"], Value::Null);
}

#[tokio::test]
async fn a_key_has_1_to_128_characters() {
    let person = shared().await.person("candidate").await;
    let body = json!({"kind": "practice"});
    for bad in ["", &"k".repeat(129)] {
        let reply = keyed(&person.api, INTERVIEWS, bad, &body).await;
        assert_eq!(reply.wrong_fields("input.invalid"), ["Idempotency-Key"]);
    }
    keyed(&person.api, INTERVIEWS, &"k".repeat(128), &body).await.ok(201);
    assert_eq!(count(&person.api).await, 1);
}

#[tokio::test]
async fn a_refused_request_leaves_its_key_free() {
    let person = shared().await.person("candidate").await;
    let live = json!({"kind": "live"});
    let bad = json!({"kind": "practice", "mode": "none"});
    keyed(&person.api, INTERVIEWS, "free", &bad).await.refused(400, "input.invalid");
    keyed(&person.api, INTERVIEWS, "free", &live).await.refused(403, "access.denied");
    let good = json!({"kind": "practice"});
    let created = keyed(&person.api, INTERVIEWS, "free", &good).await;
    assert!(!created.is_replayed());
    let path = fixtures::path(&created.ok(201), "/finish");
    // Too early now but valid later, so the refusal must not be stored under the key.
    keyed(&person.api, &path, "finish", &json!({})).await.refused(409, "conflict.state");
    person.api.post(&fixtures::path(&created.json(), "/start"), json!({})).await.ok(200);
    assert_eq!(keyed(&person.api, &path, "finish", &json!({})).await.ok(200)["state"], "finished");
}

#[tokio::test]
async fn idempotency_keys_are_scoped_per_person() {
    let org = shared().await;
    let (one, two) = (org.person("candidate").await, org.person("candidate").await);
    let body = json!({"kind": "practice"});
    let mine = keyed(&one.api, INTERVIEWS, "same", &body).await.ok(201);
    let yours = keyed(&two.api, INTERVIEWS, "same", &body).await;
    assert!(!yours.is_replayed());
    assert_ne!(yours.ok(201)["id"], mine["id"]);
}

#[tokio::test]
async fn twenty_concurrent_requests_with_one_key_create_one_resource() {
    let person = shared().await.person("candidate").await;
    let body = json!({"kind": "practice", "questions": fixtures::QUESTIONS});
    let all = (0..20).map(|_| keyed(&person.api, INTERVIEWS, "race", &body));
    let (mut ids, mut first) = (BTreeSet::new(), 0);
    for reply in join_all(all).await {
        if reply.status == 409 {
            let problem = reply.refused(409, "idempotency.in_flight");
            assert!(problem["retry_after_ms"].as_u64() > Some(0), "{problem}");
            assert!(!reply.header("retry-after").is_empty());
        } else {
            ids.insert(text(&reply.ok(201)["id"]));
            first += usize::from(!reply.is_replayed());
        }
    }
    assert_eq!((ids.len(), first, count(&person.api).await), (1, 1, 1));
}

/// Rounds of concurrent identical requests.
const ROUNDS: usize = 24;

/// Counts how many concurrent requests were executed and how many were told to wait. All others
/// must replay the first.
fn count_outcomes(replies: &[Reply], status: u16) -> (usize, usize) {
    let (mut first, mut waiting, mut ids) = (0, 0, BTreeSet::new());
    for reply in replies {
        if reply.status == 409 {
            reply.refused(409, "idempotency.in_flight");
            waiting += 1;
        } else {
            ids.insert(reply.ok(status).to_string());
            first += usize::from(!reply.is_replayed());
        }
    }
    assert_eq!(ids.len(), 1, "all hear the same");
    (first, waiting)
}

#[tokio::test]
async fn exactly_one_concurrent_duplicate_writes_in_every_round() {
    let org = shared().await;
    let person = org.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    let questions = fixtures::path(&practice, "/questions");
    let mut waited = 0;
    for round in 0..ROUNDS {
        // One fast request, and one that takes as long as hashing a password.
        let words = format!("Question {round}?");
        let question = json!({"text": words});
        let requests = (0..4).map(|_| keyed(&person.api, &questions, &words, &question));
        let (first, waiting) = count_outcomes(&join_all(requests).await, 201);
        assert_eq!(first, 1, "{words}");
        waited += waiting;
        let email = fresh_email("round");
        let body = json!({"email": email, "display_name": "R", "role": "observer",
            "password": PASSWORD});
        let adding = (0..4).map(|_| keyed(&org.admin.api, "/api/v1/people", &email, &body));
        let (first, waiting) = count_outcomes(&join_all(adding).await, 201);
        assert_eq!(first, 1, "{email}");
        waited += waiting;
    }
    assert!(waited > 0, "they never met, so this tells nothing");
    let events = fixtures::events(&person.api, &practice).await;
    for round in 0..ROUNDS {
        let words = format!("Question {round}?");
        let asked = events.iter().filter(|event| event["data"]["text"] == words).count();
        assert_eq!(asked, 1, "{words}");
    }
}

#[tokio::test]
async fn only_one_of_two_different_concurrent_requests_with_one_key_runs() {
    let person = shared().await.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    let path = fixtures::path(&practice, "/questions");
    for round in 0..ROUNDS {
        let [one, two] = ["One", "Two"].map(|word| json!({"text": format!("{word} {round}?")}));
        let key = round.to_string();
        let requests =
            [keyed(&person.api, &path, &key, &one), keyed(&person.api, &path, &key, &two)];
        let statuses: Vec<u16> =
            join_all(requests).await.iter().map(|reply| reply.status).collect();
        let done = statuses.iter().filter(|status| **status == 201).count();
        assert_eq!(done, 1, "{statuses:?}");
        assert!(statuses.iter().all(|status| [201, 409, 422].contains(status)), "{statuses:?}");
    }
    let events = fixtures::events(&person.api, &practice).await;
    assert_eq!(events.len(), 2 + ROUNDS);
}

#[tokio::test]
async fn repeated_request_gets_the_original_response() {
    let org = shared().await;
    let person = org.person("candidate").await;
    let body = json!({"kind": "practice", "questions": fixtures::QUESTIONS});
    let none = json!({});
    let created = keyed(&person.api, INTERVIEWS, "make", &body).await.ok(201);
    let (start, finish) = (fixtures::path(&created, "/start"), fixtures::path(&created, "/finish"));
    let started = keyed(&person.api, &start, "start", &none).await.ok(200);
    assert_eq!(started["questions"][0]["turn"], "asked");
    let ask = json!({"text": "And what else?"});
    person.api.post(&fixtures::path(&created, "/questions"), ask).await.ok(201);
    fixtures::answer(&person.api, &created, 0, fixtures::ANSWER).await;
    let finished = keyed(&person.api, &finish, "finish", &none).await.ok(200);
    until("the report", async || {
        let seen = person.api.get(&fixtures::path(&created, "")).await.ok(200);
        (seen["report_ready"] == true).then_some(())
    })
    .await;
    for (path, key, body, status, first) in [
        (INTERVIEWS, "make", &body, 201, &created),
        (&start, "start", &none, 200, &started),
        (&finish, "finish", &none, 200, &finished),
    ] {
        let again = keyed(&person.api, path, key, body).await;
        assert!(again.is_replayed(), "{path}");
        assert_eq!(&again.ok(status), first, "{path}");
    }
}

#[tokio::test]
async fn replayed_response_omits_members_added_later() {
    let org = shared().await;
    let (owner, other) = (org.person("interviewer").await, org.person("interviewer").await);
    let body = json!({"kind": "live", "questions": ["Why here?"]});
    let created = keyed(&owner.api, INTERVIEWS, "make", &body).await.ok(201);
    let start = fixtures::path(&created, "/start");
    let started = keyed(&owner.api, &start, "start", &json!({})).await.ok(200);
    let member = json!({"person_id": other.id, "part": "interviewer"});
    owner.api.post(&fixtures::path(&created, "/members"), member).await.ok(201);
    assert_eq!(keyed(&owner.api, INTERVIEWS, "make", &body).await.ok(201), created);
    assert_eq!(keyed(&owner.api, &start, "start", &json!({})).await.ok(200), started);
}

#[tokio::test]
async fn a_repeated_ticket_is_the_same_one_and_still_opens_one_socket() {
    let person = shared().await.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    let path = fixtures::path(&practice, "/ticket");
    let first = keyed(&person.api, &path, "t", &json!({})).await;
    let again = keyed(&person.api, &path, "t", &json!({})).await;
    assert_eq!((first.is_replayed(), again.is_replayed()), (false, true));
    assert_eq!(again.ok(201), first.ok(201));
    let ticket = text(&first.json()["ticket"]);
    let room = fixtures::id(&practice);
    let mut socket = Socket::open(&person.api, &room, &PLAIN).await.unwrap();
    socket.say_hello(&ticket, Some(0)).await;
    assert!(socket.welcomed().await);
    // A replay does not revive a used ticket.
    assert_eq!(keyed(&person.api, &path, "t", &json!({})).await.ok(201)["ticket"], ticket);
    let mut second = Socket::open(&person.api, &room, &PLAIN).await.unwrap();
    second.say_hello(&ticket, None).await;
    second.ends(Some("ticket_invalid"), 1008).await;
    let other = keyed(&person.api, &path, "other", &json!({})).await.ok(201);
    assert_ne!(other["ticket"], ticket);
}

#[tokio::test]
async fn backup_with_a_key_is_created_once_even_across_a_crash() {
    let mut org = Org::start().await;
    org.wait_for_backup().await;
    let path = "/api/v1/admin/backups";
    let none = json!({});
    let at_once = (0..3).map(|_| keyed(&org.admin.api, path, "b", &none));
    let (first, _) = count_outcomes(&join_all(at_once).await, 201);
    assert_eq!(first, 1);
    let created = keyed(&org.admin.api, path, "b", &json!({})).await.ok(201);
    org.crash();
    let again = keyed(&org.admin.api, path, "b", &json!({})).await;
    assert!(again.is_replayed());
    assert_eq!(again.ok(201), created);
    let list = async || items(&org.admin.api.get(path).await.ok(200));
    assert_eq!(list().await.len(), 2);
    assert!(!keyed(&org.admin.api, path, "c", &json!({})).await.is_replayed());
    assert_eq!(list().await.len(), 3);
    let other = keyed(&org.admin.api, INTERVIEWS, "c", &json!({"kind": "practice"})).await;
    other.refused(422, "idempotency.mismatch");
}

#[tokio::test]
async fn repeated_logout_with_a_key_is_replayed() {
    let person = shared().await.person("candidate").await;
    let path = "/api/v1/auth/logout";
    let first = keyed(&person.api, path, "bye", &json!({})).await;
    let again = keyed(&person.api, path, "bye", &json!({})).await;
    assert_eq!((first.is_replayed(), again.is_replayed()), (false, true));
    assert_eq!(again.ok(200), first.ok(200));
    // Without the key there is no session to end.
    person.api.post(path, json!({})).await.refused(401, "auth.missing");
}

#[tokio::test]
async fn request_with_two_idempotency_keys_is_rejected() {
    let person = shared().await.person("candidate").await;
    let call = person.api.call(Method::POST, INTERVIEWS).json(&json!({"kind": "practice"}));
    let reply = call.key("one").key("two").send().await;
    assert_eq!(reply.wrong_fields("input.invalid"), ["Idempotency-Key"]);
    assert_eq!(count(&person.api).await, 0);
}

#[tokio::test]
async fn a_key_outlives_a_crash_of_the_node() {
    let mut org = Org::start().await;
    let body = json!({"kind": "practice", "questions": fixtures::QUESTIONS});
    let created = keyed(&org.admin.api, INTERVIEWS, "k", &body).await.ok(201);
    let start = fixtures::path(&created, "/start");
    keyed(&org.admin.api, &start, "s", &json!({})).await.ok(200);
    let answers = fixtures::path(&created, "/answers");
    let answer = json!({"question_id": fixtures::question(&created, 0), "text": fixtures::ANSWER});
    let first = keyed(&org.admin.api, &answers, "a", &answer).await.ok(201);
    org.crash();
    for (path, key, body, status) in [
        (INTERVIEWS, "k", &body, 201),
        (&start, "s", &json!({}), 200),
        (&answers, "a", &answer, 201),
    ] {
        let reply = keyed(&org.admin.api, path, key, body).await;
        assert!(reply.is_replayed(), "{path}");
        reply.ok(status);
    }
    let again = keyed(&org.admin.api, &answers, "a", &answer).await.json();
    assert_eq!(again, first, "the same answer with the same analysis");
    assert_eq!(count(&org.admin.api).await, 1);
    let events = fixtures::events(&org.admin.api, &created).await;
    assert_eq!(events.len(), 4, "started, asked, analysed, asked");
}

#[tokio::test]
async fn every_write_accepts_an_idempotency_key() {
    let org = shared().await;
    let person = org.person("candidate").await;
    let practice = fixtures::reported(&person.api).await;
    let share = fixtures::path(&practice, "/shares");
    let one = keyed(&person.api, &share, "sh", &json!({"expires_in": 600})).await.ok(201);
    let two = keyed(&person.api, &share, "sh", &json!({"expires_in": 600})).await;
    assert!(two.is_replayed());
    assert_eq!(two.ok(201), one, "the same link, though none is stored");
    let feedback = fixtures::path(&practice, "/feedback");
    let body = json!({"accurate": false, "note": "The numbers were mine."});
    let one = keyed(&person.api, &feedback, "fb", &body).await.ok(201);
    assert_eq!(keyed(&person.api, &feedback, "fb", &body).await.ok(201), one);

    let body = json!({"email": fresh_email("key"), "display_name": "K",
        "role": "candidate"});
    let one = keyed(&org.admin.api, "/api/v1/people", "person-key", &body).await.ok(201);
    let two = keyed(&org.admin.api, "/api/v1/people", "person-key", &body).await;
    assert!(two.is_replayed());
    assert_eq!(two.ok(201), one);
}
