//! Samples of the commands on changes of staff.

use greenroom_domain::command::Command;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::staffing::{Handover, StaffingCommand};
use uuid::Uuid;

/// The number of variants.
pub(super) const KINDS: usize = 4;

pub(super) fn variant_index(step: &StaffingCommand) -> usize {
    match step {
        StaffingCommand::SetOwner { .. } => 0,
        StaffingCommand::Decline { .. } => 1,
        StaffingCommand::Substitute { .. } => 2,
        StaffingCommand::HandOver(_) => 3,
    }
}

pub(super) fn commands() -> Vec<Command> {
    let [from, to] = [2, 3].map(|n| PersonId(Uuid::from_u128(n)));
    let [interview, held] = [4, 5].map(|n| InterviewId(Uuid::from_u128(n)));
    let position = PositionId(Uuid::from_u128(6));
    let handover = Handover {
        from,
        manager: Some(to),
        interviewer: Some(to),
        position: Some(position),
        interviews: vec![interview],
        scorecards: vec![held],
    };
    vec![
        StaffingCommand::SetOwner { position, owner: to }.into(),
        StaffingCommand::Decline { interview, declined: true }.into(),
        StaffingCommand::Substitute { interview, leaves: Some(from), joins: Some(to) }.into(),
        StaffingCommand::HandOver(handover).into(),
    ]
}
