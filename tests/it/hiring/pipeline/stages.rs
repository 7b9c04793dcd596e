//! From New to Hired: groups, orders, marks, the timeline, imported columns and divided questions.

use greenroom_store::query::hiring::fairness::open_decisions;
use serde_json::{Value, json};

use super::{act, add, column, decide, interview, page, set_status};
use crate::api::{items, text};
use crate::deadline::until;
use crate::fixtures;
use crate::hiring::candidate_page::{self, enter, put_file};
use crate::hiring::{at, card, in_days, kit, position, publish, submit};
use crate::http::delivery::smtp_server::SmtpServer;
use crate::org::{Org, shared};

#[tokio::test]
async fn a_candidate_keeps_her_place_from_new_until_she_is_archived() {
    let org = shared().await;
    let (max, ann) = (org.person("manager").await, org.person("interviewer").await);
    let job = position(&max, None, &[&ann]).await;
    let [ada, ben, cem] = add(&max, &job, ["Ada", "Ben", "Cem"]).await;
    let names = async |query: &str| column(&max, &job, query, "display_name").await.join(" ");
    set_status(&max, &job, &[&ada, &cem], json!("new")).await;
    assert_eq!(names("").await, "Ada Cem Ben");
    let row = set_status(&max, &job, &[&cem], Value::Null).await["items"][0].take();
    assert_eq!((&row["stage"], &row["waiting_since"]), (&json!("to_schedule"), &row["added_at"]));

    let live = interview(&max, &job, &ada).await;
    assert_eq!(names("sort=active").await, "Ada Ben Cem");
    assert_eq!(names("sort=waiting").await, "Ben Cem Ada");
    let again = json!({"people": [ada], "status": "new"});
    let refused = max.api.put(&at(&job, "/pipeline/status"), again).await;
    assert_eq!(refused.wrong_fields("input.invalid"), ["status"]);
    act(&[&ann], &live, "/start").await;
    act(&[&ann], &live, "/finish").await;
    submit(&ann, &live, card(&[], 4)).await;
    decide(&max, &live, "offer").await;
    set_status(&max, &job, &[&ada], json!("hired")).await;
    set_status(&max, &job, &[&ben], json!("offer_declined")).await;

    assert_eq!(names("sort=active").await, "Cem Ada Ben");
    for sort in ["stage", "name", "added", "interview", "active", "waiting"] {
        for (filter, expected) in [
            ("group=active&round=first", "Cem"),
            ("group=archived", "Ada Ben"),
            ("group=archived&q=ben", "Ben"),
            ("stage=hired", "Ada"),
            ("group=active&stage=hired", ""),
            (&format!("group=active&people={ada},{cem}"), "Cem"),
        ] {
            assert_eq!(names(&format!("sort={sort}&{filter}")).await, expected, "{sort} {filter}");
        }
    }
    let all = page(&max, &job, "stage=hired").await;
    let counts = json!([all["total"], all["active"], all["archived"], all["rounds"]]);
    assert_eq!(counts, json!([1, 1, 2, [{"round": "first", "count": 1}]]));
    let summary = max.api.get(&at(&job, "")).await.ok(200);
    assert_eq!(
        candidate_page::column(&summary["stages"], "stage"),
        "to_schedule hired offer_declined"
    );
    let profile = max.api.get(&candidate_page::page(&ada, "")).await.ok(200);
    let history = candidate_page::column(&profile["timeline"], "kind");
    assert!(history.starts_with("hired ") && history.contains("shortlisted"), "{history}");
    let csv = max.api.get(&at(&job, "/export?format=csv&group=archived")).await.text();
    assert!(csv.contains(",Hired,") && csv.contains(",Offer declined,") && !csv.contains("Cem"));
}

#[tokio::test]
async fn a_bounce_marks_the_row_and_the_timeline_until_the_address_is_corrected() {
    let smtp = SmtpServer::open().await;
    let settings = [
        "env",
        "GREENROOM_MAIL_HOST=127.0.0.1",
        &format!("GREENROOM_MAIL_PORT={}", smtp.port),
        "GREENROOM_MAIL_SECURITY=none",
        "GREENROOM_MAIL_FROM=rooms@example.org",
        "RATE_LIMIT_ENABLED=false",
    ];
    let org = Org::start_in(&settings.map(str::to_owned)).await;
    let max = &org.admin;
    let job = position(max, None, &[max]).await;
    let ada = enter(max, &job, "Ada", "gone@example.org").await;
    interview(max, &job, &ada).await;
    let is_bounced = async || page(max, &job, "").await["items"][0]["bounced"] == true;
    until("the bounce", async || is_bounced().await.then_some(())).await;
    let mut profile = max.api.get(&candidate_page::page(&ada, "")).await.ok(200);
    let events = profile["timeline"].as_array_mut().unwrap();
    let email = events.iter_mut().find(|event| event["kind"] == "email").unwrap()["email"].take();
    assert_eq!(json!([email["kind"], email["status"]]), json!(["appointment", "failed"]));
    let corrected = json!({"email": "right@example.org"});
    max.api.patch(&format!("/api/v1/people/{ada}"), corrected).await.ok(200);
    assert!(!is_bounced().await);

    for (query, expected) in
        [("true", vec![&max.id]), ("false", vec![&ada]), ("false&q=zz", vec![])]
    {
        let people = items(&max.api.get(&format!("/api/v1/people?staff={query}")).await.ok(200));
        assert_eq!(Value::from_iter(people.iter().map(|one| one["id"].clone())), json!(expected));
    }
}

#[tokio::test]
async fn the_export_keeps_imported_columns_and_only_a_pdf_can_be_framed() {
    let max = shared().await.person("manager").await;
    let job = position(&max, None, &[]).await;
    let [ada, ben] = add(&max, &job, ["Ada", "Ben"]).await;
    let field = |label, value| json!({"label": label, "value": value});
    let details = [
        (&ada, json!({"location": "Leeds", "other": [field("Notice", "4 weeks")]})),
        (&ben, json!({"other": [field("Stage", "=1+1"), field("Notice", "None")]})),
    ];
    for (person, body) in details {
        max.api.patch(&candidate_page::page(person, ""), body).await.ok(200);
    }
    let csv = max.api.get(&at(&job, "/export?format=csv")).await.text();
    let ends = [",Location,Notice,Stage (imported)", ",Leeds,4 weeks,", ",,None,'=1+1"];
    assert_eq!(csv.lines().zip(ends).filter(|(line, end)| line.ends_with(end)).count(), 3, "{csv}");

    let pdf = include_bytes!("../../../documents/one-column.pdf");
    let path = candidate_page::page(&ada, "/cv");
    for (name, bytes, query, disposition, framing) in [
        ("cv.pdf", &pdf[..], "?inline=true", "inline;", "SAMEORIGIN"),
        ("cv.pdf", &pdf[..], "", "attachment;", "DENY"),
        ("cv.txt", &b"Night baker since 2020"[..], "?inline=true", "attachment;", "DENY"),
    ] {
        put_file(&max.api, &path, name, bytes).await.ok(200);
        let file = max.api.get(&format!("{path}{query}")).await;
        assert!(file.header("content-disposition").starts_with(disposition), "{name}{query}");
        assert_eq!(file.header("x-frame-options"), framing);
    }
}

#[tokio::test]
async fn rounds_that_share_a_competency_do_not_share_a_question() {
    let max = shared().await.person("manager").await;
    let mut shared_kit = kit(&["craft", "care"]);
    let second = json!({"id": "more", "text": "Which craft is next?", "competency": "craft"});
    shared_kit["questions"].as_array_mut().unwrap().push(second);
    let round = |id, competencies: &[&str]| {
        let panel = [&max.id];
        json!({"id": id, "title": id, "minutes": 30, "competencies": competencies,
            "interviewers": panel})
    };
    let rounds = [round("a", &["craft"]), round("b", &[]), round("c", &[]), round("d", &["care"])];
    let body = json!({
        "title": "Baker", "rounds": rounds, "kit_id": publish(&max.api, shared_kit).await,
        "round_kits": {"c": publish(&max.api, kit(&["care", "pace"])).await},
    });
    let job = max.api.post("/api/v1/positions", body).await.ok(201);
    let [ada] = add(&max, &job, ["Ada"]).await;
    for (round, expected) in [
        ("b", "When was care needed? Which craft is next?"),
        ("a", "When was craft needed?"),
        ("c", "When was pace needed?"),
        // Nothing is left for it, and a repeat is better than an empty guide.
        ("d", "When was care needed?"),
    ] {
        let starts_at = in_days(7);
        let body = json!({"candidate": ada, "round": round, "starts_at": starts_at,
            "time_zone": "Etc/UTC"});
        let created = max.api.post(&at(&job, "/interviews"), body).await.ok(201);
        let path = fixtures::path(&json!({"id": text(&created["interview_id"])}), "");
        let questions = max.api.get(&path).await.ok(200)["questions"].take();
        assert_eq!(candidate_page::column(&questions, "text"), expected);
    }
}

#[tokio::test]
async fn fairness_counts_a_hire_as_selected_whatever_the_last_decision_was() {
    let org = shared().await;
    let max = org.person("manager").await;
    let job = position(&max, None, &[&max]).await;
    let [ada] = add(&max, &job, ["Ada"]).await;
    let live = interview(&max, &job, &ada).await;
    act(&[&max], &live, "/start").await;
    act(&[&max], &live, "/finish").await;
    submit(&max, &live, card(&[], 4)).await;
    decide(&max, &live, "hold").await;
    // The report shows only groups of five, so this reads the decisions that it counts.
    for (status, expected) in [(json!("hired"), "hold offer"), (Value::Null, "hold offer hold")] {
        set_status(&max, &job, &[&ada], status).await;
        let db = rusqlite::Connection::open(org.node.data_dir().join("state.db")).unwrap();
        let counted = open_decisions(&db, max.id.parse().unwrap(), text(&job["id"]).parse().ok());
        let outcomes: Vec<_> = counted.unwrap().iter().map(|one| one.outcome.as_str()).collect();
        assert_eq!(outcomes.join(" "), expected);
    }
}
