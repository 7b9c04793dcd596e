//! A refused request changes nothing, and each limit holds on every route that can reach it.

use futures_util::future::join_all;
use greenroom_domain::command::{Command, OutboxCommand};
use greenroom_domain::limit;
use hyper::Method;
use serde_json::{Value, json};

use super::seed::{Team, add_accounts, add_applicants, edit, organisation};
use crate::api::{Api, items, text};
use crate::org::{Org, fresh_email, shared};

/// What a refused request must leave as it is: people, interviews and the audit log.
async fn footprint(org: &Org) -> Value {
    let stats = org.admin.api.get("/api/v1/admin/stats").await.ok(200);
    let audit = org.admin.api.get("/api/v1/admin/audit?limit=10").await.ok(200);
    // A restarted node records its new port in the background.
    let newest = items(&audit).into_iter().find(|entry| entry["action"] != "cluster.place");
    json!([stats["people"], stats["interviews"], newest.unwrap()])
}

async fn refused_without_trace(org: &Org, api: &Api, path: &str, body: Value, status: u16) {
    let before = footprint(org).await;
    let reply = api.post(path, body).await;
    assert_eq!(reply.status, status, "{path}: {}", reply.text());
    assert_eq!(footprint(org).await, before, "{path}");
}

fn upload(people: usize) -> Value {
    let candidates = (0..people).map(|_| json!({"email": fresh_email("upload")}));
    json!({"candidates": candidates.collect::<Value>()})
}

#[tokio::test]
async fn a_refused_request_leaves_no_account() {
    let org = organisation(&[]).await;
    let team = Team::new(&org).await;
    let members = format!("{}/members", team.finished(&team.candidate().await, "first").await);
    let late = json!({"email": fresh_email("late"), "part": "observer"});
    refused_without_trace(&org, &team.interviewer.api, &members, late, 409).await;
    let (api, candidates) = (&team.manager.api, team.path("/candidates"));
    api.post(&team.path("/close"), json!({})).await.ok(200);
    refused_without_trace(&org, api, &candidates, upload(500), 409).await;
}

#[tokio::test]
async fn a_full_position_refuses_new_candidates_as_a_whole_and_takes_known_ones() {
    let mut org = organisation(&[]).await;
    let team = Team::new(&org).await;
    edit(&mut org, |db| add_applicants(db, &team.position, limit::CANDIDATES_MAX - 2));
    let (api, path) = (team.manager.api.at(org.node.address()), team.path("/candidates"));
    refused_without_trace(&org, &api, &path, upload(3), 409).await;
    let last = upload(2);
    assert_eq!(api.post(&path, last.clone()).await.ok(200)["added"], 2);
    assert_eq!(api.post(&path, last).await.ok(200)["known"], 2);
    refused_without_trace(&org, &api, &path, upload(1), 409).await;
}

#[tokio::test]
async fn an_upload_that_meets_the_limit_of_people_half_way_adds_no_account() {
    let mut org = organisation(&[]).await;
    let team = Team::new(&org).await;
    // With the admin and the team there is room for two more.
    edit(&mut org, |db| drop(add_accounts(db, "candidate", limit::PEOPLE_MAX - 5)));
    let (api, path) = (team.manager.api.at(org.node.address()), team.path("/candidates"));
    refused_without_trace(&org, &api, &path, upload(3), 409).await;
    assert_eq!(api.post(&path, upload(2)).await.ok(200)["added"], 2);
}

#[tokio::test]
async fn a_round_has_at_most_twenty_interviewers_however_they_are_added() {
    let mut org = organisation(&[]).await;
    let team = Team::new(&org).await;
    let (candidate, mut staff) = (team.candidate().await, Vec::new());
    edit(&mut org, |db| staff = add_accounts(db, "interviewer", limit::MEMBERS_MAX));
    // A manager who is on the panel leads the interview.
    staff.insert(0, team.manager.id.clone());
    let (api, path) = (team.manager.api.at(org.node.address()), team.path("/interviews"));
    let with_panel = |size: usize| {
        let mut body = Team::appointment(&candidate, "first", 48);
        body["interviewers"] = json!(staff[..size]);
        body
    };
    for size in [limit::INTERVIEWERS_MAX + 1, staff.len()] {
        refused_without_trace(&org, &api, &path, with_panel(size), 400).await;
    }
    let created = api.post(&path, with_panel(limit::INTERVIEWERS_MAX)).await.ok(201);
    assert_eq!(created["people"].as_array().unwrap().len(), limit::INTERVIEWERS_MAX + 1);
    let members = format!("/api/v1/interviews/{}/members", text(&created["interview_id"]));
    let one_more = |part: &str| json!({"person_id": staff[limit::INTERVIEWERS_MAX], "part": part});
    assert_eq!(api.post(&members, one_more("interviewer")).await.json()["code"], "room.full");
    api.post(&members, one_more("observer")).await.ok(201);
}

#[tokio::test]
async fn concurrent_uploads_of_the_same_people_all_succeed_and_a_repeated_one_is_replayed() {
    let team = Team::new(shared().await).await;
    let (api, path, body) = (&team.manager.api, team.path("/candidates"), upload(20));
    let send = |key| api.call(Method::POST, &path).key(key).json(&body).send();
    let replies = join_all(["a", "b", "c"].map(send)).await;
    let added: u64 = replies.iter().map(|reply| reply.ok(200)["added"].as_u64().unwrap()).sum();
    assert_eq!(added, 20);
    let again = send("a").await;
    assert_eq!((again.is_replayed(), again.ok(200)), (true, replies[0].json()));
}

#[tokio::test]
async fn a_name_made_from_an_email_address_keeps_the_limit_of_names() {
    let team = Team::new(shared().await).await;
    let long = || fresh_email(&"a".repeat(limit::NAME_BYTES_MAX + 20));
    let interview = team.schedule(&team.enter(&long()).await, "first", 48).await;
    let (api, body) = (&team.interviewer.api, json!({"email": long(), "part": "observer"}));
    api.post(&format!("{interview}/members"), body).await.ok(201);
    let appointment = api.get(&format!("{interview}/appointment")).await.ok(200);
    let people = appointment["people"].as_array().unwrap().iter();
    let lengths = people.map(|person| text(&person["display_name"]).len());
    assert_eq!(lengths.filter(|length| *length == limit::NAME_BYTES_MAX).count(), 2);
}

#[tokio::test]
async fn only_an_export_that_is_delivered_is_in_the_audit_log() {
    let org = organisation(&[]).await;
    let replies = join_all((0..12).map(|_| org.admin.api.get("/api/v1/me/export"))).await;
    let delivered = replies.iter().filter(|reply| reply.status == 200).count();
    let audit = org.admin.api.get("/api/v1/admin/audit?action=data.export").await.ok(200);
    assert_eq!(items(&audit).len(), delivered);
}

#[test]
fn the_emails_of_a_cancellation_are_accepted_whenever_the_cancellation_is() {
    assert!(Command::Outbox(OutboxCommand::Queue { deliveries: Vec::new() }).policy().is_vital);
}
