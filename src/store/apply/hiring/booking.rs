//! Applies the commands on booking links.

mod reserve;

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::application_lifecycle::ApplicationChange;
use greenroom_domain::hiring::booking::BookingCommand;
use greenroom_domain::hiring::booking::lifecycle::{CandidateAction, Sending};
use greenroom_domain::hiring::pipeline::CandidateStatus;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::interviews::room::RoomCommand;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use super::{application_state, booking_links, tasks};
use crate::apply::interviews::rooms;
use crate::apply::{Applied, ApplyResult, RoomCache};
use crate::query::hiring::booking::{self, ActiveLink, active};
use crate::{audit, query};

pub(in crate::apply) fn apply(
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
                let sending = Sending {
                    new_id,
                    by: admit(db, envelope, application)?,
                    offer,
                    expires_at: *expires_at,
                    interview: booking::upcoming_interview(db, application, round, envelope.at)?,
                    by_email: *send_email,
                };
                booking_links::send(db, envelope.at, (application, round), sending)?;
                audit::record(db, envelope, "booking.send", format!("{person} in {position}"))?;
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
            booking_links::act(
                db,
                envelope.at,
                &active(db, *link)??,
                CandidateAction::RequestTimes(note),
            )?;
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
            let active = active(db, *link)??;
            return withdraw(db, cache, &acting_as(Some(active.link.person)), &active, note);
        }
    }
    Ok(Applied { outcome: Some(outcome), events: None })
}

fn check_open(db: &Connection, position: PositionId, round: &str) -> ApplyResult<()> {
    let stored =
        query::hiring::position::by_id(db, position)?.filter(|one| one.closed_at.is_none());
    let stored = stored.ok_or_else(|| Refusal::conflict("this position is closed; reopen it"))?;
    if stored.position.round(round).is_none() {
        let detail = "is not a round of this position";
        return Err(Refusal::field("round", detail).with_key(ErrorKey::UnknownRound).into());
    }
    Ok(())
}

/// Checks that the author can send this candidate a link, and returns the author.
fn admit(
    db: &Connection,
    envelope: &Envelope,
    application @ (_, person): (PositionId, PersonId),
) -> ApplyResult<PersonId> {
    let sender = envelope.by.ok_or_else(|| Refusal::denied("only a person can do this"))?;
    if !booking::is_in_pipeline(db, application, sender)? {
        let detail = format!(
            "{person} is not an active candidate for this position; add or reinstate them first"
        );
        let key = ErrorKey::CandidateInactive;
        return Err(Refusal::field("candidate", detail).with_key(key).into());
    }
    application_state::change(db, envelope, application, ApplicationChange::Schedule)?;
    Ok(sender)
}

fn withdraw(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    active: &ActiveLink,
    note: &str,
) -> ApplyResult<Applied> {
    let link = &active.link;
    let change = ApplicationChange::Withdraw(note);
    application_state::change(db, envelope, (link.position, link.person), change)?;
    booking_links::act(db, envelope.at, active, CandidateAction::Withdraw)?;
    cancel_after_withdrawal(db, cache, envelope, (link.position, link.person))
}

/// Cancels the upcoming interviews that have no other candidate.
pub(super) fn cancel_after_withdrawal(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    (position, person): (PositionId, PersonId),
) -> ApplyResult<Applied> {
    let mut interviews = query::hiring::position::round_interviews_of(db, position, person)?;
    interviews.retain(|one| CandidateStatus::Withdrawn.cancels(one.state));
    interviews.sort_by_key(|one| one.starts_at);
    // A command reports the events of one room: the next one, where people may be waiting.
    let mut events = None;
    for one in interviews {
        let is_shared = db
            .prepare_cached(
                "SELECT 1 FROM interview_candidate WHERE interview = ?1 AND person <> ?2",
            )?
            .exists(params![one.interview, person])?;
        if !is_shared
            && !query::hiring::interview_start::has_taken_place(db, one.interview, envelope.at)?
        {
            let cancel = RoomCommand::Cancel {};
            let applied = rooms::room_command(db, cache, envelope, one.interview, &cancel)?;
            events = events.or(applied.events);
        }
    }
    Ok(Applied { outcome: Some(CommandOutcome::Done), events })
}
