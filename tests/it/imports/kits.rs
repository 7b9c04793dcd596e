//! Kits from uploaded files, and two people editing one kit.

use futures_util::future::join_all;
use greenroom_formats::kits::file::{KitFormat, draft};
use hyper::Method;
use serde_json::{Value, json};

use super::form;
use super::workbooks::{formatted_xlsx, rows};
use crate::api::{Api, Reply};
use crate::durability::Rng;
use crate::org::shared;

const READ: &str = "/api/v1/kits/read";

#[tokio::test]
async fn a_kit_is_read_from_a_workbook_or_from_legacy_text() {
    let author = shared().await.person("interviewer").await.api;
    let sheet =
        rows("Night porter\n|\nQuestion|Competency|Owner|Minutes\nWhy nights, of all?|Care|Ida|7");
    let sheet = sheet.replace("<c><v>", "<c s=\"1\"><v>");
    let book = formatted_xlsx(&[("Cover", rows("Draft")), ("Kit", sheet)], "0.0 \"Min.\"");
    let read = form(&author, READ, ("kit.xlsx", &book), Value::Null).send().await.ok(200);
    let kit = &read["kit"];
    let found = json!([kit["title"], kit["questions"][0]["text"], read["sheets"]]);
    assert_eq!(found, json!(["Night porter", "Why nights, of all?", ["Kit", "Cover"]]));
    assert_eq!(kit["questions"][0]["minutes"], 7);
    let fields: Value =
        read["warnings"].as_array().unwrap().iter().map(|one| one["field"].clone()).collect();
    assert_eq!(fields, json!(["row 1", "row 3, column “Owner”", "the file"]));
    let again = author.post(READ, json!({"text": read["text"]})).await.ok(200);
    assert_eq!((&again["kit"], &again["wrong"]), (kit, &read["wrong"]));

    let yaml = ("kit.txt", &b"title: B\xe4cker\r\n"[..]);
    let read = form(&author, READ, yaml, Value::Null).send().await.ok(200);
    assert_eq!((&read["format"], &read["kit"]["title"]), (&json!("yaml"), &json!("Bäcker")));
}

#[tokio::test]
async fn a_list_loses_its_markers_and_its_headings_become_competencies() {
    let author = shared().await.person("interviewer").await.api;
    for list in [
        "# Nurse\n\n## Safety\n\n1. What, if anything,\n   went wrong?\n   - Why?\n\n---\n\
         ## Teamwork\n\n- Describe a **dispute**.",
        "# Nurse\n## Safety\n- What, if anything, went wrong?\n\t* Why?\n\
         ## Teamwork\n### 2. Describe a dispute.",
        "Nurse\r\nSafety:\r\n1)\tWhat, if anything, went wrong?\r\n  a. Why?\r\n\
         **Teamwork**\r\n• Describe a dispute.",
    ] {
        let read = author.post(READ, json!({"text": list})).await.ok(200);
        let parts = |one: &Value| json!([one["text"], one["competency"], one["probes"][0]]);
        let found: Value = read["kit"]["questions"].as_array().unwrap().iter().map(parts).collect();
        let expected = json!([
            ["What, if anything, went wrong?", "safety", "Why?"],
            ["Describe a dispute.", "teamwork", null],
        ]);
        assert_eq!((&read["kit"]["title"], found), (&json!("Nurse"), expected), "{list}");
    }
}

#[tokio::test]
async fn a_sheet_in_any_language_is_read_and_its_columns_can_be_chosen() {
    let author = shared().await.person("interviewer").await.api;
    let rows = "1;Care;Why nights?;Since when?;5 Min.\n2;Care;Why us?;;7 Min.\n;;Cyfanswm;;12";
    for (header, guessed) in [
        ("Nr.;Kompetenzen;Interviewfrage;Nachfragen;Dauer (Min.)", false),
        ("N°;COMPETENCES;Question;Relances;Durée", false),
        ("Rhif;Sgil;Cwestiwn;Dilynol;Amser", true),
    ] {
        let text = format!("Porter\n{header}\n{rows}");
        let read = author.post(READ, json!({"text": text})).await.ok(200);
        let parts = |q: &Value| json!([q["competency"], q["text"], q["probes"][0], q["minutes"]]);
        let found: Value = read["kit"]["questions"].as_array().unwrap().iter().map(parts).collect();
        let expected =
            json!([["care", "Why nights?", "Since when?", 5], ["care", "Why us?", null, 7]]);
        assert_eq!((found, &read["wrong"]), (expected, &json!([])), "{header}");
        assert_eq!(read["columns"][2]["guessed"], guessed);
        assert_eq!(read["warnings"].as_array().unwrap().last().unwrap()["field"], "row 5");

        let body = json!({"text": text, "columns": ["ignore", "ignore", "question", "looks_for"]});
        let request = author.call(Method::POST, READ).header("accept-language", "de");
        let read = request.json(&body).send().await.ok(200);
        assert_eq!(read["kit"]["questions"][0]["looks_for"], json!(["Since when?"]));
        assert_eq!(read["kit"]["competencies"][0]["name"], "Allgemein");
    }
}

#[test]
fn a_random_list_keeps_every_question_in_order() {
    let mut rng = Rng::new();
    let mut pick = |all: &[&'static str]| all[rng.below(all.len() as u64) as usize];
    for _ in 0..200 {
        let mut list = "# Porter\n".to_owned();
        let mut expected = Vec::new();
        for n in 0..6 {
            let question = format!("Why {} {n}?", pick(&["é, ü", "C#", "a; b", "\"x\"", "1. 夜"]));
            list += pick(&["", "\n", "## Care\n", "---\n"]);
            list += pick(&[
                "- ",
                "* ",
                "•\t",
                "12. ",
                "(3) ",
                "4、",
                "５．",
                "⑥",
                "٧- ",
                "Frage 8: ",
                "- [ ] ",
            ]);
            list += &question;
            list += pick(&["\n", "\r\n", "\n    - And then?\n"]);
            expected.push(question);
        }
        let kit = draft(KitFormat::detect("", &list), &list).0.expect(&list);
        let found: Vec<String> = kit.questions.into_iter().map(|one| one.text).collect();
        assert_eq!(found, expected, "{list}");
    }
}

fn kit(title: &str) -> Value {
    json!({
        "id": "edited-by-two", "title": title,
        "competencies": [{"id": "care", "name": "Care", "about": "",
            "anchors": ["a", "b", "c", "d", "e"]}],
        "questions": [{"id": "why", "text": "Why nights?", "competency": "care"}],
    })
}

async fn put_if(api: &Api, path: &str, tag: &str, body: Value) -> Reply {
    api.call(Method::PUT, path).header("if-match", tag).json(&body).send().await
}

#[tokio::test]
async fn of_concurrent_edits_with_one_tag_exactly_one_is_saved() {
    let org = shared().await;
    let (ann, bob) = (org.person("interviewer").await.api, org.person("interviewer").await.api);
    let (published, draft) = ("/api/v1/kits/edited-by-two", "/api/v1/kits/edited-by-two/draft");
    let created = ann.post("/api/v1/kits", kit("First")).await;
    created.ok(201);
    let first = created.header("etag");
    assert_eq!(bob.get(published).await.header("etag"), first);

    // A draft begins from the published version.
    let save = |n: usize| put_if([&ann, &bob][n % 2], draft, first, json!({"kit": {"title": n}}));
    let (saved, refused): (Vec<Reply>, Vec<Reply>) =
        join_all((0..8).map(save)).await.into_iter().partition(|reply| reply.status == 200);
    assert_eq!(saved.len(), 1);
    refused.iter().for_each(|reply| drop(reply.refused(412, "precondition.failed")));
    let stored = bob.get(draft).await;
    assert_eq!((stored.json(), stored.header("etag")), (saved[0].json(), saved[0].header("etag")));
    let fresh = ann.call(Method::PUT, draft).header("if-none-match", "*");
    fresh.json(&json!({"kit": {}})).send().await.refused(412, "precondition.failed");

    // A request without a condition still works, and makes the tag stale.
    let newer = bob.put(draft, json!({"kit": kit("Bob's")})).await;
    let stale = stored.header("etag");
    put_if(&ann, published, stale, kit("Ann's")).await.refused(412, "precondition.failed");
    let discard = ann.call(Method::DELETE, draft).header("if-match", stale);
    discard.send().await.refused(412, "precondition.failed");

    let weakened = format!("\"other\", W/{}", newer.header("etag"));
    let second = put_if(&bob, published, &weakened, kit("Bob's")).await;
    assert_eq!(second.ok(200)["version"], 2);
    for (path, body) in [(published, kit("Ann's")), (draft, json!({"kit": {}}))] {
        put_if(&ann, path, first, body).await.refused(412, "precondition.failed");
    }
    let third = put_if(&ann, published, second.header("etag"), kit("Ann's")).await;
    assert_eq!(third.ok(200)["version"], 3);
}
