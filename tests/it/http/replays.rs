//! Every POST in the OpenAPI document is executed once under an idempotency key and then replayed.
//!
//! A route that is not tested here is listed with the reason, or with the test that covers it.

use std::collections::BTreeSet;

use hyper::Method;
use serde_json::{Value, json};

use super::audited::AuditCheck;
use super::cv::upload;
use super::routes::{Route, routes};
use crate::api::{Api, Call, Reply, items, text};
use crate::deadline::until;
use crate::fixtures;
use crate::node::Node;
use crate::org::{ADMIN, Org, PASSWORD, Person, fresh_email};
use crate::rooms::code_pad::run;

/// Everyone uses the same key, because keys are scoped per person.
const KEY: &str = "the same key for everybody";

const OTHER_PASSWORD: &str = "another sentence that nobody guesses";

/// Routes that ignore the key, with the reason from the OpenAPI document.
const UNKEYED: &[(&str, &str)] = &[
    ("/api/v1/booking/slots", "it only reads"),
    ("/api/v1/me/availability/calendar/refresh", "repeating it only reads the calendar again"),
    ("/api/v1/positions/{id}/booking-links/preview", "it only reads"),
    ("/api/v1/interviews/{id}/answers/{answer_id}/improved", "it writes nothing"),
    ("/api/v1/interviews/{id}/answers/{answer_id}/ask", "it writes nothing"),
    ("/api/v1/question-lists/read", "it writes nothing"),
    ("/api/v1/admin/services/test", "it writes nothing"),
    ("/api/v1/admin/certificate/retry", "it only ends the wait after a failed order"),
    ("/api/v1/admin/imports", "what came over before does not come again"),
    ("/api/v1/people/{id}/access-request", "each download is audited"),
    ("/api/v1/me/story-drafts", "it writes nothing"),
    ("/api/v1/speech", "it writes nothing"),
    ("/api/v1/voice", "it writes nothing"),
    ("/api/v1/admin/models/{kind}/install", "a download that is running is not started again"),
    ("/api/v1/interviews/{id}/transcript/preview", "it writes nothing"),
    ("/api/v1/kit-suggestions", "it writes nothing"),
    ("/api/v1/kits/read", "it writes nothing"),
    ("/api/v1/groups/{id}/invitations/preview", "it writes nothing"),
    ("/api/v1/groups/{id}/assignment-preview", "it writes nothing"),
    ("/api/v1/groups/{id}/key-point-choices", "it writes nothing"),
    ("/api/v1/groups/{id}/ad-questions", "it writes nothing"),
    ("/api/v1/groups/join/check", "it only reads"),
    ("/api/v1/groups/join/account", "repeating it signs in to the same account"),
    ("/api/v1/me/email/confirmation", "emails to one account are limited"),
    ("/api/v1/me/email/confirm", "repeating it changes nothing"),
    ("/api/v1/reminders/unsubscribe", "repeating it changes nothing"),
    ("/api/v1/applications/link", "it writes nothing"),
    ("/api/v1/applications/own", "it writes nothing"),
    ("/api/v1/positions/{id}/cvs/preview", "it writes nothing"),
    ("/api/v1/positions/{id}/review", "it writes nothing"),
    ("/api/v1/lists/read", "it writes nothing"),
    ("/api/v1/job-descriptions/preview", "it writes nothing"),
    ("/api/v1/interviews/{id}/answers/{answer_id}/reading", "it is read once, and kept"),
    ("/api/v1/interviews/{id}/questions/check", "it writes nothing"),
    ("/api/v1/interviews/{id}/questions/{question_id}/rephrase", "it writes nothing"),
    ("/api/v1/admin/cluster/stepdown", "who leads is no part of what is stored"),
    ("/api/v1/admin/llm/test", "it writes nothing"),
    ("/api/v1/admin/mail/test", "it writes nothing"),
    ("/api/v1/admin/offsite/key", "it writes nothing"),
    ("/api/v1/admin/offsite/copy", "it only starts a job, of which one runs at a time"),
    (
        "/api/v1/auth/forgot-password",
        "the caller is unknown, and emails to one account are limited",
    ),
    ("/api/v1/auth/reset-password", "the link works once; sign in with the new password"),
    ("/api/v1/auth/reset-password/check", "it only reads"),
    ("/api/v1/auth/link", "it works once; sign in with the provider again"),
    ("/api/v1/auth/link/check", "it only reads"),
    ("/api/v1/auth/link/email", "emails to one account are limited"),
    ("/api/v1/auth/oidc/{name}/callback", "it only redirects"),
    ("/api/v1/me/remember", "it only sets cookies"),
    ("/api/v1/auth/invite", "it only reads"),
    ("/api/v1/auth/login", "signing in proves itself each time"),
    ("/api/v1/cluster/join", "its token lets one machine in, as the same node each time"),
    ("/api/v1/interviews/{id}/answers/{answer_id}/model-answer", "it writes nothing"),
    ("/api/v1/me/totp", "a secret that was shown once is not kept to be shown again"),
    (
        "/api/v1/me/totp/confirm",
        "recovery codes that were shown once are not kept to be shown again",
    ),
];

/// Routes that need their own node, and are tested separately.
const NEEDS_OWN_NODE: &[&str] = &[
    // `hiring/intake` replays these eight.
    "/api/v1/applications",
    "/api/v1/applications/own/documents",
    "/api/v1/applications/own/documents/remove",
    "/api/v1/applications/own/withdraw",
    "/api/v1/candidates/{id}/documents",
    "/api/v1/interviews/{id}/documents",
    "/api/v1/applications/confirm",
    "/api/v1/positions/{id}/cvs",
    // `hiring/identity/shared_mailbox` replays it.
    "/api/v1/applications/own/claim",
    "/api/v1/interviews/{id}/check",
    "/api/v1/interviews/{id}/answers/{answer_id}/harder",
    "/api/v1/setup",
    "/api/v1/interviews/{id}/recording/import",
    "/api/v1/interviews/{id}/speakers",
    // It cannot succeed while this release has the previous one's schema version.
    "/api/v1/admin/upgrade/undo",
    // `operations/clock_jumps` replays it.
    "/api/v1/admin/clock/confirm",
    // `operations/restore_pause` replays these two.
    "/api/v1/admin/restore/discard",
    "/api/v1/admin/restore/resume",
    // `hiring/access/deletion_dates/hires` replays it.
    "/api/v1/positions/{id}/candidates/{person}/release",
    // `hiring/access/deletion_dates/ends` replays it.
    "/api/v1/admin/retention/confirm",
    // `ldap/changes` replays it.
    "/api/v1/admin/directory/reconnect",
    // `linking` replays these four.
    "/api/v1/people/{id}/disconnect",
    "/api/v1/admin/duplicates/separate",
    "/api/v1/admin/duplicates/move",
    "/api/v1/admin/issuers/move",
    // `hiring/access/offers` replays it.
    "/api/v1/positions/{id}/candidates/{person}/offer/letters",
    // `privacy/typed_addresses` replays it.
    "/api/v1/groups/{id}/list-check",
    // `operations/group_links` replays it.
    "/api/v1/groups/{id}/ended-links/send",
    // `operations/restores` replays it.
    "/api/v1/admin/ended-links/send",
    "/api/v1/admin/deliveries/{id}/retry",
    "/api/v1/positions/{id}/decision-emails",
];

/// A valid request for a route, from a person who has not used the key.
pub(super) struct Case {
    api: Api,
    path: String,
    body: Body,
    /// Another valid body.
    other: Option<Value>,
    /// The same person's signed-in client, for trying another route.
    person: Option<Api>,
    /// A path that would show a duplicate effect.
    watched: Option<String>,
}

enum Body {
    Json(Value),
    File(&'static [u8]),
    /// The speakers of a transcript.
    Transcript(Value),
}

impl Case {
    pub(super) fn new(person: &Api, path: &str, body: Value) -> Case {
        let (api, path) = (person.clone(), path.to_owned());
        let person = Some(person.clone());
        Case { api, path, body: Body::Json(body), other: None, person, watched: None }
    }

    pub(super) fn other(self, other: Value) -> Case {
        Case { other: Some(other), ..self }
    }

    pub(super) fn watch(self, path: &str) -> Case {
        Case { watched: Some(path.to_owned()), ..self }
    }

    /// Sends it anonymously, because a token in the body identifies the caller.
    fn by(self, nobody: Api) -> Case {
        Case { api: nobody, person: None, ..self }
    }

    fn call(&self) -> Call {
        match &self.body {
            Body::Json(body) => self.api.call(Method::POST, &self.path).json(body),
            Body::File(bytes) => upload(&self.api, "cv.txt", "text/plain", bytes),
            Body::Transcript(speakers) => {
                crate::speech::transcript_import::form(&self.api, &self.path, b"Ada: Hi.", speakers)
            }
        }
    }

    fn with(&self, body: &Value) -> Call {
        self.api.call(Method::POST, &self.path).json(body)
    }
}

async fn transcript_case(org: &Org) -> Case {
    let owner = org.person("interviewer").await;
    let live = owner.api.post("/api/v1/interviews", json!({"kind": "live"})).await.ok(201);
    let case = Case::new(&owner.api, &fixtures::path(&live, "/transcript"), json!({}));
    let body = Body::Transcript(json!({"Ada": owner.id}));
    Case { body, ..case.watch(&fixtures::path(&live, "/events")) }
}

/// The case for a route, with its own people, or `None` if the route has no case yet.
async fn case(org: &Org, path: &str) -> Option<Case> {
    if let Some(case) = hiring_case(org, path).await {
        return Some(case);
    }
    if let Some(case) = Box::pin(super::replays_of_groups::case(org, path)).await {
        return Some(case);
    }
    if let Some(step @ ("retry" | "follow-up")) = path.rsplit('/').next() {
        return Some(answered_case(org, step).await);
    }
    match path.strip_prefix("/api/v1/interviews/{id}") {
        Some("/transcript") => return Some(transcript_case(org).await),
        Some(rest) => return interview_case(org, rest).await,
        None => {}
    }
    if let Some(case) = account_case(org, path).await {
        return Some(case);
    }
    let none = json!({});
    let someone = org.person("candidate").await;
    let admin = org.person("admin").await.api;
    Some(match path {
        "/api/v1/people" => {
            let email = fresh_email("walked");
            let body = |password| {
                json!({"email": email, "display_name": "W", "role": "observer",
                    "password": password})
            };
            Case::new(&admin, path, body(PASSWORD)).other(body(OTHER_PASSWORD))
        }
        "/api/v1/people/{id}/invite" => {
            let path = path.replace("{id}", &someone.id);
            Case::new(&admin, &path, none).watch(&format!("/api/v1/people/{}", someone.id))
        }
        "/api/v1/people/{id}/tokens" => {
            let path = path.replace("{id}", &text(&org.service().await["id"]));
            let body = |name| json!({"name": name});
            Case::new(&admin, &path, body("One")).other(body("Two")).watch(&path)
        }
        "/api/v1/admin/keys/rotate" => {
            Case::new(&admin, path, none).watch("/.well-known/jwks.json")
        }
        "/api/v1/kits" => {
            let mut kit = items(&admin.get(path).await.ok(200)).remove(0);
            kit.as_object_mut().unwrap().remove("built_in");
            kit["id"] = json!(fresh_email("kit").replace("@example.org", ""));
            let mut other = kit.clone();
            other["title"] = json!("Another");
            Case::new(&admin, path, kit).other(other).watch(path)
        }
        "/api/v1/admin/cluster/tokens" | "/api/v1/admin/upgrade/finalize" => {
            Case::new(&admin, path, none)
        }
        "/api/v1/admin/backups" => Case::new(&admin, path, none).watch(path),
        "/api/v1/admin/holds" => {
            let body = |reason| json!({"person_id": someone.id, "reason": reason});
            Case::new(&admin, path, body("A claim")).other(body("Another")).watch(path)
        }
        "/api/v1/calibrations" => {
            let body = calibration();
            Case::new(&admin, path, body).other(calibration()).watch(path)
        }
        "/api/v1/calibrations/{version}/activate" => {
            let created = admin.post("/api/v1/calibrations", calibration()).await.ok(201);
            let path = path.replace("{version}", &text(&created["version"]));
            Case::new(&admin, &path, none).watch("/api/v1/calibrations")
        }
        _ => return None,
    })
}

/// Cases that need no permission: the caller's session and account, and a new practice.
async fn account_case(org: &Org, path: &str) -> Option<Case> {
    let nobody = org.node.api();
    let none = json!({});
    let someone = org.person("candidate").await;
    Some(match path {
        "/api/v1/auth/refresh" => {
            let token = json!({"refresh_token": someone.login["refresh_token"]});
            Case { person: Some(someone.api), ..Case::new(&nobody, path, token) }
        }
        "/api/v1/auth/logout" => {
            let token = json!({"refresh_token": someone.login["refresh_token"]});
            Case::new(&someone.api, path, token).by(nobody)
        }
        "/api/v1/auth/accept" => {
            let (_, link) = org.invited("candidate").await;
            let body = |password| json!({"token": link, "password": password});
            Case::new(&nobody, path, body(PASSWORD)).other(body(OTHER_PASSWORD)).by(nobody)
        }
        "/api/v1/me/cv" => {
            let body = Body::File(b"Led the night shift.");
            let case = Case::new(&someone.api, path, none);
            Case { body, ..case.watch("/api/v1/me/context") }
        }
        "/api/v1/me/password" => {
            let body = |new| json!({"current_password": PASSWORD, "new_password": new});
            let other = body("a third sentence that nobody guesses");
            Case::new(&someone.api, path, body(OTHER_PASSWORD)).other(other)
        }
        "/api/v1/me/tokens" => {
            let body = |name| json!({"name": name});
            Case::new(&someone.api, path, body("One")).other(body("Two")).watch(path)
        }
        "/api/v1/interviews" => {
            let body = |title| json!({"kind": "practice", "title": title, "questions": ["Why?"]});
            Case::new(&someone.api, path, body("One")).other(body("Two")).watch(path)
        }
        _ => return super::replays_of_practices::case(&someone, path).await,
    })
}

fn calibration() -> Value {
    let version = fresh_email("house").replace("@example.org", "");
    json!({"version": version, "toml": fixtures::calibration(&version)})
}

async fn interview_case(org: &Org, rest: &str) -> Option<Case> {
    let owner = org.person("interviewer").await.api;
    let make = async |body| owner.post("/api/v1/interviews", body).await.ok(201);
    let created = match rest {
        "/start" | "/cancel" => fixtures::practice(&owner, &fixtures::QUESTIONS).await,
        "/shares" | "/feedback" => fixtures::reported(&owner).await,
        "/members" | "/consent" | "/held" | "/absences" | "/reopen" => {
            make(json!({"kind": "live", "questions": ["Why?"]})).await
        }
        "/questions/next" => {
            let plan = json!({"kind": "practice", "questions": ["Why?"], "auto_ask": false});
            let created = make(plan).await;
            owner.post(&fixtures::path(&created, "/start"), json!({})).await.ok(200)
        }
        _ => fixtures::started(&owner).await,
    };
    let question = |n| fixtures::question(&created, n);
    let path = fixtures::path(&created, rest);
    let owner_case = |body| Case::new(&owner, &path, body).watch(&fixtures::path(&created, ""));
    Some(match rest {
        "/start" | "/cancel" | "/finish" | "/questions/next" | "/ticket" => owner_case(json!({})),
        "/held" => owner_case(json!({})),
        "/reopen" => {
            owner.post(&fixtures::path(&created, "/held"), json!({})).await.ok(200);
            owner_case(json!({}))
        }
        "/absences" => {
            let colleague = org.person("interviewer").await.id;
            let member = json!({"person_id": colleague, "part": "interviewer"});
            owner.post(&fixtures::path(&created, "/members"), member).await.ok(201);
            let body = |absent| json!({"interviewer": colleague, "absent": absent});
            Case::new(&owner, &path, body(true)).watch(&path).other(body(false))
        }
        "/questions" | "/messages" => {
            owner_case(json!({"text": "Why?"})).other(json!({"text": "How?"}))
        }
        "/pad/drafts" => {
            let body = |code| json!({"base_version": 0, "changes": [[0, 0, code]]});
            owner_case(body("x")).other(body("y"))
        }
        "/pad/runs" => owner_case(run(0, "One")).other(run(0, "Two")),
        "/answers" => {
            let body = |text| json!({"question_id": question(0), "text": text});
            owner_case(body(fixtures::ANSWER)).other(body("Other words."))
        }
        "/skip" => {
            let body = |n| json!({"question_id": question(n)});
            owner_case(body(0)).other(body(1))
        }
        "/members" => {
            let body = |email| json!({"email": email, "part": "candidate"});
            owner_case(body(fresh_email("member"))).other(body(fresh_email("other")))
        }
        "/consent" => {
            let candidate = org.person("candidate").await;
            let body = json!({"person_id": candidate.id, "part": "candidate"});
            owner.post(&fixtures::path(&created, "/members"), body).await.ok(201);
            let asked = candidate.api.get(&path).await.ok(200);
            let body = |given| json!({"given": given, "sha256": asked["sha256"]});
            Case::new(&candidate.api, &path, body(true)).other(body(false)).watch(&path)
        }
        "/feedback" => owner_case(json!({"accurate": true})).other(json!({"accurate": false})),
        "/shares" => {
            let body = |seconds| json!({"expires_in": seconds});
            owner_case(body(600)).other(body(700)).watch(&fixtures::path(&created, "/shares"))
        }
        _ => return None,
    })
}

/// The counts and the newest audit row, which together reveal any write.
async fn write_footprint(org: &Org, case: &Case) -> Vec<Value> {
    let admin = &org.admin.api;
    let mut seen = vec![admin.get("/api/v1/admin/stats").await.ok(200)];
    // These reads are not audited, so they do not change the newest row.
    let audit = admin.get("/api/v1/admin/audit?limit=1").await.ok(200);
    seen.push(items(&audit).remove(0));
    if let (Some(person), Some(path)) = (&case.person, &case.watched) {
        seen.push(person.get(path).await.ok(200));
    }
    seen
}

/// Waits for the background work that a request starts.
async fn settled(case: &Case) {
    if let Some((interview, "finish" | "held")) = case.path.rsplit_once('/') {
        let is_ready = async || case.api.get(interview).await.ok(200)["report_ready"] == true;
        until("the report", async || is_ready().await.then_some(())).await;
    }
}

async fn walk(org: &Org, route: &Route, audit: &mut AuditCheck) {
    let case_of = async || {
        let found = case(org, &route.path).await;
        found.unwrap_or_else(|| panic!("{route:?} takes a key and has no case in this test"))
    };
    let case = case_of().await;
    for bad in ["", &"k".repeat(129)] {
        let fields = case.call().key(bad).send().await.wrong_fields("input.invalid");
        assert_eq!(fields, ["Idempotency-Key"], "{route:?}");
    }
    // A refusal does not use up the key.
    let refused = case.with(&json!({"no_such_field": 1})).key(KEY).send().await;
    assert!((400..500).contains(&refused.status), "{route:?} {}", refused.text());

    let first = case.call().key(KEY).send().await;
    assert!((200..300).contains(&first.status), "{route:?} {}", first.text());
    assert!(!first.is_replayed(), "{route:?}");
    audit.observe(&route.method, &route.path, &first).await;
    settled(&case).await;
    let after_first = write_footprint(org, &case).await;
    for _ in 0..2 {
        let again = case.call().key(KEY).send().await;
        assert_eq!(again.status, first.status, "{route:?} {}", again.text());
        assert!(again.is_replayed(), "{route:?}");
        assert_eq!(again.text(), first.text(), "{route:?}");
    }
    assert_eq!(write_footprint(org, &case).await, after_first, "{route:?} was done twice");

    if let Some(other) = &case.other {
        case.with(other).key(KEY).send().await.refused(422, "idempotency.mismatch");
    }
    elsewhere(org, &case, &first).await.refused(422, "idempotency.mismatch");
    assert_eq!(
        write_footprint(org, &case).await,
        after_first,
        "{route:?}: a mismatch did something"
    );

    let other_users_reply = case_of().await.call().key(KEY).send().await;
    assert_eq!(other_users_reply.status, first.status, "{route:?} {}", other_users_reply.text());
    assert!(!other_users_reply.is_replayed(), "{route:?}: two people's keys met");
}

/// Sends the same person's key to another route.
async fn elsewhere(org: &Org, case: &Case, first: &Reply) -> Reply {
    let person = match &case.person {
        Some(person) => person.clone(),
        None if case.path.ends_with("/logout") => {
            let Body::Json(token) = &case.body else { panic!("a token") };
            return case
                .api
                .call(Method::POST, "/api/v1/auth/refresh")
                .json(token)
                .key(KEY)
                .send()
                .await;
        }
        None => org.node.api().bearer(&text(&first.json()["access_token"])),
    };
    let (path, body) = match case.path.as_str() {
        "/api/v1/interviews" => (fixtures::path(&first.json(), "/start"), json!({})),
        _ => ("/api/v1/interviews".to_owned(), json!({"kind": "practice"})),
    };
    person.call(Method::POST, &path).json(&body).key(KEY).send().await
}

#[tokio::test]
async fn every_post_route_runs_once_per_idempotency_key() {
    let org = Org::start().await;
    org.wait_for_backup().await;
    let document = org.node.api().get("/api/openapi.json").await.ok(200);
    let (mut walked, mut unkeyed) = (BTreeSet::new(), BTreeSet::new());
    let mut audit = AuditCheck::new(&org, &document);
    let posts = routes(&document).into_iter().filter(|route| route.method == Method::POST);
    for route in posts {
        let why = &document["paths"][&route.path]["post"]["x-unkeyed"];
        if let Some(why) = why.as_str() {
            unkeyed.insert((route.path.clone(), why.to_owned()));
        } else if !NEEDS_OWN_NODE.contains(&route.path.as_str()) {
            walk(&org, &route, &mut audit).await;
            walked.insert(route.path);
        }
    }
    let listed = UNKEYED.iter().map(|&(path, why)| (path.to_owned(), why.to_owned()));
    assert_eq!(unkeyed, listed.collect::<BTreeSet<_>>());
    assert!(walked.len() >= 26, "{walked:?}");
    audit.finish();
}

#[tokio::test]
async fn setup_is_replayed_only_with_the_same_password() {
    let node = Node::start();
    let body = |password: &str| {
        json!({"token": node.setup_token(), "organisation": "Lighthouse", "email": ADMIN,
            "display_name": "Ada", "password": password})
    };
    let right = body(PASSWORD);
    let wrong = body(OTHER_PASSWORD);
    let call = |body: &Value| node.api().call(Method::POST, "/api/v1/setup").json(body).key(KEY);
    let first = call(&right).send().await;
    assert!(!first.is_replayed());
    let again = call(&right).send().await;
    assert!(again.is_replayed());
    assert_eq!(again.ok(201), first.ok(201));
    // The setup token is no longer secret by now, and the key could be guessed.
    call(&wrong).send().await.refused(422, "idempotency.mismatch");
    let call = node.api().call(Method::POST, "/api/v1/setup").json(&right);
    call.send().await.refused(409, "setup.done");
    let admin = Person::of(&node.api(), first.json());
    assert_eq!(items(&admin.api.get("/api/v1/people").await.ok(200)).len(), 1);
}

async fn answered_case(org: &Org, step: &str) -> Case {
    let owner = org.person("candidate").await.api;
    let body = json!({"kind": "practice", "kit_id": "any-job"});
    let practice = owner.post("/api/v1/interviews", body).await.ok(201);
    owner.post(&fixtures::path(&practice, "/start"), json!({})).await.ok(200);
    let answer = text(&fixtures::answer(&owner, &practice, 0, fixtures::ANSWER).await["answer_id"]);
    let path = fixtures::path(&practice, &format!("/answers/{answer}/{step}"));
    Case::new(&owner, &path, json!({})).watch(&fixtures::path(&practice, ""))
}

async fn hiring_case(org: &Org, path: &str) -> Option<Case> {
    if let Some(case) = super::replays_of_joining::case(org, path).await {
        return Some(case);
    }
    if let Some(case) = super::replays_of_staffing::case(org, path).await {
        return Some(case);
    }
    if let Some(case) = super::replays_of_booking::case(org, path).await {
        return Some(case);
    }
    if let Some(case) = super::replays_of_candidates::case(org, path).await {
        return Some(case);
    }
    super::replays_of_hiring::case(org, path).await
}
