//! Applies the commands on booking links.

mod reserve;

use greenroom_domain::booking::{BookingCommand, BookingOffer, LINK_EMAIL};
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::mail::QueuedEmail;
use greenroom_domain::pipeline::CandidateStatus;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::room::RoomCommand;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};
use uuid::Uuid;

use super::{Applied, ApplyResult, RoomCache, application_history, mail, pipeline, rooms, tasks};
use crate::audit;
use crate::query::booking::{BookingLink, active};
use crate::query::{self, booking};

pub(super) fn apply(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    step: &BookingCommand,
) -> ApplyResult<Applied> {
    // The savepoint rolls back the rows, but a cached room may reflect earlier steps.
    run(db, cache, envelope, step).inspect_err(|_| cache.clear())
}

fn run(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    step: &BookingCommand,
) -> ApplyResult<Applied> {
    // The link authorises a candidate's command, whatever account came with the request.
    let acting_as = |by| Envelope { by, ..envelope.clone() };
    let mut outcome = CommandOutcome::Done;
    match step {
        BookingCommand::Send { position, round, offer, expires_at, links, send_email } => {
            check_open(db, *position, round)?;
            for &(person, new_id) in links {
                let application = (*position, person);
                let id = store(db, envelope, (application, round), (offer, *expires_at), new_id)?;
                if *send_email {
                    queue_email(db, envelope, (application, round), id)?;
                }
            }
        }
        BookingCommand::Book { link, slot, draft } => {
            let link = active(db, *link)??;
            outcome = reserve::book(db, cache, &acting_as(None), &link, (slot, draft))?;
        }
        BookingCommand::Reschedule { link, slot } => {
            outcome = reserve::reschedule(db, cache, &acting_as(None), &active(db, *link)??, slot)?;
        }
        BookingCommand::RequestTimes { link, note } => {
            active(db, *link)??;
            db.prepare_cached(
                "UPDATE booking_link SET no_time_at = coalesce(no_time_at, ?2), no_time_note = ?3
                 WHERE id = ?1",
            )?
            .execute(params![link.to_string(), envelope.at.0, note])?;
        }
        BookingCommand::Adjust { link, adjustments } => {
            let link = active(db, *link)??.link;
            tasks::adjustments::request(
                db,
                envelope.at,
                (link.position, link.person),
                adjustments,
            )?;
        }
        BookingCommand::Withdraw { link, note } => {
            let link = active(db, *link)??.link;
            return withdraw(db, cache, &acting_as(Some(link.person)), &link, note);
        }
    }
    Ok(Applied { outcome: Some(outcome), events: None })
}

fn check_open(db: &Connection, position: PositionId, round: &str) -> ApplyResult<()> {
    let stored = query::position::by_id(db, position)?.filter(|one| one.closed_at.is_none());
    let stored = stored.ok_or_else(|| Refusal::conflict("this position is closed; reopen it"))?;
    if stored.position.round(round).is_none() {
        return Err(Refusal::field("round", "is not a round of this position").into());
    }
    Ok(())
}

/// Stores one candidate's link and returns its id. If they have an upcoming interview in the round,
/// the link moves that one instead of adding a second.
fn store(
    db: &Connection,
    envelope: &Envelope,
    (application, round): ((PositionId, PersonId), &str),
    (offer, expires_at): (&BookingOffer, Time),
    new_id: Uuid,
) -> ApplyResult<Uuid> {
    let (position, person) = application;
    let sender = envelope.by.ok_or_else(|| Refusal::denied("only a person can do this"))?;
    if !booking::is_in_pipeline(db, application, sender)? {
        let detail = format!(
            "{person} is not an active candidate for this position; add or reinstate them first"
        );
        return Err(Refusal::field("candidate", detail).into());
    }
    application_history::reinstate(db, envelope, application)?;
    let interview = booking::upcoming_interview(db, application, round, envelope.at)?;
    let earlier = booking::of_round(db, application, round)?;
    let in_use = earlier.filter(|link| !link.has_ended && link.interview == interview);
    let id = in_use.map_or(new_id, |link| link.id);
    db.prepare_cached(
        "INSERT INTO booking_link
         (person, position, round, id, by, sent_at, expires_at, offer, interview)
         VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)
         ON CONFLICT (person, position, round) DO UPDATE SET id = ?4, by = ?5, sent_at = ?6,
         expires_at = ?7, offer = ?8, interview = ?9, booked_at = NULL, moves = 0, ended_at = NULL,
         no_time_at = NULL, withdrawn_at = NULL",
    )?
    .execute(params![
        person.to_string(),
        position.to_string(),
        round,
        id.to_string(),
        sender.to_string(),
        envelope.at.0,
        expires_at.0,
        serde_json::to_string(offer)?,
        interview.map(|id| id.to_string())
    ])?;
    audit::record(db, envelope, "booking.send", &format!("{person} in {position}"))?;
    Ok(id)
}

fn queue_email(
    db: &Connection,
    envelope: &Envelope,
    ((position, person), round): ((PositionId, PersonId), &str),
    link: Uuid,
) -> ApplyResult<()> {
    let email = QueuedEmail {
        position: Some(position),
        round: Some(round.to_owned()),
        candidate: Some(person),
        reference: link.to_string(),
        by: envelope.by,
        ..QueuedEmail::new(LINK_EMAIL, person)
    };
    mail::queue(db, envelope.at, &email)
}

fn withdraw(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    link: &BookingLink,
    note: &str,
) -> ApplyResult<Applied> {
    let status = CandidateStatus::Withdrawn;
    pipeline::set_status(db, envelope, (link.position, link.person), Some(status), note)?;
    db.prepare_cached(
        "UPDATE booking_link SET withdrawn_at = ?2, no_time_at = NULL WHERE id = ?1",
    )?
    .execute(params![link.id.to_string(), envelope.at.0])?;
    let mut interviews = query::position::round_interviews_of(db, link.position, link.person)?;
    interviews.retain(|one| status.cancels(one.state));
    interviews.sort_by_key(|one| one.starts_at);
    // A command reports the events of one room: the next one, where people may be waiting.
    let mut events = None;
    for one in interviews {
        let is_shared = db
            .prepare_cached(
                "SELECT 1 FROM interview_candidate WHERE interview = ?1 AND person <> ?2",
            )?
            .exists([one.interview.to_string(), link.person.to_string()])?;
        if !is_shared {
            let cancel = RoomCommand::Cancel {};
            let applied = rooms::room_command(db, cache, envelope, one.interview, &cancel)?;
            events = events.or(applied.events);
        }
    }
    Ok(Applied { outcome: Some(CommandOutcome::Done), events })
}
