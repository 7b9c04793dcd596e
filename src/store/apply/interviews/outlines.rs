//! Stores the matching of a transcript, and the corrections of its outline.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::outline::{
    EXCHANGES_BYTES_MAX, OutlineCommand, OutlineCorrection, SectionTopic,
};
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::EVIDENCE;
use rusqlite::{Connection, params};

use crate::apply::{ApplyResult, accounts};
use crate::{audit, query};

/// Corrections of one outline. Every read of the outline applies them all.
const CORRECTIONS_MAX: u32 = 2_000;

/// One person's share of them.
const CORRECTIONS_PER_PERSON_MAX: u32 = 500;

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    step: &OutlineCommand,
) -> ApplyResult<CommandOutcome> {
    match step {
        OutlineCommand::Store { interview, fingerprint, exchanges } => {
            store(db, *interview, fingerprint, exchanges)?;
        }
        OutlineCommand::Correct { interview, correction } => {
            check_correction(db, envelope, *interview, correction)?;
            append_correction(db, envelope, *interview, correction)?;
            audit::record(db, envelope, "interview.outline_corrected", interview)?;
        }
    }
    Ok(CommandOutcome::Done)
}

/// Deletes a matching that was derived from lines that are gone.
pub(super) fn delete_matching(db: &Connection, interview: InterviewId) -> ApplyResult<()> {
    if query::schema_version::current(db)? >= EVIDENCE {
        db.execute("DELETE FROM outline WHERE interview = ?1", [interview])?;
    }
    Ok(())
}

fn store(
    db: &Connection,
    interview: InterviewId,
    fingerprint: &str,
    exchanges: &str,
) -> ApplyResult<()> {
    if exchanges.len() > EXCHANGES_BYTES_MAX {
        let detail = format!("an outline is stored only up to {EXCHANGES_BYTES_MAX} bytes");
        return Err(Refusal::conflict(detail).into());
    }
    // The interview may have been deleted while the encoder was reading it.
    let stored = db.execute(
        "REPLACE INTO outline (interview, fingerprint, exchanges)
         SELECT id, ?2, ?3 FROM interview WHERE id = ?1",
        params![interview, fingerprint, exchanges],
    )?;
    if stored == 0 { Err(Refusal::not_found("interview").into()) } else { Ok(()) }
}

fn check_correction(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    correction: &OutlineCorrection,
) -> ApplyResult<()> {
    let absent = || Refusal::not_found("interview");
    let person = accounts::existing(db, envelope.by.ok_or_else(absent)?)?;
    let person = query::hiring::position_access::acting_in(db, interview, person)?;
    let room = query::interviews::room::load(db, interview)?.ok_or_else(absent)?;
    may(&person, AccessRequest::Room(RoomPermission::SeeKit, &room))?;
    if matches!(correction.topic, SectionTopic::Question(id) if room.question(id).is_none()) {
        return Err(Refusal::not_found("question").into());
    }
    Ok(())
}

fn append_correction(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    correction: &OutlineCorrection,
) -> ApplyResult<()> {
    let (interview, by) = (interview.to_string(), envelope.by.map(|id| id.to_string()));
    let (all, own): (u32, u32) = db.query_row(
        "SELECT count(*), count(*) FILTER (WHERE by = ?2) FROM outline_correction
         WHERE interview = ?1",
        params![interview, by],
        |row| Ok((row.get(0)?, row.get(1)?)),
    )?;
    if all >= CORRECTIONS_MAX || own >= CORRECTIONS_PER_PERSON_MAX {
        let detail = format!(
            "an outline keeps {CORRECTIONS_PER_PERSON_MAX} corrections by each person and \
             {CORRECTIONS_MAX} in all; search the transcript to find a passage instead"
        );
        return Err(Refusal::conflict(detail).into());
    }
    db.execute(
        "INSERT INTO outline_correction (interview, number, by, at, body)
         VALUES (?1, ?2, ?3, ?4, ?5)",
        params![interview, all + 1, by, envelope.at.0, serde_json::to_string(correction)?],
    )?;
    Ok(())
}
