//! An interview: its kind, its life, its members, its questions.
//!
//! ```text
//! scheduled ──┐
//!             ├─ start ─▶ live ── finish, lapse ─▶ finished
//! lobby ──────┘            │
//!    └── cancel, lapse ────┴──── cancel ────────▶ cancelled
//! ```
//!
//! A start can be undone until the candidate speaks, and `mark_held` starts and finishes at once.
//! `finished` and `cancelled` are final. The server itself applies `lapse` to an abandoned
//! interview (`jobs::abandoned_interviews`). `domain::room_rules` refuses every other transition.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::analysis::QuestionType;
use crate::id::{AnswerId, InterviewId, PersonId, QuestionId};
use crate::time::Time;

/// Practice or hiring. Their data is kept separate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum InterviewKind {
    /// One person practises with the engine; it is private to them.
    Practice,
    /// An interview between people; the engine's output is hidden until the scorecards are in.
    Live,
}

impl InterviewKind {
    /// The value stored in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            InterviewKind::Practice => "practice",
            InterviewKind::Live => "live",
        }
    }
}

/// The lifecycle state of an interview.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum InterviewState {
    /// Scheduled for a set time.
    Scheduled,
    /// Open, but not started.
    Lobby,
    /// In progress.
    Live,
    /// Ended by its owner.
    Finished,
    /// Cancelled.
    Cancelled,
}

impl InterviewState {
    /// The value stored in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            InterviewState::Scheduled => "scheduled",
            InterviewState::Lobby => "lobby",
            InterviewState::Live => "live",
            InterviewState::Finished => "finished",
            InterviewState::Cancelled => "cancelled",
        }
    }

    /// Whether the state is final.
    pub const fn is_over(self) -> bool {
        matches!(self, InterviewState::Finished | InterviewState::Cancelled)
    }
}

/// A member's role in an interview.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ParticipantRole)]
pub enum MemberRole {
    /// Answers questions.
    Candidate,
    /// Asks questions and takes notes.
    Interviewer,
    /// Has read-only access.
    Observer,
}

impl MemberRole {
    /// The value stored in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            MemberRole::Candidate => "candidate",
            MemberRole::Interviewer => "interviewer",
            MemberRole::Observer => "observer",
        }
    }
}

/// A question of an interview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// The question's id.
    pub id: QuestionId,
    /// Its text.
    pub text: String,
    /// The kit competency that it assesses.
    pub competency: Option<String>,
    /// Key terms expected in an answer, from the kit.
    pub focus: Vec<String>,
    /// The event that asked it.
    pub asked_seq: Option<u64>,
    /// The answer that closed it.
    pub answer_id: Option<AnswerId>,
    /// The event that skipped it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub skipped_seq: Option<u64>,
    /// Its type, if the kit states one; otherwise the type is inferred from the text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub asks: Option<QuestionType>,
}

/// Why a question of a practice was chosen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct QuestionReason {
    /// The rule that chose it.
    pub rule: String,
    /// The reason, for display.
    pub text: String,
    /// The question whose answer it follows up.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub about: Option<QuestionId>,
}

/// Where a question stands.
///
/// ```text
/// planned ── ask ─▶ asked ── first words ─▶ answering ── answer ─▶ analysed
///                     └───────── skip ──────────┴─────▶ skipped
/// ```
///
/// `answering` is shown to connected members but not stored, because no rule depends on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum QuestionState {
    /// Not asked yet.
    Planned,
    /// Asked, with no response yet.
    Asked,
    /// An answer is in progress.
    Answering,
    /// Answered and, in a practice, analysed.
    Analysed,
    /// Left without an answer.
    Skipped,
}

impl Question {
    /// The question's state; `begun` says whether an answer is in progress.
    pub fn turn(&self, begun: bool) -> QuestionState {
        match (self.asked_seq, self.answer_id, self.skipped_seq) {
            (None, ..) => QuestionState::Planned,
            (_, Some(_), _) => QuestionState::Analysed,
            (_, _, Some(_)) => QuestionState::Skipped,
            _ if begun => QuestionState::Answering,
            _ => QuestionState::Asked,
        }
    }
}

/// A member of an interview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    /// The person.
    pub person: PersonId,
    /// Their role in the interview.
    pub part: MemberRole,
}

/// The immutable properties of an interview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InterviewPlan {
    /// The interview's id.
    pub id: InterviewId,
    /// Its owner.
    pub owner: PersonId,
    /// Practice or live.
    pub kind: InterviewKind,
    /// Its title.
    pub title: String,
    /// The job role that it is for.
    pub role: Option<String>,
    /// The calibration mode.
    pub mode: Option<String>,
    /// The kit that the questions came from.
    pub kit_id: Option<String>,
    /// Whether the next question is asked automatically.
    pub auto_ask: bool,
    /// The creation time.
    pub created_at: Time,
    /// The scheduled time.
    pub scheduled_at: Option<Time>,
}
