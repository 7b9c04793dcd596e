//! The agenda: its period, its pages and who sees which interview.

use serde_json::json;

use super::{add, set_status};
use crate::api::{items, text};
use crate::hiring::{at, in_days, position};
use crate::org::{Person, shared};

#[tokio::test]
async fn the_agenda_lists_the_interviews_of_a_period_that_the_caller_may_see() {
    let org = shared().await;
    let (max, other) = (org.person("manager").await, org.person("manager").await);
    let (ann, idle) = (org.person("interviewer").await, org.person("interviewer").await);
    let job = position(&max, None, &[&ann]).await;
    let people = add(&max, &job, ["Ada", "Ben", "Cem", "Dev"]).await;
    let times = [213, 211, 212, 214].map(in_days);
    for (person, time) in people.iter().zip(&times) {
        let body = json!({"candidate": person, "round": "first", "starts_at": time,
            "time_zone": "Asia/Tokyo"});
        max.api.post(&at(&job, "/interviews"), body).await.ok(201);
    }
    set_status(&max, &job, &[&people[2]], json!("withdrawn")).await;
    let path = format!("/api/v1/agenda?from={}&until={}", times[1], times[3]);
    let names = async |viewer: &Person, query: &str| {
        let page = viewer.api.get(&format!("{path}&{query}")).await.ok(200);
        let names = items(&page).into_iter().map(|one| text(&one["candidates"][0]["display_name"]));
        names.chain(page["next"].as_str().map(str::to_owned)).collect::<Vec<_>>().join(" ")
    };
    for (viewer, query, expected) in [
        (&ann, "", "Ben Ada"),
        (&ann, "limit=1", "Ben 1"),
        (&ann, "limit=1&cursor=1", "Ada"),
        (&idle, "scope=all", ""),
        (&max, "", ""),
        (&other, "scope=all", "Ben Ada"),
    ] {
        assert_eq!(names(viewer, query).await, expected, "{query}");
    }
    let restricted = json!({"title": "Baker", "rounds": job["rounds"], "restricted": true});
    max.api.put(&at(&job, ""), restricted).await.ok(200);
    assert_eq!(names(&other, "scope=all&limit=1").await, "");
    assert_eq!(names(&max, "scope=all").await, "Ben Ada");
    let too_long = max.api.get(&format!("/api/v1/agenda?until={}", times[0])).await;
    assert_eq!(too_long.wrong_fields("input.invalid"), ["until"]);
}
