//! First-day networking: a node that other machines reach, the URLs in links, and unconfigured
//! proxies.

use std::path::Path;

use serde_json::json;

use super::tls::{ask, send_plain};
use crate::api::{Api, text};
use crate::deadline::until;
use crate::node::{Node, run};
use crate::org::{ADMIN, Org, PASSWORD};

const HTML: &str = "text/html,application/xhtml+xml,*/*;q=0.8";

/// The headers that a browser sends in an insecure context.
fn browser(api: &Api, host: &str) -> Api {
    api.clone().with("accept", HTML).with("host", host)
}

async fn login(api: &Api, password: &str) -> crate::api::Reply {
    api.post("/api/v1/auth/login", json!({"email": ADMIN, "password": password})).await
}

#[tokio::test]
async fn node_on_a_public_address_serves_https_and_redirects_browsers() {
    let org = Org::on(Node::start_with(&["--listen", "0.0.0.0:0"])).await;
    let (node, port) = (org.node.address(), org.node.address().port());
    let authority = org.node.data_dir().join("local-authority.pem");
    let get = |path: &str| format!("GET {path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
    let safe = ask(node, &authority, "127.0.0.1", &get("/livez")).await.unwrap();
    assert!(safe.starts_with("HTTP/1.1 200 "), "{safe}");
    assert!(!safe.contains("strict-transport"), "nobody has said that it stays so: {safe}");

    // The page explains the coming browser warning, and the certificate now covers this host.
    let host = format!("10.9.8.7:{port}");
    let page = browser(&org.node.api(), &host).get("/invite").await;
    assert_eq!(page.status, 200);
    let on = format!("href=\"https://{host}/invite\"");
    assert!(page.text().contains(&on) && page.text().contains("warn you"), "{}", page.text());
    assert!(page.header("content-security-policy").contains("default-src 'none'"));
    let called = ask(node, &authority, "10.9.8.7", &get("/livez")).await;
    assert!(called.is_ok(), "{called:?}");
    let offered = org.node.api().get("/trust/greenroom.crt").await;
    assert_eq!(offered.header("content-type"), "application/x-x509-ca-cert");
    assert_eq!(offered.text().trim(), std::fs::read_to_string(&authority).unwrap().trim());

    // API clients, proxies and browsers in a secure context are unaffected.
    for (name, value) in [
        ("accept", "*/*"),
        ("host", "localhost:1"),
        ("sec-fetch-mode", "navigate"),
        ("x-forwarded-proto", "http"),
        ("via", "1.1 proxy"),
    ] {
        let page = browser(&org.node.api(), &host).with(name, value).get("/signin").await;
        assert_eq!(page.status, 200, "{name}");
        assert!(!page.text().contains("warn you"), "{name}");
    }
    assert_eq!(send_plain(node, &get("/readyz")).await.split(' ').nth(1), Some("200"));
    let cookies = login(&org.node.api(), PASSWORD).await.cookies();
    org.node.api().with("cookie", &cookies.pair).get("/api/v1/me").await.ok(200);
    let follower = Node::join_in(&org.node, &[], "0.0.0.0:0");
    org.admin.api.at(follower.address()).get("/api/v1/me").await.ok(200);
}

#[tokio::test]
async fn explicit_settings_override_automatic_https() {
    for (setting, clear) in [
        ("GREENROOM_TLS_LOCAL_AUTHORITY=false", true),
        ("GREENROOM_PUBLIC_URL=http://10.9.8.7:1", true),
        ("GREENROOM_TLS_LOCAL_AUTHORITY=true", false),
    ] {
        let node = Node::start_in(&["env".to_owned(), setting.to_owned()], "0.0.0.0:0");
        let authority = node.data_dir().join("local-authority.pem");
        assert_eq!(authority.exists(), !clear, "{setting}");
        let page = browser(&node.api(), "10.9.8.7:1").get("/signin").await;
        assert_eq!(page.status, if clear { 200 } else { 308 }, "{setting}");
        assert!(!page.text().contains("warn you"), "{setting}");
    }
    // A visitor on another URL than the public one, where cookies would fail, is pointed to it.
    let public = ["env", "GREENROOM_PUBLIC_URL=https://rooms.example.org"].map(str::to_owned);
    let node = Node::start_in(&public, "127.0.0.1:0");
    let page = browser(&node.api(), "10.9.8.7:1").get("/signin").await.text();
    assert!(page.contains("href=\"https://rooms.example.org/signin\""), "{page}");
    let proxied = browser(&node.api(), "rooms.example.org").get("/signin").await.text();
    assert!(!proxied.contains("use a different address"), "{proxied}");
}

/// The base URL of an invitation link created by this client.
async fn invited(org: &Org, api: &Api) -> String {
    let (account, _) = org.invited("candidate").await;
    let path = format!("/api/v1/people/{}/invite", text(&account["id"]));
    let link = text(&api.post(&path, json!({})).await.ok(200)["invite_url"]);
    link.split("/invite#").next().unwrap().to_owned()
}

#[tokio::test]
async fn links_use_the_request_host_but_never_an_untrusted_one() {
    let org = Org::fresh().await;
    let own = format!("http://{}", org.node.address());
    let admin = org.admin.api.clone();
    let follower = Node::join(&org.node);
    for (host, expected) in [
        ("10.9.8.7:8080", "http://10.9.8.7:8080"),
        ("rooms.lan", "http://rooms.lan"),
        ("evil.example.org", own.as_str()),
    ] {
        assert_eq!(invited(&org, &admin.clone().with("host", host)).await, expected, "{host}");
        // A follower forwards the connection info to the leader.
        let there = admin.at(follower.address()).with("host", host);
        assert_eq!(invited(&org, &there).await, expected, "{host}, by a follower");
    }
    // An untrusted proxy's headers are ignored, but the web app reports its own origin.
    let forwarded = admin.clone().with("x-forwarded-host", "evil.example.org");
    assert_eq!(invited(&org, &forwarded).await, own);
    let cookies = login(&org.node.api(), PASSWORD).await.cookies();
    let page = org.node.api().with("cookie", &cookies.pair);
    let page = page.with("origin", "https://rooms.example.org");
    let page = page.with("x-csrf-token", &cookies.csrf);
    assert_eq!(invited(&org, &page).await, "https://rooms.example.org");

    let trusting = ["env", "GREENROOM_TRUSTED_PROXIES=127.0.0.1"].map(str::to_owned);
    let org = Org::on(Node::start_in(&trusting, "127.0.0.1:0")).await;
    let proxied = org.admin.api.clone().with("x-forwarded-proto", "https");
    let proxied = proxied.with("x-forwarded-host", "rooms.example.org");
    assert_eq!(invited(&org, &proxied).await, "https://rooms.example.org");
}

#[tokio::test]
async fn unconfigured_proxy_is_not_trusted_and_is_logged() {
    let org = Org::fresh().await;
    let api = org.node.api();
    assert_eq!(api.get("/metrics").await.status, 200);
    for (name, value) in [
        ("x-forwarded-for", "203.0.113.9"),
        ("x-real-ip", "203.0.113.9"),
        ("forwarded", "for=203.0.113.9"),
        ("via", "1.1 proxy"),
        ("connection", "upgrade"),
        ("host", "interviews.example.org"),
    ] {
        api.clone().with(name, value).get("/metrics").await.refused(401, "auth.missing");
    }
    let old =
        send_plain(org.node.address(), "GET /metrics HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n").await;
    assert!(old.contains(" 401 "), "what nginx writes by itself: {old}");
    let notices = org.admin.api.get("/api/v1/admin/notices").await.ok(200);
    assert_eq!(notices["items"][0]["fix"], "trusted_proxies = [\"127.0.0.1\"]");
    let warnings = || org.node.stderr().matches("trusted_proxies = [\"127.0.0.1\"]").count();
    until("a line in the log", async || (warnings() > 0).then_some(())).await;
    assert_eq!(warnings(), 1, "once, not for each request");

    // One visitor's failed sign-ins do not lock out the others.
    let from = |client: &str| api.clone().with("x-forwarded-for", client);
    while login(&from("203.0.113.9"), "wrong").await.status == 401 {}
    login(&from("203.0.113.9"), PASSWORD).await.refused(429, "rate.limited");
    login(&from("198.51.100.7"), PASSWORD).await.ok(200);
}

#[tokio::test]
async fn stripped_upgrade_header_logs_the_proxy_setting_to_add() {
    let org = Org::fresh().await;
    let practice = crate::fixtures::practice(&org.admin.api, &[]).await;
    let path = format!("/api/v1/rooms/{}/socket", crate::fixtures::id(&practice));
    org.node.api().get(&path).await.refused(426, "input.invalid");
    let lost = org.node.api().with("sec-websocket-key", "dGhlIHNhbXBsZSBub25jZQ==");
    let problem = lost.get(&path).await.refused(426, "room.blocked");
    assert!(text(&problem["detail"]).contains("proxy_set_header Upgrade $http_upgrade"));
    org.node.api().get(&path).await.refused(426, "room.blocked");
    let is_logged = || org.node.stderr().contains("proxy_set_header Upgrade $http_upgrade");
    until("a line in the log", async || is_logged().then_some(())).await;
}

#[tokio::test]
async fn browser_behind_a_host_rewriting_proxy_can_open_room_sockets() {
    let org = Org::fresh().await;
    let practice = crate::fixtures::practice(&org.admin.api, &[]).await;
    let id = crate::fixtures::id(&practice);
    let cookies = login(&org.node.api(), PASSWORD).await.cookies();
    let page = org.node.api().with("cookie", &cookies.pair);
    let page = page.with("origin", "https://rooms.example.org");
    let page = page.with("x-csrf-token", &cookies.csrf);
    let ticket = async |api: &Api| {
        let path = format!("/api/v1/interviews/{id}/ticket");
        text(&api.post(&path, json!({})).await.ok(201)["socket"])
    };
    let own = ticket(&page).await;
    assert!(own.contains("?page="), "{own}");
    // Other origins cannot use it, and an API client always gets the plain path.
    let opens = async |path: &str, origin: &str| {
        let api = org.node.api().with("origin", origin);
        api.get(path).await.status
    };
    assert_eq!(opens(&own, "https://rooms.example.org").await, 426);
    assert_eq!(opens(&own, "https://evil.example.org").await, 403);
    let api_client = org.admin.api.clone().with("origin", "https://evil.example.org");
    let plain = ticket(&api_client).await;
    assert_eq!(plain, format!("/api/v1/rooms/{id}/socket"));
    assert_eq!(opens(&plain, "https://evil.example.org").await, 403);
}

#[tokio::test]
async fn join_token_output_has_working_commands_or_names_the_missing_setting() {
    let node = Node::start();
    let output = run(node.command().args(["cluster", "token"]), b"");
    let output = String::from_utf8(output.stderr).unwrap();
    assert!(output.contains("No other machine can join yet"), "{output}");
    let all = Node::start_with(&["--listen", "0.0.0.0:0"]);
    let output = run(all.command().args(["cluster", "token"]), b"");
    let output = String::from_utf8(output.stderr).unwrap();
    // A machine without a network can only name loopback.
    let reached = Path::new("/proc/net/fib_trie").exists() && !output.contains("No other machine");
    assert!(!reached || !output.contains("join http://127."), "{output}");
    assert!(!output.contains("join http://0.0.0.0"), "{output}");
}
