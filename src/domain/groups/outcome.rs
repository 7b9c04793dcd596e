//! How a review ends: a coach accepts a hand-in, or asks for a redo. No automatic grade has a part.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::hand_in::Round;
use super::question_set::QuestionSet;
use super::receipt::Receipt;
use crate::error_key::ErrorKey;
use crate::id::AnswerId;
use crate::refusal::Refusal;
use crate::time::Time;

/// The end of a review.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ReviewOutcome)]
pub enum Outcome {
    /// The work earns credit, even if a question has no answer.
    Accepted,
    /// They do not count until they are handed in and reviewed again.
    Redo,
}

/// The latest outcome of one member's hand-in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Decision {
    /// When a coach made it.
    pub at: Time,
    /// The questions to redo that no coach has reviewed since. Empty if it was accepted.
    pub asked: QuestionSet,
    /// Those of them for which no answer waits.
    pub owed: QuestionSet,
}

/// A coach's outcome for a hand-in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OutcomeChoice {
    /// It replaces any earlier one.
    pub outcome: Outcome,
    /// With `redo`: the questions to redo, counted from 0. Defaults to all.
    #[serde(default)]
    pub questions: Option<Vec<usize>>,
    /// If the hand-in has changed since, the outcome is refused.
    pub saw: SeenHandIn,
}

/// The hand-in that an outcome is for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SeenHandIn {
    /// The answers that you have read. They must include all that wait.
    pub answer_ids: Vec<AnswerId>,
    /// From its status.
    pub answered: u32,
    /// From its status.
    #[serde(default)]
    pub decided_at: Option<Time>,
}

impl Decision {
    /// What was decided.
    pub fn outcome(self) -> Outcome {
        if self.asked.is_empty() { Outcome::Accepted } else { Outcome::Redo }
    }

    /// The decision once these rounds are handed in. Only a coach shortens `asked`.
    pub fn with_rounds(self, rounds: &[Round]) -> Self {
        Self { owed: rounds.iter().fold(self.asked, |owed, round| owed - round.waiting()), ..self }
    }

    /// What is left of it after a review without an outcome has covered new answers to these
    /// questions. Such a review counts, so it ends their redo.
    pub fn after_review(self, questions: QuestionSet) -> Option<Self> {
        let asked = self.asked - questions;
        (self.asked.is_empty() || !asked.is_empty()).then_some(Self { asked, ..self })
    }
}

impl OutcomeChoice {
    /// The questions to redo, in an assignment of `count` questions. Empty to accept.
    pub fn asked(&self, count: usize) -> Result<QuestionSet, Refusal> {
        let refuse = |detail: &str| Err(Refusal::field("questions", detail));
        match (self.outcome, &self.questions) {
            (Outcome::Accepted, None) => Ok(QuestionSet::default()),
            (Outcome::Accepted, Some(_)) => refuse("only a redo has questions; leave them out"),
            (Outcome::Redo, None) => Ok((0..count).collect()),
            (Outcome::Redo, Some(some)) => {
                if (1..=count).contains(&some.len()) && some.iter().all(|it| *it < count) {
                    return Ok(some.iter().copied().collect());
                }
                refuse(&format!("give 1 to {count} questions of the assignment, counted from 0"))
            }
        }
    }
}

impl SeenHandIn {
    /// Refuses if the member has handed in more, or another coach has decided otherwise.
    pub fn check(
        &self,
        receipt: &Receipt,
        rounds: &[Round],
        asked: QuestionSet,
    ) -> Result<(), Refusal> {
        let refuse = |detail: &str| Err(Refusal::conflict(detail).with_key(ErrorKey::Stale));

        let has_unread = |round: &Round| {
            let mut waiting = round.answers.iter().filter(|(at, _)| round.waiting().contains(**at));
            waiting.any(|(_, answer)| !self.answer_ids.contains(answer))
        };
        if rounds.iter().any(has_unread) || receipt.shown().len() != self.answered {
            return refuse("this hand-in has changed, or has answers that you left out; read it");
        }

        if receipt.decision.is_some_and(|it| Some(it.at) != self.decided_at && it.asked != asked) {
            return refuse("this hand-in has just got another outcome; read it, then decide again");
        }
        Ok(())
    }
}
