//! Recognises a question that two interviewers have asked at the same moment.

use greenroom_domain::command::CommandOutcome;
use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::interview::{InterviewKind, InterviewState, Question};
use greenroom_domain::interviews::room::{Room, RoomCommand};
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::schema_version::FAITHFUL_UNDO;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query;

/// The outcome of a colleague's command, if this one asks their question again. That question is
/// unanswered, and either planned or the latest: other words may suit several answers.
pub(super) fn first_outcome(
    db: &Connection,
    room: &Room,
    by: Option<PersonId>,
    command: &RoomCommand,
) -> ApplyResult<Option<CommandOutcome>> {
    let RoomCommand::Ask { question_id, text } = command else { return Ok(None) };
    // A guide can have the same words twice.
    let is_still_planned = room.question(*question_id).is_some_and(|one| one.asked_seq.is_none());
    if room.plan.kind != InterviewKind::Live
        || room.state != InterviewState::Live
        || is_still_planned
        || may(by, AccessRequest::Room(RoomPermission::Ask, room)).is_err()
    {
        return Ok(None);
    }

    let latest = room.questions.iter().filter_map(|one| one.asked_seq).max();
    let is_same = |one: &&Question| {
        one.text.trim() == text.trim()
            && one.answer_id.is_none()
            && one.skipped_seq.is_none()
            && (one.asked_seq == latest || query::interviews::room::was_planned(one, &room.plan))
    };
    let asked = room.questions.iter().filter(is_same);
    let Some((seq, id)) = asked.filter_map(|one| Some((one.asked_seq?, one.id))).max() else {
        return Ok(None);
    };

    let sql = "SELECT 1 FROM event WHERE interview = ?1 AND seq = ?2 AND by <> ?3";
    let is_colleagues = db.prepare_cached(sql)?.exists(params![room.plan.id, seq as i64, by])?;
    if !is_colleagues || query::schema_version::current(db)? < FAITHFUL_UNDO {
        return Ok(None);
    }
    Ok(Some(CommandOutcome::Acted {
        seq: Some(seq),
        question_id: Some(id),
        answer_id: None,
        note_id: None,
    }))
}
