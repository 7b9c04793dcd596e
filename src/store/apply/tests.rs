//! Tests of idempotency keys, constraint violations and the session limit.

use greenroom_domain::accounts::person::{Role, Session};
use greenroom_domain::command::{
    AccountCommand, ClusterCommand, IdempotencyKey, InterviewCommand, NewPerson, SessionCommand,
};
use greenroom_domain::id::{InterviewId, PersonId, SessionId};
use greenroom_domain::interviews::interview::{InterviewKind, InterviewPlan};
use greenroom_domain::limit;
use greenroom_domain::limit::http::LOGINS_PER_PERSON_MAX;
use greenroom_domain::refusal::RefusalCode;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;

use super::idempotency::PRUNE;
use super::*;
use crate::state::{StateDb, StateEntry, StatePayload};

fn apply_one(state: &StateDb, command: Command) -> CommandOutcome {
    let envelope = Envelope::own(Time(1), command);
    let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(&envelope) };
    state.apply_entries(&[entry]).unwrap().remove(0).outcome.unwrap()
}

#[test]
fn idempotency_prune_statement_is_prepared_once() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("state.db");
    StateDb::open(&path).unwrap();
    let db = Connection::open(&path).unwrap();
    for n in 0..3 {
        let fingerprint = "f".to_owned();
        let once = IdempotencyKey { scope: "s".to_owned(), key: n.to_string(), fingerprint };
        remember(&db, &once, &CommandOutcome::Done, Time(n)).unwrap();
    }
    let prune = db.prepare_cached(PRUNE).unwrap();
    assert_eq!(prune.get_status(rusqlite::StatementStatus::Run), 3);
    assert_eq!(prune.get_status(rusqlite::StatementStatus::RePrepare), 0);
}

/// Adds a person at a given time, under an idempotency key.
fn add(state: &StateDb, n: u128, at: i64, key: &str, fingerprint: &str) -> CommandOutcome {
    let person = NewPerson {
        id: PersonId(uuid::Uuid::from_u128(n)),
        email: Email::new("email", &format!("p{n}@example.org")).unwrap(),
        display_name: "P".to_owned(),
        role: Role::Candidate,
        password_hash: None,
        invite_expires_at: None,
    };
    let (scope, key) = ("person:1".to_owned(), key.to_owned());
    let once = Some(IdempotencyKey { scope, key, fingerprint: fingerprint.to_owned() });
    let command = AccountCommand::Create { person: Box::new(person) }.into();
    let envelope = Envelope { once, ..Envelope::own(Time(at), command) };
    let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(&envelope) };
    state.apply_entries(&[entry]).unwrap().remove(0).outcome.unwrap()
}

fn made(outcome: &CommandOutcome) -> u128 {
    let CommandOutcome::Person { person } = outcome else { panic!("{outcome:?}") };
    person.id.0.as_u128()
}

#[test]
fn idempotency_key_expires_after_a_day_of_log_time() {
    let dir = tempfile::tempdir().unwrap();
    let state = StateDb::open(&dir.path().join("state.db")).unwrap();
    assert_eq!(made(&add(&state, 1, 1_000, "k", "f")), 1);
    let last = 1_000 + limit::IDEMPOTENCY_MS - 1;
    let CommandOutcome::Replayed { first } = add(&state, 2, last, "k", "f") else {
        panic!("again")
    };
    assert_eq!(made(&first), 1);
    let CommandOutcome::Refused { refusal } = add(&state, 2, last, "k", "other") else {
        panic!("another request")
    };
    assert_eq!(refusal.code, RefusalCode::IdempotencyMismatch);
    // From here on the key is free, for the same request and for any other.
    assert_eq!(made(&add(&state, 2, last + 1, "k", "other")), 2);
    let CommandOutcome::Replayed { first } = add(&state, 3, last + 2, "k", "other") else {
        panic!("its own day has begun")
    };
    assert_eq!(made(&first), 2);
}

#[test]
fn only_expired_idempotency_records_are_pruned() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("state.db");
    let state = StateDb::open(&path).unwrap();
    let kept = |at: i64| {
        let db = Connection::open(&path).unwrap();
        (query::idempotency::count_of(&db, "person:1", Time(at)).unwrap(), {
            let all = "SELECT count(*) FROM once";
            db.query_row(all, [], |row| row.get::<_, i64>(0)).unwrap()
        })
    };
    let many = 3 * limit::IDEMPOTENCY_PRUNE_MAX as u128;
    for n in 1..=many {
        add(&state, n, n as i64, &n.to_string(), "f");
    }
    assert_eq!(kept(many as i64), (many as usize, many as i64));
    // A day later all but the newest have expired; each write prunes more than it adds.
    let later = limit::IDEMPOTENCY_MS + many as i64 - 1;
    assert_eq!(kept(later).0, 1);
    for n in 1..=4 {
        add(&state, many + n, later, &format!("new {n}"), "f");
    }
    assert_eq!(kept(later), (5, 5));
    let CommandOutcome::Replayed { .. } = add(&state, 999, later, &many.to_string(), "f") else {
        panic!("the newest of the first ones still holds")
    };
}

/// An interview whose owner does not exist, which only the schema detects.
#[test]
fn constraint_violation_is_refused_and_later_commands_apply() {
    let dir = tempfile::tempdir().unwrap();
    let state = StateDb::open(&dir.path().join("state.db")).unwrap();
    let nobody = PersonId("019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a1b".parse().unwrap());
    let plan = InterviewPlan {
        id: InterviewId(nobody.0),
        owner: nobody,
        kind: InterviewKind::Practice,
        title: "Orphan".to_owned(),
        role: None,
        mode: None,
        kit_id: None,
        auto_ask: false,
        created_at: Time(1),
        scheduled_at: None,
    };
    let (members, questions) = (Vec::new(), Vec::new());
    let orphan =
        InterviewCommand::Create { plan: Box::new(plan), members, questions, kit: None }.into();
    let CommandOutcome::Refused { refusal } = apply_one(&state, orphan) else { panic!("it fits") };
    assert_eq!(refusal.code, RefusalCode::ConflictState);
    let (signing_key, link_key) = (String::new(), String::new());
    let cluster_id = greenroom_domain::id::ClusterId(nobody.0);
    let found = ClusterCommand::Initialize { cluster_id, signing_key, link_key }.into();
    assert_eq!(apply_one(&state, found), CommandOutcome::Done);
}

#[test]
fn session_limit_evicts_the_least_recently_used_session() {
    let dir = tempfile::tempdir().unwrap();
    let state = StateDb::open(&dir.path().join("state.db")).unwrap();
    apply_one(&state, ClusterCommand::Upgrade { to: crate::schema::NEWEST }.into());
    add(&state, 1, 1, "k", "f");
    let login = |n: u128| SessionId(uuid::Uuid::from_u128(n));
    let open = |n: u128, expires_at: i64| {
        let session = Session {
            id: login(n),
            person: PersonId(uuid::Uuid::from_u128(1)),
            generation: 0,
            created_at: Time(1),
            expires_at: Time(expires_at),
            revoked_at: None,
        };
        apply_one(&state, SessionCommand::SignIn { session }.into())
    };
    let max = LOGINS_PER_PERSON_MAX as u128;
    for n in 1..=max {
        open(n, 1_000 + n as i64);
    }
    let (session, expires_at) = (login(1), Time(9_000));
    apply_one(&state, SessionCommand::Refresh { session, generation: 0, expires_at }.into());
    // The new session stays, although it expires before the others.
    open(max + 1, 500);
    let holds = |n: u128| {
        let found = state.read(|db| query::accounts::person::session(db, login(n)));
        found.unwrap().is_some()
    };
    assert_eq!([1, 2, 3, max, max + 1].map(holds), [true, false, true, true, true]);
}
