//! How far a member is with an assignment. Every page and export takes it from here.

use serde::Serialize;
use utoipa::ToSchema;

use super::assignment::{Assignment, AssignmentState};
use super::outcome::{Decision, Outcome};
use super::receipt::{Gone, Receipt};
use crate::id::InterviewId;
use crate::time::Time;

/// What is stored about one member and one assignment.
#[derive(Clone, Copy, Debug, Default)]
pub struct Progress {
    /// Whether they have a practice for it.
    pub has_started: bool,
    /// What they have handed in.
    pub receipt: Option<Receipt>,
    /// Their own due date.
    pub extension: Option<Time>,
    /// Whether a coach has excused them from it.
    pub excused: bool,
}

/// One member's work on one assignment. It has no grade, and none of their words.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct WorkStatus {
    /// It stays `handed_in` or `reviewed` when the answers are gone.
    pub state: AssignmentState,
    /// The questions with a handed-in answer.
    pub answered: u32,
    /// The questions of the assignment.
    pub questions: usize,
    /// Whether all were answered, and none was taken back before its review.
    pub complete: bool,
    /// Whether it gives credit: a coach has accepted it, even in part, or has reviewed an answer to
    /// each question without an outcome. Improving an answer afterwards does not change it.
    pub counts: bool,
    /// Whether the member has nothing more to hand in: it counts, or is complete and needs no redo.
    pub done: bool,
    /// The latest outcome, if a review had one. It stays `redo` until the redo is reviewed.
    #[schema(required)]
    pub outcome: Option<Outcome>,
    /// When a coach chose it.
    #[schema(required)]
    pub decided_at: Option<Time>,
    /// Whether a redo is asked for, and not yet handed in.
    pub redo: bool,
    /// The questions that are still to redo, counted from 0.
    pub redo_questions: Vec<usize>,
    /// The answers that wait for a coach.
    pub waiting: u32,
    /// Whether one of them replaces a reviewed answer.
    pub changed: bool,
    /// The questions in `answered` whose answers cannot be read any more.
    pub missing: u32,
    /// Taking work back does not change it.
    #[schema(required)]
    pub first_handed_in_at: Option<Time>,
    /// When it became complete.
    #[schema(required)]
    pub completed_at: Option<Time>,
    /// When a coach last sent a review.
    #[schema(required)]
    pub reviewed_at: Option<Time>,
    /// Whether the first hand-in came after the member's due date.
    pub late: bool,
    /// Whether it was on time only in part, and became complete after that date.
    pub completed_late: bool,
    /// The member's own due date, if it is later than the assignment's.
    #[schema(required)]
    pub extended_to: Option<Time>,
    /// Whether a coach has excused the member. They can still hand in, and are never late.
    pub excused: bool,
    /// Why none of the answers can be read.
    #[schema(required)]
    pub gone: Option<Gone>,
    /// The practice at which a review opens.
    #[schema(required)]
    pub interview_id: Option<InterviewId>,
}

impl Progress {
    /// Whether they have nothing more to hand in.
    pub fn is_done(&self, assignment: &Assignment) -> bool {
        self.receipt.is_some_and(|it| it.is_done(assignment.questions.len()))
    }

    /// Whether a redo is asked for, and not yet handed in.
    pub fn owes_redo(&self) -> bool {
        self.receipt.is_some_and(|it| !it.owed().is_empty())
    }

    /// How far they are, if work that was taken back counts only as started.
    pub fn state(&self) -> AssignmentState {
        Self { receipt: self.receipt.filter(Receipt::stands), ..*self }.recorded_state()
    }

    /// Their due date. An extension never leaves them less time than the others have. There is
    /// none while they are excused.
    pub fn due_at(&self, assignment: &Assignment) -> Option<Time> {
        assignment.due_at.and(assignment.due_at.max(self.extension)).filter(|_| !self.excused)
    }

    /// Whether they can work on it. A later opening never locks out work that has begun.
    pub fn has_access(&self, assignment: &Assignment, now: Time) -> bool {
        assignment.is_open(now) || self.has_started || self.receipt.is_some()
    }

    /// Only the first hand-in can be late: the others follow a coach's comments.
    pub fn is_late(&self, assignment: &Assignment) -> bool {
        let times = self.receipt.zip(self.due_at(assignment));
        times.is_some_and(|(receipt, due)| receipt.first_handed_in_at > due)
    }

    /// What the group's record says.
    pub fn status(&self, assignment: &Assignment) -> WorkStatus {
        let receipt = self.receipt;
        let questions = assignment.questions.len();
        let complete = receipt.filter(|it| it.is_complete(questions));
        let decision = receipt.and_then(|it| it.decision);

        let completed_at = complete.map(|it| it.answered_at);
        let due_at = self.due_at(assignment);
        let late = self.is_late(assignment);

        WorkStatus {
            state: self.recorded_state(),
            answered: receipt.map_or(0, |it| it.shown().len()),
            questions,
            complete: complete.is_some(),
            counts: receipt.is_some_and(|it| it.counts(questions)),
            done: self.is_done(assignment),
            outcome: decision.map(Decision::outcome),
            decided_at: decision.map(|it| it.at),
            redo: self.owes_redo(),
            redo_questions: decision.map(|it| it.owed.positions()).unwrap_or_default(),
            waiting: receipt.map_or(0, |it| it.waiting),
            changed: receipt.is_some_and(|it| it.waiting > (it.readable - it.reviewed).len()),
            missing: receipt.map_or(0, |it| (it.shown() - it.readable).len()),
            first_handed_in_at: receipt.map(|it| it.first_handed_in_at),
            completed_at,
            reviewed_at: receipt.and_then(|it| it.reviewed_at),
            late,
            completed_late: !late && due_at.is_some() && completed_at > due_at,
            extended_to: due_at.filter(|due| Some(*due) != assignment.due_at),
            excused: self.excused,
            gone: receipt.and_then(|it| it.gone),
            interview_id: receipt.and_then(|it| it.practice),
        }
    }

    fn recorded_state(&self) -> AssignmentState {
        match self.receipt {
            Some(receipt) if receipt.is_reviewed() => AssignmentState::Reviewed,
            Some(_) => AssignmentState::HandedIn,
            None if self.has_started => AssignmentState::Started,
            None => AssignmentState::NotStarted,
        }
    }
}
