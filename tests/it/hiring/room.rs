//! Managers observe an interview visibly, and its notes and transcript reach every export.

use serde_json::{Value, json};

use super::{COMPETENCIES, at, card, kit, position, publish, schedule, submit};
use crate::api::text;
use crate::deadline::until;
use crate::fixtures;
use crate::org::{Person, shared};
use crate::socket::Socket;

/// The part of a person in an interview, as this reader sees it; null for a non-member.
async fn part(reader: &Person, live: &Value, person: &Person) -> Value {
    let seen = reader.api.get(&fixtures::path(live, "")).await.ok(200);
    let mut members = seen["members"].as_array().unwrap().iter();
    let member = members.find(|one| one["person_id"] == person.id.as_str());
    member.map_or(Value::Null, |one| one["part"].clone())
}

#[tokio::test]
async fn a_manager_enters_as_an_observer_whom_everyone_sees() {
    let org = shared().await;
    let (manager, applicant) = (org.person("manager").await, org.person("manager").await);
    let (ann, other) = (org.person("interviewer").await, org.person("interviewer").await);
    let guest = org.person("candidate").await;
    let kit = publish(&ann.api, kit(&COMPETENCIES)).await;
    let opening = position(&manager, Some(&kit), &[&ann]).await;
    let live = schedule(&manager, &opening, &guest).await;
    let list = json!({"candidates": [{"email": applicant.email}]});
    manager.api.post(&at(&opening, "/candidates"), list).await.ok(200);
    let listed = &ann.api.get("/api/v1/interviews").await.ok(200)["items"][0];
    assert_eq!(text(&listed["scheduled_at"]), text(&live["scheduled_at"]));

    let observe = fixtures::path(&live, "/observe");
    for outsider in [&applicant, &other] {
        outsider.api.post(&observe, json!({})).await.refused(404, "not_found");
    }
    let practice = fixtures::path(&fixtures::started(&guest.api).await, "/observe");
    manager.api.post(&practice, json!({})).await.refused(404, "not_found");
    manager.api.post(&fixtures::path(&live, "/ticket"), json!({})).await.refused(404, "not_found");
    for member in [&ann, &guest] {
        member.api.post(&observe, json!({})).await.refused(409, "conflict.state");
    }
    assert_eq!(part(&guest, &live, &manager).await, Value::Null, "reading does not join");

    ann.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);
    let mut candidate = Socket::join(&guest.api, &live, None).await;
    let mut interviewer = Socket::join(&ann.api, &live, None).await;
    manager.api.post(&observe, json!({})).await.ok(200);
    let mut observer = Socket::join(&manager.api, &live, Some(0)).await;
    assert_eq!(observer.welcome["you"]["part"], "observer");
    assert_eq!(part(&guest, &live, &manager).await, "observer");
    let shows_chief = |frame: &Value| frame["people"].to_string().contains(&manager.id);
    candidate.find("presence with the manager".to_owned(), shows_chief).await;

    interviewer.act(json!({"type": "note", "id": "n", "text": "vimnote"})).await;
    observer.refused(json!({"type": "ask", "id": "q", "text": "Why?"}), "access.denied").await;
    assert!(!json!(observer.settle().await).to_string().contains("vimnote"));
    for rest in ["/notes", "/analyses", "/scorecards/me"] {
        manager.api.get(&fixtures::path(&live, rest)).await.refused(403, "access.denied");
    }
    let cards = manager.api.get(&fixtures::path(&live, "/scorecards")).await.ok(200);
    assert_eq!((&cards["open"], cards["items"].as_array().unwrap().len()), (&json!(false), 1));

    let own = fixtures::path(&live, &format!("/members/{}", manager.id));
    assert_eq!(manager.api.delete(&own).await.status, 204);
    observer.ends(Some("removed"), 1008).await;
    ann.api.post(&fixtures::path(&live, "/finish"), json!({})).await.ok(200);
    manager.api.post(&observe, json!({})).await.refused(409, "room.closed");
    manager.api.get(&fixtures::path(&live, "/events")).await.ok(200);
}

/// Holds an interview with speech, a correction, a long written answer and a note.
async fn hold(live: &Value, ann: &Person, guest: &Person) {
    ann.api.post(&fixtures::path(live, "/start"), json!({})).await.ok(200);
    let mut interviewer = Socket::join(&ann.api, live, None).await;
    let mut candidate = Socket::join(&guest.api, live, None).await;
    let asked = interviewer.act(json!({"type": "ask", "id": "q", "text": "Why nights?"})).await;
    let on = &asked["question_id"];
    let said = candidate.act(json!({"type": "say", "id": "s", "text": "vimmisheard"})).await;
    let fix = json!({"type": "correct", "id": "c", "seq": said["seq"], "text": "vimspoken <b>"});
    candidate.act(fix).await;
    candidate.act(json!({"type": "answer", "id": "a", "question_id": on})).await;
    let note = json!({"type": "note", "id": "n", "question_id": on, "text": "vimnote\n=1+1"});
    interviewer.act(note).await;
    for n in 0..3 {
        let long = format!("{} vimlong{n}", "größer ".repeat(2_000));
        interviewer.act(json!({"type": "say", "id": format!("s{n}"), "text": long})).await;
    }
    ann.api.post(&fixtures::path(live, "/finish"), json!({})).await.ok(200);
    until("the report", async || {
        let seen = ann.api.get(&fixtures::path(live, "")).await.ok(200);
        (seen["report_ready"] == true).then_some(())
    })
    .await;
}

#[tokio::test]
async fn every_export_has_the_notes_and_the_transcript_once_the_scorecards_are_open() {
    let org = shared().await;
    let (manager, ann) = (org.person("manager").await, org.person("interviewer").await);
    let guest = org.person("candidate").await;
    let kit = publish(&ann.api, kit(&COMPETENCIES)).await;
    let opening = position(&manager, Some(&kit), &[&ann]).await;
    let live = schedule(&manager, &opening, &guest).await;
    hold(&live, &ann, &guest).await;
    let record = at(&opening, &format!("/candidates/{}/record?format=", guest.id));
    let report = fixtures::path(&live, "/export?format=");
    let records = ["json", "csv", "html"].map(|format| format!("{record}{format}"));
    let reports = ["json", "csv", "html", "md"].map(|format| format!("{report}{format}"));
    for path in records.iter().chain(&reports) {
        assert!(!manager.api.get(path).await.text().contains("vim"), "{path}");
    }

    let mut rated = card(&COMPETENCIES, 4);
    rated["private_note"] = json!("vimprivate");
    submit(&ann, &live, rated).await;
    let own = reports.iter().map(|path| (&ann, path));
    for (reader, path) in records.iter().chain(&reports).map(|path| (&manager, path)).chain(own) {
        let file = reader.api.get(path).await.text();
        for word in ["vimnote", "Why nights?", "vimspoken", "vimlong0", "vimlong2"] {
            assert!(file.contains(word), "{path} lacks {word}");
        }
        assert!(!file.contains("vimprivate") && !file.contains("vimmisheard"), "{path}");
        assert!(!path.ends_with("html") || !file.contains("<b>"), "{path}");
        if path.ends_with("csv") {
            assert!(file.contains(",notes,transcript\r\n") && file.contains("\n'=1+1"), "{path}");
            assert!(file.split("\r\n").all(|row| row.len() < 32_767), "{path}: a cell is too long");
        }
    }
    let interview = &manager.api.get(&records[0]).await.ok(200)["interviews"][0];
    assert_eq!(interview["notes"][0]["question"], "Why nights?");
    let lines = interview["transcript"].as_array().unwrap();
    let kinds: Vec<String> = lines.iter().map(|line| text(&line["kind"])).collect();
    assert_eq!(kinds, ["question", "speech", "speech", "speech", "speech"], "no answer twice");
    assert_eq!(lines[1]["display_name"], guest.login["person"]["display_name"]);
}
