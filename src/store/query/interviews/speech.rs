//! Queries about where the text of a transcript came from.

use greenroom_domain::id::{InterviewId, PersonId, QuestionId};
use greenroom_domain::interviews::interview::InterviewState;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use rusqlite::{Connection, params};

use crate::Fault;

/// Whether a transcript or a recording may be imported into an interview.
pub fn may_import(db: &Connection, room: &Room) -> Result<Result<(), Refusal>, Fault> {
    if room.state == InterviewState::Cancelled {
        let detail = "this interview was cancelled; create another one for the transcript";
        return Ok(Err(Refusal::new(RefusalCode::RoomClosed, detail)));
    }
    // As with microphones, the other speakers' lines may hold the words of the one who declined.
    if crate::query::operations::privacy::declined(db, room.plan.id)?
        .iter()
        .any(|one| room.part(*one).is_some())
    {
        let detail = "a participant has declined to have their speech stored; write notes instead";
        return Ok(Err(Refusal::denied(detail)));
    }
    Ok(Ok(()))
}

/// Whether an interview has a line from this audio stream or imported file.
pub fn has_source(db: &Connection, interview: InterviewId, source: &str) -> Result<bool, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT 1 FROM event WHERE interview = ?1 AND kind = 'transcript.final'
         AND json_extract(data, '$.spoken.listen') = ?2",
    )?;
    Ok(statement.exists(params![interview, source])?)
}

/// Whether a speech model transcribed any of what a person said since a question was asked.
pub fn is_transcribed(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
    question: QuestionId,
    asked_seq: u64,
) -> Result<bool, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT 1 FROM event WHERE interview = ?1 AND seq > ?2 AND by = ?3
         AND kind = 'transcript.final' AND json_extract(data, '$.spoken') IS NOT NULL
         AND coalesce(json_extract(data, '$.question_id'), ?4) = ?4",
    )?;
    Ok(statement.exists(params![interview, asked_seq as i64, person, question])?)
}
