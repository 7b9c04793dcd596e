//! What a candidate can do after booking, and when a link ends.

use std::io::{Cursor, read_to_string};

use greenroom_domain::time::Time;
use serde_json::json;

use super::{Link, Opening, set_hours, utc};
use crate::api::text;
use crate::hiring::{appoint, in_days, schedule};
use crate::org::{PASSWORD, fresh_email, shared, token_of};

async fn assert_ended(link: &Link, reason: &str) {
    let page = link.page().await;
    assert_eq!(page["state"], "ended");
    assert_eq!(page["ended_reason"], reason);
    assert!(page["contact"]["email"].is_string());
    assert_eq!((&page["slots"], &page["details"]), (&json!([]), &json!(null)));
    link.book("11:00").await.refused(409, "conflict.state");
    link.post("/withdraw", json!({})).await.refused(409, "conflict.state");
}

#[tokio::test]
async fn rescheduling_is_limited_until_staff_send_new_times_and_withdrawing_frees_the_slot() {
    let opening = Opening::new(shared().await, 1).await;
    let link = opening.invite(json!({})).await;
    let rival = opening.invite(json!({})).await;
    let booked = link.book("09:00").await.ok(201);
    rival.book("11:00").await.ok(201);
    link.reschedule("11:00").await.refused(409, "conflict.state");
    assert_eq!(opening.appointment(&booked).await["starts_at"], utc("09:00"));
    for time in ["09:30", "10:00", "09:00"] {
        assert_eq!(link.reschedule(time).await.ok(200), booked);
    }
    link.reschedule("10:00").await.refused(409, "conflict.state");
    assert_eq!(link.post("/no-time", json!({"note": "Evenings"})).await.status, 204);
    let preview = opening.request("/preview", json!({"candidate": link.candidate})).await.ok(200);
    assert_eq!(preview["candidates"][0]["times_request"], "Evenings");
    let soon = Time::parse(&in_days(0)).unwrap().plus_ms(60 * 60_000);
    let again = opening.send(&link.candidate, json!({"times": [soon, utc("19:00")]})).await;
    assert_eq!(again.token, link.token);
    assert_eq!(link.page().await["details"]["times_request"], json!(null));
    assert_eq!(link.post("/reschedule", json!({"starts_at": soon})).await.ok(200), booked);
    link.reschedule("19:00").await.refused(409, "conflict.state");
    assert_eq!(rival.post("/withdraw", json!({"note": "Moving abroad"})).await.status, 204);
    assert_eq!(rival.page().await["state"], "withdrawn");
    assert_eq!(opening.stage(&rival).await, "withdrawn");
    opening.invite(json!({})).await.book("11:00").await.ok(201);
}

#[tokio::test]
async fn a_link_ends_with_a_rejection_a_manual_appointment_a_cancellation_or_the_position() {
    let opening = Opening::new(shared().await, 1).await;
    let api = &opening.manager.api;
    let link = opening.invite(json!({})).await;
    let status = opening.path("/pipeline/status");
    api.put(&status, json!({"people": [link.candidate], "status": "rejected"})).await.ok(200);
    assert_ended(&link, "stopped").await;
    opening.request("", json!({"candidate": link.candidate})).await.refused(400, "input.invalid");
    api.put(&status, json!({"people": [link.candidate], "status": null})).await.ok(200);
    let id = text(&link.book("09:00").await.ok(201)["interview_id"]);
    api.post(&format!("/api/v1/interviews/{id}/cancel"), json!({})).await.ok(200);
    let second = opening.send(&link.candidate, json!({"round": "second"})).await;
    assert_ended(&link, "cancelled").await;
    let link = opening.send(&link.candidate, json!({})).await;
    let manual = appoint(&opening.manager, &opening.position, &link.candidate).await;
    assert_ended(&link, "scheduled").await;
    let interview = format!("/api/v1/interviews/{}", text(&manual["interview_id"]));
    for step in ["start", "finish"] {
        opening.panel[0].api.post(&format!("{interview}/{step}"), json!({})).await.ok(200);
    }
    assert_eq!(second.page().await["state"], "open");
    let decline = json!({"outcome": "decline", "reason": "As seen", "anyway": "No time to wait"});
    api.post(&format!("{interview}/decision"), decline).await.ok(200);
    assert_ended(&second, "stopped").await;
    let last = opening.invite(json!({})).await;
    api.post(&opening.path("/close"), json!({})).await.ok(200);
    assert_ended(&last, "position_closed").await;
    opening.request("", json!({"candidate": last.candidate})).await.refused(409, "conflict.state");
}

#[tokio::test]
async fn a_link_leads_into_the_interview_until_the_guest_link_or_the_address_is_replaced() {
    let org = shared().await;
    let opening = Opening::new(org, 1).await;
    let link = opening.invite(json!({})).await;
    let id = text(&link.book("09:00").await.ok(201)["interview_id"]);
    let token = token_of(&link.page().await["details"]["interview"]["join_path"]);
    let accept = json!({"token": token, "password": PASSWORD});
    assert_eq!(link.api.post("/api/v1/auth/accept", accept).await.ok(200)["password_set"], false);
    link.post("/slots", json!({"token": token})).await.refused(404, "not_found");
    let replace = format!("/api/v1/interviews/{id}/members/{}/link", link.candidate);
    assert!(opening.manager.api.post(&replace, json!({})).await.status < 300);
    link.post("/slots", json!({})).await.refused(404, "not_found");
    let mistyped = opening.invite(json!({})).await;
    let account = format!("/api/v1/people/{}", mistyped.candidate);
    org.admin.api.patch(&account, json!({"email": fresh_email("right")})).await.ok(200);
    mistyped.book("11:00").await.refused(404, "not_found");
    assert_eq!(opening.stage(&mistyped).await, "to_schedule");
}

#[tokio::test]
async fn a_link_moves_a_manual_appointment_and_is_exported_and_erased_with_its_candidate() {
    let org = shared().await;
    let opening = Opening::new(org, 1).await;
    let candidate = org.person("candidate").await;
    let interview = schedule(&opening.manager, &opening.position, &candidate).await;
    let link = opening.send(&candidate.id, json!({})).await;
    assert_eq!(link.reschedule("09:00").await.ok(200)["interview_id"], interview["id"]);
    let unused = opening.send(&candidate.id, json!({"round": "second"})).await;
    assert_eq!(unused.post("/no-time", json!({"note": "After night shifts"})).await.status, 204);
    let export = candidate.api.get("/api/v1/me/export").await.body;
    let mut zip = zip::ZipArchive::new(Cursor::new(export.to_vec())).unwrap();
    let links = read_to_string(zip.by_name("booking-links.json").unwrap()).unwrap();
    assert!(links.contains("After night shifts"), "{links}");
    candidate.api.delete("/api/v1/me").await.ok(200);
    for link in [link, unused] {
        link.post("/slots", json!({})).await.refused(404, "not_found");
    }
}

#[tokio::test]
async fn a_link_follows_its_rounds_panel_and_names_an_active_contact() {
    let org = shared().await;
    let opening = Opening::new(org, 2).await;
    let disable = async |id: &str| {
        let account = format!("/api/v1/people/{id}");
        org.admin.api.patch(&account, json!({"disabled": true})).await.ok(200);
    };
    let link = opening.invite(json!({})).await;
    let unused = opening.invite(json!({"round": "second"})).await;
    let booked = opening.invite(json!({"round": "second"})).await;
    disable(&opening.panel[0].id).await;
    booked.book("09:00").await.ok(201);
    let successor = org.person("interviewer").await;
    set_hours(&successor, ("14:00", "15:00"), json!({})).await;
    let round = json!({"id": "first", "title": "A", "minutes": 45, "interviewers": [successor.id]});
    let plan = json!({"title": "Baker", "rounds": [round]});
    opening.manager.api.put(&opening.path(""), plan).await.ok(200);
    assert_eq!(link.times().await, ["14:00"]);
    booked.reschedule("10:00").await.ok(200);
    assert_ended(&unused, "round_removed").await;
    assert_eq!(unused.page().await["contact"]["email"], opening.manager.email);
    disable(&opening.manager.id).await;
    assert_eq!(unused.page().await["contact"]["email"], org.admin.email);
}
