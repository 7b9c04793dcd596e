//! Moves candidates between and past the rounds, and ends the applications of a closed position.

use greenroom_domain::command::{CommandOutcome, DecisionEmail, Envelope, RoundCommand};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::application::ApplicationEventKind::{MovedToRound, SkippedRound};
use greenroom_domain::hiring::application_lifecycle::ApplicationChange;
use greenroom_domain::hiring::pipeline::{CandidateStatus, PipelineStage};
use greenroom_domain::hiring::position::{Position, Round};
use greenroom_domain::hiring::rounds::{CLOSED_REASON, ClosingObstacle, RoundChange};
use greenroom_domain::id::PersonId;
use greenroom_domain::operations::mail::WrittenKind;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::DELETIONS;
use greenroom_domain::time::Time;
use rusqlite::Connection;

use super::schedule::decision_emails;
use super::{application_history, application_state, round_progress, stale_rows};
use crate::apply::ApplyResult;
use crate::apply::hiring::screening;
use crate::{audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    step: &RoundCommand,
) -> ApplyResult<CommandOutcome> {
    let (RoundCommand::Change { position, .. }
    | RoundCommand::Offer { position, .. }
    | RoundCommand::Conclude { position, .. }) = step;
    let stored = query::hiring::position::by_id(db, *position)?;
    let stored = stored.ok_or_else(|| Refusal::not_found("position"))?;
    let author = envelope.by.ok_or_else(|| Refusal::denied("only a person can do this"))?;
    application_history::check_decider(db, envelope, Some(*position))?;
    match (step, stored.closed_at) {
        (RoundCommand::Change { people, round, change, .. }, None) => {
            let unknown = || {
                Refusal::field("round", "is not a round of this position")
                    .with_key(ErrorKey::UnknownRound)
            };
            let round = stored.position.round(round).ok_or_else(unknown)?;
            for &person in people {
                change_round(db, (envelope, author), (&stored.position, person), *change, round)?;
            }
        }
        (RoundCommand::Offer { person, .. }, None) => {
            offer(db, envelope, &stored.position, *person)?;
        }
        (RoundCommand::Conclude { people, emails, send_at, .. }, Some(_)) => {
            conclude(db, (envelope, author), &stored.position, people, emails, *send_at)?;
        }
        (RoundCommand::Change { .. } | RoundCommand::Offer { .. }, Some(_)) => {
            return Err(Refusal::conflict("this position is closed; reopen it").into());
        }
        (RoundCommand::Conclude { .. }, None) => {
            return Err(Refusal::conflict("this position was reopened; reload it").into());
        }
    }
    Ok(CommandOutcome::Done)
}

fn change_round(
    db: &Connection,
    (envelope, author): (&Envelope, PersonId),
    (position, person): (&Position, PersonId),
    change: RoundChange,
    round: &Round,
) -> ApplyResult<()> {
    let Some(found) =
        query::hiring::pipeline::legacy::application_for(db, position.id, person, author)?
    else {
        let detail = format!("{person} is not a candidate for this position; reload the list");
        return Err(Refusal::field("people", detail).with_key(ErrorKey::NotACandidate).into());
    };
    let obstacle = match found.placement(&position.rounds).stage {
        PipelineStage::InProgress => Some("is in an interview; try again when it has ended"),
        stage if stage.is_archived() => Some("is no longer active; reinstate them first"),
        _ => None,
    };
    if let Some(obstacle) = obstacle {
        return Err(Refusal::conflict(format!("{} {obstacle}", found.display_name)).into());
    }
    let (mut progress, facts) = (found.progress().clone(), found.facts());
    let outdated = progress.change(&position.rounds, &facts, (change, &round.id), envelope.at);
    let application = (position.id, person);
    let moved = ApplicationChange::MoveToRound { outdated: &outdated };
    application_state::change(db, envelope, application, moved)?;
    round_progress::store(db, application, &progress)?;
    let kind = if change == RoundChange::Skip { SkippedRound } else { MovedToRound };
    application_history::record(db, envelope, application, kind, &round.title)?;
    Ok(audit::record(db, envelope, "candidate.status", format!("{person} in {}", position.id))?)
}

fn offer(
    db: &Connection,
    envelope: &Envelope,
    position: &Position,
    person: PersonId,
) -> ApplyResult<()> {
    let found = query::hiring::pipeline::application(db, position.id, person)?;
    let found = found.ok_or_else(|| Refusal::not_found("candidate"))?;
    let placement = found.placement(&position.rounds);
    if placement.stage != PipelineStage::Passed || placement.interview.is_some() {
        let detail = "only a candidate who has passed without an interview gets an offer here; \
                      record a decision on their interview instead";
        return Err(Refusal::conflict(detail).with_key(ErrorKey::Stale).into());
    }

    let (application, mut progress) = ((position.id, person), found.progress().clone());
    progress.offer(envelope.at);
    application_state::change(db, envelope, application, ApplicationChange::Offer)?;
    round_progress::store(db, application, &progress)?;
    Ok(stale_rows::mark_person(db, person)?)
}

fn conclude(
    db: &Connection,
    (envelope, author): (&Envelope, PersonId),
    position: &Position,
    people: &[PersonId],
    emails: &[DecisionEmail],
    send_at: Option<Time>,
) -> ApplyResult<()> {
    let mut due = Vec::new();
    for &person in people {
        let Some(found) =
            query::hiring::pipeline::legacy::application_for(db, position.id, person, author)?
        else {
            continue;
        };
        let placement = found.placement(&position.rounds);
        let (stage, application) = (placement.stage, (position.id, person));
        let email = emails.iter().find(|email| email.person == person).cloned();
        let obstacle =
            query::hiring::closing::obstacle(db, application, stage, author, envelope.at)?;
        // Older nodes do not know this obstacle, and all nodes must decide alike.
        let is_known = query::schema_version::current(db)? >= DELETIONS;
        let obstacle = obstacle.filter(|it| is_known || *it != ClosingObstacle::DecisionsHidden);
        if !stage.is_archived() && obstacle.is_none() {
            let end = ApplicationChange::SetStatus(Some(CandidateStatus::Rejected), CLOSED_REASON);
            application_state::change(db, envelope, application, end)?;
        } else if !found.awaits_notice(&placement) {
            continue;
        }
        match email {
            Some(email) => due.push(email),
            None => screening::mark_told(db, (author, envelope.at), application, true)?,
        }
    }
    decision_emails::queue(db, envelope, position.id, &due, Some(WrittenKind::Closing), send_at)
}
