//! Samples of the commands on practices and the organisation's purpose.

use greenroom_domain::command::Command;
use greenroom_domain::job_ad::JobPractice;
use greenroom_domain::practice::{PracticeCommand, PracticeStyle, Purpose};

use super::id;

/// The number of variants.
pub(super) const KINDS: usize = 6;

pub(super) fn variant_index(step: &PracticeCommand) -> usize {
    match step {
        PracticeCommand::SetPurpose { .. } => 0,
        PracticeCommand::SetStyle { .. } => 1,
        PracticeCommand::CopyJob { .. } => 2,
        PracticeCommand::Claim { .. } => 3,
        PracticeCommand::RequestCheck { .. } => 4,
        PracticeCommand::DeleteCv { .. } => 5,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let practice = JobPractice { job_ad: id(9), questions: Vec::new(), llm: None };
    let steps = [
        PracticeCommand::SetPurpose { purpose: Purpose::Hiring },
        PracticeCommand::SetStyle { interview: id(2), style: PracticeStyle::Mock },
        PracticeCommand::CopyJob { interview: id(2), from: id(3), practice },
        PracticeCommand::Claim { interview: id(2), answer: id(4), point: 1, claimed: true },
        PracticeCommand::RequestCheck { interview: id(2) },
        PracticeCommand::DeleteCv { person: id(1) },
    ];
    steps.map(Command::from).into()
}
