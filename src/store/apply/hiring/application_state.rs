//! Runs the state machine of an application: loads its state and carries out the effects.

use greenroom_domain::command::Envelope;
use greenroom_domain::hiring::application_lifecycle::{
    ApplicationChange, ApplicationEffect, ApplicationState, Author,
};
use greenroom_domain::hiring::pipeline::CandidateStatus;
use greenroom_domain::hiring::tasks::AlertKind;
use greenroom_domain::id::{PersonId, PositionId};
use rusqlite::{Connection, params};

use super::{alerts, application_history, booking_links};
use crate::apply::ApplyResult;
use crate::apply::hiring::stale_rows;
use crate::apply::operations::erase;
use crate::query::hiring::booking::LinkScope;
use crate::query::hiring::pipeline::legacy;
use crate::query::hiring::position_access;
use crate::{audit, query};

type Application = (PositionId, PersonId);

/// The only way to add or remove a candidate, or to change their status.
pub(super) fn change(
    db: &Connection,
    envelope: &Envelope,
    application: Application,
    change: ApplicationChange<'_>,
) -> ApplyResult<()> {
    let (state, author) = load(db, envelope, application, change)?;
    let (state, effects) = state.step(change, author, query::schema_version::current(db)?)?;
    super::application_retention::follow(db, application, change)?;
    effects.iter().try_for_each(|effect| carry_out(db, envelope, application, &state, effect))
}

/// Facts that are costly to read are read only for the changes that depend on them.
fn load(
    db: &Connection,
    envelope: &Envelope,
    application @ (position, person): Application,
    change: ApplicationChange<'_>,
) -> ApplyResult<(ApplicationState, Option<Author>)> {
    let stored = query::hiring::applicant_status::of(db, position, person)?;
    let is_guarded = position_access::known(db)? && change != ApplicationChange::Add;
    let restarts = matches!(change, ApplicationChange::SetStatus(Some(CandidateStatus::New), _));
    let state = ApplicationState {
        person,
        is_listed: query::hiring::position::has_applicant(db, position, person)?,
        status: stored.as_ref().map(|stored| stored.status),
        has_interview: restarts
            && query::hiring::pipeline::application(db, position, person)?
                .is_some_and(|found| found.has_interview()),
        is_held: change == ApplicationChange::Remove
            && query::operations::privacy::is_held(db, person)?,
        history_len: application_history::len(db, application)?,
    };
    let Some(by) = envelope.by.filter(|_| is_guarded) else { return Ok((state, None)) };
    let decision = stored.as_ref().filter(|stored| stored.status.is_decision());
    let at = decision.map_or(envelope.at, |decision| decision.at);
    let author = Author {
        manages: position_access::manages(db, by, Some(position))?,
        may_decide: position_access::may_decide(db, by, Some(position))?
            || (state.is_answer(change)
                && query::hiring::offer::is_answered_by(db, application, by)?),
        owes_scorecard: legacy::owes_scorecard(db, application, by, at)?,
        set_status: stored.is_some_and(|stored| stored.by == Some(by)),
    };
    Ok((state, Some(author)))
}

fn carry_out(
    db: &Connection,
    envelope: &Envelope,
    application @ (position, person): Application,
    state: &ApplicationState,
    effect: &ApplicationEffect<'_>,
) -> ApplyResult<()> {
    match *effect {
        ApplicationEffect::List => {
            db.prepare_cached("INSERT INTO applicant (position, person, at) VALUES (?1, ?2, ?3)")?
                .execute(params![position, person, envelope.at.0])?;
            super::application_end::clear(db, application)?;
        }
        ApplicationEffect::Unlist => {
            db.prepare_cached("DELETE FROM applicant WHERE position = ?1 AND person = ?2")?
                .execute(params![position, person])?;
            erase::hiring::of_application(db, application)?;
            super::application_end::record(db, application, envelope.at)?;
        }
        ApplicationEffect::Record(kind, reason) => {
            application_history::record(db, envelope, application, kind, reason)?;
        }
        ApplicationEffect::StoreStatus(reason) => {
            store_status(db, envelope, application, state.status, reason)?;
        }
        ApplicationEffect::Links(event) => {
            booking_links::follow(
                db,
                envelope.at,
                LinkScope::Application(position, person),
                event,
            )?;
            stale_rows::mark_person(db, person)?;
        }
        ApplicationEffect::ClearWithdrawalTask => {
            alerts::clear(db, AlertKind::Withdrawal, alerts::subject_of(application))?;
        }
        ApplicationEffect::ClearReappliedTask => {
            alerts::clear(db, AlertKind::Reapplied, alerts::subject_of(application))?;
        }
        ApplicationEffect::AuditStatus => {
            audit::record(db, envelope, "candidate.status", format!("{person} in {position}"))?;
        }
        ApplicationEffect::AuditRemoval => {
            audit::record(db, envelope, "candidate.remove", format!("{person} from {position}"))?;
        }
    }
    Ok(())
}

fn store_status(
    db: &Connection,
    envelope: &Envelope,
    (position, person): (PositionId, PersonId),
    status: Option<CandidateStatus>,
    reason: &str,
) -> ApplyResult<()> {
    let key = [person.to_string(), position.to_string()];
    db.prepare_cached("DELETE FROM applicant_status WHERE person = ?1 AND position = ?2")?
        .execute([&key[0], &key[1]])?;
    if let Some(status) = status {
        let by = envelope.by;
        db.prepare_cached(
            "INSERT INTO applicant_status (person, position, status, reason, by, at)
             VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
        )?
        .execute(params![key[0], key[1], status.as_str(), reason, by, envelope.at.0])?;
    }
    Ok(stale_rows::mark_person(db, person)?)
}
