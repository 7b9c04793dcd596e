//! Email through Microsoft 365 and Google.

mod form;
mod handover;
mod queue;
mod refusals;

use aws_lc_rs::encoding::{AsDer, Pkcs8V1Der};
use aws_lc_rs::rsa::{KeyPair, KeySize};
use aws_lc_rs::signature::KeyPair as _;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use jsonwebtoken::{Algorithm, DecodingKey, Validation};
use serde_json::{Value, json};

use super::http_mock::{HttpMock, Request, Response};
use super::smtp_mock::{MAILBOX, SmtpMock};
use super::{Settings, assert_has, delivery, doctor, file, path_of, retry_path, start, test};
use crate::api::{Api, items};
use crate::fixtures;
use crate::node::Node;

const MAIL: &str = "/api/v1/admin/mail";
const CLIENT_SECRET: &str = "8Q~client+secret";

fn settings(server: &SmtpMock, more: Settings) -> Settings {
    let base = [("MAIL_HOST", "127.0.0.1"), ("MAIL_SECURITY", "none"), ("MAIL_FROM", MAILBOX)];
    let base = base.into_iter().map(|(name, value)| (name, value.to_owned()));
    base.chain([("MAIL_PORT", server.port.to_string())]).chain(more).collect()
}

fn client(endpoint: &HttpMock, secret_file: String) -> Settings {
    vec![
        ("MAIL_OAUTH_TOKEN_URL", format!("{}/tenant/oauth2/v2.0/token", endpoint.url)),
        ("MAIL_OAUTH_CLIENT_ID", "app".to_owned()),
        ("MAIL_OAUTH_CLIENT_SECRET_FILE", secret_file),
    ]
}

/// A form field, still percent-encoded.
fn field<'a>(request: &'a Request, name: &str) -> &'a str {
    let mut pairs = request.body.split('&').filter_map(|pair| pair.split_once('='));
    pairs.find(|(key, _)| *key == name).map_or("", |(_, value)| value)
}

fn issue(server: &SmtpMock, token: String, expires_in: u32, refresh: Option<String>) -> Response {
    server.state().token = token.clone();
    let body = json!({"token_type": "Bearer", "access_token": token, "expires_in": expires_in,
        "refresh_token": refresh});
    Response::new(200, body)
}

async fn invite(admin: &Api, email: &str) {
    let live = admin.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let guest = json!({"email": email, "part": "candidate"});
    admin.post(&fixtures::path(&live, "/members"), guest).await.ok(201);
    let time = json!({"starts_at": "2035-01-15T09:00:00Z", "minutes": 45, "time_zone": "Etc/UTC"});
    admin.put(&fixtures::path(&live, "/appointment"), time).await.ok(200);
}

#[tokio::test]
async fn microsoft_365_refusals_keep_an_email_queued_until_they_are_fixed() {
    let (server, endpoint) = (SmtpMock::start().await, HttpMock::start().await);
    let secret = file(CLIENT_SECRET);
    let oauth = settings(&server, client(&endpoint, path_of(&secret)));
    let org = start(&oauth).await;
    let admin = &org.admin.api;
    let password =
        vec![("MAIL_USERNAME", MAILBOX.into()), ("MAIL_PASSWORD_FILE", path_of(&secret))];
    for (login, words) in [(vec![], ["5.7.57", "mail.username"]), (password, ["5.7.30", "OAuth"])] {
        let (status, what) = doctor(&org.node, &settings(&server, login), "801").await;
        assert_eq!(status, "fail");
        assert_has(what, &words);
    }

    let expired = format!("AADSTS7000222: The provided client secret {CLIENT_SECRET} is expired.");
    let expired = json!({"error": "invalid_client", "error_description": expired});
    endpoint.respond(move |_| Response::new(401, &expired));
    let failed = test(admin, json!({"kind": "mail"})).await;
    assert_has(&failed, &["invalid_client: AADSTS7000222", "secret [hidden] is", "mail.oauth_"]);
    let (smtp, mut issued) = (server.clone(), 0);
    endpoint.respond(move |request| {
        let fields = ["grant_type", "client_id", "client_secret", "scope"];
        let scope = "https%3A%2F%2Foutlook.office365.com%2F.default";
        let expected = ["client_credentials", "app", "8Q~client%2Bsecret", scope];
        assert_eq!(fields.map(|name| field(request, name)), expected);
        issued += 1;
        issue(&smtp, format!("token-{issued}"), 3_599, None)
    });
    server.state().denies_send_as = true;
    assert_eq!(test(admin, json!({"kind": "mail"})).await["ok"], true);
    assert_has(test(admin, json!({"kind": "mail", "send_email": true})).await, &["5.7.60"]);

    invite(admin, "ina@bücher.example").await;
    let is_guest = |one: &Value| one["person_id"] != org.admin.id.as_str();
    let queued = delivery(admin, |one| is_guest(one) && one["attempts"] == 1).await;
    assert_has(&queued, &["\"state\":\"waiting\"", "5.7.60", "mail.from"]);
    for path in ["/api/v1/admin/overview", "/api/v1/admin/notices"] {
        assert_has(admin.get(path).await.ok(200), &["delivery.mail", "still queued", "5.7.60"]);
    }
    assert_eq!(endpoint.requests().len(), 2, "a token is reused");

    // The permission is granted, and the cached token is revoked.
    server.state().denies_send_as = false;
    server.state().token.clear();
    admin.post(&retry_path(&queued), json!({})).await.ok(200);
    delivery(admin, |one| one["id"] == queued["id"] && one["state"] == "sent").await;
    let emails = server.state().emails.clone();
    let (_, email) = emails.iter().find(|(to, _)| to == "TO:<ina@xn--bcher-kva.example>").unwrap();
    assert!(email.is_ascii(), "{email}");

    invite(admin, "gone@example.net").await;
    let failed = delivery(admin, |one| one["state"] == "failed").await;
    assert_eq!(failed["error"], "the mail server responded with 550: 5.1.1 [address] User unknown");
    let unsent = admin.get("/api/v1/admin/deliveries?unsent=true").await.ok(200);
    assert!(
        items(&unsent).contains(&failed) && items(&unsent).iter().all(|one| one["state"] != "sent")
    );
    let log = org.node.stderr();
    assert!(
        log.contains("AADSTS7000222") && !log.contains(CLIENT_SECRET) && !log.contains("gone@")
    );
}

#[tokio::test]
async fn google_takes_a_service_account_or_a_refresh_token() {
    let (server, endpoint) = (SmtpMock::start().await, HttpMock::start().await);
    server.state().is_gmail = true;
    let key = KeyPair::generate(KeySize::Rsa2048).unwrap();
    let der = STANDARD.encode(AsDer::<Pkcs8V1Der<'_>>::as_der(&key).unwrap().as_ref());
    let pem = ["BEGIN", "END"].map(|end| format!("-----{end} PRIVATE KEY-----\n"));
    let url = format!("{}/token", endpoint.url);
    let account = json!({"type": "service_account", "client_email": "mailer@p.example",
        "token_uri": url, "private_key": pem.join(&format!("{der}\n"))});
    let account = file(&account.to_string());
    let (smtp, public) = (server.clone(), DecodingKey::from_rsa_der(key.public_key().as_ref()));
    endpoint.respond(move |request| {
        let grant = "urn%3Aietf%3Aparams%3Aoauth%3Agrant-type%3Ajwt-bearer";
        assert_eq!(field(request, "grant_type"), grant);
        let mut rules = Validation::new(Algorithm::RS256);
        rules.set_audience(&[&url]);
        let jwt = jsonwebtoken::decode::<Value>(field(request, "assertion"), &public, &rules);
        let claims = jwt.unwrap().claims;
        let expected = ["mailer@p.example", MAILBOX, "https://mail.google.com/"];
        assert_eq!(["iss", "sub", "scope"].map(|name| claims[name].as_str().unwrap()), expected);
        issue(&smtp, "ya29.delegated".to_owned(), 3_600, None)
    });
    let delegated = settings(&server, vec![("MAIL_OAUTH_SERVICE_ACCOUNT_FILE", path_of(&account))]);
    let (status, what) = doctor(&Node::on(|_| {}), &delegated, "801").await;
    assert_eq!(status, "ok", "{what}");

    // These tokens are about to expire, and each refresh token works once.
    let (smtp, mut issued) = (server.clone(), 0);
    endpoint.respond(move |request| {
        let sent = [field(request, "grant_type"), field(request, "refresh_token")];
        assert_eq!(sent, ["refresh_token", &format!("refresh-{issued}")]);
        issued += 1;
        issue(&smtp, format!("ya29.{issued}"), 60, Some(format!("refresh-{issued}")))
    });
    let (secret, refresh) = (file(CLIENT_SECRET), file("refresh-0\n"));
    let mut personal = settings(&server, client(&endpoint, path_of(&secret)));
    personal.push(("MAIL_OAUTH_REFRESH_TOKEN_FILE", path_of(&refresh)));
    let mut org = start(&personal).await;
    let admin = &org.admin.api;
    for _ in 0..2 {
        assert_eq!(test(admin, json!({"kind": "mail", "send_email": true})).await["ok"], true);
    }
    assert_eq!((endpoint.requests().len(), server.state().emails.len()), (3, 2));

    endpoint.respond(|_| Response::new(200, json!({"access_token": "ya29.wrong-scope"})));
    let logins = server.state().logins;
    invite(admin, "sam@example.net").await;
    let is_refused = |one: &Value| one["state"] == "waiting" && one["attempts"] == 1;
    delivery(admin, |one| is_refused(one) && one["person_id"] == org.admin.id.as_str()).await;
    let queued = delivery(admin, |one| is_refused(one) && one["person_id"] != *org.admin.id).await;
    assert_has(&queued["error"], &["535", "Username and Password not accepted"]);
    assert_eq!(server.state().logins, logins + 1, "one refused login for both emails");

    // After a second failure the next attempt is a minute away, but a restart does not wait.
    admin.post(&retry_path(&queued), json!({})).await.ok(200);
    delivery(admin, |one| one["id"] == queued["id"] && one["attempts"] == 2).await;
    server.state().token = "ya29.wrong-scope".to_owned();
    org.crash();
    delivery(&org.admin.api, |one| one["id"] == queued["id"] && one["state"] == "sent").await;
}
