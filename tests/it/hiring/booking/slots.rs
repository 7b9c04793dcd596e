//! Which times a link offers.

use jiff::Timestamp;
use jiff::tz::TimeZone;
use serde_json::json;

use super::{Opening, clock_times, day, set_hours, utc};
use crate::org::shared;

#[tokio::test]
async fn panel_slots_are_the_common_free_time_and_only_those_can_be_booked() {
    let opening = Opening::new(shared().await, 2).await;
    // 09:15 to 12:15 UTC, against 09:00 to 12:00.
    set_hours(&opening.panel[1], ("15:00", "18:00"), json!({"time_zone": "Asia/Kathmandu"})).await;
    let first = opening.invite(json!({})).await;
    let second = opening.invite(json!({})).await;
    assert_eq!(opening.stage(&first).await, "choosing_time");
    assert_eq!(first.times().await, ["09:15", "09:30", "10:00", "10:30", "11:00"]);
    for outside in [utc("09:00"), utc("09:22"), utc("11:30"), format!("{}T10:15:00Z", day(8))] {
        first.post("", json!({"starts_at": outside})).await.refused(409, "conflict.state");
    }
    let booked = opening.appointment(&first.book("09:45").await.ok(201)).await;
    assert_eq!(booked["starts_at"], utc("09:45"));
    assert_eq!(booked["people"].as_array().unwrap().len(), 3);
    assert_eq!(opening.stage(&first).await, "scheduled");
    first.book("11:15").await.refused(409, "conflict.state");
    assert_eq!(second.times().await, ["10:30", "11:00"]);
    second.book("10:15").await.refused(409, "conflict.state");
    // It is no slot now, but it is free and may be on a page that was loaded earlier.
    second.book("11:15").await.ok(201);
}

#[tokio::test]
async fn slots_after_an_odd_start_are_round_in_the_zone_of_the_interviewer() {
    let opening = Opening::new(shared().await, 1).await;
    set_hours(&opening.panel[0], ("15:10", "17:00"), json!({"time_zone": "Asia/Kathmandu"})).await;
    // 15:10, 15:30 and 16:00 there.
    assert_eq!(opening.invite(json!({})).await.times().await, ["09:25", "09:45", "10:15"]);
}

#[tokio::test]
async fn slots_follow_clock_changes_and_exceptions_across_utc_midnight() {
    let opening = Opening::new(shared().await, 1).await;
    let link = opening.invite(json!({"from": day(3), "until": day(365)})).await;
    for name in ["America/New_York", "Australia/Lord_Howe", "Pacific/Kiritimati"] {
        set_hours(&opening.panel[0], ("09:00", "09:45"), json!({"time_zone": name})).await;
        let zone = TimeZone::get(name).unwrap();
        let slots: Vec<String> = serde_json::from_value(link.page().await["slots"].take()).unwrap();
        let local = |at: &String| zone.to_datetime(at.parse::<Timestamp>().unwrap()).to_string();
        let expected: Vec<String> = (3..=365).map(|n| format!("{}T09:00:00", day(n))).collect();
        assert_eq!(slots.iter().map(local).collect::<Vec<_>>(), expected, "{name}");
    }
    let early =
        json!({"from": day(7), "until": day(7), "hours": [{"from": "05:00", "to": "06:15"}]});
    let rules = json!({"time_zone": "Asia/Kolkata", "exceptions": [early]});
    set_hours(&opening.panel[0], ("09:00", "17:00"), rules).await;
    let link = opening.invite(json!({})).await;
    let before_midnight = format!("{}T23:30:00.000Z", day(6));
    assert_eq!(link.page().await["slots"], json!([before_midnight, utc("00:00")]));
    link.post("", json!({"starts_at": before_midnight})).await.ok(201);
}

#[tokio::test]
async fn a_pool_shares_the_load_and_skips_a_disabled_interviewer() {
    let org = shared().await;
    let opening = Opening::new(org, 2).await;
    let mut links = Vec::new();
    for (time, lead) in [("09:00", 0), ("10:00", 1), ("11:00", 0)] {
        let link = opening.invite(json!({"pool": true})).await;
        let booked = opening.appointment(&link.book(time).await.ok(201)).await;
        assert_eq!(booked["lead"], opening.panel[lead].id, "{time}");
        links.push(link);
    }
    let moved = opening.appointment(&links[2].reschedule("09:00").await.ok(200)).await;
    assert_eq!(moved["lead"], opening.panel[1].id);
    assert_eq!(moved["people"].as_array().unwrap().len(), 2);
    let pool = opening.invite(json!({"pool": true})).await;
    let panel = opening.invite(json!({})).await;
    let account = format!("/api/v1/people/{}", opening.panel[0].id);
    org.admin.api.patch(&account, json!({"disabled": true})).await.ok(200);
    assert_eq!(pool.times().await, ["10:45", "11:00"]);
    assert_eq!(panel.times().await, ["10:45", "11:00"]);
    let booked = opening.appointment(&panel.book("11:15").await.ok(201)).await;
    assert_eq!(booked["lead"], opening.panel[1].id);
    assert_eq!(booked["people"].as_array().unwrap().len(), 2);
}

#[tokio::test]
async fn times_picked_by_hand_need_no_hours_and_serve_fifty_candidates() {
    let org = shared().await;
    let opening = Opening::new(org, 1).await;
    let newcomer = org.person("interviewer").await;
    let candidates = opening.add_candidates(50).await;
    let mut body = json!({"candidates": candidates});
    let preview = opening.request("/preview", body.clone()).await.ok(200);
    assert_eq!([&preview["slots"], &preview["capacity"]], [5, 4]);
    body["interviewers"] = json!([newcomer.id]);
    let preview = opening.request("/preview", body.clone()).await.ok(200);
    assert_eq!((&preview["slots"], &preview["without_hours"]), (&json!(0), &body["interviewers"]));
    body["times"] = json!([utc("20:00"), utc("18:00"), utc("18:30")]);
    let sent = opening.request("", body).await.ok(201);
    assert_eq!(sent["emailed"], false);
    let [first, last] = [0, 49].map(|n| opening.link(&sent["links"][n]));
    assert_eq!(first.times().await, ["18:00", "18:30", "20:00"]);
    first.book("19:00").await.refused(409, "conflict.state");
    first.book("18:00").await.ok(201);
    assert_eq!(last.times().await, ["20:00"]);
}

#[tokio::test]
async fn extra_time_lengthens_the_slots_of_this_round_and_the_next() {
    let opening = Opening::new(shared().await, 1).await;
    let link = opening.invite(json!({})).await;
    let double = json!({"adjustments": {"more_time": 100}});
    assert_eq!(link.post("/adjustments", double.clone()).await.status, 204);
    assert_eq!(link.times().await, ["09:00", "09:30", "10:00", "10:30"]);
    link.book("11:00").await.refused(409, "conflict.state");
    assert_eq!(opening.appointment(&link.book("10:30").await.ok(201)).await["minutes"], 90);
    let next = opening.send(&link.candidate, json!({"round": "second"})).await.page().await;
    assert_eq!(next["minutes"], 90);
    assert_eq!(clock_times(&next), ["09:00"]);
    let late = opening.invite(json!({})).await;
    late.book("09:30").await.ok(201);
    assert_eq!(late.post("/adjustments", double).await.status, 204);
    assert_eq!(late.page().await["details"]["interview"]["overruns"], true);
    assert_eq!(opening.appointment(&late.reschedule("09:00").await.ok(200)).await["minutes"], 90);
    assert_eq!(late.page().await["details"]["interview"]["overruns"], false);
}

#[tokio::test]
async fn an_invalid_offer_names_its_field_and_sends_no_link() {
    let opening = Opening::new(shared().await, 1).await;
    let candidate = opening.add_candidates(1).await.remove(0);
    for (field, mut body) in [
        ("until", json!({"until": day(6)})),
        ("until", json!({"until": day(400)})),
        ("until", json!({"from": day(-9), "until": day(-3)})),
        ("from", json!({"from": "next week"})),
        ("round", json!({"round": "third"})),
        ("interviewers", json!({"interviewers": []})),
        ("interviewers", json!({"interviewers": [candidate]})),
        ("times", json!({"times": ["2020-01-01T10:00:00Z"]})),
        ("place", json!({"place": "two\nlines"})),
        ("candidate", json!({"candidates": [opening.manager.id]})),
    ] {
        body["candidate"] = json!(candidate);
        assert_eq!(opening.request("", body).await.wrong_fields("input.invalid"), [field]);
    }
    let page = opening.manager.api.get(&opening.path("/pipeline")).await.ok(200);
    assert_eq!(page["items"][0]["stage"], "to_schedule");
    let link = opening.send(&candidate, json!({"notice_hours": 9 * 24})).await;
    assert!(link.times().await.is_empty());
    link.book("09:00").await.refused(409, "conflict.state");
}
