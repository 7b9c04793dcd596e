//! The budgets that the members of a room share.

use super::{Budget, Exhausted};
use crate::limit;
use crate::refusal::{Refusal, RefusalCode};

/// The reserve has a share for a candidate and two interviewers.
const RESERVED_SHARES: u64 = 3;

/// Something of which a room holds a limited amount.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoomBudget {
    /// Events of every kind.
    Events,
    /// Recorded runs of the code.
    Runs,
    /// Edits of the pad.
    PadEdits,
    /// The size of those edits.
    PadBytes,
}

impl RoomBudget {
    /// Any member can reach the room's limit. A reserve beyond it lasts the others for hours.
    pub const fn budget(self) -> Budget {
        match self {
            Self::Events => const { beyond(limit::EVENTS_PER_INTERVIEW_MAX, 5_000) },
            Self::Runs => const { beyond(limit::RUNS_MAX as u64, 100) },
            Self::PadEdits => const { beyond(limit::PAD_EDITS_MAX, 10_000) },
            Self::PadBytes => const { beyond(limit::PAD_HISTORY_BYTES_MAX, 1 << 20) },
        }
    }

    /// Whether use counts against a member's share. The first half of the limit does not, so an
    /// ordinary interview needs no counters.
    pub const fn is_contended(self, used: u64) -> bool {
        !self.budget().has_spare(used, used)
    }

    /// Its stored name.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Events => "events",
            Self::Runs => "runs",
            Self::PadEdits => "pad_edits",
            Self::PadBytes => "pad_bytes",
        }
    }

    /// What a member is told when it is used up.
    pub fn refusal(self, why: Exhausted) -> Refusal {
        let (what, next) = match self {
            Self::Events => ("events", "finish it and start another one"),
            Self::Runs => ("runs", "only you can see further ones"),
            Self::PadEdits | Self::PadBytes => {
                ("pad edits", "continue in the chat or in another interview")
            }
        };
        let detail = match why {
            Exhausted::Share => {
                format!("this exceeds your share of the interview's {what}; {next}")
            }
            Exhausted::Total => format!("this interview has reached its limit of {what}; {next}"),
        };
        Refusal::new(RefusalCode::RoomFull, detail)
    }
}

const fn beyond(limit: u64, share: u64) -> Budget {
    Budget::new(limit + RESERVED_SHARES * share, share).with_reserve(RESERVED_SHARES * share)
}
