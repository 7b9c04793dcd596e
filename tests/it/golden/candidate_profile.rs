//! Samples of the commands on candidate profiles: contact details, CVs and comments.

use greenroom_domain::candidate_profile::{CandidateDetailsPatch, CandidateField};
use greenroom_domain::command::{Command, ImportedProfile, ProfileCommand};
use greenroom_domain::file::NewFile;

use super::commands::text;
use super::id;

/// The number of variants.
pub(super) const KINDS: usize = 7;

pub(super) fn variant_index(step: &ProfileCommand) -> usize {
    match step {
        ProfileCommand::Import { .. } => 0,
        ProfileCommand::Update { .. } => 1,
        ProfileCommand::Correct { .. } => 2,
        ProfileCommand::SetCv { .. } => 3,
        ProfileCommand::DeleteCv { .. } => 4,
        ProfileCommand::AddComment { .. } => 5,
        ProfileCommand::DeleteComment { .. } => 6,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let (person, comment) = (id(1), id(9));
    let imported = ImportedProfile {
        person,
        phone: Some(text("555 0101")),
        source: Some(text("Referral")),
        other: vec![(text("Notice period"), text("4 weeks"))],
    };
    let patch = CandidateDetailsPatch {
        phone: Some(text("555 0102")),
        location: Some(text("Leeds")),
        source: Some(text("")),
        links: Some(vec![text("https://example.org/noor")]),
        other: Some(vec![CandidateField { label: text("Notice period"), value: text("None") }]),
    };
    let file = NewFile {
        id: id(8),
        name: text("cv.pdf"),
        media_type: text("application/pdf"),
        bytes: 5,
        sha256: "0f".repeat(32),
    };
    let steps = [
        ProfileCommand::Import { profiles: vec![imported] },
        ProfileCommand::Update { person, patch },
        ProfileCommand::Correct { person, name: true, email: false },
        ProfileCommand::SetCv { person, file, text: text("Baker"), interview: Some(id(2)) },
        ProfileCommand::DeleteCv { person },
        ProfileCommand::AddComment { comment, person, position: Some(id(3)), text: text("Called") },
        ProfileCommand::DeleteComment { comment, person },
    ];
    steps.into_iter().map(Command::from).collect()
}
