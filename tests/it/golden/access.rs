//! One sample of each access command.

use greenroom::domain::command::{Access, Command, Witnessed};
use greenroom::domain::visit::{Demographics, Sex};

use super::commands::{AT, text};
use super::id;

pub(super) fn place(step: &Access) -> usize {
    match step {
        Access::TokenShare { .. } => 88,
        Access::GuestConsent { .. } => 89,
        Access::GuestDemographics { .. } => 90,
        Access::ReissueLink { .. } => 91,
        Access::DeleteKit { .. } => 92,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let (interview, person, session, hash) = (id(5), id(1), id(4), "0f".repeat(32));
    let demographics = Demographics { sex: Some(Sex::ALL[0]), ethnicity: None };
    let (share, token_hash, sha256) = (id(6), hash.clone(), hash);
    let steps = [
        Access::TokenShare { share, interview, token_hash, expires_at: AT, token: session },
        Access::GuestConsent {
            interview,
            person,
            given: true,
            text: text("Yes?"),
            sha256,
            session,
        },
        Access::GuestDemographics { interview, demographics, session },
        Access::ReissueLink { interview, person, tell: Vec::new() },
        Access::DeleteKit { id: text("porter") },
    ];
    let viewed = Command::Witness { what: Witnessed::LinkView, subject: person.to_string() };
    steps.into_iter().map(|step| Command::Access(Box::new(step))).chain([viewed]).collect()
}
