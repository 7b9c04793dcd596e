//! Deleting a practice or an attempt: who may, and that its words are gone everywhere.

use std::io::Read;

use hyper::Method;
use serde_json::{Value, json};

use super::feedback::review;
use super::practice::{Practice, install, publish, story_with};
use super::retries::in_new_practice;
use crate::api::{Api, items, text};
use crate::fixtures::{self, ANSWER, QUESTIONS, path};
use crate::org::{Org, shared};
use crate::rooms::code_pad::{edit, run};
use crate::socket::Socket;

/// The tables in which any value contains a word.
pub(super) fn tables_with(org: &Org, word: &str) -> Vec<String> {
    let flags = rusqlite::OpenFlags::SQLITE_OPEN_READ_ONLY;
    let state = org.node.data_dir().join("state.db");
    let db = rusqlite::Connection::open_with_flags(state, flags).unwrap();
    let sql = "SELECT t.name, c.name FROM sqlite_schema AS t, pragma_table_info(t.name) AS c
               WHERE t.type = 'table'";
    let mut columns = db.prepare(sql).unwrap();
    let columns = columns.query_map([], |row| Ok((row.get(0)?, row.get(1)?))).unwrap();
    let found = columns.map(Result::unwrap).filter(|(table, column): &(String, String)| {
        let sql = format!("SELECT 1 FROM \"{table}\" WHERE instr(lower(\"{column}\"), lower(?1))");
        db.prepare(&sql).unwrap().exists([word]).unwrap()
    });
    found.map(|(table, _)| table).collect()
}

/// Every GET route about a person and these practices, with each id that fits it.
async fn routes(api: &Api, practices: &[&Practice]) -> Vec<String> {
    let document: Value = serde_json::from_str(include_str!("../../golden/openapi.json")).unwrap();
    let all = document["paths"].as_object().unwrap().iter();
    let templates = all.filter(|(_, methods)| methods["get"].is_object()).map(|(path, _)| path);
    let mut found = Vec::new();
    for practice in practices {
        let base = path(&practice.interview, "");
        found.extend(["csv", "md", "html"].map(|format| format!("{base}/export?format={format}")));
        for answer in review(practice).await["answers"].as_array().unwrap() {
            found.extend(templates.clone().map(|template| {
                template
                    .replace("/api/v1/interviews/{id}", &base)
                    .replace("{answer_id}", &text(&answer["answer_id"]))
                    .replace("{question_id}", &text(&answer["question_id"]))
            }));
        }
    }
    for question in items(&api.get("/api/v1/me/questions?view=answered").await.ok(200)) {
        let own = format!("/me/questions/{}", text(&question["id"]));
        found.extend(templates.clone().map(|path| path.replace("/me/questions/{id}", &own)));
    }
    let is_own = |path: &str| path.starts_with("/api/v1/me/") || path.contains("/interviews");
    found.retain(|path| is_own(path) && !path.contains('{'));
    found.sort();
    found.dedup();
    found
}

async fn assert_gone(org: &Org, api: &Api, routes: &[String], word: &str) {
    assert_eq!(tables_with(org, word), Vec::<String>::new());
    for route in routes {
        let reply = api.get(route).await;
        let mut body = reply.body.to_vec();
        if let Ok(mut zip) = zip::ZipArchive::new(std::io::Cursor::new(reply.body.clone())) {
            for at in 0..zip.len() {
                zip.by_index(at).unwrap().read_to_end(&mut body).unwrap();
            }
        }
        let body = String::from_utf8_lossy(&body);
        assert!(reply.status < 429 && !body.contains(word), "{route}: {body}");
    }
}

fn led(number: &str, word: &str) -> String {
    format!("I led a team of {number} nurses, {word}.")
}

#[tokio::test]
async fn deleted_words_leave_every_route_and_table_and_no_file_is_rewritten() {
    let org = Org::start().await;
    install(&org);
    let api = org.person("candidate").await.api;
    let practice = Practice::start(&api, &publish(&org).await).await;
    let mut socket = Socket::join(&api, &practice.interview, None).await;
    let said = socket.act(json!({"type": "say", "id": "a", "text": "vimill"})).await;
    socket.act(json!({"type": "correct", "id": "b", "seq": said["seq"], "text": "vimill!"})).await;
    let first = practice.answer_first(&led("forty", "vimill")).await;
    practice.checked(&first).await;
    let later = in_new_practice(&practice, false).await;
    let other = Practice::typed(&api, &["Whom did you lead?", "How large was the team?"]).await;
    other.answer_first(&led("five", "new")).await;
    let asked = api.post(&format!("{first}/follow-up"), json!({})).await.ok(201);
    let reply = practice.answer(&asked, "vimill.").await;
    practice.retry(&reply, "vimill again.").await;
    practice.retry(&first, &led("twelve", "quxol")).await;
    other.answer(&other.interview["questions"][1], &led("five", "again")).await;
    later.checked(&later.answer_first(&led("five", "new")).await).await;
    let all = [&practice, &later, &other];
    for one in all {
        one.finish().await;
        one.report(|_| true).await;
    }
    assert!(other.export("json").await.contains("vimill"));
    let (mut routes, link) = (routes(&api, &all).await, practice.share().await);
    routes.extend([link.clone(), format!("{link}/review"), format!("{first}/content")]);

    api.delete(&first).await.ok(204);
    assert_gone(&org, &api, &routes, "vimill").await;
    let report = api.get(&link).await.ok(200);
    assert_eq!(report["timeline"].as_array().unwrap().len(), 1, "the retry answers the question");
    assert_eq!(report["score"], report["answers"][0]["analysis"]["score"]);
    assert_eq!(review(&practice).await["unanswered"], json!([]));
    fixtures::events(&api, &practice.interview).await;
    assert!(other.export("json").await.contains("quxol"), "other inconsistencies stay");

    api.delete(&path(&practice.interview, "")).await.ok(204);
    assert_gone(&org, &api, &routes, "quxol").await;
    assert_eq!(api.get(&link).await.status, 404);
    assert_eq!(api.get(&path(&other.interview, "/report")).await.ok(200)["conflicts"], json!([]));
    let listed = api.get("/api/v1/me/questions?view=answered").await.ok(200);
    assert_eq!(listed["items"][0]["attempts"], 1);
    assert!(!tables_with(&org, "").contains(&"erasure".to_owned()));
}

#[tokio::test]
async fn only_the_owner_deletes_a_practice_and_not_under_a_hold() {
    let org = shared().await;
    let (owner, other) = (org.person("manager").await, org.person("candidate").await);
    let practice = Practice::typed(&owner.api, &QUESTIONS).await;
    let targets = [practice.answer_first(ANSWER).await, path(&practice.interview, "")];
    for subject in [("person_id", &owner.id), ("interview_id", &fixtures::id(&practice.interview))]
    {
        let hold = json!({subject.0: subject.1, "reason": "A claim"});
        let hold = org.admin.api.post("/api/v1/admin/holds", hold).await.ok(201);
        for target in &targets {
            owner.api.delete(target).await.refused(409, "conflict.state");
            other.api.delete(target).await.refused(404, "not_found");
            org.admin.api.delete(target).await.refused(404, "not_found");
        }
        org.admin.api.delete(&format!("/api/v1/admin/holds/{}", text(&hold["id"]))).await.ok(204);
    }
    let live = json!({"kind": "live", "title": "Round", "questions": QUESTIONS});
    let live = owner.api.post("/api/v1/interviews", live).await.ok(201);
    for wrong in [path(&live, ""), format!("{}/answers/{}", targets[1], other.id)] {
        owner.api.delete(&wrong).await.refused(404, "not_found");
    }
    for is_repeated in [false, true] {
        let reply = owner.api.call(Method::DELETE, &targets[1]).key("delete").send().await;
        assert_eq!((reply.status, reply.is_replayed()), (204, is_repeated));
    }
    owner.api.delete(&targets[1]).await.refused(404, "not_found");
}

#[tokio::test]
async fn a_running_practice_goes_on_without_an_attempt_and_goes_with_its_last() {
    let org = shared().await;
    let api = org.person("candidate").await.api;
    let practice = Practice::start(&api, &publish(org).await).await;
    let mut socket = Socket::join(&api, &practice.interview, None).await;
    let first = practice.answer_first(ANSWER).await;
    let asked = api.post(&format!("{first}/retry"), json!({})).await.ok(201);
    let body = json!({"question_id": asked["question_id"], "text": story_with("Zynward")});
    let answers = path(&practice.interview, "/answers");
    let submit = || api.call(Method::POST, &answers).json(&body).key("answer").send();
    let second = format!("{answers}/{}", text(&submit().await.ok(201)["answer_id"]));
    let follow_up = api.post(&format!("{second}/follow-up"), json!({})).await.ok(201);
    api.post(&format!("{first}/follow-up"), json!({})).await.ok(201);

    api.delete(&second).await.ok(204);
    let deleted = socket.wait_event("answer.deleted").await;
    assert_eq!(deleted["data"]["follow_ups"], json!([follow_up["question_id"]]));
    let mut resumed = Socket::join(&api, &practice.interview, asked["seq"].as_u64()).await;
    resumed.wait_event("question.skipped").await;
    let replayed = submit().await;
    assert!(replayed.status < 500 && !replayed.text().contains("Zynward"));
    assert_eq!(review(&practice).await["answers"][0]["text"], ANSWER, "the earlier one counts");
    api.post(&format!("{first}/retry"), json!({})).await.ok(201);

    api.delete(&first).await.ok(204);
    assert_eq!(socket.wait("bye").await["code"], "removed");
    api.get(&path(&practice.interview, "")).await.refused(404, "not_found");
}

#[tokio::test]
async fn code_goes_with_the_last_attempt_that_builds_on_it() {
    let org = Org::start().await;
    let api = &org.admin.api;
    let practice = Practice::typed(api, &QUESTIONS).await;
    let (interview, mut answers) = (&practice.interview, Vec::new());
    let mut socket = Socket::join(api, interview, None).await;
    for (n, (replaced, code)) in [(0, "first"), (6, "vimill"), (7, "third")].into_iter().enumerate()
    {
        let (version, question) = (2 * n as u64, &interview["questions"][n]);
        let (mut opens, mut ran) =
            (edit(code, version, (0, replaced, code)), run(version + 2, code));
        opens["id"] = json!(format!("open{n}"));
        opens["question_id"] = question["question_id"].clone();
        ran["question_id"] = question["question_id"].clone();
        socket.act(opens).await;
        socket.act(edit(&format!("type{n}"), version + 1, (code.len(), code.len(), "!"))).await;
        api.post(&path(interview, "/pad/runs"), ran).await.ok(201);
        answers.push(practice.answer(question, ANSWER).await);
    }
    let retry = practice.retry(&answers[1], ANSWER).await;
    let code = async || {
        let written = items(&api.get(&path(interview, "/pad/questions")).await.ok(200));
        written.iter().map(|one| text(&one["text"])).collect::<Vec<_>>()
    };
    api.delete(&answers[1]).await.ok(204);
    assert_eq!(code().await, ["first!", "vimill!", "third!"]);
    api.delete(&retry).await.ok(204);
    assert_eq!(code().await, ["first!", "third!"]);
    assert_eq!(tables_with(&org, "vimill"), Vec::<String>::new());
}
