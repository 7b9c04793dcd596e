//! The debrief has every answer under its competency, however it was given.

use serde_json::{Value, json};

use super::{card, kit, panel, publish, submit};
use crate::fixtures::{self, path};
use crate::org::shared;
use crate::rooms::code_pad::edit;
use crate::socket::Socket;

#[tokio::test]
async fn code_and_a_reply_to_a_follow_up_count_under_their_question_but_starter_code_does_not() {
    let org = shared().await;
    let ann = org.person("interviewer").await;
    let guest = org.person("candidate").await;
    let competencies = ["craft", "care"];
    let kit = publish(&ann.api, kit(&competencies)).await;
    let live = panel(&kit, &[&ann], &guest).await;
    ann.api.post(&path(&live, "/start"), json!({})).await.ok(200);
    let ask = async |text: &str| -> Value {
        let asked = ann.api.post(&path(&live, "/questions"), json!({"text": text})).await.ok(201);
        asked["question_id"].clone()
    };

    let mut socket = Socket::join(&guest.api, &live, None).await;
    let craft = ask("When was craft needed?").await;
    let mut open = edit("open-craft", 0, (0, 0, "def f():"));
    open["question_id"] = craft.clone();
    open["language"] = json!("python");
    socket.act(open).await;
    socket.act(edit("typed", 1, (8, 8, " pass"))).await;
    let follow_up = ask("And how fast is that?").await;
    let answer = json!({"question_id": follow_up, "text": fixtures::ANSWER});
    guest.api.post(&path(&live, "/answers"), answer).await.ok(201);

    let care = ask("When was care needed?").await;
    let mut open = edit("open-care", 2, (0, 13, "def g():"));
    open["question_id"] = care.clone();
    open["language"] = json!("python");
    socket.act(open).await;
    ann.api.post(&path(&live, "/finish"), json!({})).await.ok(200);
    submit(&ann, &live, card(&competencies, 4)).await;

    let evidence = ann.api.get(&path(&live, "/analyses")).await.ok(200);
    let coded =
        json!({"question_id": craft, "question": "When was craft needed?", "competency": "craft"});
    assert_eq!(evidence["coded"], json!([coded]));
    assert_eq!(evidence["items"][0]["competency"], "craft");
    assert_eq!(ann.api.get(&path(&live, "/outline")).await.ok(200)["not_found"], json!([care]));
}
