//! A person's stories: saving them, choosing one for a question, and a job's list. The texts are
//! model-written.

use serde_json::{Value, json};

use super::questions::{LIST, listed, path};
use crate::api::{Api, items, text};
use crate::job_ads::{AD, column, save, tick_lines};
use crate::org::shared;

pub(super) const STORIES: &str = "/api/v1/me/stories";

pub(super) fn story_path(story: &Value) -> String {
    format!("{STORIES}/{}", text(&story["id"]))
}

pub(super) async fn create(api: &Api, title: &str, fact: &str) -> Value {
    api.post(STORIES, json!({"title": title, "facts": [{"text": fact}]})).await.ok(201)
}

pub(super) async fn own_question(api: &Api, question: &str) -> Value {
    api.post(LIST, json!({"texts": [question]})).await.ok(201)["items"][0].take()
}

pub(super) fn id(path: &str) -> &str {
    path.rsplit('/').next().unwrap()
}

/// The item of a job's list whose question has these words.
pub(super) async fn in_job(api: &Api, job: &str, words: &str) -> Value {
    let all = items(&api.get(&format!("{job}/stories")).await.ok(200));
    all.into_iter().find(|item| text(&item["text"]).contains(words)).expect(words)
}

async fn offered(api: &Api, question: &Value) -> Value {
    api.get(&path(question, "/stories")).await.ok(200)
}

#[tokio::test]
async fn a_story_keeps_its_facts_in_order_and_only_its_owner_reaches_it() {
    let org = shared().await;
    let api = &org.person("candidate").await.api;
    let facts = json!([
        {"text": "I was on the front desk of a vet clinic, in my second year."},
        {"text": "I rang every owner.", "part": "action", "cue": "Calls"},
    ]);
    let story = api.post(STORIES, json!({"title": "Reminder calls", "facts": facts})).await.ok(201);
    assert_eq!(column(&story["facts"], "cue"), ["Front desk of a vet clinic", "Calls"]);
    assert_eq!(story["facts"][1], facts[1]);
    assert_eq!(items(&api.get(STORIES).await.ok(200)), std::slice::from_ref(&story));

    let route = story_path(&story);
    let edit = json!({"title": "No-shows", "facts": [facts[1]]});
    let admin = &org.admin.api;
    admin.get(&route).await.refused(404, "not_found");
    admin.put(&route, edit.clone()).await.refused(404, "not_found");
    admin.delete(&route).await.refused(404, "not_found");
    admin.post(&format!("{route}/restore"), json!({})).await.refused(404, "not_found");
    let theirs = path(&listed(admin, "").await[0], "/story");
    admin.put(&theirs, json!({"story_id": story["id"]})).await.refused(404, "not_found");

    let edited = api.put(&route, edit).await.ok(200);
    assert_eq!((&edited["title"], &edited["facts"]), (&json!("No-shows"), &json!([facts[1]])));
    assert_eq!(api.get(&route).await.ok(200), edited);
}

#[tokio::test]
async fn bad_input_names_its_field() {
    let api = &shared().await.person("candidate").await.api;
    let fact = |bytes: usize| json!({"text": "a".repeat(bytes)});
    for (body, field) in [
        (json!({"title": " ", "facts": []}), "title"),
        (json!({"title": "A", "facts": vec![fact(1); 13]}), "facts"),
        (json!({"title": "A", "facts": [fact(0)]}), "facts[0].text"),
        (json!({"title": "A", "facts": [fact(6_000), fact(4_001)]}), "facts[1].text"),
        (json!({"title": "A", "facts": [{"text": "A", "cue": "a".repeat(121)}]}), "facts[0].cue"),
        (json!({"title": "A", "facts": [], "notes": "a".repeat(2_001)}), "notes"),
    ] {
        assert_eq!(api.post(STORIES, body).await.wrong_fields("input.invalid"), [field]);
    }
    assert!(items(&api.get(STORIES).await.ok(200)).is_empty());
}

#[tokio::test]
async fn undo_restores_the_same_story_with_its_questions() {
    let api = &shared().await.person("candidate").await.api;
    let question = own_question(api, "Why rye?").await;
    let body =
        json!({"title": "Rye", "facts": [{"text": "It keeps."}], "question_id": question["id"]});
    let story = api.post(STORIES, body).await.ok(201);
    let route = story_path(&story);

    api.delete(&route).await.ok(204);
    api.get(&route).await.refused(404, "not_found");
    let nothing = json!({"chosen": null, "closest": [], "follows_theme": true});
    assert_eq!(offered(api, &question).await, nothing);

    assert_eq!(api.post(&format!("{route}/restore"), json!({})).await.ok(200), story);
    assert_eq!(offered(api, &question).await["chosen"], story);
}

#[tokio::test]
async fn a_question_offers_the_closest_stories_and_keeps_the_choice() {
    let api = &shared().await.person("candidate").await.api;
    let upset = create(api, "The late delivery", "I calmed an upset customer.").await;
    for title in ["Stock count", "Night shift", "New till"] {
        create(api, title, "I planned it with two colleagues.").await;
    }
    let first = own_question(api, "Tell me about an upset customer.").await;
    let second = own_question(api, "When did you stay patient?").await;
    let closest = column(&offered(api, &first).await["closest"], "title");
    assert_eq!((closest.len(), closest[0].as_str()), (3, "The late delivery"));

    for question in [&first, &second] {
        api.put(&path(question, "/story"), json!({"story_id": upset["id"]})).await.ok(204);
    }
    let shown = offered(api, &first).await;
    assert_eq!(column(&shown["chosen"]["questions"], "id").len(), 2);
    assert!(!column(&shown["closest"], "id").contains(&text(&upset["id"])));
    assert_eq!(listed(api, "view=own&q=delivery").await.len(), 2);

    api.put(&path(&first, "/story"), json!({"story_id": null})).await.ok(204);
    assert!(offered(api, &first).await["chosen"].is_null());
    api.delete(&path(&second, "")).await.ok(204);
    assert_eq!(api.get(&story_path(&upset)).await.ok(200)["questions"], json!([]));
}

#[tokio::test]
async fn a_second_job_starts_with_every_story_but_the_one_about_the_first_employer() {
    let api = &shared().await.person("candidate").await.api;
    let first = save(api, AD).await;
    let mut stories = Vec::new();
    for words in ["weakness", "want this job"] {
        let item = in_job(api, &first, words).await;
        assert!(item["story"].is_null());

        let body = json!({"title": words, "facts": [{"text": "I like the work."}],
            "question_id": item["question_id"], "job_id": id(&first)});
        stories.push(api.post(STORIES, body).await.ok(201));
        assert_eq!(in_job(api, &first, words).await["story"]["title"], words);
    }

    let second = save(api, AD).await;
    assert_eq!(in_job(api, &second, "weakness").await["story"]["id"], stories[0]["id"]);
    let employer = in_job(api, &second, "want this job").await;
    assert!(employer["story"].is_null() && employer["suggestion"].is_null());
    let choice = format!("{LIST}/{}/story", text(&employer["question_id"]));
    let refused =
        api.put(&choice, json!({"story_id": stories[1]["id"], "job_id": id(&second)})).await;
    assert_eq!(refused.wrong_fields("input.invalid"), ["story_id"]);

    api.delete(&first).await.ok(204);
    assert_eq!(column(&api.get(STORIES).await.ok(200)["items"], "title"), ["weakness"]);
}

#[tokio::test]
async fn a_job_in_another_role_shares_the_story_of_a_theme_until_the_person_declines_it() {
    let api = &shared().await.person("candidate").await.api;
    let caller = listed(api, "kit=office-administration&q=annoyed").await.remove(0);
    let draft = json!({"question_id": caller["id"], "replies": []});
    let draft = api.post("/api/v1/me/story-drafts", draft).await.ok(200);
    assert_eq!(draft["steps"][0]["part"], "situation", "a hypothetical is built from an occasion");
    let body = json!({"title": "The late vet", "facts": [{"text": "I calmed the owner."}],
        "question_id": caller["id"]});
    let story = api.post(STORIES, body).await.ok(201);

    let job = save(api, AD).await;
    api.put(&format!("{job}/role"), json!({"role_id": "medical-office"})).await.ok(204);
    let upset = in_job(api, &job, "no appointments left").await;
    assert_eq!(upset["story"]["id"], story["id"]);
    assert_eq!(upset["chosen_for"], draft["question_name"]);
    assert!(in_job(api, &job, "chest pain").await["story"].is_null());
    let answered = api.get(&story_path(&story)).await.ok(200);
    assert_eq!(column(&answered["questions"], "text")[1], text(&upset["text"]));

    let choice = format!("{LIST}/{}/story", text(&upset["question_id"]));
    api.put(&choice, json!({"story_id": null})).await.ok(204);
    assert!(in_job(api, &job, "no appointments left").await["story"].is_null());
    assert_eq!(offered(api, &caller).await["chosen"]["id"], story["id"]);

    let own = create(api, "The full diary", "I found a slot.").await;
    api.put(&choice, json!({"story_id": own["id"]})).await.ok(204);
    let upset = in_job(api, &job, "no appointments left").await;
    assert_eq!((&upset["story"]["id"], &upset["chosen_for"]), (&own["id"], &Value::Null));

    let question = json!({"id": upset["question_id"]});
    for story_id in [own["id"].clone(), Value::Null] {
        api.put(&choice, json!({"story_id": story_id})).await.ok(204);
        assert_eq!(offered(api, &question).await["follows_theme"], false);

        api.put(&choice, json!({"story_id": null, "follow_theme": true})).await.ok(204);
        assert_eq!(offered(api, &question).await["follows_theme"], true);
        let undone = in_job(api, &job, "no appointments left").await;
        assert_eq!(undone["story"]["id"], story["id"]);
        assert_eq!(undone["chosen_for"], draft["question_name"]);
    }
}

#[tokio::test]
async fn a_question_whose_story_was_declined_leaves_the_list_with_its_role() {
    let api = &shared().await.person("candidate").await.api;
    let caller = listed(api, "kit=office-administration&q=annoyed").await.remove(0);
    let body = json!({"title": "The late vet", "facts": [{"text": "I calmed the owner."}],
        "question_id": caller["id"]});
    api.post(STORIES, body).await.ok(201);

    let job = save(api, AD).await;
    api.put(&format!("{job}/role"), json!({"role_id": "medical-office"})).await.ok(204);
    let upset = in_job(api, &job, "no appointments left").await;
    let choice = format!("{LIST}/{}/story", text(&upset["question_id"]));
    api.put(&choice, json!({"story_id": null})).await.ok(204);

    api.put(&format!("{job}/role"), json!({"role_id": "cook"})).await.ok(204);
    let list = api.get(&format!("{job}/questions")).await.ok(200);
    let items = list["items"].as_array().unwrap();
    assert!(items.iter().all(|item| item["id"] != upset["question_id"]), "{list}");
}

#[tokio::test]
async fn a_declined_story_does_not_come_back_as_a_suggestion() {
    let api = &shared().await.person("candidate").await.api;
    let accounts = listed(api, "kit=customer-success-manager&q=actively").await.remove(0);
    let facts = json!([{"text": "More customers needed help than I could handle."}]);
    let body = json!({"title": "A long queue", "facts": facts, "question_id": accounts["id"]});
    let story = api.post(STORIES, body).await.ok(201);

    let job = save(api, AD).await;
    api.put(&format!("{job}/role"), json!({"role_id": "customer-support"})).await.ok(204);
    let queue = in_job(api, &job, "more customers needed help").await;
    assert_eq!(queue["story"]["id"], story["id"]);

    let choice = format!("{LIST}/{}/story", text(&queue["question_id"]));
    api.put(&choice, json!({"story_id": null})).await.ok(204);
    let queue = in_job(api, &job, "more customers needed help").await;
    assert_eq!((&queue["story"], &queue["suggestion"]), (&Value::Null, &Value::Null));
}

#[tokio::test]
async fn a_story_for_a_line_of_an_ad_belongs_to_no_job() {
    let api = &shared().await.person("candidate").await.api;
    let job = save(api, AD).await;
    for (asked, is_for_job) in [
        ("“Count the stock” is part of this job. When have you done similar work?", false),
        ("Our ad says: “Support our team”. Tell me about a time when you showed this.", false),
        ("Our ad says: “We never close”. Why do you want to work here?", true),
    ] {
        let body = json!({"title": "Stock", "facts": [{"text": "I counted it."}],
            "question_id": own_question(api, asked).await["id"], "job_id": id(&job)});
        let story = api.post(STORIES, body).await.ok(201);
        assert_eq!(story["job_id"].is_string(), is_for_job, "{asked}");
    }
}

#[tokio::test]
async fn a_job_quotes_its_ad_and_suggests_a_story_only_where_they_match() {
    let api = &shared().await.person("candidate").await.api;
    let ad = "Farrier\n\nDuties\n- Trim and balance the hooves of horses\n\
        - Forge steel shoes to measure\n- Keep records of each visit";
    let job = save(api, ad).await;
    tick_lines(api, &job).await;
    let story = create(api, "The lame pony", "I forged steel shoes for a lame pony.").await;
    let texts = ["How do you trim and balance hooves?", "Have you ever ridden horses abroad?"];
    api.post(LIST, json!({"texts": texts, "job_id": id(&job)})).await.ok(201);

    let forge = in_job(api, &job, "steel shoes").await;
    assert_eq!(forge["quote"], "Forge steel shoes to measure");
    assert_eq!(forge["suggestion"]["id"], story["id"]);
    assert_eq!(in_job(api, &job, texts[0]).await["quote"], "Trim and balance the hooves of horses");
    let unrelated = in_job(api, &job, texts[1]).await;
    assert!(unrelated["quote"].is_null() && unrelated["suggestion"].is_null());

    let weaker = "When did a lame pony kick over buckets, gates and brooms in a crowded stable?";
    api.post(LIST, json!({"texts": [weaker], "job_id": id(&job)})).await.ok(201);
    assert!(in_job(api, &job, weaker).await["suggestion"].is_null());
}

#[tokio::test]
async fn a_question_on_what_you_would_do_needs_a_story_only_if_it_has_a_theme() {
    let api = &shared().await.person("candidate").await.api;
    let job = save(api, AD).await;
    for (asked, needs_none) in [
        ("What would you do in your first 30, 60 and 90 days in this job?", true),
        // Its kit does not give its type.
        (
            "Suppose a student tells you that classmates keep picking on them. What would you do?",
            true,
        ),
        // A story about a request that the person had to refuse answers it.
        (
            "A customer asks for a refund that your company's policy does not allow. What would \
             you do?",
            false,
        ),
        ("What did you like most and least about your last job?", false),
    ] {
        api.post(LIST, json!({"texts": [asked], "job_id": id(&job)})).await.ok(201);
        assert_eq!(in_job(api, &job, asked).await["needs_no_story"], needs_none, "{asked}");
    }
}
