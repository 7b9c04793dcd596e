//! Sessions, password changes and the second factor.

use std::time::{SystemTime, UNIX_EPOCH};

use aws_lc_rs::hmac;
use hyper::Method;
use serde_json::{Value, json};

use crate::api::{Api, items, text};
use crate::fixtures;
use crate::org::{Org, PASSWORD, Person, shared};
use crate::socket::Socket;

const TOTP: &str = "/api/v1/me/totp";
const LOGIN: &str = "/api/v1/auth/login";

/// The TOTP code `steps` from now, implemented independently from RFC 6238.
pub(crate) fn code(secret: &str, steps: i64) -> String {
    let letters = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    let (mut bits, mut held, mut key) = (0u32, 0, Vec::new());
    for letter in secret.bytes() {
        let five = letters.iter().position(|known| *known == letter).unwrap() as u32;
        (bits, held) = (bits << 5 | five, held + 5);
        if held >= 8 {
            held -= 8;
            key.push((bits >> held) as u8);
            bits &= (1 << held) - 1;
        }
    }
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs() as i64;
    let step = now / 30 + steps;
    let key = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, &key);
    let tag = hmac::sign(&key, &step.to_be_bytes());
    let at = usize::from(tag.as_ref()[19] & 15);
    let word = u32::from_be_bytes(tag.as_ref()[at..at + 4].try_into().unwrap());
    format!("{:06}", (word & 0x7fff_ffff) % 1_000_000)
}

pub(super) async fn sign_in(api: &Api, person: &Person, code: Option<&str>) -> crate::api::Reply {
    let mut body = json!({"email": person.email, "password": PASSWORD});
    if let Some(code) = code {
        body["code"] = json!(code);
    }
    api.post(LOGIN, body).await
}

#[tokio::test]
async fn sessions_are_listed_and_revoking_them_closes_their_sockets() {
    let org = shared().await;
    let person = org.person("candidate").await;
    let api = org.node.api();
    let second = Person::of(&api, sign_in(&api, &person, None).await.ok(200));
    let agent = "Mozilla/5.0 (Android 16; Mobile; rv:143.0) Gecko/143.0 Firefox/143.0";
    let phone = api.clone().with("user-agent", agent);
    let third = Person::of(&api, sign_in(&phone, &person, None).await.ok(200));
    let list = items(&person.api.get("/api/v1/me/sessions").await.ok(200));
    assert_eq!((&list[0]["browser"], &list[0]["device"]), (&json!("Firefox"), &json!("Android")));
    assert_eq!(list[1]["browser"], Value::Null);
    let current: Vec<bool> = list.iter().map(|login| login["current"] == true).collect();
    assert_eq!(current, [false, false, true], "the newest first");
    let practice = fixtures::started(&second.api).await;
    let mut socket = Socket::join(&second.api, &practice, Some(0)).await;
    let one = format!("/api/v1/me/sessions/{}", text(&list[1]["id"]));
    org.person("candidate").await.api.delete(&one).await.refused(404, "not_found");
    person.api.delete(&one).await.ok(204);
    socket.ends(Some("session_ended"), 1008).await;
    second.api.get("/api/v1/me").await.refused(401, "auth.expired");
    third.api.get("/api/v1/me").await.ok(200);
    person.api.delete(&one).await.refused(404, "not_found");
    person.api.delete("/api/v1/me/sessions").await.ok(204);
    third.api.get("/api/v1/me").await.refused(401, "auth.expired");
    assert_eq!(items(&person.api.get("/api/v1/me/sessions").await.ok(200)).len(), 1);
}

#[tokio::test]
async fn password_change_needs_the_old_one_and_revokes_other_sessions() {
    let org = shared().await;
    let (person, api) = (org.person("candidate").await, org.node.api());
    let other = Person::of(&api, sign_in(&api, &person, None).await.ok(200));
    let path = "/api/v1/me/password";
    let body = |current: &str, new: &str| json!({"current_password": current, "new_password": new});
    let wrong = person.api.post(path, body("not this one", "another long sentence")).await;
    assert_eq!(wrong.wrong_fields("input.invalid"), ["current_password"]);
    let short = person.api.post(path, body(PASSWORD, "short")).await;
    assert_eq!(short.wrong_fields("input.invalid"), ["new_password"]);
    person.api.post(path, body(PASSWORD, "another long sentence")).await.ok(204);
    person.api.get("/api/v1/me").await.ok(200);
    other.api.get("/api/v1/me").await.refused(401, "auth.expired");
    sign_in(&api, &person, None).await.refused(401, "auth.invalid");
    let login = json!({"email": person.email, "password": "another long sentence"});
    api.post(LOGIN, login).await.ok(200);
}

/// Sets up a second factor and returns the secret and the recovery codes.
pub(super) async fn with_factor(person: &Person) -> (String, Vec<String>) {
    let enrolment = person.api.post(TOTP, json!({"password": PASSWORD})).await.ok(201);
    let secret = text(&enrolment["secret"]);
    assert!(text(&enrolment["uri"]).starts_with("otpauth://totp/Lighthouse:"), "{enrolment}");
    let confirm = format!("{TOTP}/confirm");
    let wrong = person.api.post(&confirm, json!({"code": "000000x"})).await;
    assert_eq!(wrong.wrong_fields("input.invalid"), ["code"]);
    let body = json!({"code": code(&secret, -1)});
    let confirmed = person.api.post(&confirm, body).await.ok(200);
    let codes: Vec<String> =
        confirmed["recovery_codes"].as_array().unwrap().iter().map(text).collect();
    (secret, codes)
}

#[tokio::test]
async fn password_alone_cannot_sign_in_with_a_second_factor() {
    let mut org = Org::start().await;
    let person = org.person("candidate").await;
    let wrong = person.api.post(TOTP, json!({"password": "not this one"})).await;
    assert_eq!(wrong.wrong_fields("input.invalid"), ["password"]);
    let (secret, codes) = with_factor(&person).await;
    assert_eq!(codes.len(), 10);
    assert_eq!(person.api.get("/api/v1/me").await.ok(200)["second_factor"], true);
    person.api.post(TOTP, json!({"password": PASSWORD})).await.refused(409, "conflict.state");

    // It survives a restart.
    org.crash();
    let api = org.node.api();
    sign_in(&api, &person, None).await.refused(401, "auth.second_factor");
    sign_in(&api, &person, Some("")).await.refused(401, "auth.second_factor");
    let wrong = json!({"email": person.email, "password": "not this one"});
    api.post(LOGIN, wrong).await.refused(401, "auth.invalid");
    for wrong in ["000000x", "12345", "aaaa-bbbb-cccc-dddd", &code(&secret, 9)] {
        sign_in(&api, &person, Some(wrong)).await.refused(401, "auth.invalid");
    }
    let now = code(&secret, 0);
    sign_in(&api, &person, Some(&now)).await.ok(200);
    sign_in(&api, &person, Some(&now)).await.refused(401, "auth.invalid");
    // An unused older code is rejected after a newer one.
    sign_in(&api, &person, Some(&code(&secret, -1))).await.refused(401, "auth.invalid");
    let typed = codes[3].to_uppercase().replace('-', " ");
    sign_in(&api, &person, Some(&typed)).await.ok(200);
    sign_in(&api, &person, Some(&codes[3])).await.refused(401, "auth.invalid");

    // A person who lost their device and codes needs an admin.
    let reset = format!("/api/v1/people/{}/totp", person.id);
    let person_api = person.api.at(org.node.address());
    person_api.delete(&reset).await.refused(403, "access.denied");
    org.admin.api.delete(&reset).await.ok(204);
    org.admin.api.delete(&reset).await.refused(404, "not_found");
    sign_in(&api, &person, None).await.ok(200);
    let log = items(&org.admin.api.get("/api/v1/admin/audit").await.ok(200));
    let actions: Vec<&Value> = log.iter().map(|row| &row["action"]).collect();
    for action in ["totp.add", "totp.remove", "session.open"] {
        assert!(actions.contains(&&json!(action)), "{action} in {actions:?}");
    }
}

#[tokio::test]
async fn unconfirmed_second_factor_is_ignored_and_removal_needs_the_password() {
    let org = shared().await;
    let (person, api) = (org.person("candidate").await, org.node.api());
    // An unconfirmed second factor does not lock the person out.
    person.api.post(TOTP, json!({"password": PASSWORD})).await.ok(201);
    sign_in(&api, &person, None).await.ok(200);
    with_factor(&person).await;
    let remove =
        |password: &str| person.api.call(Method::DELETE, TOTP).json(&json!({"password": password}));
    let wrong = remove("not this one").send().await;
    assert_eq!(wrong.wrong_fields("input.invalid"), ["password"]);
    remove(PASSWORD).send().await.ok(204);
    sign_in(&api, &person, None).await.ok(200);
    org.node.api().get("/api/v1/me/sessions").await.refused(401, "auth.missing");
}

#[tokio::test]
async fn wrong_codes_are_rate_limited_per_account_across_addresses() {
    let wrapper = ["env", "GREENROOM_TRUSTED_PROXIES=127.0.0.0/8"].map(str::to_owned);
    let org = Org::start_in(&wrapper).await;
    let person = org.person("candidate").await;
    let (secret, _) = with_factor(&person).await;
    let from = |n: usize| org.node.api().with("x-forwarded-for", &format!("2001:db8:{n:x}::1"));
    // Attempts with a wrong password do not use up the code attempts.
    for n in 0..15 {
        let body = json!({"email": person.email, "password": "not this one", "code": "000000"});
        from(n).post(LOGIN, body).await.refused(401, "auth.invalid");
    }
    sign_in(&from(100), &person, Some(&code(&secret, 0))).await.ok(200);
    for n in 0..10 {
        sign_in(&from(n), &person, Some("000000x")).await.refused(401, "auth.invalid");
    }
    sign_in(&from(200), &person, Some("000000x")).await.refused(429, "rate.limited");
    // Other accounts are not locked out.
    let other = org.person("candidate").await;
    sign_in(&from(0), &other, None).await.ok(200);
}
