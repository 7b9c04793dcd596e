//! An applicant's own export holds what their pages show. The one for an access request holds the
//! rest, as far as its admin may read it.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::observation::settle;
use super::{decide, hold_interview, interview, legal_hold, named, rate, set_status};
use super::{upload_cv, with_mail};
use crate::api::{Api, text};
use crate::fixtures;
use crate::hiring::candidate_page::{column, comment, enter, page};
use crate::hiring::intake::{self, files_form};
use crate::hiring::leaks::unpacked;
use crate::hiring::{COMPETENCIES, kit, panel, publish};
use crate::hiring::{appoint, at, card, in_days, open_emailed_session, position, submit};
use crate::http::delivery::smtp_server::SmtpServer;
use crate::org::{Org, Person};
use crate::privacy::access_request::{complete, download, review};

/// Cleo has an account, and has applied on a position's page.
struct Case {
    org: Org,
    smtp: SmtpServer,
    manager: Person,
    host: Person,
    cleo: Person,
    job: Value,
    token: String,
}

impl Case {
    async fn new() -> Case {
        let (org, smtp) = with_mail().await;
        let manager = named(&org, "Mona", "manager").await;
        let host = named(&org, "Hana", "interviewer").await;
        let cleo = named(&org, "Cleo", "candidate").await;
        let job = position(&manager, None, &[&host]).await;
        intake::set_page(&manager.api, &job, json!({"enabled": true})).await.ok(200);

        let token = intake::link((&org, &smtp), &job, &cleo.email).await;
        let fields = [("token", &*token)];
        let form = intake::form(&org.node.api(), "/api/v1/applications/confirm", &fields, "Baker");
        form.send().await.ok(201);
        settle(&org).await;
        Case { org, smtp, manager, host, cleo, job, token }
    }

    /// Cleo's export, without the audit entries that the downloads themselves add.
    async fn own(&self) -> BTreeMap<String, String> {
        let files = unpacked(&self.cleo.api.get("/api/v1/me/export").await);
        files.into_iter().filter(|(name, _)| name != "audit.json").collect()
    }

    /// Checks that the export and the application's page agree, and returns the export.
    async fn compared(&self, state: &str) -> BTreeMap<String, String> {
        let link = json!({"token": self.token});
        let shown = self.org.node.api().post("/api/v1/applications/own", link).await.ok(200);
        let own = self.own().await;

        let applications: Value = serde_json::from_str(&own["applications.json"]).unwrap();
        let expected = json!([{"position_id": shown["position_id"], "position": shown["title"],
            "at": shown["applied_at"], "state": shown["state"], "closed_at": null}]);
        assert_eq!((&applications, &shown["state"]), (&expected, &json!(state)));

        let files: Value = serde_json::from_str(&own["files.json"]).unwrap();
        assert_eq!(column(&files, "id"), column(&shown["documents"], "id"));
        assert_eq!(own.keys().filter(|name| name.starts_with("candidate-cv/")).count(), 1);
        own
    }

    async fn assert_unchanged(&self, before: &BTreeMap<String, String>, step: &str) {
        assert_eq!(&self.own().await, before, "the export shows {step}");
        self.compared("open").await;
    }

    async fn add_reference(&self) {
        let path = page(&self.cleo.id, "/documents");
        let file = [("reference.txt", &b"Quxreference"[..])];
        files_form(&self.manager.api, &path, &[], &file).send().await.ok(200);
    }

    async fn write_rejection(&self, send_at: Value) {
        let email = json!({"person_id": self.cleo.id, "subject": "Sorry", "text": "Quxrejection"});
        let body = json!({"emails": [email], "is_rejection": true, "send_at": send_at});
        self.manager.api.post(&at(&self.job, "/decision-emails"), body).await.ok(201);
    }

    async fn set_status(&self, status: Option<&str>) {
        set_status(&self.manager.api, &self.job, &self.cleo.id, status).await.ok(200);
    }

    /// An interview that has ended, with a note.
    async fn interview(&self) -> Value {
        let live = interview(&appoint(&self.manager, &self.job, &self.cleo.id).await);
        let note = json!({"text": "Quxnote", "base_revision": 0});
        self.host.api.put(&fixtures::path(&live, "/notebook/general"), note).await.ok(200);
        hold_interview(&self.host, &live).await;
        settle(&self.org).await;
        live
    }

    async fn submit_card(&self, live: &Value) {
        let mut body = card(&[], 3);
        body["summary"] = json!("Quxsummary");
        body["private_note"] = json!("Quxprivate");
        submit(&self.host, live, body).await;
    }
}

/// The review and the archive, as one text.
async fn all_for(admin: &Api, person: &str) -> String {
    format!("{} {:?}", review(admin, person).await, complete(admin, person).await)
}

#[tokio::test]
async fn own_export_does_not_change_while_staff_screen_and_reject() {
    let case = Case::new().await;
    let Case { manager, cleo, job, .. } = &case;
    let before = case.own().await;
    let unchanged = async |step: &str| case.assert_unchanged(&before, step).await;

    case.add_reference().await;
    unchanged("a file for the team").await;
    manager.api.patch(&page(&cleo.id, ""), json!({"source": "Agency"})).await.ok(200);
    comment(manager, &cleo.id, "Too junior").await;
    unchanged("a source and a comment").await;
    case.set_status(None).await;
    unchanged("screening").await;
    case.set_status(Some("rejected")).await;
    unchanged("the rejection").await;

    let kept = json!({"people": [cleo.id], "kept": true});
    manager.api.put(&at(job, "/pipeline/marks"), kept).await.ok(200);
    let other = position(manager, None, &[]).await;
    let copy = json!({"people": [cleo.id], "to": other["id"], "agreed": true});
    manager.api.post(&at(job, "/pipeline/copy"), copy).await.ok(200);
    unchanged("being considered for another position").await;
    legal_hold(&case.org, &cleo.id).await;
    unchanged("a legal hold").await;

    case.write_rejection(json!(in_days(2))).await;
    unchanged("a held email").await;
    case.write_rejection(Value::Null).await;
    settle(&case.org).await;
    assert!(case.smtp.emails_to(&cleo.email).iter().any(|one| one.contains("Quxrejection")));

    let told = case.compared("closed").await;
    assert_eq!(told["emails.json"].matches("Quxrejection").count(), 1);
    assert!(told.values().all(|file| !file.contains("No night shifts")), "the internal reason");
}

#[tokio::test]
async fn own_export_does_not_change_while_staff_rate_and_decide() {
    let case = Case::new().await;
    let live = case.interview().await;
    let before = case.own().await;
    assert!(before.contains_key(&format!("interviews/{}/events.json", text(&live["id"]))));
    assert!(before.values().all(|file| !file.contains("Quxnote")));

    case.submit_card(&live).await;
    case.assert_unchanged(&before, "a scorecard").await;
    decide(&case.manager.api, &live, "offer").await.ok(200);
    case.assert_unchanged(&before, "an offer that was not sent").await;
    decide(&case.manager.api, &live, "decline").await.ok(200);
    case.assert_unchanged(&before, "a rejection").await;
}

#[tokio::test]
async fn own_export_has_the_applicants_reason_for_withdrawing_and_not_a_colleagues() {
    let case = Case::new().await;
    case.set_status(Some("withdrawn")).await;
    assert!(!case.compared("withdrawn").await["application-history.json"].contains("night shifts"));

    case.set_status(None).await;
    let body = json!({"token": case.token, "note": "I am moving"});
    case.org.node.api().post("/api/v1/applications/own/withdraw", body).await.ok(200);
    assert!(case.compared("withdrawn").await["application-history.json"].contains("I am moving"));
}

#[tokio::test]
async fn own_export_has_a_position_that_staff_chose_only_once_its_person_is_invited() {
    let (org, _smtp) = with_mail().await;
    let (manager, sam) = (org.person("manager").await, named(&org, "Sam", "candidate").await);
    let own = async || format!("{:?}", unpacked(&sam.api.get("/api/v1/me/export").await));
    let job = position(&manager, None, &[&manager]).await;
    let id = enter(&manager, &job, "Sam", &sam.email).await;
    upload_cv(&manager.api, &id, "Quxcv").await.ok(200);

    let traces = [text(&job["id"]), text(&job["title"]), id.clone(), "Quxcv".to_owned()];
    let before = own().await;
    assert_eq!(traces.iter().find(|trace| before.contains(*trace)), None);

    appoint(&manager, &job, &id).await;
    let after = own().await;
    assert_eq!(traces.iter().find(|trace| !after.contains(*trace)), None);
}

#[tokio::test]
async fn a_guest_link_opens_no_export() {
    let (org, smtp) = with_mail().await;
    let host = org.person("manager").await;
    let job = position(&host, None, &[&host]).await;
    let id = enter(&host, &job, "Gil", "gil@example.net").await;
    let appointment = appoint(&host, &job, &id).await;
    let guest = open_emailed_session(&org, &smtp, "gil@example.net").await;
    let live = interview(&appointment);
    hold_interview(&host, &live).await;
    rate(&host, &live).await;

    for path in ["/api/v1/me/export".to_owned(), fixtures::path(&live, "/export")] {
        assert_eq!(guest.get(&path).await.status, 403, "{path}");
    }
    assert!(complete(&org.admin.api, &id).await["notes.txt"].contains("== Scorecard =="));
}

#[tokio::test]
async fn access_request_has_what_staff_wrote_except_what_the_admin_leaves_out() {
    let case = Case::new().await;
    let (admin, cleo) = (&case.org.admin.api, &case.cleo.id);
    case.add_reference().await;
    let details = json!({"source": "Quxsource", "other": [{"label": "Fit", "value": "Quxfit"}]});
    case.manager.api.patch(&page(cleo, ""), details).await.ok(200);
    comment(&case.manager, cleo, "Quxcomment: weaker than Omar").await;
    let live = case.interview().await;
    case.submit_card(&live).await;
    decide(&case.manager.api, &live, "decline").await.ok(200);
    case.write_rejection(json!(in_days(2))).await;

    let seen = review(admin, cleo).await;
    let files = complete(admin, cleo).await;
    for word in [
        "Quxsource",
        "Fit: Quxfit",
        "Quxcomment",
        "Quxnote",
        "Quxsummary",
        "As seen",
        "Quxrejection",
    ] {
        assert!(seen.to_string().contains(word), "{word} is not reviewed");
        assert!(files["notes.txt"].contains(word) && files["notes.json"].contains(word), "{word}");
    }
    assert_eq!(files["files/2/reference.txt"], "Quxreference");
    assert!(!format!("{seen} {files:?}").contains("Quxprivate"));

    let find = |field: &str, value: &str| {
        seen["items"].as_array().unwrap().iter().find(|item| item[field] == value).unwrap()
    };
    assert_eq!(find("kind", "email")["outcome"], "not_sent");
    assert_eq!(find("kind", "scorecard")["author"], "Hana");
    let reference = find("outcome", "team_only");
    assert_eq!(admin.get(&text(&reference["url"])).await.text(), "Quxreference");

    let omitted = [&find("kind", "comment")["id"], &reference["id"], &find("kind", "email")["id"]];
    let rest = unpacked(&download(admin, cleo, &seen, &omitted).await);
    assert!(rest["README.txt"].contains("after its review: 3"));
    assert!(rest["notes.txt"].contains("Quxsummary"));
    for word in ["Omar", "Quxreference", "reference.txt", "Quxrejection"] {
        assert!(!format!("{rest:?}").contains(word), "{word} was left out");
    }
}

#[tokio::test]
async fn access_request_has_the_ratings_and_amendments_of_an_interview_outside_any_position() {
    let org = crate::org::shared().await;
    let (host, sam) = (org.person("interviewer").await, org.person("candidate").await);
    let live = panel(&publish(&host.api, kit(&COMPETENCIES)).await, &[&host], &sam).await;
    hold_interview(&host, &live).await;
    submit(&host, &live, card(&COMPETENCIES, 4)).await;
    let lower = json!({"reason": "Li showed me the log", "recommendation": "no"});
    host.api.post(&fixtures::path(&live, "/scorecards/me/amendments"), lower).await.ok(200);

    let files = complete(&org.admin.api, &sam.id).await;
    let rating = format!("{}: 4 of 5", COMPETENCIES[0].to_uppercase());
    assert!(files["notes.txt"].contains(&rating), "{}", files["notes.txt"]);

    let notes: Value = serde_json::from_str(&files["notes.json"]).unwrap();
    assert_eq!(column(&notes, "kind"), "scorecard amendment");
    assert_eq!(
        json!([notes[1]["text"], notes[1]["outcome"]]),
        json!(["Li showed me the log", "no"])
    );
}

#[tokio::test]
async fn access_request_refuses_a_download_with_a_text_that_was_not_reviewed() {
    let case = Case::new().await;
    let (admin, cleo) = (&case.org.admin.api, &case.cleo.id);
    let seen = review(admin, cleo).await;

    comment(&case.manager, cleo, "Weaker than Omar").await;
    download(admin, cleo, &seen, &[]).await.refused(409, "conflict.state");
}

#[tokio::test]
async fn access_request_keeps_scorecards_from_an_admin_who_has_yet_to_rate() {
    let case = Case::new().await;
    let (admin, cleo) = (&case.org.admin, &case.cleo.id);
    let live = interview(&appoint(&case.manager, &case.job, cleo).await);
    let member = json!({"person_id": admin.id, "part": "interviewer"});
    case.host.api.post(&fixtures::path(&live, "/members"), member).await.ok(201);
    hold_interview(&case.host, &live).await;
    case.submit_card(&live).await;
    comment(&case.manager, cleo, "Hana wrote Quxsummary").await;
    settle(&case.org).await;

    let closed = review(&admin.api, cleo).await["closed_interviews"].take();
    assert_eq!(closed[0]["interview_id"], live["id"]);
    let blind = all_for(&admin.api, cleo).await;
    assert!(!blind.contains("Quxsummary") && blind.contains("still being rated"));

    rate(admin, &live).await;
    assert_eq!(complete(&admin.api, cleo).await["notes.txt"].matches("Quxsummary").count(), 2);
}

#[tokio::test]
async fn access_request_has_no_trace_of_a_position_that_the_admin_applies_for() {
    let case = Case::new().await;
    let cleo = &case.cleo.id;
    case.add_reference().await;
    comment(&case.manager, cleo, "Quxcomment").await;
    let live = case.interview().await;
    case.submit_card(&live).await;
    case.set_status(Some("rejected")).await;
    case.write_rejection(Value::Null).await;

    let body = json!({"title": "Porter", "restricted": true});
    let restricted = case.manager.api.post("/api/v1/positions", body).await.ok(201);
    enter(&case.manager, &restricted, "Cleo", &case.cleo.email).await;
    let rival = named(&case.org, "Rita", "admin").await;
    enter(&case.manager, &case.job, "Rita", &rival.email).await;
    settle(&case.org).await;

    assert_eq!(review(&rival.api, cleo).await["has_conflict"], true);
    let shown = all_for(&rival.api, cleo).await;
    assert!(shown.contains("Porter"), "admins manage restricted positions");
    let ids = [&case.job["id"], &case.job["title"], &live["id"]].map(text);
    for trace in ids.iter().map(String::as_str).chain(["Qux", "night shifts", "decision.email"]) {
        assert!(!shown.contains(trace), "the rival reads {trace}");
    }
}
