//! Removes imported transcripts, and tracks the recordings whose import is unfinished.

use greenroom_domain::command::{CommandOutcome, Envelope, TranscriptFileCommand};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::event::{Event, EventKind};
use greenroom_domain::interviews::room::{self, Room};
use greenroom_domain::operations::privacy::ERASED_TEXT;
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::{CERTIFICATES, QUOTED_IMPORTS};
use rusqlite::{Connection, params};

use super::{outlines, rooms};
use crate::apply::{Applied, ApplyResult, RoomCache};
use crate::{audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    step: &TranscriptFileCommand,
) -> ApplyResult<Applied> {
    let (TranscriptFileCommand::Remove { interview, .. }
    | TranscriptFileCommand::BeginRecording { interview }
    | TranscriptFileCommand::DiscardRecording { interview }) = *step;
    let room = cache.take(db, interview)?.ok_or_else(|| Refusal::not_found("interview"))?;
    may(envelope.by, AccessRequest::Room(RoomPermission::Note, &room))?;
    let mut events = None;
    match *step {
        TranscriptFileCommand::Remove { first_seq, .. } => {
            events = Some((interview, vec![remove(db, envelope, room, first_seq)?]));
        }
        TranscriptFileCommand::BeginRecording { .. } => {
            db.prepare_cached(
                "INSERT INTO unfinished_recording (interview, person) VALUES (?1, ?2)
                 ON CONFLICT DO NOTHING",
            )?
            .execute(params![interview, envelope.by])?;
        }
        TranscriptFileCommand::DiscardRecording { .. } => {
            clear_unfinished(db, interview, envelope.by)?;
        }
    }
    Ok(Applied { outcome: Some(CommandOutcome::Done), events })
}

/// Records that a person has no import to repeat.
pub(super) fn clear_unfinished(
    db: &Connection,
    interview: InterviewId,
    person: Option<PersonId>,
) -> ApplyResult<()> {
    if query::schema_version::current(db)? >= CERTIFICATES {
        db.prepare_cached("DELETE FROM unfinished_recording WHERE interview = ?1 AND person = ?2")?
            .execute(params![interview, person])?;
    }
    Ok(())
}

/// Refuses to rewrite the events of an interview under a legal hold.
pub(in crate::apply) fn check_not_held(db: &Connection, interview: InterviewId) -> ApplyResult<()> {
    if query::interviews::transcript_import::is_held(db, interview)? {
        let detail = "this interview is under a legal hold; ask an admin to release it first";
        let key = ErrorKey::LegalHold;
        return Err(Refusal::conflict(detail).about("legal_hold").with_key(key).into());
    }
    Ok(())
}

/// Overwrites an import's lines and their corrections, so that `seq` keeps having no gaps. Returns
/// the new event that tells the clients that already have them.
fn remove(
    db: &Connection,
    envelope: &Envelope,
    mut room: Room,
    first_seq: u64,
) -> ApplyResult<Event> {
    let interview = room.plan.id;
    let import = query::interviews::transcript_import::all(db, interview)?
        .into_iter()
        .find(|import| import.first_seq == first_seq)
        .ok_or_else(|| Refusal::not_found("import"))?;
    check_not_held(db, interview)?;
    if query::schema_version::current(db)? >= QUOTED_IMPORTS
        && query::interviews::transcript_import::is_relied_on(db, interview, &import, envelope.by)?
    {
        let detail = "a submitted scorecard quotes this import, so it stays as evidence";
        return Err(Refusal::conflict(detail).with_key(ErrorKey::ImportQuoted).into());
    }

    // The lines of an erased speaker no longer name their source.
    db.prepare_cached(
        "WITH line AS MATERIALIZED (
             SELECT seq FROM event WHERE interview = ?1 AND kind = 'transcript.final' AND at = ?3
             AND coalesce(data ->> '$.spoken.listen' = ?2, data ->> '$.text' = ?4))
         UPDATE event SET kind = 'transcript.removed', data = json_object('listen', ?2), by = NULL
         WHERE interview = ?1
         AND (seq IN line OR kind = 'transcript.corrected' AND data ->> '$.of' IN line)",
    )?
    .execute(params![interview, import.source, import.at.0, ERASED_TEXT])?;
    outlines::delete_matching(db, interview)?;
    let what = EventKind::ImportRemoved { listen: import.source };
    let event = Event { seq: room.last_seq + 1, at: envelope.at, by: envelope.by, what };
    room::fold(&mut room, &event);
    rooms::write_event(db, interview, &event)?;
    rooms::write_room(db, &room)?;
    audit::record(db, envelope, "interview.transcript_removed", interview)?;
    Ok(event)
}
