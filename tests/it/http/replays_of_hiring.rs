//! Idempotency test cases for the hiring POST routes.

use serde_json::{Value, json};

use super::replays::Case;
use crate::api::text;
use crate::fixtures;
use crate::hiring::{COMPETENCIES, kit, panel, publish, spoken};
use crate::org::{Org, fresh_email};

/// The case for a hiring route, with its own people, or `None` for any other route.
pub(super) async fn case(org: &Org, path: &str) -> Option<Case> {
    if let Some(rest) = path.strip_prefix("/api/v1/positions") {
        return position_case(org, rest).await;
    }
    if path == "/api/v1/me/calendar" {
        let someone = org.person("interviewer").await.api;
        return Some(Case::new(&someone, path, json!({})).watch(path));
    }
    if path == "/api/v1/interviews/{id}/members/{person}/link" {
        let owner = org.person("interviewer").await.api;
        let live = owner.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
        let guest = json!({"email": fresh_email("guest"), "part": "candidate"});
        let guest = owner.post(&fixtures::path(&live, "/members"), guest).await.ok(201);
        let path = fixtures::path(&live, &format!("/members/{}/link", text(&guest["person_id"])));
        return Some(Case::new(&owner, &path, json!({})));
    }
    if path == "/api/v1/interviews/{id}/observe" {
        let (owner, manager) = (org.person("interviewer").await, org.person("manager").await);
        let live = owner.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
        let case = Case::new(&manager.api, &fixtures::path(&live, "/observe"), json!({}));
        return Some(case.watch(&fixtures::path(&live, "")));
    }
    match path.strip_prefix("/api/v1/interviews/{id}")? {
        rest @ ("/outline/corrections" | "/scorecards/me/quotes") => {
            Some(transcript_case(org, rest).await)
        }
        rest => scorecard_case(org, rest).await,
    }
}

async fn transcript_case(org: &Org, rest: &str) -> Case {
    let (owner, candidate) = (org.person("interviewer").await, org.person("candidate").await);
    let live = panel(&publish(&owner.api, kit(&COMPETENCIES)).await, &[&owner], &candidate).await;
    owner.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);
    let seq = spoken::import_transcript(&owner, &live, &candidate).await;
    let [body, other] = if rest == "/outline/corrections" {
        ["split", "change"].map(|action| json!({"action": action, "seq": seq}))
    } else {
        COMPETENCIES.map(|competency| spoken::quote_body(competency, seq))
    };
    let path = fixtures::path(&live, rest);
    Case::new(&owner.api, &path, body).other(other).watch(path.rsplit_once('/').unwrap().0)
}

async fn position_case(org: &Org, rest: &str) -> Option<Case> {
    let (manager, host) = (org.person("manager").await.api, org.person("interviewer").await);
    let path = "/api/v1/positions";
    let body = |title| json!({"title": title});
    if rest.is_empty() {
        return Some(Case::new(&manager, path, body("Porter")).other(body("Baker")).watch(path));
    }
    let created = manager.post(path, body("Porter")).await.ok(201);
    let position = format!("{path}/{}", text(&created["id"]));
    let at = format!("{position}{}", rest.strip_prefix("/{id}")?);
    let case = |body| Case::new(&manager, &at, body).watch(&position);
    Some(match rest {
        "/{id}/close" => case(json!({})),
        "/{id}/copy" => Case::new(&manager, &at, body("Cook")).other(body("Baker")).watch(path),
        "/{id}/closing" | "/{id}/pipeline/move" | "/{id}/pipeline/skip" => {
            let noor = org.person("candidate").await;
            let list = json!({"candidates": [{"email": noor.email}]});
            manager.post(&format!("{position}/candidates"), list).await.ok(200);
            let body = match rest {
                "/{id}/closing" => json!({"people": [noor.id], "message": null}),
                _ => json!({"people": [noor.id], "round": "interview"}),
            };
            case(body).watch(&format!("/api/v1/candidates/{}", noor.id))
        }
        "/{id}/pipeline/offer" => {
            let noor = org.person("candidate").await;
            let list = json!({"candidates": [{"email": noor.email}]});
            manager.post(&format!("{position}/candidates"), list).await.ok(200);
            let skip = json!({"people": [noor.id], "round": "interview"});
            manager.post(&format!("{position}/pipeline/skip"), skip).await.ok(200);
            case(json!({"person_id": noor.id})).watch(&format!("/api/v1/candidates/{}", noor.id))
        }
        "/{id}/reopen" => {
            manager.post(&format!("{position}/close"), json!({})).await.ok(200);
            case(json!({}))
        }
        "/{id}/candidates" => {
            let body = || json!({"csv": format!("Noor, {}\nnobody", fresh_email("noor"))});
            case(body()).other(body())
        }
        "/{id}/interviews" => {
            let csv = json!({"csv": format!("Noor, {}", fresh_email("noor"))});
            manager.post(&format!("{position}/candidates"), csv).await.ok(200);
            let known = manager.get(&position).await.ok(200);
            let body = |hour| {
                json!({
                    "candidate": known["people"][0]["person_id"], "round": "interview",
                    "starts_at": format!("2027-01-14T{hour}:00:00Z"), "time_zone": "Etc/UTC",
                    "interviewers": [host.id],
                })
            };
            case(body("10")).other(body("11"))
        }
        _ => return None,
    })
}

async fn scorecard_case(org: &Org, rest: &str) -> Option<Case> {
    const OURS: [&str; 6] = [
        "/scorecards/me/submit",
        "/scorecards/me/decline",
        "/scorecards/me/amendments",
        "/scorecards/open",
        "/decision",
        "/contests",
    ];
    if !OURS.contains(&rest) {
        return None;
    }
    let (owner, manager) = (org.person("interviewer").await.api, org.person("manager").await.api);
    let candidate = org.person("candidate").await;
    let body = json!({"kind": "live", "questions": ["Why?"]});
    let live = owner.post("/api/v1/interviews", body).await.ok(201);
    let member = json!({"person_id": candidate.id, "part": "candidate"});
    owner.post(&fixtures::path(&live, "/members"), member).await.ok(201);
    let path = fixtures::path(&live, rest);
    let (card, cards) =
        (fixtures::path(&live, "/scorecards/me"), fixtures::path(&live, "/scorecards"));
    owner.put(&card, json!({"recommendation": "yes"})).await.ok(200);
    let reason = |why| json!({"reason": why});
    if rest == "/scorecards/me/amendments" {
        owner.post(&fixtures::path(&live, "/scorecards/me/submit"), json!({})).await.ok(200);
    }
    Some(match rest {
        "/scorecards/me/submit" => Case::new(&owner, &path, json!({})).watch(&card),
        "/scorecards/me/decline" => {
            Case::new(&owner, &path, reason("I know them")).other(reason("Late")).watch(&card)
        }
        "/scorecards/me/amendments" => {
            let body = |summary| json!({"reason": "Heard again", "summary": summary});
            Case::new(&owner, &path, body("A")).other(body("B")).watch(&card)
        }
        "/scorecards/open" => {
            Case::new(&manager, &path, reason("Urgent")).other(reason("Late")).watch(&cards)
        }
        "/decision" => {
            let body = |outcome| json!({"outcome": outcome, "reason": "R", "anyway": "A"});
            Case::new(&manager, &path, body("hold")).other(body("offer")).watch(&path)
        }
        _ => contested(&owner, &candidate.api, &live, &path).await,
    })
}

async fn contested(
    owner: &crate::api::Api,
    candidate: &crate::api::Api,
    live: &Value,
    path: &str,
) -> Case {
    owner.post(&fixtures::path(live, "/start"), json!({})).await.ok(200);
    let asked =
        owner.post(&fixtures::path(live, "/questions"), json!({"text": "Why?"})).await.ok(201);
    let answer = json!({"question_id": asked["question_id"], "text": "I led forty people."});
    let answered = candidate.post(&fixtures::path(live, "/answers"), answer).await.ok(201);
    let body = |text| json!({"seq": answered["seq"], "passage": "forty", "text": text});
    Case::new(candidate, path, body("Fourteen"))
        .other(body("Four"))
        .watch(&fixtures::path(live, "/kept"))
}
