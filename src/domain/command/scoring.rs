//! Commands on calibrations, LLM reviews and feedback on reports.

use serde::{Deserialize, Serialize};

use super::Policy;
use crate::fixed_point::Milli;
use crate::id::{AnswerId, FeedbackId, InterviewId};
use crate::interviews::analysis::Analysis;
use crate::practice::llm_review::ReviewedAnswer;
use crate::schema_version::{CALIBRATIONS, CAREERS, RUBRICS};

/// A command on calibrations, LLM reviews and feedback on reports.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum ScoringCommand {
    /// Stores a calibration, which is immutable afterwards.
    StoreCalibration {
        /// The version's name.
        version: String,
        /// SHA-256 of its canonical form.
        sha256: String,
        /// The file.
        toml: String,
        /// Its results on the golden set, as JSON.
        golden: String,
    },
    /// Selects the calibration that scores new answers.
    ActivateCalibration {
        /// The version's name.
        version: String,
    },
    /// Stores an LLM review of an answer.
    StoreLlmReview(Box<ReviewedAnswer>),
    /// Feedback on whether a report is accurate.
    RateReport {
        /// Its id.
        feedback: FeedbackId,
        /// The interview.
        interview: InterviewId,
        /// Whether the report seemed accurate.
        accurate: bool,
        /// An optional comment.
        note: Option<String>,
    },
}

impl ScoringCommand {
    pub(super) fn policy(&self) -> Policy {
        match self {
            Self::StoreCalibration { .. } | Self::ActivateCalibration { .. } => {
                Policy::since(CALIBRATIONS)
            }
            Self::StoreLlmReview(_) => Policy::since(CAREERS),
            Self::RateReport { .. } => Policy::since(1),
        }
    }
}

/// A step of the background content check.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum ContentCheck {
    /// The check of one answer is done.
    Done {
        /// The answer.
        answer: AnswerId,
        /// Its analysis with the new content and score.
        analysis: Box<Analysis>,
    },
    /// Replaces a report that was written before all of its checks were done.
    Report {
        /// The interview.
        interview: InterviewId,
        /// The new report, as JSON.
        report: String,
        /// Its score.
        score: Option<Milli>,
    },
}

impl ContentCheck {
    pub(super) fn policy(&self) -> Policy {
        Policy::since(RUBRICS)
    }
}
