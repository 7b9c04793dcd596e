//! Chooses the answers that a new one is compared with.
//!
//! **Invariant:** an attempt that a later one has replaced is never among them, so correcting an
//! answer is no inconsistency.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::id::{InterviewId, QuestionId, StoryId};
use greenroom_store::query::interviews::interview::OwnAnswer;
use greenroom_store::query::practice::{coaching, saved_question};
use greenroom_store::{Fault, query};

use crate::attempts::QuestionAttempts;

/// A question of a practice that has an answer, or is about to get one.
pub struct Attempt<'a> {
    /// The practice.
    pub interview: InterviewId,
    /// The question.
    pub question_id: QuestionId,
    /// Its text.
    pub question: &'a str,
}

/// Removes the practice answers that `next` or a newer one of them replaces, with the replies to
/// their follow-ups. `answers` are newest first.
pub fn without_replaced(
    db: &query::Connection,
    mut answers: Vec<OwnAnswer>,
    next: Option<Attempt<'_>>,
) -> Result<Vec<OwnAnswer>, Fault> {
    let attempts = answers.iter().map(|answer| Attempt {
        interview: answer.interview,
        question_id: answer.question_id,
        question: &answer.question,
    });
    let mut later = LaterAttempts::default();
    let mut replaced = BTreeSet::new();
    for attempt in next.into_iter().chain(attempts) {
        if !later.add(db, &attempt)? {
            replaced.insert(attempt.question_id);
        }
    }

    let practices = later.practices;
    answers.retain(|answer| {
        let whole = practices.get(&answer.interview).and_then(|it| it.part_of(answer.question_id));
        !replaced.contains(&answer.question_id) && whole.is_none_or(|it| !replaced.contains(&it))
    });
    Ok(answers)
}

/// What the attempts that were read so far have replaced.
#[derive(Default)]
struct LaterAttempts<'a> {
    practices: BTreeMap<InterviewId, QuestionAttempts>,
    /// The questions that were attempted, each by its first id.
    questions: BTreeSet<QuestionId>,
    /// The texts of the questions that were tried again in a new practice.
    retried: BTreeSet<&'a str>,
    stories: BTreeSet<StoryId>,
}

impl<'a> LaterAttempts<'a> {
    /// Adds an older attempt, and returns whether it is the latest of its question and its story.
    fn add(&mut self, db: &query::Connection, attempt: &Attempt<'a>) -> Result<bool, Fault> {
        let Attempt { interview, question_id, question } = *attempt;
        let attempts = match self.practices.entry(interview) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert(QuestionAttempts::load(db, interview)?),
        };
        let mut is_latest = self.questions.insert(attempts.original(question_id));
        if attempts.is_follow_up(question_id) {
            return Ok(is_latest);
        }

        is_latest &= !self.retried.contains(question);
        if saved_question::retried_answer(db, interview, question)?.is_some()
            || coaching::retried_answer(db, interview)?.is_some()
        {
            self.retried.insert(question);
        }
        if let Some(story) = attempts.told_story(db, interview, question_id)? {
            is_latest &= self.stories.insert(story.id);
        }
        Ok(is_latest)
    }
}
