//! Changes to a candidate's way through a position's rounds, and its end when the position closes.

mod placement;
mod progress;

pub use progress::RoundProgress;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// Candidates in one `RoundCommand::Conclude`, which carries an email for each.
pub const CONCLUDED_MAX: usize = 50;

/// The reason that is stored with the status of a closed position's candidates.
pub const CLOSED_REASON: &str = crate::hiring::standard_text::StandardText::PositionClosed.stored();

/// What a manager does with a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RoundChange {
    /// The candidate continues there, even if they have had it before.
    MoveTo,
    /// The candidate does not need it.
    Skip,
}

/// Why a manager cannot end an application together with the others of a closed position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum ClosingObstacle {
    /// The candidate is being interviewed.
    InInterview,
    /// The manager owes a scorecard. Only below schema version 33.
    ScorecardDue,
    /// Colleagues owe scorecards. Only below schema version 33.
    DecisionsHidden,
}
