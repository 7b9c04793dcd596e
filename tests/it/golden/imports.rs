//! Samples of the import commands.

use greenroom_domain::command::{Command, NewPerson};
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::PersonId;
use greenroom_domain::legacy_import::{
    Import, ImportItem, ImportedFeedback, ImportedPerson, ImportedPractice,
};
use greenroom_domain::person::{BY_INTERVIEW, CandidateContext, Role};
use greenroom_domain::text_validation::Email;
use uuid::Uuid;

use super::commands::{AT, text};
use super::id;

/// The index of the first import command among all commands.
const FIRST: usize = 85;

/// A command's index. A new one does not compile until it is listed here.
pub(super) fn variant_index(step: &Import) -> usize {
    let n = match step {
        Import::Take { .. } => 0,
        Import::Assign { .. } => 1,
        Import::Discard { .. } => 2,
    };
    FIRST + n
}

fn uuid(n: u8) -> Uuid {
    id::<PersonId>(n).0
}

pub(super) fn commands() -> Vec<Command> {
    let person = NewPerson {
        id: id(1),
        email: Email::parse("email", "0f0f@imported.invalid").unwrap(),
        display_name: text("Name unknown (7a1b2c3d)"),
        role: Role::Candidate,
        password_hash: None,
        invite_expires_at: Some(BY_INTERVIEW),
    };
    let (subject, issuer) = (text("7a1b2c3d"), Some(text("https://id.example.org")));
    let newcomer = ImportedPerson { id: uuid(2), subject, issuer, person };
    let practice = ImportedPractice {
        id: id(5),
        title: text("Earlier practice: porter"),
        role: Some(text("porter")),
        score: Some(Milli(74_500)),
        report: text("{}"),
    };
    let session = ImportItem {
        id: uuid(3),
        kind: text("session"),
        name: text("s-1"),
        at: AT,
        subject: Some(text("7a1b2c3d")),
        hint: None,
        context: None,
        practice: Some(Box::new(practice)),
        judgement: None,
        kept: None,
    };
    let judgement = ImportedFeedback { id: id(7), session: uuid(3), accurate: true, note: None };
    let all = ImportItem {
        id: uuid(4),
        hint: Some(text("ada")),
        context: Some(Box::new(CandidateContext::blank())),
        practice: None,
        judgement: Some(judgement),
        kept: Some(text("{\"a\":1}")),
        ..session.clone()
    };
    let steps = [
        Import::Take { people: vec![newcomer], items: vec![session.clone(), all] },
        Import::Assign { person: id(1), item: Box::new(ImportItem { subject: None, ..session }) },
        Import::Discard { item: uuid(3) },
    ];
    steps.map(|step| Command::Import(Box::new(step))).to_vec()
}
