//! Assignments: the questions that a coach sets, and how far each member is with them.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::coaching::ChosenRubric;
use crate::command_policy::Policy;
use crate::id::{AssignmentId, GroupId, InterviewId};
use crate::practice::PracticeStyle;
use crate::schema_version::GROUPS;
use crate::time::Time;

/// Assignments of a group: two a week for a year.
pub const ASSIGNMENTS_MAX: usize = 100;

/// Questions of an assignment: an hour's interview.
pub const QUESTIONS_MAX: usize = 20;

/// A coach's note: a few paragraphs.
pub const NOTE_BYTES_MAX: usize = 4_000;

/// Between two reminders. It allows one at about the same time each day.
pub const REMINDER_GAP_MS: i64 = 20 * 60 * 60 * 1_000;

/// An assignment. Its questions and style never change, so all members do the same one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Assignment {
    /// Its id.
    pub id: AssignmentId,
    /// Its group.
    pub group_id: GroupId,
    /// Its title.
    pub title: String,
    /// The coach's note; may be empty.
    pub note: String,
    /// When its practices give feedback.
    pub style: PracticeStyle,
    /// In the order in which they are asked.
    pub questions: Vec<String>,
    /// A later hand-in is accepted, and marked as late.
    #[schema(required)]
    pub due_at: Option<Time>,
    /// When a coach last sent a reminder.
    #[schema(required)]
    pub reminded_at: Option<Time>,
}

/// How far a member is. It follows their latest hand-in.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum AssignmentState {
    /// They have no practice for it.
    NotStarted,
    /// They have one, which is private.
    Started,
    /// It waits for a coach.
    HandedIn,
    /// A coach has sent their review.
    Reviewed,
}

/// A command on an assignment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
#[allow(missing_docs, reason = "the fields are ids and values that their variant describes")]
pub enum AssignmentCommand {
    /// Sets an assignment, with a copy of each question's key points.
    Create { assignment: Box<Assignment>, rubrics: Vec<ChosenRubric> },
    /// Replaces its title, note and due date.
    Change { assignment: AssignmentId, title: String, note: String, due_at: Option<Time> },
    /// Deletes one for which nothing was handed in. Its practices stay with their owners.
    Delete { assignment: AssignmentId },
    /// Reminds the members who have not handed in.
    Remind { assignment: AssignmentId },
    /// Ties the caller's new practice to it.
    Start { assignment: AssignmentId, interview: InterviewId },
}

impl AssignmentCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Create { .. }
            | Self::Change { .. }
            | Self::Remind { .. }
            | Self::Start { .. } => Policy::since(GROUPS),
            Self::Delete { .. } => Policy::since(GROUPS).interactive().vital(),
        }
    }
}

impl Assignment {
    /// When the next reminder can be sent, if not yet.
    pub fn next_reminder(&self, now: Time) -> Option<Time> {
        self.reminded_at.map(|at| at.plus_ms(REMINDER_GAP_MS)).filter(|next| *next > now)
    }
}
