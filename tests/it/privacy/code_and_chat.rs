//! Erasure, legal holds and retention cover the code pad, the chat and notebooks.

use serde_json::json;

use super::files_with;
use crate::deadline::until;
use crate::fixtures::{self, path};
use crate::org::Org;
use crate::rooms::code_pad::by_question::draft;
use crate::rooms::code_pad::{Panel, run};

/// The owner writes this word in every place, after a line of the candidate's code.
async fn write_everywhere(panel: &Panel, word: &str) {
    let (live, owner) = (&panel.live, &panel.owner.api);
    panel.step("/start").await;
    let code = json!({"text": "x = 1\n", "base_version": 0});
    panel.candidate.api.put(&path(live, "/pad"), code).await.ok(200);
    let code = json!({"text": format!("x = 1\n# {word}"), "base_version": 1});
    owner.put(&path(live, "/pad"), code).await.ok(200);
    owner.post(&path(live, "/pad/drafts"), draft(1, word)).await.ok(204);
    owner.post(&path(live, "/pad/runs"), run(2, word)).await.ok(201);
    owner.post(&path(live, "/messages"), json!({"text": word})).await.ok(201);
    let note = json!({"text": word, "base_revision": 0});
    owner.put(&path(live, "/notebook/general"), note).await.ok(200);
    panel.step("/finish").await;
}

async fn gone_from_files(org: &Org, word: &str) {
    let mut last = Vec::new();
    until("no file to have the word", async || {
        let found = files_with(&org.node.data_dir(), &[word.to_owned()]);
        if found != last {
            eprintln!("still on disk: {found:?}");
            last = found;
        }
        last.is_empty().then_some(())
    })
    .await;
}

#[tokio::test]
async fn erasing_an_interviewer_masks_their_code_and_keeps_the_candidates() {
    let org = Org::start().await;
    let panel = Panel::new(&org).await;
    write_everywhere(&panel, "Vorpal").await;
    org.admin.api.delete(&format!("/api/v1/people/{}", panel.owner.id)).await.ok(204);
    let pad = panel.candidate.api.get(&path(&panel.live, "/pad")).await.ok(200);
    assert_eq!(pad["text"], "x = 1\n* ******");
    let events = json!(fixtures::events(&panel.candidate.api, &panel.live).await).to_string();
    assert_eq!(events.matches("[erased]").count(), 2, "{events}");
    gone_from_files(&org, "Vorpal").await;
}

#[tokio::test]
async fn erasure_follows_an_interviewers_lines_into_code_that_was_opened_again() {
    let org = Org::start().await;
    let panel = Panel::new(&org).await;
    panel.step("/start").await;
    panel.ask(0).await;
    panel.open(&panel.candidate, 0, "total = 1\n").await;
    panel.write(&panel.owner, "total = 1\n# Vorpal").await;
    panel.ask(1).await;
    for who in [&panel.candidate, &panel.owner] {
        panel.open(who, 1, "").await;
        panel.open(who, 0, "total = 1\n# Vorpal").await;
    }
    panel.step("/finish").await;
    org.admin.api.delete(&format!("/api/v1/people/{}", panel.owner.id)).await.ok(204);
    assert_eq!(panel.read("/pad/questions").await["items"][0]["text"], "total = 1\n* ******");
    gone_from_files(&org, "Vorpal").await;
}

#[tokio::test]
async fn retention_deletes_code_chat_and_notes_unless_a_hold_keeps_them() {
    let mut org = Org::start().await;
    // Retention does not rewrite backups, so the first one must not have the words.
    org.wait_for_backup().await;
    let (held, expired) = (Panel::new(&org).await, Panel::new(&org).await);
    write_everywhere(&held, "Heldword").await;
    write_everywhere(&expired, "Expiredword").await;
    let hold = json!({"person_id": held.candidate.id, "reason": "case 7"});
    org.admin.api.post("/api/v1/admin/holds", hold).await.ok(201);

    assert_eq!(org.node.terminate(), 0);
    let age = "UPDATE interview SET finished_at = finished_at - 20 * 86400000";
    let state = org.node.data_dir().join("state.db");
    rusqlite::Connection::open(state).unwrap().execute_batch(age).unwrap();
    org.node.restart();
    let rules = json!({"rules": [{"kind": "live", "days": 10}]});
    org.admin.api.at(org.node.address()).put("/api/v1/admin/retention", rules).await.ok(200);
    gone_from_files(&org, "Expiredword").await;
    let owner = held.owner.api.at(org.node.address());
    let code = owner.get(&path(&held.live, "/pad/questions")).await.ok(200);
    assert_eq!(code["items"][0]["other_versions"][0]["text"], "Heldwordx = 1\n");
    for rest in ["/pad", "/pad/edits", "/pad/runs", "/events", "/notebook"] {
        assert!(owner.get(&path(&held.live, rest)).await.text().contains("Heldword"), "{rest}");
    }
}

#[tokio::test]
async fn erasure_follows_short_lines_drafts_and_undone_deletions_into_a_colleagues_edits() {
    let org = Org::start().await;
    let (panel, erased) = (Panel::new(&org).await, org.person("candidate").await);
    let member = json!({"person_id": erased.id, "part": "candidate"});
    panel.owner.api.post(&path(&panel.live, "/members"), member).await.ok(201);
    panel.step("/start").await;
    panel.ask(0).await;
    let code = "Vorpal\nVorpal = '\u{1f35e}'\n";
    panel.open(&erased, 0, code).await;
    panel.ask(1).await;
    panel.open(&panel.owner, 1, "# Sort it").await;
    erased.api.post(&path(&panel.live, "/pad/drafts"), draft(1, "# Vorpal too\n")).await.ok(204);
    panel.open(&panel.owner, 0, &format!("# Vorpal too\n{code}")).await;
    panel.write(&panel.candidate, "").await;
    panel.write(&panel.candidate, code).await;
    panel.owner.api.delete(&path(&panel.live, &format!("/members/{}", erased.id))).await.ok(204);
    org.admin.api.delete(&format!("/api/v1/people/{}", erased.id)).await.ok(204);
    let edits = panel.read("/pad/edits").await.to_string();
    assert!(!edits.contains("Vorpal") && edits.contains("# Sort it"), "{edits}");
    assert_eq!(panel.read("/pad").await["text"], "******\n****** * ****\n");
    gone_from_files(&org, "Vorpal").await;
}
