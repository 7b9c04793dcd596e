//! Sends a coach's reviews, and counts the hand-ins that wait for one.

use axum::Json;
use axum::extract::State;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::GroupRole;
use greenroom_domain::groups::hand_in::{HandInCommand, SEEN_MAX};
use greenroom_domain::groups::outcome::OutcomeChoice;
use greenroom_domain::id::{AnswerId, AssignmentId, InterviewId, PersonId};
use greenroom_domain::permission::GroupPermission::Coach;
use greenroom_domain::refusal::Refusal;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::WriteRequest;
use greenroom_services::app::SharedApp;
use greenroom_services::notify::reminders::sync_email_setting;
use greenroom_store::query::{Connection, groups};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::assignment_for;

/// What a review covers.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ReviewScope {
    /// Up to 2,000 answers that you have read, from any of a member's rounds. Their other answers
    /// keep waiting, unless you commented on them. Without it, a review covers one whole round.
    #[serde(default)]
    seen: Option<Vec<AnswerId>>,
    /// Sends only your drafts: every answer keeps waiting for its outcome, and `seen` is not used.
    /// Otherwise the answers that the review covers count for credit.
    #[serde(default)]
    comments_only: bool,
}

/// The work that waits for you as a coach.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct WaitingReviews {
    /// The number of groups that you coach, besides archived ones.
    groups: u32,
    /// Their hand-ins with an answer that no coach has reviewed.
    to_review: u32,
    /// True while one of your class lists may still have an erased member. Else absent.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    check_list: bool,
}

pub(crate) async fn waiting(
    State(app): State<SharedApp>,
    caller: Caller,
) -> Result<Json<WaitingReviews>, ApiError> {
    let coach = caller.person()?.clone();
    let read = move |db: &Connection| {
        let mut waiting = WaitingReviews::default();
        if groups::may_coach(db, &coach)? {
            waiting.check_list = groups::list_check::waits_for(db, coach.id)?;
            for group in groups::active(db, coach.id, GroupRole::Coach)? {
                waiting.groups += 1;
                waiting.to_review += groups::roster::to_review_in_group(db, group.id)?;
            }
        }
        Ok(waiting)
    };
    Ok(Json(app.replica.read(read).await?))
}

pub(crate) async fn send(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<ReviewScope>,
) -> Result<NoContent, ApiError> {
    sync_email_setting(&app).await?;

    let command = async || {
        if write.body.comments_only {
            return Ok(HandInCommand::SendComments { interview }.into());
        }
        Ok(match write.body.checked()? {
            Some(seen) => HandInCommand::SendSeen { interview, seen }.into(),
            None => HandInCommand::Send { interview }.into(),
        })
    };
    Ok(write.run(&app, command).await?.no_content())
}

pub(crate) async fn send_all(
    State(app): State<SharedApp>,
    Id(assignment): Id<AssignmentId>,
    write: WriteRequest<ReviewScope>,
) -> Result<NoContent, ApiError> {
    sync_email_setting(&app).await?;

    let send = match write.body.checked()? {
        _ if write.body.comments_only => HandInCommand::SendAllComments { assignment },
        Some(seen) => HandInCommand::SendAllSeen { assignment, seen },
        None => HandInCommand::SendAll { assignment },
    };
    Ok(write.run(&app, async || Ok(send.into())).await?.no_content())
}

pub(crate) async fn decide(
    State(app): State<SharedApp>,
    Id((assignment, person)): Id<(AssignmentId, PersonId)>,
    write: WriteRequest<OutcomeChoice>,
) -> Result<NoContent, ApiError> {
    let questions =
        assignment_for(&app, write.caller.person()?, assignment, Coach).await?.questions;
    let choice = write.body.clone();
    choice.asked(questions.len())?;
    check_seen("saw.answer_ids", &choice.saw.answer_ids)?;
    sync_email_setting(&app).await?;

    let decide = HandInCommand::Decide { assignment, person, choice };
    Ok(write.run(&app, async || Ok(decide.into())).await?.no_content())
}

impl ReviewScope {
    fn checked(&self) -> Result<Option<Vec<AnswerId>>, Refusal> {
        check_seen("seen", self.seen.as_deref().unwrap_or_default())?;
        Ok(self.seen.clone())
    }
}

fn check_seen(field: &str, answers: &[AnswerId]) -> Result<(), Refusal> {
    if answers.len() > SEEN_MAX {
        let detail = format!("give at most {SEEN_MAX} answers");
        return Err(Refusal::field(field, detail).with_key(ErrorKey::TooMany { max: SEEN_MAX }));
    }
    Ok(())
}
