//! Checks whether an organisation, a position or a panel can take more people.

use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::interviews::room::{Room, RoomCommand};
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::schema_version::BATCHES;
use rusqlite::Connection;

use super::{appointment, position};
use crate::query::accounts::person;
use crate::query::{Fault, schema_version};

/// Why the organisation cannot take this many new accounts, if it cannot.
pub fn of_organisation(db: &Connection, new: usize) -> Result<Option<Refusal>, Fault> {
    let detail = format!("an organisation has at most {} people", limit::PEOPLE_MAX);
    Ok((person::count(db)? + new > limit::PEOPLE_MAX).then(|| Refusal::conflict(detail)))
}

/// Why a position cannot take these candidates, if it cannot.
pub fn of_position(
    db: &Connection,
    id: PositionId,
    people: &[PersonId],
) -> Result<Option<Refusal>, Fault> {
    // Earlier schema versions count existing candidates twice, and a replay must decide alike.
    let only_new = schema_version::current(db)? >= BATCHES;
    let mut new = 0;
    for person in people {
        new += usize::from(!(only_new && position::has_applicant(db, id, *person)?));
    }
    of_list(db, id, new)
}

/// Why a position cannot take this many new candidates, if it cannot.
pub fn of_list(db: &Connection, id: PositionId, new: usize) -> Result<Option<Refusal>, Fault> {
    if position::by_id(db, id)?.is_none_or(|known| known.closed_at.is_some()) {
        return Ok(Some(Refusal::conflict("there is no such position, or it is closed")));
    }
    let count = position::applicant_count(db, id)? + new;
    let detail = format!("a position has at most {} candidates", limit::CANDIDATES_MAX);
    Ok((count > limit::CANDIDATES_MAX).then(|| Refusal::conflict(detail)))
}

/// Why a round's interview cannot take the interviewer that this command adds, if it cannot.
pub fn of_panel(
    db: &Connection,
    room: &Room,
    room_command: &RoomCommand,
) -> Result<Option<Refusal>, Fault> {
    let RoomCommand::AddMember { part: MemberRole::Interviewer, .. } = room_command else {
        return Ok(None);
    };
    let panel = room.members.values().filter(|part| **part == MemberRole::Interviewer).count();
    // Earlier schema versions have no such limit, and a replay must decide alike.
    if panel < limit::INTERVIEWERS_MAX || schema_version::current(db)? < BATCHES {
        return Ok(None);
    }
    let of_round = appointment::of(db, room.plan.id)?.and_then(|one| one.appointment.position);
    let max = limit::INTERVIEWERS_MAX;
    let detail = format!("a round has at most {max} interviewers; remove one, or add an observer");
    Ok(of_round.map(|_| Refusal::new(RefusalCode::RoomFull, detail)))
}
