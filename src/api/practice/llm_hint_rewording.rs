//! The released routes for an LLM's wording of hints and follow-ups. A hint keeps Greenroom's own,
//! because the LLM writes the next step. A follow-up is worded by the request that writes one.

use axum::Json;
use axum::extract::{Path, State};
use greenroom_domain::id::{AnswerId, QuestionId};
use greenroom_domain::permission::RoomPermission;
use greenroom_domain::refusal::Refusal;
use greenroom_http::error::ApiError;
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_insight::coach::rephrasing_check::OriginalWording;
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use greenroom_store::query::interviews::interview::StoredAnswer;
use serde::Serialize;
use utoipa::ToSchema;

use super::{answer_in, llm_follow_up};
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

/// Who wrote a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum WordingSource {
    Local,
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

    let read = move |db: &query::Connection| {
        let because = query::interviews::event::chosen(db, interview)?.remove(&id);
        let Some(about) = because.and_then(|because| because.about) else { return Ok(None) };
        let answers = query::interviews::interview::answers(db, interview)?;
        Ok(answers.into_iter().find(|answer| answer.question_id == about))
    };
    let wording = match app.replica.read(read).await? {
        Some(answer) => follow_up(&app, &asked.text, &answer).await,
        None => local(&asked.text, "not_a_follow_up"),
    };
    Ok(Json(RephrasedQuestionResponse { question_id: id, wording }))
}

async fn follow_up(app: &SharedApp, text: &str, answer: &StoredAnswer) -> Wording {
    if !greenroom_services::llm::current(app).is_some_and(|llm| llm.rephrases) {
        return local(text, "off");
    }

    let original = OriginalWording { text, answer: &answer.text, question: &answer.question };
    match llm_follow_up::write(app, &original).await {
        Some((text, model)) => {
            Wording { text, source: WordingSource::Model, model: Some(model), reason: None }
        }
        None => local(text, "unreadable"),
    }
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
