//! Applies the commands on a position's pipeline and rounds.

use std::collections::BTreeMap;

use greenroom_domain::command::{CommandOutcome, Envelope, PipelineCommand};
use greenroom_domain::hiring::application_lifecycle::ApplicationChange;
use greenroom_domain::hiring::pipeline::CandidateStatus;
use greenroom_domain::hiring::position::PinnedKit;
use greenroom_domain::id::{PersonId, PositionId};
use rusqlite::{Connection, params};

use super::screening::told;
use super::{application_state, positions};
use crate::apply::{ApplyResult, RoomCache};

pub(in crate::apply) fn apply(
    db: &Connection,
    _rooms: &mut RoomCache,
    envelope: &Envelope,
    step: &PipelineCommand,
) -> ApplyResult<CommandOutcome> {
    match step {
        PipelineCommand::SetStatus { position, people, status, reason } => {
            for person in people {
                set_status(db, envelope, (*position, *person), *status, reason)?;
            }
        }
        PipelineCommand::Describe { position, description } => {
            describe(db, *position, description)?;
        }
        PipelineCommand::SetRoundKits { position, kits } => set_round_kits(db, *position, kits)?,
    }
    Ok(CommandOutcome::Done)
}

pub(super) fn set_status(
    db: &Connection,
    envelope: &Envelope,
    application: (PositionId, PersonId),
    status: Option<CandidateStatus>,
    reason: &str,
) -> ApplyResult<()> {
    if status == Some(CandidateStatus::Rejected) {
        told::before_rejection(db, envelope, application)?;
    }
    let change = ApplicationChange::SetStatus(status, reason);
    application_state::change(db, envelope, application, change)
}

fn describe(db: &Connection, position: PositionId, description: &str) -> ApplyResult<()> {
    let key = position.to_string();
    db.prepare_cached("DELETE FROM position_description WHERE position = ?1")?.execute([&key])?;
    if !description.is_empty() {
        db.prepare_cached("INSERT INTO position_description (position, text) VALUES (?1, ?2)")?
            .execute([key.as_str(), description])?;
    }
    Ok(())
}

fn set_round_kits(
    db: &Connection,
    position: PositionId,
    kits: &BTreeMap<String, PinnedKit>,
) -> ApplyResult<()> {
    db.prepare_cached("DELETE FROM round_kit WHERE position = ?1")?.execute([position])?;
    for (round, kit) in kits {
        positions::pin(db, kit)?;
        db.prepare_cached("INSERT INTO round_kit (position, round, kit) VALUES (?1, ?2, ?3)")?
            .execute(params![position, round, kit.sha256])?;
    }
    Ok(())
}
