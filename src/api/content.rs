//! The result of checking an answer against its rubric.

use axum::Json;
use axum::extract::{Path, State};
use greenroom_domain::analysis::Analysis;
use greenroom_domain::content_check::Content;
use greenroom_domain::id::AnswerId;
use greenroom_domain::interview::InterviewKind;
use greenroom_domain::permission::{CardPermission, RoomPermission};
use greenroom_domain::refusal::Refusal;
use greenroom_feedback::{Feedback, decide_with_claims, withhold_credit};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_room::attempts::QuestionAttempts;
use greenroom_services::app::SharedApp;
use greenroom_services::content::{checker_since, local_model};
use greenroom_store::query;
use serde::Serialize;
use utoipa::ToSchema;

use crate::interview_context::scorecards::card_access;
use crate::interview_context::{interview_id, room_for};

/// The latest content check of an answer.
#[derive(Serialize, ToSchema)]
pub(crate) struct ContentCheckResponse {
    #[serde(flatten)]
    content: Content,
    /// Whether a model is still checking the answer.
    pending: bool,
    /// The band, the praise and the next step. Practice only.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    feedback: Option<Feedback>,
    /// The rescored analysis. Practice only.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Analysis>)]
    analysis: Option<Option<Analysis>>,
    /// An example answer from the kit. Practice only.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    example: Option<Option<String>>,
}

/// The newest content result of an answer. A practice adds the rescored analysis and the example
/// answer. A live interview has points only, once the scorecards are open, and never a score.
pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Path((id, answer)): Path<(String, String)>,
) -> Result<Json<ContentCheckResponse>, ApiError> {
    let (interview, viewer) = (interview_id(&id)?, caller.person()?);
    let room = room_for(&app, interview, viewer, RoomPermission::See).await?;
    let is_practice = room.plan.kind == InterviewKind::Practice;
    if !is_practice {
        card_access(&app, interview, viewer, CardPermission::Read).await?;
    }
    let not_found = || Refusal::not_found("answer");
    let answer: AnswerId = answer.parse().map_err(|_| not_found())?;
    let since =
        checker_since(&app).filter(|_| is_practice || local_model::installed(&app).is_some());
    let (analyser, now) = (app.analyst.clone(), app.replica.now());
    let read = move |db: &query::Connection| {
        // First, so that a check that ends between the two reads is still reported as pending.
        let unchecked =
            since.map(|since| query::content_check::unchecked(db, interview, now, since));
        let pending = unchecked.transpose()?.is_some_and(|all| all.pending.contains(&answer));
        let mut answers = query::interview::answers(db, interview)?;
        let active = analyser.calibrations.in_force(db)?;
        QuestionAttempts::load(db, interview)?
            .credit_follow_ups(&mut answers, active.calibration());
        let Some(found) = answers.into_iter().find(|item| item.id == answer) else {
            return Ok(None);
        };
        let question = analyser.rubrics.find(db, &room, found.question_id)?;
        let claims = query::practice::claims(db, interview, answer)?;
        Ok(Some((found.analysis, question, pending, claims)))
    };
    let (analysis, question, pending, claims) =
        app.replica.read(read).await?.ok_or_else(not_found)?;
    let mut content = analysis.as_ref().and_then(|item| item.content.clone()).unwrap_or_default();
    if !is_practice {
        (content.score, content.red_flags) = (None, Vec::new());
    }
    let feedback = analysis
        .as_ref()
        .filter(|_| is_practice)
        .map(|analysis| decide_with_claims(analysis, &claims));
    if is_practice {
        withhold_credit(&mut content);
    }
    let example = is_practice.then_some(question.example.or(question.reference));
    let analysis = is_practice.then_some(analysis);
    Ok(Json(ContentCheckResponse { content, pending, feedback, analysis, example }))
}
