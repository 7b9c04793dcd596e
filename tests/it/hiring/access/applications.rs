//! An interview that no hiring team arranged grants nothing beyond itself.

use serde_json::{Value, json};

use super::{follow_link, interview, outside, room_cv, upload_cv};
use crate::api::text;
use crate::hiring::candidate_page::{column, comment, enter, page, put_file};
use crate::hiring::{appoint, at, come_in, in_days, let_in, position};
use crate::org::{fresh_email, shared};
use crate::scene;
use crate::socket::{PLAIN, Socket, ticket};

#[tokio::test]
async fn naming_a_manager_as_lead_opens_no_cv() {
    let org = shared().await;
    let (chief, curious) = (org.person("manager").await, org.person("interviewer").await);
    let email = fresh_email("guest");
    let id = enter(&chief, &position(&chief, None, &[]).await, "Guest", &email).await;
    upload_cv(&chief.api, &id, "Real").await.ok(200);

    let (live, member) = outside(&curious, &email).await;
    let lead = json!({"starts_at": in_days(3), "minutes": 30, "time_zone": "Etc/UTC",
        "interviewers": [curious.id, chief.id], "lead": chief.id});
    curious.api.put(&scene::path(&live, "/appointment"), lead).await.ok(200);
    let link = follow_link(org, &member).await;
    assert_eq!(
        [room_cv(&curious.api, &live).await, room_cv(&link, &live).await],
        [Value::Null, Value::Null]
    );
    curious.api.get(&page(&id, "/cv")).await.refused(404, "not_found");

    put_file(&link, &scene::path(&live, "/cv"), "cv.txt", b"Forged").await.ok(200);
    assert_eq!(chief.api.get(&page(&id, "/cv")).await.text(), "Real");
    upload_cv(&chief.api, &id, "Newer").await.ok(200);
    assert_eq!(room_cv(&curious.api, &live).await, "Forged");
}

#[tokio::test]
async fn a_first_cv_from_another_interview_never_reaches_the_panel() {
    let org = shared().await;
    let (chief, host) = (org.person("manager").await, org.person("interviewer").await);
    let (opening, email) = (position(&chief, None, &[&host]).await, fresh_email("guest"));
    let id = enter(&chief, &opening, "Guest", &email).await;
    let real = interview(&appoint(&chief, &opening, &id).await);
    let (live, member) = outside(&org.person("interviewer").await, &email).await;
    let link = follow_link(org, &member).await;
    put_file(&link, &scene::path(&live, "/cv"), "cv.txt", b"Forged").await.ok(200);
    assert_eq!(room_cv(&host.api, &real).await, Value::Null);
    assert_eq!(chief.api.get(&page(&id, "")).await.ok(200)["cv"], Value::Null);
}

#[tokio::test]
async fn whom_a_lead_adds_brings_and_gets_no_cv_and_the_timeline_shows_it() {
    let org = shared().await;
    let (chief, lead) = (org.person("manager").await, org.person("interviewer").await);
    let opening = position(&chief, None, &[&lead]).await;
    let (first, other) = (org.person("candidate").await, org.person("candidate").await);
    for (person, words) in [(&first, "First"), (&other, "Other")] {
        upload_cv(&chief.api, &enter(&chief, &opening, "", &person.email).await, words)
            .await
            .ok(200);
    }
    let live = interview(&appoint(&chief, &opening, &first.id).await);
    let friend = org.person("interviewer").await;
    let_in(&lead, &live, &friend, "interviewer").await;
    assert_eq!(room_cv(&lead.api, &live).await, "First");
    assert_eq!(room_cv(&friend.api, &live).await, Value::Null);
    friend.api.get(&page(&first.id, "/cv")).await.refused(404, "not_found");

    let_in(&lead, &live, &other, "candidate").await;
    assert!(!lead.api.get(&scene::path(&live, "/cv")).await.text().contains("Other"));
    lead.api.get(&page(&other.id, "/cv")).await.refused(404, "not_found");
    lead.api.delete(&scene::path(&live, &format!("/members/{}", other.id))).await.ok(204);
    let timeline = chief.api.get(&page(&other.id, "")).await.ok(200)["timeline"].take();
    let events = "removed_from_interview added_to_interview cv_uploaded added";
    assert_eq!(column(&timeline, "kind"), events);
}

#[tokio::test]
async fn a_manager_who_applies_reaches_nothing_of_a_rival_through_an_own_interview() {
    let org = shared().await;
    let (chief, applicant) = (org.person("manager").await, org.person("manager").await);
    let (opening, email) = (position(&chief, None, &[]).await, fresh_email("rival"));
    let id = enter(&chief, &opening, "Rival", &email).await;
    enter(&chief, &opening, "", &applicant.email).await;
    upload_cv(&chief.api, &id, "Real").await.ok(200);
    chief.api.patch(&page(&id, ""), json!({"phone": "555 0101"})).await.ok(200);

    outside(&applicant, &email).await;
    let seen = applicant.api.get(&page(&id, "")).await.ok(200);
    assert_eq!((&seen["cv"], &seen["details"]["phone"]), (&Value::Null, &Value::Null));
    applicant.api.delete(&page(&id, "/cv")).await.refused(404, "not_found");
    upload_cv(&applicant.api, &id, "Forged").await.ok(200);
    applicant.api.patch(&page(&id, ""), json!({"phone": "0"})).await.ok(200);
    let real = chief.api.get(&page(&id, "")).await.ok(200);
    assert_eq!(
        (&real["cv"]["text"], &real["details"]["phone"]),
        (&json!("Real"), &json!("555 0101"))
    );
}

#[tokio::test]
async fn each_application_has_its_own_cv_and_a_comment_needs_all_of_its_positions() {
    let org = shared().await;
    let (chief, applicant) = (org.person("manager").await, org.person("manager").await);
    let (older, newer) = (position(&chief, None, &[]).await, position(&chief, None, &[]).await);
    let email = fresh_email("twice");
    let id = enter(&chief, &older, "Twice", &email).await;
    enter(&chief, &newer, "Twice", &email).await;
    enter(&chief, &older, "", &applicant.email).await;
    let cv = |position: &Value| page(&id, &format!("/cv?position_id={}", text(&position["id"])));
    upload_cv(&chief.api, &id, "Both").await.ok(200);
    put_file(&chief.api, &cv(&older), "cv.txt", b"Older").await.ok(200);
    assert_eq!(chief.api.get(&cv(&newer)).await.text(), "Both");
    applicant.api.get(&cv(&older)).await.refused(404, "not_found");
    applicant.api.delete(&page(&id, "/cv")).await.ok(204);
    assert_eq!(chief.api.get(&page(&id, "/cv")).await.text(), "Older");

    comment(&chief, &id, "Better than our own applicant").await;
    let about_newer = json!({"text": "Fine", "position_id": newer["id"]});
    let all = chief.api.post(&page(&id, "/comments"), about_newer).await.ok(201);
    assert_eq!(all["comments"].as_array().unwrap().len(), 2);
    let seen = applicant.api.get(&page(&id, "")).await.ok(200);
    assert_eq!(column(&seen["comments"], "text"), "Fine");
}

#[tokio::test]
async fn what_a_manager_stored_before_the_application_moves_into_it() {
    let org = shared().await;
    let (chief, email) = (org.person("manager").await, fresh_email("early"));
    let (live, member) = outside(&chief, &email).await;
    let (id, host) = (text(&member["person_id"]), org.person("interviewer").await);
    let_in(&chief, &live, &host, "interviewer").await;
    upload_cv(&chief.api, &id, "Early").await.ok(200);
    chief.api.patch(&page(&id, ""), json!({"source": "Fair"})).await.ok(200);
    assert_eq!(room_cv(&host.api, &live).await, "Early");
    enter(&chief, &position(&chief, None, &[]).await, "", &email).await;
    let seen = chief.api.get(&page(&id, "")).await.ok(200);
    assert_eq!(
        (&seen["cv"]["text"], &seen["details"]["source"]),
        (&json!("Early"), &json!("Fair"))
    );
}

#[tokio::test]
async fn replacing_the_link_of_one_interview_leaves_the_guest_in_another() {
    let org = shared().await;
    let (chief, host) = (org.person("manager").await, org.person("interviewer").await);
    let (opening, email) = (position(&chief, None, &[&host]).await, fresh_email("guest"));
    let id = enter(&chief, &opening, "Guest", &email).await;
    let appointment = appoint(&chief, &opening, &id).await;
    let (guest, real) = (come_in(org, &appointment, &email).await, interview(&appointment));
    host.api.post(&scene::path(&real, "/start"), json!({})).await.ok(200);
    let mut seat = Socket::join(&guest, &real, None).await;

    let other = org.person("interviewer").await;
    let (live, member) = outside(&other, &email).await;
    let copied = follow_link(org, &member).await;
    other.api.post(&scene::path(&live, &format!("/members/{id}/link")), json!({})).await.ok(201);
    assert_eq!(copied.get("/api/v1/me").await.status, 401);
    guest.get(&scene::path(&real, "")).await.ok(200);
    seat.act(json!({"type": "say", "id": "still", "text": "I am still here."})).await;
}

#[tokio::test]
async fn an_earlier_ticket_does_not_admit_a_panel_member_who_has_applied() {
    let org = shared().await;
    let (chief, host) = (org.person("manager").await, org.person("interviewer").await);
    let opening = position(&chief, None, &[&chief, &host]).await;
    let id = enter(&chief, &opening, "Rival", &fresh_email("rival")).await;
    let live = interview(&appoint(&chief, &opening, &id).await);
    let earlier = ticket(&host.api, &live).await;
    let list = json!({"candidates": [{"email": host.email}]});
    chief.api.post(&at(&opening, "/candidates"), list).await.ok(200);
    let mut socket = Socket::open(&host.api, &scene::id(&live), &PLAIN).await.unwrap();
    socket.say_hello(&earlier, None).await;
    assert!(!socket.welcomed().await);
}
