//! Runs the state machine of a booking: saves the new state and carries out the effects.

use greenroom_domain::hiring::booking::LINK_EMAIL;
use greenroom_domain::hiring::booking::lifecycle::{
    Booking, BookingEffect, BookingEvent, CandidateAction, Sending,
};
use greenroom_domain::hiring::tasks::AlertKind;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::operations::mail::QueuedEmail;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::alerts::{self, NewAlert};
use crate::apply::ApplyResult;
use crate::apply::operations::outbox;
use crate::query::hiring::booking::{ActiveLink, LinkScope};
use crate::query::hiring::{availability, booking};

/// An application and a round.
type LinkKey<'a> = ((PositionId, PersonId), &'a str);

pub(super) fn send(
    db: &Connection,
    at: Time,
    key: LinkKey<'_>,
    sending: Sending<'_>,
) -> ApplyResult<()> {
    let earlier = booking::of_round(db, key.0, key.1)?;
    let (next, effects) = Booking::send(earlier.as_deref(), sending, at);
    save(db, key, &next, true)?;
    carry_out(db, at, key, &next, &effects)
}

pub(super) fn act(
    db: &Connection,
    at: Time,
    active: &ActiveLink,
    action: CandidateAction<'_>,
) -> ApplyResult<()> {
    let link = &active.link;
    let key = ((link.position, link.person), link.round.as_str());
    let event = BookingEvent::Candidate(action, &active.circumstances);
    let (next, effects) = link.step(&link.round, event, at)?;
    save(db, key, &next, false)?;
    carry_out(db, at, key, &next, &effects)
}

/// Passes a change elsewhere on to the links that it may concern.
pub(in crate::apply) fn follow(
    db: &Connection,
    at: Time,
    scope: LinkScope,
    event: BookingEvent<'_>,
) -> ApplyResult<()> {
    if alerts::are_triggered(db)? {
        return Ok(());
    }
    for link in booking::in_scope(db, scope)? {
        let (next, effects) = link.step(&link.round, event, at)?;
        if next != *link {
            let key = ((link.position, link.person), link.round.as_str());
            save(db, key, &next, next.offer != link.offer)?;
            carry_out(db, at, key, &next, &effects)?;
        }
    }
    Ok(())
}

/// Replaces or drops an interviewer in the links that still offer times. Their tokens stay.
pub(super) fn replace_interviewer(
    db: &Connection,
    at: Time,
    position: Option<PositionId>,
    from: PersonId,
    to: Option<PersonId>,
) -> ApplyResult<()> {
    let scope = LinkScope::Offering { interviewer: from, position, after: at };
    follow(db, at, scope, BookingEvent::InterviewerReplaced(from, to))
}

fn save(
    db: &Connection,
    ((position, person), round): LinkKey<'_>,
    link: &Booking,
    has_new_offer: bool,
) -> ApplyResult<()> {
    // A trigger of older schema versions fires whenever the column is assigned.
    let offer = if has_new_offer { ", offer = ?9" } else { "" };
    db.prepare_cached(&format!(
        "INSERT INTO booking_link (person, position, round, id, generation, by, sent_at, expires_at,
             offer, interview, booked_at, moves, ended_at, no_time_at, no_time_note, withdrawn_at)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16)
         ON CONFLICT (person, position, round) DO UPDATE SET id = ?4, generation = ?5, by = ?6,
         sent_at = ?7, expires_at = ?8, interview = ?10, booked_at = ?11, moves = ?12,
         ended_at = ?13, no_time_at = ?14, no_time_note = ?15, withdrawn_at = ?16 {offer}"
    ))?
    .execute(params![
        person,
        position,
        round,
        link.id.to_string(),
        link.generation,
        link.by,
        link.sent_at.0,
        link.expires_at.0,
        serde_json::to_string(&link.offer)?,
        link.interview,
        link.booked_at.map(|at| at.0),
        link.moves,
        link.ended.map(|(at, _)| at.0),
        link.no_time_at.map(|at| at.0),
        link.no_time_note,
        link.withdrawn_at.map(|at| at.0)
    ])?;
    if !alerts::are_triggered(db)? {
        let reason = serde_json::to_value(link.ended.map(|(_, reason)| reason))?;
        let senders = serde_json::to_string(&link.earlier_senders)?;
        db.prepare_cached(
            "UPDATE booking_link SET end_reason = ?2, earlier_senders = nullif(?3, '[]')
             WHERE id = ?1",
        )?
        .execute(params![link.id.to_string(), reason.as_str(), senders])?;
    }
    Ok(())
}

fn carry_out(
    db: &Connection,
    at: Time,
    (application @ (position, person), round): LinkKey<'_>,
    link: &Booking,
    effects: &[BookingEffect],
) -> ApplyResult<()> {
    let task = |kind, subject: String| NewAlert {
        position: Some(position),
        assignee: link.by,
        ..NewAlert::new(kind, person, subject)
    };
    for effect in effects {
        match *effect {
            BookingEffect::EmailLink => {
                let email = QueuedEmail {
                    position: Some(position),
                    round: Some(round.to_owned()),
                    candidate: Some(person),
                    reference: link.id.to_string(),
                    by: link.by,
                    ..QueuedEmail::new(LINK_EMAIL, person)
                };
                outbox::emails::queue(db, at, &email)?;
            }
            BookingEffect::Retire(_) if alerts::are_triggered(db)? => {}
            BookingEffect::Retire(id) => {
                let sql = "INSERT OR IGNORE INTO retired_booking_link VALUES (?1, ?2, 'replaced')";
                db.prepare_cached(sql)?.execute(params![id.to_string(), position])?;
            }
            BookingEffect::RequestHours => {
                for &one in &link.offer.interviewers {
                    if !availability::has_hours(db, one)?
                        && booking::can_interview(db, position, one)?
                    {
                        alerts::raise(db, at, &NewAlert::personal(AlertKind::Hours, one))?;
                    }
                }
            }
            BookingEffect::RaiseTimesTask => {
                let task = task(AlertKind::NoTime, link.id.to_string());
                let round = Some(round.to_owned());
                alerts::raise(db, at, &NewAlert { interview: link.interview, round, ..task })?;
            }
            BookingEffect::ClearTimesTask(id) => alerts::clear(db, AlertKind::NoTime, id)?,
            BookingEffect::RaiseWithdrawalTask => {
                let subject = alerts::subject_of(application);
                alerts::raise(db, at, &task(AlertKind::Withdrawal, subject))?;
            }
        }
    }
    Ok(())
}
