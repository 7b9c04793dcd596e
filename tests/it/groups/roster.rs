//! The roster's states, views, order and pages, and its CSV file.

use serde_json::json;

use super::{Class, pick, with_hand_in};
use crate::api::{items, text};
use crate::fixtures::ANSWER;
use crate::job_ads::column;
use crate::org::shared;

#[tokio::test]
async fn each_view_lists_members_by_their_current_name() {
    let org = shared().await;
    let (class, mut members) = (Class::new(org).await, Vec::new());
    for name in ["Zoe", "Émile", "bo", "Ann"] {
        let member = class.member(org).await;
        member.api.patch("/api/v1/me", json!({"display_name": name})).await.ok(200);
        members.insert(0, member);
    }
    class.practise(&members[1], ANSWER).await;
    let waiting = class.handed_in(&members[2], ANSWER).await;
    let reviewed = class.round(&members[3], &[(0, "I asked."), (1, "I waited.")]).await;
    class.send(&reviewed).await.ok(204);
    let all = class.roster("").await;
    let rows: Vec<_> =
        items(&all).iter().map(|row| pick(row, &["person_id", "state", "interview_id"])).collect();
    let expected = [
        json!([members[0].id, "not_started", null]),
        json!([members[1].id, "started", null]),
        json!([members[2].id, "handed_in", waiting["id"]]),
        json!([members[3].id, "reviewed", reviewed["id"]]),
    ];
    assert_eq!(rows, expected);
    let counts = json!({"members": 4, "handed_in": 2, "not_handed_in": 3, "to_review": 1});
    assert_eq!(all["counts"], counts);
    for (view, names) in
        [("to_review", "Émile"), ("handed_in", "Émile Zoe"), ("not_handed_in", "Ann bo Émile")]
    {
        let page = class.roster(&format!("view={view}")).await;
        assert_eq!(column(&page["items"], "display_name").join(" "), names);
    }

    let cursor = text(&class.roster("limit=2").await["next"]);
    class.coach.api.delete(&class.group_path(&format!("/members/{}", members[1].id))).await.ok(204);
    let rest = class.roster(&format!("limit=2&cursor={cursor}")).await;
    assert_eq!(items(&rest), items(&all)[2..], "a cursor outlasts its member");
    assert!(rest["next"].is_null());
    for wrong in ["limit=0", "cursor=zz", "view=best", "question=2"] {
        let route = class.assignment_path(&format!("/roster?{wrong}"));
        assert_eq!(class.coach.api.get(&route).await.status, 400, "{wrong}");
    }
}

#[tokio::test]
async fn the_csv_has_completion_and_neither_grades_nor_formulas() {
    let (class, member, _) = with_hand_in(shared().await).await;
    member.api.patch("/api/v1/me", json!({"display_name": "=1+1"})).await.ok(200);
    let csv = class.coach.api.get(&class.assignment_path("/export")).await.text().replace('"', "");
    let at = text(&class.row(&["handed_in_at"]).await[0])[..16].replace('T', " ");
    let row = format!("'=1+1,{},Week 1,Partly handed in,{at},,1,", member.email);
    let lines: Vec<&str> = csv.trim_start_matches('\u{feff}').lines().collect();
    let header = "Name,Email,Assignment,Status,First handed in (UTC),Late,Rounds,\
        Email not confirmed,Questions answered,Questions in total,Completed (UTC),Due (UTC),\
        Extended to (UTC),Last reviewed (UTC),Notes,Membership,Invited (UTC),Joined (UTC),\
        Left or removed (UTC)";
    assert_eq!((lines[0], lines.len()), (header, 2));
    assert!(lines[1].starts_with(&format!("{row},1,2,,2099-01-08 17:00,,,,Member,,")), "{csv}");
}
