//! Final refusals: an outage whatever their words, unless the server takes other emails.

use serde_json::json;

use super::queue::Employer;
use super::{assert_has, delivery, doctor, retry_path, test};
use crate::api::{items, text};
use crate::deadline::until;

const POSTFIX: &str = "550 5.1.0 <interviews@example.org>: Sender address rejected: User unknown \
    in virtual mailbox table";
const SES: &str = "554 Access denied: User `arn:aws:iam::123456789012:user/jobs' is not authorized \
    to perform `ses:SendRawEmail' on resource `arn:aws:ses:eu-west-1:123456789012:identity/example.org'";

/// Waits until the log has this many deliveries in this state after an attempt.
pub(super) async fn count(employer: &Employer, state: &str, count: usize) {
    until(state, async || {
        let log = items(&employer.org.admin.api.get("/api/v1/admin/deliveries").await.ok(200));
        let found = log.iter().filter(|one| one["state"] == state && one["attempts"] != 0);
        (found.count() == count).then_some(())
    })
    .await;
}

async fn is_quiet(employer: &Employer) {
    until("no warning", async || {
        let status = employer.org.admin.api.get("/api/v1/admin/overview").await.text();
        (!status.contains("delivery.mail")).then_some(())
    })
    .await;
}

#[tokio::test]
async fn blocked_sender_loses_no_email_and_no_link_whatever_the_words() {
    let unknown = "550 5.1.1 User unknown";
    for (recipient, body) in [(Some(POSTFIX), None), (None, Some(SES)), (Some(unknown), None)] {
        let employer = Employer::start().await;
        employer.server.state().recipient_refusal = recipient;
        employer.server.state().body_refusal = body;

        employer.apply("ann@example.net").await;
        employer.status("1 email is still queued").await;
        employer.email_candidates(4).await;
        count(&employer, "waiting", 4).await;
        assert_eq!(employer.apply("bo@example.net").await["delayed"], true);
        assert_has(
            employer.status("6 emails are still queued").await,
            &["several emails in a row"],
        );
        employer.task("several emails in a row").await;

        // The next email shows that the server works again.
        employer.server.state().recipient_refusal = None;
        employer.server.state().body_refusal = None;
        employer.apply("cy@example.net").await;
        assert_has(employer.recipients(7).await.concat(), &["ann@", "bo@", "c0@", "c3@"]);
        is_quiet(&employer).await;
    }
}

#[tokio::test]
async fn second_request_for_a_link_does_not_wait_for_the_first() {
    let employer = Employer::start().await;
    employer.server.state().body_refusal = Some(SES);
    assert_eq!(employer.apply("ann@example.net").await["delayed"], true);

    employer.server.state().body_refusal = None;
    assert_eq!(employer.apply("ann@example.net").await.get("delayed"), None);
    employer.recipients(2).await;
}

#[tokio::test]
async fn three_mistyped_addresses_stop_no_other_email_on_a_quiet_site() {
    let employer = Employer::start().await;
    employer.email_addresses((0..3).map(|n| format!("mistyped{n}@example.net"))).await;
    count(&employer, "waiting", 3).await;

    let mistyped = employer.apply("mistyped@example.net").await;
    assert_eq!(employer.apply("ann@example.net").await, mistyped);
    assert_has(employer.recipients(1).await.concat(), &["ann@"]);
    count(&employer, "failed", 3).await;
    is_quiet(&employer).await;
}

#[tokio::test]
async fn mistyped_address_becomes_a_task_although_no_other_email_follows() {
    let employer = Employer::start().await;
    let admin = &employer.org.admin.api;
    employer.email_addresses(["mistyped@example.net".to_owned()].into_iter()).await;
    let refused = delivery(admin, |one| one["attempts"] == 1).await;
    assert!(text(&refused["fix"]).starts_with("Check the recipient's address"), "{refused}");

    // In place of the retry after half a minute.
    admin.post(&retry_path(&refused), json!({})).await.ok(200);
    let alert = until("the task", async || {
        admin.get("/api/v1/me/today").await.ok(200)["alerts"].get(0).cloned()
    })
    .await;
    assert_eq!((&alert["kind"], &alert["queued"]), (&json!("bounce"), &json!(true)));

    let person = format!("/api/v1/people/{}", text(&alert["person_id"]));
    admin.patch(&person, json!({"email": "sam@example.net"})).await.ok(200);
    delivery(admin, |one| one["id"] == refused["id"] && one["state"] == "sent").await;
    assert_eq!(admin.get("/api/v1/me/today").await.ok(200)["alerts"], json!([]));
}

#[tokio::test]
async fn doctor_fails_in_an_outage_and_lists_every_warning() {
    let employer = Employer::start().await;
    let (node, admin) = (&employer.org.node, &employer.org.admin.api);
    let (status, what) = doctor(node, &vec![], "801").await;
    assert_eq!(status, "skipped");
    assert_has(what, &["no outage is known"]);

    let address = json!({"url": "https://new.example.org"});
    admin.put("/api/v1/admin/public-address", address).await.ok(200);
    employer.server.state().recipient_refusal = Some("554 Access denied");
    employer.email_candidates(3).await;
    count(&employer, "waiting", 3).await;

    let (status, what) = doctor(node, &vec![], "801").await;
    assert_eq!(status, "fail");
    assert_has(what, &["Access denied", "\"Check that the mail server lets this machine"]);
    assert_has(doctor(node, &vec![], "408").await.1, &["address changed", "Access denied"]);
}

#[tokio::test]
async fn refusal_by_policy_is_final_once_another_email_is_accepted() {
    let employer = Employer::start().await;
    employer.email_addresses(["banned@example.net".to_owned()].into_iter()).await;
    count(&employer, "waiting", 1).await;

    employer.apply("ann@example.net").await;
    let failed = delivery(&employer.org.admin.api, |one| one["state"] == "failed").await;
    assert_has(&failed["error"], &["550: 5.7.1"]);
    is_quiet(&employer).await;
}

#[tokio::test]
async fn bare_250_is_success_and_ehlo_does_not_name_the_senders_domain() {
    let employer = Employer::start().await;
    employer.server.state().is_terse = true;
    let result = test(&employer.org.admin.api, json!({"kind": "mail", "send_email": true})).await;
    assert_eq!(result["ok"], true, "{result}");

    let name = employer.server.state().client_name.clone();
    let host = std::fs::read_to_string("/proc/sys/kernel/hostname").unwrap();
    assert!(name == "[127.0.0.1]" || name.starts_with(host.trim()), "{name}");
}
