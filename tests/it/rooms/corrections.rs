//! Speakers correct their own transcript.

use serde_json::{Value, json};

use super::{bare, say};
use crate::api::items;
use crate::fixtures;
use crate::org::shared;
use crate::socket::Socket;

fn correct(id: &str, seq: &Value, text: &str) -> Value {
    json!({"type": "correct", "id": id, "seq": seq, "text": text})
}

#[tokio::test]
async fn answer_uses_the_corrected_transcript() {
    let person = shared().await.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    let mut socket = Socket::join(&person.api, &practice, None).await;
    let first = socket.act(say("1", "I measured the oven.")).await["seq"].clone();
    socket.act(say("2", "Then I chose.")).await;
    let ack = socket.act(correct("3", &first, "I measured the often.")).await;
    let again = socket.act(correct("4", &first, "I measured the offer.")).await;
    let event = socket.wait_event("transcript.corrected").await;
    assert_eq!((&event["seq"], &event["by"]), (&ack["seq"], &json!(person.id)));
    assert_eq!(event["data"], json!({"of": first, "text": "I measured the often."}));
    for wrong in [json!(1), json!(99), again["seq"].clone()] {
        socket.refused(correct("5", &wrong, "x"), "not_found").await;
    }
    let question = fixtures::question(&practice, 0);
    socket.act(json!({"type": "answer", "id": "6", "question_id": question})).await;
    let answered = socket.wait_event("answer.analysed").await;
    assert_eq!(answered["data"]["text"], "I measured the offer. Then I chose.");
    socket.send_all([bare("finish", "7"), correct("8", &first, "x")]).await;
    assert_eq!(socket.wait_id("refused", "8").await["code"], "room.closed");
}

#[tokio::test]
async fn only_the_speaker_can_correct_a_transcript() {
    let org = shared().await;
    let (owner, candidate) = (org.person("interviewer").await, org.person("candidate").await);
    let live = owner.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let body = json!({"person_id": candidate.id, "part": "candidate"});
    owner.api.post(&fixtures::path(&live, "/members"), body).await.ok(201);
    owner.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);
    let mut socket = Socket::join(&candidate.api, &live, None).await;
    let mut other = Socket::join(&owner.api, &live, None).await;
    let seq = socket.act(say("1", "Two years inn Lagos.")).await["seq"].clone();
    other.refused(correct("1", &seq, "Ten years."), "access.denied").await;
    socket.act(correct("2", &seq, "Two years in Lagos.")).await;
    let event = other.wait_event("transcript.corrected").await;
    assert_eq!(event["data"]["text"], "Two years in Lagos.");
    let kept = candidate.api.get(&fixtures::path(&live, "/kept")).await.ok(200);
    assert_eq!(items(&kept)[0]["text"], "Two years in Lagos.");
}
