//! The released routes for an LLM's wording of hints and follow-ups. They return Greenroom's own: an
//! LLM now writes the next step and the follow-up itself.

use axum::Json;
use axum::extract::{Path, State};
use greenroom_domain::id::{AnswerId, QuestionId};
use greenroom_domain::permission::RoomPermission;
use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::Serialize;
use utoipa::ToSchema;

use super::answer_in;
use crate::interviews::interview_context::{interview_id, room_for};

/// A follow-up question.
#[derive(Serialize, ToSchema)]
pub(crate) struct RephrasedQuestionResponse {
    question_id: QuestionId,
    #[serde(flatten)]
    wording: Wording,
}

/// The hints for an answer.
#[derive(Serialize, ToSchema)]
pub(crate) struct RephrasedHintsResponse {
    answer_id: AnswerId,
    hints: Vec<RephrasedHint>,
}

/// One hint. Offsets count code points in the answer.
#[derive(Serialize, ToSchema)]
pub(crate) struct RephrasedHint {
    code: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    from: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    to: Option<u32>,
    #[serde(flatten)]
    wording: Wording,
}

/// A text and who wrote it.
#[derive(Serialize, ToSchema)]
pub(crate) struct Wording {
    text: String,
    source: WordingSource,
    /// The model's name, if `source` is `model`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    model: Option<String>,
    /// Why the original text was kept, if `source` is `local`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    reason: Option<&'static str>,
}

/// Who wrote a text. It is always `local`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum WordingSource {
    Local,
    #[allow(dead_code, reason = "released clients know this value")]
    Model,
}

pub(crate) async fn question(
    State(app): State<SharedApp>,
    Path((id, question)): Path<(String, String)>,
    write: WriteRequest<EmptyBody>,
) -> Result<Json<RephrasedQuestionResponse>, ApiError> {
    let interview = interview_id(&id)?;
    let room = room_for(&app, interview, write.caller.person()?.id, RoomPermission::Coach).await?;
    let id: QuestionId = question.parse().map_err(|_| Refusal::not_found("question"))?;
    let asked = room.question(id).filter(|question| question.asked_seq.is_some());
    let asked = asked.ok_or_else(|| Refusal::not_found("question"))?;

    let chosen =
        app.replica.read(move |db| query::interviews::event::chosen(db, interview)).await?;
    let is_follow_up = chosen.get(&id).is_some_and(|because| because.about.is_some());
    let reason = if is_follow_up { "off" } else { "not_a_follow_up" };
    Ok(Json(RephrasedQuestionResponse { question_id: id, wording: local(&asked.text, reason) }))
}

pub(crate) async fn hints(
    State(app): State<SharedApp>,
    Path((id, answer)): Path<(String, String)>,
    write: WriteRequest<EmptyBody>,
) -> Result<Json<RephrasedHintsResponse>, ApiError> {
    let interview = interview_id(&id)?;
    room_for(&app, interview, write.caller.person()?.id, RoomPermission::Coach).await?;
    let found = answer_in(&app, interview, &answer).await?;

    let hints = found.analysis.into_iter().flat_map(|analysis| analysis.hints);
    let hints = hints.map(|hint| RephrasedHint {
        wording: local(&hint.text, "off"),
        code: hint.code,
        from: hint.from,
        to: hint.to,
    });
    Ok(Json(RephrasedHintsResponse { answer_id: found.id, hints: hints.collect() }))
}

fn local(text: &str, reason: &'static str) -> Wording {
    let (text, reason) = (text.to_owned(), Some(reason));
    Wording { text, source: WordingSource::Local, model: None, reason }
}
