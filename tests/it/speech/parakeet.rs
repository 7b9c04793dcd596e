//! A generated Parakeet model with random weights, which doubts most of its words.

use std::path::Path;

use greenroom_inference::models::speech;
use serde_json::{Value, json};

use super::language::{Talk, choose};
use super::room::{listen, next_transcript, sentence, speak, with};
use super::synthetic::model;
use crate::api::text;
use crate::fixtures;
use crate::node::run;
use crate::org::Org;
use crate::socket::Socket;

async fn dictate(org: &Org) -> Value {
    let person = org.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    let mut socket = Socket::join(&person.api, &practice, None).await;
    socket.act(listen("v", None)).await;
    speak(&mut socket, &sentence()).await;
    next_transcript(&mut socket, "v").await
}

#[tokio::test]
async fn parakeet_replaces_whisper_and_its_doubts_are_marked_only_for_interviewers() {
    let org = with(model()).await;
    let before = dictate(&org).await;
    let source = Path::new(env!("CARGO_WORKSPACE_DIR")).join("tests/speech/parakeet");
    let installed = run(org.node.command().args(["model", "install", "speech"]).arg(source), b"");
    assert!(installed.status.success(), "{}", String::from_utf8_lossy(&installed.stderr));
    let dictated = dictate(&org).await;
    let plain = text(&dictated["text"]);
    assert!(plain != before["text"] && plain.contains("Kafker") && !plain.contains('?'), "{plain}");
    assert_eq!(dictated["words"].as_array().unwrap().len(), plain.split(' ').count());

    let mut talk = Talk::start(&org, None).await;
    speak(&mut talk.guest, &sentence()).await;
    let stored = text(&next_transcript(&mut talk.guest, "v").await["text"]);
    assert!(stored.contains("[?]"), "{stored}");
    assert!(talk.upload().await["lines"].to_string().contains("[?]"));
    for (language, problem) in [("de", Value::Null), ("ja", json!("unsupported_language"))] {
        assert_eq!(choose(&talk.owner, &talk.live, language).await.ok(200)["problem"], problem);
    }

    // An air-gapped site installs the converted file.
    let folder = speech::folder(&org.node.data_dir());
    let file = speech::current(&folder).unwrap().unwrap().path(&folder);
    let copy = with(std::fs::read(file).unwrap()).await;
    assert_eq!(dictate(&copy).await["words"], dictated["words"]);
}
