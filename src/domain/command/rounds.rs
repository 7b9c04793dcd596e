//! The commands on candidates' way through the rounds.

use serde::{Deserialize, Serialize};

use super::Policy;
use super::schedule::DecisionEmail;
use crate::hiring::rounds::RoundChange;
use crate::id::{PersonId, PositionId};
use crate::schema_version::{IDENTITY, LATER_STEPS, PLAN_CHANGES};
use crate::time::Time;

/// A command on candidates' way through the rounds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum RoundCommand {
    /// Moves candidates to a round or past it, and ends the booking links that this outdates.
    Change {
        /// The position.
        position: PositionId,
        /// Its candidates.
        people: Vec<PersonId>,
        /// The round's id.
        round: String,
        /// What happens with the round.
        change: RoundChange,
    },
    /// Makes an offer to a candidate who has passed all rounds without an interview.
    Offer {
        /// The position.
        position: PositionId,
        /// The candidate.
        person: PersonId,
    },
    /// Rejects and emails candidates of a closed position. It ignores those who are no longer
    /// active, so that a repeated or concurrent request sends no second email.
    Conclude {
        /// The position.
        position: PositionId,
        /// Its candidates.
        people: Vec<PersonId>,
        /// Empty if the manager tells them in another way.
        emails: Vec<DecisionEmail>,
        /// The time until which the emails are held.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        send_at: Option<Time>,
    },
}

impl RoundCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Offer { .. } => Policy::since(LATER_STEPS).interactive(),
            Self::Conclude { send_at: Some(_), .. } => Policy::since(IDENTITY).interactive(),
            Self::Change { .. } | Self::Conclude { .. } => {
                Policy::since(PLAN_CHANGES).interactive()
            }
        }
    }
}
