//! A member of staff who applies for a position sees nothing of it but their own interview.

use hyper::Method;
use serde_json::json;

use super::leaks::PathIds;
use super::{COMPETENCIES, at, card, in_days, kit, position, publish, schedule, submit};
use crate::api::text;
use crate::fixtures;
use crate::http::routes::{NOWHERE, routes};
use crate::org::{Org, shared};
use crate::socket::Socket;

#[tokio::test]
async fn no_route_shows_or_changes_a_rivals_interview() {
    let org = Org::start().await;
    let (manager, host) = (org.person("manager").await, org.person("interviewer").await);
    let (rival, panellist) = (org.person("candidate").await, org.person("interviewer").await);
    let kit = publish(&host.api, kit(&COMPETENCIES)).await;
    let opening = position(&manager, Some(&kit), &[&host, &panellist]).await;
    let live = schedule(&manager, &opening, &rival).await;
    for interviewer in [&host, &panellist] {
        submit(interviewer, &live, card(&COMPETENCIES, 4)).await;
    }
    let all = routes(&org.node.api().get("/api/openapi.json").await.ok(200));
    let (id, position_id) = (fixtures::id(&live), text(&opening["id"]));

    for applicant in [org.person("manager").await, org.person("admin").await, panellist] {
        let feed = applicant.api.post("/api/v1/me/calendar", json!({})).await.ok(201);
        let ids = PathIds {
            interview: id.clone(),
            position: position_id.clone(),
            kit: kit.clone(),
            person: rival.id.clone(),
            calendar: text(&feed["url"]).rsplit('/').next().unwrap().to_owned(),
        };
        let leaks = async || -> Vec<String> {
            let read = ids.read_all(&all, &applicant.api).await.into_iter();
            // The audit log has ids only, and its hash chain cannot skip rows.
            let read =
                read.filter(|(route, _)| !route.contains("/audit") && !route.contains("me/ex"));
            let reveals = |response_body: &str| {
                [&id, &position_id, "Asseen"].iter().any(|s| response_body.contains(s))
            };
            read.filter(|(_, response_body)| reveals(response_body))
                .map(|(route, _)| route)
                .collect()
        };
        assert!(leaks().await.len() > 3, "the walk finds what is open");
        let list = json!({"candidates": [{"email": applicant.email}]});
        manager.api.post(&at(&opening, "/candidates"), list).await.ok(200);
        assert_eq!(leaks().await, [""; 0]);

        let below = all.iter().filter(|route| route.path.starts_with("/api/v1/interviews/{id}"));
        for route in below.filter(|route| route.method != Method::GET) {
            let path = route.filled_with(|name| if name == "{id}" { &id } else { NOWHERE });
            let reply = applicant.api.call(route.method.clone(), &path).json(&json!({})).send();
            reply.await.refused(404, "not_found");
        }
        let encoded = format!("/api/v1/interviews/%30{}/scorecards", &id[1..]);
        applicant.api.get(&encoded).await.refused(404, "not_found");
        let rated = applicant.api.get("/api/v1/reliability").await;
        assert!(rated.status == 403 || rated.ok(200)["n_ratings"] == 0);
    }
}

#[tokio::test]
async fn an_applicant_keeps_their_own_interview_and_joins_no_panel() {
    let org = shared().await;
    let (manager, host) = (org.person("manager").await, org.person("interviewer").await);
    let (rival, applicant) = (org.person("candidate").await, org.person("manager").await);
    let opening = position(&manager, None, &[&host]).await;
    let rivals = schedule(&manager, &opening, &rival).await;
    let observer = json!({"person_id": applicant.id, "part": "observer"});
    host.api.post(&fixtures::path(&rivals, "/members"), observer).await.ok(201);
    let mut socket = Socket::join(&applicant.api, &rivals, None).await;

    let own = schedule(&manager, &opening, &applicant).await;
    assert_eq!(socket.wait("bye").await["code"], "removed");
    applicant.api.get(&fixtures::path(&own, "/guide")).await.ok(200);
    let panel = json!({"person_id": applicant.id, "part": "interviewer"});
    host.api.post(&fixtures::path(&rivals, "/members"), panel).await.refused(403, "access.denied");
    let body = json!({
        "candidate": rival.id, "round": "first", "starts_at": in_days(3), "time_zone": "Etc/UTC",
        "interviewers": [applicant.id],
    });
    let refused = manager.api.post(&at(&opening, "/interviews"), body).await;
    assert_eq!(refused.wrong_fields("input.invalid"), ["interviewers"]);

    // Being withdrawn after an interview does not open the position.
    manager.api.delete(&at(&opening, &format!("/candidates/{}", applicant.id))).await.ok(204);
    applicant.api.get(&at(&opening, "")).await.refused(404, "not_found");
    applicant.api.get(&fixtures::path(&rivals, "")).await.refused(404, "not_found");
}
