//! The emails of groups, against a mock SMTP server.

use serde_json::json;

use super::joining::{Class, candidate};
use crate::api::text;
use crate::deadline::until;
use crate::fixtures;
use crate::http::delivery::smtp_server::SmtpServer;
use crate::org::{Org, PASSWORD, Person};

const CONFIRM: &str = "/api/v1/me/email/confirm";

pub(super) async fn with_mail() -> (Org, SmtpServer) {
    let (org, smtp) = (Org::start().await, SmtpServer::open().await);
    let body = json!({"host": "127.0.0.1", "port": smtp.port, "security": "none",
        "from": "careers@example.org"});
    org.admin.api.put("/api/v1/admin/mail", body).await.ok(200);
    (org, smtp)
}

/// Waits for an email that has this text.
pub(super) async fn email(smtp: &SmtpServer, to: &str, words: &str) -> String {
    until(words, async || smtp.emails_to(to).into_iter().find(|email| email.contains(words))).await
}

/// Waits for an email with a link that has this text before its token.
pub(super) async fn token(smtp: &SmtpServer, to: &str, link: &str) -> String {
    let email = email(smtp, to, link).await;
    email.split_once(link).unwrap().1.split_whitespace().next().unwrap().to_owned()
}

pub(super) async fn confirm(smtp: &SmtpServer, member: &Person) {
    let token = token(smtp, &member.email, "?confirm#").await;
    member.api.post(CONFIRM, json!({"token": token})).await.ok(204);
}

pub(super) async fn forgot(org: &Org, email: &str) {
    org.node.api().post("/api/v1/auth/forgot-password", json!({"email": email})).await.ok(202);
}

#[tokio::test]
async fn only_confirmed_members_get_reminders_and_reviews() {
    let (org, smtp) = with_mail().await;
    let (class, admin) = (Class::of(&org).await, &org.admin.api);
    let (ann, bo) = (class.join("ann@example.org").await, class.join("bo@example.org").await);
    assert_eq!(ann.api.get("/api/v1/me").await.ok(200)["should_confirm_email"], true);
    // The owner of a mailbox cannot confirm a stranger's account by opening the link.
    let link = json!({"token": token(&smtp, &bo.email, "?confirm#").await});
    assert_eq!(org.node.api().post(CONFIRM, link.clone()).await.status, 401);
    assert_eq!(ann.api.post(CONFIRM, link).await.status, 404);
    assert!(!smtp.emails_to(&bo.email)[0].contains("Noor"), "a stranger typed the name");
    confirm(&smtp, &ann).await;
    let record = candidate(&org, &ann.email).await;
    assert_eq!(ann.api.get("/api/v1/me").await.ok(200)["applicant_ids"], json!([record]));

    ann.api.put("/api/v1/me/time-zone", json!({"time_zone": "Asia/Tokyo"})).await.ok(204);
    let body = json!({"title": "Week one", "questions": ["Why this job?"],
        "due_at": "2035-06-15T10:00:00Z"});
    let set = admin.post(&format!("{}/assignments", class.path), body).await.ok(201);
    let remind = format!("/api/v1/assignments/{}/reminder", text(&set["id"]));
    admin.post(&remind, json!({})).await.ok(200);
    forgot(&org, &ann.email).await;
    let work = format!("/assignments/{}/work", text(&set["id"]));
    let reminder = email(&smtp, &ann.email, "Week one").await;
    assert!(reminder.contains("19:00") && reminder.contains(&work), "{reminder}");
    email(&smtp, &ann.email, "/reset-password#").await;
    assert_eq!(smtp.emails_to(&bo.email).len(), 1);

    let start = ann.api.post("/api/v1/me/practices", json!({"assignment_id": set["id"]})).await;
    let practice = ann.api.post(&fixtures::path(&start.ok(201), "/start"), json!({})).await.ok(200);
    fixtures::answer(&ann.api, &practice, 0, "I like helping people find their way.").await;
    let hand_in = fixtures::path(&practice, "/hand-in");
    ann.api.put(&hand_in, json!({})).await.ok(200);
    admin.post(&format!("{hand_in}/comments"), json!({"text": "Too vague"})).await.ok(201);
    admin.post(&format!("{hand_in}/send"), json!({})).await.ok(204);
    let review = email(&smtp, &ann.email, "has reviewed").await;
    assert!(review.contains(&work) && !review.contains("Too vague"), "{review}");

    for status in [204, 204, 409] {
        assert_eq!(bo.api.post("/api/v1/me/email/confirmation", json!({})).await.status, status);
    }
}

#[tokio::test]
async fn member_who_applied_before_confirming_keeps_a_separate_account() {
    let (org, smtp) = with_mail().await;
    let member = Class::of(&org).await.join("ann@example.org").await;
    let applicant = candidate(&org, &member.email).await;
    confirm(&smtp, &member).await;
    assert_eq!(candidate(&org, &member.email).await, applicant);
    forgot(&org, &member.email).await;
    let token = token(&smtp, &member.email, "/reset-password#").await;
    let body = json!({"token": token, "password": PASSWORD});
    let reset = org.node.api().post("/api/v1/auth/reset-password", body).await.ok(200);
    assert_eq!(reset["person"]["id"], member.id);
}

#[tokio::test]
async fn listed_people_get_their_own_link_once_and_the_coach_sees_a_bounce() {
    let (org, smtp) = with_mail().await;
    let class = Class::of(&org).await;
    let list = "Ann Lee\tann@example.org\nBo Chen\tgone@example.org";
    assert_eq!(class.invite(list).await.ok(200)["emailed"], true);
    assert_ne!(token(&smtp, "ann@example.org", "/groups/join#").await, class.token);
    class.invite(list).await.ok(200);
    until("both results", async || {
        let people = class.invited().await;
        (people[0]["email_state"] == "sent" && people[1]["email_state"] == "failed").then_some(())
    })
    .await;
    assert_eq!(smtp.emails_to("ann@example.org").len(), 1);
}

#[tokio::test]
async fn assignment_emails_go_to_the_people_shown_with_their_own_due_date() {
    let (org, smtp) = with_mail().await;
    let class = Class::of(&org).await;
    let admin = &org.admin.api;
    let ann = class.join("ann@example.org").await;
    let bo = class.join("bo@example.org").await;
    confirm(&smtp, &ann).await;
    class.invite("Cy Park\tcy@example.org\nNoor Haddad\tbo@example.org").await.ok(200);
    token(&smtp, &bo.email, "/groups/join#").await;

    let recipients = format!("{}/recipients", class.path);
    let shown = admin.get(&recipients).await.ok(200);
    let reasons = [0, 1, 2].map(|n| &shown["people"][n]["left_out"]);
    assert_eq!(json!(reasons), json!([null, "unconfirmed", "not_joined"]));
    assert!(shown["people"][3].is_null(), "an invited member is listed once: {shown}");
    assert_eq!(ann.api.get(&recipients).await.status, 403);
    confirm(&smtp, &bo).await;

    let assignments = format!("{}/assignments", class.path);
    admin.post(&assignments, json!({"title": "Quiet", "questions": ["Why?"]})).await.ok(201);
    let body = json!({"title": "Week one", "questions": ["Why this job?"],
        "due_at": "2035-06-15T10:00:00Z", "email_to": [ann.id, org.admin.id]});
    let set = admin.post(&assignments, body).await.ok(201);
    let page = format!("/assignments/{}", text(&set["id"]));
    let new = email(&smtp, &ann.email, "New assignment: Week one").await;
    assert!(new.contains("10:00") && new.contains(&format!("{page}/work")), "{new}");

    let later = json!({"due_at": "2035-06-20T11:45:00Z"});
    admin.put(&format!("/api/v1{page}/extensions/{}", bo.id), later).await.ok(204);
    admin.post(&format!("/api/v1{page}/reminder"), json!({"email_to": [bo.id]})).await.ok(200);
    assert!(email(&smtp, &bo.email, "reminds you").await.contains("11:45"));

    let counts = [&ann, &bo, &org.admin].map(|person| smtp.emails_to(&person.email).len());
    assert_eq!(counts, [2, 3, 0]);
}
