//! The key points that a person chose for a question of their own.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::interviews::kit::KitQuestion;

/// The key points that were chosen for a question. They are copied, because built-in ones change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChosenRubric {
    /// Where they came from.
    pub source: RubricSource,
    /// The question that holds them.
    pub question: KitQuestion,
}

/// Where chosen key points came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = KeyPointSource)]
pub enum RubricSource {
    /// A built-in question.
    Similar,
    /// The general points for the question's type.
    General,
    /// The person wrote them.
    Own,
}
