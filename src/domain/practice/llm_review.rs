//! An LLM's review of a practice answer, limited to findings whose quotes were verified.
//!
//! It is stored beside the answer. The engine's stored analysis and the score do not change.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::id::AnswerId;
use crate::interviews::analysis::{Analysis, AnsweredLabel};

/// An LLM review.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = AnswerReview)]
pub struct LlmReview {
    /// The model's name.
    pub model: String,
    /// Whether the question was answered; none where the model did not say.
    #[schema(required)]
    pub answered: Option<AnsweredLabel>,
    /// The parts of the question left unanswered, in the model's words.
    pub open: Vec<String>,
    /// Strong passages of the answer.
    pub strong: Vec<StrongPassage>,
    /// Codes of hints to withdraw, because the answer already has what they ask for.
    pub taken_back: Vec<String>,
}

/// A strong passage of the answer, with the reason.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct StrongPassage {
    /// The exact quote.
    pub text: String,
    /// First code point.
    pub from: u32,
    /// One past the last code point.
    pub to: u32,
    /// The reason, in the model's words.
    pub why: String,
}

/// A review with the id of its answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReviewedAnswer {
    /// The answer.
    pub answer: AnswerId,
    /// The review.
    pub reading: LlmReview,
}

impl LlmReview {
    /// Overrides the hints and the label that the review contradicts. Numbers are unchanged.
    pub fn correct(&self, analysis: &mut Analysis) {
        analysis.hints.retain(|hint| !self.taken_back.contains(&hint.code));
        analysis.answered.label = self.answered.or(analysis.answered.label);
    }
}
