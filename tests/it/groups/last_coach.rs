//! A coach among the people, and a group that loses its last one.

use serde_json::{Value, json};

use super::emails::{token, with_mail};
use super::{Class, coach, list};
use crate::api::Reply;
use crate::fixtures::id;
use crate::org::{Org, Person, shared, token_of};

fn account(person: &Person) -> String {
    format!("/api/v1/people/{}", person.id)
}

async fn has_task(person: &Person, class: &Class) -> bool {
    let today = person.api.get("/api/v1/me/today?limit=100").await.ok(200);
    let tasks = today["groups_without_coach"].as_array();
    tasks.is_some_and(|tasks| tasks.iter().any(|task| task["id"] == class.group["id"]))
}

async fn hand_over(org: &Org, class: &Class, to: &Person) {
    org.admin.api.put(&class.group_path("/coaches"), json!({"person_ids": [to.id]})).await.ok(204);
}

async fn check(org: &Org, token: &str) -> Reply {
    org.node.api().post("/api/v1/groups/join/check", json!({"token": token})).await
}

#[tokio::test]
async fn a_coach_is_listed_as_one_and_under_staff() {
    let org = shared().await;
    let person = coach(org, "candidate").await;
    let listed = async |staff: bool| {
        list(&org.admin, &format!("/api/v1/people?staff={staff}&q={}", person.email)).await
    };
    assert_eq!(listed(true).await[0]["is_coach"], true);
    assert!(listed(false).await.is_empty());
    let found = org.admin.api.get(&format!("/api/v1/search?q={}", person.email)).await.ok(200);
    assert_eq!(found["people"][0]["is_coach"], true);

    org.admin.api.patch(&account(&person), json!({"disabled": true})).await.ok(200);
    assert_eq!(listed(true).await[0]["is_coach"], true);

    org.admin.api.delete(&format!("{}/coach", account(&person))).await.ok(204);
    assert!(listed(true).await.is_empty());
    assert_eq!(listed(false).await[0]["is_coach"], Value::Null);
}

#[tokio::test]
async fn every_way_of_losing_the_last_coach_has_a_warning_before_and_a_task_after() {
    let org = Org::start().await;
    let admin = &org.admin.api;
    let next = coach(&org, "candidate").await;

    for way in ["disabled", "no longer allowed", "demoted", "erased", "left"] {
        let only = if way == "demoted" {
            org.person("admin").await
        } else {
            coach(&org, "candidate").await
        };
        let class = Class::of(only).await;
        let route = account(&class.coach);
        let link = token_of(&class.group["join_url"]);

        let warning = json!([{"id": id(&class.group), "name": "Spring", "members": 0}]);
        assert_eq!(admin.get(&route).await.ok(200)["only_coach_of"], warning, "{way}");
        let erasure = class.coach.api.get("/api/v1/me/erasure").await.ok(200);
        assert_eq!(erasure["only_coach_of"], warning, "{way}");
        assert!(!has_task(&org.admin, &class).await, "{way}");

        let reply = match way {
            "disabled" => admin.patch(&route, json!({"disabled": true})).await,
            "no longer allowed" => admin.delete(&format!("{route}/coach")).await,
            "demoted" => admin.patch(&route, json!({"role": "manager"})).await,
            "erased" => admin.delete(&route).await,
            _ => class.coach.api.delete("/api/v1/me").await,
        };
        assert!(reply.status < 300, "{way}: {}", reply.text());
        assert!(has_task(&org.admin, &class).await, "{way}");
        assert!(!has_task(&next, &class).await, "{way}");
        let refused = check(&org, &link).await;
        refused.refused(404, "not_found");
        assert!(refused.text().contains("group_without_coach"), "{way}");

        hand_over(&org, &class, &next).await;
        assert!(!has_task(&org.admin, &class).await, "{way}");
        check(&org, &link).await.ok(200);
    }
}

#[tokio::test]
async fn a_second_coach_or_archiving_ends_the_warning_and_the_task() {
    let org = shared().await;
    let class = Class::new(org).await;
    let other = coach(org, "candidate").await;
    let admin = &org.admin.api;
    let is_warned =
        async || admin.get(&account(&class.coach)).await.ok(200)["only_coach_of"].is_array();
    class.set_coaches(&[&class.coach, &other]).await.ok(204);
    assert!(!is_warned().await);

    admin.patch(&account(&other), json!({"disabled": true})).await.ok(200);
    assert!(is_warned().await);
    assert!(!has_task(&org.admin, &class).await);

    admin.patch(&account(&class.coach), json!({"disabled": true})).await.ok(200);
    assert!(has_task(&org.admin, &class).await);
    admin.patch(&class.group_path(""), json!({"archived": true})).await.ok(200);
    assert!(!has_task(&org.admin, &class).await);
}

#[tokio::test]
async fn a_personal_link_says_why_it_waits_and_works_with_the_next_coach() {
    let (org, smtp) = with_mail().await;
    let class = Class::new(&org).await;
    let invited = json!({"text": "Ann Lee\tann@example.org"});
    class.coach.api.post(&class.group_path("/invitations"), invited).await.ok(200);
    let link = token(&smtp, "ann@example.org", "/groups/join#").await;

    org.admin.api.delete(&account(&class.coach)).await.ok(204);
    let refused = check(&org, &link).await;
    assert!(refused.text().contains("group_without_coach"), "{}", refused.text());

    hand_over(&org, &class, &org.admin).await;
    check(&org, &link).await.ok(200);
}
