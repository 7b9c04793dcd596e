//! The link that its sender can copy books a time, and the emailed one is the candidate's own.

use serde_json::{Value, json};

use super::{Link, Opening};
use crate::hiring::access::with_mail;
use crate::hiring::candidate_page::enter;
use crate::hiring::mail::booking_token;
use crate::org::shared;

const MEETING: &str = "https://meet.example.org/room";
const SECRETS: [&str; 4] = ["Dialysis", "Clinic", "invite#", MEETING];

fn adjustments(note: &str) -> Value {
    json!({"adjustments": {"note": note}})
}

async fn add_notes(link: &Link) {
    link.post("/adjustments", adjustments("Dialysis")).await.ok(204);
    link.post("/no-time", json!({"note": "Clinic"})).await.ok(204);
}

async fn secrets_shown(link: &Link) -> Vec<&'static str> {
    // Unfold the lines of the calendar file.
    let page = link.page().await.to_string().replace("\\r\\n ", "");
    SECRETS.into_iter().filter(|secret| page.contains(secret)).collect()
}

async fn assert_limited(link: &Link) {
    assert_eq!(secrets_shown(link).await, [""; 0]);
    assert_eq!(link.page().await["details"]["is_limited"], true);
    link.post("/adjustments", adjustments("")).await.refused(403, "access.denied");
    link.post("/withdraw", json!({})).await.refused(403, "access.denied");
}

#[tokio::test]
async fn only_the_emailed_link_shows_private_details_and_withdraws() {
    let (org, smtp) = with_mail().await;
    let opening = Opening::new(&org, 1).await;
    let email = "cleo@example.org";
    let candidate = enter(&opening.manager, &opening.position, "Cleo", email).await;
    let copy = opening.send(&candidate, json!({"place": MEETING})).await;
    let token = booking_token(&smtp, email, "Choose a time").await;
    let own = Link { api: org.node.api(), candidate, token };
    copy.post("/adjustments", adjustments("A ramp")).await.ok(204);
    copy.book("09:00").await.ok(201);
    assert_eq!(booking_token(&smtp, email, "Reschedule or withdraw").await, own.token);
    add_notes(&own).await;
    assert_limited(&copy).await;
    let sender = format!("/api/v1/people/{}", opening.manager.id);
    org.admin.api.patch(&sender, json!({"disabled": true})).await.ok(200);
    assert_limited(&copy).await;
    assert_eq!(secrets_shown(&own).await, SECRETS);
    own.post("/withdraw", json!({})).await.ok(204);
}

#[tokio::test]
async fn without_email_a_link_is_the_candidates_until_one_of_its_senders_loses_access() {
    let org = shared().await;
    for change in [json!({"disabled": true}), json!({"role": "interviewer"})] {
        let mut opening = Opening::new(org, 1).await;
        let link = opening.invite(json!({"place": MEETING})).await;
        let unused = opening.invite(json!({})).await;
        link.book("09:00").await.ok(201);
        add_notes(&link).await;
        assert_eq!(secrets_shown(&link).await, SECRETS);
        let sender = format!("/api/v1/people/{}", opening.manager.id);
        org.admin.api.patch(&sender, change).await.ok(200);
        assert_limited(&link).await;
        unused.book("11:00").await.ok(201);
        assert_limited(&unused).await;
        // A colleague who sends the link again does not restore the first sender's rights.
        opening.manager = org.person("manager").await;
        opening.send(&link.candidate, json!({})).await;
        assert_limited(&link).await;
        link.reschedule("10:00").await.ok(200);
    }
}
