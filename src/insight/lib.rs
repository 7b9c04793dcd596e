//! Answer analysis and scoring, with quotes as evidence.
//!
//! For one answer, `text` tokenises it using the `text::lexicon`. `scoring::model` predicts the
//! kind of question, each sentence's role and the grade that a language model would give.
//! `scoring::signals` measures, `content` checks against the rubric, and `calibration` converts the
//! grade to points. `consistency` compares with earlier answers and with the CV that `cv::parser`
//! parses, and `scoring::hints` gives advice. `engine` combines these, and `work_budget` limits the
//! work of a call.
//!
//! `score_command_io` is the engine's line protocol. `reports::report` summarises an interview and
//! `reports::readiness` a person's practices. `coach` gives live hints and chooses the next
//! question, and `stats` measures inter-rater agreement.
//!
//! **Invariant:** results are pure functions of the input and the calibration. They depend on no
//! clock, randomness or hash map order. Floating point is used only in `stats`, whose results are
//! not stored. `DESIGN.md` defines each signal.

#![cfg_attr(not(test), warn(clippy::disallowed_methods, clippy::float_arithmetic))]

pub mod calibration;
pub mod calibration_drift;
pub mod coach;
mod consistency;
mod content;
pub mod cv;
mod engine;
pub mod golden_set;
pub mod interviewer;
pub mod reports;
mod score_command_io;
pub mod scoring;
#[expect(clippy::float_arithmetic, reason = "computed on request and never stored")]
pub mod stats;
mod text;
mod translations;
mod weights_row;
mod work_budget;

pub use calibration::{Calibration, CalibrationError, FILE_BYTES_MAX, Mode};
pub use consistency::{FigureChange, Ledger, LedgerEntry, RetoldFact};
pub use content::{ContentTask, EntailmentVerdict};
pub use engine::{AnswerInput, Engine, is_foreign};
pub use score_command_io::{LINE_BYTES_MAX, score_line, score_line_with};
pub use work_budget::StopSignal;

/// In a transcript, follows a word that may be misheard, before its punctuation.
pub const DOUBT_MARK: &str = "[?]";
