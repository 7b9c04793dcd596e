//! An application has several files, which the applicant and staff can change.

use greenroom_domain::limit::APPLICATION_BYTES_MAX;
use rusqlite::Connection;
use serde_json::{Value, json};

use super::applying::{CONFIRM, Site};
use super::{file_form, files_form, form, found};
use crate::api::{Api, Call, text};
use crate::cluster::Cluster;
use crate::deadline::{until, until_idle};
use crate::hiring::candidate_page::{column, enter, page, put_file};
use crate::hiring::leaks::unpacked;
use crate::hiring::{appoint, at, position};
use crate::operations::stored_files;
use crate::org::Org;
use crate::privacy::files_with;
use crate::scale::seed::edit;

const OWN: &str = "/api/v1/applications/own";

fn names(view: &Value) -> String {
    column(&view["documents"], "file_name").replace(".txt", "")
}

/// Uploads a text file that contains its name.
fn add(api: &Api, path: &str, fields: &[(&str, &str)], name: &str) -> Call {
    file_form(api, path, fields, (&format!("{name}.txt"), name.as_bytes()))
}

/// Sends a request twice with one key.
async fn twice(key: &str, call: impl Fn() -> Call) -> Value {
    let first = call().key(key).send().await.ok(200);
    assert!(call().key(key).send().await.is_replayed());
    first
}

#[tokio::test]
async fn an_upload_is_replayed_only_for_the_same_file() {
    let site = Site::new().await;
    site.publish(json!({"enabled": true})).await.ok(200);
    let token = site.link("mira@example.org").await;
    let apply = |org: &Org, cv: &str| {
        let fields = [("token", token.as_str()), ("answers", "[]")];
        form(&org.node.api(), CONFIRM, &fields, cv).key("apply").send()
    };
    apply(&site.org, "Baker").await.ok(201);

    let route = page(&site.newest_id().await, "/cv");
    let replace = |org: &Org, cv: &str| {
        let head = "Content-Disposition: form-data; name=\"file\"; filename=\"cv.txt\"";
        let body = format!("--b\r\n{head}\r\nContent-Type: text/plain\r\n\r\n{cv}\r\n--b--\r\n");
        let call = org.admin.api.call(hyper::Method::PUT, &route).key("replace");
        call.text("multipart/form-data; boundary=b", body).send()
    };
    // Large enough to be read back from the disk in several parts.
    let long_cv = "Baked rye bread at night.\n".repeat(12_000);
    replace(&site.org, &long_cv).await.ok(200);

    let org = &site.org;
    for (retry, status) in [(apply(org, "Baker").await, 201), (replace(org, &long_cv).await, 200)] {
        retry.ok(status);
        assert!(retry.is_replayed());
    }
    for other in [apply(org, "Miller").await, replace(org, "Miller").await] {
        assert_eq!(other.json()["code"], "idempotency.mismatch");
    }
}

#[tokio::test]
async fn a_second_application_keeps_the_files_that_staff_added() {
    let site = Site::new().await;
    site.publish(json!({"enabled": true})).await.ok(200);
    let (admin, visitor) = (&site.org.admin.api, &site.org.node.api());
    let token = site.link("mira@example.org").await;
    let files = [("cv.txt", &b"Baker"[..]), ("letter.txt", &b"Sourdough"[..])];
    files_form(visitor, CONFIRM, &[("token", &token)], &files).send().await.ok(201);
    let id = site.newest_id().await;
    add(admin, &page(&id, "/documents"), &[], "reference").send().await.ok(200);
    site.reject_and_tell(&id).await;

    let token = site.link("mira@example.org").await;
    add(visitor, CONFIRM, &[("token", &token)], "new").send().await.ok(201);
    assert_eq!(names(&admin.get(&page(&id, "")).await.ok(200)), "new reference");
    assert!(found(admin, "sourdough").await.is_empty());
}

#[tokio::test]
async fn an_applicant_sends_and_corrects_files_and_withdraws() {
    let mut site = Site::new().await;
    site.position = position(&site.org.admin, None, &[&site.org.admin]).await;
    site.publish(json!({"enabled": true})).await.ok(200);
    let (admin, visitor) = (&site.org.admin.api, &site.org.node.api());
    let token = site.link("mira@example.org").await;
    let send = |files: &[(&str, &[u8])]| files_form(visitor, CONFIRM, &[("token", &token)], files);
    let (cv, letter) = (("cv.txt", &b"Baker"[..]), ("letter.txt", &b"Sourdough"[..]));
    visitor.post(OWN, json!({"token": token})).await.refused(404, "not_found");
    send(&[cv; 6]).send().await.refused(400, "input.invalid");
    let refusal = send(&[cv, ("empty.txt", b" "), letter]).send().await;
    assert_eq!(refusal.refused(422, "input.unreadable")["errors"][0]["field"], "file[1]");
    assert!(stored_files(&site.org.node).is_empty());
    assert_eq!(send(&[cv, letter]).send().await.ok(201)["files_not_stored"], json!([]));

    let token = until("the receipt's link", async || {
        let emails = site.smtp.emails_to("mira@example.org").concat();
        Some(emails.split_once("/application#")?.1.split_whitespace().next()?.to_owned())
    })
    .await;
    let upload = |query: &str, name: &str| {
        add(visitor, &format!("{OWN}/documents{query}"), &[("token", &token)], name)
    };
    let post = |path: &str, mut body: Value| {
        body["token"] = json!(token);
        visitor.call(hyper::Method::POST, &format!("{OWN}{path}")).json(&body)
    };
    let id = site.newest_id().await;
    let all = twice("staff", || add(admin, &page(&id, "/documents"), &[], "reference")).await;
    let file = |n: usize| text(&all["documents"][n]["id"]);
    assert_eq!(names(&twice("add", || upload("", "diploma")).await), "cv letter diploma");
    assert_eq!(admin.get(&page(&id, "/cv")).await.text(), "Baker");
    assert_eq!(found(admin, "baker sourdough diploma").await.len(), 1);

    let heic =
        ("photo.heic", &include_bytes!("../../../fuzz/corpus/application_cv/good-photo.heic")[..]);
    let photo = file_form(visitor, &format!("{OWN}/documents"), &[("token", &token)], heic);
    assert_eq!(photo.send().await.refused(422, "input.unreadable")["key"], "file_is_heic");

    let replace = |n| upload(&format!("?replaces={}", file(n)), "new");
    let remove = |n| post("/documents/remove", json!({"document_id": file(n)}));
    replace(2).send().await.refused(404, "not_found");
    remove(2).send().await.refused(404, "not_found");
    remove(0).send().await.refused(400, "input.invalid");
    assert_eq!(names(&upload("", "fifth").send().await.ok(200)), "cv letter diploma fifth");
    upload("", "sixth").send().await.refused(400, "input.invalid");
    replace(0).send().await.ok(200);
    replace(0).send().await.refused(404, "not_found");
    let before = twice("remove", || remove(1)).await;
    assert_eq!(names(&before), "new diploma fifth");
    assert!(found(admin, "sourdough").await.is_empty());

    site.set_status(&id, Some("rejected")).await;
    assert_eq!(post("", json!({})).send().await.ok(200), before, "staff choose when to tell");
    site.reject_and_tell(&id).await;
    assert_eq!(post("", json!({})).send().await.ok(200)["state"], "closed");
    post("/withdraw", json!({})).send().await.refused(409, "conflict.state");
    site.set_status(&id, None).await;
    appoint(&site.org.admin, &site.position, &id).await;
    assert_eq!(twice("end", || post("/withdraw", json!({}))).await["state"], "withdrawn");
    let shown = admin.get(&page(&id, "")).await.ok(200);
    assert_eq!(column(&shown["applications"], "stage"), "withdrawn");
    assert_eq!(column(&shown["interviews"], "state"), "cancelled");
    upload("", "late").send().await.refused(409, "conflict.state");
    admin.delete(&format!("/api/v1/people/{id}")).await.ok(204);
    post("", json!({})).send().await.refused(404, "not_found");
    site.confirm(&token, "Again").send().await.refused(404, "not_found");
}

#[tokio::test]
async fn a_reference_stays_hidden_when_it_takes_the_place_of_the_cv() {
    let org = Org::start().await;
    let (mira, admin) = (org.person_named("candidate", "Mira").await, &org.admin.api);
    let job = position(&org.admin, None, &[&org.admin]).await;
    let id = enter(&org.admin, &job, "Mira", &mira.email).await;
    for name in ["cv", "reference"] {
        add(admin, &page(&id, "/documents"), &[], name).send().await.ok(200);
    }
    admin.delete(&page(&id, "/cv")).await.ok(204);
    let reference = text(&admin.get(&page(&id, "")).await.ok(200)["documents"][0]["id"]);

    let booked = appoint(&org.admin, &job, &id).await;
    let room = |rest: &str| format!("/api/v1/interviews/{}{rest}", text(&booked["interview_id"]));
    let seen = mira.api.get(&room("/cv")).await.ok(200)["items"][0].take();
    assert_eq!((&seen["cv"], &seen["documents"]), (&Value::Null, &json!([])));
    let replace = room(&format!("/documents?replaces={reference}"));
    add(&mira.api, &replace, &[], "new").send().await.refused(404, "not_found");
    assert_eq!(put_file(&mira.api, &room("/cv"), "new.txt", b"new").await.status, 403);

    let own = add(&mira.api, &room("/documents"), &[], "new").send().await.ok(200);
    assert_eq!(names(&own["items"][0]), "new");
    assert_eq!(names(&admin.get(&page(&id, "")).await.ok(200)), "reference new");
}

#[tokio::test]
async fn every_file_has_the_rules_of_the_cv() {
    let mut org = Org::start().await;
    let (host, outsider) = (org.person("interviewer").await, org.person("interviewer").await);
    let (mira, admin) = (org.person_named("candidate", "Mira").await, org.admin.api.clone());
    let job = position(&org.admin, None, &[&host]).await;
    let id = enter(&org.admin, &job, "Mira", &mira.email).await;
    let documents = page(&id, "/documents");
    for name in ["first", "old", "quxolatl"] {
        add(&admin, &format!("{documents}?audience=interviewers"), &[], name).send().await.ok(200);
    }
    put_file(&admin, &page(&id, "/cv"), "cv.txt", b"cv").await.ok(200);

    let booked = appoint(&org.admin, &job, &id).await;
    let room = |rest: &str| format!("/api/v1/interviews/{}{rest}", text(&booked["interview_id"]));
    let own = twice("own", || add(&mira.api, &room("/documents"), &[], "quxolatl2")).await;
    assert_eq!(names(&own["items"][0]), "cv quxolatl2");
    let seen = host.api.get(&room("/cv")).await.ok(200)["items"][0].take();
    assert_eq!(names(&seen), "cv old quxolatl quxolatl2");
    let [url, file] = ["url", "id"].map(|field| text(&seen["documents"][2][field]));
    assert_eq!(host.api.get(&url).await.text(), "quxolatl");
    outsider.api.get(&url).await.refused(404, "not_found");
    let other = enter(&org.admin, &job, "Bo", "bo@example.org").await;
    admin.get(&page(&other, &format!("/cv?document_id={file}"))).await.refused(404, "not_found");
    admin.delete(&page(&other, &format!("/documents/{file}"))).await.refused(404, "not_found");
    let export = unpacked(&mira.api.get("/api/v1/me/export").await);
    assert_eq!(export.keys().filter(|name| name.starts_with("candidate-cv/")).count(), 2);
    let export = crate::privacy::access_request::complete(&admin, &id).await;
    assert_eq!(export.keys().filter(|name| name.starts_with("files/")).count(), 4);

    let hold = json!({"person_id": id, "reason": "A claim"});
    let hold = admin.post("/api/v1/admin/holds", hold).await.ok(201);
    admin.delete(&format!("{documents}/{file}")).await.refused(409, "conflict.state");
    let replace = add(&admin, &format!("{documents}?replaces={file}"), &[], "other");
    replace.send().await.refused(409, "conflict.state");
    admin.delete(&format!("/api/v1/admin/holds/{}", text(&hold["id"]))).await.ok(204);

    let next = position(&org.admin, None, &[]).await;
    let copy = json!({"people": [id], "to": next["id"], "agreed": true});
    admin.post(&at(&job, "/pipeline/copy"), copy).await.ok(200);
    let of =
        |job: &Value, rest: &str| page(&id, &format!("{rest}?position_id={}", text(&job["id"])));
    admin.delete(&of(&job, "/cv")).await.ok(204);
    assert_eq!(names(&admin.get(&of(&job, "")).await.ok(200)), "old quxolatl quxolatl2");
    assert_eq!(names(&admin.get(&of(&next, "")).await.ok(200)), "cv quxolatl2");

    host.api.post(&room("/start"), json!({})).await.ok(200);
    host.api.post(&room("/finish"), json!({})).await.ok(200);
    edit(&mut org, |db: &Connection| {
        let sql = "UPDATE candidate_cv SET at = at - 40 * 86400000 WHERE text = 'old'";
        assert_eq!(db.execute(sql, []).unwrap(), 1);
    });
    let admin = admin.at(org.node.address());
    let rules = json!({"rules": [{"kind": "cv", "days": 30}]});
    admin.put("/api/v1/admin/retention", rules).await.ok(200);
    until("the old file to go", async || (stored_files(&org.node).len() == 3).then_some(())).await;
    assert_eq!(admin.get(&of(&job, "/cv")).await.text(), "quxolatl");

    org.wait_for_backup().await;
    admin.post("/api/v1/admin/backups", json!({})).await.ok(201);
    admin.delete(&format!("/api/v1/people/{id}")).await.ok(204);
    let traces = || files_with(&org.node.data_dir(), &["quxolatl".to_owned()]);
    until_idle("no file has the applicant", async || traces().is_empty().then_some(())).await;
}

#[tokio::test]
async fn a_file_that_only_a_hold_keeps_is_not_copied() {
    let mut org = Org::start().await;
    let admin = org.admin.api.clone();
    let job = position(&org.admin, None, &[]).await;
    let next = position(&org.admin, None, &[]).await;
    let id = enter(&org.admin, &job, "Mira", "mira@example.org").await;
    for name in ["cv", "old", "recent"] {
        add(&admin, &page(&id, "/documents"), &[], name).send().await.ok(200);
    }
    let hold = json!({"person_id": id, "reason": "A claim"});
    admin.post("/api/v1/admin/holds", hold).await.ok(201);

    edit(&mut org, |db: &Connection| {
        // A copy has only the further files that the candidate sent.
        let sql = "UPDATE candidate_document SET by = person,
            at = at - iif(text = 'old', 40 * 86400000, 0)";
        assert_eq!(db.execute(sql, []).unwrap(), 2);
    });
    let admin = admin.at(org.node.address());
    let rules = json!({"rules": [{"kind": "cv", "days": 30}]});
    admin.put("/api/v1/admin/retention", rules).await.ok(200);

    let copy = json!({"people": [id], "to": next["id"], "agreed": true});
    admin.post(&at(&job, "/pipeline/copy"), copy).await.ok(200);
    let of = |job: &Value| page(&id, &format!("?position_id={}", text(&job["id"])));
    assert_eq!(names(&admin.get(&of(&job)).await.ok(200)), "cv old recent");
    assert_eq!(names(&admin.get(&of(&next)).await.ok(200)), "cv recent");
}

#[tokio::test]
async fn the_largest_file_passes_a_follower_and_reaches_every_node() {
    let cluster = Cluster::start(3).await;
    let job = position(&cluster.org.admin, None, &[]).await;
    let id = enter(&cluster.org.admin, &job, "Mira", "mira@example.org").await;
    let api = cluster.at(cluster.followers().await[0], &cluster.org.admin.api);
    let mut scan = include_bytes!("../../../fuzz/corpus/application_cv/good-photo.jpg").to_vec();
    scan.resize(APPLICATION_BYTES_MAX, 0);

    let path = page(&id, "/documents");
    file_form(&api, &path, &[], ("scan.jpg", &scan)).send().await.ok(200);
    add(&api, &path, &[], "more").send().await.refused(413, "input.too_large");
    for n in 0..3 {
        let copy = until("a copy", async || stored_files(cluster.node(n)).pop()).await;
        assert!(std::fs::read(copy).unwrap() == scan);
    }
}
