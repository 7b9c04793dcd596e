//! Real-time coaching: meters and hints for a partial answer.
//!
//! **Invariant:** it is used only in a practice; a live interview has no coaching.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Instant;

use greenroom_domain::accounts::person::CandidateContext;
use greenroom_domain::id::{PersonId, QuestionId};
use greenroom_domain::interviews::interview::InterviewKind;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::limit;
use greenroom_insight::coach::{LiveHint, PartialAnswer, ShownHint, next_hint};
use greenroom_insight::{AnswerInput, Engine};
use greenroom_store::query::interviews::interview::{OwnAnswer, StoredAnswer};
use greenroom_store::{Fault, query};
use serde_json::json;

use super::earlier_answers::{Attempt, without_replaced};
use super::protocol;

/// The coaching state of one practice: earlier answers and hints already shown.
pub(super) struct LiveCoach {
    /// The origin of hint timestamps.
    started_at: Instant,
    /// The person's assistance level, unless a connection overrides it.
    pub(super) intensity: u8,
    /// The newest answers, oldest first.
    earlier: Arc<Vec<String>>,
    /// The hints shown for each question; bounded by the room's questions and the engine's rules.
    shown: BTreeMap<Option<QuestionId>, Vec<ShownHint>>,
}

/// A partial answer, with everything needed to analyse it off the room's loop.
pub(super) struct CoachRequest {
    pub(super) by: PersonId,
    on: Option<QuestionId>,
    /// The question, if it is one of the room.
    question: Option<QuestionId>,
    input: AnswerInput,
    earlier: Arc<Vec<String>>,
    shown: Vec<ShownHint>,
    intensity: u8,
    now_ms: u64,
}

/// The meters and hint for a partial answer.
pub(super) struct PartialFeedback {
    pub(super) by: PersonId,
    pub(super) on: Option<QuestionId>,
    /// The meters as a frame.
    pub(super) meters: String,
    question: Option<QuestionId>,
    prompt: Option<LiveHint>,
    now_ms: u64,
}

impl CoachRequest {
    /// Measures the text and looks for the next hint.
    pub(super) fn analyse_partial(self, engine: &Engine) -> PartialFeedback {
        let mut frame = json!({"type": "meters", "signals": engine.meters(&self.input)});
        if let Some(question) = self.on {
            frame["question_id"] = json!(question);
        }
        let partial = PartialAnswer {
            question: self.input.question.as_deref(),
            asks: self.input.asks,
            text: &self.input.answer,
            earlier: &self.earlier,
        };
        PartialFeedback {
            by: self.by,
            on: self.on,
            meters: frame.to_string(),
            question: self.question,
            prompt: next_hint(engine, &partial, &self.shown, self.intensity, self.now_ms)
                .filter(|_| !greenroom_insight::is_foreign(engine, partial.text)),
            now_ms: self.now_ms,
        }
    }
}

impl LiveCoach {
    /// Loads the coaching state of a practice. Nothing is read for a live interview.
    pub(super) fn read(db: &query::Connection, room: &Room) -> Result<LiveCoach, Fault> {
        let mut coach = LiveCoach {
            started_at: Instant::now(),
            intensity: CandidateContext::blank().assist_intensity,
            earlier: Arc::default(),
            shown: BTreeMap::new(),
        };
        if room.plan.kind == InterviewKind::Practice {
            if let Some(context) = query::accounts::person::context(db, room.plan.owner)? {
                coach.intensity = context.assist_intensity;
            }
            for answer in standing_answers(db, room)?.iter().rev() {
                coach.add_answer(&answer.text);
            }
        }
        Ok(coach)
    }

    /// Remembers an answer, to check later ones for consistency.
    pub(super) fn add_answer(&mut self, answer: &str) {
        let earlier = Arc::make_mut(&mut self.earlier);
        if earlier.len() == limit::HINT_EARLIER_MAX {
            earlier.remove(0);
        }
        earlier.push(answer.to_owned());
    }

    /// Captures a partial answer for analysis.
    pub(super) fn request_for(
        &self,
        room: &Room,
        (by, on): (PersonId, Option<QuestionId>),
        text: &str,
        intensity: u8,
    ) -> CoachRequest {
        let question = on.and_then(|id| room.question(id));
        let input = AnswerInput {
            question: question.map(|question| question.text.clone()),
            asks: question.and_then(|question| room.asks(question)),
            answer: text.to_owned(),
            role: room.plan.role.clone(),
            mode: room.plan.mode.clone(),
            ..AnswerInput::default()
        };
        let question = question.map(|question| question.id);
        CoachRequest {
            by,
            on,
            question,
            input,
            earlier: self.earlier.clone(),
            shown: self.shown.get(&question).cloned().unwrap_or_default(),
            intensity,
            now_ms: self.started_at.elapsed().as_millis() as u64,
        }
    }

    /// The hint as a frame, unless its question was answered in the meantime.
    pub(super) fn hint(&mut self, room: &Room, feedback: &PartialFeedback) -> Option<String> {
        let prompt = feedback.prompt.as_ref()?;
        let question = feedback.question.and_then(|id| room.question(id));
        if question.is_some_and(|question| question.answer_id.is_some()) {
            return None;
        }
        let shown = self.shown.entry(feedback.question).or_default();
        shown.push(ShownHint { rule: prompt.rule, at_ms: feedback.now_ms });
        Some(protocol::hint(feedback.question, prompt))
    }
}

/// A practice's answers, newest first, without those that were retried or are being retried.
fn standing_answers(db: &query::Connection, room: &Room) -> Result<Vec<OwnAnswer>, Fault> {
    let interview = room.plan.id;
    let own = |StoredAnswer { id, question_id, question, text, .. }| OwnAnswer {
        id,
        interview,
        question_id,
        question,
        text,
    };
    let answers = query::interviews::interview::answers(db, interview)?;
    let asked = room.questions.iter().max_by_key(|question| question.asked_seq);
    let next = asked.filter(|question| answers.iter().all(|it| it.question_id != question.id));
    let next = next.map(|it| Attempt { interview, question_id: it.id, question: &it.text });
    without_replaced(db, answers.into_iter().rev().map(own).collect(), next)
}
