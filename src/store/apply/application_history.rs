//! Adds to the history of an application, and changes its status together with it.
//!
//! **Invariant:** only erasure and retention delete history.

use greenroom_domain::application::{ApplicationEventKind, HISTORY_MAX, not_a_decider};
use greenroom_domain::command::Envelope;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interview::MemberRole;
use greenroom_domain::pipeline::CandidateStatus;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::room::{Room, RoomCommand};
use rusqlite::{Connection, params};

use super::{ApplyResult, pipeline_index};
use crate::query::application_history::hides_rejection;
use crate::query::{self, position_access};

type Application = (PositionId, PersonId);

/// Adds an event, if the schema version has a history.
pub(super) fn record(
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
            person.to_string(),
            position.to_string(),
            kind.as_str(),
            reason,
            envelope.by.map(|by| by.to_string()),
            envelope.at.0
        ])?;
    }
    Ok(())
}

/// Refuses a change to an application whose history is full.
pub(super) fn check_space(db: &Connection, application: Application) -> ApplyResult<()> {
    if has_events(db, application, HISTORY_MAX)? {
        let detail = format!("an application can be changed {HISTORY_MAX} times, and this one was");
        return Err(Refusal::conflict(detail).into());
    }
    Ok(())
}

fn has_events(db: &Connection, (position, person): Application, least: usize) -> ApplyResult<bool> {
    let sql =
        "SELECT 1 FROM application_event WHERE person = ?1 AND position = ?2 AND number >= ?3";
    let key = params![person.to_string(), position.to_string(), least as i64];
    Ok(position_access::known(db)? && db.prepare_cached(sql)?.exists(key)?)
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

/// Checks and records a change of status. Returns whether it takes effect: a rejection that the
/// author cannot see is not theirs to clear, and a refusal would reveal it.
pub(super) fn change_status(
    db: &Connection,
    envelope: &Envelope,
    application @ (position, person): Application,
    (status, reason): (Option<CandidateStatus>, &str),
) -> ApplyResult<bool> {
    let Some(by) = envelope.by else { return Ok(true) };
    if !position_access::known(db)? {
        return Ok(true);
    }
    let stored = query::applicant_status::of(db, position, person)?.map(|stored| stored.status);
    let seen = if hides_rejection(db, application, by)? { None } else { stored };
    if seen.into_iter().chain(status).any(CandidateStatus::is_decision) {
        check_decider(db, envelope, Some(position))?;
    }
    let is_hidden = seen != stored;
    if (seen.is_none() && status.is_none()) || (is_hidden && status == Some(CandidateStatus::New)) {
        return Ok(false);
    }
    check_space(db, application)?;
    record(db, envelope, application, ApplicationEventKind::between(seen, status), reason)?;
    Ok(true)
}

/// Scheduling returns a candidate to the pipeline. It lifts a rejection only for a person who can
/// see it and could clear it.
pub(super) fn reinstate(
    db: &Connection,
    envelope: &Envelope,
    application @ (position, person): Application,
) -> ApplyResult<()> {
    let Some(stored) = query::applicant_status::of(db, position, person)? else { return Ok(()) };
    if stored.status.is_decision() && position_access::known(db)? {
        let Some(by) = envelope.by else { return Ok(()) };
        let may_lift = position_access::manages(db, by, Some(position))?
            && position_access::may_decide(db, by, Some(position))?;
        if !may_lift || hides_rejection(db, application, by)? {
            return Ok(());
        }
    }
    db.prepare_cached("DELETE FROM applicant_status WHERE person = ?1 AND position = ?2")?
        .execute([person.to_string(), position.to_string()])?;
    pipeline_index::mark_person(db, person)?;
    record(db, envelope, application, ApplicationEventKind::between(Some(stored.status), None), "")
}

/// The application, if a command adds its candidate to one of the position's interviews or removes
/// them, and the event for that.
pub(super) fn of_member_change(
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
    let is_recorded = query::position::has_applicant(db, position, person)?
        && !has_events(db, (position, person), HISTORY_MAX / 2)?;
    Ok(is_recorded.then_some(((position, person), kind)))
}

/// Marks a new member of a position's interview whom its hiring team did not add.
pub(super) fn mark_unassigned(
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
            .execute([interview.to_string(), member.to_string()])?;
    }
    Ok(())
}
