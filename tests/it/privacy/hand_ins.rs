//! Hand-ins and the comments of coaches in exports, erasure, legal holds and retention.

use serde_json::{Value, json};

use super::erasure::gone_from_files;
use super::files_with;
use super::holds::{hold, kept};
use crate::api::{items, text};
use crate::deadline::until_idle;
use crate::fixtures::path;
use crate::groups::{Class, coaching, draft_path, with_hand_in};
use crate::hiring::leaks::unpacked;
use crate::job_ads::column;
use crate::org::{Org, Person};

/// The words of an answer, a sent comment and a draft.
fn marks(name: &str) -> [String; 3] {
    ["answer", "comment", "draft"].map(|field| format!("Quxolatl{name}{field}zyn"))
}

/// A new member, and their hand-in with these marks.
async fn reviewed(org: &Org, class: &Class, name: &str) -> (Person, Value) {
    let (member, [answer, comment, draft]) = (class.member(org).await, marks(name));
    let practice = class.handed_in(&member, &answer).await;
    class.comment(&practice, &comment).await;
    class.draft(&practice, json!({"text": draft})).await.ok(201);
    (member, practice)
}

#[tokio::test]
async fn a_member_exports_what_they_were_sent_and_a_coach_what_they_wrote() {
    let org = Org::start().await;
    let class = Class::new(&org).await;
    let (member, _) = reviewed(&org, &class, "Mine").await;
    let (classmate, _) = reviewed(&org, &class, "Theirs").await;
    for (person, expected) in [
        (&member, [true, true, false]),
        (&class.coach, [false, true, true]),
        (&classmate, [false; 3]),
    ] {
        let files = unpacked(&person.api.get("/api/v1/me/export").await);
        assert!(files["groups.json"].contains("Spring"));
        assert_eq!(files["hand-ins.json"].contains(&member.id), expected[0]);
        let all: String = files.into_values().collect();
        assert_eq!(marks("Mine").map(|mark| all.contains(&mark)), expected);
    }
}

#[tokio::test]
async fn comments_are_erased_with_their_member_and_outlast_their_coach_without_a_name() {
    let org = Org::start().await;
    let class = Class::new(&org).await;
    let (gone, _) = reviewed(&org, &class, "Gone").await;
    let (stays, practice) = reviewed(&org, &class, "Stays").await;
    assert!(!files_with(&org.node.data_dir(), &marks("Gone")[2..]).is_empty());
    gone.api.delete("/api/v1/me").await.ok(200);
    assert_eq!(
        class.roster("").await["counts"],
        json!({"members": 1, "handed_in": 1, "not_handed_in": 1, "to_review": 0})
    );
    let written = unpacked(&class.coach.api.get("/api/v1/me/export").await);
    assert!(written.values().all(|file| !file.contains("QuxolatlGone")));

    class.coach.api.delete("/api/v1/me").await.ok(200);
    let (seen, [_, comment, draft]) = (coaching(&stays, &practice).await, marks("Stays"));
    let left = &seen["comments"][0];
    assert_eq!(
        json!([left["text"], left["author"], left["author_id"]]),
        json!([comment, null, null])
    );
    let successor = json!({"person_ids": [org.admin.id]});
    org.admin.api.put(&class.group_path("/coaches"), successor).await.ok(204);
    let mut traces = marks("Gone").to_vec();
    traces.push(draft);
    gone_from_files(&org.node, &traces).await;
}

#[tokio::test]
async fn a_saved_comment_loses_a_members_name_even_after_their_group_is_deleted() {
    const SAVED: &str = "/api/v1/me/coach-comments";
    let org = Org::start().await;
    let class = Class::new(&org).await;
    let coach = &class.coach.api;
    coach.post(SAVED, json!({"text": "Use the Star Method"})).await.ok(201);

    let mut members = Vec::new();
    for name in ["Star Method", "Ivo Quxolatl", "Eli Quxolatl"] {
        let member = org.person("candidate").await;
        member.api.patch("/api/v1/me", json!({"display_name": name})).await.ok(200);
        class.join(&member).await.ok(200);
        members.push(member);
    }
    let both = format!("Ask Ivo Quxolatl or Eli Quxolatl ({})", members[2].email);
    coach.post(SAVED, json!({"text": both})).await.ok(201);

    for member in &members[..2] {
        member.api.delete("/api/v1/me").await.ok(200);
    }
    coach.delete(&class.group_path("")).await.ok(204);
    members[2].api.delete("/api/v1/me").await.ok(200);

    let saved = items(&coach.get(SAVED).await.ok(200));
    let texts = Vec::from_iter(saved.iter().map(|it| text(&it["text"])));
    assert_eq!(texts, ["Ask [erased] or [erased] ([erased])", "Use the Star Method"]);
    gone_from_files(&org.node, &["Quxolatl".to_owned()]).await;
}

#[tokio::test]
async fn a_hold_on_either_person_or_the_practice_keeps_the_hand_in_and_its_drafts() {
    let org = Org::start().await;
    let (class, member, practice) = with_hand_in(&org).await;
    class.comment(&practice, "Sent").await;
    let coach = &class.coach;
    for (field, id) in [
        ("person_id", json!(member.id)),
        ("person_id", json!(coach.id)),
        ("interview_id", practice["id"].clone()),
    ] {
        let draft = class.draft(&practice, json!({"text": "Too old"})).await.ok(201);
        let held = hold(&org, field, id).await;
        for person in [&member, coach] {
            person.api.delete("/api/v1/me").await.refused(409, "conflict.state");
        }
        member.api.delete(&path(&practice, "")).await.refused(409, "conflict.state");
        coach.api.delete(&draft_path(&practice, &draft)).await.ok(204);
        assert_eq!(kept(coach).await, ["Too old"]);
        assert!(kept(&member).await.is_empty());
        member.api.delete(&path(&practice, "/hand-in")).await.ok(204);
        member.api.put(&path(&practice, "/hand-in"), json!({})).await.ok(200);
        org.admin.api.delete(&held).await.ok(204);
    }
    member.api.delete(&path(&practice, "")).await.ok(204);
}

#[tokio::test]
async fn hand_ins_and_comments_expire_with_their_practice_unless_someone_is_held() {
    let mut org = Org::start().await;
    let (class, held_class) = (Class::new(&org).await, Class::new(&org).await);
    let (held, _) = reviewed(&org, &class, "Held").await;
    reviewed(&org, &held_class, "Held").await;
    let (member, expires) = reviewed(&org, &class, "Expires").await;
    class.decide(&member, "accepted").await.ok(204);
    for person in [&held, &held_class.coach] {
        hold(&org, "person_id", json!(person.id)).await;
    }
    org.node.terminate();
    let age = "UPDATE interview SET finished_at = finished_at - 20 * 86400000";
    let state = org.node.data_dir().join("state.db");
    rusqlite::Connection::open(state).unwrap().execute_batch(age).unwrap();
    org.node.restart();
    let [admin, coach, held_coach] =
        [&org.admin, &class.coach, &held_class.coach].map(|one| one.api.at(org.node.address()));
    let rules = json!({"rules": [{"kind": "practice", "days": 10}]});
    admin.put("/api/v1/admin/retention", rules).await.ok(200);
    let hand_in = path(&expires, "/hand-in");
    until_idle("retention", async || (coach.get(&hand_in).await.status == 404).then_some(())).await;
    for api in [&coach, &held_coach] {
        let left: String = unpacked(&api.get("/api/v1/me/export").await).into_values().collect();
        assert_eq!(marks("Held").map(|mark| left.contains(&mark)), [false, true, true]);
        assert!(!left.contains("QuxolatlExpires"));
    }

    let table = coach.get(&class.group_path("/table")).await.ok(200);
    let expired = items(&table).into_iter().find(|row| row["person_id"] != held.id).unwrap();
    assert_eq!(column(&expired["cells"], "state"), ["reviewed"]);
    assert_eq!(column(&expired["cells"], "outcome"), ["accepted"]);
    assert_eq!(column(&expired["cells"], "gone"), ["deleted"]);
}

#[tokio::test]
async fn a_former_members_record_is_exported_held_and_erased() {
    let org = Org::start().await;
    let (class, member, practice) = with_hand_in(&org).await;
    let api = &class.coach.api;
    let comment = class.draft(&practice, json!({"text": "See me"})).await.ok(201);
    class.comment(&practice, "Clear").await;
    class.decide(&member, "redo").await.ok(204);
    let extension = class.assignment_path(&format!("/extensions/{}", member.id));
    api.put(&extension, json!({"due_at": "2099-02-01T00:00:00Z"})).await.ok(204);
    api.put(&class.assignment_path(&format!("/excuses/{}", member.id)), json!({})).await.ok(204);
    api.post("/api/v1/me/coach-comments", json!({"text": "Quxolatlsaved"})).await.ok(201);
    member.api.delete(&class.group_path(&format!("/members/{}", member.id))).await.ok(204);

    let files = unpacked(&member.api.get("/api/v1/me/export").await);
    assert!(files["hand-in-receipts.json"].contains("Week 1"));
    let outcomes = &files["hand-in-outcomes.json"];
    assert!(["Week 1", "\"redo\"", "1, 2"].iter().all(|it| outcomes.contains(it)), "{outcomes}");
    assert!(files["former-groups.json"].contains("Spring"));
    assert!(files["extensions.json"].contains("2099-02-01"));
    assert!(files["excused-assignments.json"].contains("Week 1"));
    let files = unpacked(&api.get("/api/v1/me/export").await);
    assert!(files["saved-comments.json"].contains("Quxolatlsaved"));

    let held = hold(&org, "person_id", json!(member.id)).await;
    api.delete(&class.group_path("")).await.refused(409, "conflict.state");
    api.post(&(draft_path(&practice, &comment) + "/withdraw"), json!({})).await.ok(204);
    assert_eq!(kept(&class.coach).await, ["See me"]);
    org.admin.api.delete(&held).await.ok(204);

    assert_eq!(member.api.delete("/api/v1/me").await.ok(200)["counts"]["assignment_excuse"], 1);
    assert_eq!(class.table("").await["items"], json!([]));
    let state = rusqlite::Connection::open(org.node.data_dir().join("state.db")).unwrap();
    assert!(!state.prepare("SELECT 1 FROM hand_in_outcome").unwrap().exists([]).unwrap());
    drop(state);
    api.delete("/api/v1/me").await.ok(200);
    gone_from_files(&org.node, &["Quxolatlsaved".to_owned()]).await;
}

#[tokio::test]
async fn a_held_coachs_only_draft_stays_held_after_they_delete_it() {
    let org = Org::start().await;
    let (class, member, practice) = with_hand_in(&org).await;
    let draft = class.draft(&practice, json!({"text": "Too old"})).await.ok(201);
    hold(&org, "person_id", json!(class.coach.id)).await;
    class.coach.api.delete(&draft_path(&practice, &draft)).await.ok(204);
    member.api.delete(&path(&practice, "")).await.refused(409, "conflict.state");
    member.api.delete("/api/v1/me").await.refused(409, "conflict.state");
    assert_eq!(kept(&class.coach).await, ["Too old"]);
}

#[tokio::test]
async fn an_invitation_is_exported_and_its_removal_waits_for_a_hold() {
    let org = Org::start().await;
    let Class { coach, group, .. } = Class::new(&org).await;
    let list = format!("/api/v1/groups/{}/invitations", text(&group["id"]));
    for is_held in [false, true] {
        let person = org.person("candidate").await;
        let is_exported = async || {
            let files = unpacked(&person.api.get("/api/v1/me/export").await);
            files.values().any(|file| file.contains("Bo Quxolatl"))
        };
        let line = format!("Bo Quxolatl <{}>", person.email);
        coach.api.post(&list, json!({"text": line})).await.ok(200);
        assert!(is_exported().await);
        if is_held {
            hold(&org, "person_id", json!(person.id)).await;
        }
        let id = text(&coach.api.get(&list).await.ok(200)["items"][0]["id"]);
        coach.api.delete(&format!("{list}/{id}")).await.ok(204);
        assert_eq!(coach.api.get(&list).await.ok(200)["items"], json!([]));
        assert_eq!(is_exported().await, is_held);
    }
}
