//! Changes the interviewers and the lead of a scheduled interview in one step.

use greenroom_domain::command::Envelope;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::interviews::room::RoomCommand;
use greenroom_domain::permission::{AccessRequest, Actor, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use rusqlite::Connection;

use crate::apply::interviews::rooms;
use crate::apply::{ApplyResult, RoomCache};
use crate::{audit, query};

pub(super) fn change(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    interview: InterviewId,
    (add, remove): (&[PersonId], &[PersonId]),
    lead: Option<PersonId>,
) -> ApplyResult<()> {
    let room = query::interviews::room::load(db, interview)?
        .ok_or_else(|| Refusal::not_found("interview"))?;
    let caller =
        envelope.by.map(|by| query::accounts::person::by_id(db, by)).transpose()?.flatten();
    let caller = caller
        .map(|one| query::hiring::position_access::acting_in(db, interview, one))
        .transpose()?;
    let caller = caller.as_ref().map(Actor::from).unwrap_or_default();
    may(caller, AccessRequest::Room(RoomPermission::Arrange, &room))?;
    if room.state.is_over() || room.started_at.is_some() {
        let detail = "an interview that has started or ended cannot be rescheduled";
        return Err(Refusal::conflict(detail).into());
    }
    let old_lead = room.plan.owner;
    // Older nodes refuse any change after the lead was erased, and all nodes must decide alike.
    let needs_lead = room.part(old_lead).is_none() && query::hiring::staffing::known(db)?;
    let lead = lead.or(add.first().copied().filter(|_| needs_lead));
    let join = |person| RoomCommand::AddMember { person, part: MemberRole::Interviewer };
    // Removals come first, so that a full panel has space. The lead must hand over before leaving.
    for &person in remove.iter().filter(|person| **person != old_lead) {
        rooms::room_command(db, cache, envelope, interview, &RoomCommand::RemoveMember { person })?;
    }
    if let Some(lead) = lead.filter(|lead| *lead != old_lead) {
        if add.contains(&lead) {
            rooms::room_command(db, cache, envelope, interview, &join(lead))?;
        } else if room.part(lead) != Some(MemberRole::Interviewer) || remove.contains(&lead) {
            let detail = "must be one of the interviewers";
            return Err(Refusal::field("lead", detail).with_key(ErrorKey::LeadNotOnPanel).into());
        }
        cache.clear();
        crate::apply::hiring::positions::set_lead(db, interview, lead)?;
        audit::record(db, envelope, "interview.members", interview)?;
    }
    if remove.contains(&old_lead) {
        let leave = RoomCommand::RemoveMember { person: old_lead };
        rooms::room_command(db, cache, envelope, interview, &leave)?;
    }
    for &person in add.iter().filter(|person| Some(**person) != lead) {
        rooms::room_command(db, cache, envelope, interview, &join(person))?;
    }
    Ok(())
}
