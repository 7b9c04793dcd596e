//! One sample of each access command.

use greenroom_domain::candidate_requests::{Demographics, Sex};
use greenroom_domain::command::{AccessCommand, AuditedAction, Command};

use super::commands::{AT, text};
use super::id;

pub(super) fn variant_index(step: &AccessCommand) -> usize {
    match step {
        AccessCommand::TokenShare { .. } => 88,
        AccessCommand::GuestConsent { .. } => 89,
        AccessCommand::GuestDemographics { .. } => 90,
        AccessCommand::ReissueLink { .. } => 91,
        AccessCommand::DeleteKit { .. } => 92,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let (interview, person, session, hash) = (id(5), id(1), id(4), "0f".repeat(32));
    let demographics = Demographics { sex: Some(Sex::ALL[0]), ethnicity: None };
    let (share, token_hash, sha256) = (id(6), hash.clone(), hash);
    let steps = [
        AccessCommand::TokenShare { share, interview, token_hash, expires_at: AT, token: session },
        AccessCommand::GuestConsent {
            interview,
            person,
            given: true,
            text: text("Yes?"),
            sha256,
            session,
        },
        AccessCommand::GuestDemographics { interview, demographics, session },
        AccessCommand::ReissueLink { interview, person, tell: Vec::new() },
        AccessCommand::DeleteKit { id: text("porter") },
    ];
    let viewed = Command::Witness { what: AuditedAction::LinkView, subject: person.to_string() };
    steps.into_iter().map(|step| Command::Access(Box::new(step))).chain([viewed]).collect()
}
