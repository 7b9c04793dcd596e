//! The receipt of a hand-in: a record without any words, which outlasts the answers.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::hand_in::Round;
use super::outcome::Decision;
use super::question_set::QuestionSet;
use crate::id::InterviewId;
use crate::time::Time;

/// Why coaches cannot read answers that were handed in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = AnswersGone)]
pub enum Gone {
    /// The member or a retention rule deleted them.
    Deleted,
    /// The member took them back.
    TakenBack,
    /// The member left the group, or was removed.
    Left,
}

/// What one member has handed in for one assignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Receipt {
    /// It never changes.
    pub first_handed_in_at: Time,
    /// When the questions that count as done last grew.
    pub answered_at: Time,
    /// When a coach last sent a review.
    pub reviewed_at: Option<Time>,
    /// The questions to which an answer was ever handed in.
    pub answered: QuestionSet,
    /// Those to which a coach has reviewed one.
    pub reviewed: QuestionSet,
    /// Those to which coaches can read one now.
    pub readable: QuestionSet,
    /// Those that were taken back before any review. They do not count as done.
    pub taken_back: QuestionSet,
    /// The number of answers that wait for a coach.
    pub waiting: u32,
    /// The latest round that waits, or else the latest.
    pub practice: Option<InterviewId>,
    /// Why there is no round.
    pub gone: Option<Gone>,
    /// `None` until a review ends in an outcome.
    pub decision: Option<Decision>,
}

impl Receipt {
    /// The receipt after a change, from the rounds that are handed in now. `cause` says why any
    /// answers have gone.
    pub fn updated(before: Option<Self>, rounds: &[Round], cause: Option<Gone>) -> Option<Self> {
        let mut receipt =
            before.or_else(|| Some(Self::new(rounds.first()?.hand_in.handed_in_at)))?;

        let was_readable = std::mem::take(&mut receipt.readable);
        for round in rounds {
            let questions = round.questions();
            if !(questions - receipt.done()).is_empty() {
                receipt.answered_at = round.hand_in.handed_in_at;
            }
            receipt.answered = receipt.answered | questions;
            receipt.taken_back = receipt.taken_back - questions;
            receipt.readable = receipt.readable | questions;
            receipt.reviewed = receipt.reviewed | (questions - round.unreviewed());
            receipt.reviewed_at = receipt.reviewed_at.max(round.hand_in.reviewed_at);
        }

        if cause == Some(Gone::TakenBack) {
            receipt.taken_back = receipt.taken_back | was_readable;
        }
        receipt.taken_back = receipt.taken_back - receipt.readable - receipt.reviewed;

        let to_open = rounds.iter().rfind(|round| round.waiting_count() > 0).or(rounds.last());
        receipt.practice = to_open.map(|round| round.hand_in.interview);
        receipt.waiting = rounds.iter().map(Round::waiting_count).sum();
        receipt.gone = receipt.gone.or(cause).filter(|_| rounds.is_empty());
        receipt.decision = receipt.decision.map(|it| it.with_rounds(rounds));
        Some(receipt)
    }

    /// The questions that count as done.
    pub fn done(&self) -> QuestionSet {
        self.answered - self.taken_back
    }

    /// Whether all questions of an assignment with so many count as done.
    pub fn is_complete(&self, questions: usize) -> bool {
        self.done().len() as usize == questions
    }

    /// False once the member has taken it all back, or has left.
    pub fn stands(&self) -> bool {
        matches!(self.gone, None | Some(Gone::Deleted))
    }

    /// The questions that the record shows as answered. With no answer left, it shows all that were.
    pub fn shown(&self) -> QuestionSet {
        if self.gone.is_some() { self.answered } else { self.done() }
    }

    /// The questions that the member has yet to hand in again.
    pub fn owed(&self) -> QuestionSet {
        self.decision.map(|it| it.owed).unwrap_or_default()
    }

    /// Whether a coach asked for a redo, and has not reviewed it yet.
    pub fn has_redo(&self) -> bool {
        self.decision.is_some_and(|it| !it.asked.is_empty())
    }

    /// Whether a coach has reviewed an answer to each question that counts as done.
    pub fn has_all_reviewed(&self) -> bool {
        self.reviewed_at.is_some() && (self.done() - self.reviewed).is_empty()
    }

    /// Whether they have also reviewed every change since.
    pub fn is_reviewed(&self) -> bool {
        self.has_all_reviewed() && self.waiting == 0
    }

    fn new(at: Time) -> Self {
        Self {
            first_handed_in_at: at,
            answered_at: at,
            reviewed_at: None,
            answered: QuestionSet::default(),
            reviewed: QuestionSet::default(),
            readable: QuestionSet::default(),
            taken_back: QuestionSet::default(),
            waiting: 0,
            practice: None,
            gone: None,
            decision: None,
        }
    }
}
