//! Adds to the history of an application.
//!
//! **Invariant:** only erasure and retention delete history.

use greenroom_domain::command::Envelope;
use greenroom_domain::hiring::application::{ApplicationEventKind, HISTORY_MAX, not_a_decider};
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::interviews::room::{Room, RoomCommand};
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query;
use crate::query::hiring::position_access;

type Application = (PositionId, PersonId);

/// Adds an event, if the schema version has a history.
pub(in crate::apply) fn record(
    db: &Connection,
    envelope: &Envelope,
    (position, person): Application,
    kind: ApplicationEventKind,
    reason: &str,
) -> ApplyResult<()> {
    if position_access::known(db)? {
        db.prepare_cached(
            "INSERT INTO application_event
             SELECT ?1, ?2, coalesce(max(number), 0) + 1, ?3, ?4, ?5, ?6 FROM application_event
             WHERE person = ?1 AND position = ?2",
        )?
        .execute(params![
            person,
            position,
            kind.as_str(),
            reason,
            envelope.by,
            envelope.at.0
        ])?;
    }
    Ok(())
}

/// The number of entries.
pub(super) fn len(db: &Connection, (position, person): Application) -> ApplyResult<usize> {
    if !position_access::known(db)? {
        return Ok(0);
    }
    let sql = "SELECT max(number) FROM application_event WHERE person = ?1 AND position = ?2";
    let key = params![person, position];
    let last: Option<u32> = db.prepare_cached(sql)?.query_row(key, |row| row.get(0))?;
    Ok(last.unwrap_or(0) as usize)
}

/// Refuses the author if the position has enforced decision makers and they are not one.
pub(super) fn check_decider(
    db: &Connection,
    envelope: &Envelope,
    position: Option<PositionId>,
) -> ApplyResult<()> {
    match envelope.by {
        Some(by) if !position_access::may_decide(db, by, position)? => Err(not_a_decider().into()),
        _ => Ok(()),
    }
}

/// The application, if a command adds its candidate to one of the position's interviews or removes
/// them, and the event for that.
pub(in crate::apply) fn of_member_change(
    db: &Connection,
    room: &Room,
    room_command: &RoomCommand,
) -> ApplyResult<Option<(Application, ApplicationEventKind)>> {
    let (person, kind) = match *room_command {
        RoomCommand::AddMember { person, part: MemberRole::Candidate } => {
            (person, ApplicationEventKind::AddedToInterview)
        }
        RoomCommand::AddMember { person, .. } | RoomCommand::RemoveMember { person }
            if room.part(person) == Some(MemberRole::Candidate) =>
        {
            (person, ApplicationEventKind::RemovedFromInterview)
        }
        _ => return Ok(None),
    };
    let Some(position) = position_access::position_of(db, room.plan.id)? else { return Ok(None) };
    // An interviewer must not be able to fill the history, and so block the hiring team. The
    // interview's own events and the audit log keep the rest.
    let is_recorded = query::hiring::position::has_applicant(db, position, person)?
        && len(db, (position, person))? < HISTORY_MAX / 2;
    Ok(is_recorded.then_some(((position, person), kind)))
}

/// Marks a new member of a position's interview whom its hiring team did not add.
pub(in crate::apply) fn mark_unassigned(
    db: &Connection,
    envelope: &Envelope,
    interview: InterviewId,
    member: PersonId,
) -> ApplyResult<()> {
    let position = position_access::position_of(db, interview)?;
    if let Some(by) = envelope.by.filter(|_| position.is_some())
        && position_access::known(db)?
        && !position_access::manages(db, by, position)?
    {
        db.prepare_cached("UPDATE member SET unassigned = 1 WHERE interview = ?1 AND person = ?2")?
            .execute(params![interview, member])?;
    }
    Ok(())
}
