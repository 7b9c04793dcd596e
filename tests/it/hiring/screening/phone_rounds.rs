//! A phone interview begins at its appointment, although nobody starts its room.

use serde_json::json;

use super::Team;
use crate::fixtures::path;
use crate::hiring::access::{interview, rate, set_status};
use crate::hiring::candidate_page::page;
use crate::hiring::{at, in_days};

#[tokio::test]
async fn a_rejection_after_a_call_cancels_nothing_and_its_reason_waits_for_the_scorecard() {
    let team = Team::new().await;
    let api = &team.owner.api;
    let mut plan = json!({"title": "Night baker", "rounds": team.job["rounds"]});
    plan["rounds"][0]["format"] = json!("phone");
    api.put(&at(&team.job, ""), plan).await.ok(200);

    for (name, days, status, is_hidden, state) in [
        ("Cleo", 0, "rejected", true, "scheduled"),
        ("Dev", 2, "rejected", false, "cancelled"),
        ("Eli", 0, "withdrawn", true, "scheduled"),
        ("Fay", 0, "no_show", false, "cancelled"),
    ] {
        let person = team.add(name).await;
        let call = json!({"candidate": person, "round": "first",
            "starts_at": in_days(days), "time_zone": "Etc/UTC"});
        let call = interview(&api.post(&at(&team.job, "/interviews"), call).await.ok(201));
        let rows = api.get(&at(&team.job, &format!("/pipeline?q={name}"))).await.ok(200);
        let row = &rows["items"][0];
        assert_eq!(row["begun_when_due"], json!([row["interviews"][0]["interview_id"]]));

        let body = json!({"people": [person], "status": status, "reason": "Zwyx"});
        api.put(&at(&team.job, "/pipeline/status"), body).await.ok(200);
        assert_eq!(api.get(&path(&call, "")).await.ok(200)["state"], state, "{name}");

        let sees = async || {
            let list = at(&team.job, &format!("/pipeline?stage={status}&q={name}"));
            let list = team.colleague.api.get(&list).await.ok(200);
            let profile = team.colleague.api.get(&page(&person, "")).await.ok(200);
            [list["items"] != json!([]), profile.to_string().contains("Zwyx")]
        };
        assert_eq!(sees().await, [true, !is_hidden], "{name}");
        if is_hidden {
            rate(&team.colleague, &call).await;
            assert_eq!(sees().await, [true; 2]);
        }
    }
}

#[tokio::test]
async fn a_call_that_its_screener_never_rated_does_not_count_for_a_new_application() {
    let team = Team::new().await;
    let api = &team.owner.api;
    let mut plan = json!({"title": "Night baker", "rounds": team.job["rounds"]});
    plan["rounds"][0]["format"] = json!("phone");
    api.put(&at(&team.job, ""), plan).await.ok(200);
    team.publish(json!([])).await.ok(200);

    let cleo = team.add("Cleo").await;
    let call = json!({"candidate": cleo, "round": "first",
        "starts_at": in_days(0), "time_zone": "Etc/UTC"});
    let call = interview(&api.post(&at(&team.job, "/interviews"), call).await.ok(201));
    rate(&team.colleague, &call).await;
    team.set_status(&cleo, "rejected").await;
    team.mark(&cleo, "told", true).await;

    team.apply("cleo@example.net", &[], "Rye").await;
    assert_eq!(team.row(&team.owner, &cleo).await["stage"], "new");
    set_status(api, &team.job, &cleo, None).await.ok(200);
    assert_eq!(team.row(&team.owner, &cleo).await["stage"], "to_schedule");
}
