//! Saves a coach's drafts, and withdraws sent comments.

use axum::Json;
use axum::extract::State;
use axum::http::Extensions;
use greenroom_cluster::fresh;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::hand_in::{
    COMMENT_BYTES_MAX, CoachComment, CommentContent, HandInCommand,
};
use greenroom_domain::id::{AnswerId, CoachCommentId, InterviewId, PersonId};
use greenroom_domain::interviews::band::Band;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::FAITHFUL_UNDO;
use greenroom_domain::text_validation;
use greenroom_feedback::review::PracticeReview;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::{Created, NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_services::app::SharedApp;
use greenroom_store::query::{Connection, groups};
use serde::Deserialize;
use utoipa::ToSchema;

use super::{created, hand_ins};

/// A draft on the whole hand-in, on an answer, or on some of its words.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct CommentDraft {
    /// At most 4,000 bytes.
    text: String,
    /// An answer, or the reply to its follow-up.
    #[serde(default)]
    answer_id: Option<AnswerId>,
    /// The first code point of the words.
    #[serde(default)]
    from: Option<u32>,
    /// One past their last code point.
    #[serde(default)]
    to: Option<u32>,
    /// Your grade for the answer. It overrules the model's grade and advice.
    #[serde(default)]
    band: Option<Band>,
    /// In a POST: the id of a draft that you deleted, to restore it in its place.
    #[serde(default)]
    restores: Option<CoachCommentId>,
}

pub(crate) async fn add(
    State(app): State<SharedApp>,
    Id(interview): Id<InterviewId>,
    write: WriteRequest<CommentDraft>,
) -> Result<Created<CoachComment>, ApiError> {
    let coach = write.caller.person()?;
    let (_, review) = hand_ins::open(&app, &write.caller, write.origin(), interview).await?;
    let content = checked(&write.body, &review)?;
    // A node of the previous release cannot refuse an id that is in use.
    let can_restore = app.has_schema(FAITHFUL_UNDO).await?;
    let restored = write.body.restores.filter(|_| can_restore);
    let comment = restored.unwrap_or_else(|| CoachCommentId(fresh()));
    let add = HandInCommand::AddDraft { interview, comment, content };
    let done = write.run(&app, async || Ok(add.into())).await?;
    let comment = CoachCommentId(created(&done.outcome)?);
    Ok(done.reply(stored(&app, coach.id, interview, comment).await?))
}

pub(crate) async fn edit(
    State(app): State<SharedApp>,
    Id((interview, comment)): Id<(InterviewId, CoachCommentId)>,
    write: WriteRequest<CommentDraft>,
) -> Result<Reply<CoachComment>, ApiError> {
    let coach = write.caller.person()?;
    let (_, review) = hand_ins::open(&app, &write.caller, write.origin(), interview).await?;
    let content = checked(&write.body, &review)?;
    let edit = HandInCommand::EditDraft { interview, comment, content };
    let done = write.run(&app, async || Ok(edit.into())).await?;
    Ok(done.reply(stored(&app, coach.id, interview, comment).await?))
}

pub(crate) async fn remove(
    State(app): State<SharedApp>,
    Id((interview, comment)): Id<(InterviewId, CoachCommentId)>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    hand_ins::open(&app, &write.caller, write.origin(), interview).await?;
    let delete = HandInCommand::DeleteDraft { interview, comment };
    Ok(write.run(&app, async || Ok(delete.into())).await?.no_content())
}

pub(crate) async fn withdraw(
    State(app): State<SharedApp>,
    Id((interview, comment)): Id<(InterviewId, CoachCommentId)>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let withdraw = HandInCommand::WithdrawComment { interview, comment };
    Ok(write.run(&app, async || Ok(withdraw.into())).await?.no_content())
}

/// A comment's quote is read from its answer, so that must be one which the coach may read.
fn checked(draft: &CommentDraft, review: &PracticeReview) -> Result<CommentContent, Refusal> {
    let CommentDraft { answer_id, from, to, band, .. } = *draft;
    let text = text_validation::prose("text", draft.text.trim(), COMMENT_BYTES_MAX)?;
    let answer = review.answers.iter().find(|it| Some(it.answer_id) == answer_id);
    let words = answer_id.and_then(|id| words_of(review, id));
    if answer_id.is_some() && words.is_none() {
        let detail = "this answer is not in the hand-in; reload it";
        return Err(Refusal::field("answer_id", detail).with_key(ErrorKey::Stale));
    }
    if band.is_some() && answer.is_none() {
        return Err(Refusal::field("band", "a grade needs the answer_id of a question's answer"));
    }
    match (from, to, words) {
        (None, None, _) => {}
        (Some(from), Some(to), Some(all)) if from < to && to as usize <= all.chars().count() => {}
        _ => {
            return Err(Refusal::field("to", "from and to must mark some words of the answer")
                .with_key(ErrorKey::NothingSelected));
        }
    }
    Ok(CommentContent { answer_id, from, to, text, band })
}

/// The text of an answer or a reply, if it is in this review.
fn words_of(review: &PracticeReview, id: AnswerId) -> Option<&str> {
    let answer = review.answers.iter().find(|it| it.answer_id == id);
    let mut follow_ups = review.answers.iter().filter_map(|it| it.follow_up.as_ref());
    let reply = follow_ups.find(|it| it.answer_id == Some(id)).and_then(|it| it.text.as_deref());
    answer.map(|it| it.text.as_str()).or(reply)
}

/// A comment outlasts the hand-in of its answer, but coaches may then not read its quote.
pub(super) fn hide_private_quote(comment: &mut CoachComment, review: &PracticeReview) {
    if comment.content.answer_id.is_some_and(|id| words_of(review, id).is_none()) {
        comment.quote = None;
    }
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    extensions: Extensions,
    Id((interview, comment)): Id<(InterviewId, CoachCommentId)>,
) -> Result<Json<CoachComment>, ApiError> {
    let coach = caller.person()?;
    let (_, review) = hand_ins::open(&app, &caller, (&extensions).into(), interview).await?;

    let mut comment = stored(&app, coach.id, interview, comment).await?;
    hide_private_quote(&mut comment, &review);
    Ok(comment)
}

async fn stored(
    app: &SharedApp,
    coach: PersonId,
    interview: InterviewId,
    comment: CoachCommentId,
) -> Result<Json<CoachComment>, ApiError> {
    let read = move |db: &Connection| groups::comment::of_practice(db, interview, Some(coach));
    let found = app.replica.read(read).await?.into_iter().find(|it| it.id == comment);
    Ok(Json(found.ok_or_else(|| Refusal::not_found("draft"))?))
}
