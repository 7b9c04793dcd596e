//! How the questions of a practice relate: retries replace an attempt, and the answer to a rubric's
//! follow-up question counts toward that rubric.
//!
//! Both are ordinary questions whose `because` names the question that they belong to, so clients
//! that ask for neither see no change.

use std::collections::BTreeMap;

use greenroom_domain::id::{InterviewId, QuestionId};
use greenroom_domain::interviews::analysis::Quote;
use greenroom_domain::interviews::content_check::Content;
use greenroom_domain::interviews::interview::QuestionReason;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::practice::coaching::{ChosenRubric, ToldStory};
pub use greenroom_domain::practice::{RETRY, STRETCH};
use greenroom_insight::Calibration;
use greenroom_store::query::interviews::interview::StoredAnswer;
use greenroom_store::{Fault, query};

/// The rule of a rubric's follow-up question is this prefix and the index of the point.
pub const POINT: &str = "rubric.";

/// The rule of a follow-up question that asks for more, but for no key point.
pub const DETAIL: &str = "probe.detail";

/// The retries and follow-ups of one interview.
pub struct QuestionAttempts {
    reasons: BTreeMap<QuestionId, QuestionReason>,
}

impl QuestionAttempts {
    /// Reads them from the interview's events.
    pub fn load(db: &query::Connection, interview: InterviewId) -> Result<QuestionAttempts, Fault> {
        Ok(QuestionAttempts { reasons: query::interviews::event::chosen(db, interview)? })
    }

    /// The question that this one is a retry of, or itself.
    pub fn original(&self, question: QuestionId) -> QuestionId {
        let retried = |id: &QuestionId| self.reasons.get(id).filter(|why| why.rule == RETRY)?.about;
        let chain = std::iter::successors(Some(question), retried);
        chain.take(self.reasons.len() + 1).last().unwrap_or(question)
    }

    /// The key points that were chosen for an attempt, or else for its question.
    pub fn chosen_rubric(
        &self,
        db: &query::Connection,
        interview: InterviewId,
        question: QuestionId,
    ) -> Result<Option<ChosenRubric>, Fault> {
        let first = self.original(question);
        match query::practice::coaching::chosen_rubric(db, interview, question)? {
            None if first != question => {
                query::practice::coaching::chosen_rubric(db, interview, first)
            }
            own => Ok(own),
        }
    }

    /// The story that an attempt tells.
    pub fn told_story(
        &self,
        db: &query::Connection,
        interview: InterviewId,
        question: QuestionId,
    ) -> Result<Option<ToldStory>, Fault> {
        Ok(self.chosen_rubric(db, interview, question)?.and_then(|chosen| chosen.story))
    }

    /// The question and the rubric point that this one follows up.
    pub fn point(&self, question: QuestionId) -> Option<(QuestionId, usize)> {
        let because = self.reasons.get(&self.original(question))?;
        Some((because.about?, because.rule.strip_prefix(POINT)?.parse().ok()?))
    }

    /// The attempt that a reply to this question is part of. Such a reply has no score of its own.
    pub fn part_of(&self, question: QuestionId) -> Option<QuestionId> {
        let because = self.reasons.get(&self.original(question))?;
        because.about.filter(|_| because.rule == DETAIL || because.rule.starts_with(POINT))
    }

    /// Whether this is a follow-up question of any kind, or a retry of one.
    pub fn is_follow_up(&self, question: QuestionId) -> bool {
        self.follows(question).is_some()
    }

    /// The attempt that a follow-up question of any kind is about.
    pub fn follows(&self, question: QuestionId) -> Option<QuestionId> {
        self.reasons.get(&self.original(question)).filter(|why| why.rule != STRETCH)?.about
    }

    /// Whether this is a question of its own without any attempt. The first may have been deleted.
    pub fn is_unanswered(&self, room: &Room, question: QuestionId) -> bool {
        let mut answered = room.questions.iter().filter(|one| one.answer_id.is_some());
        !self.is_extra(question) && answered.all(|one| self.original(one.id) != question)
    }

    /// Whether a question is a harder one, or was followed by one in any attempt.
    pub fn is_stretched(&self, question: QuestionId) -> bool {
        let first = self.original(question);
        self.reasons.iter().filter(|(_, why)| why.rule == STRETCH).any(|(harder, why)| {
            *harder == first || why.about.is_some_and(|about| self.original(about) == first)
        })
    }

    /// Whether a question is a retry or part of an attempt, and so not a question of its own.
    pub fn is_extra(&self, question: QuestionId) -> bool {
        self.original(question) != question || self.part_of(question).is_some()
    }

    /// The answers that count: without replaced attempts, their follow-ups, and the inconsistencies
    /// with those.
    pub fn latest(&self, answers: Vec<StoredAnswer>) -> Vec<StoredAnswer> {
        let last: BTreeMap<QuestionId, QuestionId> = answers
            .iter()
            .map(|stored| (self.original(stored.question_id), stored.question_id))
            .collect();
        let counts = |question| last.get(&self.original(question)) == Some(&question);
        let (mut answers, replaced): (Vec<_>, Vec<_>) = answers.into_iter().partition(|stored| {
            counts(stored.question_id) && self.part_of(stored.question_id).is_none_or(counts)
        });

        // A retry that repeats the words has an inconsistency of its own.
        let is_replaced = |quote: &Quote| {
            quote.source == "earlier" && replaced.iter().any(|it| it.text.contains(&quote.text))
        };
        for analysis in answers.iter_mut().filter_map(|stored| stored.analysis.as_mut()) {
            analysis.conflicts.retain(|conflict| !is_replaced(&conflict.a));
        }
        answers
    }

    /// Credits the latest reply to each follow-up to the answer that it follows, and rescores that.
    pub fn credit_follow_ups(&self, answers: &mut [StoredAnswer], calibration: &Calibration) {
        let follow_up = |stored: &StoredAnswer| {
            Some((
                self.point(stored.question_id)?,
                (stored.id, stored.analysis.as_ref()?.content.clone()?),
            ))
        };
        let follow_ups: BTreeMap<_, _> = answers.iter().filter_map(follow_up).collect();
        for ((question, point), (answer, found)) in follow_ups {
            let first = answers.iter_mut().find(|stored| stored.question_id == question);
            let Some(analysis) = first.and_then(|stored| stored.analysis.as_mut()) else {
                continue;
            };
            let Some(mut content) = analysis.content.clone() else { continue };
            if !replies_to(&found, &content, point) {
                continue;
            }
            content.add_follow_up(point, answer, &found);
            *analysis = calibration.rescore(analysis, content);
        }
    }
}

/// Whether a reply was checked for this point. Other key points may have been chosen since.
pub fn replies_to(reply: &Content, answer: &Content, point: usize) -> bool {
    let points = reply.points.first().zip(answer.points.get(point));
    points.is_some_and(|(checked, asked)| checked.text == asked.text)
}
