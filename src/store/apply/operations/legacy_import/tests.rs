//! Tests that records are imported once, to the right people, and do not return after erasure.

use std::path::Path;

use greenroom_domain::accounts::person::{BY_INTERVIEW, CandidateContext};
use greenroom_domain::command::{AccountCommand, ClusterCommand, Command, PrivacyCommand};
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{FeedbackId, HoldId, InterviewId, ReceiptId};
use greenroom_domain::operations::legacy_import::NO_ADDRESS;
use greenroom_domain::operations::privacy::{
    ExpiredData, HoldSubject, RetentionKind, RetentionRule,
};
use greenroom_domain::text_validation::Email;
use uuid::Uuid;

use super::*;
use crate::schema::NEWEST;
use crate::state::{StateDb as Store, StateEntry, StatePayload};

const DAY_MS: i64 = 24 * 60 * 60 * 1_000;

fn uuid(n: u128) -> Uuid {
    Uuid::from_u128(n)
}

fn record(n: u128) -> LegacyRecordId {
    LegacyRecordId(uuid(n))
}

fn open(dir: &Path) -> Store {
    let store = Store::open(&dir.join("state.db")).unwrap();
    apply_at(&store, 0, ClusterCommand::Upgrade { to: NEWEST }.into());
    store
}

fn apply_at(store: &Store, at: i64, command: Command) -> CommandOutcome {
    let envelope = Envelope::own(Time(at), command);
    let entry = StateEntry { log_id: vec![1], what: StatePayload::Command(&envelope) };
    store.apply_entries(&[entry]).unwrap().remove(0).outcome.unwrap()
}

fn import(store: &Store, import: Import) -> CommandOutcome {
    apply_at(store, 9 * DAY_MS, Command::LegacyImport(import))
}

/// A legacy user named `old-N`, with this email address.
fn imported_person(n: u128, email: &str) -> ImportedPerson {
    let person = NewPerson {
        id: PersonId(uuid(n)),
        email: Email::new("email", email).unwrap(),
        display_name: format!("{NO_NAME} ({n})"),
        role: Role::Candidate,
        password_hash: None,
        invite_expires_at: Some(BY_INTERVIEW),
    };
    ImportedPerson { id: record(1_000 + n), subject: format!("old-{n}"), issuer: None, person }
}

fn without_email(n: u128) -> ImportedPerson {
    imported_person(n, &format!("{n}{NO_ADDRESS}"))
}

fn item(n: u128, of: Option<u128>) -> ImportItem {
    ImportItem {
        id: record(n),
        kind: "session".to_owned(),
        name: n.to_string(),
        at: Time(DAY_MS),
        subject: of.map(|n| format!("old-{n}")),
        hint: None,
        context: None,
        practice: None,
        judgement: None,
        kept: None,
    }
}

fn session(n: u128, of: Option<u128>) -> ImportItem {
    let practice = ImportedPractice {
        id: InterviewId(uuid(5_000 + n)),
        title: "Past".to_owned(),
        role: None,
        score: Some(Milli::whole(70)),
        report: "{}".to_owned(),
    };
    ImportItem { practice: Some(Box::new(practice)), ..item(n, of) }
}

fn unowned(n: u128) -> ImportItem {
    ImportItem { kept: Some("{}".to_owned()), ..item(n, None) }
}

fn take(store: &Store, people: Vec<ImportedPerson>, items: Vec<ImportItem>) {
    assert_eq!(import(store, Import::Take { people, items }), CommandOutcome::Done);
}

fn count(store: &Store, what: &str) -> i64 {
    let sql = format!("SELECT count(*) FROM {what}");
    store.read(|db| Ok(db.query_row(&sql, [], |row| row.get(0))?)).unwrap()
}

#[test]
fn import_is_idempotent_and_does_not_restore_an_erased_owner() {
    let dir = tempfile::tempdir().unwrap();
    let store = open(dir.path());
    let feedback = |id, session: u128| ImportedFeedback {
        id: FeedbackId(uuid(id)),
        session: record(session),
        accurate: true,
        note: None,
    };
    let everything = || {
        let context = Some(Box::new(CandidateContext::blank()));
        let own = ImportItem { judgement: Some(feedback(31, 20)), ..item(22, Some(1)) };
        let of_another = ImportItem { judgement: Some(feedback(32, 20)), ..item(23, Some(2)) };
        let with_context = ImportItem { context, ..item(21, Some(1)) };
        vec![session(20, Some(1)), with_context, own, of_another, unowned(24)]
    };
    for _ in 0..2 {
        take(&store, vec![without_email(1), without_email(2)], everything());
        for (what, rows) in
            [("person", 2), ("interview", 1), ("report", 1), ("context", 1), ("imported", 1)]
        {
            assert_eq!(count(&store, what), rows, "{what}");
        }
        assert_eq!(count(&store, "feedback"), 1, "nobody judges what is another's");
    }
    let erase =
        PrivacyCommand::Erase { person: PersonId(uuid(1)), receipt: ReceiptId(uuid(90)) }.into();
    assert!(matches!(apply_at(&store, 10 * DAY_MS, erase), CommandOutcome::Erased { .. }));
    take(&store, vec![without_email(1), without_email(2)], everything());
    take(&store, vec![without_email(1)], vec![session(25, Some(1))]);
    assert_eq!((count(&store, "interview"), count(&store, "context")), (0, 0));
    assert_eq!(count(&store, "person WHERE id LIKE '%1'"), 0);
}

#[test]
fn later_import_fills_in_an_email_but_cannot_take_another_accounts() {
    let dir = tempfile::tempdir().unwrap();
    let store = open(dir.path());
    take(
        &store,
        vec![without_email(1), without_email(2)],
        vec![session(20, Some(1)), session(21, Some(2))],
    );
    take(&store, vec![imported_person(1, "ada@example.org")], Vec::new());
    take(&store, vec![imported_person(2, "ada@example.org")], Vec::new());
    take(&store, vec![imported_person(1, "eve@example.org")], Vec::new());
    let email = |n| {
        let person =
            store.read(|db| query::accounts::person::by_id(db, PersonId(uuid(n)))).unwrap();
        person.unwrap().email.as_str().to_owned()
    };
    assert_eq!((email(1).as_str(), email(2)), ("ada@example.org", format!("2{NO_ADDRESS}")));
    // An existing account with that address is the same person.
    take(&store, vec![imported_person(3, "ada@example.org")], vec![session(22, Some(3))]);
    assert_eq!(count(&store, "person"), 2);
    assert_eq!(count(&store, "interview WHERE owner LIKE '%1'"), 2);
}

#[test]
fn external_identity_is_linked_only_to_an_account_created_for_it() {
    const ISSUER: &str = "https://id.example.org";
    let dir = tempfile::tempdir().unwrap();
    let store = open(dir.path());
    let with_issuer = |n, email: &str| ImportedPerson {
        issuer: Some(ISSUER.to_owned()),
        ..imported_person(n, email)
    };
    let linked_person = |n: u128| {
        let subject = format!("old-{n}");
        let known = store
            .read(|db| query::accounts::access_policy::identity(db, ISSUER, &subject))
            .unwrap();
        known.map(|known| known.person)
    };
    let admin = NewPerson { role: Role::Admin, ..imported_person(9, "boss@example.org").person };
    apply_at(&store, 0, AccountCommand::Create { person: Box::new(admin) }.into());
    // A legacy user had entered the admin's email address.
    for _ in 0..2 {
        let people = vec![with_issuer(1, "boss@example.org"), with_issuer(2, "ada@example.org")];
        take(&store, people, vec![session(20, Some(1)), session(21, Some(2))]);
        assert_eq!((linked_person(1), linked_person(2)), (None, Some(PersonId(uuid(2)))));
    }
}

#[test]
fn unowned_record_is_held_and_erased_with_its_probable_owner() {
    let dir = tempfile::tempdir().unwrap();
    let store = open(dir.path());
    let hinted = |n, who: &str| ImportItem { hint: Some(who.to_owned()), ..unowned(n) };
    take(&store, vec![without_email(1)], vec![session(20, Some(1))]);
    take(&store, Vec::new(), vec![hinted(30, "old-1"), hinted(31, "old-2")]);
    let (hold, subject) = (HoldId(uuid(91)), HoldSubject::Person(PersonId(uuid(1))));
    apply_at(
        &store,
        9 * DAY_MS,
        PrivacyCommand::PlaceHold { hold, subject, reason: "case 7".to_owned() }.into(),
    );
    let discard = || import(&store, Import::Discard { item: record(30) });
    assert!(matches!(discard(), CommandOutcome::Refused { .. }));
    let due = |db: &Connection| query::operations::legacy_import::due(db, Time(9 * DAY_MS), 9);
    assert_eq!(store.read(due).unwrap(), [record(31)]);
    apply_at(&store, 9 * DAY_MS, PrivacyCommand::ReleaseHold { hold }.into());
    let erase =
        PrivacyCommand::Erase { person: PersonId(uuid(1)), receipt: ReceiptId(uuid(90)) }.into();
    assert!(matches!(apply_at(&store, 10 * DAY_MS, erase), CommandOutcome::Erased { .. }));
    assert_eq!(count(&store, "imported"), 1, "only the other's is left");
}

#[test]
fn unowned_record_stays_until_assigned_discarded_or_expired() {
    let dir = tempfile::tempdir().unwrap();
    let store = open(dir.path());
    take(&store, vec![without_email(1)], vec![session(20, Some(1))]);
    take(&store, Vec::new(), (30..34).map(unowned).collect());
    let left =
        || store.read(|db| query::operations::legacy_import::unowned(db, None, 9)).unwrap().1;
    assert_eq!(left(), 4);
    let assign = || {
        let item = Box::new(session(30, None));
        import(&store, Import::Assign { person: PersonId(uuid(1)), item })
    };
    assert_eq!(assign(), CommandOutcome::Done);
    assert!(matches!(assign(), CommandOutcome::Refused { .. }), "it has an owner now");
    assert_eq!((left(), count(&store, "interview")), (3, 2));
    assert_eq!(import(&store, Import::Discard { item: record(31) }), CommandOutcome::Done);
    take(&store, Vec::new(), vec![unowned(31)]);
    assert_eq!(left(), 2, "what nobody needs does not come back");
    let rules = vec![RetentionRule { kind: RetentionKind::Practice, days: 30 }];
    apply_at(&store, 9 * DAY_MS, PrivacyCommand::SetRetention { rules }.into());
    let (hold, subject) = (HoldId(uuid(91)), HoldSubject::Person(PersonId(uuid(1))));
    apply_at(
        &store,
        9 * DAY_MS,
        PrivacyCommand::PlaceHold { hold, subject, reason: "case 7".to_owned() }.into(),
    );
    let expire = |at| {
        let (interviews, contexts, positions) = (Vec::new(), Vec::new(), Vec::new());
        let receipt = ReceiptId(uuid(at as u128));
        apply_at(
            &store,
            at,
            PrivacyCommand::Expire(ExpiredData {
                receipt,
                interviews,
                contexts,
                positions,
                profiles: None,
            })
            .into(),
        )
    };
    assert!(
        matches!(expire(31 * DAY_MS - 1), CommandOutcome::Refused { .. }),
        "a moment too early"
    );
    assert!(matches!(expire(31 * DAY_MS), CommandOutcome::Erased { .. }));
    assert_eq!((left(), count(&store, "interview")), (0, 2));
}
