//! The interviewers' side of a live interview, over HTTP.

use serde_json::{Value, json};

use crate::api::text;
use crate::fixtures;
use crate::org::{Person, shared};
use crate::socket::Socket;

async fn add_member(owner: &Person, live: &Value, person: &Person, part: &str) {
    let body = json!({"person_id": person.id, "part": part});
    owner.api.post(&fixtures::path(live, "/members"), body).await.ok(201);
}

#[tokio::test]
async fn only_interviewers_see_their_questioning_statistics() {
    let org = shared().await;
    let (owner, second) = (org.person("interviewer").await, org.person("interviewer").await);
    let (candidate, observer) = (org.person("candidate").await, org.person("manager").await);
    let kits = owner.api.get("/api/v1/kits").await.ok(200);
    let body = json!({"kind": "live", "kit_id": kits["items"][0]["id"]});
    let live = owner.api.post("/api/v1/interviews", body).await.ok(201);
    add_member(&owner, &live, &second, "interviewer").await;
    add_member(&owner, &live, &candidate, "candidate").await;
    add_member(&owner, &live, &observer, "observer").await;
    let path = fixtures::path(&live, "/interviewer");
    let before = owner.api.get(&path).await.ok(200);
    assert_eq!((&before["talk_share"], &before["asked"]), (&json!(null), &json!([])));

    owner.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);
    let ask = async |person: &Person, text: &str| {
        person.api.post(&fixtures::path(&live, "/questions"), json!({"text": text})).await.ok(201)
    };
    // Ask one kit question verbatim, and one that is in no kit.
    let planned = live["questions"][0]["text"].as_str().unwrap();
    let asked = ask(&owner, planned).await;
    let body = json!({"question_id": asked["question_id"], "text": fixtures::ANSWER});
    candidate.api.post(&fixtures::path(&live, "/answers"), body).await.ok(201);
    ask(&second, "You are well settled – are you married?").await;

    let statistics = second.api.get(&path).await.ok(200);
    assert_eq!(statistics["kit"]["asked"][0]["text"], planned, "{statistics}");
    let missed = statistics["kit"]["missed"].as_array().unwrap();
    assert_eq!(missed.len() + 1, live["questions"].as_array().unwrap().len());
    let unlawful = statistics["unlawful"].as_array().unwrap();
    assert_eq!(unlawful.len(), 1, "{statistics}");
    assert_eq!(unlawful[0]["rule"], "interviewer.unlawful.family");
    assert_eq!(unlawful[0]["by"], json!(second.id));
    // Offsets are in code points: the dash before the quote has three bytes.
    let words = unlawful[0]["text"].as_str().unwrap();
    assert!(words.contains("are you married"), "{words}");
    assert_eq!(statistics["complete"], true);
    let share = statistics["talk_share"].as_f64().unwrap();
    assert!(share > 0.0 && share < 50.0, "the candidate said more: {share}");

    for other in [&candidate, &observer, &org.person("interviewer").await] {
        other.api.get(&path).await.refused(404, "not_found");
    }
    let practice = fixtures::reported(&owner.api).await;
    owner.api.get(&fixtures::path(&practice, "/interviewer")).await.refused(404, "not_found");
}

#[tokio::test]
async fn only_the_interviewer_is_warned_about_an_improper_question() {
    let org = shared().await;
    let (owner, second) = (org.person("interviewer").await, org.person("interviewer").await);
    let (candidate, observer) = (org.person("candidate").await, org.person("manager").await);
    let live = owner.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    for (person, part) in
        [(&second, "interviewer"), (&candidate, "candidate"), (&observer, "observer")]
    {
        add_member(&owner, &live, person, part).await;
    }
    owner.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);
    let mut sockets = Vec::new();
    for person in [&owner, &second, &candidate, &observer] {
        sockets.push(Socket::join(&person.api, &live, None).await);
    }
    let path = fixtures::path(&live, "/questions/check");
    let draft = "  You look tired – do you have children?";
    for interviewer in [&owner, &second] {
        let checked = interviewer.api.post(&path, json!({"text": draft})).await.ok(200);
        let concern = &checked["concerns"][0];
        assert_eq!(concern["rule"], "interviewer.unlawful.family", "{checked}");
        assert_eq!(concern["text"], "do you have children", "in the words as they were sent");
        assert!(concern["why"].as_str().unwrap().contains("Family"));
        assert!(concern["instead"].as_str().unwrap().contains("these hours"));
        assert_eq!(checked["concerns"].as_array().unwrap().len(), 1);
    }
    let fine = owner.api.post(&path, json!({"text": "How did you divide parent and child?"})).await;
    assert_eq!(fine.ok(200)["concerns"], json!([]));
    // Everyone else gets `not_found`, because it would reveal the rules for interviewers.
    for other in [&candidate, &observer, &org.person("interviewer").await] {
        other.api.post(&path, json!({"text": draft})).await.refused(404, "not_found");
    }
    let practice = fixtures::practice(&owner.api, &["Why?"]).await;
    let in_practice = fixtures::path(&practice, "/questions/check");
    owner.api.post(&in_practice, json!({"text": draft})).await.refused(404, "not_found");
    for wrong in ["", &"x".repeat(2_001)] {
        owner.api.post(&path, json!({"text": wrong})).await.refused(400, "input.invalid");
    }

    // Nothing was stored or broadcast, and the question can still be asked.
    for socket in &mut sockets {
        for frame in socket.settle().await {
            assert!(["presence", "pong"].contains(&&*text(&frame["type"])), "{frame}");
        }
    }
    let events = fixtures::events(&candidate.api, &live).await;
    assert!(!json!(events).to_string().contains("children"));
    assert_eq!(owner.api.get(&fixtures::path(&live, "/notes")).await.ok(200)["items"], json!([]));
    sockets[1].act(json!({"type": "ask", "id": "q", "text": draft})).await;
    let asked = sockets[2].wait_event("question.asked").await;
    assert_eq!(asked["data"]["text"], draft);
    assert_eq!(asked["data"].as_object().unwrap().len(), 3, "the question and no more: {asked}");
}
