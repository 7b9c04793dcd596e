//! The daily reminder to practise, against a mock SMTP server. The domain's tests play whole weeks.

use std::time::UNIX_EPOCH;

use greenroom_domain::time::Day;
use hyper::Method;
use serde_json::{Value, json};

use super::emails::{confirm, email, token, with_mail};
use super::joining::Class;
use crate::api::{Api, text};
use crate::deadline::until;
use crate::fixtures::{self, ANSWER};
use crate::hiring::leaks::unpacked;
use crate::job_ads::{AD, save};
use crate::org::{Org, Person, shared};

const UNSUBSCRIBE: &str = "/api/v1/reminders/unsubscribe?token=";

/// A zone in which it is just after noon, and its date.
fn noon() -> (String, Day) {
    let hours = (UNIX_EPOCH.elapsed().unwrap().as_secs() / 3_600) as i64;
    (format!("Etc/GMT{:+}", hours % 24 - 12), Day(hours / 24))
}

/// Saves a job whose interview is in this many days, and returns the path of its reminder.
async fn job(api: &Api, days: i64) -> String {
    let ad = save(api, AD).await;
    api.patch(&ad, json!({"interview_date": Day(noon().1.0 + days)})).await.ok(200);
    format!("{ad}/reminder")
}

fn at_noon() -> Value {
    json!({"time": "12:00", "time_zone": noon().0})
}

async fn reminded(api: &Api, days: i64) -> String {
    let path = job(api, days).await;
    assert_eq!(api.put(&path, at_noon()).await.ok(200)["enabled"], true);
    path
}

fn count(org: &Org, rows: &str) -> u32 {
    let db = rusqlite::Connection::open(org.node.data_dir().join("state.db")).unwrap();
    db.query_row(&format!("SELECT count(*) FROM {rows}"), [], |row| row.get(0)).unwrap()
}

/// Restarts the node as if it had been down since long before noon, and waits for its worker.
async fn restart_overdue(org: &mut Org, people: &mut [Person]) {
    org.node.terminate();
    let db = rusqlite::Connection::open(org.node.data_dir().join("state.db")).unwrap();
    db.execute("UPDATE practice_reminder SET next_at = 0", []).unwrap();
    drop(db);
    org.node.restart();
    for person in people.iter_mut().chain([&mut org.admin]) {
        person.api = person.api.at(org.node.address());
    }

    let is_done = || count(org, "practice_reminder WHERE next_at = 0") == 0;
    until("the worker", async || is_done().then_some(())).await;
}

#[tokio::test]
async fn one_discreet_email_goes_to_those_who_need_it_and_one_click_stops_it() {
    let (mut org, smtp) = with_mail().await;
    let mut people = Vec::new();
    for _ in 0..4 {
        people.push(org.person("candidate").await);
    }
    let jobs = [reminded(&people[0].api, 9).await, reminded(&people[0].api, 4).await];
    reminded(&people[1].api, 4).await;
    fixtures::answer(&people[1].api, &fixtures::started(&people[1].api).await, 0, ANSWER).await;
    let removed = reminded(&people[2].api, 4).await;
    people[2].api.delete(removed.trim_end_matches("/reminder")).await.ok(204);
    reminded(&people[3].api, 4).await;
    let account = format!("/api/v1/people/{}", people[3].id);
    org.admin.api.patch(&account, json!({"disabled": true})).await.ok(200);

    restart_overdue(&mut org, &mut people).await;
    let mail = email(&smtp, &people[0].email, "Your interview is in 4 days").await;
    let secret = token(&smtp, &people[0].email, "/unsubscribe#").await;
    assert!(mail.contains(&format!("/jobs/{}", jobs[1].split('/').nth(5).unwrap())), "{mail}");
    assert!(mail.contains(&format!("{UNSUBSCRIBE}{secret}>")), "{mail}");
    assert!(mail.contains("List-Unsubscribe=One-Click"), "{mail}");
    assert!(!mail.contains("Warehouse") && !mail.contains("Harbour"), "{mail}");

    restart_overdue(&mut org, &mut people).await;
    assert_eq!(count(&org, "email_log WHERE event = 'practice.reminder'"), 1);

    let (api, visitor, link) = (&people[0].api, org.node.api(), format!("{UNSUBSCRIBE}{secret}"));
    assert_eq!(visitor.get(&link).await.header("location"), format!("/unsubscribe#{secret}"));
    assert_eq!(api.get(&jobs[0]).await.ok(200)["enabled"], true, "a scanner changes nothing");
    assert_eq!(visitor.clone().bearer(&secret).get("/api/v1/me").await.status, 401);
    visitor.post(&format!("{link}x"), json!({})).await.refused(404, "not_found");

    // The link of an old email also stops a reminder that was turned on again.
    for _ in 0..2 {
        api.put(&jobs[0], at_noon()).await.ok(200);
        let form = "application/x-www-form-urlencoded";
        let click = visitor.call(Method::POST, &link).text(form, "List-Unsubscribe=One-Click");
        click.send().await.ok(204);
        for job in &jobs {
            assert_eq!(api.get(job).await.ok(200)["enabled"], false);
        }
    }
}

#[tokio::test]
async fn a_reminder_needs_a_confirmed_address_and_follows_its_account() {
    let (org, smtp) = with_mail().await;
    let (admin, ann) = (&org.admin.api, org.person("candidate").await);
    let own = reminded(&ann.api, 9).await;
    let second = Class::of(&org).await.join(&ann.email).await;
    let path = job(&second.api, 4).await;
    assert_eq!(second.api.get(&path).await.ok(200)["email"], "unconfirmed");
    second.api.put(&path, at_noon()).await.refused(409, "conflict.state");

    // Confirming combines the two accounts.
    confirm(&smtp, &second).await;
    assert!(ann.api.get(&own).await.ok(200)["next_at"].is_string());
    assert_eq!(ann.api.get(&path).await.ok(200)["enabled"], false);
    ann.api.put(&path, at_noon()).await.ok(200);

    let hold = json!({"person_id": ann.id, "reason": "A claim"});
    let hold = admin.post("/api/v1/admin/holds", hold).await.ok(201);
    ann.api.delete(&path).await.ok(204);
    assert_eq!(
        ann.api.get(&path).await.ok(200)["enabled"],
        false,
        "a hold keeps no one subscribed"
    );

    let export = unpacked(&ann.api.get("/api/v1/me/export").await);
    let exported = &export["practice-reminder.json"];
    assert!(exported.contains("720") && !exported.contains("secret"), "{exported}");
    admin.delete(&format!("/api/v1/admin/holds/{}", text(&hold["id"]))).await.ok(204);
    assert_eq!(ann.api.delete("/api/v1/me").await.ok(200)["counts"]["practice_reminder"], 1);
}

#[tokio::test]
async fn without_mail_the_owner_gets_a_calendar_file_until_the_eve() {
    let org = shared().await;
    let (api, other) = (org.person("candidate").await.api, org.person("candidate").await.api);
    let path = job(&api, 4).await;
    assert_eq!(api.get(&path).await.ok(200)["email"], "unavailable");
    api.put(&path, at_noon()).await.refused(409, "conflict.state");

    let (zone, today) = (noon().0.replace('+', "%2B"), noon().1);
    let calendar = format!("{path}/calendar?time_zone={zone}&time=12:00");
    let file = api.get(&calendar).await.text();
    let day = |days| Day(today.0 + days).to_string().replace('-', "");
    assert!(file.contains(&format!(":{}T120000\r\n", day(1))), "{file}");
    assert!(file.contains(&format!("RRULE:FREQ=DAILY;UNTIL={}T", day(3))), "{file}");
    assert!(file.contains("BEGIN:VALARM") && !file.contains("Warehouse"), "{file}");

    // No yearly rule describes these zones.
    for zone in ["America/Vancouver", "Africa/Casablanca", "Asia/Jerusalem"] {
        let file = api.get(&format!("{path}/calendar?time_zone={zone}&time=12:00")).await.text();
        assert!(file.contains(&format!("DTSTART;TZID={zone}:")), "{file}");
        assert!(file.contains(&format!("TZID:{zone}\r\n")), "{file}");
    }

    let refusals =
        [other.get(&path).await, other.get(&calendar).await, other.put(&path, at_noon()).await];
    for reply in refusals.into_iter().chain([other.delete(&path).await]) {
        reply.refused(404, "not_found");
    }

    let tomorrow = job(&api, 1).await;
    for (path, query, field) in [
        (&path, "time=24:00&time_zone=UTC".to_owned(), "time"),
        (&path, "time=18:00&time_zone=Mars".to_owned(), "time_zone"),
        (&tomorrow, format!("time=12:00&time_zone={zone}"), "time"),
    ] {
        let reply = api.get(&format!("{path}/calendar?{query}")).await;
        assert_eq!(reply.wrong_fields("input.invalid"), [field], "{query}");
    }
}

fn with_outcome(outcome: Option<&str>) -> Value {
    json!({"rounds": {
        "next_kind": null, "past": [], "outcome": outcome, "figure": "", "questions_for_them": [],
    }})
}

#[tokio::test]
async fn an_outcome_stops_the_reminder_and_removing_it_starts_it_again() {
    let (mut org, smtp) = with_mail().await;
    let mut people = [org.person("candidate").await];
    let path = reminded(&people[0].api, 4).await;
    let ad = path.trim_end_matches("/reminder");
    people[0].api.patch(ad, with_outcome(Some("hired"))).await.ok(200);
    people[0].api.put(&path, at_noon()).await.refused(409, "conflict.state");

    restart_overdue(&mut org, &mut people).await;
    assert_eq!(count(&org, "practice_reminder WHERE sent_at NOT NULL OR next_at NOT NULL"), 0);
    assert_eq!(people[0].api.get(&path).await.ok(200)["enabled"], false);

    people[0].api.patch(ad, with_outcome(None)).await.ok(200);
    email(&smtp, &people[0].email, "Your interview is in 4 days").await;
}

#[tokio::test]
async fn a_jobs_rounds_follow_an_account_that_is_combined() {
    let (org, smtp) = with_mail().await;
    let ann = org.person("candidate").await;
    let second = Class::of(&org).await.join(&ann.email).await;
    let ad = save(&second.api, AD).await;
    second.api.patch(&ad, with_outcome(Some("hired"))).await.ok(200);

    confirm(&smtp, &second).await;
    assert_eq!(ann.api.get(&ad).await.ok(200)["rounds"]["outcome"], "hired");
}
