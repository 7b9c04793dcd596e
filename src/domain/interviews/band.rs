//! The band of an answer.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The words beside a band. It says nothing on whether what the answer describes was right.
pub const BAND_SCOPE: &str = "on the key points and how they are told";

/// How well an answer would do, from the weakest to the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = FeedbackBand)]
pub enum Band {
    /// It has a warning, or does not answer the question.
    Rethink,
    /// Too few key points are made, an essential one is not, its tests fail, or it is empty, copied
    /// or unfair to someone.
    Developing,
    /// Most are made.
    Good,
    /// All are, and nothing is left to fix in how it is told.
    Strong,
}

impl Band {
    /// The value stored in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            Band::Rethink => "rethink",
            Band::Developing => "developing",
            Band::Good => "good",
            Band::Strong => "strong",
        }
    }

    /// Its name for display.
    pub const fn title(self) -> &'static str {
        match self {
            Band::Rethink => "Needs a rethink",
            Band::Developing => "Developing",
            Band::Good => "Good",
            Band::Strong => "Strong",
        }
    }
}
