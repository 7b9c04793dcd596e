//! What an answer says, checked against its question's rubric.
//!
//! **Invariant:** `score` is `None` unless the content was checked.
//! **Invariant:** a point is never reported as missing. `unknown` means that nothing was found,
//! which also happens to correct answers.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::error_key::ErrorKey;
use crate::fixed_point::Milli;
use crate::id::AnswerId;
use crate::refusal::FieldError;
use crate::{limit, text_validation};

/// The name of the driver by which content moves a score.
pub const DRIVER: &str = "content";

/// What an answer is checked against.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Rubric {
    /// The points of a strong answer, each a short statement.
    pub looks_for: Vec<String>,
    /// A correct answer to a factual question.
    pub reference: Option<String>,
    /// Statements that a sound answer does not make.
    pub red_flags: Vec<String>,
}

/// How the content was checked.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = ContentCheckMethod)]
pub enum CheckMethod {
    /// It was not checked.
    #[default]
    None,
    /// By word overlap with the reference; for factual questions only.
    Lexical,
    /// By a local entailment model.
    Model,
    /// By the operator's LLM.
    Llm,
}

/// What was found for one point.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = RubricPointStatus)]
pub enum PointStatus {
    /// The answer makes this point.
    Covered,
    /// The answer seems to say the opposite; show it as "check this".
    Contradicted,
    /// Nothing was found, or nothing was checked.
    #[default]
    Unknown,
}

/// One point of the rubric.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RubricPoint {
    /// The point as the rubric states it.
    pub text: String,
    /// What was found.
    pub status: PointStatus,
    /// First code point of the evidence in the answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub from: Option<u32>,
    /// One past the last code point of the evidence.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub to: Option<u32>,
    /// The follow-up answer that holds the evidence, if it is not in the answer itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub answer_id: Option<AnswerId>,
}

/// A red flag of the rubric that the answer seems to raise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RedFlag {
    /// The red flag as the rubric states it.
    pub text: String,
    /// First code point of the evidence in the answer.
    pub from: u32,
    /// One past the last code point of the evidence.
    pub to: u32,
}

/// The result of checking an answer's content. The default is "not checked, no rubric".
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = ContentCheck)]
pub struct Content {
    /// How it was checked.
    pub method: CheckMethod,
    /// 0 to 100; `None` if the content was not checked.
    #[schema(required)]
    pub score: Option<Milli>,
    /// One for each entry of `looks_for`, or else for each statement of the reference.
    pub points: Vec<RubricPoint>,
    /// The red flags that were found.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub red_flags: Vec<RedFlag>,
    /// Whether the question is factual and has a reference answer; content then weighs more.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_reference: bool,
}

impl Rubric {
    /// Checks the limits of a rubric that comes with an answer.
    pub fn validate(&self) -> Result<(), FieldError> {
        for (field, texts, max) in [
            ("looks_for", &self.looks_for[..], limit::CONTENT_POINTS_MAX),
            ("reference", self.reference.as_slice(), 1),
            ("red_flags", &self.red_flags[..], limit::RED_FLAGS_MAX),
        ] {
            if texts.len() > max {
                let key = ErrorKey::TooMany { max };
                return Err(text_validation::wrong(field, format!("at most {max}")).with_key(key));
            }
            for text in texts {
                text_validation::optional_prose(field, text, limit::QUESTION_BYTES_MAX)?;
            }
        }
        Ok(())
    }
}

impl Content {
    /// Counts the answer to the follow-up question for a point. If it covers the point, the score
    /// gains that point's share of what was still open.
    pub fn add_follow_up(&mut self, point: usize, answer: AnswerId, follow_up: &Content) {
        let is_open = |point: &RubricPoint| point.status != PointStatus::Covered;
        let open = self.points.iter().filter(|point| is_open(point)).count() as i64;
        let own = self.points.get_mut(point).filter(|point| is_open(point));
        let found = follow_up.points.first().filter(|found| !is_open(found));
        let (Some(own), Some(found)) = (own, found) else { return };
        *own = RubricPoint { text: own.text.clone(), answer_id: Some(answer), ..*found };
        // A red flag is not outweighed by one more point.
        if self.red_flags.is_empty() {
            self.score =
                self.score.map(|score| score + Milli((Milli::whole(100) - score).0 / open));
        }
    }

    /// Whether the check confirmed at least half of the points and raised no objection.
    pub fn is_confirmed(&self) -> bool {
        let count = |status| self.points.iter().filter(|point| point.status == status).count();
        let covered = count(PointStatus::Covered);
        let has_no_flaws = self.red_flags.is_empty() && count(PointStatus::Contradicted) == 0;
        has_no_flaws && covered > 0 && 2 * covered >= self.points.len()
    }
}

impl RubricPoint {
    /// A point with its status and the span of its evidence.
    pub fn new(text: &str, status: PointStatus, evidence: Option<(u32, u32)>) -> RubricPoint {
        let (from, to) = evidence.filter(|_| status != PointStatus::Unknown).unzip();
        RubricPoint { text: text.to_owned(), status, from, to, answer_id: None }
    }
}
