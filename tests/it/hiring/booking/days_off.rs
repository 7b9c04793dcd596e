//! The organisation's days off.

use serde_json::{Value, json};

use super::{Opening, day, set_hours, utc};
use crate::org::Org;

const DAYS_OFF: &str = "/api/v1/days-off";

#[tokio::test]
async fn no_slot_is_offered_on_a_day_off_in_the_interviewers_zone() {
    let org = Org::start().await;
    let opening = Opening::new(&org, 1).await;
    let (manager, ann) = (&opening.manager.api, &opening.panel[0]);
    // In UTC, these hours are on the day before.
    set_hours(ann, ("07:00", "08:00"), json!({"time_zone": "Asia/Tokyo"})).await;
    let link = opening.invite(json!({"from": day(8), "until": day(8)})).await;
    let off = |from, until| json!({"from": day(from), "until": day(until), "name": "Holiday"});
    let change = async |body: Value| manager.patch(DAYS_OFF, body).await;
    ann.api.patch(DAYS_OFF, json!({"add": [off(8, 8)]})).await.refused(403, "access.denied");
    for wrong in [off(8, 7), off(8, 400)] {
        let reply = change(json!({"add": [off(8, 8), wrong]})).await;
        assert_eq!(reply.wrong_fields("input.invalid"), ["add[1].until"]);
    }
    change(json!({"add": [off(7, 7)]})).await.ok(200);
    assert_eq!(link.times().await, ["22:00"]);

    change(json!({"add": [off(8, 9)], "remove": [off(7, 7)]})).await.ok(200);
    let many: Value = (10..510).map(|n| off(n, n)).collect();
    assert_eq!(change(json!({"add": many})).await.wrong_fields("input.invalid"), ["add"]);
    assert_eq!(ann.api.get(DAYS_OFF).await.ok(200)["items"], json!([off(8, 9)]));
    assert!(link.times().await.is_empty());
    link.book("22:00").await.refused(409, "conflict.state");
    let week = ann.api.get(&format!("/api/v1/me/availability/week?from={}", day(9))).await.ok(200);
    assert_eq!((&week["days"][0]["day_off"], &week["days"][0]["free"]), (&off(8, 9), &json!([])));

    let by_hand = opening.invite(json!({"times": [utc("22:00")]})).await;
    by_hand.book("22:00").await.ok(201);
}
