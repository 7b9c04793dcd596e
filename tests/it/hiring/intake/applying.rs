//! A stranger applies through a position's public page.

use greenroom_auth::cluster_secrets::Secrets;
use greenroom_auth::cluster_secrets::application_link::ApplicationLink;
use greenroom_domain::hiring::intake::{CV_BYTES_COUNTED_MIN, DAILY_BYTES_MAX, LINK_DAYS};
use greenroom_store::query;
use hyper::Method;
use rusqlite::Connection;
use serde_json::{Value, json};

use super::{form, found, import, set_page};
use crate::api::{Call, Reply, items, text};
use crate::deadline::{until, until_idle};
use crate::hiring::candidate_page::page;
use crate::hiring::leaks::unpacked;
use crate::hiring::{at, position};
use crate::http::cv::upload;
use crate::http::delivery::smtp_server::SmtpServer;
use crate::org::Org;
use crate::privacy::files_with;
use crate::scale::seed::edit;

pub(super) const CONFIRM: &str = "/api/v1/applications/confirm";

/// An organisation with email, rate limits and one position.
pub(super) struct Site {
    pub(super) org: Org,
    pub(super) smtp: SmtpServer,
    pub(super) position: Value,
}

impl Site {
    pub(super) async fn new() -> Site {
        let smtp = SmtpServer::open().await;
        let settings = [
            "env",
            "GREENROOM_MAIL_HOST=127.0.0.1",
            &format!("GREENROOM_MAIL_PORT={}", smtp.port),
            "GREENROOM_MAIL_SECURITY=none",
            "GREENROOM_MAIL_FROM=jobs@example.org",
        ];
        let org = Org::start_in(&settings.map(str::to_owned)).await;
        let position = position(&org.admin, None, &[]).await;
        Site { org, smtp, position }
    }

    pub(super) async fn publish(&self, page: Value) -> Reply {
        set_page(&self.org.admin.api, &self.position, page).await
    }

    async fn start(&self, email: &str) -> Reply {
        let body = json!({"position_id": self.position["id"], "name": "Quxolatl", "email": email});
        self.org.node.api().post("/api/v1/applications", body).await
    }

    /// Requests a link, and returns its token.
    pub(super) async fn link(&self, email: &str) -> String {
        self.start(email).await.ok(202);
        let before = format!("/apply/{}#", text(&self.position["id"]));
        let emails = self.smtp.emails_to(email);
        let (_, rest) = emails.iter().rev().find_map(|one| one.split_once(&before)).unwrap();
        rest.split_whitespace().next().unwrap().to_owned()
    }

    pub(super) fn confirm(&self, token: &str, cv: &str) -> Call {
        form(&self.org.node.api(), CONFIRM, &[("token", token)], cv)
    }

    /// The newest candidate's stage and the text of their CV.
    async fn newest(&self) -> [String; 2] {
        let api = &self.org.admin.api;
        let row = items(&api.get("/api/v1/candidates").await.ok(200)).remove(0);
        [text(&row["stage"]), api.get(&page(&text(&row["person_id"]), "/cv")).await.text()]
    }

    pub(super) async fn newest_id(&self) -> String {
        text(&self.org.admin.api.get("/api/v1/candidates").await.ok(200)["items"][0]["person_id"])
    }

    pub(super) async fn set_status(&self, person: &str, status: Option<&str>) {
        let body = json!({"people": [person], "status": status});
        self.org.admin.api.put(&at(&self.position, "/pipeline/status"), body).await.ok(200);
    }

    /// Rejects a candidate and marks them as told, so that they can apply again.
    pub(super) async fn reject_and_tell(&self, person: &str) {
        self.set_status(person, Some("rejected")).await;
        let told = json!({"people": [person], "told": true});
        self.org.admin.api.put(&at(&self.position, "/pipeline/marks"), told).await.ok(200);
    }

    /// The same link as it would have been issued too long ago.
    fn expired(&self, token: &str) -> String {
        let db = Connection::open(self.org.node.data_dir().join("state.db")).unwrap();
        let secrets =
            Secrets::of(&query::operations::cluster::identity(&db).unwrap().unwrap()).unwrap();
        let mut link = ApplicationLink::open(&secrets, token).unwrap();
        for n in 0..token.len() {
            let other = if token[n..].starts_with('A') { "B" } else { "A" };
            let changed = [&token[..n], other, &token[n + 1..]].concat();
            assert_eq!(ApplicationLink::open(&secrets, &changed), None);
            assert_eq!(ApplicationLink::open(&secrets, &token[..n]), None);
        }
        link.issued_at = link.issued_at.plus_ms(-LINK_DAYS * 86_400_000);
        link.token(&secrets)
    }
}

#[tokio::test]
async fn a_repeated_request_for_a_link_sends_one_email() {
    let site = Site::new().await;
    site.publish(json!({"enabled": true})).await.ok(200);
    let stranger = site.org.node.api();
    let start = |email: &str| {
        let body = json!({"position_id": site.position["id"], "name": "Ada", "email": email});
        stranger.call(Method::POST, "/api/v1/applications").json(&body).key("once").send()
    };

    let first = start("ada@example.org").await.ok(202);
    let again = start("ada@example.org").await;
    assert!(again.is_replayed());
    assert_eq!(again.ok(202), first);
    assert_eq!(site.smtp.emails_to("ada@example.org").len(), 1);

    start("other@example.org").await.ok(202);
    assert_eq!(site.smtp.emails_to("other@example.org").len(), 1, "each applicant has own keys");
}

#[tokio::test]
async fn nothing_is_stored_before_the_link_is_used_or_after_erasure() {
    let site = Site::new().await;
    let admin = &site.org.admin.api;
    let stranger = site.org.node.api();
    let email = "quxolatl@example.org";
    site.start(email).await.refused(404, "not_found");
    let questions = json!([{"text": "When?", "required": true}]);
    let settings = json!({"enabled": true, "questions": questions, "description": "</script>Rye"});
    let url = site.publish(settings).await.ok(200)["url"].take();
    let stale = json!({"enabled": false, "base_revision": 0});
    site.publish(stale).await.refused(409, "conflict.state");
    let list = stranger.get("/api/v1/openings").await;
    assert_eq!(list.ok(200)["items"][0]["url"], url);
    assert_eq!(list.header("access-control-allow-origin"), "*");
    let html = stranger.get(&format!("/apply/{}", text(&site.position["id"]))).await.text();
    assert!(html.contains("JobPosting") && !html.contains("</script>Rye"), "{html}");

    let token = site.link(email).await;
    assert!(!site.smtp.emails_to(email)[0].contains("Quxolatl"), "a stranger's text is not sent");
    let send = |token: &str, question: &str, cv: &str| {
        let answers = json!([{"question": question, "answer": "Quxolatl day"}]).to_string();
        form(&stranger, CONFIRM, &[("token", token), ("answers", &answers)], cv).key("once").send()
    };
    let cv = "Quxolatlcv bakes rye.\n".repeat(8_000);
    site.confirm(&token, &cv).send().await.refused(400, "input.invalid");
    send(&token, "Why?", &cv).await.refused(400, "input.invalid");
    send(&token, "When?", " ").await.refused(422, "input.unreadable");
    send(&site.expired(&token), "When?", &cv).await.refused(404, "not_found");
    let traces = || files_with(&site.org.node.data_dir(), &["uxolatl".to_owned()]);
    assert_eq!(traces(), Vec::<String>::new());

    assert_eq!(send(&token, "When?", &cv).await.ok(201)["cv_stored"], true);
    assert!(send(&token, "When?", &cv).await.is_replayed());
    assert_eq!(site.newest().await, ["new", cv.as_str()]);
    let id = text(&admin.get("/api/v1/candidates?q=rye").await.ok(200)["items"][0]["person_id"]);
    assert_eq!(admin.get(&page(&id, "")).await.ok(200)["details"]["source"], "Application page");
    let forms = admin.get(&at(&site.position, &format!("/candidates/{id}/forms"))).await.ok(200);
    assert_eq!(forms["items"][0]["answers"][0]["answer"], "Quxolatl day");
    until("the receipt", async || (site.smtp.emails_to(email).len() == 2).then_some(())).await;

    import(admin, &site.position, ("Bo", "bo@example.org"), "Rye").send().await.ok(201);
    site.org.wait_for_backup().await;
    admin.post("/api/v1/admin/backups", json!({})).await.ok(201);
    admin.delete(&format!("/api/v1/people/{id}")).await.ok(204);
    // Erasure may take a minute, and each scan competes with it.
    until_idle("no file has the applicant", async || traces().is_empty().then_some(())).await;
    assert_eq!(found(admin, "rye").await, ["Bo [Rye]"]);

    admin.post(&at(&site.position, "/close"), json!({})).await.ok(200);
    site.confirm(&token, "Late").send().await.refused(404, "not_found");
    assert!(items(&stranger.get("/api/v1/openings").await.ok(200)).is_empty());
}

#[tokio::test]
async fn applying_changes_no_account_and_only_a_new_link_follows_a_rejection() {
    let site = Site::new().await;
    site.publish(json!({"enabled": true})).await.ok(200);
    let known = site.org.person_named("interviewer", "Quxolatl").await;
    upload(&known.api, "cv.txt", "text/plain", b"Private").send().await.ok(200);
    let account = known.api.get("/api/v1/me").await.ok(200);
    let first = site.link(&known.email).await;
    let twice = || site.confirm(&first, "First").send();
    let (one, other) = tokio::join!(twice(), twice());
    assert_eq!(one.ok(201), other.ok(201));
    let mut after = known.api.get("/api/v1/me").await.ok(200);
    assert!(after.as_object_mut().unwrap().remove("applicant_ids").is_some());
    assert_eq!(after, account);
    assert_eq!(known.api.get("/api/v1/me/cv").await.text(), "Private");

    let apply = async |cv: &str| {
        let token = site.link(&known.email).await;
        site.confirm(&token, cv).send().await.ok(201)["cv_stored"].take()
    };
    site.set_status(&known.id, None).await;
    assert_eq!(apply("Second").await, false);
    assert_eq!(site.newest().await, ["to_schedule", "First"]);
    site.set_status(&known.id, Some("rejected")).await;
    assert_eq!(apply("Untold").await, false, "the form gives no rejection away");
    site.reject_and_tell(&known.id).await;
    twice().await.ok(201);
    assert_eq!(site.newest().await, ["rejected", "First"]);
    let admin = &site.org.admin.api;
    import(admin, &site.position, ("Bo", "bo@example.org"), "Rye").send().await.ok(201);
    assert_eq!(apply("Third").await, true);
    assert_eq!(site.newest().await, ["new", "Third"]);
    assert!(found(admin, "first").await.is_empty());
    let profile = admin.get(&page(&site.newest_id().await, "")).await.ok(200);
    assert_eq!(profile["earlier_cvs"][0]["text"], "First");
    let alerts = async || admin.get("/api/v1/me/today").await.ok(200)["alerts"].take();
    assert_eq!(alerts().await[0]["kind"], "reapplied");

    site.reject_and_tell(&known.id).await;
    assert_eq!(alerts().await, json!([]));
    let hold = json!({"person_id": known.id, "reason": "A claim"});
    admin.post("/api/v1/admin/holds", hold).await.ok(201);
    assert_eq!(apply("Fourth").await, false);
    assert_eq!(site.newest().await, ["new", "Third"]);
    let export = unpacked(&known.api.get("/api/v1/me/export").await);
    assert_eq!(export["application-forms.json"].matches("Quxolatl").count(), 3);
}

#[tokio::test]
async fn every_address_gets_the_same_response_and_floods_are_limited() {
    let mut site = Site::new().await;
    site.publish(json!({"enabled": true})).await.ok(200);
    let known = site.start(&site.org.admin.email).await.ok(202);
    assert_eq!(site.start("gone@example.org").await.ok(202), known);
    let tokens = [site.link("one@example.org").await, site.link("two@example.org").await];
    for n in 4..60 {
        assert_eq!(site.start(&format!("victim+{n}@example.org")).await.ok(202), known);
    }
    assert_eq!(site.smtp.emails_to("victim+").len(), 5);
    site.start("next@example.org").await.refused(429, "rate.limited");

    let use_budget = |days_ago: i64| {
        move |db: &Connection| {
            let sql = "UPDATE application_page SET day = unixepoch() / 86400 - ?1, day_bytes = ?2";
            let used = (DAILY_BYTES_MAX - CV_BYTES_COUNTED_MIN) as i64;
            db.execute(sql, [days_ago, used + days_ago]).unwrap();
        }
    };
    edit(&mut site.org, use_budget(0));
    site.confirm(&tokens[0], "Fits").send().await.ok(201);
    site.confirm(&tokens[1], "Too much").send().await.refused(429, "rate.limited");
    edit(&mut site.org, use_budget(1));
    site.confirm(&tokens[1], "A day later").send().await.ok(201);
}

#[tokio::test]
async fn used_links_stay_used_after_a_corrected_address_or_an_erasure() {
    let mut site = Site::new().await;
    site.publish(json!({"enabled": true})).await.ok(200);
    let admin = site.org.admin.api.clone();
    // The second turn shows that a new link still works.
    for is_erased in [false, true] {
        let tokens = [site.link("mira@example.org").await, site.link("mira@example.org").await];
        site.confirm(&tokens[0], "Baker").send().await.ok(201);
        let account = format!("/api/v1/people/{}", site.newest_id().await);
        if is_erased {
            admin.delete(&account).await.ok(204);
        } else {
            admin.patch(&account, json!({"email": "tolland@example.org"})).await.ok(200);
        }
        for token in &tokens {
            let link = site
                .org
                .node
                .api()
                .post("/api/v1/applications/link", json!({"token": token}))
                .await;
            assert!(text(&link.refused(404, "not_found")["detail"]).contains("has been used"));
            site.confirm(token, "Baker").send().await.refused(404, "not_found");
        }
        assert_eq!(found(&admin, "baker").await.len(), 1);
    }

    edit(&mut site.org, |db: &Connection| {
        let sql = "UPDATE used_application_link SET issued_until = issued_until - ?1 * 86400000";
        assert_eq!(db.execute(sql, [LINK_DAYS + 1]).unwrap(), 1);
    });
    site.publish(json!({"enabled": false})).await.ok(200);
    edit(&mut site.org, |db: &Connection| {
        assert!(!db.prepare("SELECT 1 FROM used_application_link").unwrap().exists([]).unwrap());
    });
}
