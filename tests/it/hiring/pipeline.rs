//! A position's pipeline: stages, statuses, filters and the export.

mod agenda;
mod closing;
mod later_steps;
mod missing_scorecards;
mod rounds;
mod simultaneous;
mod stages;

use std::io::Cursor;

use calamine::{Data, Reader, Xlsx};
use serde_json::{Value, json};

use super::{appoint, at, card, position, submit};
use crate::api::{items, text};
use crate::fixtures;
use crate::org::{Person, fresh_email, shared};
use crate::scenario::Scenario;

/// Adds candidates with these names, and returns their ids.
async fn add<const N: usize>(manager: &Person, position: &Value, names: [&str; N]) -> [String; N] {
    let rows = names.map(|name| json!({"name": name, "email": fresh_email("applicant")}));
    let body = json!({"candidates": &rows[..]});
    manager.api.post(&at(position, "/candidates"), body).await.ok(200);
    let all = items(&page(manager, position, "").await);
    let id = |name| &all.iter().find(|one| one["display_name"] == name).unwrap()["person_id"];
    names.map(|name| text(id(name)))
}

async fn page(viewer: &Person, position: &Value, query: &str) -> Value {
    viewer.api.get(&at(position, &format!("/pipeline?{query}"))).await.ok(200)
}

/// One field of each row of a page.
async fn column(viewer: &Person, position: &Value, query: &str, field: &str) -> Vec<String> {
    items(&page(viewer, position, query).await).iter().map(|one| text(&one[field])).collect()
}

/// The only candidate's stage, after checking that the counts and the filter agree with the row.
async fn stage(viewer: &Person, position: &Value) -> String {
    let found = page(viewer, position, "").await;
    let stage = text(&found["items"][0]["stage"]);
    for one in found["stages"].as_array().unwrap() {
        assert_eq!(one["count"], usize::from(one["stage"] == stage.as_str()), "{found}");
    }
    assert_eq!(page(viewer, position, &format!("stage={stage}")).await["total"], 1);
    stage
}

async fn set_status(manager: &Person, position: &Value, people: &[&str], status: Value) -> Value {
    let body = json!({"people": people, "status": status, "reason": "Told us by phone"});
    manager.api.put(&at(position, "/pipeline/status"), body).await.ok(200)
}

/// Schedules an interview, in the form that `fixtures::path` takes.
async fn interview(manager: &Person, position: &Value, candidate: &str) -> Value {
    json!({"id": appoint(manager, position, candidate).await["interview_id"]})
}

/// Starts or finishes an interview as whichever member of the panel may.
async fn act(panel: &[&Person], live: &Value, step: &str) {
    for person in panel {
        if person.api.post(&fixtures::path(live, step), json!({})).await.status == 200 {
            return;
        }
    }
    panic!("nobody could {step}");
}

async fn decide(manager: &Person, live: &Value, outcome: &str) {
    let body = json!({"outcome": outcome, "reason": "Secret reason", "anyway": "No time"});
    manager.api.post(&fixtures::path(live, "/decision"), body).await.ok(200);
}

#[tokio::test]
async fn the_stage_follows_interviews_decisions_rounds_and_statuses() {
    let org = shared().await;
    let (max, ann) = (org.person("manager").await, org.person("interviewer").await);
    let job = position(&max, None, &[&ann]).await;
    let [noor] = add(&max, &job, ["Noor"]).await;
    assert_eq!(stage(&max, &job).await, "to_schedule");

    let missed = interview(&max, &job, &noor).await;
    assert_eq!(stage(&max, &job).await, "scheduled");
    let row = set_status(&max, &job, &[&noor], json!("no_show")).await["items"][0].clone();
    assert_eq!(row["interviews"][0]["state"], "cancelled");
    assert_eq!(ann.api.get(&fixtures::path(&missed, "")).await.ok(200)["state"], "cancelled");
    assert_eq!(stage(&max, &job).await, "no_show");
    set_status(&max, &job, &[&noor], Value::Null).await;
    assert_eq!(stage(&max, &job).await, "to_schedule");
    set_status(&max, &job, &[&noor], json!("rejected")).await;
    let live = interview(&max, &job, &noor).await;
    assert_eq!(stage(&max, &job).await, "scheduled", "scheduling reinstates");

    for (step, expected) in [("/start", "in_progress"), ("/finish", "awaiting_scorecards")] {
        act(&[&ann], &live, step).await;
        assert_eq!(stage(&max, &job).await, expected);
    }
    let light = max.api.get(&at(&job, "?people=false")).await.ok(200);
    let seen = json!([light["people"], light["candidates"], light["cards_missing"]]);
    assert_eq!(seen, json!([[], 1, 1]));
    for (status, tasks) in [(json!("withdrawn"), 0), (Value::Null, 1)] {
        set_status(&max, &job, &[&noor], status).await;
        assert_eq!(items(&ann.api.get("/api/v1/me/tasks").await.ok(200)).len(), tasks);
    }
    submit(&ann, &live, card(&[], 4)).await;
    assert_eq!(stage(&max, &job).await, "awaiting_decision");
    for (outcome, expected) in
        [("hold", "on_hold"), ("decline", "rejected"), ("offer", "offer"), ("advance", "passed")]
    {
        decide(&max, &live, outcome).await;
        assert_eq!(stage(&max, &job).await, expected);
    }

    // A new round goes in front; the interview and its decision stay with theirs.
    let call = json!({"id": "call", "title": "Call", "minutes": 20, "interviewers": [ann.id]});
    let body = json!({"title": "Baker", "rounds": [call, job["rounds"][0]]});
    let job = max.api.put(&at(&job, ""), body.clone()).await.ok(200);
    assert_eq!(stage(&max, &job).await, "passed");
    let back = json!({"people": [noor], "round": "call"});
    max.api.post(&at(&job, "/pipeline/move"), back).await.ok(200);
    assert_eq!(stage(&max, &job).await, "to_schedule");
    let row = page(&max, &job, "round=call").await["items"][0].clone();
    let held = &row["interviews"][1];
    assert_eq!(json!([held["round"], held["decision"]]), json!(["first", "advance"]));
    act(&[&ann], &interview(&max, &job, &noor).await, "/start").await;
    let row = set_status(&max, &job, &[&noor], json!("withdrawn")).await["items"][0].clone();
    assert_eq!(row["interviews"][2]["state"], "live", "only a no-show ends a started interview");

    // A refused bulk action changes nobody, and a missing status does not clear one.
    let path = at(&job, "/pipeline/status");
    for (body, field) in [
        (json!({"people": [noor, ann.id], "status": null}), "people"),
        (json!({"people": [], "status": null}), "people"),
        (json!({"people": [noor]}), "status"),
    ] {
        assert_eq!(max.api.put(&path, body).await.wrong_fields("input.invalid"), [field]);
    }
    assert_eq!(stage(&max, &job).await, "withdrawn");
}

#[tokio::test]
async fn candidates_are_found_sorted_paged_and_exported_as_text() {
    let org = shared().await;
    let (max, ann) = (org.person("manager").await, org.person("interviewer").await);
    let job = position(&max, None, &[&ann]).await;
    let names = ["=1+1", "a;=1+1;b", "Émile <O’Brien> & Co", "Łucja Møller", "Zoë Müller"];
    let ids = add(&max, &job, names).await;
    interview(&max, &job, &ids[3]).await;
    let found = async |query: &str| column(&max, &job, query, "display_name").await;
    assert_eq!(found("sort=name").await, names);
    assert_eq!(found("sort=name&order=desc&limit=2&cursor=1").await, [names[3], names[2]]);
    assert_eq!(found("sort=interview&limit=1").await, [names[3]]);
    assert_eq!(found("cursor=4").await, [names[3]]);
    assert_eq!(found("q=MOLLER,+lucja").await, [names[3]]);
    assert_eq!(found("q=o%27brien").await, [names[2]]);
    assert!(found("q=%25").await.is_empty());
    let first = page(&max, &job, "limit=4").await;
    assert_eq!(json!([first["next"], first["total"]]), json!(["4", 5]));
    for query in ["stage=famous", "sort=score", "people=1", "cursor=x", "q=a+b+c+d+e+f+g+h+i"] {
        let reply = max.api.get(&at(&job, &format!("/pipeline?{query}"))).await;
        assert!((400..500).contains(&reply.status), "{query}: {}", reply.text());
    }

    let file = max.api.get(&at(&job, "/export?sort=name")).await;
    assert!(file.header("content-disposition").ends_with("\"night-baker-candidates.xlsx\""));
    let mut workbook = Xlsx::new(Cursor::new(file.body.to_vec())).unwrap();
    let sheet = workbook.worksheet_range_at(0).unwrap().unwrap();
    let cells: Vec<Data> = sheet.rows().skip(1).map(|row| row[0].clone()).collect();
    assert_eq!(cells, names.map(|name| Data::String(name.to_owned())));
    assert!(sheet.rows().skip(1).all(|row| row.iter().any(|c| matches!(c, Data::DateTime(_)))));

    let selected = format!("/export?format=csv&people={},{}", ids[1], ids[4]);
    let csv = max.api.get(&at(&job, &selected)).await.text();
    assert!(csv.starts_with("\u{FEFF}Name,") && csv.contains("Zoë Müller"), "{csv}");
    assert!(csv.lines().count() == 3 && csv.contains("a;'=1+1;b"), "{csv}");

    // A corrected name is found, and an erased candidate leaves the counts.
    let person = format!("/api/v1/people/{}", ids[4]);
    org.admin.api.patch(&person, json!({"display_name": "Bea Müller"})).await.ok(200);
    assert_eq!(found("q=bea+muller").await, ["Bea Müller"]);
    set_status(&max, &job, &[&ids[4]], json!("withdrawn")).await;
    assert!(org.admin.api.delete(&person).await.status < 300);
    assert_eq!(page(&max, &job, "").await["total"], 4);
}

#[tokio::test]
async fn the_upgrade_indexes_an_existing_pipeline() {
    let old = Scenario::open("profiles-16").await;
    let (admin, job) = (&old.org.admin, old.record("pipeline"));

    let stages = column(admin, &job, "sort=name", "stage").await;
    assert_eq!(stages, ["awaiting_scorecards", "offer", "to_schedule"]);
    assert_eq!(column(admin, &job, "q=emile", "display_name").await, ["Émile"]);
    assert_eq!(column(admin, &job, "stage=offer", "display_name").await, ["Ben"]);
    assert_eq!(stage(admin, &old.record("second")).await, "rejected");
}
