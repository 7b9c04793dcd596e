//! Scheduled key rotation: the next signing key is published a week before it signs.

use rusqlite::Connection;
use serde_json::{Value, json};

use super::api_tokens::kids;
use crate::api::{Api, text};
use crate::deadline::until;
use crate::org::{Org, PASSWORD, Person};

const KEYS: &str = "/api/v1/admin/keys";
const ROTATE: &str = "/api/v1/admin/keys/rotate";

impl Org {
    /// Stops the node and ages the keys by this many days.
    async fn age_keys(&mut self, days: i64) {
        assert_eq!(self.node.terminate(), 0);
        let state = Connection::open(self.node.data_dir().join("state.db")).unwrap();
        let ms = days * 24 * 60 * 60 * 1_000;
        for sql in [
            "UPDATE cluster SET founded_at = founded_at - ?1",
            "UPDATE signing_key_age SET made_at = made_at - ?1",
            "UPDATE next_key SET made_at = made_at - ?1",
        ] {
            state.execute(sql, [ms]).unwrap();
        }
        drop(state);
        self.node.restart();
        self.admin.api = self.admin.api.at(self.node.address());
    }
}

/// Waits until there is a next key, and returns the keys.
async fn with_next(admin: &Api) -> Value {
    until("the next key is told", async || {
        let keys = admin.get(KEYS).await.ok(200);
        (keys["next"] != Value::Null).then_some(keys)
    })
    .await
}

async fn login(org: &Org) -> (Person, String) {
    let body = json!({"email": org.admin.email, "password": PASSWORD});
    let login = org.node.api().post("/api/v1/auth/login", body).await.ok(200);
    let token = text(&login["access_token"]);
    (Person::of(&org.node.api(), login), kid_of(&token))
}

/// The key id in a token's header.
fn kid_of(token: &str) -> String {
    use base64::Engine;
    let head = token.split('.').next().unwrap();
    let head = base64::engine::general_purpose::URL_SAFE_NO_PAD.decode(head).unwrap();
    text(&serde_json::from_slice::<Value>(&head).unwrap()["kid"])
}

#[tokio::test]
async fn next_signing_key_is_published_before_it_is_used() {
    let mut org = Org::start().await;
    let first = kids(&org.admin.api).await;
    assert_eq!((first.len(), &org.admin.api.get(KEYS).await.ok(200)["next"]), (1, &Value::Null));

    org.age_keys(84).await;
    let key_list = with_next(&org.admin.api).await;
    let next = text(&key_list["next"]["kid"]);
    assert_eq!((&key_list["kid"], &key_list["former"]), (&json!(first[0]), &json!([])));
    assert_eq!(kids(&org.admin.api).await, [first[0].clone(), next.clone()]);
    assert_eq!(login(&org).await.1, first[0], "it signs nothing yet");

    // The next key is published for a full week, however old the current one is.
    org.age_keys(6).await;
    let keys = org.admin.api.get(KEYS).await.ok(200);
    assert_eq!((&keys["kid"], &keys["next"]["kid"]), (&json!(first[0]), &json!(next)));
    let (old_session, kid) = login(&org).await;
    assert_eq!(kid, first[0]);

    org.age_keys(1).await;
    let turned = until("the next key signs", async || {
        let keys = old_session.api.at(org.node.address()).get(KEYS).await.ok(200);
        (keys["kid"] == next.as_str()).then_some(keys)
    })
    .await;
    assert_eq!((&turned["next"], &turned["former"]), (&Value::Null, &json!([first[0]])));
    assert_eq!(kids(&org.admin.api).await, [next.clone(), first[0].clone()], "no other one");
    let (new_session, kid) = login(&org).await;
    assert_eq!(kid, next);
    new_session.api.get("/api/v1/me").await.ok(200);
    let log = org.node.command().args(["audit", "export"]).output().unwrap();
    let log = String::from_utf8(log.stdout).unwrap();
    assert_eq!((log.matches("key.prepare").count(), log.matches("key.rotate").count()), (1, 1));
}

#[tokio::test]
async fn admin_can_activate_or_discard_the_next_signing_key() {
    let mut org = Org::start().await;
    let first = kids(&org.admin.api).await.remove(0);
    org.age_keys(84).await;
    let waiting = text(&with_next(&org.admin.api).await["next"]["kid"]);
    let rotated = org.admin.api.post(ROTATE, json!({})).await.ok(200);
    assert_eq!((&rotated["kid"], &rotated["next"]), (&json!(waiting), &Value::Null));
    assert_eq!(kids(&org.admin.api).await, [waiting.clone(), first]);
    let (admin, kid) = login(&org).await;
    assert_eq!(kid, waiting);

    // An immediate rotation also discards the next key, which was stored beside the leaked one.
    org.admin = admin;
    org.age_keys(84).await;
    let next = text(&with_next(&org.admin.api).await["next"]["kid"]);
    let at_once = json!({"at_once": true});
    let rotated = org.admin.api.post(ROTATE, at_once).await.ok(200);
    let fresh = text(&rotated["kid"]);
    assert!(fresh != next && fresh != waiting, "{rotated}");
    org.admin.api.get("/api/v1/me").await.refused(401, "auth.invalid");
    let (admin, kid) = login(&org).await;
    assert_eq!(kid, fresh);
    let all = kids(&admin.api).await;
    assert!(!all.contains(&next) && !all.contains(&waiting), "{all:?}");
    assert_eq!(admin.api.get(KEYS).await.ok(200)["next"], Value::Null);
    // Rotation also works without a next key.
    let rotated = admin.api.post(ROTATE, json!({})).await.ok(200);
    assert_eq!(rotated["former"][0], json!(fresh), "{rotated}");
    assert_ne!(rotated["kid"], json!(fresh));
}
