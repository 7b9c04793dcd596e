//! Quotes on scorecards keep their place, and show what has happened to their words.

use serde_json::{Value, json};

use super::spoken::{ANSWER, import_transcript, quote};
use super::{COMPETENCIES, at, card, kit, position, publish, schedule, submit};
use crate::api::{Reply, items, text};
use crate::deadline::until;
use crate::fixtures::{self, path};
use crate::org::{Org, Person, shared};
use crate::socket::Socket;

const QUOTES: &str = "/scorecards/me/quotes";

/// A running interview of a position.
struct Meeting {
    manager: Person,
    ann: Person,
    guest: Person,
    job: Value,
    live: Value,
}

impl Meeting {
    async fn start(org: &Org) -> Meeting {
        let (manager, ann) = (org.person("manager").await, org.person("interviewer").await);
        let guest = org.person("candidate").await;
        let kit = publish(&ann.api, kit(&COMPETENCIES)).await;
        let job = position(&manager, Some(&kit), &[&ann]).await;
        let live = schedule(&manager, &job, &guest).await;
        ann.api.post(&path(&live, "/start"), json!({})).await.ok(200);
        Meeting { manager, ann, guest, job, live }
    }

    async fn act(&self, person: &Person, mut frame: Value) -> u64 {
        frame["id"] = json!(fixtures::events(&self.ann.api, &self.live).await.len().to_string());
        Socket::join(&person.api, &self.live, None).await.act(frame).await["seq"].as_u64().unwrap()
    }

    async fn say(&self, person: &Person, words: &str) -> u64 {
        self.act(person, json!({"type": "say", "text": words})).await
    }

    async fn quote(&self, words: &str, parts: &[(u64, u32, u32)]) -> Reply {
        let part = |(seq, from, to): &(u64, u32, u32)| json!({"seq": seq, "from": from, "to": to});
        let parts: Value = parts.iter().map(part).collect();
        let body = json!({"competency": "craft", "text": words, "parts": parts});
        self.ann.api.post(&path(&self.live, QUOTES), body).await
    }

    /// The quotes that the manager sees.
    async fn quotes(&self) -> Value {
        let cards = self.manager.api.get(&path(&self.live, "/scorecards")).await.ok(200);
        cards["items"][0]["quotes"].clone()
    }

    async fn record(&self, format: &str) -> String {
        let rest = format!("/candidates/{}/record?format={format}", self.guest.id);
        let reply = self.manager.api.get(&at(&self.job, &rest)).await;
        assert_eq!(reply.status, 200);
        reply.text()
    }
}

#[tokio::test]
async fn a_quote_must_be_one_speakers_words_in_order_and_shows_what_it_leaves_out() {
    let meeting = Meeting::start(shared().await).await;
    let first = meeting.say(&meeting.guest, "🥖 I did").await;
    let aside = meeting.say(&meeting.ann, "Go on").await;
    let second = meeting.say(&meeting.guest, "not once").await;
    let third = meeting.say(&meeting.guest, "burn it").await;
    for (words, parts, status) in [
        ("I lied", vec![(first, 2, 7)], 409),
        ("I did", vec![(first, 2, 8)], 409),
        ("I did", vec![(1, 2, 7)], 409),
        ("I did", vec![(u64::MAX, 2, 7)], 409),
        ("I did", vec![(first, 7, 2)], 400),
        ("I did", vec![(first, 0, u32::MAX)], 400),
        ("I did", vec![], 400),
        (" ", vec![(first, 1, 2)], 400),
        ("I did Go on", vec![(first, 2, 7), (aside, 0, 5)], 400),
        ("burn it I did", vec![(third, 0, 7), (first, 2, 7)], 400),
    ] {
        assert_eq!(meeting.quote(words, &parts).await.status, status, "{words} at {parts:?}");
    }
    for (words, last, expected) in [
        ("I did\nnot", (second, 0, 3), "I did not"),
        ("I did once", (second, 4, 8), "I did … once"),
        ("I did burn it", (third, 0, 7), "I did … burn it"),
    ] {
        let own = meeting.quote(words, &[(first, 2, 7), last]).await.ok(200);
        assert_eq!(own["quotes"][0]["text"], expected);
        let one = path(&meeting.live, &format!("{QUOTES}/{}", text(&own["quotes"][0]["id"])));
        meeting.guest.api.delete(&one).await.refused(403, "access.denied");
        assert_eq!(meeting.ann.api.delete(&one).await.ok(200).get("quotes"), None);
    }
}

#[tokio::test]
async fn quotes_survive_a_save_that_omits_them_and_are_submitted_as_evidence() {
    let meeting = Meeting::start(shared().await).await;
    let Meeting { ann, guest, live, .. } = &meeting;
    let on = fixtures::question(live, 0);
    meeting.act(ann, json!({"type": "ask", "text": "When was craft needed?"})).await;
    let seq =
        meeting.act(guest, json!({"type": "answer", "question_id": on, "text": ANSWER})).await;
    for to in (1..=50).chain([1]) {
        meeting.quote(&ANSWER[..to as usize], &[(seq, 0, to)]).await.ok(200);
    }
    let full = quote(ann, live, seq).await.refused(409, "conflict.state");
    assert!(text(&full["detail"]).contains("at most 50"), "{full}");
    assert_eq!(meeting.quotes().await, Value::Null, "a draft is private");

    let ratings = COMPETENCIES.map(|id| json!({"competency": id, "rating": 4, "evidence": ""}));
    let rated = json!({"ratings": ratings, "recommendation": "yes"});
    ann.api.put(&path(live, "/scorecards/me"), rated).await.ok(200);
    let early = ann.api.post(&path(live, "/scorecards/me/submit"), json!({})).await;
    assert_eq!(early.wrong_fields("input.invalid"), ["ratings.care.evidence"]);
    submit(ann, live, card(&["care"], 3)).await;
    let quotes = meeting.quotes().await;
    assert_eq!(quotes.as_array().unwrap().len(), 50);
    let one = path(live, &format!("{QUOTES}/{}", text(&quotes[0]["id"])));
    ann.api.delete(&one).await.refused(409, "conflict.state");
}

#[tokio::test]
async fn a_quote_shows_a_correction_and_a_dispute_in_every_export() {
    let meeting = Meeting::start(shared().await).await;
    let Meeting { ann, guest, live, .. } = &meeting;
    let seq = meeting.say(guest, "I fed fifty bakers.").await;
    let correction = |words| json!({"type": "correct", "seq": seq, "text": words});
    meeting.act(guest, correction("So I led fifty bakers.")).await;
    meeting.quote("fed fifty", &[(seq, 2, 11)]).await.refused(409, "conflict.state");
    let own = meeting.quote("led fifty", &[(seq, 5, 14)]).await.ok(200);
    assert_eq!(own["quotes"][0]["status"], "current");
    submit(ann, live, card(&COMPETENCIES, 4)).await;
    meeting.act(guest, correction("So I led fifteen bakers.")).await;
    let dispute = json!({"seq": seq, "passage": "bakers", "text": "I said <b>makers"});
    guest.api.post(&path(live, "/contests"), dispute).await.ok(201);

    let shown = &meeting.quotes().await[0];
    assert_eq!(
        json!([shown["status"], shown["text"], shown["corrected_text"], shown["disputes"]]),
        json!(["corrected", "led fifty", "led fifteen", ["I said <b>makers"]])
    );
    let link = format!("/debriefs/{}?tab=record&at={seq}&from=5&to=16", fixtures::id(live));
    assert_eq!(shown["link"], link);
    let url = format!("http://{}{link}", ann.api.address());
    assert!(meeting.record("json").await.contains(&url));
    for format in ["csv", "html"] {
        let file = meeting.record(format).await.replace("&amp;", "&");
        for words in ["“led fifty”", "Corrected to: “led fifteen”", "candidate: I said", &url]
        {
            assert!(file.contains(words), "{format} lacks {words}: {file}");
        }
        assert_eq!(file.contains("<b>"), format == "csv");
    }
}

#[tokio::test]
async fn erased_and_removed_words_leave_no_copy_in_a_quote() {
    let org = Org::start().await;
    let meeting = Meeting::start(&org).await;
    let Meeting { ann, guest, live, .. } = &meeting;
    let seq = import_transcript(ann, live, guest).await;
    assert_eq!(quote(ann, live, seq).await.ok(200)["quotes"][0]["offset_ms"], 4_000);
    let own = meeting.say(ann, "zeppelin").await;
    meeting.quote("zeppelin", &[(own, 0, 8)]).await.ok(200);
    submit(ann, live, card(&COMPETENCIES, 4)).await;
    ann.api.delete(&path(live, &format!("/transcript/imports/{}", seq - 1))).await.ok(204);
    org.admin.api.delete(&format!("/api/v1/people/{}", ann.id)).await.ok(204);

    let quotes = meeting.quotes().await;
    assert_eq!([&quotes[0]["status"], &quotes[1]["status"]], ["removed", "erased"]);
    for format in ["json", "csv", "html"] {
        let file = meeting.record(format).await;
        assert!(!file.contains("relit") && !file.contains("zeppelin"), "{file}");
        assert!(format == "json" || file.contains("were removed") && file.contains("were erased"));
    }
}

#[tokio::test]
async fn a_decision_keeps_its_quotes_and_a_later_amendment_is_marked_everywhere() {
    let meeting = Meeting::start(shared().await).await;
    let Meeting { manager, ann, guest, job, live } = &meeting;
    let seq = import_transcript(ann, live, guest).await;
    quote(ann, live, seq).await.ok(200);
    ann.api.post(&path(live, "/finish"), json!({})).await.ok(200);
    submit(ann, live, card(&COMPETENCIES, 4)).await;
    let amendments = path(live, "/scorecards/me/amendments");
    let early = json!({"reason": "A typo", "summary": "Calm"});
    assert_eq!(
        ann.api.post(&amendments, early).await.json()["amended_after_decision"],
        Value::Null
    );
    let decision = json!({"outcome": "advance", "reason": "Good answers"});
    assert!(manager.api.post(&path(live, "/decision"), decision).await.status < 300);

    let import = path(live, &format!("/transcript/imports/{}", seq - 1));
    ann.api.delete(&import).await.refused(409, "conflict.state");
    assert_eq!(meeting.quotes().await[0]["text"], ANSWER);

    let late = json!({"reason": "A reference", "recommendation": "strong_no"});
    assert_eq!(ann.api.post(&amendments, late).await.json()["amended_after_decision"], true);
    let listed = manager.api.get(&path(live, "/scorecards")).await.ok(200)["items"][0].take();
    assert_eq!([&listed["amended_after_decision"], &listed["after_decision"]], [true, false]);
    let export = manager.api.get(&at(job, "/export?format=csv")).await.text();
    assert!(export.contains("(after the decision)"), "{export}");
    let page = meeting.record("html").await;
    assert!(page.contains("(amended after the decision)") && page.contains("strong no"), "{page}");
    assert!(meeting.record("csv").await.contains("strong_no"));
}

#[tokio::test]
async fn speech_counts_as_an_answer_in_the_evidence_the_report_and_the_exports() {
    let meeting = Meeting::start(shared().await).await;
    let Meeting { ann, guest, live, .. } = &meeting;
    meeting.act(ann, json!({"type": "ask", "text": "When was craft needed?"})).await;
    meeting.say(ann, "When was craft needed?").await;
    meeting.say(guest, ANSWER).await;
    ann.api.post(&path(live, "/finish"), json!({})).await.ok(200);
    submit(ann, live, card(&COMPETENCIES, 4)).await;

    let evidence = ann.api.get(&path(live, "/analyses")).await.ok(200);
    assert!(items(&evidence).is_empty(), "speech is not analysed");
    let spoken = &evidence["spoken"][0];
    assert_eq!([&spoken["competency"], &spoken["text"]], ["craft", ANSWER]);
    let report = until("the report", async || {
        let reply = ann.api.get(&path(live, "/report")).await;
        (reply.status == 200).then(|| reply.json())
    })
    .await;
    let kinds: Vec<_> =
        report["timeline"].as_array().unwrap().iter().map(|it| &it["kind"]).collect();
    assert_eq!(kinds, ["spoken", "unanswered"]);
    assert_eq!(
        [&report["coverage"][0]["status"], &report["coverage"][1]["status"]],
        ["thin", "none"]
    );
    let mut files = vec![meeting.record("csv").await, meeting.record("html").await];
    for format in ["csv", "md", "html"] {
        files.push(ann.api.get(&path(live, &format!("/export?format={format}"))).await.text());
    }
    for file in files {
        let order =
            ["· When was craft", "Question by", ANSWER, "Not found in the", "was care needed"];
        let places = order.map(|words| file.rfind(words));
        assert!(places[0].is_some() && places.is_sorted(), "{places:?}: {file}");
        assert!(!file.contains("not answered") && !file.contains("no answer"), "{file}");
    }
}
