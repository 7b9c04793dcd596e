//! Slots with large calendars. `--nocapture` prints their server time and that of a pipeline page.

use axum::Router;
use axum::extract::Path;
use axum::routing::get;
use greenroom_domain::time::{Day, Time};
use serde_json::{Value, json};
use tokio::net::TcpListener;

use super::seed::{Team, in_hours, organisation};
use crate::api::{Api, items, text};
use crate::org::{fresh_email, token_of};

const INTERVIEWERS: i64 = 5;
const DAYS: i64 = 28;
const EVENTS: i64 = 2_000;
const SAMPLES: usize = 21;

/// The worst case: every event is within the four weeks, and none can be merged with another. Only
/// 14:00 to 18:00 is free.
fn feed(first: Day, interviewer: i64) -> String {
    let mut lines = vec!["BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:test".to_owned()];
    for n in 0..EVENTS {
        let date = Day(first.0 + n % DAYS).to_string().replace('-', "");
        let end = 14 * 60 - n / DAYS * 11 - interviewer;
        let at = |minute: i64| format!("{date}T{:02}{:02}00Z", minute / 60, minute % 60);
        lines.push(format!("BEGIN:VEVENT\r\nUID:{interviewer}-{n}\r\nSUMMARY:Meeting"));
        lines.push(format!("DTSTART:{}\r\nDTEND:{}\r\nEND:VEVENT", at(end - 5), at(end)));
    }
    lines.join("\r\n") + "\r\nEND:VCALENDAR\r\n"
}

/// The seconds that the node has spent on slots and on pipeline pages, by its own metrics.
async fn server_seconds(admin: &Api) -> [f64; 2] {
    let metrics = admin.get("/metrics").await.text();
    ["/booking/slots\"", "/pipeline\""].map(|route| {
        let mut lines = metrics.lines().filter(|line| line.contains(route));
        let sum = lines.find(|line| line.starts_with("greenroom_http_request_seconds_sum"));
        sum.unwrap().rsplit(' ').next().unwrap().parse().unwrap()
    })
}

#[tokio::test]
async fn slots_avoid_every_event_of_five_large_calendars() {
    let first = Time::parse(&in_hours(48)).unwrap().day();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let host = listener.local_addr().unwrap();
    let serve = move |Path(n): Path<i64>| async move { feed(first, n) };
    let feeds = Router::new().route("/{n}", get(serve));
    tokio::spawn(async { axum::serve(listener, feeds).await });
    let org = organisation(&[&format!("GREENROOM_CALENDAR_HOSTS={host}")]).await;
    let team = Team::new(&org).await;
    let manager = &team.manager.api;
    let mut panel = Vec::new();
    for n in 0..INTERVIEWERS {
        let person = org.person("interviewer").await;
        let weekly = (1..=7).map(|day| json!({"day": day, "from": "08:00", "to": "18:00"}));
        let hours = json!({"time_zone": "Etc/UTC", "weekly": weekly.collect::<Value>()});
        person.api.put("/api/v1/me/availability", hours).await.ok(200);
        let calendar = json!({"url": format!("http://{host}/{n}")});
        person.api.put("/api/v1/me/availability/calendar", calendar).await.ok(200);
        panel.push(person.id);
    }
    let rows: Value = (0..50).map(|_| json!({"email": fresh_email("applicant")})).collect();
    manager.post(&team.path("/candidates"), json!({"candidates": rows})).await.ok(200);
    let pipeline = team.path("/pipeline");
    let page = items(&manager.get(&pipeline).await.ok(200));
    let offer = json!({"candidate": page[0]["person_id"], "round": "first", "from": first,
        "until": Day(first.0 + DAYS - 1), "interviewers": panel});
    let token = token_of(&manager.post(&team.path("/booking-links"), offer).await.ok(201)["url"]);
    let guest = org.node.api();
    let load = async || guest.post("/api/v1/booking/slots", json!({"token": token})).await.ok(200);
    let slots = load().await["slots"].take();
    assert_eq!(slots.as_array().unwrap().len(), 7 * DAYS as usize);
    assert_eq!(text(&slots[0]), format!("{first}T14:00:00.000Z"));

    // The fastest of each is the one that other processes disturbed least.
    let mut fastest = [f64::MAX; 2];
    let mut before = server_seconds(&org.admin.api).await;
    for _ in 0..SAMPLES {
        load().await;
        manager.get(&pipeline).await.ok(200);
        let after = server_seconds(&org.admin.api).await;
        fastest = [0, 1].map(|n| fastest[n].min(after[n] - before[n]));
        before = after;
    }
    let [slots_ms, page_ms] = fastest.map(|seconds| seconds * 1e3);
    println!("slots: {slots_ms:.2} ms; a pipeline page of {}: {page_ms:.2} ms", page.len());
    let busy = json!({"token": token, "starts_at": format!("{first}T13:30:00Z")});
    guest.post("/api/v1/booking", busy).await.refused(409, "conflict.state");
}
