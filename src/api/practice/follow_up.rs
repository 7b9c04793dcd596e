//! Handlers that follow an answer in a practice with a follow-up question or a retry.

use std::collections::BTreeSet;

use axum::Json;
use axum::extract::{Path, State};
use greenroom_cluster::fresh;
use greenroom_domain::command::{Command, CommandOutcome};
use greenroom_domain::content_check::{CheckMethod, PointStatus};
use greenroom_domain::id::{InterviewId, QuestionId};
use greenroom_domain::interview::QuestionReason;
use greenroom_domain::kit::KitQuestion;
use greenroom_domain::permission::RoomPermission;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::room::{Room, RoomCommand, follow_up_id};
use greenroom_feedback::{NextKind, decide, in_own_words};
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::{Created, Either};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_insight::coach::practice_plan::CLOSING;
use greenroom_insight::coach::probe_after;
use greenroom_insight::coach::rephrasing_check::OriginalWording;
use greenroom_room::attempts::{POINT, QuestionAttempts, RETRY};
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use greenroom_store::query::interview::StoredAnswer;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{answer_in, llm_follow_up};
use crate::interview_context::{interview_id, room_for};

/// The result of the person's self-check.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct FollowUpBody {
    /// Indexes of the points that the person has ticked as covered. They change no score.
    #[serde(default)]
    covered: Vec<usize>,
}

/// Words are compared by this many letters, so that "measured" matches "measurement".
const STEM_CHARS: usize = 5;

/// The question that was asked.
#[derive(Serialize, ToSchema)]
pub(crate) struct FollowUpResponse {
    question_id: QuestionId,
    /// The sequence number of the event.
    #[schema(required)]
    seq: Option<u64>,
    #[schema(required)]
    text: Option<String>,
}

/// There is no follow-up question to ask.
#[derive(Serialize, ToSchema)]
pub(crate) struct NoFollowUpResponse {
    /// Always null.
    #[schema(required)]
    question_id: Option<QuestionId>,
}

/// Asks for the most important point that is not covered yet. Each question has one follow-up at
/// most, so asking again, or with nothing open, responds with `question_id: null`.
pub(crate) async fn ask(
    State(app): State<SharedApp>,
    Path((id, answer)): Path<(String, String)>,
    write: WriteRequest<FollowUpBody>,
) -> Result<Either<Json<NoFollowUpResponse>, Created<FollowUpResponse>>, ApiError> {
    let interview = interview_id(&id)?;
    let room = room_for(&app, interview, write.caller.person()?.id, RoomPermission::Next).await?;
    let answer = answer_in(&app, interview, &answer).await?;
    let question_id = follow_up_id(answer.question_id);
    let was_asked = room.question(question_id).is_some();
    let chosen = choose(&app, room, answer, &write.body.covered).await?;
    // A request with an idempotency key continues, because it may replay the one that asked.
    let Some((text, because)) = chosen.filter(|_| !was_asked || write.has_key()) else {
        return Ok(Either::Left(Json(NoFollowUpResponse { question_id: None })));
    };
    ask_question(&app, &write, interview, RoomCommand::Next { question_id, text, because })
        .await
        .map(Either::Right)
}

/// Asks the question again. In the report the new answer replaces this one.
pub(crate) async fn retry(
    State(app): State<SharedApp>,
    Path((id, answer)): Path<(String, String)>,
    write: WriteRequest<EmptyBody>,
) -> Result<Created<FollowUpResponse>, ApiError> {
    let interview = interview_id(&id)?;
    room_for(&app, interview, write.caller.person()?.id, RoomPermission::Next).await?;
    let answer = answer_in(&app, interview, &answer).await?;
    let because = QuestionReason {
        rule: RETRY.to_owned(),
        text: "This answer replaces your last attempt.".to_owned(),
        about: Some(answer.question_id),
    };
    let act =
        RoomCommand::Next { question_id: QuestionId(fresh()), text: answer.question, because };
    ask_question(&app, &write, interview, act).await
}

async fn ask_question<T>(
    app: &SharedApp,
    write: &WriteRequest<T>,
    interview: InterviewId,
    act: RoomCommand,
) -> Result<Created<FollowUpResponse>, ApiError> {
    let done = write.run(app, async || Ok(Command::Act { interview, act: Box::new(act) })).await?;
    let CommandOutcome::Acted { seq, question_id: Some(question), .. } = done.outcome else {
        return Err(Refusal::not_found("question").into());
    };
    let room = app.replica.read(move |db| query::room::load(db, interview)).await?;
    let text =
        room.as_ref().and_then(|room| room.question(question)).map(|asked| asked.text.clone());
    let body = FollowUpResponse { question_id: question, seq, text };
    Ok(done.reply(Json(body)))
}

/// The follow-up from the rubric, or the coach's for a question whose rubric has none. In a
/// practice with a style, the rubric's is fitted to the answer.
async fn choose(
    app: &SharedApp,
    room: Room,
    answer: StoredAnswer,
    ticked: &[usize],
) -> Result<Option<(String, QuestionReason)>, ApiError> {
    let (rubrics, asked, answer_id) = (app.analyst.rubrics.clone(), answer.question_id, answer.id);
    let (interview, was_asked) = (room.plan.id, room.question(follow_up_id(asked)).is_some());
    let read = move |db: &query::Connection| {
        let is_follow_up = QuestionAttempts::load(db, interview)?.is_follow_up(asked);
        let claims = query::practice::claims(db, interview, answer_id)?;
        let has_style = query::practice::style(db, interview)?.is_some();
        Ok((is_follow_up, rubrics.find(db, &room, asked)?, claims, has_style))
    };
    let (is_follow_up, question, claims, has_style) = app.replica.read(read).await?;
    let Some(analysis) = answer.analysis.as_ref().filter(|_| !is_follow_up) else {
        return Ok(None);
    };
    if question.follow_up(0).is_none() {
        return Ok(probe_after(asked, &answer.question, &answer.text, analysis));
    }
    let point = open_point(&question, &answer, &[ticked, &claims].concat());
    let Some((point, standard)) = point.and_then(|at| Some((at, question.follow_up(at)?))) else {
        return Ok(None);
    };
    let because =
        |text: String| QuestionReason { rule: format!("{POINT}{point}"), text, about: Some(asked) };
    let usual = because("An interviewer might ask this next.".to_owned());
    let kind = decide(analysis).next.kind;
    // Word overlap misses most facts, so its follow-up would ask for what was just said.
    let is_guess = analysis.content.as_ref().is_some_and(|one| one.method == CheckMethod::Lexical);
    // The interview ends with the person's questions, and another language is not understood.
    if has_style && (question.id == CLOSING || kind == NextKind::Language || is_guess) {
        return Ok(None);
    }
    if !has_style || was_asked || matches!(kind, NextKind::Relevance | NextKind::More) {
        return Ok(Some((standard.to_owned(), usual)));
    }
    let text = in_own_words(&answer.text, analysis, point, standard);
    let original =
        OriginalWording { text: &text, answer: &answer.text, question: &answer.question };
    Ok(Some(match llm_follow_up::write(app, &original, &question.looks_for[point]).await {
        Some((written, model)) => {
            (written, because(format!("Written for your answer by {model}.")))
        }
        None => (text, usual),
    }))
}

/// Points are listed by importance, so after a check it is the first open one. Without a check all
/// are open, and the one that shares the fewest words with the answer is the least likely to have
/// been made already.
fn open_point(question: &KitQuestion, answer: &StoredAnswer, ticked: &[usize]) -> Option<usize> {
    let content = answer.analysis.as_ref()?.content.as_ref()?;
    let is_open =
        |n: &usize| !ticked.contains(n) && content.points[*n].status != PointStatus::Covered;
    let mut open = (0..content.points.len().min(question.looks_for.len())).filter(is_open);
    if content.method != CheckMethod::None {
        return open.next();
    }
    let answer_stems = stems(&answer.text);
    open.min_by_key(|n| stems(&question.looks_for[*n]).intersection(&answer_stems).count())
}

fn stems(text: &str) -> BTreeSet<String> {
    let words = text.split(|c: char| !c.is_alphanumeric()).filter(|word| word.len() > 3);
    words.map(|word| word.to_lowercase().chars().take(STEM_CHARS).collect()).collect()
}
