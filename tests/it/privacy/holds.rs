//! Overwriting a text under a legal hold keeps the original, until the hold is released.

use serde_json::{Value, json};

use crate::api::{items, text};
use crate::fixtures::path;
use crate::hiring::leaks::unpacked;
use crate::http::cv::upload;
use crate::org::{Org, Person};
use crate::rooms::code_pad::Panel;
use crate::rooms::code_pad::by_question::draft;

/// Places a hold, and returns its path.
pub(super) async fn hold(org: &Org, field: &str, id: Value) -> String {
    let hold = org.admin.api.post("/api/v1/admin/holds", json!({field: id, "reason": "A claim"}));
    format!("/api/v1/admin/holds/{}", text(&hold.await.ok(201)["id"]))
}

pub(super) async fn kept(person: &Person) -> Vec<String> {
    let export = unpacked(&person.api.get("/api/v1/me/export").await);
    let json = export.get("held-versions.json").map_or("[]", String::as_str);
    let rows: Vec<Value> = serde_json::from_str(json).unwrap();
    rows.iter().map(|row| text(&row["text"])).collect()
}

#[tokio::test]
async fn emptied_notes_are_kept_and_audited_while_any_hold_covers_them() {
    let org = Org::start().await;
    let (panel, admin) = (Panel::new(&org).await, &org.admin.api);
    let (owner, notebook) = (&panel.owner.api, path(&panel.live, "/notebook"));
    let colleague = org.person("interviewer").await;
    let member = json!({"person_id": colleague.id, "part": "interviewer"});
    owner.post(&path(&panel.live, "/members"), member).await.ok(201);
    let save = async |revision: u32, text: &str| {
        let body = json!({"text": text, "base_revision": revision});
        owner.put(&format!("{notebook}/general"), body).await.ok(200);
    };
    save(0, "A first thought").await;
    save(1, "Too old").await;
    let first = hold(&org, "person_id", json!(panel.candidate.id)).await;
    for (revision, text) in (2..).zip(["Too old a", "Too old a stack", ""]) {
        save(revision, text).await;
    }
    assert_eq!(kept(&panel.owner).await, ["Too old", "Too old a stack"]);
    assert_eq!(owner.get(&notebook).await.ok(200)["held"][0]["text"], "Too old");
    assert_eq!(colleague.api.get(&notebook).await.ok(200), json!({"items": []}));
    let audit = items(&admin.get("/api/v1/admin/audit?action=hold.preserve").await.ok(200));
    assert_eq!((audit.len(), text(&audit[0]["by"])), (1, panel.owner.id.clone()));

    let second = hold(&org, "interview_id", panel.live["id"].clone()).await;
    admin.delete(&first).await.ok(204);
    assert_eq!(kept(&panel.owner).await.len(), 2);
    admin.delete(&second).await.ok(204);
    assert!(kept(&panel.owner).await.is_empty());
}

#[tokio::test]
async fn drafts_requests_and_accounts_are_kept_too_and_a_cv_file_is_not_replaced() {
    let org = Org::start().await;
    let panel = Panel::new(&org).await;
    let (owner, candidate) = (&panel.owner.api, &panel.candidate.api);
    let at = |rest: &str| path(&panel.live, rest);
    let cv = || upload(candidate, "cv.txt", "text/plain", b"Baker").send();
    cv().await.ok(200);
    panel.step("/start").await;
    let write = async |word: &str| {
        let card = json!({"summary": word, "private_note": word});
        owner.put(&at("/scorecards/me"), card).await.ok(200);
        candidate.post(&at("/pad/drafts"), draft(0, word)).await.ok(204);
        candidate.put(&at("/adjustments"), json!({"note": word})).await.ok(200);
        let context = json!({"cv_text": word, "job_description": word, "target_role": word,
            "mode": "general", "assist_intensity": 2});
        candidate.put("/api/v1/me/context", context).await.ok(200);
        let account = format!("/api/v1/people/{}", panel.candidate.id);
        org.admin.api.patch(&account, json!({"display_name": word})).await.ok(200);
    };
    write("Vorpal").await;
    hold(&org, "person_id", json!(panel.candidate.id)).await;
    write("Other").await;
    assert_eq!(kept(&panel.owner).await, ["Vorpal", "Vorpal"]);
    assert_eq!(kept(&panel.candidate).await.concat().matches("Vorpal").count(), 6);
    cv().await.refused(409, "conflict.state");
}
