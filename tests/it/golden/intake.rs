//! Samples of the commands on application pages and the applications that they receive.

use greenroom_domain::command::Command;
use greenroom_domain::file::NewFile;
use greenroom_domain::intake::{
    ApplicationAnswer, ApplicationPage, ApplicationQuestion, CandidateWithCv, IntakeCommand,
    JobListing, Logo,
};
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;

use super::id;

/// The number of variants.
pub(super) const KINDS: usize = 9;

pub(super) fn variant_index(step: &IntakeCommand) -> usize {
    match step {
        IntakeCommand::SetPage { .. } => 0,
        IntakeCommand::BeginUpload { .. } => 1,
        IntakeCommand::StorePart { .. } => 2,
        IntakeCommand::Apply { .. } => 3,
        IntakeCommand::ImportCv { .. } => 4,
        IntakeCommand::ContinueIndexing {} => 5,
        IntakeCommand::SetListing { .. } => 6,
        IntakeCommand::SetLogo { .. } => 7,
        IntakeCommand::RenameOrganisation { .. } => 8,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let email = Email::parse("email", "amelie@example.org").unwrap();
    let page = ApplicationPage {
        enabled: true,
        location: "Lisbon".into(),
        questions: vec![ApplicationQuestion { text: "When?".into(), required: true }],
        privacy_notice: "Write to privacy@example.org.".into(),
    };
    let candidate = Box::new(CandidateWithCv {
        position: id(9),
        new_id: id(1),
        email: email.clone(),
        name: "Amélie Roux".into(),
        phone: Some("555 0100".into()),
        source: "Referral".into(),
        file: NewFile {
            id: id(7),
            name: "cv.txt".into(),
            media_type: "text/plain".into(),
            bytes: 5,
            sha256: "ab".repeat(32),
        },
        text: "Baker".into(),
    });
    let answers = vec![ApplicationAnswer { question: "When?".into(), answer: "In May".into() }];
    let listing = JobListing {
        listed: Some(true),
        country: "PT".into(),
        remote_countries: vec!["ES".into()],
    };
    let logo = Some(Logo { media_type: "image/png".into(), content: "iVBORw==".into() });
    let steps = [
        IntakeCommand::SetPage { position: id(9), page, base_revision: Some(1) },
        IntakeCommand::BeginUpload { file: id(7), email, bytes: 5, page: Some(id(9)) },
        IntakeCommand::StorePart { file: id(7), number: 0, content: "QmFrZXI=".into() },
        IntakeCommand::Apply { candidate: candidate.clone(), answers, link_issued_at: Time(1_000) },
        IntakeCommand::ImportCv { candidate },
        IntakeCommand::ContinueIndexing {},
        IntakeCommand::SetListing { position: id(9), listing },
        IntakeCommand::SetLogo { logo },
        IntakeCommand::RenameOrganisation { name: "Harbour Lane".into() },
    ];
    steps.map(Command::from).into()
}
