//! Hiring tests: kits, positions, appointments, scorecards, decisions, statistics and the
//! candidate's side.

mod access;
mod answer_evidence;
mod applicants;
mod availability;
mod booking;
pub(crate) mod candidate_page;
mod candidate_privacy;
mod erased_staff;
mod funnel;
mod guest_links;
mod guests;
mod held_elsewhere;
mod identity;
pub(crate) mod intake;
mod kit_code;
mod kit_essential;
mod kit_languages;
mod kit_quota;
mod kits;
mod languages;
pub(crate) mod leaks;
pub(crate) mod mail;
mod notebook;
mod pipeline;
mod position_answers;
mod position_plan;
mod positions;
mod quotes;
mod revision;
mod role_changes;
mod room;
mod scorecards;
mod screening;
mod search;
mod sequences;
pub(crate) mod spoken;
mod staff;
mod statistics;
mod tasks;
mod weak_matches;

use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{SystemTime, UNIX_EPOCH};

use greenroom_domain::time::Time;
use serde_json::{Value, json};

use crate::api::{Api, text};
use crate::deadline::until;
use crate::fixtures;
use crate::http::delivery::smtp_server::SmtpServer;
use crate::org::{Org, Person, token_of};

/// The competencies of most test kits, in order.
pub(crate) const COMPETENCIES: [&str; 2] = ["craft", "care"];

/// A kit with a unique id and a question for each competency.
pub(crate) fn kit(competencies: &[&str]) -> Value {
    static NEXT: AtomicU32 = AtomicU32::new(1);
    let levels = ["Leaves it", "Asks for it", "Does it", "Sees it coming", "Teaches it"];
    let competency = |id: &&str| {
        let name = id.to_uppercase();
        json!({"id": id, "name": name, "about": "Daily work", "anchors": levels})
    };
    let question = |id: &&str| {
        let words = format!("When was {id} needed?");
        json!({"id": format!("ask-{id}"), "text": words, "competency": id})
    };
    json!({
        "id": format!("kit-{}", NEXT.fetch_add(1, Ordering::Relaxed)),
        "title": "Bakers",
        "role": "Baker",
        "competencies": competencies.iter().map(competency).collect::<Value>(),
        "questions": competencies.iter().map(question).collect::<Value>(),
    })
}

/// Publishes a kit and returns its id.
pub(crate) async fn publish(author: &Api, kit: Value) -> String {
    text(&author.post("/api/v1/kits", kit).await.ok(201)["id"])
}

/// A live interview with this kit, owned by the first interviewer.
pub(crate) async fn panel(kit: &str, interviewers: &[&Person], candidate: &Person) -> Value {
    let body = json!({"kind": "live", "title": "First round", "kit_id": kit});
    let owner = interviewers[0];
    let live = owner.api.post("/api/v1/interviews", body).await.ok(201);
    for person in &interviewers[1..] {
        add_member(owner, &live, person, "interviewer").await;
    }
    add_member(owner, &live, candidate, "candidate").await;
    live
}

async fn add_member(owner: &Person, live: &Value, person: &Person, part: &str) {
    let body = json!({"person_id": person.id, "part": part});
    owner.api.post(&fixtures::path(live, "/members"), body).await.ok(201);
}

/// A complete scorecard with the same rating for each competency.
fn card(competencies: &[&str], rating: u8) -> Value {
    let rated = |id: &&str| {
        let evidence = format!("“I saw to the {id}”");
        json!({"competency": id, "rating": rating, "evidence": evidence})
    };
    let ratings: Value = competencies.iter().map(rated).collect();
    json!({"ratings": ratings, "recommendation": "yes", "summary": "As seen"})
}

/// Fills in a person's scorecard and submits it.
async fn submit(person: &Person, live: &Value, card: Value) -> Value {
    let own = fixtures::path(live, "/scorecards/me");
    person.api.put(&own, card).await.ok(200);
    person.api.post(&format!("{own}/submit"), json!({})).await.ok(200)
}

/// A position that asks for demographics and has one round with these interviewers.
pub(crate) async fn position(
    manager: &Person,
    kit: Option<&str>,
    interviewers: &[&Person],
) -> Value {
    let interviewers: Vec<&str> = interviewers.iter().map(|one| one.id.as_str()).collect();
    let round = json!({
        "id": "first", "title": "First round", "minutes": 45, "interviewers": interviewers,
    });
    let body = json!({
        "title": "Night baker", "kit_id": kit, "rounds": [round], "asks_demographics": true,
    });
    manager.api.post("/api/v1/positions", body).await.ok(201)
}

/// The path of a position, followed by `rest`.
pub(crate) fn at(position: &Value, rest: &str) -> String {
    format!("/api/v1/positions/{}{rest}", text(&position["id"]))
}

/// Schedules a candidate in the first round, a week from now.
async fn appoint(manager: &Person, position: &Value, candidate: &str) -> Value {
    let body = json!({
        "candidate": candidate, "round": position["rounds"][0]["id"], "starts_at": in_days(7),
        "time_zone": "Europe/Berlin",
    });
    manager.api.post(&at(position, "/interviews"), body).await.ok(201)
}

/// Opens a guest session with the link in a person's email.
async fn open_guest_session(org: &Org, appointment: &Value, email: &str) -> Api {
    let body = json!({"token": invitation(appointment, email)});
    let login = org.node.api().post("/api/v1/auth/accept", body).await.ok(200);
    Person::of(&org.node.api(), login).api
}

/// Opens a guest session with the link that was emailed to a candidate.
async fn open_emailed_session(org: &Org, smtp: &SmtpServer, email: &str) -> Api {
    let find = async || smtp.emails_to(email).into_iter().rfind(|one| one.contains("/invite#"));
    let body = json!({"token": mail::token(&until("the invitation", find).await)});
    let login = org.node.api().post("/api/v1/auth/accept", body).await.ok(200);
    Person::of(&org.node.api(), login).api
}

/// The guest link token in a person's email.
fn invitation(appointment: &Value, email: &str) -> String {
    let emails = appointment["letters"].as_array().unwrap();
    let entry = emails.iter().find(|one| one["email"] == email).expect("a letter");
    let words = text(&entry["text"]);
    let link = words.lines().find(|line| line.contains("/invite#")).expect("a link in it");
    token_of(&json!(link))
}

/// Adds a person with an account to the position and schedules their interview.
async fn schedule(manager: &Person, position: &Value, candidate: &Person) -> Value {
    let body = json!({"candidates": [{"email": candidate.email}]});
    manager.api.post(&at(position, "/candidates"), body).await.ok(200);
    let appointment = appoint(manager, position, &candidate.id).await;
    let path = format!("/api/v1/interviews/{}", text(&appointment["interview_id"]));
    manager.api.get(&path).await.ok(200)
}

/// The time this many days from now.
fn in_days(days: i64) -> String {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_millis() as i64;
    Time(now).plus_ms(days * 24 * 60 * 60 * 1_000).to_string()
}
