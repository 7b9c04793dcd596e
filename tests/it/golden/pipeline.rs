//! Samples of the commands on a position's pipeline and rounds.

use greenroom_domain::command::{Command, PipelineCommand};
use greenroom_domain::kit::Kit;
use greenroom_domain::pipeline::CandidateStatus;
use greenroom_domain::position::PinnedKit;
use serde_json::json;

use super::commands::text;
use super::id;

/// The number of variants.
pub(super) const KINDS: usize = 3;

pub(super) fn variant_index(step: &PipelineCommand) -> usize {
    match step {
        PipelineCommand::SetStatus { .. } => 0,
        PipelineCommand::Describe { .. } => 1,
        PipelineCommand::SetRoundKits { .. } => 2,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let position = id(9);
    let kit = json!({
        "id": "porter", "version": 2, "title": "Porter", "role": "Porter",
        "competencies": [], "questions": [],
    });
    let kit: Kit = serde_json::from_value(kit).unwrap();
    let kits = [(text("first"), PinnedKit { sha256: text("ab12"), kit })].into();
    let (people, status) = (vec![id(1)], Some(CandidateStatus::NoShow));
    let steps = [
        PipelineCommand::SetStatus { position, people, status, reason: text("No reply") },
        PipelineCommand::Describe { position, description: text("Night shifts") },
        PipelineCommand::SetRoundKits { position, kits },
    ];
    steps.map(Command::from).to_vec()
}
