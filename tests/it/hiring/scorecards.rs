//! Scorecards are written independently, frozen on submission and revealed in stages. Also tests
//! the decision that follows.

use hyper::Method;
use serde_json::{Value, json};

use super::{COMPETENCIES, add_member, card, kit, panel, publish, submit};
use crate::api::{items, text};
use crate::deadline::until;
use crate::fixtures;
use crate::node::run;
use crate::org::{Org, Person, shared};

/// Two interviewers (the first is the owner), their candidate and the interview.
async fn cast(org: &Org) -> (Person, Person, Person, Value) {
    let (ann, ben) = (org.person("interviewer").await, org.person("interviewer").await);
    let guest = org.person("candidate").await;
    let kit = publish(&ann.api, kit(&COMPETENCIES)).await;
    let live = panel(&kit, &[&ann, &ben], &guest).await;
    (ann, ben, guest, live)
}

/// One competency's rating on a scorecard.
fn rated(competency: &str, rating: Option<u8>, not_assessed: bool, evidence: &str) -> Value {
    json!({
        "competency": competency, "rating": rating, "not_assessed": not_assessed,
        "evidence": evidence,
    })
}

/// Whether a person may read the scorecards, and how many of them show ratings.
async fn sees(person: &Person, live: &Value) -> String {
    let reply = person.api.get(&fixtures::path(live, "/scorecards")).await;
    if reply.status != 200 {
        return reply.status.to_string();
    }
    let cards = reply.json();
    assert!(!text(&cards["why"]).is_empty(), "{cards}");
    let is_rated = |one: &&Value| one["ratings"].as_array().is_some_and(|all| !all.is_empty());
    let rated = items(&cards).iter().filter(is_rated).count();
    let open = if cards["open"] == true { "open" } else { "closed" };
    format!("{open} {rated}")
}

#[tokio::test]
async fn draft_update_keeps_omitted_fields_and_null_clears_them() {
    let (ann, _, _, live) = cast(shared().await).await;
    let path = fixtures::path(&live, "/scorecards/me");
    let mut before = ann.api.get(&path).await.ok(200);
    let empty = json!({
        "state": "empty", "ratings": [], "recommendation": null, "summary": "", "private_note": "",
        "submitted_at": null, "saved_at": null, "amendments": [],
    });
    assert_eq!(before, empty);
    let rate = |fields: Value| json!({"ratings": [fields]});
    let craft = rated("craft", None, true, "");
    for (patch, field, now) in [
        (
            rate(json!({"competency": "care", "rating": 4})),
            "ratings",
            json!([rated("care", Some(4), false, "")]),
        ),
        (json!({"summary": "Calm"}), "summary", json!("Calm")),
        (json!({"recommendation": "strong_yes"}), "recommendation", json!("strong_yes")),
        (json!({"private_note": "Ask Li"}), "private_note", json!("Ask Li")),
        (
            rate(json!({"competency": "care", "evidence": "“I rang”"})),
            "ratings",
            json!([rated("care", Some(4), false, "“I rang”")]),
        ),
        // In the kit's order.
        (
            rate(json!({"competency": "craft", "not_assessed": true})),
            "ratings",
            json!([craft, rated("care", Some(4), false, "“I rang”")]),
        ),
        (
            rate(json!({"competency": "care", "rating": null})),
            "ratings",
            json!([craft, rated("care", None, false, "“I rang”")]),
        ),
        (json!({"recommendation": null}), "recommendation", Value::Null),
    ] {
        let seen = ann.api.put(&path, patch.clone()).await.ok(200);
        assert!(text(&seen["saved_at"]).ends_with('Z'), "{seen}");
        before["state"] = json!("draft");
        before["saved_at"] = seen["saved_at"].clone();
        before[field] = now;
        assert_eq!(seen, before, "{patch}");
    }
    let wrong = ann.api.put(&path, rate(json!({"competency": "luck", "rating": 6}))).await;
    let fields = wrong.wrong_fields("input.invalid");
    assert_eq!(fields, ["ratings[0].competency", "ratings[0].rating"]);
    ann.api.put(&path, json!({"rating": 3})).await.refused(400, "input.unknown_field");
    assert_eq!(ann.api.get(&path).await.ok(200), before);
}

#[tokio::test]
async fn incomplete_scorecard_lists_missing_fields_and_a_submitted_one_is_frozen() {
    let (ann, _, _, live) = cast(shared().await).await;
    let path = fixtures::path(&live, "/scorecards/me");
    let lacks = async || {
        let reply = ann.api.post(&format!("{path}/submit"), json!({})).await;
        reply.wrong_fields("input.invalid")
    };
    assert_eq!(lacks().await, ["ratings.craft", "ratings.care", "recommendation"]);
    let half = json!({"recommendation": "no", "ratings": [
        {"competency": "craft", "rating": 3}, {"competency": "care", "not_assessed": true}]});
    ann.api.put(&path, half).await.ok(200);
    assert_eq!(lacks().await, ["ratings.craft.evidence"]);
    assert_eq!(ann.api.get(&path).await.ok(200)["state"], "draft");

    let rest = json!({"ratings": [{"competency": "craft", "evidence": "“I cut it twice”"}]});
    let submitted = submit(&ann, &live, rest).await;
    assert_eq!(submitted["state"], "submitted");
    assert!(text(&submitted["submitted_at"]).ends_with('Z'), "{submitted}");
    ann.api.put(&path, json!({"summary": "Or not"})).await.refused(409, "conflict.state");
    for (rest, body) in [("submit", json!({})), ("decline", json!({"reason": "Ill"}))] {
        let reply = ann.api.post(&format!("{path}/{rest}"), body).await;
        reply.refused(409, "conflict.state");
    }
    assert_eq!(ann.api.get(&path).await.ok(200), submitted);
}

#[tokio::test]
async fn amendment_is_stored_beside_the_submitted_scorecard() {
    let (ann, _, _, live) = cast(shared().await).await;
    let path = fixtures::path(&live, "/scorecards/me/amendments");
    let amend = async |body: Value| ann.api.post(&path, body).await;
    let lower = json!({"reason": "Li showed me the log", "recommendation": "no",
        "ratings": [{"competency": "care", "rating": 2}]});
    amend(lower.clone()).await.refused(409, "conflict.state");
    let submitted = submit(&ann, &live, card(&COMPETENCIES, 4)).await;
    let luck = json!([{"competency": "luck", "rating": 1}]);
    for (body, field) in [
        (json!({"reason": " ", "summary": "S"}), "reason"),
        (json!({"reason": "Why", "ratings": luck}), "ratings[0].competency"),
    ] {
        assert_eq!(amend(body).await.wrong_fields("input.invalid"), [field]);
    }
    let noted = json!({"reason": "Why", "private_note": "N"});
    amend(noted).await.refused(400, "input.unknown_field");

    amend(lower).await.ok(200);
    let more = json!({"reason": "It is on page 2",
        "ratings": [{"competency": "care", "evidence": "The log"}]});
    amend(more).await.ok(200);
    let mut amended = amend(json!({"reason": "Ben saw it too"})).await.ok(200);
    let changes = amended["amendments"].take();
    amended["amendments"] = json!([]);
    assert_eq!(amended, submitted, "the original is as it was");
    let care = |evidence: &str| json!([rated("care", Some(2), false, evidence)]);
    assert_eq!(changes.as_array().map(Vec::len), Some(3));
    assert_eq!(
        (&changes[0]["reason"], &changes[0]["recommendation"], &changes[0]["ratings"]),
        (&json!("Li showed me the log"), &json!("no"), &care("“I saw to the care”"))
    );
    assert_eq!(changes[1]["ratings"], care("The log"), "it goes on from the first");
}

#[tokio::test]
async fn scorecards_are_revealed_to_each_interviewer_after_submitting() {
    let org = shared().await;
    let (ann, ben, guest, live) = cast(org).await;
    let (manager, other) = (org.person("manager").await, org.person("interviewer").await);
    let watcher = org.person("observer").await;
    add_member(&ann, &live, &watcher, "observer").await;
    let own = fixtures::path(&live, "/scorecards/me");
    for (who, submits, expected) in [
        (&ann, false, "closed 1, closed 0, closed 0, closed 0"),
        (&ann, true, "open 1, closed 0, closed 0, closed 0"),
        // A draft is visible only to its author.
        (&ben, false, "open 1, closed 1, closed 0, closed 0"),
        (&ben, true, "open 2, open 2, open 2, open 2"),
    ] {
        if !submits {
            who.api.put(&own, card(&COMPETENCIES, 4)).await.ok(200)
        } else {
            who.api.post(&format!("{own}/submit"), json!({})).await.ok(200)
        };
        let mut seen = Vec::new();
        for person in [&ann, &ben, &manager, &org.admin, &guest, &watcher, &other] {
            seen.push(sees(person, &live).await);
        }
        assert_eq!(seen.join(", "), format!("{expected}, 403, 403, 404"));
        // Those who are waiting can see who has submitted.
        let scorecards = manager.api.get(&fixtures::path(&live, "/scorecards")).await.ok(200);
        let states = items(&scorecards);
        let line = states.iter().find(|one| one["person_id"] == who.id.as_str()).unwrap();
        let state = if submits { "submitted" } else { "draft" };
        assert_eq!((&line["state"], &line["display_name"]), (&json!(state), &json!("Sam")));
    }
    for (person, status) in
        [(&manager, 403), (&org.admin, 403), (&guest, 403), (&watcher, 403), (&other, 404)]
    {
        let reply = person.api.put(&own, json!({"summary": "S"})).await;
        assert_eq!(reply.status, status, "only its interviewers rate: {}", reply.text());
    }
}

#[tokio::test]
async fn early_reveal_is_audited_and_bars_the_viewer_from_rating() {
    let org = shared().await;
    let (ann, ben, _, live) = cast(org).await;
    let (manager, late) = (org.person("manager").await, org.person("manager").await);
    let own = fixtures::path(&live, "/scorecards/me");
    let open = fixtures::path(&live, "/scorecards/open");
    submit(&ann, &live, card(&COMPETENCIES, 4)).await;
    ben.api.put(&own, card(&COMPETENCIES, 2)).await.ok(200);
    let why = json!({"reason": "The offer goes out tonight"});
    for person in [&ann, &ben] {
        person.api.post(&open, why.clone()).await.refused(403, "access.denied");
    }
    let blank = manager.api.post(&open, json!({"reason": " "})).await;
    assert_eq!(blank.wrong_fields("input.invalid"), ["reason"]);
    assert_eq!(manager.api.post(&open, why).await.ok(200)["open"], true);
    assert_eq!(sees(&manager, &live).await, "open 1", "a draft is its author's alone");
    assert_eq!(sees(&late, &live).await, "closed 0", "who has not looked has not seen");

    let log = "/api/v1/admin/audit?action=scorecard.open&limit=1000";
    let rows = items(&org.admin.api.get(log).await.ok(200));
    let matching: Vec<&Value> =
        rows.iter().filter(|row| row["subject"] == fixtures::id(&live).as_str()).collect();
    assert_eq!((matching.len(), &matching[0]["by"]), (1, &json!(manager.id)));
    let exported = run(org.node.command().args(["audit", "export"]), b"");
    let exported = String::from_utf8(exported.stdout).unwrap();
    let row = exported.lines().find(|row| row.contains(&text(&matching[0]["hash"])));
    let row: Value = serde_json::from_str(row.expect("an export has every row")).unwrap();
    assert_eq!((&row, &row["reason"]), (matching[0], &json!("The offer goes out tonight")));

    // Joining as an interviewer later does not restore the right to rate, or make a card due.
    add_member(&ann, &live, &manager, "interviewer").await;
    manager.api.put(&own, card(&COMPETENCIES, 4)).await.refused(403, "access.denied");
    let submits = manager.api.post(&format!("{own}/submit"), json!({})).await;
    submits.refused(403, "access.denied");
    ben.api.post(&format!("{own}/submit"), json!({})).await.ok(200);
    assert_eq!(sees(&late, &live).await, "open 2");
    // The same applies to a person who could already read all scorecards.
    add_member(&ann, &live, &late, "interviewer").await;
    late.api.put(&own, card(&COMPETENCIES, 4)).await.refused(403, "access.denied");
}

#[tokio::test]
async fn manager_who_could_read_all_scorecards_cannot_rate_after_they_are_hidden_again() {
    let org = shared().await;
    let (ann, ben, _, live) = cast(org).await;
    let (manager, cleo) = (org.person("manager").await, org.person("interviewer").await);
    for person in [&ann, &ben] {
        submit(person, &live, card(&COMPETENCIES, 4)).await;
    }
    assert_eq!(sees(&manager, &live).await, "open 2");
    add_member(&ann, &live, &cleo, "interviewer").await;
    assert_eq!(sees(&manager, &live).await, "closed 0");
    let own = fixtures::path(&live, "/scorecards/me");
    add_member(&ann, &live, &manager, "interviewer").await;
    manager.api.put(&own, card(&COMPETENCIES, 4)).await.refused(403, "access.denied");
    // An account created after that cannot have read them.
    let late = org.person("manager").await;
    add_member(&ann, &live, &late, "interviewer").await;
    for person in [&cleo, &late] {
        submit(person, &live, card(&COMPETENCIES, 2)).await;
    }
}

#[tokio::test]
async fn interviewer_who_declines_to_rate_reads_nothing_and_blocks_no_reveal() {
    let org = shared().await;
    let (ann, ben, _, live) = cast(org).await;
    let own = fixtures::path(&live, "/scorecards/me");
    submit(&ann, &live, card(&COMPETENCIES, 4)).await;
    let decline = async |reason: &str| {
        ben.api.post(&format!("{own}/decline"), json!({"reason": reason})).await
    };
    assert_eq!(decline("").await.wrong_fields("input.invalid"), ["reason"]);
    let declined = decline("We are cousins").await.ok(200);
    assert_eq!(declined["state"], "declined");
    assert_eq!(declined["declined_because"], "We are cousins");
    ben.api.put(&own, card(&COMPETENCIES, 4)).await.refused(409, "conflict.state");
    ben.api.post(&format!("{own}/submit"), json!({})).await.refused(409, "conflict.state");
    assert_eq!(sees(&ben, &live).await, "closed 0");
    assert_eq!(sees(&org.admin, &live).await, "open 1");
    let scorecards = ann.api.get(&fixtures::path(&live, "/scorecards")).await.ok(200);
    assert!(!scorecards.to_string().contains("cousins"), "{scorecards}");
}

/// Removing an interviewer reveals no scorecards. Viewing them early needs an audited reason.
#[tokio::test]
async fn removed_interviewers_scorecard_is_still_awaited() {
    let org = shared().await;
    let (ann, ben, _, live) = cast(org).await;
    let manager = org.person("manager").await;
    ann.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);
    submit(&ann, &live, card(&COMPETENCIES, 4)).await;
    let out = fixtures::path(&live, &format!("/members/{}", ben.id));
    manager.api.delete(&out).await.ok(204);
    assert_eq!(sees(&manager, &live).await, "closed 0");
    // The same if they become an observer. As an interviewer again, they can continue.
    add_member(&ann, &live, &ben, "interviewer").await;
    add_member(&ann, &live, &ben, "observer").await;
    assert_eq!(sees(&manager, &live).await, "closed 0");
    add_member(&ann, &live, &ben, "interviewer").await;
    submit(&ben, &live, card(&COMPETENCIES, 2)).await;
    manager.api.delete(&out).await.ok(204);
    assert_eq!(sees(&manager, &live).await, "open 2");
}

#[tokio::test]
async fn early_reveal_with_a_reason_skips_a_removed_interviewer() {
    let org = shared().await;
    let (ann, ben, _, live) = cast(org).await;
    ann.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);
    submit(&ann, &live, card(&COMPETENCIES, 4)).await;
    ann.api.delete(&fixtures::path(&live, &format!("/members/{}", ben.id))).await.ok(204);
    let why = json!({"reason": "Ben is ill"});
    org.admin.api.post(&fixtures::path(&live, "/scorecards/open"), why).await.ok(200);
    assert_eq!(sees(&org.admin, &live).await, "open 1");
}

#[tokio::test]
async fn unassessed_competency_blocks_a_decision() {
    let org = shared().await;
    let (ann, ben, _, live) = cast(org).await;
    let manager = org.person("manager").await;
    let path = fixtures::path(&live, "/decision");
    let advance = json!({"outcome": "advance", "reason": "Calm and exact"});
    manager.api.post(&path, advance.clone()).await.refused(409, "conflict.state");
    let half = json!({"recommendation": "yes", "ratings": [
        {"competency": "craft", "rating": 4, "evidence": "“I cut it twice”"},
        {"competency": "care", "not_assessed": true}]});
    for person in [&ann, &ben] {
        submit(person, &live, half.clone()).await;
    }
    let cards = manager.api.get(&fixtures::path(&live, "/scorecards")).await.ok(200);
    assert_eq!(cards["unassessed"], json!(["care"]));
    let before = manager.api.get(&path).await.ok(200);
    assert_eq!((&before["may_decide"], &before["items"]), (&json!(false), &json!([])));
    assert!(text(&before["why"]).contains("CARE"), "{before}");
    let refused = manager.api.post(&path, advance.clone()).await.refused(409, "conflict.state");
    assert!(text(&refused["detail"]).contains("CARE"), "{refused}");
    let mut overridden = advance;
    overridden["anyway"] = json!("The next round asks for it");
    ann.api.post(&path, overridden.clone()).await.refused(403, "access.denied");
    manager.api.post(&path, overridden.clone()).await.ok(200);
    overridden["outcome"] = json!("hold");
    let decided = items(&org.admin.api.post(&path, overridden.clone()).await.ok(200));
    let line = |one: &Value| json!([one["outcome"], one["by"], one["anyway"]]);
    let (lines, why) = (decided.iter().map(line).collect::<Value>(), &overridden["anyway"]);
    assert_eq!(lines, json!([["advance", manager.id, why], ["hold", org.admin.id, why]]));
}

#[tokio::test]
async fn one_scorecard_that_assesses_everything_is_enough_to_decide() {
    let org = shared().await;
    let (ann, ben, _, live) = cast(org).await;
    let (manager, path) = (org.person("manager").await, fixtures::path(&live, "/decision"));
    let advance = json!({"outcome": "advance", "reason": "Calm and exact"});
    let draft = card(&COMPETENCIES, 2);
    ben.api.put(&fixtures::path(&live, "/scorecards/me"), draft).await.ok(200);
    let refused = manager.api.post(&path, advance.clone()).await.refused(409, "conflict.state");
    let detail = text(&refused["detail"]);
    assert!(detail.contains("`anyway`") && !detail.contains("CARE"), "closed is closed: {detail}");
    submit(&ann, &live, card(&COMPETENCIES, 4)).await;
    assert_eq!(sees(&manager, &live).await, "closed 0");
    assert_eq!(manager.api.get(&path).await.ok(200)["may_decide"], true);
    let decided = manager.api.post(&path, advance).await.ok(200);
    assert_eq!(items(&decided).len(), 1);
}

#[tokio::test]
async fn repeated_scorecard_request_with_a_key_is_applied_once() {
    let org = shared().await;
    let (ann, _, _, live) = cast(org).await;
    let manager = org.person("manager").await;
    let amend = json!({"reason": "The log", "summary": "Less calm"});
    let decide = json!({"outcome": "offer", "reason": "Calm", "anyway": "Ben is ill"});
    let send = async |person: &Person, method: &Method, rest: &str, body: &Value| {
        let call = person.api.call(method.clone(), &fixtures::path(&live, rest));
        call.key(&rest.replace('/', "-")).json(body).send().await
    };
    for (person, method, rest, body, status) in [
        (&ann, Method::PUT, "/scorecards/me", card(&COMPETENCIES, 4), 200),
        (&ann, Method::POST, "/scorecards/me/submit", json!({}), 200),
        (&ann, Method::POST, "/scorecards/me/amendments", amend.clone(), 200),
        (&manager, Method::POST, "/scorecards/open", json!({"reason": "Tonight"}), 200),
        (&manager, Method::POST, "/decision", decide, 200),
    ] {
        let first = send(person, &method, rest, &body).await.ok(status);
        let again = send(person, &method, rest, &body).await;
        assert_eq!((again.is_replayed(), again.ok(status)), (true, first), "{rest}");
    }
    let mut other = amend;
    other["summary"] = json!("Calm after all");
    let reply = send(&ann, &Method::POST, "/scorecards/me/amendments", &other).await;
    reply.refused(422, "idempotency.mismatch");
}

#[tokio::test]
async fn acknowledged_scorecard_writes_survive_a_crash() {
    let mut org = Org::start().await;
    let guest = org.person("candidate").await;
    let kit = publish(&org.admin.api, kit(&COMPETENCIES)).await;
    let live = panel(&kit, &[&org.admin], &guest).await;
    let path = fixtures::path(&live, "/scorecards/me");
    let draft = org.admin.api.put(&path, card(&COMPETENCIES, 3)).await.ok(200);
    org.crash();
    assert_eq!(org.admin.api.get(&path).await.ok(200), draft);
    let submitted = org.admin.api.post(&format!("{path}/submit"), json!({})).await.ok(200);
    org.crash();
    assert_eq!(org.admin.api.get(&path).await.ok(200), submitted);
}

#[tokio::test]
async fn new_kit_version_applies_only_to_later_interviews() {
    let org = shared().await;
    let (ann, guest) = (org.person("interviewer").await, org.person("candidate").await);
    let mut whole = kit(&COMPETENCIES);
    let id = publish(&ann.api, whole.clone()).await;
    let before = panel(&id, &[&ann], &guest).await;
    whole["competencies"][1]["id"] = json!("luck");
    whole["questions"][1]["competency"] = json!("luck");
    ann.api.put(&format!("/api/v1/kits/{id}"), whole).await.ok(200);
    let after = panel(&id, &[&ann], &guest).await;
    for (live, version, asked, other) in [(&before, 1, "care", "luck"), (&after, 2, "luck", "care")]
    {
        let room_kit = ann.api.get(&fixtures::path(live, "/kit")).await.ok(200);
        assert_eq!(room_kit["kit"]["version"], version);
        assert_eq!(room_kit["kit"]["competencies"][1]["id"], asked);
        let path = fixtures::path(live, "/scorecards/me");
        let wrong = ann.api.put(&path, card(&["craft", other], 3)).await;
        assert_eq!(wrong.wrong_fields("input.invalid"), ["ratings[1].competency"]);
        submit(&ann, live, card(&["craft", asked], 3)).await;
    }
}

#[tokio::test]
async fn analyses_appear_after_submitting_a_scorecard_and_contain_no_score() {
    let (ann, ben, guest, live) = cast(shared().await).await;
    ann.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);
    let question = json!({"text": "When was craft needed?"});
    let asked = ann.api.post(&fixtures::path(&live, "/questions"), question).await.ok(201);
    let answer = json!({"question_id": asked["question_id"], "text": fixtures::ANSWER});
    guest.api.post(&fixtures::path(&live, "/answers"), answer).await.ok(201);
    ann.api.post(&fixtures::path(&live, "/finish"), json!({})).await.ok(200);
    until("the report", async || {
        let seen = ann.api.get(&fixtures::path(&live, "")).await.ok(200);
        (seen["report_ready"] == true).then_some(())
    })
    .await;
    let closed = async |person: &Person| {
        for rest in ["/analyses", "/report", "/export?format=csv"] {
            let reply = person.api.get(&fixtures::path(&live, rest)).await;
            reply.refused(403, "access.denied");
        }
    };
    closed(&ann).await;
    submit(&ann, &live, card(&COMPETENCIES, 4)).await;
    closed(&ben).await;
    closed(&guest).await;
    let analyses = ann.api.get(&fixtures::path(&live, "/analyses")).await.ok(200);
    let one = &analyses["items"][0];
    assert_eq!((&one["text"], &one["competency"]), (&json!(fixtures::ANSWER), &json!("craft")));
    assert!(one["signals"]["structure"].is_object(), "{analyses}");
    for aggregate in ["score", "drivers", "baseline", "points"] {
        assert!(
            !analyses.to_string().contains(&format!("\"{aggregate}\"")),
            "{aggregate} in {analyses}"
        );
    }
    let report = ann.api.get(&fixtures::path(&live, "/report")).await.ok(200);
    let answered = &report["answers"][0];
    assert_eq!(answered["answer"]["text"], fixtures::ANSWER);
    assert_eq!((&report["score"], &answered["analysis"]["score"]), (&Value::Null, &Value::Null));
}
