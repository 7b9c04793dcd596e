//! Applies room commands: `domain::room` decides, and this module writes the rows.

mod access;
mod asked_together;
mod events;
mod shared_microphone;
mod side_effects;
#[cfg(test)]
mod tests;

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::event::Event;
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::interviews::room::RoomCommand;
use greenroom_domain::interviews::room_rules::events_of;
use greenroom_domain::refusal::Refusal;
use rusqlite::Connection;

pub(in crate::apply) use self::events::{write_event, write_room};
use super::room_history;
use crate::apply::hiring::{application_history, scorecards};
use crate::apply::{Applied, ApplyResult, RoomCache};
use crate::query;

/// Applies a room command. All checks run before any write, because it may have no savepoint.
pub(in crate::apply) fn room_command(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    interview: InterviewId,
    command: &RoomCommand,
) -> ApplyResult<Applied> {
    let room = rooms.take(db, interview)?.ok_or_else(|| Refusal::not_found("interview"))?;
    if let RoomCommand::AddMember { person, .. } = command
        && query::accounts::person::by_id(db, *person)?.is_none()
    {
        rooms.put(room);
        return Err(Refusal::not_found("person").into());
    }
    if let Some(refusal) = access::declined(db, &room, envelope, command)? {
        rooms.put(room);
        return Err(refusal.into());
    }
    let by = access::effective_actor(db, &room, envelope, command)?;
    if let Some(outcome) = asked_together::first_outcome(db, &room, by, command)? {
        rooms.put(room);
        return Ok(outcome.into());
    }
    let with_lead = crate::apply::hiring::departures::with_erased_lead(db, &room, by)?;
    let kinds = match events_of(with_lead.as_ref().unwrap_or(&room), by, command) {
        Ok(kinds) => shared_microphone::attribute(db, &room, envelope, kinds)?,
        Err(refusal) => {
            rooms.put(room);
            return Err(refusal.into());
        }
    };
    let full = query::hiring::quota_checks::of_panel(db, &room, command)?;
    let mut refusal = full.or(room_history::refusal(db, &room, by, command)?);
    if refusal.is_none() {
        refusal = room_history::charge(db, &room, envelope.by, command, kinds.len())?;
    }
    if let Some(refusal) = refusal {
        rooms.put(room);
        return Err(refusal.into());
    }
    match command {
        RoomCommand::AddMember { person, part: MemberRole::Interviewer } => {
            scorecards::joined(db, &room, *person, envelope.at)?;
        }
        RoomCommand::AddMember { person, .. } | RoomCommand::RemoveMember { person } => {
            scorecards::left(db, &room, *person, envelope.at)?;
        }
        _ => {}
    }
    if let Some((application, kind)) = application_history::of_member_change(db, &room, command)? {
        application_history::record(db, envelope, application, kind, "")?;
    }
    let (room, events) = events::write(db, room, envelope, command, kinds)?;
    side_effects::write(db, envelope, interview, command, events.first())?;
    crate::apply::hiring::alerts::follow_room(db, &room, &events)?;
    crate::apply::hiring::tasks::messages::follow(db, &room, &events)?;
    rooms.put(room);
    let outcome = outcome(command, events.first());
    Ok(Applied { outcome: Some(outcome), events: Some((interview, events)) })
}

fn outcome(command: &RoomCommand, first: Option<&Event>) -> CommandOutcome {
    let (mut question, mut answer, mut note) = (None, None, None);
    match command {
        RoomCommand::Ask { question_id, .. } | RoomCommand::Next { question_id, .. } => {
            question = Some(*question_id);
        }
        RoomCommand::Answer { answer_id, .. } => answer = Some(*answer_id),
        RoomCommand::Note { note_id, .. } => note = Some(*note_id),
        _ => {}
    }
    let seq = first.map(|event| event.seq);
    CommandOutcome::Acted { seq, question_id: question, answer_id: answer, note_id: note }
}
