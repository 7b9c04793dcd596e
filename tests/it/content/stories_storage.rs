//! Stories as the one place for what a person has prepared, and as private work.

use serde_json::{Value, json};

use super::deletion::tables_with;
use super::practice::Practice;
use super::questions::{listed, path, restart_after};
use super::stories::{STORIES, create, id, in_job, own_question, story_path};
use crate::api::{Api, items, text};
use crate::deadline::until_idle;
use crate::fixtures::{self, ANSWER};
use crate::hiring::leaks::unpacked;
use crate::job_ads::{AD, column, save};
use crate::org::{Org, shared};
use crate::privacy::access_request;
use crate::upgrade::{losses_of, undo_in};

const KEPT: &str = "Rye keeps well.\n\nIt also  tastes of something.";

async fn all(api: &Api) -> Vec<Value> {
    items(&api.get(STORIES).await.ok(200))
}

/// Saves notes, kept answers and evidence, and returns the job and the routes that show them.
async fn prepare_without_stories(api: &Api) -> (String, Vec<String>) {
    let job = save(api, AD).await;
    let both = own_question(api, "Why rye?").await;
    let noted = own_question(api, "Why oats?").await;
    let tried = own_question(api, "Why spelt?").await;
    let employer = listed(api, "q=want+this+job").await.remove(0);

    for (question, notes) in [(&both, "Caraway"), (&noted, "Porridge\n- Cheap")] {
        api.put(&path(question, "/notes"), json!({"text": notes, "revision": 0})).await.ok(200);
    }
    let answer = Practice::typed(api, &["Why spelt?"]).await.answer_first(ANSWER).await;
    for (question, kept) in [
        (&both, json!({"text": KEPT})),
        (&tried, json!({"answer_id": id(&answer)})),
        (&employer, json!({"text": "It is near.", "job_id": id(&job)})),
    ] {
        api.put(&path(question, "/kept-answer"), kept).await.ok(204);
    }
    let needs = json!({"items": [
        {"text": "Drive a van", "evidence": {"kind": "no_experience"}},
        {"text": "Calm nervous animals", "evidence": {"kind": "own", "text": "I train dogs. Ten."}},
    ]});
    api.put(&format!("{job}/needs"), needs).await.ok(200);

    let in_job = format!("?job={}", id(&job));
    let mut routes = [&both, &noted, &tried, &employer].map(|it| path(it, &in_job)).to_vec();
    routes.push(format!("{job}/needs"));
    (job, routes)
}

async fn prepared(api: &Api, routes: &[String]) -> Vec<Value> {
    let mut shown = Vec::new();
    for route in routes {
        let body = api.get(route).await.ok(200);
        let needs = body["items"].as_array().into_iter().flatten();
        let evidence: Value = needs.map(|need| need["evidence"].clone()).collect();
        let attempt = &body["kept"]["attempt"]["answer"]["text"];
        shown.push(json!([body["notes"], body["kept"]["text"], attempt, evidence]));
    }
    shown
}

#[tokio::test]
async fn notes_kept_answers_and_evidence_become_stories_and_survive_an_undo() {
    let mut org = Org::start().await;
    undo_in(&mut org);
    let api = &org.admin.api;
    assert!(api.get(STORIES).await.text().contains("upgrade finalize"));
    let (job, routes) = prepare_without_stories(api).await;
    let before = prepared(api, &routes).await;
    assert_eq!((&before[0][1], &before[2][2]), (&json!(KEPT), &json!(ANSWER)));

    api.post("/api/v1/admin/upgrade/finalize", json!({})).await.ok(200);
    assert_eq!(prepared(api, &routes).await, before);
    let stories = all(api).await;
    let named = |title: &str| stories.iter().find(|story| story["title"] == title).expect(title);
    let facts = |title: &str| column(&named(title)["facts"], "text");
    assert_eq!(stories.len(), 5);
    assert_eq!(facts("Why rye?"), ["Rye keeps well.", "It also tastes of something."]);
    assert_eq!(named("Why rye?")["notes"], "Caraway");
    assert_eq!(facts("Why oats?"), ["Porridge", "- Cheap"]);
    assert_eq!(facts("Why spelt?").join(" "), ANSWER);
    assert_eq!(facts("Calm nervous animals"), ["I train dogs.", "Ten."]);
    assert_eq!(in_job(api, &job, "nervous").await["story"]["title"], "Calm nervous animals");
    assert!(in_job(api, &job, "want this job").await["story"].is_object());
    assert_eq!(tables_with(&org, "Caraway"), ["story"]);
    assert_eq!(tables_with(&org, "I train dogs"), ["story"]);

    assert_eq!(losses_of(&org.node, "stories"), [""; 0]);
    undo_in(&mut org);
    assert_eq!(prepared(&org.admin.api, &routes).await, before);
}

#[tokio::test]
async fn an_undo_first_counts_the_stories_that_it_would_delete_or_shorten() {
    let org = Org::start().await;
    let api = &org.admin.api;
    let question = own_question(api, "Why rye?").await;
    let chosen = create(api, "Rye", "It keeps.").await;
    api.put(&path(&question, "/story"), json!({"story_id": chosen["id"]})).await.ok(204);
    create(api, "Oats", "They sell.").await;
    create(api, "Spelt", "It rises.").await;

    let expected = [
        "stories that are not chosen for a question or a line of an ad: 2",
        "stories that become a kept answer, without their title and cue words: 1",
    ];
    assert_eq!(losses_of(&org.node, "stories"), expected);
    api.post("/api/v1/admin/upgrade/undo", json!({})).await.refused(400, "input.invalid");
    assert_eq!(all(api).await.len(), 3);
}

#[tokio::test]
async fn the_older_routes_show_an_edited_story_and_never_overwrite_its_facts_with_an_answer() {
    let api = &shared().await.person("candidate").await.api;
    let question = own_question(api, "Why rye?").await;
    let notes = path(&question, "/notes");
    let noted = api.put(&notes, json!({"text": "Keeps", "revision": 0})).await.ok(200);
    let route = story_path(&all(api).await[0]);

    let facts = json!([{"text": "It keeps for a week.", "part": "result", "cue": "A week"}]);
    api.put(&route, json!({"title": "Rye", "facts": facts})).await.ok(200);
    let detail = api.get(&path(&question, "")).await.ok(200);
    assert_eq!(detail["notes"]["text"], "A week");
    assert_eq!(detail["kept"]["text"], "It keeps for a week.");
    let stale = json!({"text": "Crust", "revision": noted["revision"]});
    api.put(&notes, stale).await.refused(409, "conflict.state");

    api.put(&path(&question, "/kept-answer"), json!({"text": "It sells."})).await.ok(204);
    assert_eq!(api.get(&route).await.ok(200)["facts"], facts);
    let chosen = api.get(&path(&question, "/stories")).await.ok(200)["chosen"].take();
    assert_eq!(column(&chosen["facts"], "text"), ["It sells."]);
}

#[tokio::test]
async fn a_need_that_is_removed_and_put_back_has_the_same_story() {
    let api = &shared().await.person("candidate").await.api;
    let needs = format!("{}/needs", save(api, AD).await);
    let need = json!({"text": "Calm animals", "evidence": {"kind": "own", "text": "I train dogs"}});
    for items in [json!([need]), json!([]), json!([need])] {
        api.put(&needs, json!({"items": items})).await.ok(200);
        assert_eq!(all(api).await.len(), 1);
    }
}

#[tokio::test]
async fn the_story_of_a_kept_attempt_ends_with_its_practice() {
    let api = &shared().await.person("candidate").await.api;
    let question = own_question(api, "Why rye?").await;
    let practice = Practice::typed(api, &["Why rye?"]).await;
    let answer = practice.answer_first(ANSWER).await;
    api.put(&path(&question, "/kept-answer"), json!({"answer_id": id(&answer)})).await.ok(204);
    assert_eq!(all(api).await.len(), 1);

    api.delete(&fixtures::path(&practice.interview, "")).await.ok(204);
    assert!(all(api).await.is_empty());
}

#[tokio::test]
async fn stories_are_exported_held_and_erased_and_reach_no_one_else() {
    let org = Org::start().await;
    let person = org.person("candidate").await;
    let (api, admin) = (&person.api, &org.admin.api);
    let question = own_question(api, "Why rye?").await;
    let story = create(api, "Zwyxtitle", "Zwyxfirst").await;
    api.put(&path(&question, "/story"), json!({"story_id": story["id"]})).await.ok(204);

    let practice = Practice::styled(api, json!({"style": "mock", "questions": ["Why rye?"]})).await;
    practice.answer_first(ANSWER).await;
    practice.finish().await;
    practice.report(|_| true).await;
    let preview = api.get(&fixtures::path(&practice.interview, "/share-preview")).await.ok(200);
    assert!(!preview.to_string().contains("Zwyx"), "{preview}");
    let disclosed = access_request::complete(admin, &person.id).await;
    assert!(disclosed.values().all(|file| !file.contains("Zwyx")));

    let hold = json!({"person_id": person.id, "reason": "A claim"});
    let hold = admin.post("/api/v1/admin/holds", hold).await.ok(201);
    api.delete(&story_path(&story)).await.refused(409, "conflict.state");
    let edit = json!({"title": "Zwyxtitle", "facts": [{"text": "Zwyxsecond"}]});
    api.put(&story_path(&story), edit).await.ok(200);
    let files = unpacked(&api.get("/api/v1/me/export").await);
    assert!(files["stories.json"].contains("Zwyxsecond"));
    assert!(files["held-versions.json"].contains("Zwyxfirst"));

    admin.delete(&format!("/api/v1/admin/holds/{}", text(&hold["id"]))).await;
    assert_eq!(api.delete("/api/v1/me").await.ok(200)["counts"]["story"], 1);
    assert_eq!(tables_with(&org, "Zwyx"), [""; 0]);
}

#[tokio::test]
async fn retention_removes_unused_and_deleted_stories() {
    let mut org = Org::start().await;
    let api = &org.admin.api;
    create(api, "Zwyxunused", "It keeps.").await;
    create(api, "Recent", "It sells.").await;
    let deleted = create(api, "Zwyxdeleted", "It rises.").await;
    api.delete(&story_path(&deleted)).await.ok(204);

    let aged = "UPDATE story SET updated_at = 0 WHERE title = 'Zwyxunused';
                UPDATE story SET deleted_at = deleted_at - 7200000;
                REPLACE INTO retention VALUES ('practice', 30)";
    restart_after(&mut org, aged);
    let api = &org.admin.api;
    until_idle("retention", async || (all(api).await.len() == 1).then_some(())).await;
    assert_eq!(tables_with(&org, "Zwyx"), [""; 0]);
    let restore = format!("{}/restore", story_path(&deleted));
    api.post(&restore, json!({})).await.refused(404, "not_found");
}
