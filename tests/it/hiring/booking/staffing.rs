//! Interviewers who decline or leave, and owners who change: candidates keep their times and links.

use serde_json::{Value, json};

use super::{Opening, set_hours, utc};
use crate::api::{Reply, text};
use crate::deadline::until_idle;
use crate::hiring::access::{count, decide, hold_interview, interview, named, with_mail};
use crate::org::{Org, Person, shared};

async fn listed(viewer: &Person, list: &str) -> Vec<Value> {
    viewer.api.get("/api/v1/me/today").await.ok(200)[list].as_array().unwrap().clone()
}

/// The reasons for each panel that is a task, and the kinds of the other tasks.
async fn tasks(viewer: &Person) -> Vec<String> {
    let name = |task: &Value| text(task.pointer("/vacancies/0/reason").unwrap_or(&task["kind"]));
    listed(viewer, "tasks").await.iter().map(name).collect()
}

fn path(booked: &Value, rest: &str) -> String {
    format!("/api/v1/interviews/{}{rest}", text(&booked["interview_id"]))
}

async fn decline(person: &Person, booked: &Value, declined: bool) -> Reply {
    person.api.put(&path(booked, "/attendance"), json!({"declined": declined})).await
}

/// Removes a person in one of the ways that need no handover.
async fn leave(org: &Org, person: &Person, how: &str) {
    let (admin, account) = (&org.admin.api, format!("/api/v1/people/{}", person.id));
    match how {
        "disabled" => admin.patch(&account, json!({"disabled": true})).await.ok(200),
        "ineligible" => admin.patch(&account, json!({"role": "candidate"})).await.ok(200),
        _ => admin.delete(&account).await.ok(204),
    };
}

async fn with_hours(org: &Org, hours: (&str, &str)) -> Person {
    let person = org.person("interviewer").await;
    set_hours(&person, hours, json!({})).await;
    person
}

async fn all_sent(org: &Org) {
    let due = "SELECT (SELECT count(*) FROM delivery WHERE again_at IS NOT NULL)
        + (SELECT count(*) FROM alert WHERE NOT notified)";
    until_idle("the emails", async || (count(&org.node, due) == 0).then_some(())).await;
}

async fn edit(opening: &Opening, fields: Value) {
    let body = json!({"title": "Baker", "rounds": opening.position["rounds"]});
    opening.manager.api.put(&opening.path(""), super::merged(body, fields)).await.ok(200);
}

#[tokio::test]
async fn a_decline_sends_one_email_and_the_swap_leaves_the_candidate_alone() {
    let (org, smtp) = with_mail().await;
    let opening = Opening::new(&org, 1).await;
    let (owner, ill) = (&opening.manager, &opening.panel[0]);
    let free = with_hours(&org, ("09:00", "12:00")).await;
    let late = with_hours(&org, ("14:00", "17:00")).await;
    let busy = with_hours(&org, ("09:00", "12:00")).await;
    opening.invite(json!({"interviewers": [busy.id]})).await.book("09:30").await.ok(201);
    let link = opening.invite(json!({})).await;
    let booked = link.book("09:00").await.ok(201);
    decline(&free, &booked, true).await.refused(404, "not_found");
    decline(owner, &booked, true).await.refused(403, "access.denied");
    decline(ill, &booked, true).await.ok(200);
    all_sent(&org).await;
    decline(ill, &booked, false).await.ok(200);
    assert!(tasks(owner).await.is_empty());
    decline(ill, &booked, true).await.ok(200);
    all_sent(&org).await;
    assert_eq!(tasks(owner).await, ["declined"]);
    assert!(listed(owner, "alerts").await.is_empty());
    let emails = smtp.emails_to(&owner.email);
    assert_eq!(emails.iter().filter(|email| email.contains("Choose a replacement")).count(), 1);

    let swap = path(&booked, "/substitutes");
    assert_eq!(ill.api.get(&swap).await.ok(200)["substitutes"], json!([]));
    let found = owner.api.get(&swap).await.ok(200)["substitutes"].take();
    let order: Vec<_> = found.as_array().unwrap().iter().map(|one| text(&one["status"])).collect();
    assert_eq!(order, ["free", "unknown", "unknown", "outside_hours", "busy"]);
    let id = |n: usize| text(&found[n]["person"]["id"]);
    assert_eq!([id(0), id(3), id(4)], [&*free.id, &*late.id, &*busy.id]);
    for joins in [None, Some(&ill.id), Some(&link.candidate)] {
        let reply = owner.api.post(&swap, json!({"leaves": ill.id, "joins": joins})).await;
        assert_eq!(reply.wrong_fields("input.invalid"), ["joins"]);
    }
    let to_candidate = format!("SELECT count(*) FROM delivery WHERE person = '{}'", link.candidate);
    let before = count(&org.node, &to_candidate);
    let body = json!({"leaves": ill.id, "joins": free.id});
    owner.api.post(&swap, body.clone()).await.ok(200);
    owner.api.post(&swap, body).await.refused(409, "conflict.state");
    all_sent(&org).await;
    assert!(tasks(owner).await.is_empty());
    assert_eq!(count(&org.node, &to_candidate), before);
    assert!(smtp.emails_to(&ill.email).concat().contains("METHOD:CANCEL"));
    assert!(smtp.emails_to(&free.email).concat().contains("METHOD:REQUEST"));
    assert_eq!(link.page().await["details"]["interview"]["starts_at"], utc("09:00"));

    decline(&free, &booked, true).await.ok(200);
    link.reschedule("11:00").await.ok(200);
    assert!(tasks(owner).await.is_empty(), "a new time is a new invitation");
}

#[tokio::test]
async fn however_interviewers_leave_links_work_or_a_task_says_why() {
    let org = shared().await;
    for how in ["disabled", "ineligible", "erased"] {
        let opening = Opening::new(org, 2).await;
        let owner = &opening.manager;
        let moves = opening.invite(json!({})).await;
        let booked = moves.book("09:00").await.ok(201);
        let link = opening.invite(json!({})).await;
        let times = link.times().await;
        leave(org, &opening.panel[1], how).await;
        assert_eq!(tasks(owner).await, [how]);
        assert_eq!(link.times().await, times, "{how}");
        assert!(!moves.times().await.is_empty(), "{how}: a booked link can still reschedule");
        assert!(listed(owner, "alerts").await.is_empty());

        leave(org, &opening.panel[0], how).await;
        let alert = listed(owner, "alerts").await.remove(0);
        assert_eq!(alert["kind"], "unstaffed");
        assert_eq!(alert["person_id"], link.candidate);
        let next = with_hours(org, ("14:00", "15:00")).await;
        let mut rounds = opening.position["rounds"].clone();
        rounds[0]["interviewers"].as_array_mut().unwrap().push(json!(next.id));
        edit(&opening, json!({"rounds": rounds})).await;
        assert!(listed(owner, "alerts").await.is_empty());
        assert_eq!(opening.invite(json!({})).await.times().await, ["14:00"]);
        link.book("14:00").await.ok(201);

        let swap = path(&booked, "/substitutes");
        for vacancy in owner.api.get(&swap).await.ok(200)["vacancies"].as_array().unwrap() {
            let body = json!({"leaves": vacancy["person"]["id"], "joins": next.id});
            owner.api.post(&swap, body).await.ok(200);
        }
        assert!(tasks(owner).await.is_empty(), "{how}");
        hold_interview(&next, &interview(&booked)).await;
    }
}

#[tokio::test]
async fn tasks_follow_the_owner_and_then_fall_to_an_admin() {
    let (org, smtp) = with_mail().await;
    let opening = Opening::new(&org, 1).await;
    let (first, second) = (&opening.manager, named(&org, "Mona", "manager").await);
    let held = opening.invite(json!({})).await.book("09:00").await.ok(201);
    hold_interview(&opening.panel[0], &interview(&held)).await;
    let ahead = opening.invite(json!({})).await.book("10:00").await.ok(201);
    let link = opening.invite(json!({})).await;
    let owner = opening.path("/owner");
    let reply = first.api.put(&owner, json!({"owner": opening.panel[0].id})).await;
    assert_eq!(reply.wrong_fields("input.invalid"), ["owner"]);
    first.api.put(&owner, json!({"owner": second.id})).await.ok(200);
    link.post("/no-time", json!({"note": "Evenings"})).await.ok(204);
    all_sent(&org).await;
    for (person, expected) in [(first, 0), (&second, 1)] {
        assert_eq!(listed(person, "alerts").await.len(), expected);
        assert_eq!(tasks(person).await.len(), expected);
        let emails = smtp.emails_to(&person.email);
        assert_eq!(emails.iter().filter(|one| one.contains("None of the times")).count(), expected);
    }

    edit(&opening, json!({"deciders": [second.id], "deciders_only": true})).await;
    first.api.put(&owner, json!({"owner": first.id})).await.refused(403, "access.denied");
    decide(&org.admin.api, &interview(&held), "advance").await.refused(403, "access.denied");
    leave(&org, &second, "disabled").await;
    leave(&org, &opening.panel[0], "erased").await;
    assert_eq!(first.api.get(&owner).await.ok(200)["responsible"]["id"], org.admin.id);
    assert_eq!(tasks(&org.admin).await, ["decision", "erased"]);
    decide(&first.api, &interview(&held), "advance").await.refused(403, "access.denied");
    decide(&org.admin.api, &interview(&held), "advance").await.ok(200);
    org.admin.api.post(&path(&ahead, "/cancel"), json!({})).await.ok(200);
    assert!(tasks(&org.admin).await.is_empty());
}

#[tokio::test]
async fn a_handover_passes_on_everything_that_the_successor_can_take() {
    let org = shared().await;
    let opening = Opening::new(org, 0).await;
    let (leaver, next) = (&opening.manager, org.person("manager").await);
    for person in [leaver, &next] {
        set_hours(person, ("09:00", "13:00"), json!({})).await;
    }
    let mut rounds = opening.position["rounds"].clone();
    rounds[0]["interviewers"] = json!([leaver.id]);
    edit(&opening, json!({"rounds": rounds, "restricted": true, "deciders_only": true})).await;
    leaver.api.post("/api/v1/positions", json!({"title": "Porter"})).await.ok(201);
    let mut booked = Vec::new();
    for clock in ["11:00", "10:00", "09:00"] {
        booked.push(opening.invite(json!({})).await.book(clock).await.ok(201));
    }
    hold_interview(leaver, &interview(&booked[2])).await;
    opening.invite(json!({"interviewers": [next.id]})).await.book("11:00").await.ok(201);
    let link = opening.invite(json!({})).await;

    let (admin, handover) = (&org.admin.api, format!("/api/v1/people/{}/handover", leaver.id));
    let sizes = |work: &Value| {
        ["positions", "interviews", "scorecards"].map(|list| work[list].as_array().unwrap().len())
    };
    let work = admin.get(&format!("{handover}?interviewer={}", next.id)).await.ok(200);
    assert_eq!(sizes(&work), [2, 2, 1]);
    assert_eq!(work["positions"][0]["booking_links"], 1);
    assert_eq!([0, 1].map(|n| text(&work["interviews"][n]["status"])), ["free", "busy"]);
    let reply = admin.post(&handover, json!({"manager": leaver.id})).await;
    assert_eq!(reply.wrong_fields("input.invalid"), ["manager"]);
    let body = json!({"manager": next.id, "interviewer": next.id, "close_scorecards": true});
    for more in [true, false] {
        assert_eq!(admin.post(&handover, body.clone()).await.ok(200)["more"], more);
    }
    assert_eq!(sizes(&admin.get(&handover).await.ok(200)), [0, 1, 0]);

    leave(org, leaver, "disabled").await;
    assert_eq!(tasks(&next).await, ["decision", "disabled"]);
    let position = next.api.get(&opening.path("")).await.ok(200);
    assert_eq!(position["deciders"], json!([next.id]));
    assert_eq!(position["rounds"][0]["interviewers"], json!([next.id]));
    link.book("12:00").await.ok(201);
    assert_eq!(listed(&next, "upcoming").await.len(), 3);
    assert_eq!(link.page().await["details"]["is_limited"], true, "the leaver saw this copy");
    link.post("/withdraw", json!({})).await.refused(403, "access.denied");
}

#[tokio::test]
async fn a_link_follows_its_round_and_reports_an_interviewer_who_applies() {
    let org = shared().await;
    let opening = Opening::new(org, 1).await;
    let link = opening.invite(json!({})).await;
    let next = with_hours(org, ("14:00", "15:00")).await;
    let mut rounds = opening.position["rounds"].clone();
    rounds[0]["interviewers"] = json!([next.id]);
    edit(&opening, json!({"rounds": rounds})).await;
    assert_eq!(link.times().await, ["14:00"]);

    opening.invite(json!({})).await.book("14:00").await.ok(201);
    let body = json!({"candidates": [{"email": next.email}]});
    opening.manager.api.post(&opening.path("/candidates"), body).await.ok(200);
    assert_eq!(tasks(&opening.manager).await, ["ineligible"]);
    assert_eq!(listed(&opening.manager, "alerts").await[0]["kind"], "unstaffed");
}
