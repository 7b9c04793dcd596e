//! Turns a client's request into a room command. The leader generates ids and analyses answers
//! before proposing, so that applying the command is deterministic.

use std::sync::Arc;
use std::time::Instant;

use greenroom_cluster::{Replica, fresh};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::id::{AnswerId, NoteId, PersonId, QuestionId};
use greenroom_domain::interviews::analysis::{Analysis, QuestionType, TimedWord};
use greenroom_domain::interviews::content_check::Rubric;
use greenroom_domain::interviews::interview::InterviewKind;
use greenroom_domain::interviews::room::{Room, RoomCommand};
use greenroom_domain::interviews::room_rules::events_of;
use greenroom_domain::limit;
use greenroom_domain::refusal::Refusal;
use greenroom_insight::{AnswerInput, Engine, StopSignal};
use greenroom_runtime::telemetry::metrics::Metrics;
use greenroom_store::{Fault, query};

use super::analysis_pool::AnalysisPool;
use super::calibrations::{Calibrations, effective_mode};
use super::earlier_answers::{Attempt, without_replaced};
use super::protocol::ClientRequest;
use super::rubrics::Rubrics;

/// The dependencies for analysing an answer.
#[derive(Clone)]
pub struct AnswerAnalyser {
    /// The state.
    pub replica: Replica,
    /// The worker pool for text analysis.
    pub pool: AnalysisPool,
    /// The engine for complete and partial answers.
    pub calibrations: Calibrations,
    /// What answers are checked against.
    pub rubrics: Rubrics,
    /// Records analysis times.
    pub metrics: Arc<Metrics>,
}

/// Why a request could not be turned into a command.
#[derive(Debug)]
pub enum PrepareError {
    /// The request was refused.
    Refused(Refusal),
    /// An internal error.
    Fault(Fault),
}

/// Turns a client's request into a room command with new ids. An answer still has to go through
/// [`AnswerAnalyser::with_analysis`].
pub fn room_command(request: ClientRequest) -> RoomCommand {
    match request {
        ClientRequest::Start => RoomCommand::Start {},
        ClientRequest::Finish => RoomCommand::Finish {},
        ClientRequest::Ask { text } => RoomCommand::Ask { question_id: QuestionId(fresh()), text },
        ClientRequest::Skip { question_id } => RoomCommand::Skip { question_id },
        ClientRequest::Say { question_id, text, words } => {
            RoomCommand::Say { question_id, text, words, spoken: None }
        }
        ClientRequest::Chat { text } => RoomCommand::Chat { text },
        ClientRequest::Correct { seq, text } => RoomCommand::Correct { seq, text },
        ClientRequest::Note { text, question_id } => {
            RoomCommand::Note { note_id: NoteId(fresh()), text, question_id }
        }
        ClientRequest::Answer { question_id, text, words, duration_s } => RoomCommand::Answer {
            answer_id: AnswerId(fresh()),
            question_id,
            text: text.unwrap_or_default(),
            words,
            duration_s,
            analysis: None,
        },
    }
}

/// The engine's input, the engine, and whether a speech model transcribed the answer.
type AnalysisInputs = (Result<AnswerInput, Refusal>, Engine, bool);

/// An answer's text, word timings, duration and analysis.
type AnalysedAnswer = (String, Option<Vec<TimedWord>>, Option<Milli>, Analysis);

impl AnswerAnalyser {
    /// Adds the analysis to an answer, and returns any other command unchanged. An answer without
    /// text gets the transcript since the question.
    pub async fn with_analysis(
        &self,
        room: &Room,
        by: PersonId,
        command: RoomCommand,
    ) -> Result<RoomCommand, PrepareError> {
        // Do not analyse an answer that will be refused.
        events_of(room, Some(by), &command).map_err(PrepareError::Refused)?;
        let RoomCommand::Answer { answer_id, question_id, text, words, duration_s, .. } = command
        else {
            return Ok(command);
        };
        let (calibrations, metrics) = (self.calibrations.clone(), self.metrics.clone());
        let question_context = QuestionContext::of(room, by, question_id);
        let (rubrics, room_snapshot) = (self.rubrics.clone(), room.clone());
        let read = move |db: &query::Connection| {
            let (text, words) = match non_empty(text) {
                Some(text) => (text, words),
                None => {
                    let query::interviews::event::AssembledAnswer { text, words: timed_words } =
                        question_context.said(db)?;
                    (text, words.or(timed_words))
                }
            };
            // Drop the timings of a candidate who opted out of delivery measures.
            let no_delivery = question_context.kind == InterviewKind::Live
                && query::hiring::guest_request::adjustments(db, question_context.interview, by)?
                    .no_delivery;
            let spoken = words.is_some();
            let (words, duration_s) = if no_delivery { (None, None) } else { (words, duration_s) };
            let rubric = rubrics.find(db, &room_snapshot, question_id)?.rubric();
            let transcribed = question_context.is_transcribed(db)?;
            let input = input(db, question_context, text, words, duration_s)?;
            let input = input.map(|input| AnswerInput { spoken, rubric, ..input });
            Ok((input, calibrations.in_force(db)?, transcribed))
        };
        let work = move |inputs: AnalysisInputs, stop: &StopSignal| {
            let (input, engine, transcribed) = inputs;
            let mut input = input?;
            let words = input.words.clone();
            let duration_s = input.duration_s;
            if transcribed {
                discount_held_words(&mut input);
            }
            let started_at = Instant::now();
            let engine = engine.until(stop);
            let mut analysis = engine.analyse(&input);
            engine.drop_unreliable_conflicts(&input, &mut analysis);
            engine.mark_other_language(&input, &mut analysis);
            if transcribed {
                unmeasure_fillers(&mut analysis);
            }
            metrics.analysis.observe(started_at.elapsed().as_secs_f64());
            Ok((input.answer, words, duration_s, analysis))
        };
        let analysed =
            self.pool.compute_from(Some(by), read, work).await.map_err(PrepareError::Fault)?;
        let (text, words, duration_s, analysis): AnalysedAnswer =
            analysed.map_err(PrepareError::Refused)?;
        let analysis = Some(Box::new(Analysis { id: Some(answer_id), ..analysis }));
        Ok(RoomCommand::Answer { answer_id, question_id, text, words, duration_s, analysis })
    }
}

/// Builds the engine's input from an answer and its speaker's data. Refuses empty or overlong text.
fn input(
    db: &query::Connection,
    question_context: QuestionContext,
    text: String,
    words: Option<Vec<TimedWord>>,
    duration_s: Option<Milli>,
) -> Result<Result<AnswerInput, Refusal>, Fault> {
    if text.trim().is_empty() {
        let detail = "nothing was said since the question; send the answer's text";
        return Ok(Err(Refusal::field("text", detail).with_key(ErrorKey::NothingSaid)));
    }
    if text.len() > limit::ANSWER_BYTES_MAX {
        let detail = format!(
            "what was said since the question is longer than the {} bytes of one answer",
            limit::ANSWER_BYTES_MAX
        );
        return Ok(Err(Refusal::field("text", detail).with_key(ErrorKey::SpokenAnswerTooLong)));
    }
    // A candidate's practice CV is never used in a live interview.
    let (context, career) = match question_context.kind {
        InterviewKind::Practice => (
            query::accounts::person::context(db, question_context.by)?.unwrap_or_default(),
            query::accounts::person::career(db, question_context.by)?,
        ),
        InterviewKind::Live => Default::default(),
    };
    let job = query::practice::job_ad::ad_text(db, question_context.interview)?
        .unwrap_or(context.job_description);
    let mut earlier = query::interviews::interview::own_answers(
        db,
        question_context.by,
        question_context.kind,
        limit::EARLIER_ANSWERS_MAX,
    )?;
    if question_context.kind == InterviewKind::Practice {
        let QuestionContext { interview, question_id, ref question, .. } = question_context;
        let next = Attempt { interview, question_id, question };
        earlier = without_replaced(db, earlier, Some(next))?;
    }
    // Read newest first, so that the limit keeps the newest; the engine wants oldest first.
    let earlier = earlier.into_iter().rev().map(|answer| answer.text).collect();
    Ok(Ok(AnswerInput {
        question: Some(question_context.question),
        asks: question_context.asks,
        answer: text,
        role: question_context.role,
        mode: effective_mode(question_context.kind, question_context.mode.as_deref()),
        duration_s,
        words,
        cv: non_empty(context.cv_text),
        career,
        job_description: non_empty(job),
        earlier: Some(earlier),
        spoken: false,
        rubric: Rubric::default(),
        is_telling: false,
    }))
}

/// What the analysis needs to know of the room.
struct QuestionContext {
    interview: greenroom_domain::id::InterviewId,
    kind: InterviewKind,
    by: PersonId,
    role: Option<String>,
    mode: Option<String>,
    question_id: QuestionId,
    question: String,
    asks: Option<QuestionType>,
    asked_seq: u64,
}

impl QuestionContext {
    fn of(room: &Room, by: PersonId, question_id: QuestionId) -> QuestionContext {
        let question = room.question(question_id);
        QuestionContext {
            interview: room.plan.id,
            kind: room.plan.kind,
            by,
            role: room.plan.role.clone(),
            mode: room.plan.mode.clone(),
            question_id,
            question: question.map(|q| q.text.clone()).unwrap_or_default(),
            asks: question.and_then(|q| room.asks(q)),
            asked_seq: question.and_then(|q| q.asked_seq).unwrap_or(0),
        }
    }

    fn is_transcribed(&self, db: &query::Connection) -> Result<bool, Fault> {
        query::interviews::speech::is_transcribed(
            db,
            self.interview,
            self.by,
            self.question_id,
            self.asked_seq,
        )
    }

    /// The person's transcript since the question was asked, with word timings.
    fn said(
        &self,
        db: &query::Connection,
    ) -> Result<query::interviews::event::AssembledAnswer, Fault> {
        query::interviews::event::said(
            db,
            self.interview,
            self.by,
            self.question_id,
            self.asked_seq,
        )
    }
}

/// Shortens each word to the time that it takes to say slowly. A transcript gives the time of a
/// stammer to its word, and that must not lower the pace.
fn discount_held_words(input: &mut AnswerInput) {
    const WORD_MS: i64 = 400;
    const LETTER_MS: i64 = 80;
    /// A digit or a Chinese character is a syllable or more.
    const SIGN_MS: i64 = 500;

    let length = |c: char| match c {
        _ if c.is_lowercase() || c.is_uppercase() || !c.is_alphanumeric() => LETTER_MS,
        _ => SIGN_MS,
    };
    let mut held_ms = 0;
    for TimedWord(text, from, to) in input.words.iter_mut().flatten() {
        let excess_ms = to.0 - from.0 - WORD_MS - text.chars().map(length).sum::<i64>();
        from.0 -= held_ms;
        held_ms += excess_ms.max(0);
        to.0 -= held_ms;
    }
    input.duration_s = input.duration_s.map(|duration| duration - Milli(held_ms));
}

/// Speech models drop most of "um" and "uh", so counts that include them would flatter the speaker.
/// A repeated word may be a stammer.
fn unmeasure_fillers(analysis: &mut Analysis) {
    for name in ["filler_rate", "um_rate", "repair_rate", "fluent_share", "mean_length_of_run"] {
        if let Some(signal) = analysis.signals.get_mut(name) {
            *signal = Default::default();
        }
    }
}

fn non_empty(text: String) -> Option<String> {
    (!text.trim().is_empty()).then_some(text)
}
