//! What a member's work is worth, and whether they owe more of it. The table, the member's page,
//! reminders and every export take both from here.
//!
//! Credit follows the coach: work that they accepted earns it, and work that waits for them is not
//! a zero.

use serde::Serialize;
use utoipa::ToSchema;

use super::assignment::Assignment;
use super::outcome::Outcome;
use super::progress::WorkStatus;
use super::receipt::Receipt;
use crate::time::Time;

/// What one person's work on one assignment is worth now.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = WorkCredit)]
pub enum Credit {
    /// It is worth 1.
    Earned,
    /// A coach has excused them.
    Excused,
    /// The assignment opens later.
    NotOpen,
    /// A coach's review decides.
    ToReview,
    /// They can still hand in on time.
    NotDue,
    /// It was due, but their own date is still ahead.
    Extended,
    /// It is worth 0 until the redo is handed in.
    Redo,
    /// It was complete, and its answers were gone before a review. It is worth 0.
    NeverReviewed,
    /// It was due before they joined, and is worth 0.
    JoinedLate,
    /// It is missing or incomplete, and worth 0.
    Missing,
}

/// A person's place in a group at one moment.
#[derive(Clone, Copy, Debug)]
pub struct Standing {
    /// The moment.
    pub now: Time,
    /// Whether they are a member or invited, in a group that is not archived.
    pub can_hand_in: bool,
    /// When they first joined.
    pub joined_at: Option<Time>,
}

impl Receipt {
    /// Whether the work earns credit. An accepted hand-in does, however many answers it has. A
    /// review without an outcome must have covered every question.
    pub fn counts(&self, questions: usize) -> bool {
        match self.decision {
            Some(decision) => decision.outcome() == Outcome::Accepted,
            None => self.is_complete(questions) && self.has_all_reviewed(),
        }
    }

    /// Whether the member has nothing more to hand in. Otherwise they are reminded.
    pub fn is_done(&self, questions: usize) -> bool {
        let is_whole = self.is_complete(questions) && self.stands() && self.owed().is_empty();
        is_whole || self.counts(questions)
    }
}

impl Credit {
    /// `work` is `None` for a person who has not joined.
    pub fn of(assignment: &Assignment, work: Option<&WorkStatus>, standing: Standing) -> Credit {
        let Standing { now, can_hand_in, joined_at } = standing;
        let due_at = work.and_then(|work| work.extended_to).or(assignment.due_at);

        match work {
            Some(work) if work.counts => Credit::Earned,
            Some(work) if work.excused => Credit::Excused,
            _ if !assignment.is_open(now) => Credit::NotOpen,
            Some(work) if work.waiting > 0 => Credit::ToReview,
            Some(work) if work.redo => Credit::Redo,
            Some(work) if work.complete => Credit::NeverReviewed,
            _ if can_hand_in && assignment.due_at > Some(now) => Credit::NotDue,
            _ if can_hand_in && due_at > Some(now) => Credit::Extended,
            _ if due_at.is_some() && joined_at > due_at => Credit::JoinedLate,
            _ => Credit::Missing,
        }
    }

    /// `None` if neither number would be true.
    pub fn points(self) -> Option<usize> {
        match self {
            Self::Earned => Some(1),
            Self::Excused | Self::NotOpen | Self::ToReview | Self::NotDue | Self::Extended => None,
            Self::Redo | Self::NeverReviewed | Self::JoinedLate | Self::Missing => Some(0),
        }
    }

    /// Whether it is among the assignments that their total is out of.
    pub fn is_required(self) -> bool {
        !matches!(self, Self::Excused | Self::NotOpen)
    }
}
