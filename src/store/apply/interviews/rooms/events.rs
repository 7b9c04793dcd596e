//! Writes a room's events, and the changes that they make to its rows.

use greenroom_domain::command::Envelope;
use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::event::{Event, EventKind};
use greenroom_domain::interviews::room::{self, Room, RoomCommand};
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::apply::interviews::interview;
use crate::query;

/// Writes the events and updates the room's rows.
pub(super) fn write(
    db: &Connection,
    mut room: Room,
    envelope: &Envelope,
    command: &RoomCommand,
    kinds: Vec<EventKind>,
) -> ApplyResult<(Room, Vec<Event>)> {
    let mut events = Vec::with_capacity(kinds.len());
    for (n, kind) in kinds.into_iter().enumerate() {
        // Follow-on events, such as the next question, have no actor.
        let by = envelope.by.filter(|_| n == 0 || matches!(kind, EventKind::Said { .. }));
        let at = match (command, &kind) {
            (RoomCommand::MarkHeld { from, .. }, EventKind::Started {}) => *from,
            (RoomCommand::MarkHeld { to, .. }, _) => *to,
            _ => envelope.at,
        };
        let event = Event { seq: room.last_seq + 1, at, by, what: kind };
        room::fold(&mut room, &event);
        write_event(db, room.plan.id, &event)?;
        write_change(db, &room, &event)?;
        events.push(event);
    }
    write_room(db, &room)?;
    Ok((room, events))
}

pub(in crate::apply) fn write_event(
    db: &Connection,
    interview: InterviewId,
    event: &Event,
) -> ApplyResult<()> {
    let (kind, data) = query::interviews::event::columns(&event.what)?;
    db.prepare_cached(
        "INSERT INTO event (interview, seq, at, by, kind, data) VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
    )?
    .execute(params![
        interview.to_string(),
        event.seq as i64,
        event.at.0,
        event.by.map(|person| person.to_string()),
        kind,
        data
    ])?;
    Ok(())
}

fn write_change(db: &Connection, room: &Room, event: &Event) -> ApplyResult<()> {
    let interview = room.plan.id.to_string();
    match &event.what {
        EventKind::Asked { question_id, .. } => {
            let updated = db
                .prepare_cached("UPDATE question SET asked_seq = ?2 WHERE id = ?1")?
                .execute(params![question_id, event.seq as i64])?;
            if updated == 0 {
                let position = room.questions.len() - 1;
                interview::insert_question(db, &interview, position, &room.questions[position])?;
            }
        }
        EventKind::Skipped { question_id } => {
            db.prepare_cached("UPDATE question SET skipped_seq = ?2 WHERE id = ?1")?
                .execute(params![question_id, event.seq as i64])?;
        }
        EventKind::Answered { answer_id, question_id, .. } => {
            db.prepare_cached("UPDATE question SET answer_id = ?2 WHERE id = ?1")?
                .execute(params![question_id, answer_id])?;
        }
        EventKind::MemberAdded { person_id, part } => {
            db.prepare_cached(
                "INSERT OR REPLACE INTO member (interview, person, part) VALUES (?1, ?2, ?3)",
            )?
            .execute(params![interview, person_id, part.as_str()])?;
        }
        EventKind::MemberRemoved { person_id } => {
            db.prepare_cached("DELETE FROM member WHERE interview = ?1 AND person = ?2")?
                .execute(params![interview, person_id])?;
        }
        EventKind::Reset {} => {
            let sql =
                "UPDATE question SET asked_seq = NULL, skipped_seq = NULL WHERE interview = ?1";
            db.prepare_cached(sql)?.execute([interview])?;
        }
        EventKind::Started {}
        | EventKind::Chat { .. }
        | EventKind::CodeRan(_)
        | EventKind::Said { .. }
        | EventKind::Corrected { .. }
        | EventKind::SpeakerNamed { .. }
        | EventKind::ImportRemoved { .. }
        | EventKind::AnswerDeleted { .. }
        | EventKind::Finished {}
        | EventKind::Cancelled {}
        | EventKind::ReportReady {} => {}
    }
    Ok(())
}

pub(in crate::apply) fn write_room(db: &Connection, room: &Room) -> ApplyResult<()> {
    db.prepare_cached(
        "UPDATE interview SET state = ?2, started_at = ?3, finished_at = ?4, last_seq = ?5
         WHERE id = ?1",
    )?
    .execute(params![
        room.plan.id.to_string(),
        room.state.as_str(),
        room.started_at.map(|at| at.0),
        room.finished_at.map(|at| at.0),
        room.last_seq as i64
    ])?;
    Ok(())
}
