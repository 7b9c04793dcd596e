//! Webhook and email delivery, against a mock webhook receiver and a mock SMTP server.

pub(super) mod ear;
pub(crate) mod office;
mod schedule;

use ear::Ear;
use greenroom_auth::webhook_signature::WebhookSigner;
use hyper::Method;
use office::Office;
use serde_json::{Value, json};

use crate::api::{Api, items, text};
use crate::deadline::until;
use crate::node::{Node, run};
use crate::org::{Org, Person, fresh_email};
use crate::scene;

const SECRET: &str = "whsec_AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

async fn with(settings: &[String]) -> Org {
    let mut within = vec!["env".to_owned()];
    within.extend_from_slice(settings);
    Org::on(Node::start_in(&within, "127.0.0.1:0")).await
}

fn file(text: &str) -> tempfile::NamedTempFile {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(file.path(), text).unwrap();
    file
}

/// A live interview and its owner.
async fn live(org: &Org) -> (Person, Value) {
    let owner = org.person("interviewer").await;
    let body = json!({"kind": "live", "title": "Porter"});
    let interview = owner.api.post("/api/v1/interviews", body).await.ok(201);
    (owner, interview)
}

/// The only interviewer submits a scorecard.
async fn rate(owner: &Api, interview: &Value) {
    let own = scene::path(interview, "/scorecards/me");
    owner.put(&own, json!({"recommendation": "yes"})).await.ok(200);
    owner.post(&format!("{own}/submit"), json!({})).await.ok(200);
}

/// Waits until the interview's newest delivery has this state, and returns it.
async fn logged(org: &Org, interview: &Value, state: &str) -> Value {
    until(state, async || {
        let log = org.admin.api.get("/api/v1/admin/deliveries").await.ok(200);
        let mut lines = items(&log).into_iter();
        lines.find(|line| line["interview_id"] == interview["id"] && line["state"] == state)
    })
    .await
}

#[tokio::test]
async fn a_webhook_hears_ids_alone_and_can_tell_who_speaks() {
    let (ear, other, secret) = (Ear::open().await, Ear::open().await, file(SECRET));
    let hooks = json!([
        {"name": "ATS", "url": ear.url, "secret_file": secret.path()},
        {"name": "Board", "url": other.url, "secret_file": secret.path(),
            "events": ["decision.made"]},
    ]);
    let org = with(&[format!("GREENROOM_WEBHOOKS={hooks}")]).await;
    let (owner, interview) = live(&org).await;
    rate(&owner.api, &interview).await;
    let line = logged(&org, &interview, "sent").await;
    assert_eq!((&line["webhook"], &line["event"]), (&json!("ATS"), &json!("scorecard.submitted")));

    let heard = ear.heard();
    assert_eq!(heard.len(), 1, "{heard:?}");
    let (head, body) = &heard[0];
    let said: Value = serde_json::from_str(body).unwrap();
    let wanted = json!({"id": line["id"], "event": "scorecard.submitted", "at": line["at"],
        "interview_id": interview["id"]});
    assert_eq!(said, wanted);
    assert!(head.starts_with("POST /in?from=greenroom HTTP/1.1"), "{head}");
    let header = |name: &str| {
        let line = head.lines().find_map(|line| line.strip_prefix(&format!("{name}: ")));
        line.unwrap_or_else(|| panic!("{name} is missing in {head}")).to_owned()
    };
    assert_eq!(header("webhook-id"), text(&line["id"]));
    let second = header("webhook-timestamp").parse().unwrap();
    let signature = WebhookSigner::open(SECRET).unwrap().sign(&header("webhook-id"), second, body);
    assert_eq!(header("webhook-signature"), signature);
    assert!(other.heard().is_empty(), "it listens to decisions only");
}

#[tokio::test]
async fn a_refusal_ends_it_and_trouble_does_not() {
    let (ear, secret) = (Ear::open().await, file(SECRET));
    let hooks = json!([{"name": "ATS", "url": ear.url, "secret_file": secret.path()}]);
    let org = with(&[format!("GREENROOM_WEBHOOKS={hooks}")]).await;
    for (status, state) in [(410, "failed"), (302, "waiting"), (503, "waiting")] {
        ear.will_say(status);
        let (owner, interview) = live(&org).await;
        rate(&owner.api, &interview).await;
        let tried = async || {
            let line = logged(&org, &interview, state).await;
            (line["attempts"] == 1).then_some(line)
        };
        let line = until("the first try", tried).await;
        assert_eq!(line["error"], format!("it responded with status {status}"));
        assert_eq!(line["again_at"].is_null(), state == "failed", "{line}");
    }
}

/// Schedules a candidate without an account, and returns their email address.
async fn appointed(owner: &Api, interview: &Value) -> String {
    let guest = fresh_email("guest");
    let body = json!({"email": guest, "part": "candidate"});
    owner.post(&scene::path(interview, "/members"), body).await.ok(201);
    let body = json!({"starts_at": "2035-01-15T09:00:00Z", "minutes": 45,
        "time_zone": "Europe/Berlin"});
    owner.put(&scene::path(interview, "/appointment"), body).await.ok(200);
    guest
}

async fn letters(office: &Office, to: &str, count: usize) -> Vec<String> {
    until("the letters", async || {
        let letters = office.letters(to);
        (letters.len() >= count).then_some(letters)
    })
    .await
}

#[tokio::test]
async fn a_candidate_gets_a_link_of_their_own_and_hears_when_it_is_off() {
    let office = Office::open().await;
    let port = format!("GREENROOM_MAIL_PORT={}", office.port);
    let settings = [
        "GREENROOM_MAIL_HOST=127.0.0.1",
        &port,
        "GREENROOM_MAIL_SECURITY=none",
        "GREENROOM_MAIL_FROM=rooms@example.org",
    ];
    let org = with(&settings.map(str::to_owned)).await;
    let (owner, interview) = live(&org).await;
    let second = org.person("interviewer").await;
    let body = json!({"person_id": second.id, "part": "interviewer"});
    owner.api.post(&scene::path(&interview, "/members"), body).await.ok(201);
    let guest = appointed(&owner.api, &interview).await;

    let letter = letters(&office, &guest, 1).await.remove(0);
    for part in [
        "\r\nSubject: Interview with Lighthouse: Porter\r\n",
        "When: Monday, 15 January 2035, 10:00 (Europe/Berlin, UTC+1)",
        "; method=REQUEST\r\n",
        "METHOD:REQUEST\r\n",
        &format!("<{}>\r\n", owner.email),
    ] {
        assert!(letter.contains(part), "{part}: {letter}");
    }
    assert!(!letter.contains(&second.email), "{letter}");
    let token = letter.split("/invite#").nth(1).and_then(|rest| rest.split("\r\n").next()).unwrap();
    let visit = org.node.api().post("/api/v1/auth/accept", json!({"token": token})).await.ok(200);
    assert_eq!(visit["person"]["email"], guest);
    let letter = letters(&office, &second.email, 1).await.remove(0);
    assert!(letter.contains(&format!("/rooms/{}", scene::id(&interview))), "{letter}");
    assert!(!letter.contains("/invite#") && !letter.contains(&guest), "{letter}");

    // A replayed request sends no second notification.
    let cancel = scene::path(&interview, "/cancel");
    for _ in 0..2 {
        owner.api.call(Method::POST, &cancel).key("off").json(&json!({})).send().await.ok(200);
    }
    letters(&office, &owner.email, 2).await;
    letters(&office, &second.email, 2).await;
    let theirs = letters(&office, &guest, 2).await;
    assert_eq!(theirs.len(), 2);
    assert!(theirs[1].contains("\r\nSubject: Cancelled: ") && theirs[1].contains("METHOD:CANCEL"));
    let log = org.admin.api.get("/api/v1/admin/deliveries").await.ok(200);
    assert_eq!(items(&log).len(), 6, "three people, twice: {log}");
}

#[tokio::test]
async fn letters_and_passwords_go_through_tls_or_not_at_all() {
    let (office, pem) = Office::open_tls("localhost").await;
    let (authority, password) = (file(&pem), file("sesame\n"));
    let on = |port: u16| {
        [
            "GREENROOM_MAIL_HOST=localhost".to_owned(),
            format!("GREENROOM_MAIL_PORT={port}"),
            "GREENROOM_MAIL_FROM=rooms@example.org".to_owned(),
            "GREENROOM_MAIL_USERNAME=rooms".to_owned(),
            format!("GREENROOM_MAIL_PASSWORD_FILE={}", password.path().display()),
            format!("GREENROOM_MAIL_CA_FILE={}", authority.path().display()),
        ]
    };
    let org = with(&on(office.port)).await;
    let (owner, interview) = live(&org).await;
    let guest = appointed(&owner.api, &interview).await;
    letters(&office, &guest, 1).await;
    let heard = office.heard();
    let place = |what: &str| heard.iter().position(|line| line.starts_with(what)).unwrap();
    assert!(place("(in TLS)") < place("AUTH") && place("AUTH") < place("MAIL"), "{heard:?}");

    let open = Office::open().await;
    let org = with(&on(open.port)).await;
    let (owner, interview) = live(&org).await;
    appointed(&owner.api, &interview).await;
    let why = async || {
        let line = logged(&org, &interview, "waiting").await;
        line["error"].as_str().map(str::to_owned)
    };
    let why = until("the first try", why).await;
    assert!(why.contains("STARTTLS"), "{why}");
    let told = open.heard();
    assert!(!told.iter().any(|line| line.starts_with("MAIL") || line.starts_with("AUTH")));
}

#[test]
fn settings_that_cannot_be_meant_are_told_by_a_check_and_at_the_start() {
    let short = file("sesame");
    let path = short.path().display().to_string();
    let hook = json!([{"name": "ATS", "url": "https://127.0.0.1:9", "secret_file": path}]);
    let hook = hook.to_string();
    let host = |host: &'static str| ("GREENROOM_MAIL_HOST", host);
    let from = ("GREENROOM_MAIL_FROM", "rooms@example.org");
    let in_clear = ("GREENROOM_MAIL_SECURITY", "none");
    for (settings, words) in [
        (vec![from], "mail.from is set and mail.host is not"),
        (vec![host("mail.example.org")], "mail.from is not"),
        (vec![host("localhost"), from, ("GREENROOM_MAIL_USERNAME", "a")], "require each other"),
        (vec![host("mail.example.org"), from, in_clear], "is not this machine"),
        (
            vec![host("localhost"), from, ("GREENROOM_MAIL_CA_FILE", path.as_str())],
            "contains no certificate",
        ),
        (vec![("GREENROOM_WEBHOOKS", hook.as_str())], "6 bytes, but at least 24 are needed"),
    ] {
        let node = Node::on(|_| {});
        for command in [&["serve"][..], &["config", "check"]] {
            let mut greenroom = node.command();
            greenroom.env("GREENROOM_LISTEN", "127.0.0.1:0").envs(settings.iter().copied());
            let output = run(greenroom.args(command), b"");
            let said = String::from_utf8_lossy(&output.stderr);
            assert_eq!(output.status.code(), Some(2), "{command:?}: {said}");
            assert!(said.contains(words) && !said.contains("sesame"), "{command:?}: {said}");
        }
    }
}
