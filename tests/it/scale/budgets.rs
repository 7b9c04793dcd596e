//! One member cannot fill a room or its pad for the others, and an erasure masks pads in parts.

use greenroom_domain::limit;
use rusqlite::Connection;
use serde_json::json;

use super::seed::{edit, organisation};
use crate::api::text;
use crate::fixtures::path;
use crate::org::Org;
use crate::rooms::code_pad::{Panel, run};
use crate::socket::Socket;

/// Appends chat messages by the interview's owner.
pub(super) fn add_chat(db: &Connection, interview: &str, messages: usize) {
    let add = "WITH RECURSIVE n (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM n WHERE n < ?2)
        INSERT INTO event SELECT id, last_seq + n, created_at, owner, 'chat.message',
            json_object('text', 'Hello') FROM interview, n WHERE id = ?1";
    for sql in [add, "UPDATE interview SET last_seq = last_seq + ?2 WHERE id = ?1"] {
        db.execute(sql, (interview, messages as i64)).unwrap();
    }
}

fn reconnect(org: &Org, panel: &mut Panel) {
    for member in [&mut panel.owner, &mut panel.candidate] {
        member.api = member.api.at(org.node.address());
    }
}

#[tokio::test]
async fn a_lobby_full_of_chat_can_start_and_the_others_can_speak() {
    let mut org = organisation(&[]).await;
    let mut panel = Panel::new(&org).await;
    let (id, messages) = (text(&panel.live["id"]), path(&panel.live, "/messages"));
    edit(&mut org, |db| {
        add_chat(db, &id, limit::EVENTS_PER_INTERVIEW_MAX as usize);
        let used = "INSERT INTO room_usage VALUES (?1, ?2, 'events', 4999)";
        db.execute(used, [&id, &panel.candidate.id]).unwrap();
    });
    reconnect(&org, &mut panel);
    let chat = || panel.candidate.api.post(&messages, json!({"text": "Hello"}));
    chat().await.ok(201);
    assert!(text(&chat().await.refused(409, "room.full")["detail"]).contains("your share"));
    panel.step("/start").await;
    panel.ask(0).await;
    let after = Some(limit::EVENTS_PER_INTERVIEW_MAX);
    let mut socket = Socket::join(&panel.owner.api, &panel.live, after).await;
    socket.act(json!({"type": "chat", "id": "c", "text": "Shall we begin?"})).await;
    panel.step("/finish").await;
}

#[tokio::test]
async fn a_member_who_fills_the_pad_and_its_runs_leaves_the_others_their_share() {
    let org = organisation(&[]).await;
    let panel = Panel::new(&org).await;
    let (pad, runs) = (path(&panel.live, "/pad"), path(&panel.live, "/pad/runs"));
    for version in 0..140 {
        let code = ["a", "b"][version % 2].repeat(60_000);
        let reply = panel.owner.api.put(&pad, json!({"text": code, "base_version": version})).await;
        assert_eq!(reply.status, if version < 139 { 200 } else { 409 }, "{version}");
    }
    panel.write(&panel.candidate, &"c".repeat(60_000)).await;
    for _ in 0..limit::RUNS_MAX {
        panel.owner.api.post(&runs, run(1, "")).await.ok(201);
    }
    panel.owner.api.post(&runs, run(1, "")).await.refused(409, "room.full");
    panel.candidate.api.post(&runs, run(1, "")).await.ok(201);
}

#[tokio::test]
async fn an_erasure_masks_long_pads_in_several_commands_unless_a_hold_blocks_it() {
    let mut org = organisation(&[]).await;
    let typist = org.person("interviewer").await;
    let mut panels = [Panel::new(&org).await, Panel::new(&org).await];
    for panel in &panels {
        let member = json!({"person_id": typist.id, "part": "interviewer"});
        panel.owner.api.post(&path(&panel.live, "/members"), member).await.ok(201);
        panel.write(&typist, "Vorpal").await;
    }
    edit(&mut org, |db| {
        let sql = "UPDATE pad SET history_bytes = ?1";
        db.execute(sql, [limit::PAD_HISTORY_BYTES_MAX as i64]).unwrap();
        let groups = greenroom_store::query::interviews::pad_authors::unmasked(
            db,
            typist.id.parse().unwrap(),
        );
        assert_eq!(groups.unwrap().len(), 2);
    });
    panels.iter_mut().for_each(|panel| reconnect(&org, panel));
    let (admin, own) = (&org.admin.api, typist.api.at(org.node.address()));
    let hold = json!({"interview_id": panels[1].live["id"], "reason": "A claim"});
    let hold = admin.post("/api/v1/admin/holds", hold).await.ok(201);
    assert_eq!(own.delete("/api/v1/me").await.status, 409);
    assert_eq!(panels[0].read("/pad").await["text"], "Vorpal");
    admin.delete(&format!("/api/v1/admin/holds/{}", text(&hold["id"]))).await.ok(204);
    assert_eq!(own.delete("/api/v1/me").await.ok(200)["counts"]["pad_edit"], 2);
    for panel in &panels {
        assert_eq!(panel.read("/pad").await["text"], "******");
    }
}
