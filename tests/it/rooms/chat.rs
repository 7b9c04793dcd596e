//! Chat in a room.

use serde_json::json;

use super::code_pad::Panel;
use crate::fixtures::path;
use crate::org::shared;
use crate::socket::Socket;

#[tokio::test]
async fn chat_works_from_before_the_start_until_the_end_and_keeps_indentation() {
    let panel = Panel::new(shared().await).await;
    let (messages, candidate) = (path(&panel.live, "/messages"), &panel.candidate.api);
    let mut watcher = Socket::join(&panel.observer.api, &panel.live, None).await;
    let code = json!({"text": "    if x:\n\t\treturn"});
    candidate.post(&messages, code.clone()).await.ok(201);
    assert_eq!(watcher.wait_event("chat.message").await["data"], code);
    panel.observer.api.post(&messages, code.clone()).await.refused(403, "access.denied");
    for text in [" ".to_owned(), "x".repeat(8_193)] {
        let reply = candidate.post(&messages, json!({"text": text})).await;
        assert_eq!(reply.wrong_fields("input.invalid"), ["text"]);
    }

    panel.step("/start").await;
    let mut socket = Socket::join(&panel.owner.api, &panel.live, None).await;
    let frame = json!({"type": "chat", "id": "1", "text": "Hello."});
    let ack = socket.act(frame.clone()).await;
    assert_eq!(socket.act(frame).await, ack, "a resend adds nothing");
    assert_eq!(watcher.wait_event("chat.message").await["by"], panel.owner.id);
    panel.step("/finish").await;
    candidate.post(&messages, code).await.refused(409, "room.closed");
}
