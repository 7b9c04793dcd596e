//! Handlers that move candidates to a round, past one, or on to an offer.

use axum::Json;
use axum::extract::State;
use greenroom_domain::command::{Command, RoundCommand};
use greenroom_domain::hiring::rounds::RoundChange;
use greenroom_domain::hiring::screening::ExpectedCandidate;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::interviews::interview::{InterviewState, MemberRole};
use greenroom_domain::interviews::room::RoomCommand;
use greenroom_domain::refusal::RefusalCode;
use greenroom_domain::time::Time;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::existing;
use super::pipeline::selection;
use super::row::{PipelineCandidate, candidates};
use crate::hiring::{candidate_ids, expectation};
use crate::interviews::room_commands::command;

/// Candidates and a round.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct RoundChangeBody {
    people: Vec<PersonId>,
    /// The id of the round to move them to, or to skip.
    round: String,
    /// One entry for each of `people`. If any is out of date, the response is 409 and nothing
    /// changes.
    expected: Option<Vec<ExpectedCandidate>>,
}

/// A candidate who has passed all rounds without an interview.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct DirectOfferBody {
    person_id: PersonId,
}

/// The candidates in their new places.
#[derive(Serialize, ToSchema)]
pub(crate) struct RoundChangeResponse {
    items: Vec<PipelineCandidate>,
}

pub(crate) async fn move_to(
    State(app): State<SharedApp>,
    Id(id): Id<PositionId>,
    write: WriteRequest<RoundChangeBody>,
) -> Result<Reply<RoundChangeResponse>, ApiError> {
    run(&app, id, &write, RoundChange::MoveTo).await
}

pub(crate) async fn skip(
    State(app): State<SharedApp>,
    Id(id): Id<PositionId>,
    write: WriteRequest<RoundChangeBody>,
) -> Result<Reply<RoundChangeResponse>, ApiError> {
    run(&app, id, &write, RoundChange::Skip).await
}

pub(crate) async fn offer(
    State(app): State<SharedApp>,
    Id(id): Id<PositionId>,
    write: WriteRequest<DirectOfferBody>,
) -> Result<Reply<RoundChangeResponse>, ApiError> {
    let viewer = write.caller.person()?;
    let position = existing(&app, viewer, id).await?.position;
    let person = candidate_ids::one(&app, id, write.body.person_id).await?;

    let (viewer, step) = (viewer.id, RoundCommand::Offer { position: id, person });
    let done = write.run(&app, async || Ok(step.into())).await?;
    let items = app.replica.read(move |db| candidates(db, &position, viewer, vec![person])).await?;
    Ok(done.reply(Json(RoundChangeResponse { items })))
}

/// Each cancellation is a write of its own, so that its room is told. A repeated request completes
/// what an interrupted one left.
async fn run(
    app: &SharedApp,
    id: PositionId,
    write: &WriteRequest<RoundChangeBody>,
    change: RoundChange,
) -> Result<Reply<RoundChangeResponse>, ApiError> {
    let viewer = write.caller.person()?;
    let position = existing(app, viewer, id).await?.position;
    let people = selection(app, id, &write.body.people).await?;
    let seen = expectation::of_candidates(app, id, &people, write.body.expected.as_deref()).await?;

    let (viewer, round) = (viewer.id, write.body.round.clone());
    let step = RoundCommand::Change { position: id, people: people.clone(), round, change };
    let checked = async || {
        expectation::require(write, seen);
        Ok(step.into())
    };
    let done = write.run(app, checked).await?;

    let now = app.replica.now();
    for person in people.clone() {
        for cancellation in app.replica.read(move |db| cancellations(db, id, person, now)).await? {
            match write.prepare(app, cancellation).await {
                // It ended in the meantime.
                Err(ApiError::Refused(refusal)) if refusal.code == RefusalCode::RoomClosed => {}
                done => drop(done?),
            }
        }
    }
    let items = app.replica.read(move |db| candidates(db, &position, viewer, people)).await?;
    Ok(done.reply(Json(RoundChangeResponse { items })))
}

/// The commands that end a candidate's outdated appointments. A group goes on without them.
fn cancellations(
    db: &Connection,
    position: PositionId,
    person: PersonId,
    now: Time,
) -> Result<Vec<Command>, Fault> {
    let mut commands = Vec::new();
    let Some(found) = query::hiring::pipeline::application(db, position, person)? else {
        return Ok(commands);
    };
    for one in found.interviews.iter().map(|item| &item.sitting) {
        if matches!(one.state, InterviewState::Scheduled | InterviewState::Lobby)
            && found.outdates(one.interview)
            && !query::hiring::interview_start::has_taken_place(db, one.interview, now)?
            && let Some(room) = query::interviews::room::load(db, one.interview)?
        {
            let candidates = room.members.values().filter(|part| **part == MemberRole::Candidate);
            let step = match candidates.count() {
                1 => RoomCommand::Cancel {},
                _ => RoomCommand::RemoveMember { person },
            };
            commands.push(command(one.interview, step));
        }
    }
    Ok(commands)
}
