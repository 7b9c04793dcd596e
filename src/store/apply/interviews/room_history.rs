//! The checks of room commands that need earlier events, which the cached room does not have.

use greenroom_domain::budget::room::RoomBudget;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::room::{Room, RoomCommand};
use greenroom_domain::interviews::room_rules;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::schema_version::PLAN_CHANGES;
use rusqlite::Connection;

use super::room_budgets::{self, Charge};
use crate::apply::ApplyResult;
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
            let until =
                query::interviews::event::heard_until(db, interview, by, &spoken.listen, last_seq)?;
            let detail = "this audio has already been transcribed; continue after it";
            let again = || Refusal::new(RefusalCode::IdempotencyMismatch, detail);
            Ok((spoken.from_ms < until).then(again))
        }
        (RoomCommand::Correct { seq, .. }, by) => {
            match query::interviews::event::speaker(db, interview, *seq)? {
                None => Ok(Some(Refusal::not_found("words"))),
                speaker if speaker != by => {
                    Ok(Some(Refusal::denied("only the speaker can correct this passage")))
                }
                _ => Ok(None),
            }
        }
        (RoomCommand::UndoStart {}, _) => {
            let detail = "the candidate has already spoken, so the start cannot be undone; end the \
                          interview and schedule another one";
            Ok(has_candidate_spoken(db, room)?.then(|| Refusal::conflict(detail)))
        }
        (RoomCommand::RecordRun { run }, _) => run_refusal(db, interview, run.version),
        _ => Ok(None),
    }
}

/// Charges a command's events to the caller's shares, or returns why they do not fit.
pub(super) fn charge(
    db: &Connection,
    room: &Room,
    by: Option<PersonId>,
    command: &RoomCommand,
    events: usize,
) -> ApplyResult<Option<Refusal>> {
    // Undoing a start is charged, so free starts cannot fill a room.
    let is_start = matches!(command, RoomCommand::Start {});
    if room_rules::is_free(command)
        || (is_start && query::schema_version::current(db)? >= PLAN_CHANGES)
    {
        return Ok(None);
    }
    let mut charges =
        vec![Charge { of: RoomBudget::Events, used: room.last_seq, amount: events as u64 }];
    if matches!(command, RoomCommand::RecordRun { .. }) {
        let sql = "SELECT count(*) FROM event WHERE interview = ?1 AND kind = 'code.ran'";
        let runs: i64 = db.prepare_cached(sql)?.query_row([room.plan.id], |row| row.get(0))?;
        charges.push(Charge { of: RoomBudget::Runs, used: runs as u64, amount: 1 });
    }
    Ok(room_budgets::charge(db, room.plan.id, by, &charges)?)
}

fn has_candidate_spoken(db: &Connection, room: &Room) -> ApplyResult<bool> {
    let mut statement = db.prepare_cached(
        "SELECT 1 FROM event WHERE interview = ?1 AND (kind = 'answer.analysed'
         OR kind = 'transcript.final'
         AND by IN (SELECT person FROM member WHERE interview = ?1 AND part = 'candidate'))",
    )?;
    Ok(statement.exists([room.plan.id])?)
}

fn run_refusal(
    db: &Connection,
    interview: InterviewId,
    version: u64,
) -> ApplyResult<Option<Refusal>> {
    if version > query::interviews::pad::current(db, interview)?.version {
        let detail = "must be a version that the pad has had";
        return Ok(Some(Refusal::field("version", detail).with_key(ErrorKey::Stale)));
    }
    Ok(None)
}
