//! A start by mistake can be undone.

use serde_json::{Value, json};

use super::code_pad::Panel;
use super::say;
use crate::fixtures::path;
use crate::org::{Person, shared};
use crate::socket::Socket;

#[tokio::test]
async fn a_start_can_be_undone_until_the_candidate_speaks() {
    let panel = Panel::new(shared().await).await;
    let (start, owner) = (path(&panel.live, "/start"), &panel.owner.api);
    owner.delete(&start).await.refused(409, "conflict.state");
    panel.step("/start").await;
    panel.ask(0).await;
    let mut socket = Socket::join(&panel.candidate.api, &panel.live, None).await;
    panel.candidate.api.delete(&start).await.refused(403, "access.denied");
    let undone = owner.delete(&start).await.ok(200);
    assert_eq!((&undone["state"], &undone["started_at"]), (&json!("lobby"), &Value::Null));
    socket.wait_event("interview.reset").await;
    socket.refused(say("1", "Hello?"), "conflict.state").await;

    panel.step("/start").await;
    panel.ask(0).await;
    assert_eq!(socket.wait_event("question.asked").await["data"]["text"], "Sum a list.");
    socket.act(say("2", "Hello.")).await;
    owner.delete(&start).await.refused(409, "conflict.state");
}

#[tokio::test]
async fn an_interview_in_which_the_candidate_wrote_code_has_taken_place() {
    let panel = Panel::new(shared().await).await;
    let (live, owner) = (&panel.live, &panel.owner.api);
    let write = async |who: &Person, version: u64| {
        let body = json!({"text": format!("total = {version}"), "base_version": version});
        who.api.put(&path(live, "/pad"), body).await.ok(200);
    };
    let may_undo = async || {
        let attendance = owner.get(&path(live, "/absences")).await.ok(200);
        attendance["may_undo_held"] == true
    };

    panel.step("/start").await;
    write(&panel.owner, 0).await;
    panel.step("/finish").await;
    assert!(may_undo().await, "an interviewer may have waited in vain");
    panel.step("/reopen").await;

    panel.step("/start").await;
    write(&panel.candidate, 1).await;
    panel.step("/finish").await;
    assert!(!may_undo().await);
    owner.post(&path(live, "/reopen"), json!({})).await.refused(409, "conflict.state");
}
