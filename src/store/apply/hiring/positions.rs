//! Applies changes to positions, their candidates and their appointments.

use greenroom_domain::command::{CommandOutcome, Envelope, PositionCommand};
use greenroom_domain::hiring::application_lifecycle::ApplicationChange;
use greenroom_domain::hiring::appointment::Appointment;
use greenroom_domain::hiring::appointment::format::{InterviewFormat, RoundFormat};
use greenroom_domain::hiring::booking::lifecycle::BookingEvent;
use greenroom_domain::hiring::position::{PinnedKit, Position};
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::limit;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::ACCESS;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::{alerts, application_state, booking_links, candidate_profile};
use crate::apply::hiring::stale_rows;
use crate::apply::{ApplyResult, accounts};
use crate::query::hiring::booking::LinkScope;
use crate::query::operations::privacy::NOBODY;
use crate::{audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    command: &PositionCommand,
) -> ApplyResult<CommandOutcome> {
    match command {
        PositionCommand::Save { position, kit } => {
            save_position(db, envelope, position, kit.as_ref())?
        }
        PositionCommand::Close { position } => close(db, envelope, *position)?,
        PositionCommand::AddCandidates { position, people } => {
            return add_candidates(db, envelope, *position, people);
        }
        PositionCommand::RemoveCandidate { position, person } => {
            let application = (*position, *person);
            application_state::change(db, envelope, application, ApplicationChange::Remove)?;
        }
    }
    Ok(CommandOutcome::Done)
}

/// The server itself issues only delivery commands, which store no author.
pub(in crate::apply) fn author(envelope: &Envelope) -> String {
    envelope.by.map_or_else(|| NOBODY.to_owned(), |by| by.to_string())
}

/// Whether the author has used up their quota. `count` takes the author and the new row's id.
pub(in crate::apply) fn over_quota(
    db: &Connection,
    envelope: &Envelope,
    (count, id): (&str, &str),
    quota: usize,
) -> ApplyResult<bool> {
    // Older nodes have no quotas, and all nodes must decide alike.
    if query::schema_version::current(db)? < ACCESS {
        return Ok(false);
    }
    let used: i64 = db.query_row(count, [&author(envelope), id], |row| row.get(0))?;
    Ok(used as usize >= quota)
}

/// Stores a kit's text once, however many interviews use it.
pub(super) fn pin(db: &Connection, kit: &PinnedKit) -> ApplyResult<()> {
    db.prepare_cached("INSERT OR IGNORE INTO pinned_kit (sha256, body) VALUES (?1, ?2)")?
        .execute([&kit.sha256, &serde_json::to_string(&kit.kit)?])?;
    Ok(())
}

/// Pins a kit to a live interview.
pub(in crate::apply) fn pin_to(
    db: &Connection,
    interview: InterviewId,
    kit: &PinnedKit,
) -> ApplyResult<()> {
    pin(db, kit)?;
    db.prepare_cached("INSERT INTO interview_kit (interview, kit) VALUES (?1, ?2)")?
        .execute(params![interview, kit.sha256])?;
    Ok(())
}

fn save_position(
    db: &Connection,
    envelope: &Envelope,
    position: &Position,
    kit: Option<&PinnedKit>,
) -> ApplyResult<()> {
    let known = query::hiring::position::by_id(db, position.id)?;
    if known.is_none() && query::hiring::position::count(db)? >= limit::POSITIONS_MAX {
        let detail = format!("an organisation has at most {} positions", limit::POSITIONS_MAX);
        return Err(Refusal::conflict(detail).into());
    }
    let owned = "SELECT count(*) FROM position WHERE owner = ?1 AND id <> ?2";
    let max = limit::POSITIONS_PER_PERSON_MAX;
    if known.is_none() && over_quota(db, envelope, (owned, &position.id.to_string()), max)? {
        let detail = format!("one person can open {max} positions; ask another manager");
        return Err(Refusal::conflict(detail).into());
    }
    if known.as_ref().is_some_and(|known| known.closed_at.is_some()) {
        return Err(Refusal::conflict("this position is closed; open a new one").into());
    }
    if let Some(known) = &known
        && known.position.retention_days != position.retention_days
    {
        super::application_retention::before_new_period(db, &known.position, position)?;
    }
    if let Some(kit) = kit {
        pin(db, kit)?;
    }
    let kit = kit.map(|kit| kit.sha256.as_str());
    db.prepare_cached(
        "INSERT INTO position (id, owner, kit, body, created_at) VALUES (?1, ?2, ?3, ?4, ?5)
         ON CONFLICT (id) DO UPDATE SET kit = excluded.kit, body = excluded.body",
    )?
    .execute(params![
        position.id,
        author(envelope),
        kit,
        serde_json::to_string(position)?,
        envelope.at.0
    ])?;
    if let Some(known) = known.as_ref().filter(|known| known.position.rounds != position.rounds) {
        let (old, new) = (&known.position.rounds, &position.rounds);
        super::round_progress::keep_places(db, envelope, position.id, old, new)?;
        let event = BookingEvent::RoundsEdited(old, new);
        booking_links::follow(db, envelope.at, LinkScope::Unused(position.id), event)?;
        super::departures::review_links(db, envelope.at, position.id)?;
    }
    let ids = |of: &Position| of.rounds.iter().map(|round| round.id.clone()).collect::<Vec<_>>();
    if known.is_some_and(|known| ids(&known.position) != ids(position)) {
        stale_rows::mark_position(db, position.id)?;
    }
    Ok(())
}

pub(super) fn close(db: &Connection, envelope: &Envelope, position: PositionId) -> ApplyResult<()> {
    if query::hiring::list_import::is_running(db, position)? {
        let detail = "a list of candidates is still being imported; try again in a minute";
        return Err(Refusal::conflict(detail).into());
    }
    let closed = db
        .prepare_cached("UPDATE position SET closed_at = ?2 WHERE id = ?1 AND closed_at IS NULL")?
        .execute(params![position, envelope.at.0])?;
    if closed == 0 {
        return Err(Refusal::conflict("there is no such position, or it is closed").into());
    }
    alerts::position_closed(db, position)?;
    audit::record(db, envelope, "position.close", position)?;
    Ok(())
}

pub(super) fn add_candidates(
    db: &Connection,
    envelope: &Envelope,
    position: PositionId,
    people: &[PersonId],
) -> ApplyResult<CommandOutcome> {
    if let Some(refusal) = query::hiring::quota_checks::of_position(db, position, people)? {
        return Err(refusal.into());
    }
    let mut added = 0;
    for person in people {
        let account = accounts::existing(db, *person)?;
        if !query::hiring::position::has_applicant(db, position, *person)? {
            added += 1;
            application_state::change(db, envelope, (position, *person), ApplicationChange::Add)?;
            candidate_profile::adopt_general(db, *person, position)?;
            super::departures::applied(db, envelope.at, position, &account)?;
        }
    }
    Ok(CommandOutcome::Entered { added: added as u64, known: (people.len() - added) as u64 })
}

/// Changes an interview's lead. The caller clears the room cache.
pub(super) fn set_lead(db: &Connection, interview: InterviewId, lead: PersonId) -> ApplyResult<()> {
    db.prepare_cached("UPDATE interview SET owner = ?2 WHERE id = ?1")?
        .execute(params![interview, lead])?;
    Ok(alerts::lead_changed(db, interview, lead)?)
}

pub(in crate::apply) fn schedule_interview(
    db: &Connection,
    appointment: &Appointment,
    at: Time,
) -> ApplyResult<()> {
    let id = appointment.interview;
    let room = query::interviews::room::load(db, appointment.interview)?;
    let room = room.ok_or_else(|| Refusal::not_found("interview"))?;
    if room.state.is_over() || room.started_at.is_some() {
        let detail = "an interview that has started or ended cannot be rescheduled";
        return Err(Refusal::conflict(detail).into());
    }
    update_links(db, appointment, at)?;
    super::attendance::follow_move(db, &room, appointment, at)?;
    let RoundFormat { format, address } =
        query::hiring::appointment::format::planned(db, appointment)?;
    db.prepare_cached(
        "INSERT INTO appointment
         (interview, starts_at, minutes, time_zone, place, position, round, sequence, changed_at)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, 0, ?8)
         ON CONFLICT (interview) DO UPDATE SET starts_at = excluded.starts_at,
         minutes = excluded.minutes, time_zone = excluded.time_zone, place = excluded.place,
         sequence = sequence + 1, changed_at = excluded.changed_at",
    )?
    .execute(params![
        id,
        appointment.starts_at.0,
        appointment.minutes,
        appointment.time_zone,
        appointment.place.clone().or(address),
        appointment.position,
        appointment.round,
        at.0
    ])?;
    if format != InterviewFormat::Video {
        db.prepare_cached("UPDATE appointment SET format = ?2 WHERE interview = ?1")?
            .execute(params![id, serde_json::to_value(format)?.as_str()])?;
        // After a missed call, the new time needs a reminder of its own.
        db.prepare_cached("DELETE FROM scorecard_reminder WHERE interview = ?1 AND ?2")?
            .execute(params![id, appointment.ends_at() > at])?;
    }
    db.prepare_cached("UPDATE interview SET scheduled_at = ?2, state = 'scheduled' WHERE id = ?1")?
        .execute(params![id, appointment.starts_at.0])?;
    super::tasks::adjustments::inherit(db, appointment.interview, at)
}

/// Passes an appointment that is about to be stored on to its booking links.
fn update_links(db: &Connection, appointment: &Appointment, at: Time) -> ApplyResult<()> {
    let interview = appointment.interview;
    if let Some(before) = query::hiring::appointment::of(db, interview)? {
        if before.appointment.starts_at != appointment.starts_at {
            booking_links::follow(
                db,
                at,
                LinkScope::Interview(interview),
                BookingEvent::Rescheduled,
            )?;
        }
    } else if let Some((position, round)) = appointment.position.zip(appointment.round.as_deref()) {
        for person in query::interviews::interview::candidates(db, interview)? {
            let scope = LinkScope::Application(position, person);
            booking_links::follow(db, at, scope, BookingEvent::Scheduled(round))?;
        }
    }
    Ok(())
}

pub(in crate::apply) fn reinstate(
    db: &Connection,
    envelope: &Envelope,
    appointment: &Appointment,
) -> ApplyResult<()> {
    let Some(position) = appointment.position else { return Ok(()) };
    let members =
        query::interviews::room::load(db, appointment.interview)?.map(|room| room.members);
    for (person, part) in members.unwrap_or_default() {
        let is_unassigned =
            query::hiring::position_access::is_unassigned(db, appointment.interview, person)?;
        if part == MemberRole::Candidate && !is_unassigned {
            let application = (position, person);
            application_state::change(db, envelope, application, ApplicationChange::Schedule)?;
        }
    }
    Ok(())
}
