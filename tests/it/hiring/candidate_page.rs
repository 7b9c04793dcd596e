//! The candidate page: details, corrections, the CV, and who sees what.

use hyper::Method;
use serde_json::{Value, json};

use super::{
    COMPETENCIES, add_member, appoint, at, card, kit, open_guest_session, position, publish,
};
use super::{schedule, submit};
use crate::api::{Api, Reply, text};
use crate::fixtures;
use crate::http::cv::upload;
use crate::org::{Person, fresh_email, shared, token_of};

/// The path of a candidate, followed by `rest`.
pub(super) fn page(id: &str, rest: &str) -> String {
    format!("/api/v1/candidates/{id}{rest}")
}

/// Adds a candidate to a position, and returns their id.
pub(super) async fn enter(manager: &Person, opening: &Value, name: &str, email: &str) -> String {
    let list = json!({"candidates": [{"name": name, "email": email}]});
    manager.api.post(&at(opening, "/candidates"), list).await.ok(200);
    let found = manager.api.get(&format!("/api/v1/search?q={email}")).await.ok(200);
    let mut candidates = found["candidates"].as_array().unwrap().iter();
    text(&candidates.find(|one| one["email"] == email).unwrap()["id"])
}

pub(crate) async fn put_file(api: &Api, path: &str, name: &str, bytes: &[u8]) -> Reply {
    let head = format!(
        "--cut\r\nContent-Disposition: form-data; name=\"file\"; filename=\"{name}\"\r\n\r\n"
    );
    let body = [head.as_bytes(), bytes, b"\r\n--cut--\r\n"].concat();
    api.call(Method::PUT, path).text("multipart/form-data; boundary=cut", body).send().await
}

pub(super) async fn comment(author: &Person, id: &str, words: &str) -> Value {
    author.api.post(&page(id, "/comments"), json!({"text": words})).await.ok(201)
}

/// One field of each item of a list, joined by spaces.
pub(super) fn column(list: &Value, field: &str) -> String {
    list.as_array().unwrap().iter().map(|one| text(&one[field])).collect::<Vec<_>>().join(" ")
}

#[tokio::test]
async fn a_manager_corrects_a_guest_and_no_other_account() {
    let org = shared().await;
    let (manager, host) = (org.person("manager").await, org.person("interviewer").await);
    let opening = position(&manager, None, &[&host]).await;
    let (typo, right) = (fresh_email("mria"), fresh_email("mira"));
    let id = enter(&manager, &opening, "Mria Toland", &typo).await;
    let old_link = open_guest_session(org, &appoint(&manager, &opening, &id).await, &typo).await;
    let account = |id: &str| format!("/api/v1/people/{id}");
    let fix = json!({"display_name": "Mira Tolland", "email": right});
    host.api.patch(&account(&id), fix.clone()).await.refused(403, "access.denied");
    let rival = fresh_email("rival");
    enter(&manager, &opening, "Omar", &rival).await;
    let taken = manager.api.patch(&account(&id), json!({"email": rival})).await;
    taken.refused(409, "conflict.state");
    assert!(manager.api.patch(&account(&id), fix).await.ok(200).get("invite_url").is_none());
    assert_eq!(old_link.get("/api/v1/me").await.status, 401, "a stranger may have the old link");

    let details = json!({"phone": " 555\t0101 ", "source": "Referral", "links": ["example.org/m"]});
    manager.api.patch(&page(&id, ""), details).await.ok(200);
    let bad = json!({"phone": "5".repeat(201), "links": ["javascript:alert(1.0)"]});
    let fields = manager.api.patch(&page(&id, ""), bad).await.wrong_fields("input.invalid");
    assert_eq!(fields, ["phone", "links"]);
    let shown = manager.api.patch(&page(&id, ""), json!({"source": ""})).await.ok(200);
    assert_eq!((&shown["display_name"], &shown["email"]), (&json!("Mira Tolland"), &json!(right)));
    let details = json!({"phone": "555 0101", "location": null, "source": null,
        "links": ["https://example.org/m"], "other": []});
    assert_eq!(shown["details"], details);
    let history = "details_edited details_edited email_corrected name_corrected \
        link_copy_used interview_scheduled added";
    assert_eq!(column(&shown["timeline"], "kind"), history);

    for change in [json!({"role": "admin"}), json!({"disabled": true})] {
        manager.api.patch(&account(&id), change).await.refused(403, "access.denied");
    }
    // Adding an account to a position must not put it in the manager's hands.
    let mut others = vec![(host.id.clone(), host.email.clone())];
    let practising = org.person("candidate").await;
    others.push((practising.id, practising.email));
    for role in ["candidate", "admin"] {
        let (invited, _) = org.invited(role).await;
        others.push((text(&invited["id"]), text(&invited["email"])));
    }
    for (other, email) in others {
        let record = enter(&manager, &opening, "", &email).await;
        for change in [json!({"display_name": "Mine"}), json!({"email": fresh_email("mine")})] {
            // Only an invited candidate has no separate record yet.
            let status = manager.api.patch(&account(&record), change).await.status;
            assert_eq!(status, if record == other { 403 } else { 200 });
        }
        let stored = org.admin.api.get(&account(&other)).await.ok(200);
        assert_eq!(stored["email"], email);
        assert_ne!(stored["display_name"], "Mine");
    }
}

#[tokio::test]
async fn a_cv_comes_from_staff_or_a_guest_and_reaches_only_the_panel() {
    let org = shared().await;
    let (manager, host) = (org.person("manager").await, org.person("interviewer").await);
    let opening = position(&manager, None, &[&host]).await;
    let email = fresh_email("noor");
    let id = enter(&manager, &opening, "Noor", &email).await;
    let pdf = include_bytes!("../../documents/one-column.pdf");
    let shown = put_file(&manager.api, &page(&id, "/cv"), "Zoë.pdf", pdf).await.ok(200);
    assert!(text(&shown["cv"]["text"]).len() > 200 && shown["cv"]["by_candidate"] == false);
    host.api.get(&page(&id, "/cv")).await.refused(404, "not_found");
    let appointment = appoint(&manager, &opening, &id).await;
    assert_eq!(host.api.get(&page(&id, "/cv")).await.body, pdf[..]);
    let refused = put_file(&manager.api, &page(&id, "/cv"), "cv.exe", b"MZ\0\0").await;
    assert!([415, 422].contains(&refused.status), "{}", refused.text());

    let in_room = format!("/api/v1/interviews/{}/cv", text(&appointment["interview_id"]));
    let guest = open_guest_session(org, &appointment, &email).await;
    put_file(&guest, &in_room, "cv.txt", b"Night porter since 2019").await.ok(200);
    let cv = &host.api.get(&in_room).await.ok(200)["items"][0]["cv"];
    assert_eq!(
        (&cv["text"], &cv["by_candidate"]),
        (&json!("Night porter since 2019"), &json!(true))
    );
    put_file(&host.api, &in_room, "cv.txt", b"Forged").await.refused(403, "access.denied");
    guest.get(&page(&id, "")).await.refused(403, "access.denied");

    // An interviewer who adds the address to an interview of their own gets nothing by it.
    let outsider = org.person("interviewer").await.api;
    let own = outsider.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let member = json!({"email": email, "part": "candidate"});
    let link = outsider.post(&fixtures::path(&own, "/members"), member).await.ok(201);
    let accept = json!({"token": token_of(&link["invite_url"])});
    let login = org.node.api().post("/api/v1/auth/accept", accept).await.ok(200);
    let copied = Person::of(&org.node.api(), login).api;
    for api in [&outsider, &copied] {
        assert!(api.get(&fixtures::path(&own, "/cv")).await.ok(200)["items"][0]["cv"].is_null());
    }
    outsider.get(&page(&id, "/cv")).await.refused(404, "not_found");
    put_file(&copied, &fixtures::path(&own, "/cv"), "cv.txt", b"Forged").await.ok(200);
    assert_eq!(host.api.get(&page(&id, "/cv")).await.text(), "Night porter since 2019");

    // The practice CV and the CV for applications never touch each other.
    let practising = org.person("candidate").await;
    upload(&practising.api, "cv.txt", "text/plain", b"Private draft").send().await.ok(200);
    let live = schedule(&manager, &opening, &practising).await;
    assert!(manager.api.get(&page(&practising.id, "")).await.ok(200)["cv"].is_null());
    assert!(host.api.get(&fixtures::path(&live, "/cv")).await.ok(200)["items"][0]["cv"].is_null());
    let (path, observer) = (page(&practising.id, "/cv"), org.person("observer").await);
    let scan = put_file(&manager.api, &path, "scan.pdf", b"%PDF-1.4\n%%EOF").await.ok(200);
    assert_eq!(scan["cv"]["text"], "", "a PDF without text is kept");
    add_member(&host, &live, &observer, "observer").await;
    observer.api.get(&path).await.refused(404, "not_found");
    observer.api.get(&fixtures::path(&live, "/cv")).await.refused(403, "access.denied");
    manager.api.delete(&path).await.ok(204);
    assert_eq!(practising.api.get("/api/v1/me/cv").await.text(), "Private draft");
}

#[tokio::test]
async fn the_page_is_as_blind_as_the_scorecards_and_closed_to_applicants() {
    let org = shared().await;
    let (manager, rater) = (org.person("manager").await, org.person("manager").await);
    let (host, colleague) = (org.person("interviewer").await, org.person("admin").await);
    let kit = publish(&host.api, kit(&COMPETENCIES)).await;
    let opening = position(&manager, Some(&kit), &[&host, &rater]).await;
    let (live, id) = (schedule(&manager, &opening, &colleague).await, &colleague.id);
    comment(&manager, id, "Before").await;
    manager.api.patch(&page(id, ""), json!({"phone": "555 0199"})).await.ok(200);
    submit(&host, &live, card(&COMPETENCIES, 2)).await;
    comment(&manager, id, "After").await;
    let decision = json!({"outcome": "decline", "reason": "Too early", "anyway": "Urgent"});
    manager.api.post(&fixtures::path(&live, "/decision"), decision).await.ok(200);
    let seen_by = async |viewer: &Person| -> Vec<&'static str> {
        let reply = viewer.api.get(&page(id, "")).await;
        reply.ok(200);
        let marks = ["Before", "After", "555 0199", "As seen", "scorecard_submitted", "Too early"];
        marks.into_iter().chain(["decision_made"]).filter(|m| reply.text().contains(m)).collect()
    };
    assert_eq!(seen_by(&rater).await, ["Before", "555 0199", "decision_made"]);
    assert_eq!(seen_by(&manager).await.len(), 7, "the decision ended the wait");
    let of_panel = ["As seen", "scorecard_submitted", "Too early", "decision_made"];
    assert_eq!(seen_by(&host).await, of_panel);
    submit(&rater, &live, card(&COMPETENCIES, 4)).await;
    assert_eq!(seen_by(&rater).await.len(), 7);

    // The candidate is an admin, and the rival a manager who also sees them through another job.
    let rival = org.person("manager").await;
    enter(&manager, &opening, "", &rival.email).await;
    let search = format!("/api/v1/search?q={}", colleague.email);
    for applicant in [&colleague, &rival] {
        applicant.api.get(&page(id, "")).await.refused(404, "not_found");
        applicant.api.patch(&page(id, ""), json!({"phone": "1"})).await.refused(404, "not_found");
        assert_eq!(applicant.api.get(&search).await.ok(200)["candidates"], json!([]));
        let found = applicant.api.get("/api/v1/search?q=night+baker&limit=200").await;
        assert!(!found.text().contains(&text(&opening["id"])));
    }
    let other = position(&manager, None, &[&host]).await;
    enter(&manager, &other, "", &colleague.email).await;
    assert_eq!(seen_by(&rival).await, [""; 0]);
    colleague.api.get(&page(id, "")).await.refused(404, "not_found");
}

#[tokio::test]
async fn the_search_follows_a_new_name_and_an_erasure_leaves_no_key() {
    let org = shared().await;
    let manager = org.person("manager").await;
    let opening = position(&manager, None, &[]).await;
    let id = enter(&manager, &opening, "Qxjörn Vale", &fresh_email("vale")).await;
    let is_found = async |words: &str| {
        let found = manager.api.get(&format!("/api/v1/search?q={words}")).await.ok(200);
        column(&found["candidates"], "id").contains(&id)
    };
    let keys = |key: &str| {
        let sql = format!("SELECT count(*) FROM person_key WHERE key = '{key}'");
        super::access::count(&org.node, &sql)
    };
    for words in ["qx", "xjoern", "vale+qxjorn", "qxjorn+v"] {
        assert!(is_found(words).await, "{words}");
    }
    assert!(!is_found("qxjorn+hill").await);

    let account = format!("/api/v1/people/{id}");
    manager.api.patch(&account, json!({"display_name": "Zqwen Vale"})).await.ok(200);
    assert!(is_found("zqwen").await && !is_found("qxjorn").await);
    crate::deadline::until("the new keys", async || (keys("zqw") == 1).then_some(())).await;
    org.admin.api.delete(&account).await.ok(204);
    assert_eq!([keys("qxj"), keys("zqw")], [0, 0]);
    let names = "SELECT count(*) FROM person_name WHERE name IN ('qxjorn vale', 'zqwen vale')";
    assert_eq!(super::access::count(&org.node, names), 0);
}
