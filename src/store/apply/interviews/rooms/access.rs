//! Decides whose permissions apply to a room command, and whether consent allows it.

use greenroom_domain::command::{Command, Envelope};
use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::interview::InterviewKind;
use greenroom_domain::interviews::room::{Room, RoomCommand};
use greenroom_domain::interviews::room_rules;
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::RECRUITING;
use rusqlite::Connection;

use crate::apply::ApplyResult;
use crate::query;

/// The person whose permissions apply. Managers and admins can cancel a live interview and change
/// its members as its owner, who is an interviewer and may have left.
pub(super) fn effective_actor(
    db: &Connection,
    room: &Room,
    envelope: &Envelope,
    command: &RoomCommand,
) -> ApplyResult<Option<PersonId>> {
    // A panel change has checked its caller, who may hand over the lead halfway through it.
    // A booking or a withdrawal is authorised by its link.
    if matches!(envelope.command, Command::Schedule(_) | Command::Booking(_) | Command::Intake(_)) {
        return Ok(Some(room.plan.owner));
    }
    let shared = envelope.by.map(|by| room_rules::acting_as(room, by, command));
    if shared != envelope.by && query::schema_version::current(db)? >= RECRUITING {
        return Ok(shared);
    }
    let plans = matches!(
        command,
        RoomCommand::Cancel {}
            | RoomCommand::MarkHeld { .. }
            | RoomCommand::AddMember { .. }
            | RoomCommand::RemoveMember { .. }
    );
    let Some(by) = envelope.by.filter(|_| plans) else {
        return Ok(envelope.by);
    };
    if room.is_owner(by) || !query::hiring::scorecard::known(db)? {
        return Ok(envelope.by);
    }
    let acting = |account| query::hiring::position_access::acting_in(db, room.plan.id, account);
    let person = query::accounts::person::by_id(db, by)?.map(acting).transpose()?;
    let arranges =
        |person| may(&person, AccessRequest::Room(RoomPermission::Arrange, room)).is_ok();
    Ok(Some(if person.is_some_and(arranges) { room.plan.owner } else { by }))
}

/// Refuses to store the transcript or answers of a person who declined consent.
pub(super) fn declined(
    db: &Connection,
    room: &Room,
    envelope: &Envelope,
    command: &RoomCommand,
) -> ApplyResult<Option<Refusal>> {
    let stores_speech = matches!(
        command,
        RoomCommand::Say { .. } | RoomCommand::Correct { .. } | RoomCommand::Answer { .. }
    );
    let Some(by) = envelope.by.filter(|_| stores_speech && room.plan.kind == InterviewKind::Live)
    else {
        return Ok(None);
    };
    let declined = query::operations::privacy::declined(db, room.plan.id)?.contains(&by);
    Ok(declined.then(room_rules::declined))
}
