//! Erasing a member of staff keeps the hiring record, and a legal hold keeps all of it.

use serde_json::{Value, json};

use super::{COMPETENCIES, card, kit, panel, publish, submit};
use crate::api::{Reply, items, text};
use crate::deadline::until;
use crate::fixtures;
use crate::org::{Org, Person};
use crate::privacy::files_with;

/// An interview that two people rated and a manager decided.
struct Decided {
    raters: [Person; 2],
    decider: Person,
    candidate: Person,
    live: Value,
}

async fn decided(org: &Org) -> Decided {
    let raters = [org.person("interviewer").await, org.person("interviewer").await];
    let (decider, candidate) = (org.person("manager").await, org.person("candidate").await);
    let kit = publish(&raters[0].api, kit(&COMPETENCIES)).await;
    let live = panel(&kit, &[&raters[0], &raters[1]], &candidate).await;
    for (rater, rating) in raters.iter().zip([2, 5]) {
        let mut card = card(&COMPETENCIES, rating);
        card["summary"] = json!(format!("Solid. Ask {}", rater.email));
        card["private_note"] = json!("Quxolprivate");
        submit(rater, &live, card).await;
    }
    let decision = json!({"outcome": "decline", "reason": "Too little baking"});
    decider.api.post(&fixtures::path(&live, "/decision"), decision).await.ok(200);
    Decided { raters, decider, candidate, live }
}

async fn erase(org: &Org, person: &Person) -> Reply {
    org.admin.api.delete(&format!("/api/v1/people/{}", person.id)).await
}

#[tokio::test]
async fn submitted_ratings_and_decisions_stay_without_their_authors() {
    let org = Org::start().await;
    let Decided { raters, decider, live, .. } = decided(&org).await;
    let admin = &org.admin.api;
    let before = admin.get("/api/v1/reliability").await.ok(200);
    for person in raters.iter().chain([&decider]) {
        erase(&org, person).await.ok(204);
    }
    let cards = items(&admin.get(&fixtures::path(&live, "/scorecards")).await.ok(200));
    let seen =
        |card: &Value| json!([card["display_name"], card["ratings"][0]["rating"], card["summary"]]);
    let expected = |rating| json!(["Erased person", rating, "Solid. Ask [erased]"]);
    assert_eq!(cards.iter().map(seen).collect::<Vec<_>>(), [expected(2), expected(5)]);
    assert!(cards.iter().all(|card| raters.iter().all(|rater| card["person_id"] != rater.id)));
    let decision = &items(&admin.get(&fixtures::path(&live, "/decision")).await.ok(200))[0];
    assert_eq!(decision["reason"], "Too little baking");
    assert_ne!(decision["by"], decider.id);
    assert_eq!(admin.get("/api/v1/reliability").await.ok(200), before);
    assert_eq!(items(&admin.get("/api/v1/people").await.ok(200)).len(), 2, "no placeholder");

    let gone = [raters[0].email.clone(), decider.email.clone(), "Quxolprivate".to_owned()];
    until("the authors to be in no file", async || {
        files_with(&org.node.data_dir(), &gone).is_empty().then_some(())
    })
    .await;
}

#[tokio::test]
async fn a_hold_blocks_every_erasure_that_would_change_its_subjects_record() {
    let org = Org::start().await;
    let Decided { raters: [lead, removed], decider, candidate, live } = decided(&org).await;
    lead.api.delete(&fixtures::path(&live, &format!("/members/{}", removed.id))).await.ok(204);
    for (subject, blocked) in [
        (json!({"person_id": candidate.id}), vec![&lead, &removed, &decider]),
        (json!({"interview_id": live["id"]}), vec![&removed, &decider]),
        (json!({"person_id": removed.id}), vec![&candidate]),
    ] {
        let mut hold = subject;
        hold["reason"] = json!("Case 7");
        let hold = org.admin.api.post("/api/v1/admin/holds", hold).await.ok(201);
        for person in blocked {
            assert!(
                text(&erase(&org, person).await.refused(409, "conflict.state")["detail"])
                    .contains("legal hold")
            );
        }
        erase(&org, &org.person("interviewer").await).await.ok(204);
        org.admin.api.delete(&format!("/api/v1/admin/holds/{}", text(&hold["id"]))).await.ok(204);
    }
    assert_eq!(lead.api.get(&fixtures::path(&live, "")).await.ok(200)["state"], "lobby");
    erase(&org, &removed).await.ok(204);
}

#[tokio::test]
async fn a_decision_stays_visible_when_the_only_interviewer_is_erased_before_rating() {
    let org = Org::start().await;
    let (host, decider) = (org.person("interviewer").await, org.person("manager").await);
    let kit = publish(&host.api, kit(&COMPETENCIES)).await;
    let live = panel(&kit, &[&host], &org.person("candidate").await).await;
    let decision = json!({"outcome": "hold", "reason": "Budget", "anyway": "Urgent"});
    decider.api.post(&fixtures::path(&live, "/decision"), decision).await.ok(200);
    erase(&org, &host).await.ok(204);
    let seen = org.admin.api.get(&fixtures::path(&live, "/decision")).await.ok(200);
    assert_eq!(seen["items"][0]["outcome"], "hold");
}
