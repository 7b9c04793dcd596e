//! Who could take over an interview. It uses time zone data, so only [`is_eligible`] is for the
//! state machine.

use greenroom_domain::hiring::application::PositionRole;
use greenroom_domain::hiring::appointment::Appointment;
use greenroom_domain::hiring::booking::period_of;
use greenroom_domain::hiring::staffing::SubstituteStatus;
use greenroom_domain::id::PersonId;
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::local_time::DAY_MS;
use greenroom_domain::time::Time;
use rusqlite::Connection;

use super::vacancies::{Panel, has_declined};
use crate::query::hiring::{availability, position_access};
use crate::{Fault, query};

/// Whether a person may be on this panel, and has not declined.
pub fn is_eligible(db: &Connection, panel: &Panel, person: PersonId) -> Result<bool, Fault> {
    let Appointment { interview, position, .. } = panel.appointment;
    Ok(query::accounts::person::by_id(db, person)?.is_some_and(|account| account.can_interview())
        && panel.room.part(person) != Some(MemberRole::Candidate)
        && position_access::role(db, person, position)? != PositionRole::Applicant
        && !has_declined(db, interview, person)?)
}

/// Whether a person is free for an appointment. Interviews hidden from the viewer do not count.
pub fn status(
    db: &Connection,
    appointment: &Appointment,
    (person, viewer): (PersonId, PersonId),
    now: Time,
) -> Result<SubstituteStatus, Fault> {
    let wanted = period_of(appointment.starts_at, appointment.minutes);
    let mut ignored = vec![appointment.interview];
    for other in availability::interviews(db, person, wanted.widened(2 * DAY_MS))? {
        if position_access::hides_interview(db, other.id, viewer)? {
            ignored.push(other.id);
        } else if other.id != ignored[0] && !other.is_over && other.period.overlaps(wanted) {
            return Ok(SubstituteStatus::Busy);
        }
    }
    let calendar = availability::calendar(db, person)?;
    if calendar.is_some() && !availability::busy_times(db, person, wanted)?.is_empty() {
        return Ok(SubstituteStatus::Busy);
    }
    if !availability::has_hours(db, person)? || calendar.is_some_and(|one| one.is_outdated(now)) {
        return Ok(SubstituteStatus::Unknown);
    }
    let free = availability::free_time_ignoring(db, person, wanted, now, &ignored)?;
    let mut periods = free.iter().flat_map(|free| &free.periods);
    let fits = periods.any(|free| free.from <= wanted.from && wanted.until <= free.until);
    Ok(if fits { SubstituteStatus::Free } else { SubstituteStatus::OutsideHours })
}
