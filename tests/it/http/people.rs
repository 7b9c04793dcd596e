//! Account management: who may see and change accounts, and what a disabled account loses.

use hyper::Method;
use serde_json::{Value, json};

use crate::api::{items, text};
use crate::fixtures;
use crate::node::run;
use crate::org::{Org, PASSWORD, Person, fresh_email, shared, token_of};

#[tokio::test]
async fn role_permissions_match_the_table() {
    let org = shared().await;
    let kit = |id: &str| {
        json!({
            "id": id, "version": 0, "title": "Baking", "role": "Baker", "description": "Bread.",
            "competencies": [{"id": "dough", "name": "Dough", "about": "Knows dough.",
                "anchors": ["1", "2", "3", "4", "5"]}],
            "questions": [{"id": "q1", "text": "How do you knead?", "competency": "dough"}],
        })
    };
    for (role, manages_people, makes_live) in [
        ("candidate", false, false),
        ("observer", false, false),
        ("interviewer", false, true),
        ("manager", false, true),
        ("admin", true, true),
    ] {
        let person = org.person(role).await;
        let allowed = |yes: bool, reply: &crate::api::Reply, status: u16| {
            if yes {
                reply.ok(status)
            } else {
                reply.refused(403, "access.denied")
            };
        };
        let list = person.api.get("/api/v1/people?limit=1").await;
        allowed(manages_people, &list, 200);
        let new = json!({"email": fresh_email("x"), "display_name": "X", "role": "candidate"});
        allowed(manages_people, &person.api.post("/api/v1/people", new).await, 201);
        let live = person.api.post("/api/v1/interviews", json!({"kind": "live"})).await;
        allowed(makes_live, &live, 201);
        let kit = kit(&format!("baking-{role}"));
        allowed(makes_live, &person.api.post("/api/v1/kits", kit).await, 201);
        let practice = json!({"kind": "practice"});
        person.api.post("/api/v1/interviews", practice).await.ok(201);
    }
}

#[tokio::test]
async fn disabled_account_loses_access_immediately_and_can_be_enabled_again() {
    let org = shared().await;
    let person = org.person("candidate").await;
    let path = format!("/api/v1/people/{}", person.id);
    let off = org.admin.api.patch(&path, json!({"disabled": true})).await.ok(200);
    assert_eq!((&off["state"], &off["disabled"]), (&json!("disabled"), &json!(true)));
    person.api.get("/api/v1/me").await.refused(401, "auth.expired");
    let refresh = json!({"refresh_token": person.login["refresh_token"]});
    org.node.api().post("/api/v1/auth/refresh", refresh).await.refused(401, "auth.expired");
    let login = json!({"email": person.email, "password": PASSWORD});
    let api = org.node.api();
    api.post("/api/v1/auth/login", login.clone()).await.refused(401, "auth.invalid");

    org.admin.api.patch(&path, json!({"disabled": false})).await.ok(200);
    person.api.get("/api/v1/me").await.refused(401, "auth.expired");
    api.post("/api/v1/auth/login", login).await.ok(200);
}

#[tokio::test]
async fn last_admin_cannot_be_disabled_demoted_or_erased() {
    let org = Org::start().await;
    let admin = &org.admin;
    let path = format!("/api/v1/people/{}", admin.id);
    let changes = [json!({"disabled": true}), json!({"role": "candidate"})];
    // An admin who is only invited does not count, because they may never join.
    for invited in [None, Some(org.invited("admin").await.0)] {
        for change in &changes {
            let refused = admin.api.patch(&path, change.clone()).await;
            let refused = refused.refused(409, "conflict.state");
            assert!(change.get(text(&refused["errors"][0]["field"])).is_some(), "{refused}");
        }
        for erased in ["/api/v1/me", &path] {
            admin.api.delete(erased).await.refused(409, "conflict.state");
        }
        if let Some(invited) = invited {
            let path = format!("/api/v1/people/{}", text(&invited["id"]));
            admin.api.patch(&path, changes[1].clone()).await.ok(200);
        }
    }
    // With a second admin the first can be removed, and then the second is the last.
    let second = org.person("admin").await;
    admin.api.patch(&path, changes[1].clone()).await.ok(200);
    admin.api.get("/api/v1/people").await.refused(403, "access.denied");
    let path = format!("/api/v1/people/{}", second.id);
    second.api.patch(&path, changes[0].clone()).await.refused(409, "conflict.state");
    let name = json!({"display_name": "Grace"});
    assert_eq!(second.api.patch(&path, name).await.ok(200)["display_name"], "Grace");
}

#[tokio::test]
async fn two_admins_cannot_disable_each_other_concurrently() {
    let org = Org::start().await;
    let second = org.person("admin").await;
    let off = |by: &Person, whom: &Person| {
        let (api, path) = (by.api.clone(), format!("/api/v1/people/{}", whom.id));
        async move { api.patch(&path, json!({"disabled": true})).await.status }
    };
    let (one, two) = tokio::join!(off(&org.admin, &second), off(&second, &org.admin));
    // The loser is by then the last admin, or is already signed out.
    assert_eq!([one, two].iter().filter(|status| **status == 200).count(), 1, "{one} {two}");
}

#[tokio::test]
async fn email_address_is_unique_across_accounts() {
    let org = shared().await;
    let email = fresh_email("twin");
    let body = |email: &str| json!({"email": email, "display_name": "T", "role": "candidate"});
    org.admin.api.post("/api/v1/people", body(&email)).await.ok(201);
    let again = body(&email.to_uppercase());
    org.admin.api.post("/api/v1/people", again).await.refused(409, "conflict.state");

    let wrong = json!({"email": "x", "display_name": "", "role": "boss", "password": "1"});
    let reply = org.admin.api.post("/api/v1/people", wrong).await;
    let fields = reply.wrong_fields("input.invalid");
    assert_eq!(fields, ["email", "display_name", "role", "password"], "all at once");
    for name in ["\u{200B}", "\u{3164}", "\u{202E}", "\u{2067} "] {
        let person = json!({"email": fresh_email("n"), "display_name": name, "role": "admin"});
        let reply = org.admin.api.post("/api/v1/people", person).await;
        assert_eq!(reply.wrong_fields("input.invalid"), ["display_name"], "{name:?}");
    }
    let missing = org.admin.api.get(&format!("/api/v1/people/{}", org.admin.id)).await.ok(200);
    assert_eq!(missing["role"], "admin");
    for none in ["x", "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a1b"] {
        org.admin.api.get(&format!("/api/v1/people/{none}")).await.refused(404, "not_found");
    }
}

#[tokio::test]
async fn password_set_by_an_admin_works_and_a_reset_revokes_older_sessions() {
    let org = shared().await;
    let email = fresh_email("set");
    let body = json!({"email": email, "display_name": "S", "role": "observer",
        "password": PASSWORD});
    let account = org.admin.api.post("/api/v1/people", body).await.ok(201);
    assert_eq!(account["invite_url"], Value::Null, "nobody needs a link");
    let login = json!({"email": email, "password": PASSWORD});
    let first = org.node.api().post("/api/v1/auth/login", login.clone()).await.ok(200);

    let path = format!("/api/v1/people/{}/invite", text(&account["id"]));
    let link = org.admin.api.post(&path, json!({})).await.ok(200);
    let changed = "another long sentence for the same door";
    let body = json!({"token": token_of(&link["invite_url"]), "password": changed});
    org.node.api().post("/api/v1/auth/accept", body).await.ok(200);
    let old = org.node.api().bearer(&text(&first["access_token"]));
    old.get("/api/v1/me").await.refused(401, "auth.expired");
    org.node.api().post("/api/v1/auth/login", login).await.refused(401, "auth.invalid");
}

#[tokio::test]
async fn people_list_is_paginated() {
    let org = Org::start().await;
    let mut expected = vec![org.admin.id.clone()];
    for _ in 0..4 {
        let (account, _) = org.invited("candidate").await;
        expected.push(text(&account["id"]));
    }
    let (mut found, mut path) = (Vec::new(), "/api/v1/people?limit=2".to_owned());
    for _ in 0..4 {
        let page = org.admin.api.get(&path).await.ok(200);
        found.extend(items(&page).iter().map(|person| text(&person["id"])));
        let Some(next) = page["next"].as_str() else { break };
        path = format!("/api/v1/people?limit=2&cursor={next}");
    }
    assert_eq!(found, expected, "each once, oldest first");
    for bad in ["limit=0", "limit=x", "cursor=x"] {
        let reply = org.admin.api.get(&format!("/api/v1/people?{bad}")).await;
        reply.refused(400, "input.invalid");
    }
    org.admin.api.get("/api/v1/people?colour=red").await.ok(200);
    assert_eq!(fixtures::practice(&org.admin.api, &[]).await["state"], "lobby");
}

#[tokio::test]
async fn sign_in_uses_the_new_address_after_an_email_change() {
    let org = shared().await;
    let person = org.person("candidate").await;
    let (path, email) = (format!("/api/v1/people/{}", person.id), fresh_email("married"));
    let change = json!({"email": format!(" {} ", email.to_uppercase()), "display_name": "Sam Holm",
        "role": "interviewer"});
    let patch = || org.admin.api.call(Method::PATCH, &path).key(&person.id).json(&change).send();
    let (first, again) = (patch().await, patch().await);
    let changed = first.ok(200);
    let fields = ["email", "display_name", "role"].map(|field| text(&changed[field]));
    assert_eq!(fields, [email.as_str(), "Sam Holm", "interviewer"]);
    assert_eq!((again.is_replayed(), again.ok(200)), (true, changed));

    // The session continues, and the old email address can no longer sign in.
    assert_eq!(person.api.get("/api/v1/me").await.ok(200)["email"], email.as_str());
    let api = org.node.api();
    let sign_in = async |email: &str| {
        api.post("/api/v1/auth/login", json!({"email": email, "password": PASSWORD})).await
    };
    sign_in(&email).await.ok(200);
    sign_in(&person.email).await.refused(401, "auth.invalid");
    let new = json!({"email": person.email, "display_name": "Eve", "role": "candidate"});
    org.admin.api.post("/api/v1/people", new).await.ok(201);
}

#[tokio::test]
async fn taken_or_invalid_email_address_gets_a_field_error() {
    let org = shared().await;
    let (person, other) = (org.person("manager").await, org.person("candidate").await);
    let path = format!("/api/v1/people/{}", person.id);
    let taken = org.admin.api.patch(&path, json!({"email": other.email.to_uppercase()})).await;
    let taken = taken.refused(409, "conflict.state");
    assert_eq!(taken["errors"][0]["field"], "email");
    let wrong = json!({"email": "sam", "display_name": "\u{200B}", "role": "boss"});
    let fields = org.admin.api.patch(&path, wrong).await.wrong_fields("input.invalid");
    assert_eq!(fields, ["display_name", "email", "role"], "all at once");
    let change = json!({"email": fresh_email("mine")});
    person.api.patch(&path, change.clone()).await.refused(403, "access.denied");
    let nobody = "/api/v1/people/019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a1b";
    org.admin.api.patch(nobody, change).await.refused(404, "not_found");
    let same = json!({"email": person.email});
    assert_eq!(org.admin.api.patch(&path, same).await.ok(200)["email"], person.email.as_str());
}

#[tokio::test]
async fn email_change_invalidates_links_sent_to_the_old_address() {
    let org = shared().await;
    let (account, old) = org.invited("candidate").await;
    let path = format!("/api/v1/people/{}", text(&account["id"]));
    let renamed = org.admin.api.patch(&path, json!({"display_name": "Sam Holm"})).await.ok(200);
    assert_eq!(token_of(&renamed["invite_url"]), old, "a name ends no link");
    let email = fresh_email("right");
    let moved = org.admin.api.patch(&path, json!({"email": email})).await.ok(200);
    let join = |link: &str| json!({"token": link, "password": PASSWORD});
    let api = org.node.api();
    api.post("/api/v1/auth/accept", join(&old)).await.refused(404, "not_found");
    let new = token_of(&moved["invite_url"]);
    let login = api.post("/api/v1/auth/accept", join(&new)).await.ok(200);
    assert_eq!(login["person"]["email"], email.as_str());
}

#[tokio::test]
async fn accounts_are_changed_on_the_command_line() {
    let org = shared().await;
    let (person, email) = (org.person("candidate").await, fresh_email("typed"));
    let change = |more: &[&str]| {
        let mut command = org.node.command();
        run(command.args(["person", "change", &person.email]).args(more), b"")
    };
    assert_eq!(change(&[]).status.code(), Some(2), "nothing is to change");
    let output = change(&["--email", &email, "--role", "observer", "--json"]);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let changed: Value = serde_json::from_slice(&output.stdout).unwrap();
    let fields = (&changed["email"], &changed["role"], &changed["display_name"]);
    assert_eq!(fields, (&json!(email), &json!("observer"), &json!("Sam")));
}
