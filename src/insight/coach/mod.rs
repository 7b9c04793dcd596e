//! The practice coach. Gives live hints during an answer and chooses the next question.
//!
//! **Invariant:** these are pure functions, with the time as an argument. The same input always
//! gives the same hint or question.

mod follow_up;
mod hint;
pub mod interviewer;
pub mod job_questions;
pub mod kit_draft;
pub mod kit_library;
pub mod kit_translation;
pub mod nearest_kit;
pub mod needs;
mod next_question;
pub mod practice_plan;
pub mod rephrasing_check;
pub mod short_name;
pub mod theme;
pub mod work_history;

pub use follow_up::DECLINED;
pub use hint::{HintSeverity, LiveHint, PartialAnswer, ShownHint, next_hint, pause_ms};
pub use next_question::{
    BankQuestion, NextQuestion, PracticeAnswer, PracticeState, PracticeTurn, choose, probe_after,
};
