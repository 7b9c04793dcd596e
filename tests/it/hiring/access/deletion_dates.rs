//! An application is deleted on the date that the pages state, and no later than its notice said.

mod ends;
mod hires;

use greenroom_domain::time::Time;
use serde_json::{Value, json};

use super::{count, hold_interview, interview, legal_hold, rate, set_status, with_mail};
use crate::api::{items, text};
use crate::hiring::candidate_page::enter;
use crate::hiring::mail::age;
use crate::hiring::{appoint, at, intake, position};
use crate::http::delivery::smtp_server::SmtpServer;
use crate::org::Org;
use crate::scenario::Scenario;

const RULES: &str = "/api/v1/admin/retention";

const DAY_MS: i64 = 86_400_000;

/// An organisation with one published position.
struct Employer {
    org: Org,
    smtp: SmtpServer,
    job: Value,
}

impl Employer {
    async fn new() -> Employer {
        let (org, smtp) = with_mail().await;
        let job = position(&org.admin, None, &[&org.admin]).await;
        intake::publish(&org, &job, true).await;
        Employer { org, smtp, job }
    }

    /// The organisation of a scenario, with one of its positions.
    async fn upgraded(scenario: &str, position: &str) -> Employer {
        let old = Scenario::open(scenario).await;
        let job = old.get(&at(&old.record(position), "")).await;
        let smtp = crate::hiring::mail::turn_on(&old.org).await;
        Employer { org: old.org, smtp, job }
    }

    async fn get(&self, path: &str) -> Value {
        self.org.admin.api.get(path).await.ok(200)
    }

    async fn post(&self, action: &str) {
        self.org.admin.api.post(&at(&self.job, action), json!({})).await.ok(200);
    }

    async fn set_period(&self, days: Option<u32>) {
        let plan = json!({"title": "Baker", "rounds": self.job["rounds"], "retention_days": days});
        self.org.admin.api.put(&at(&self.job, ""), plan).await.ok(200);
    }

    async fn set_default(&self, days: Option<u32>) {
        self.org.admin.api.put(RULES, json!({"rules": [], "application_days": days})).await.ok(200);
    }

    async fn apply(&self, name: &str) -> String {
        let email = format!("{name}@example.net");
        intake::apply((&self.org, &self.smtp), &self.job, &email).await;
        text(&self.get(&at(&self.job, &format!("/pipeline/ids?q={email}"))).await["people"][0])
    }

    async fn set_status(&self, person: &str, status: Option<&str>) {
        set_status(&self.org.admin.api, &self.job, person, status).await.ok(200);
    }

    /// Moves the closing into the past.
    fn pass(&mut self, days: i64) {
        let sql = format!("UPDATE position SET closed_at = closed_at - {days} * {DAY_MS}");
        age(&mut self.org, &sql);
    }

    /// The applicants whose accounts are left after a sweep, which saving the rules starts.
    async fn left(&self) -> Vec<String> {
        self.org.admin.api.put(RULES, json!({"rules": []})).await.ok(200);

        let people = self.get("/api/v1/people").await;
        let name = |one: &Value| text(&one["email"]).strip_suffix("@example.net").map(String::from);
        let mut names: Vec<String> = items(&people).iter().filter_map(name).collect();
        names.sort();
        names
    }

    /// Each group's size, and the days from the closing to its stated date.
    async fn stated(&self) -> Value {
        let ms = |time: &Value| Some(Time::parse(time.as_str()?)?.0);
        let closed = ms(&self.get(&at(&self.job, "")).await["closed_at"]).unwrap();
        let days = |group: &Value| ms(&group["deleted_at"]).map(|at| (at - closed) / DAY_MS);

        let shown = self.get(&at(&self.job, "/retention")).await;
        let groups = shown["groups"].as_array().unwrap();
        groups.iter().map(|group| json!([group["candidates"], days(group)])).collect()
    }

    async fn notice(&self) -> String {
        let path = format!("/api/v1/openings/{}", text(&self.job["id"]));
        text(&self.get(&path).await["notice"]["text"])
    }

    async fn has_task(&self) -> bool {
        self.get("/api/v1/me/today").await["choose_retention"] == true
    }

    /// Adds, interviews and rejects a candidate. Returns the path of the interview's guide.
    async fn add_and_interview(&self, name: &str) -> String {
        let admin = &self.org.admin;
        let person = enter(admin, &self.job, name, &format!("{name}@example.net")).await;
        let live = interview(&appoint(admin, &self.job, &person).await);
        hold_interview(admin, &live).await;
        rate(admin, &live).await;
        self.set_status(&person, Some("rejected")).await;
        format!("/api/v1/interviews/{}/guide", text(&live["id"]))
    }
}

#[tokio::test]
async fn a_longer_or_removed_period_does_not_keep_those_who_were_told_a_shorter_one() {
    let mut employer = Employer::new().await;
    employer.set_period(Some(10)).await;
    let ada = employer.apply("ada").await;
    employer.set_status(&ada, Some("withdrawn")).await;

    employer.set_period(Some(30)).await;
    employer.apply("ada").await;
    let ben = employer.apply("ben").await;
    for person in [&ada, &ben] {
        let admin = &employer.org.admin;
        hold_interview(admin, &interview(&appoint(admin, &employer.job, person).await)).await;
    }

    employer.set_period(None).await;
    employer.apply("cleo").await;
    employer.post("/close").await;

    employer.pass(9);
    assert_eq!(employer.left().await, ["ada", "ben", "cleo"]);
    employer.pass(1);
    assert_eq!(employer.left().await, ["ben", "cleo"]);
    assert_eq!(employer.stated().await, json!([[1, 30], [1, null]]));

    // The cleanup of a running node could replace the file during the count.
    employer.org.node.terminate();
    assert_eq!(count(&employer.org.node, "SELECT count(*) FROM interview"), 1);
    employer.org.node.restart();

    employer.pass(20);
    assert_eq!(employer.left().await, ["cleo"]);
}

#[tokio::test]
async fn reopening_restarts_the_period_only_for_those_who_are_still_considered() {
    let mut employer = Employer::new().await;
    employer.set_period(Some(10)).await;
    let ada = employer.apply("ada").await;
    let ben = employer.apply("ben").await;
    employer.apply("cleo").await;
    for person in [&ada, &ben] {
        employer.set_status(person, Some("rejected")).await;
    }
    employer.post("/close").await;

    employer.pass(6);
    employer.post("/reopen").await;
    employer.set_status(&ben, None).await;
    assert_eq!(employer.left().await, ["ada", "ben", "cleo"]);

    age(&mut employer.org, "UPDATE retention_promise SET closed_at = closed_at - 4 * 86400000");
    assert_eq!(employer.left().await, ["ben", "cleo"]);
    employer.post("/close").await;
    assert_eq!(employer.stated().await, json!([[2, 10]]));
}

#[tokio::test]
async fn a_hold_postpones_the_date_and_a_copy_follows_its_own_position() {
    let mut employer = Employer::new().await;
    employer.set_default(Some(10)).await;
    let ada = employer.apply("ada").await;
    let ben = employer.apply("ben").await;
    employer.set_default(Some(90)).await;

    let next = position(&employer.org.admin, None, &[]).await;
    let path = at(&employer.job, "/pipeline/copy");
    let copy = |person: &str| json!({"people": [person], "to": next["id"], "agreed": true});
    employer.org.admin.api.post(&path, copy(&ada)).await.ok(200);
    let hold = legal_hold(&employer.org, &ben).await;
    employer.post("/close").await;

    employer.pass(10);
    assert_eq!(employer.left().await, ["ada", "ben"]);
    assert_eq!(employer.stated().await, json!([[2, 10]]), "the hold keeps both applications");
    employer.org.admin.api.post(&path, copy(&ben)).await.refused(409, "conflict.state");

    employer.org.admin.api.delete(&hold).await.ok(204);
    assert_eq!(employer.left().await, ["ada"]);

    employer.org.node.terminate();
    let rows = |from: &str| count(&employer.org.node, &format!("SELECT count(*) FROM {from}"));
    assert_eq!(["candidate_cv", "file", "applicant"].map(rows), [1; 3]);
    for table in ["application_form", "application_event", "retention_promise", "search_entry"] {
        assert_eq!(rows(&format!("{table} WHERE position = '{}'", text(&employer.job["id"]))), 0);
    }
}

#[tokio::test]
async fn an_upgrade_deletes_nothing_until_the_admin_chooses_a_period() {
    let mut employer = Employer::upgraded("retention-31", "position").await;
    assert!(employer.has_task().await);

    employer.post("/close").await;
    employer.pass(200);

    for (days, expected) in [(180, [1, 0, 1]), (365, [0, 1, 1])] {
        let preview = employer.get(&format!("{RULES}/preview?application_days={days}")).await;
        assert_eq!(["due", "later", "open"].map(|key| preview[key].as_i64().unwrap()), expected);
    }
    assert_eq!(employer.left().await, ["ada", "ben"]);
    assert!(employer.has_task().await);

    employer.set_default(None).await;
    assert!(!employer.has_task().await);
    assert_eq!(employer.stated().await, json!([[1, null]]));

    employer.set_default(Some(180)).await;
    assert_eq!(employer.left().await, ["ben"]);
}

#[tokio::test]
async fn an_applicant_from_before_the_upgrade_keeps_the_period_of_that_time() {
    let employer = Employer::upgraded("periods-31", "ten_days").await;

    employer.set_period(Some(90)).await;
    employer.post("/close").await;
    assert_eq!(employer.stated().await, json!([[1, 10]]));
}

#[tokio::test]
async fn the_notice_states_the_period_that_applies_and_how_long_backups_last() {
    let employer = Employer::new().await;
    let api = &employer.org.admin.api;
    assert!(employer.notice().await.contains("No date is set for deleting your application."));

    employer.set_default(Some(180)).await;
    let invalid = api.put(RULES, json!({"rules": [], "application_days": 0})).await;
    assert_eq!(invalid.wrong_fields("input.invalid"), ["application_days"]);
    assert_eq!(api.put(RULES, json!({"rules": []})).await.ok(200)["application_days"], 180);

    let notice = employer.notice().await;
    assert!(notice.contains("deleted 180 days after it ends"), "{notice}");
    assert!(notice.contains("postponed while the position’s records must be kept"), "{notice}");
    assert!(notice.contains("in backups for up to 23 days"), "{notice}");

    employer.set_period(Some(365)).await;
    assert!(employer.notice().await.contains("deleted 365 days after"));
}

#[tokio::test]
async fn the_date_shown_to_a_candidate_whom_staff_added_does_not_move_later() {
    for reopens in [false, true] {
        let mut employer = Employer::new().await;
        employer.set_default(Some(10)).await;
        let guide = employer.add_and_interview("ada").await;
        enter(&employer.org.admin, &employer.job, "Ben", "ben@example.net").await;
        employer.post("/close").await;
        let shown = text(&employer.get(&guide).await["kept_until"]);

        if reopens {
            employer.post("/reopen").await;
        }
        employer.set_default(Some(90)).await;
        assert_eq!(employer.get(&guide).await["kept_until"], shown);

        let table = if reopens { "retention_promise" } else { "position" };
        age(
            &mut employer.org,
            &format!("UPDATE {table} SET closed_at = closed_at - 10 * {DAY_MS}"),
        );
        assert_eq!(employer.left().await, ["ben"]);
    }
}

#[tokio::test]
async fn a_finished_interview_keeps_its_date_when_the_rule_is_lengthened_or_removed() {
    let mut employer = Employer::new().await;
    let rule = |days: u32| json!({"rules": [{"kind": "live", "days": days}]});
    employer.org.admin.api.put(RULES, rule(10)).await.ok(200);
    let first = employer.add_and_interview("ada").await;
    let shown = text(&employer.get(&first).await["kept_until"]);

    employer.org.admin.api.put(RULES, rule(90)).await.ok(200);
    let second = employer.add_and_interview("ben").await;
    assert_eq!(employer.get(&first).await["kept_until"], shown);

    employer.org.admin.api.put(RULES, json!({"rules": []})).await.ok(200);
    age(&mut employer.org, "UPDATE interview SET finished_at = finished_at - 10 * 86400000");
    assert_eq!(employer.left().await, ["ada", "ben"]);
    assert_eq!(employer.org.admin.api.get(&first).await.status, 404);
    assert!(employer.get(&second).await["kept_until"].is_string());
}

#[tokio::test]
async fn an_upgrade_reads_the_stored_notices_unless_that_would_delete_applications() {
    let open = Employer::upgraded("periods-31", "open").await;
    open.post("/close").await;
    assert_eq!(open.stated().await, json!([[1, 1], [1, 20], [1, 300], [1, 4_000]]));

    let closed = Employer::upgraded("periods-31", "closed").await;
    assert_eq!(closed.stated().await, json!([[4, null]]));
}

#[tokio::test]
async fn the_task_stays_while_an_open_position_has_applications_without_a_period() {
    let fresh = Employer::new().await;
    enter(&fresh.org.admin, &fresh.job, "Ben", "ben@example.net").await;
    assert!(!fresh.has_task().await, "a new installation is not asked");

    let employer = Employer::upgraded("retention-31", "position").await;
    employer.set_period(Some(10)).await;
    assert_eq!(employer.left().await, ["ada", "ben"]);
    assert!(employer.has_task().await);
}

#[tokio::test]
async fn the_preview_says_that_it_leaves_out_a_position_that_the_admin_applied_for() {
    let employer = Employer::new().await;
    let adam = super::named(&employer.org, "Adam", "admin").await;
    enter(&employer.org.admin, &employer.job, "", &adam.email).await;

    for (admin, open, partial) in [(&employer.org.admin, 1, false), (&adam, 0, true)] {
        let preview = admin.api.get(&format!("{RULES}/preview")).await.ok(200);
        assert_eq!(preview["open"], open);
        assert_eq!(preview["partial"], partial);
    }
}

#[tokio::test]
async fn an_api_token_sets_a_first_period_only_where_it_deletes_no_application() {
    let employer = Employer::new().await;
    let created = employer.org.admin.api.post("/api/v1/me/tokens", json!({"name": "ATS"})).await;
    let client = employer.org.node.api().bearer(&text(&created.ok(201)["token"]));
    let plan = json!({"title": "Baker", "retention_days": 1});

    let empty = position(&employer.org.admin, None, &[]).await;
    client.put(&at(&empty, ""), plan.clone()).await.ok(200);

    employer.apply("mira").await;
    client.put(&at(&employer.job, ""), plan).await.refused(403, "access.denied");
}

#[tokio::test]
async fn an_api_token_cannot_shorten_the_period_that_applies() {
    let employer = Employer::new().await;
    let created = employer.org.admin.api.post("/api/v1/me/tokens", json!({"name": "ATS"})).await;
    let client = employer.org.node.api().bearer(&text(&created.ok(201)["token"]));
    let first = json!({"privacy_contact": "", "imprint_url": "", "privacy_url": "",
        "email_signature": "", "application_days": 1});
    assert_eq!(client.put("/api/v1/organisation/legal", first).await.status, 403);

    employer.set_default(Some(180)).await;
    for (days, status) in [(Some(1), 403), (None, 200), (Some(365), 200), (None, 403)] {
        let plan = json!({"title": "Baker", "retention_days": days});
        assert_eq!(client.put(&at(&employer.job, ""), plan).await.status, status, "{days:?}");
    }
}
