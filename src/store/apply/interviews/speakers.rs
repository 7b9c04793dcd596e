//! Names the speakers of lines from a shared microphone or track.

use greenroom_domain::budget::room::RoomBudget;
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::event::{Event, EventKind};
use greenroom_domain::interviews::room::{self, Room};
use greenroom_domain::interviews::speakers::SpeakerCommand;
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::room_budgets::{self, Charge};
use super::{rooms, transcript_import};
use crate::apply::{Applied, ApplyResult, RoomCache};
use crate::audit;

pub(in crate::apply) fn apply(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    step: &SpeakerCommand,
) -> ApplyResult<Applied> {
    match step {
        SpeakerCommand::Import { import, attributions } => {
            transcript_import::apply(db, cache, envelope, import, attributions)
        }
        SpeakerCommand::Name { interview, seqs, person } => {
            let room = cache.take(db, *interview)?;
            let mut room = room.ok_or_else(|| Refusal::not_found("interview"))?;
            check(db, envelope, &room, *person)?;
            move_lines(db, *interview, seqs, *person)?;

            let what = EventKind::SpeakerNamed { seqs: seqs.clone(), person_id: *person };
            let event = Event { seq: room.last_seq + 1, at: envelope.at, by: envelope.by, what };
            room::fold(&mut room, &event);
            rooms::write_event(db, *interview, &event)?;
            rooms::write_room(db, &room)?;
            audit::record(db, envelope, "interview.speaker_named", interview)?;

            let events = Some((*interview, vec![event]));
            Ok(Applied { outcome: Some(CommandOutcome::Done), events })
        }
    }
}

fn check(db: &Connection, envelope: &Envelope, room: &Room, person: PersonId) -> ApplyResult<()> {
    may(envelope.by, AccessRequest::Room(RoomPermission::Note, room))?;
    if may(person, AccessRequest::Room(RoomPermission::Say, room)).is_err() {
        let detail = "must be a candidate or an interviewer of this interview";
        return Err(Refusal::field("person_id", detail).with_key(ErrorKey::Stale).into());
    }
    super::transcript_files::check_not_held(db, room.plan.id)?;

    let event = Charge { of: RoomBudget::Events, used: room.last_seq, amount: 1 };
    let refusal = room_budgets::charge(db, room.plan.id, envelope.by, &[event])?;
    refusal.map_or(Ok(()), |refusal| Err(refusal.into()))
}

/// Gives the lines and their corrections to the speaker, whose export and erasure then cover them.
fn move_lines(
    db: &Connection,
    interview: InterviewId,
    seqs: &[u64],
    person: PersonId,
) -> ApplyResult<()> {
    let list = serde_json::to_string(seqs)?;
    let moved = db.execute(
        "UPDATE event SET by = ?3, data = json_set(data, '$.attribution', 'named')
         WHERE interview = ?1 AND seq IN (SELECT value FROM json_each(?2))
         AND kind = 'transcript.final' AND data ->> '$.attribution' IS NOT NULL",
        params![interview, list, person],
    )?;
    if moved != seqs.len() {
        let detail = "must be lines from a shared microphone or track; reload the transcript";
        return Err(Refusal::field("seqs", detail).with_key(ErrorKey::Stale).into());
    }

    db.execute(
        "UPDATE event SET by = ?3 WHERE interview = ?1 AND kind = 'transcript.corrected'
         AND data ->> '$.of' IN (SELECT value FROM json_each(?2))",
        params![interview, list, person],
    )?;
    Ok(())
}
