//! Scorecards stay blind when roles or the panel change.

use serde_json::json;

use super::{COMPETENCIES, add_member, card, kit, panel, publish, submit};
use crate::fixtures;
use crate::org::{Org, Person, shared};

async fn set_role(org: &Org, person: &Person, role: &str) {
    let path = format!("/api/v1/people/{}", person.id);
    org.admin.api.patch(&path, json!({"role": role})).await.ok(200);
}

#[tokio::test]
async fn a_manager_who_could_read_the_cards_cannot_rate_after_a_change_of_role_or_part() {
    let org = shared().await;
    let lead = org.person("manager").await;
    let kit = publish(&lead.api, kit(&COMPETENCIES)).await;
    for change in ["demoted", "candidate first", "demoted before any card"] {
        let live = panel(&kit, &[&lead], &org.person("candidate").await).await;
        let (reader, could_read) =
            (org.person("manager").await, change != "demoted before any card");
        if !could_read {
            set_role(org, &reader, "interviewer").await;
        }
        submit(&lead, &live, card(&COMPETENCIES, 4)).await;
        let cards = reader.api.get(&fixtures::path(&live, "/scorecards")).await;
        assert_eq!(cards.text().contains("As seen"), could_read);
        match change {
            "candidate first" => add_member(&lead, &live, &reader, "candidate").await,
            _ => set_role(org, &reader, "interviewer").await,
        }
        add_member(&lead, &live, &reader, "interviewer").await;
        let own = fixtures::path(&live, "/scorecards/me");
        let rated = reader.api.put(&own, card(&COMPETENCIES, 4)).await;
        assert_eq!(rated.status, if could_read { 403 } else { 200 }, "{change}");
    }
}

#[tokio::test]
async fn promotion_or_leaving_the_panel_reveals_no_scorecard_before_submitting() {
    let org = shared().await;
    let (lead, slow) = (org.person("interviewer").await, org.person("interviewer").await);
    let kit = publish(&lead.api, kit(&COMPETENCIES)).await;
    let live = panel(&kit, &[&lead, &slow], &org.person("candidate").await).await;
    lead.api.post(&fixtures::path(&live, "/start"), json!({})).await.ok(200);
    submit(&lead, &live, card(&COMPETENCIES, 4)).await;
    let is_open =
        async || slow.api.get(&fixtures::path(&live, "/scorecards")).await.ok(200)["open"] == true;
    set_role(org, &slow, "admin").await;
    assert!(!is_open().await);
    add_member(&lead, &live, &slow, "observer").await;
    assert!(!is_open().await);
    slow.api.delete(&fixtures::path(&live, &format!("/members/{}", slow.id))).await.ok(204);
    assert!(!is_open().await);
    add_member(&lead, &live, &slow, "interviewer").await;
    submit(&slow, &live, card(&COMPETENCIES, 2)).await;
    assert!(is_open().await);
}
