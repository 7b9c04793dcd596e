//! Declines and substitutes. Neither changes the appointment, so the candidate gets no email.

use greenroom_domain::command::{Envelope, ScheduleCommand};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::tasks::AlertKind;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::operations::mail::EmailState;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use crate::apply::hiring::alerts::{self, NewAlert};
use crate::apply::hiring::schedule;
use crate::apply::{ApplyResult, RoomCache};
use crate::query::hiring::staffing::vacancies::{
    Panel, decline_subject, has_declined, vacancy_subject,
};
use crate::query::hiring::staffing::{NO_PERSON, substitutes};
use crate::query::hiring::tasks::messages;
use crate::{audit, query};

pub(super) fn upcoming(db: &Connection, id: InterviewId, viewer: PersonId) -> ApplyResult<Panel> {
    let detail = "this interview has no date, or has started or ended; reload the page";
    Ok(Panel::of(db, id, viewer)?.ok_or_else(|| Refusal::conflict(detail))?)
}

pub(super) fn decline(
    db: &Connection,
    envelope: &Envelope,
    (panel, person): (&Panel, PersonId),
    declined: bool,
) -> ApplyResult<()> {
    let interview = panel.room.plan.id;
    if panel.room.part(person) != Some(MemberRole::Interviewer) {
        return Err(Refusal::denied("only its interviewers can decline an interview").into());
    }
    if has_declined(db, interview, person)? == declined {
        return Ok(());
    }
    let subject = decline_subject(person, &panel.appointment);
    let id = format!("declined.{subject}");
    let alert = NewAlert {
        position: panel.appointment.position,
        interview: Some(interview),
        ..NewAlert::new(AlertKind::Declined, person, subject)
    };
    alerts::raise(db, envelope.at, &alert)?;
    // Changing one's mind back and forth must not fill the owner's mailbox.
    let stored = query::hiring::tasks::alerts::by_id(db, &id)?;
    let mut sent = stored.map_or(Ok(Vec::new()), |alert| messages::emails(db, &alert))?;
    sent.retain(|email| email.state != EmailState::Skipped);
    let is_told = sent.iter().any(|email| !messages::may_email(&sent, email.to, envelope.at));
    db.prepare_cached("UPDATE alert SET done = ?2, notified = ?2 OR ?3 WHERE id = ?1")?
        .execute(params![id, !declined, is_told])?;
    let action = if declined { "interview.decline" } else { "interview.accept" };
    audit::record(db, envelope, action, interview)?;
    Ok(())
}

pub(super) fn substitute(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    panel: &Panel,
    (leaves, joins): (Option<PersonId>, Option<PersonId>),
) -> ApplyResult<()> {
    let (room, interview) = (&panel.room, panel.room.plan.id);
    let on_panel = |person| room.part(person) == Some(MemberRole::Interviewer);
    let has_erased = panel.vacancies.iter().any(|one| one.person.is_none());
    if !leaves.map_or(has_erased, on_panel) {
        let detail = "this interviewer has already been replaced; reload the page";
        return Err(Refusal::conflict(detail).into());
    }
    if let Some(person) = joins
        && (joins == leaves || !substitutes::is_eligible(db, panel, person)?)
    {
        let detail = "this person cannot take this interview; choose another interviewer";
        return Err(Refusal::field("joins", detail).with_key(ErrorKey::CannotSubstitute).into());
    }
    let stays = panel.attending.iter().map(|one| one.id).find(|id| Some(*id) != leaves);
    let detail = "no interviewer would be left; choose one, or cancel the interview";
    let successor = joins
        .or(stays)
        .ok_or_else(|| Refusal::field("joins", detail).with_key(ErrorKey::LastInterviewer))?;
    let change = ScheduleCommand::ChangePanel {
        interview,
        add: joins.filter(|person| !on_panel(*person)).into_iter().collect(),
        remove: leaves.into_iter().collect(),
        lead: room.is_owner(leaves.unwrap_or(NO_PERSON)).then_some(successor),
    };
    let part = Envelope { command: change.clone().into(), ..envelope.clone() };
    schedule::apply(db, cache, &part, &change)?;
    alerts::clear(db, AlertKind::Vacancy, vacancy_subject(leaves.unwrap_or(NO_PERSON), interview))?;
    Ok(())
}
