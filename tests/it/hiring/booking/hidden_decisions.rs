//! A booking link tells its sender nothing about a decision that is hidden from them.

use serde_json::json;

use super::{Link, Opening, day};
use crate::hiring::access::{decide, hold_interview, interview, rate, set_status, with_mail};
use crate::hiring::candidate_page::enter;
use crate::hiring::mail::booking_token;
use crate::hiring::{add_member, appoint};

#[tokio::test]
async fn a_copy_works_until_its_sender_may_see_the_rejection() {
    let (org, smtp) = with_mail().await;
    let opening = Opening::new(&org, 1).await;
    let (rater, chief) = (&opening.manager, &org.admin.api);
    let mut cases = Vec::new();
    for name in ["kept", "rejected", "declined"] {
        let email = format!("{name}@example.org");
        let candidate = enter(rater, &opening.position, name, &email).await;
        let live = interview(&appoint(rater, &opening.position, &candidate).await);
        add_member(&opening.panel[0], &live, rater, "interviewer").await;
        hold_interview(&opening.panel[0], &live).await;
        cases.push((opening.send(&candidate, json!({"round": "second"})).await, live));
    }
    let [(kept, _), (rejected, _), (declined, decided)] = &cases[..] else { unreachable!() };
    let token = booking_token(&smtp, "rejected@example.org", "Choose a time").await;
    let own = Link { api: org.node.api(), candidate: rejected.candidate.clone(), token };
    // A colleague sends it again, and the rater still has their copy.
    let again =
        json!({"candidate": own.candidate, "round": "second", "from": day(7), "until": day(7)});
    chief.post(&opening.path("/booking-links"), again).await.ok(201);
    let before = [rejected.page().await, declined.page().await];
    set_status(chief, &opening.position, &own.candidate, Some("rejected")).await.ok(200);
    decide(chief, decided, "decline").await.ok(200);
    assert_eq!(own.page().await["ended_reason"], "stopped");
    own.book("09:00").await.refused(409, "conflict.state");

    let open = kept.page().await;
    assert_eq!([rejected.page().await, declined.page().await], before);
    let later = opening.send(&own.candidate, json!({})).await;
    assert_eq!(later.page().await["slots"], open["slots"]);
    later.book("09:00").await.ok(201);
    for ((link, live), state) in cases.iter().zip(["open", "ended", "ended"]) {
        rate(rater, live).await;
        assert_eq!(link.page().await["state"], state);
    }
}
