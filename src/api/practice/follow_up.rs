//! Handlers that follow an answer in a practice with a follow-up, a retry or a harder question.

use std::collections::BTreeSet;

use axum::Json;
use axum::extract::{Path, State};
use greenroom_cluster::fresh;
use greenroom_domain::command::{Command, CommandOutcome};
use greenroom_domain::content_check::{CheckMethod, Content, PointStatus};
use greenroom_domain::id::{InterviewId, QuestionId};
use greenroom_domain::interview::QuestionReason;
use greenroom_domain::kit::KitQuestion;
use greenroom_domain::permission::RoomPermission;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::room::{Room, RoomCommand, follow_up_id};
use greenroom_feedback::{AnswerContext, NextKind, decide, in_own_words};
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::{Created, Either};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_insight::coach::practice_plan::CLOSING;
use greenroom_insight::coach::probe_after;
use greenroom_insight::coach::rephrasing_check::OriginalWording;
use greenroom_room::attempts::{POINT, RETRY, STRETCH};
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use greenroom_store::query::interview::StoredAnswer;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::answers::{AnswerReader, content_of};
use super::{answer_in, key_points, llm_follow_up, review};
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

/// Asks for a key point that the content check did not hear. Each question has one follow-up at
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
    let chosen = match room.question(question_id) {
        None => choose(&app, room, &answer, &write.body.covered).await?,
        // A request with an idempotency key continues, because it may replay the one that asked.
        Some(asked) if write.has_key() && question_id != answer.question_id => {
            let mut reasons =
                app.replica.read(move |db| query::event::chosen(db, interview)).await?;
            reasons.remove(&question_id).map(|because| (asked.text.clone(), because))
        }
        Some(_) => None,
    };
    let Some((text, because)) = chosen else {
        return Ok(Either::Left(Json(NoFollowUpResponse { question_id: None })));
    };
    let act = RoomCommand::Next { question_id, text, because };
    let asked = ask_question(&app, &write, interview, async || Ok(act)).await;
    match asked {
        // The key is a new one, so this is a second request for the same follow-up.
        Err(ApiError::Refused(refusal))
            if was_asked && refusal.code == RefusalCode::ConflictState =>
        {
            Ok(Either::Left(Json(NoFollowUpResponse { question_id: None })))
        }
        asked => asked.map(Either::Right),
    }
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
    ask_question(&app, &write, interview, async || Ok(act)).await
}

/// Asks the harder question of an answer's feedback. Its answer is checked against general points.
pub(crate) async fn harder(
    State(app): State<SharedApp>,
    Path((id, answer)): Path<(String, String)>,
    write: WriteRequest<EmptyBody>,
) -> Result<Created<FollowUpResponse>, ApiError> {
    let (interview, person) = (interview_id(&id)?, write.caller.person()?.id);
    room_for(&app, interview, person, RoomPermission::Next).await?;
    let act = async || {
        let answer = review::load_answer(&app, interview, &answer).await?;
        let Some(text) = answer.feedback.next.question.filter(|_| answer.can_ask_harder) else {
            let detail = "a harder question follows a complete answer once, while the practice \
                runs; go on to the next question or start a new practice";
            return Err(Refusal::conflict(detail).into());
        };
        let question_id = QuestionId(fresh());
        let points =
            key_points::choose_general(&app, person, (interview, question_id), &text).await?;
        write.staged.after(points);
        let because = QuestionReason {
            rule: STRETCH.to_owned(),
            text: "A harder question on the same subject.".to_owned(),
            about: Some(answer.question_id),
        };
        Ok(RoomCommand::Next { question_id, text, because })
    };
    ask_question(&app, &write, interview, act).await
}

async fn ask_question<T>(
    app: &SharedApp,
    write: &WriteRequest<T>,
    interview: InterviewId,
    act: impl AsyncFnOnce() -> Result<RoomCommand, ApiError>,
) -> Result<Created<FollowUpResponse>, ApiError> {
    let command = async || Ok(Command::Room { interview, act: Box::new(act().await?) });
    let done = write.run(app, command).await?;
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
    answer: &StoredAnswer,
    ticked: &[usize],
) -> Result<Option<(String, QuestionReason)>, ApiError> {
    let (rubrics, asked, id) = (app.analyst.rubrics.clone(), answer.question_id, answer.id);
    let reader = AnswerReader::of(app);
    let read = move |db: &query::Connection| {
        let has_style = query::practice::style(db, room.plan.id)?.is_some();
        let question = rubrics.find(db, &room, asked)?;
        let practice = reader.read(db, room)?;
        // Before its check has ended, a follow-up could ask for what the answer says.
        let is_early = has_style && practice.unchecked.pending.contains(&id);
        if is_early || practice.attempts.is_follow_up(asked) {
            return Ok(None);
        }
        let Some(answer) = practice.find(id) else { return Ok(None) };
        Ok(Some((answer.clone(), practice.context(answer, &question)?.0, question, has_style)))
    };
    let Some((answer, mut context, question, has_style)) = app.replica.read(read).await? else {
        return Ok(None);
    };
    let Some(analysis) = &answer.analysis else { return Ok(None) };
    let kind = decide(analysis, &context).next.kind;
    context.claims.extend(ticked);
    let is_read = content_of(&answer).is_some_and(is_read_by_model);
    if question.follow_up(0).is_none() && (!is_read || question.looks_for.is_empty()) {
        let is_open = |content| !is_read || context.point_to_ask(content).is_some();
        let probe = probe_after(asked, &answer.question, &answer.text, analysis);
        return Ok(probe.filter(|_| content_of(&answer).is_none_or(is_open)));
    }
    let Some(point) = open_point(&question, &answer, &context) else { return Ok(None) };
    let general = format!("What can you add on this point? “{}”", question.looks_for[point]);
    let standard = question.follow_up(point).unwrap_or(&general);
    let because =
        |text: String| QuestionReason { rule: format!("{POINT}{point}"), text, about: Some(asked) };
    let usual = because("An interviewer might ask this next.".to_owned());
    // Word overlap misses most facts, so its follow-up would ask for what was just said.
    let is_guess = analysis.content.as_ref().is_some_and(|one| one.method == CheckMethod::Lexical);
    // The interview ends with the person's questions, and another language is not understood.
    if has_style && (question.id == CLOSING || kind == NextKind::Language || is_guess) {
        return Ok(None);
    }
    if !has_style || matches!(kind, NextKind::Relevance | NextKind::More) {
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

fn is_read_by_model(content: &Content) -> bool {
    matches!(content.method, CheckMethod::Model | CheckMethod::Llm)
}

/// After a model's check it is the point that the feedback asks for. Without any check all are
/// open, and the one that shares the fewest words with the answer is the least likely to have been
/// made already.
fn open_point(
    question: &KitQuestion,
    answer: &StoredAnswer,
    context: &AnswerContext,
) -> Option<usize> {
    let content = content_of(answer)?;
    if is_read_by_model(content) {
        return context.point_to_ask(content).filter(|at| *at < question.looks_for.len());
    }
    let is_open = |n: &usize| {
        !context.claims.contains(n) && content.points[*n].status != PointStatus::Covered
    };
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
