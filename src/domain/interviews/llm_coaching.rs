//! What an LLM added to the check of a practice answer, after its quotes were verified.
//!
//! **Invariant:** the praise and the step may hold words of the ad or the CV, so only the answer's
//! owner reads them.

use serde::{Deserialize, Serialize};

use super::content_detail::AnswerSpan;

/// An LLM's part in a check.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LlmCoaching {
    /// The model's name.
    pub model: String,
    /// The key points that are confirmed on its word.
    pub confirmed: Vec<usize>,
    /// `None` if it failed verification.
    pub praise: Option<LlmPraise>,
    /// `None` if it failed verification.
    pub step: Option<LlmStep>,
}

/// What worked, in an LLM's words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LlmPraise {
    /// The praise.
    pub text: String,
    /// The words that earned it.
    pub span: AnswerSpan,
}

/// The one thing to do next, in an LLM's words.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LlmStep {
    /// The advice.
    pub text: String,
    /// The key point that it asks for.
    pub point: Option<usize>,
    /// The words of the answer to look at.
    pub span: Option<AnswerSpan>,
    /// The words of the ad and the CV that it builds on.
    pub quotes: Vec<(LlmQuoteSource, String)>,
}

/// Where the words that an LLM quoted were found.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LlmQuoteSource {
    /// Something that the ad asks for.
    Ad,
    /// What the ad says about the employer.
    Employer,
    /// The CV.
    Cv,
    /// The evidence that the person wrote for a need.
    Note,
}
