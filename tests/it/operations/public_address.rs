//! There is one public address, and a change of it lists what follows.

use std::fs;

use serde_json::json;

use super::{all_sent, cli_ok, emails_with, mail_server, no_warning, start_restored, warning};
use crate::api::{Api, text};
use crate::node::Node;
use crate::org::Org;

const ADDRESS: &str = "/api/v1/admin/public-address";
const CHANGED: &str = "address.changed";

async fn invite(admin: &Api, email: &str) {
    let person = json!({"email": email, "display_name": "Cy", "role": "interviewer"});
    admin.post("/api/v1/people", person).await.ok(201);
}

/// Restarts the node with these settings, and returns the admin's client.
fn restart_with(org: &mut Org, settings: &str) -> Api {
    fs::write(org.node.data_dir().with_file_name("greenroom.toml"), settings).unwrap();
    org.node.kill();
    org.node.restart();
    org.admin.api.at(org.node.address())
}

#[tokio::test]
async fn new_links_after_a_restore_lead_to_the_new_machine() {
    let org = Org::fresh().await;
    let smtp = mail_server(&org.admin.api).await;
    invite(&org.admin.api, "cy@example.org").await;
    emails_with(&smtp, "cy@example.org", &format!("{}/invite#", org.node.address())).await;
    all_sent(&org.node).await;
    let backup = org.admin.api.post("/api/v1/admin/backups", json!({})).await.ok(201);

    let mut node = Node::on(|_| {});
    cli_ok(node.command(), &["backup", "restore", &text(&backup["path"])]).await;
    let admin = start_restored(&mut node).await;
    cli_ok(node.command(), &["backup", "links", "--send"]).await;

    emails_with(&smtp, "cy@example.org", &format!("{}/invite#", node.address())).await;
    let what = text(&warning(&admin, CHANGED).await["what"]);
    assert!(what.contains(&format!("from http://{} to", org.node.address())), "{what}");
}

#[tokio::test]
async fn an_admin_chooses_the_address_unless_the_operator_has() {
    let mut org = Org::start().await;
    let smtp = mail_server(&org.admin.api).await;
    let choice = json!({"url": "https://Rooms.example.org/"});
    assert_eq!(org.person("manager").await.api.put(ADDRESS, choice.clone()).await.status, 403);
    assert_eq!(org.admin.api.put(ADDRESS, json!({"url": "rooms"})).await.status, 400);

    org.admin.api.put(ADDRESS, choice.clone()).await.ok(200);
    let server = json!({"host": "127.0.0.1", "port": smtp.port, "security": "none",
        "from": "jobs@example.org"});
    org.admin.api.put("/api/v1/admin/mail", server).await.ok(200);
    let mail = org.admin.api.get("/api/v1/admin/mail").await.ok(200);
    assert_eq!(mail["base_url"], "https://rooms.example.org");
    invite(&org.admin.api, "cy@example.org").await;
    emails_with(&smtp, "cy@example.org", "https://rooms.example.org/invite#").await;

    let admin = restart_with(&mut org, "public_url = \"https://jobs.example.org\"");
    admin.put(ADDRESS, choice).await.refused(409, "conflict.state");
}

#[tokio::test]
async fn a_changed_public_url_lists_what_follows_until_it_is_dismissed() {
    let mut org = Org::start().await;
    org.admin.api.put(ADDRESS, json!({"url": "https://old.example.org"})).await.ok(200);
    no_warning(&org.admin.api, CHANGED).await;
    assert!(org.admin.api.post("/api/v1/me/calendar", json!({})).await.status < 300);

    let issuer = format!("http://{}", org.node.address());
    let settings = format!(
        "public_url = \"https://new.example.org\"\n[[auth.oidc]]\nname = \"Staff Login\"\n\
         issuer = \"{issuer}\"\nclient_id = \"rooms\""
    );
    let admin = restart_with(&mut org, &settings);
    warning(&admin, CHANGED).await;
    let change = admin.get(ADDRESS).await.ok(200)["change"].take();
    assert_eq!(change["from"], "https://old.example.org");
    assert_eq!((&change["calendar_feeds"], &change["certificate"]), (&json!(1), &json!("proxy")));
    let callback = "https://new.example.org/api/v1/auth/oidc/staff-login/callback";
    assert_eq!(change["redirect_uris"][0]["uri"], callback);

    admin.delete(&format!("{ADDRESS}/change")).await.ok(204);
    no_warning(&admin, CHANGED).await;

    let admin = restart_with(&mut org, "");
    let what = text(&warning(&admin, CHANGED).await["what"]);
    assert!(
        what.ends_with(&format!("new.example.org to http://{}.", org.node.address())),
        "{what}"
    );
}

#[tokio::test]
async fn saving_the_mail_server_through_a_tunnel_keeps_the_address() {
    let org = Org::start().await;
    let smtp = mail_server(&org.admin.api).await;
    let save_at = async |host: &str| {
        let server = json!({"host": "127.0.0.1", "port": smtp.port, "security": "none",
            "from": "jobs@example.org"});
        let admin = org.admin.api.clone().with("host", host);
        text(&admin.put("/api/v1/admin/mail", server).await.ok(200)["base_url"])
    };

    assert_eq!(save_at("localhost:9999").await, format!("http://{}", org.node.address()));
    assert_eq!(save_at("rooms.internal").await, "http://rooms.internal");
    assert_eq!(save_at("localhost:9999").await, "http://rooms.internal");
}

#[tokio::test]
async fn every_old_address_is_listed_until_the_change_is_dismissed() {
    let org = Org::start().await;
    let admin = &org.admin.api;
    let move_to = async |name: &str| {
        let url = format!("https://{name}.example.org");
        let change = admin.put(ADDRESS, json!({"url": url})).await.ok(200)["change"].take();
        json!([change["earlier"], change["from"]])
    };

    move_to("a").await;
    move_to("b").await;
    assert_eq!(move_to("c").await, json!([["https://a.example.org"], "https://b.example.org"]));
    let what = text(&warning(admin, CHANGED).await["what"]);
    assert!(what.contains("from https://a.example.org to https://b.example.org to"), "{what}");
    assert_eq!(move_to("a").await, json!([["https://b.example.org"], "https://c.example.org"]));

    admin.delete(&format!("{ADDRESS}/change")).await.ok(204);
    assert_eq!(move_to("d").await, json!([[], "https://a.example.org"]));
}
