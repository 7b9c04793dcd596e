//! A practice from the welcome to the report, as the web app runs it.

use greenroom_domain::interviews::analysis::SIGNAL_NAMES;
use serde_json::{Value, json};

use super::{answer, bare, say};
use crate::api::text;
use crate::deadline::soon;
use crate::fixtures;
use crate::org::shared;
use crate::socket::Socket;

#[tokio::test]
async fn welcome_frame_has_the_member_room_and_limits() {
    let person = shared().await.person("candidate").await;
    let practice = fixtures::practice(&person.api, &fixtures::QUESTIONS).await;
    let socket = Socket::join(&person.api, &practice, None).await;
    let welcome = &socket.welcome;
    assert_eq!(welcome["you"], json!({"person_id": person.id, "part": "candidate"}));
    assert_eq!(welcome["interview"], practice, "the same view as over HTTP");
    assert_eq!(welcome["members"], practice["members"]);
    assert_eq!((&welcome["seq"], &welcome["missed"]), (&json!(0), &json!(false)));
    assert_eq!(
        welcome["limits"],
        json!({"frame_bytes_max": 65536, "messages_per_s": 50,
        "members_max": 500, "sockets_per_person_max": 32, "sound_bytes_max": 32768})
    );
    for field in ["connection_id", "epoch"] {
        assert_eq!(text(&welcome[field]).len(), 36, "{field}");
    }
}

#[tokio::test]
async fn a_whole_practice_goes_through_one_socket() {
    let person = shared().await.person("candidate").await;
    let practice = fixtures::practice(&person.api, &fixtures::QUESTIONS[..2]).await;
    let mut socket = Socket::join(&person.api, &practice, None).await;
    let ack = socket.act(bare("start", "1")).await;
    assert_eq!(ack["seq"], 1);
    let started = socket.wait_event("interview.started").await;
    assert_eq!((&started["by"], &started["data"]), (&json!(person.id), &json!({})));
    for n in 0..2 {
        let asked = socket.wait_event("question.asked").await;
        assert_eq!(
            asked["data"],
            json!({"question_id": fixtures::question(&practice, n),
            "text": fixtures::QUESTIONS[n], "auto": true})
        );
        let question = text(&asked["data"]["question_id"]);
        let typed = json!({"type": "partial", "text": "I measured", "question_id": question});
        socket.send(typed).await;
        let meters = socket.wait("meters").await;
        assert_eq!(meters["question_id"], question);
        let signals = meters["signals"].as_object().unwrap();
        for name in SIGNAL_NAMES {
            assert!(signals.contains_key(name), "{name} is missing in {meters}");
        }
        for (name, value) in signals {
            assert!(value.is_null() || value.is_number(), "{name}: {value}");
        }
        let id = format!("a{n}");
        let ack = socket.act(answer(&id, &question, fixtures::ANSWER)).await;
        let analysed = socket.wait_event("answer.analysed").await;
        assert_eq!(
            (&ack["seq"], &ack["answer_id"]),
            (&analysed["seq"], &analysed["data"]["answer_id"])
        );
        assert_eq!(analysed["data"]["text"], fixtures::ANSWER);
        let analysis = &analysed["data"]["analysis"];
        fixtures::check_analysis(analysis);
        let shown: Vec<_> = signals.iter().filter(|(_, value)| !value.is_null()).collect();
        assert!((1..=5).contains(&shown.len()), "as many as one can watch: {meters}");
    }
    socket.act(bare("finish", "end")).await;
    socket.wait_event("interview.finished").await;
    let ready = socket.wait_event("report.ready").await;
    assert_eq!((&ready["by"], &ready["data"]), (&Value::Null, &json!({})));
    socket.ends(Some("room_finished"), 1000).await;
    assert_eq!(socket.events.len(), 7);
    person.api.get(&fixtures::path(&practice, "/report")).await.ok(200);
}

#[tokio::test]
async fn an_answer_is_the_same_over_http_and_over_a_socket() {
    let org = shared().await;
    let (one, two) = (org.person("candidate").await, org.person("candidate").await);
    let (by_http, by_socket) =
        (fixtures::started(&one.api).await, fixtures::started(&two.api).await);
    let http_answer = fixtures::answer(&one.api, &by_http, 0, fixtures::ANSWER).await;
    let mut socket = Socket::join(&two.api, &by_socket, None).await;
    let ack = socket.act(answer("a", &fixtures::question(&by_socket, 0), fixtures::ANSWER)).await;
    let received = socket.wait_event("answer.analysed").await;
    let mut analyses = [http_answer["analysis"].clone(), received["data"]["analysis"].clone()];
    let ids = analyses.each_mut().map(|one| one["id"].take());
    assert_eq!(ids, [http_answer["answer_id"].clone(), received["data"]["answer_id"].clone()]);
    assert_eq!(analyses[0], analyses[1]);
    assert_eq!(http_answer["seq"], ack["seq"]);
    let kinds = |events: Vec<Value>| -> Vec<Value> {
        events.into_iter().map(|event| event["kind"].clone()).collect()
    };
    let (here, there) =
        (fixtures::events(&one.api, &by_http).await, fixtures::events(&two.api, &by_socket).await);
    assert_eq!(kinds(here), kinds(there));
}

#[tokio::test]
async fn an_answer_without_text_is_what_was_said_since_the_question() {
    let person = shared().await.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    let mut socket = Socket::join(&person.api, &practice, None).await;
    let question = fixtures::question(&practice, 0);
    let closing =
        |id: &str, question: &str| json!({"type": "answer", "id": id, "question_id": question});
    socket.refused(closing("early", &question), "input.invalid").await;
    let words = json!([["I", 0.0, 0.2], ["measured.", 0.2, 0.9]]);
    let mut first = say("s1", "I measured.");
    first["words"] = words.clone();
    first["question_id"] = json!(question);
    socket.act(first).await;
    let received = socket.wait_event("transcript.final").await;
    assert_eq!(
        (&received["data"]["words"], &received["data"]["question_id"]),
        (&json!([["I", 0, 0.2], ["measured.", 0.2, 0.9]]), &json!(question))
    );
    socket.act(say("s2", "Then I chose.")).await;
    // The refusal did not use up its id.
    socket.act(closing("early", &question)).await;
    let analysed = socket.wait_event("answer.analysed").await;
    assert_eq!(analysed["data"]["text"], "I measured. Then I chose.");

    // Speech for the first question does not count for the second.
    let second = fixtures::question(&practice, 1);
    socket.refused(closing("a2", &second), "input.invalid").await;
    socket.act(say("s3", "Once.")).await;
    socket.act(closing("a2", &second)).await;
    assert_eq!(socket.wait_event("answer.analysed").await["data"]["text"], "Once.");
}

#[tokio::test]
async fn commands_are_rejected_in_the_wrong_interview_state() {
    let person = shared().await.person("candidate").await;
    let practice = fixtures::practice(&person.api, &fixtures::QUESTIONS).await;
    let question = fixtures::question(&practice, 0);
    let mut socket = Socket::join(&person.api, &practice, None).await;
    let ask = |id: &str| json!({"type": "ask", "id": id, "text": "And then?"});
    let early = [ask("1"), say("2", "x"), answer("3", &question, "x"), bare("finish", "4")];
    for frame in early {
        socket.refused(frame, "conflict.state").await;
    }
    socket.send(json!({"type": "partial", "text": "x"})).await;
    assert_eq!(socket.wait("refused").await["code"], "conflict.state");
    socket.act(bare("start", "5")).await;
    socket.refused(bare("start", "6"), "conflict.state").await;
    let nobody = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a1b";
    socket.refused(answer("7", nobody, "x"), "not_found").await;
    let mut lost = say("8", "x");
    lost["question_id"] = json!(nobody);
    socket.refused(lost, "not_found").await;
    let unasked = fixtures::question(&practice, 1);
    socket.refused(answer("9", &unasked, "x"), "conflict.state").await;
    socket.act(answer("10", &question, "x")).await;
    socket.refused(answer("11", &question, "y"), "conflict.state").await;
    let asked = socket.act(ask("12")).await;
    let own = socket
        .find("the own question".to_owned(), |f| f["data"]["question_id"] == asked["question_id"])
        .await;
    assert_eq!((&own["data"]["auto"], &own["by"]), (&json!(false), &json!(person.id)));
    socket.refused(json!({"type": "note", "id": "13", "text": "x"}), "access.denied").await;

    let late = [bare("finish", "end"), say("14", "x"), ask("15"), answer("16", &unasked, "x")];
    socket.send_all(late).await;
    socket.wait_id("ack", "end").await;
    for id in ["14", "15", "16"] {
        assert_eq!(socket.wait_id("refused", id).await["code"], "room.closed", "{id}");
    }
    socket.ends(Some("room_finished"), 1000).await;
}

#[tokio::test]
async fn two_tabs_of_one_person_see_the_same_room() {
    let person = shared().await.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    let question = fixtures::question(&practice, 0);
    let mut left = Socket::join(&person.api, &practice, None).await;
    let mut right = Socket::join(&person.api, &practice, None).await;
    left.send(json!({"type": "partial", "text": "I think", "question_id": question})).await;
    let partial = right.wait("partial").await;
    assert_eq!(
        partial,
        json!({"type": "partial", "by": person.id, "text": "I think",
        "question_id": question})
    );
    let meters = right.wait("meters").await;
    assert_eq!(left.wait("meters").await, meters);
    assert!(left.settle().await.iter().all(|frame| frame["type"] != "partial"));

    left.act(answer("a", &question, fixtures::ANSWER)).await;
    let received = right.wait_event("answer.analysed").await;
    assert_eq!(left.wait_event("answer.analysed").await, received);
    assert!(right.settle().await.iter().all(|frame| frame["type"] != "ack"));
    // A third tab sees the presence list, and the others get an update.
    let third = Socket::join(&person.api, &practice, None).await;
    let here = |sockets: u64| {
        move |frame: &Value| frame["type"] == "presence" && frame["people"][0]["sockets"] == sockets
    };
    left.find("three tabs".to_owned(), here(3)).await;
    drop(third);
    left.find("two tabs again".to_owned(), here(2)).await;
    soon("a tab can be closed", right.find("two tabs".to_owned(), here(2))).await;
}

#[tokio::test]
async fn hints_arrive_while_typing_up_to_the_chosen_intensity() {
    let person = shared().await.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    let mut socket = Socket::join(&person.api, &practice, None).await;
    let vague = "We had a desk that was slow in the evening. We moved it to another room and we \
        changed the order and we watched it for some days, and then we told the others how it \
        went and what we had changed";
    let typed = |question: usize| {
        json!({"type": "partial", "text": vague,
            "question_id": fixtures::question(&practice, question)})
    };
    // The lowest assist level gives no hint for an answer that is merely thin.
    socket.send(json!({"type": "set", "assist_intensity": 1})).await;
    socket.send(typed(0)).await;
    assert!(socket.settle().await.iter().all(|frame| frame["type"] != "hint"));
    socket.send(json!({"type": "set", "assist_intensity": 3})).await;
    socket.send(typed(0)).await;
    let hint = socket.wait("hint").await;
    assert_eq!(hint["question_id"], fixtures::question(&practice, 0));
    assert_eq!(
        (&hint["rule"], &hint["code"], &hint["severity"], &hint["priority"]),
        (&json!("coach.no_own_action"), &json!("ownership.own_part"), &json!("medium"), &json!(3)),
        "{hint}"
    );
    assert!(!text(&hint["text"]).is_empty());
    // The next hint is not due yet.
    socket.send(typed(0)).await;
    assert!(socket.settle().await.iter().all(|frame| frame["type"] != "hint"));
}

#[tokio::test]
async fn assist_intensity_comes_from_the_context_and_updates_in_an_open_room() {
    let person = shared().await.person("candidate").await;
    let practice = fixtures::started(&person.api).await;
    let wants = |intensity: u8| json!({"assist_intensity": intensity});
    let typed = json!({"type": "partial", "question_id": fixtures::question(&practice, 0), "text":
        "We did some things and it was kind of good in the end and everybody was more or less \
         happy with how things went because we all worked hard on it together"});
    person.api.put("/api/v1/me/context", wants(1)).await.ok(200);
    let mut socket = Socket::join(&person.api, &practice, None).await;
    socket.send(typed.clone()).await;
    assert!(socket.settle().await.iter().all(|frame| frame["type"] != "hint"));
    person.api.put("/api/v1/me/context", wants(3)).await.ok(200);
    soon("the room has heard of it", async {
        loop {
            socket.send(typed.clone()).await;
            if socket.settle().await.iter().any(|frame| frame["type"] == "hint") {
                break;
            }
        }
    })
    .await;
}
