//! Neither standing in for an owner nor a copy of a link lets a manager decide.

use serde_json::{Value, json};

use super::{Opening, day};
use crate::hiring::access::{hold_interview, interview, set_status};
use crate::hiring::{add_member, appoint};
use crate::org::{Org, Person, shared};

async fn limit_decisions(opening: &Opening, deciders: &[&Person]) {
    let ids: Vec<_> = deciders.iter().map(|one| &one.id).collect();
    let rounds = &opening.position["rounds"];
    let body = json!({"title": "Baker", "rounds": rounds, "deciders": ids, "deciders_only": true});
    opening.manager.api.put(&opening.path(""), body).await.ok(200);
}

#[tokio::test]
async fn a_manager_who_stands_in_gets_the_tasks_but_not_the_decisions() {
    let org = Org::start().await;
    let (opening, other) = (Opening::new(&org, 0).await, org.person("manager").await);
    limit_decisions(&opening, &[&opening.manager]).await;
    let candidate = opening.add_candidates(1).await.remove(0);
    // Candidates lose access to their position.
    let rows = Value::from_iter([&opening.manager, &org.admin].map(|p| json!({"email": p.email})));
    other.api.post(&opening.path("/candidates"), json!({"candidates": rows})).await.ok(200);
    let owner = opening.path("/owner");
    assert_eq!(other.api.get(&owner).await.ok(200)["responsible"]["id"], other.id);

    let hire = set_status(&other.api, &opening.position, &candidate, Some("hired")).await;
    hire.refused(403, "access.denied");
    other.api.put(&owner, json!({"owner": other.id})).await.refused(403, "access.denied");
    other.api.post(&opening.path("/close"), json!({})).await.ok(200);
    assert!(other.api.get("/api/v1/me/today").await.text().contains("closed_at"));
}

#[tokio::test]
async fn a_copy_that_stays_open_for_a_blind_sender_withdraws_over_no_rejection() {
    let org = shared().await;
    let (opening, other) = (Opening::new(org, 1).await, org.person("manager").await);
    let (blind, lead) = (&opening.manager, &opening.panel[0]);
    limit_decisions(&opening, &[blind, &org.admin]).await;
    let candidate = opening.add_candidates(1).await.remove(0);
    let live = interview(&appoint(blind, &opening.position, &candidate).await);
    add_member(lead, &live, blind, "interviewer").await;
    hold_interview(lead, &live).await;
    let link = opening.send(&candidate, json!({"round": "second"})).await;
    let again = json!({"candidate": candidate, "round": "second", "from": day(7), "until": day(7)});
    other.api.post(&opening.path("/booking-links"), again).await.ok(201);
    set_status(&org.admin.api, &opening.position, &candidate, Some("rejected")).await.ok(200);
    link.post("/withdraw", json!({})).await.refused(403, "access.denied");
}
