//! Applies the commands on a position's pipeline and rounds.

use std::collections::BTreeMap;

use greenroom_domain::application::ApplicationEventKind;
use greenroom_domain::command::{CommandOutcome, Envelope, PipelineCommand};
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::pipeline::CandidateStatus;
use greenroom_domain::position::PinnedKit;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::{ApplyResult, RoomCache, application_history, hiring, pipeline_index};
use crate::{audit, query};

pub(super) fn apply(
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

/// A closed position accepts it too, because the remaining candidates are often rejected last.
pub(super) fn set_status(
    db: &Connection,
    envelope: &Envelope,
    (position, person): (PositionId, PersonId),
    status: Option<CandidateStatus>,
    reason: &str,
) -> ApplyResult<()> {
    if !query::position::has_applicant(db, position, person)? {
        let detail = format!("{person} is not a candidate for this position; reload the list");
        return Err(Refusal::field("people", detail).into());
    }
    if status == Some(CandidateStatus::New) {
        let application = query::pipeline::application(db, position, person)?;
        if application.is_some_and(|application| application.has_interview()) {
            let detail = format!("{person} has an interview, so cannot be new; reinstate them");
            return Err(Refusal::field("status", detail).into());
        }
    }
    if !application_history::change_status(db, envelope, (position, person), (status, reason))? {
        return Ok(());
    }
    store_status(db, envelope, (position, person), status, reason)?;
    // Without the status, because an admin may still owe this candidate a scorecard.
    audit::record(db, envelope, "candidate.status", &format!("{person} in {position}"))?;
    Ok(())
}

/// Gives a candidate who was just added the status New.
pub(super) fn mark_new(
    db: &Connection,
    envelope: &Envelope,
    application: (PositionId, PersonId),
) -> ApplyResult<()> {
    store_status(db, envelope, application, Some(CandidateStatus::New), "")
}

/// Records that a candidate applied. Their earlier interviews no longer determine their stage.
pub(super) fn mark_applied(
    db: &Connection,
    envelope: &Envelope,
    application: (PositionId, PersonId),
) -> ApplyResult<()> {
    application_history::check_space(db, application)?;
    application_history::record(db, envelope, application, ApplicationEventKind::Applied, "")?;
    mark_new(db, envelope, application)
}

fn store_status(
    db: &Connection,
    envelope: &Envelope,
    (position, person): (PositionId, PersonId),
    status: Option<CandidateStatus>,
    reason: &str,
) -> ApplyResult<()> {
    let key = [person.to_string(), position.to_string()];
    db.prepare_cached("DELETE FROM applicant_status WHERE person = ?1 AND position = ?2")?
        .execute([&key[0], &key[1]])?;
    if let Some(status) = status {
        let by = envelope.by.map(|by| by.to_string());
        db.prepare_cached(
            "INSERT INTO applicant_status (person, position, status, reason, by, at)
             VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
        )?
        .execute(params![key[0], key[1], status.as_str(), reason, by, envelope.at.0])?;
    }
    Ok(pipeline_index::mark_person(db, person)?)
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
    let key = position.to_string();
    db.prepare_cached("DELETE FROM round_kit WHERE position = ?1")?.execute([&key])?;
    for (round, kit) in kits {
        hiring::pin(db, kit)?;
        db.prepare_cached("INSERT INTO round_kit (position, round, kit) VALUES (?1, ?2, ?3)")?
            .execute([&key, round, &kit.sha256])?;
    }
    Ok(())
}
