//! All senders share one connection, one pace and one backoff.

use serde_json::{Value, json};

use super::{MAIL, MAILBOX, SmtpMock, assert_has, delivery, retry_path, test};
use crate::api::{items, text};
use crate::cluster::Cluster;
use crate::deadline::until;
use crate::groups::Class;
use crate::org::Org;
use crate::privacy::files_with;

/// An organisation with a mail server and a published position.
pub(super) struct Employer {
    pub(super) org: Org,
    pub(super) server: SmtpMock,
    position: String,
}

pub(super) fn settings_of(server: &SmtpMock) -> Value {
    json!({"host": "127.0.0.1", "port": server.port, "security": "none", "from": MAILBOX,
        "username": MAILBOX, "password": "open-sesame"})
}

impl Employer {
    pub(super) async fn start() -> Employer {
        Employer::of(Org::start().await).await
    }

    pub(super) async fn of(org: Org) -> Employer {
        let server = SmtpMock::start().await;
        server.state().takes_passwords = true;

        let admin = &org.admin.api;
        admin.put(MAIL, settings_of(&server)).await.ok(200);

        let position = admin.post("/api/v1/positions", json!({"title": "Porter"})).await.ok(201);
        let position = text(&position["id"]);
        let page = format!("/api/v1/positions/{position}/application-page");
        admin.put(&page, json!({"enabled": true})).await.ok(200);
        Employer { org, server, position }
    }

    pub(super) async fn email_candidates(&self, count: usize) {
        self.email_addresses((0..count).map(|n| format!("c{n}@example.net"))).await;
    }

    /// Adds these candidates, and emails all of the position's.
    pub(super) async fn email_addresses(&self, addresses: impl Iterator<Item = String>) {
        let admin = &self.org.admin.api;
        let path = |rest: &str| format!("/api/v1/positions/{}/{rest}", self.position);
        let candidate = |email| json!({"email": email, "name": "Sam"});
        let candidates: Vec<Value> = addresses.map(candidate).collect();
        admin.post(&path("candidates"), json!({"candidates": candidates})).await.ok(200);

        let rows = items(&admin.get(&path("pipeline")).await.ok(200));
        let email =
            |row: &Value| json!({"person_id": row["person_id"], "subject": "News", "text": "Hi"});
        let emails: Vec<Value> = rows.iter().map(email).collect();
        admin.post(&path("decision-emails"), json!({"emails": emails})).await.ok(201);
    }

    pub(super) async fn invite_student(&self) {
        let admin = &self.org.admin.api;
        let group = admin.post("/api/v1/groups", json!({"name": "Spring"})).await.ok(201);
        let path = format!("/api/v1/groups/{}/invitations", text(&group["id"]));
        admin.post(&path, json!({"text": "student@example.net"})).await.ok(200);
    }

    pub(super) async fn apply(&self, email: &str) -> Value {
        let body = json!({"position_id": self.position, "name": "Cleo", "email": email});
        self.org.node.api().post("/api/v1/applications", body).await.ok(202)
    }

    /// Waits for this many emails, and returns their recipients.
    pub(super) async fn recipients(&self, count: usize) -> Vec<String> {
        until("the emails", async || {
            let all: Vec<String> =
                self.server.state().emails.iter().map(|(to, _)| to.clone()).collect();
            (all.len() >= count).then_some(all)
        })
        .await
    }

    /// Waits until the admin has a task with these words.
    pub(super) async fn task(&self, words: &str) {
        until(words, async || {
            let today = self.org.admin.api.get("/api/v1/me/today").await.ok(200);
            today["system"].to_string().contains(words).then_some(())
        })
        .await;
    }

    /// Waits until System status has these words.
    pub(super) async fn status(&self, words: &str) -> String {
        until(words, async || {
            let status = self.org.admin.api.get("/api/v1/admin/overview").await.ok(200).to_string();
            status.contains(words).then_some(status)
        })
        .await
    }
}

#[tokio::test]
async fn all_senders_share_one_login_until_the_server_hangs_up() {
    let employer = Employer::start().await;
    employer.email_candidates(5).await;
    employer.invite_student().await;
    assert_eq!(employer.apply("gone@example.net").await, employer.apply("ann@example.net").await);
    employer.recipients(7).await;
    assert_eq!(employer.server.state().logins, 1);

    employer.server.state().hangs_up = true;
    assert_eq!(employer.apply("bo@example.net").await.get("delayed"), None);
    assert_eq!(employer.recipients(8).await.len(), 8);
    assert_eq!(employer.server.state().logins, 2);
}

#[tokio::test]
async fn rate_limit_fails_no_email_and_requested_links_go_first() {
    let employer = Employer::start().await;
    let org = &employer.org;
    employer.server.state().throttles_at = Some(20);
    employer.email_candidates(23).await;
    assert_has(employer.status("3 emails are still queued").await, &["4.4.2", "rate limit"]);
    let listed = org.admin.api.get("/api/v1/admin/services").await.ok(200);
    assert_eq!(listed["services"][0].get("failure"), Some(&Value::Null));

    let forgot = json!({"email": org.admin.email});
    org.node.api().post("/api/v1/auth/forgot-password", forgot).await.ok(202);
    employer.status("4 emails are still queued").await;
    assert_eq!(employer.apply("ann@example.net").await["delayed"], true);
    employer.server.state().throttles_at = None;

    // One email may have been under way.
    let recipients = employer.recipients(25).await;
    assert_has(recipients[20..23].concat(), &["ann@example.net", &org.admin.email]);
    let log = items(&org.admin.api.get("/api/v1/admin/deliveries").await.ok(200));
    assert!(log.iter().all(|one| one["error"].is_null() && one["attempts"].as_u64() <= Some(1)));
}

#[tokio::test]
async fn a_queued_invitation_waits_for_the_groups_next_coach() {
    let employer = Employer::start().await;
    let admin = &employer.org.admin;
    let class = Class::new(&employer.org).await;
    employer.server.state().throttles_at = Some(0);
    let list = json!({"text": "ann@example.net"});
    class.coach.api.post(&class.group_path("/invitations"), list).await.ok(200);
    admin.api.delete(&format!("/api/v1/people/{}", class.coach.id)).await.ok(204);

    // The worker has passed the older invitation once it has sent this one.
    employer.server.state().throttles_at = None;
    employer.invite_student().await;
    let is_sent = async |to: &str| {
        employer.server.state().emails.iter().any(|(it, _)| it.contains(to)).then_some(())
    };
    until("another group's invitation", async || is_sent("student@example.net").await).await;

    admin.api.put(&class.group_path("/coaches"), json!({"person_ids": [admin.id]})).await.ok(204);
    until("the invitation that waited", async || is_sent("ann@example.net").await).await;
}

#[tokio::test]
async fn full_mailbox_holds_every_email_and_one_retry_releases_them() {
    let employer = Employer::start().await;
    let admin = &employer.org.admin.api;
    employer.server.state().body_refusal =
        Some("554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException");
    employer.email_candidates(4).await;
    let refused = delivery(admin, |one| one["attempts"] == 1).await;
    assert_eq!(refused["state"], "waiting");

    employer.invite_student().await;
    assert_eq!(employer.apply("ann@example.net").await["delayed"], true);
    let status = employer.status("6 emails are still queued").await;
    assert_has(status, &["mailbox full", "Sent Items"]);
    until("one attempt at each", async || {
        (employer.server.state().refused_bodies == 6).then_some(())
    })
    .await;
    employer.task("mailbox full").await;

    employer.server.state().body_refusal = None;
    admin.post(&retry_path(&refused), json!({})).await.ok(200);
    assert_has(
        employer.recipients(6).await.concat(),
        &["ann@", "student@", "c0@", "c1@", "c2@", "c3@"],
    );
}

#[tokio::test]
async fn refused_link_reaches_the_admin_unless_its_address_is_at_fault() {
    let employer = Employer::start().await;
    let admin = &employer.org.admin.api;
    assert_eq!(employer.apply("typo@example.ner").await.get("delayed"), None);
    assert!(!admin.get("/api/v1/admin/overview").await.text().contains("delivery.mail"));

    employer.server.state().body_refusal = Some("554 5.7.1 Relay access denied");
    assert_eq!(employer.apply("ann@example.net").await["delayed"], true);
    employer.status("Relay access denied").await;
    employer.task("Relay access denied").await;
    assert_has(admin.get("/api/v1/admin/services").await.ok(200), &["Relay access denied"]);

    employer.server.state().body_refusal = None;
    test(admin, json!({"kind": "mail", "send_email": true})).await;
    assert_has(employer.recipients(2).await.concat(), &["ann@"]);
}

const DAILY_LIMIT: &str = "550 5.4.5 Daily user sending limit exceeded";

#[tokio::test]
async fn delayed_link_survives_a_crash_and_a_change_of_leader() {
    let mut employer = Employer::of(Org::fresh().await).await;
    employer.server.state().body_refusal = Some(DAILY_LIMIT);
    assert_eq!(employer.apply("ann@example.net").await["delayed"], true);
    employer.org.node.kill();
    for file in std::fs::read_dir(employer.org.node.data_dir()).unwrap() {
        let bytes = std::fs::read(file.unwrap().path()).unwrap_or_default();
        assert!(!String::from_utf8_lossy(&bytes).contains("ann@example.net"));
    }

    employer.server.state().body_refusal = None;
    employer.org.crash();
    assert_has(employer.recipients(1).await.concat(), &["ann@"]);

    employer.server.state().body_refusal = Some(DAILY_LIMIT);
    assert_eq!(employer.apply("bo@example.net").await["delayed"], true);
    employer.status("1 email is still queued").await;
    let cluster = Cluster::of(employer.org, 2).await;
    employer.server.state().body_refusal = None;
    cluster.org.admin.api.post("/api/v1/admin/cluster/stepdown", json!({})).await.ok(200);

    let count = |to| employer.server.state().emails.iter().filter(|it| it.0.contains(to)).count();
    until("the second link", async || (count("bo@") == 1).then_some(())).await;
    assert_eq!(count("ann@"), 1);
}

#[tokio::test]
async fn delayed_link_leads_to_the_address_at_the_time_of_sending() {
    let employer = Employer::start().await;
    let admin = &employer.org.admin.api;
    employer.server.state().body_refusal = Some(DAILY_LIMIT);
    assert_eq!(employer.apply("ann@example.net").await["delayed"], true);

    let address = json!({"url": "https://new.example.org"});
    admin.put("/api/v1/admin/public-address", address).await.ok(200);
    employer.server.state().body_refusal = None;
    test(admin, json!({"kind": "mail", "send_email": true})).await;

    let index = employer.recipients(2).await.iter().position(|to| to.contains("ann@")).unwrap();
    let email = employer.server.state().emails[index].1.replace("=\r\n", "");
    assert_has(&email, &[&format!("https://new.example.org/apply/{}#", employer.position)]);
    assert!(!email.contains(&employer.org.node.address().to_string()), "{email}");
}

#[tokio::test]
async fn total_leaves_out_the_emails_to_the_rivals_of_an_admin() {
    let employer = Employer::start().await;
    let rival = employer.org.person_named("admin", "Adam").await;
    employer.server.state().body_refusal =
        Some("554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException");
    employer.email_candidates(3).await;

    let candidates = format!("/api/v1/positions/{}/candidates", employer.position);
    let list = json!({"candidates": [{"email": rival.email, "name": "Adam"}]});
    employer.org.admin.api.post(&candidates, list).await.ok(200);
    let seen_by_rival = async || {
        let mut seen = Vec::new();
        for path in ["admin/overview", "admin/notices", "admin/services", "me/today"] {
            seen.push(rival.api.get(&format!("/api/v1/{path}")).await.ok(200).to_string());
        }
        seen
    };

    employer.task("3 emails are still queued").await;
    for seen in seen_by_rival().await {
        assert!(!seen.contains("still queued"), "{seen}");
    }

    employer.invite_student().await;
    employer.task("4 emails are still queued").await;
    for seen in seen_by_rival().await {
        assert_has(seen, &["1 email is still queued"]);
    }
}

/// Invites Cleo to an interview, after which the mail server takes no more. Returns the paths of
/// her account and of the interview.
async fn invite_before_outage(employer: &Employer) -> (String, String) {
    let admin = &employer.org.admin;
    let round = json!({"id": "first", "title": "First", "minutes": 60, "interviewers": [admin.id]});
    let plan = json!({"title": "Cook", "rounds": [round]});
    let position = admin.api.post("/api/v1/positions", plan).await.ok(201);
    let path = |rest: &str| format!("/api/v1/positions/{}/{rest}", text(&position["id"]));
    let list = json!({"candidates": [{"email": "cleo@example.net", "name": "Cleo"}]});
    admin.api.post(&path("candidates"), list).await.ok(200);

    let cleo = text(&admin.api.get(&path("pipeline")).await.ok(200)["items"][0]["person_id"]);
    let slot = json!({"candidate": cleo, "round": "first", "lead": admin.id, "minutes": 60,
        "starts_at": "2035-06-15T10:00:00Z", "time_zone": "UTC"});
    admin.api.post(&path("interviews"), slot).await.ok(201);
    employer.recipients(2).await;
    employer.server.state().throttles_at = Some(2);

    let interviews = admin.api.get("/api/v1/interviews").await.ok(200);
    let interview = text(&interviews["items"][0]["id"]);
    (format!("/api/v1/people/{cleo}"), format!("/api/v1/interviews/{interview}"))
}

/// Restarts the node after the outage, and waits until Cleo has her cancellation and it is deleted.
async fn cancels_after_a_crash(mut employer: Employer) {
    let folder = employer.org.node.data_dir();
    let address = ["cleo@example.net".to_owned()];
    until("no readable address", async || files_with(&folder, &address).is_empty().then_some(()))
        .await;

    employer.org.node.kill();
    employer.server.state().throttles_at = None;
    employer.org.node.restart();
    until("the cancellation", async || {
        let emails = &employer.server.state().emails;
        let mut own = emails.iter().filter(|(to, _)| to.contains(&address[0]));
        own.any(|(_, email)| email.contains("CANCEL")).then_some(())
    })
    .await;

    let db = rusqlite::Connection::open(folder.join("state.db")).unwrap();
    let stored = || greenroom_store::query::operations::mail::sealed::oldest(&db, 1).unwrap();
    until("no stored cancellation", async || stored().is_empty().then_some(())).await;
}

#[tokio::test]
async fn an_erased_persons_cancellation_survives_a_crash() {
    let employer = Employer::start().await;
    let (cleo, _) = invite_before_outage(&employer).await;
    employer.org.admin.api.delete(&cleo).await.ok(204);
    cancels_after_a_crash(employer).await;
}

#[tokio::test]
async fn a_cancellation_that_waits_in_the_outbox_survives_an_erasure() {
    let employer = Employer::start().await;
    let (cleo, interview) = invite_before_outage(&employer).await;
    let admin = &employer.org.admin.api;
    admin.post(&format!("{interview}/cancel"), json!({})).await.ok(200);
    admin.delete(&cleo).await.ok(204);
    cancels_after_a_crash(employer).await;
}
