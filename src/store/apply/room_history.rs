//! The checks of room commands that need earlier events, which the cached room does not have.

use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::room::{Room, RoomCommand};
use rusqlite::Connection;

use super::ApplyResult;
use crate::query;

/// Why the room's earlier events rule a command out, if they do.
pub(super) fn refusal(
    db: &Connection,
    room: &Room,
    by: Option<PersonId>,
    command: &RoomCommand,
) -> ApplyResult<Option<Refusal>> {
    let (interview, last_seq) = (room.plan.id, room.last_seq);
    match (command, by) {
        // Audio is resent after a reconnect, and may have been transcribed in the meantime.
        (RoomCommand::Say { spoken: Some(spoken), .. }, Some(by)) => {
            let until = query::event::heard_until(db, interview, by, &spoken.listen, last_seq)?;
            let detail = "this audio has already been transcribed; continue after it";
            let again = || Refusal::new(RefusalCode::IdempotencyMismatch, detail);
            Ok((spoken.from_ms < until).then(again))
        }
        (RoomCommand::Correct { seq, .. }, by) => match query::event::speaker(db, interview, *seq)?
        {
            None => Ok(Some(Refusal::not_found("words"))),
            speaker if speaker != by => {
                Ok(Some(Refusal::denied("only the speaker can correct this passage")))
            }
            _ => Ok(None),
        },
        (RoomCommand::UndoStart {}, _) => {
            let detail = "the candidate has already spoken, so the start cannot be undone; end the \
                          interview and schedule another one";
            Ok(has_candidate_spoken(db, room)?.then(|| Refusal::conflict(detail)))
        }
        (RoomCommand::RecordRun { run }, _) => run_refusal(db, interview, run.version),
        _ => Ok(None),
    }
}

fn has_candidate_spoken(db: &Connection, room: &Room) -> ApplyResult<bool> {
    let mut statement = db.prepare_cached(
        "SELECT 1 FROM event WHERE interview = ?1 AND (kind = 'answer.analysed'
         OR kind = 'transcript.final'
         AND by IN (SELECT person FROM member WHERE interview = ?1 AND part = 'candidate'))",
    )?;
    Ok(statement.exists([room.plan.id.to_string()])?)
}

fn run_refusal(
    db: &Connection,
    interview: InterviewId,
    version: u64,
) -> ApplyResult<Option<Refusal>> {
    if version > query::pad::current(db, interview)?.version {
        return Ok(Some(Refusal::field("version", "must be a version that the pad has had")));
    }
    let runs: i64 = db
        .prepare_cached("SELECT count(*) FROM event WHERE interview = ?1 AND kind = 'code.ran'")?
        .query_row([interview.to_string()], |row| row.get(0))?;
    let most = limit::RUNS_MAX;
    let detail = format!("an interview keeps at most {most} runs; only you can see further ones");
    Ok((runs as usize >= most).then(|| Refusal::new(RefusalCode::RoomFull, detail)))
}
