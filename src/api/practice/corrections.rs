//! Handlers by which the owner changes the feedback on a practice: "I said this", and a check of
//! answers that no model has read.

use axum::Json;
use axum::extract::{Path, State};
use greenroom_domain::permission::RoomPermission;
use greenroom_domain::practice::PracticeCommand;
use greenroom_domain::refusal::Refusal;
use greenroom_feedback::review::PracticeReview;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_services::content::checker_since;

use super::review::{self, Reader};
use crate::interview_context::{interview_id, room_for};

/// The ids of the practice and the answer, and the index of the key point.
type PointPath = (String, String, String);

pub(crate) async fn claim(
    State(app): State<SharedApp>,
    Path(path): Path<PointPath>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<PracticeReview>, ApiError> {
    set_claim(&app, path, &write, true).await
}

pub(crate) async fn withdraw_claim(
    State(app): State<SharedApp>,
    Path(path): Path<PointPath>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<PracticeReview>, ApiError> {
    set_claim(&app, path, &write, false).await
}

async fn set_claim(
    app: &SharedApp,
    (id, answer, point): PointPath,
    write: &WriteRequest<EmptyBody>,
    claimed: bool,
) -> Result<Reply<PracticeReview>, ApiError> {
    let interview = interview_id(&id)?;
    room_for(app, interview, write.caller.person()?.id, RoomPermission::Coach).await?;
    let command = async || {
        let answer = review::load_answer(app, interview, &answer).await?;
        let point = point.parse().ok().filter(|at: &u32| (*at as usize) < answer.points.len());
        let point = point.ok_or_else(|| Refusal::not_found("key point"))?;
        if claimed && answer.feedback.next.kind.is_warning() {
            let detail = "an answer with a warning gets no credit; try the question again";
            return Err(Refusal::conflict(detail).into());
        }
        Ok(PracticeCommand::Claim { interview, answer: answer.answer_id, point, claimed }.into())
    };
    let done = write.run(app, command).await?;
    Ok(done.reply(Json(review::load(app, interview, Reader::Member).await?)))
}

/// Queues the unchecked answers. The report is written again when they are done.
pub(crate) async fn check(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<EmptyBody>,
) -> Result<Reply<PracticeReview, 202>, ApiError> {
    let interview = interview_id(&id)?;
    room_for(&app, interview, write.caller.person()?.id, RoomPermission::Coach).await?;
    if checker_since(&app).is_none() {
        let detail = "this server has no content model; ask an admin to install it";
        return Err(Refusal::conflict(detail).into());
    }
    let command = async || Ok(PracticeCommand::RequestCheck { interview }.into());
    let done = write.run(&app, command).await?;
    Ok(done.reply(Json(review::load(&app, interview, Reader::Member).await?)))
}
