//! The period also counts from the end of an application, while its position stays open.

use greenroom_domain::time::Time;
use hyper::Method;
use serde_json::{Value, json};

use super::{DAY_MS, Employer, RULES};
use crate::api::{items, text};
use crate::hiring::access::{decide, hold_interview, interview, legal_hold, rate};
use crate::hiring::candidate_page::enter;
use crate::hiring::mail::age;
use crate::hiring::{appoint, at, in_days, open_emailed_session};

const REVIEW: &str = "/api/v1/admin/retention/review";
const CONFIRM: &str = "/api/v1/admin/retention/confirm";

impl Employer {
    async fn with_period(days: u32) -> Employer {
        let employer = Employer::new().await;
        employer.set_default(Some(days)).await;
        employer
    }

    async fn add(&self, name: &str, status: Option<&str>) -> String {
        let person = enter(&self.org.admin, &self.job, name, &format!("{name}@example.net")).await;
        self.set_status(&person, status).await;
        person
    }

    /// Adds a candidate and rejects them in the debrief. Returns them and their interview.
    async fn decline(&self, name: &str) -> (String, Value) {
        let (admin, person) = (&self.org.admin, self.add(name, None).await);
        let live = interview(&appoint(admin, &self.job, &person).await);
        hold_interview(admin, &live).await;
        rate(admin, &live).await;
        decide(&admin.api, &live, "decline").await.ok(200);
        (person, live)
    }

    async fn write(&self, person: &str, mut body: Value) {
        body["emails"] = json!([{"person_id": person, "subject": "News", "text": "Sorry"}]);
        self.org.admin.api.post(&at(&self.job, "/decision-emails"), body).await.ok(201);
    }

    /// Moves the ends of all applications into the past.
    fn pass_ends(&mut self, days: i64) {
        age(&mut self.org, &format!("UPDATE application_end SET at = at - {days} * {DAY_MS}"));
    }

    async fn first_date(&self) -> Value {
        self.get(&at(&self.job, "/retention")).await["groups"][0]["deleted_at"].clone()
    }

    async fn has_warning(&self) -> bool {
        let overview = self.get("/api/v1/admin/overview").await;
        overview["warnings"].as_array().unwrap().iter().any(|one| one["id"] == "retention.review")
    }
}

#[tokio::test]
async fn an_open_position_loses_the_applications_that_ended_a_period_ago() {
    let mut employer = Employer::with_period(10).await;
    for status in ["rejected", "withdrawn", "offer_declined", "hired", "no_show", "new"] {
        employer.add(status, Some(status)).await;
    }
    employer.decline("decided").await;
    let removed = employer.add("removed", None).await;
    let path = at(&employer.job, &format!("/candidates/{removed}"));
    employer.org.admin.api.delete(&path).await.ok(204);
    assert!(employer.get(REVIEW).await["waiting"].is_null(), "a new installation is not asked");

    employer.pass_ends(9);
    assert_eq!(employer.left().await.len(), 8);
    employer.pass_ends(1);
    assert_eq!(employer.left().await, ["hired", "new", "no_show"]);
}

#[tokio::test]
async fn only_being_considered_again_restarts_the_period() {
    let mut employer = Employer::with_period(10).await;
    let twice = employer.add("twice", Some("rejected")).await;
    let undone = employer.add("undone", Some("rejected")).await;
    let again = employer.apply("again").await;
    employer.set_status(&again, Some("withdrawn")).await;
    let (_, live) = employer.decline("offered").await;
    employer.pass_ends(6);
    let date = employer.first_date().await;

    employer.set_status(&twice, Some("withdrawn")).await;
    employer.set_status(&undone, None).await;
    employer.set_status(&undone, Some("rejected")).await;
    employer.apply("again").await;
    decide(&employer.org.admin.api, &live, "offer").await.ok(200);
    employer.post("/close").await;
    employer.post("/reopen").await;
    assert_eq!(employer.first_date().await, date);

    employer.pass_ends(4);
    assert_eq!(employer.left().await, ["again", "offered", "undone"]);
}

#[tokio::test]
async fn a_held_rejection_and_a_legal_hold_postpone_the_deletion() {
    let mut employer = Employer::with_period(1).await;
    let ada = employer.add("ada", Some("rejected")).await;
    let send_at = in_days(5);
    employer.write(&ada, json!({"send_at": send_at})).await;
    assert_eq!(employer.first_date().await, send_at);

    let ben = employer.add("ben", Some("rejected")).await;
    let hold = legal_hold(&employer.org, &ben).await;
    employer.pass_ends(2);
    assert_eq!(employer.left().await, ["ada", "ben"]);

    employer.org.admin.api.delete(&hold).await.ok(204);
    assert_eq!(employer.left().await, ["ada"]);
}

#[tokio::test]
async fn a_candidates_page_reveals_no_rejection_and_its_period_is_kept() {
    let employer = Employer::with_period(10).await;
    let (ada, live) = employer.decline("ada").await;
    let guide = format!("/api/v1/interviews/{}/guide", text(&live["id"]));
    let shown = employer.get(&guide).await;
    assert_eq!((&shown["kept_until"], &shown["kept_days"]), (&Value::Null, &json!(10)));

    let date = employer.first_date().await;
    employer.write(&ada, json!({"send_at": in_days(1)})).await;
    assert!(employer.get(&guide).await["kept_until"].is_null());

    employer.set_period(Some(90)).await;
    employer.write(&ada, json!({"is_rejection": true})).await;
    let is_shown = async || (employer.get(&guide).await["kept_until"] == date).then_some(());
    crate::deadline::until("the date on the candidate's page", is_shown).await;
}

#[tokio::test]
async fn a_rejection_outlasts_the_interview_that_it_was_decided_in() {
    let mut employer = Employer::with_period(100).await;
    employer.decline("ada").await;
    let date = employer.first_date().await;

    age(
        &mut employer.org,
        &format!("UPDATE interview SET finished_at = finished_at - 9 * {DAY_MS}"),
    );
    let rules = json!({"rules": [{"kind": "live", "days": 5}]});
    employer.org.admin.api.put(RULES, rules).await.ok(200);

    let rows = items(&employer.get(&at(&employer.job, "/pipeline?stage=rejected")).await);
    assert!(items(&employer.get("/api/v1/interviews").await).is_empty());
    assert_eq!((rows.len(), employer.first_date().await), (1, date));
}

#[tokio::test]
async fn a_removed_candidates_period_counts_from_the_interview_that_is_still_planned() {
    let mut employer = Employer::with_period(1).await;
    let ada = employer.add("ada", None).await;
    appoint(&employer.org.admin, &employer.job, &ada).await;
    let path = at(&employer.job, &format!("/candidates/{ada}"));
    employer.org.admin.api.delete(&path).await.ok(204);

    employer.pass_ends(5);
    assert_eq!(employer.left().await, ["ada"]);
    assert!(Time::parse(&text(&employer.first_date().await)) > Time::parse(&in_days(1)));
}

#[tokio::test]
async fn an_early_deletion_does_not_stop_a_closed_position_from_reopening() {
    let mut employer = Employer::with_period(10).await;
    employer.add("ada", Some("rejected")).await;
    for n in 0..9 {
        enter(&employer.org.admin, &employer.job, "Ben", &format!("ben{n}@example.net")).await;
    }
    employer.post("/close").await;

    employer.pass_ends(10);
    assert_eq!(employer.left().await.len(), 9);
    employer.post("/reopen").await;
}

#[tokio::test]
async fn a_deletion_takes_five_candidates_out_of_the_fairness_report_whatever_their_outcome() {
    let mut employer = Employer::with_period(10).await;
    let mut people = Vec::new();
    for n in 0..15 {
        let (admin, person) = (&employer.org.admin, employer.add(&format!("p{n}"), None).await);
        let appointment = appoint(admin, &employer.job, &person).await;
        let email = format!("p{n}@example.net");
        let guest = open_emailed_session(&employer.org, &employer.smtp, &email).await;

        let (live, sex) = (interview(&appointment), if n < 10 { "female" } else { "male" });
        let survey = crate::fixtures::path(&live, "/demographics");
        guest.put(&survey, json!({"sex": sex})).await.ok(200);
        hold_interview(admin, &live).await;
        rate(admin, &live).await;
        decide(&admin.api, &live, if n % 2 == 0 { "decline" } else { "offer" }).await.ok(200);
        people.push(person);
    }

    let figures = async |employer: &Employer| {
        let report = employer.get("/api/v1/fairness").await;
        let (women, funnel) =
            (&report["tables"][0]["rows"][0], employer.get("/api/v1/funnel").await);
        json!([women["n"], women["selected"], report["omits_earliest"], funnel["omits_deleted"]])
    };
    assert_eq!(figures(&employer).await, json!([10, 5, false, false]));
    let funnel = employer.get("/api/v1/funnel").await;
    assert_eq!(funnel["total"]["applied"], 15);

    // The second had left with the first.
    for (person, left) in [(&people[0], 14), (&people[2], 13)] {
        let sql =
            format!("UPDATE application_end SET at = at - 10 * {DAY_MS} WHERE person = '{person}'");
        age(&mut employer.org, &sql);
        assert_eq!(employer.left().await.len(), left);
        assert_eq!(figures(&employer).await, json!([5, 3, true, false]));
        assert_eq!(employer.get("/api/v1/funnel").await["total"], funnel["total"]);
    }
}

#[tokio::test]
async fn a_period_that_would_delete_at_once_is_previewed_and_left_to_an_admin() {
    let mut employer = Employer::new().await;
    employer.add("ada", Some("rejected")).await;
    assert!(!employer.has_task().await);
    employer.pass_ends(20);
    assert!(employer.has_task().await);
    assert_eq!(employer.get("/api/v1/organisation/legal").await["asks_period"], false);

    assert_eq!(employer.get(&format!("{RULES}/preview?application_days=10")).await["due"], 1);
    let own = employer.get(&at(&employer.job, "/retention?application_days=10")).await;
    assert!(Time::parse(&text(&own["groups"][0]["deleted_at"])) < Time::parse(&in_days(0)));
    assert_eq!(employer.left().await, ["ada"]);
}

#[tokio::test]
async fn an_upgrade_deletes_no_ended_application_until_an_admin_confirms_the_count() {
    let mut employer = Employer::upgraded("ends-32", "position").await;
    // Which of the two groups they are in depends on the age of the recording.
    let waiting = employer.get(REVIEW).await["waiting"].take();
    assert_eq!(waiting["due"].as_u64().unwrap() + waiting["later"].as_u64().unwrap(), 2);

    employer.pass_ends(800);
    assert_eq!(employer.left().await, ["ada", "ben", "cleo"]);
    assert!(employer.first_date().await.is_null());
    assert!(employer.notice().await.contains("deleted 10 days after the position closes"));
    assert_eq!(employer.get("/api/v1/me/today").await["review_retention"], 2);
    assert!(employer.has_warning().await);

    let api = &employer.org.admin.api;
    let token = api.post("/api/v1/me/tokens", json!({"name": "ATS"})).await.ok(201);
    let client = employer.org.node.api().bearer(&text(&token["token"]));
    client.post(CONFIRM, json!({"due": 2})).await.refused(403, "access.denied");
    api.post(CONFIRM, json!({"due": 1})).await.refused(409, "conflict.state");

    for is_retry in [false, true] {
        let call = api.call(Method::POST, CONFIRM).key("confirm-1").json(&json!({"due": 2}));
        let reply = call.send().await;
        assert_eq!((reply.status, reply.is_replayed()), (204, is_retry));
    }
    assert!(employer.get("/api/v1/me/today").await["review_retention"].is_null());
    assert!(!employer.has_warning().await);
    assert!(employer.notice().await.contains("deleted 10 days after it ends"));
    assert_eq!(employer.left().await, ["cleo"]);
}
