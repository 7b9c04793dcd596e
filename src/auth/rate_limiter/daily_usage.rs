//! What strangers have used today of a position's budgets. It is kept in memory, because the log
//! must not hold their addresses.

use std::collections::HashMap;

use greenroom_domain::budget::{Budget, Exhausted, Usage};
use greenroom_domain::id::PositionId;
use greenroom_domain::limit::http::RATE_KEYS_MAX;
use greenroom_domain::time::Day;
use greenroom_runtime::pool::ClientNetwork;

use super::{Limiter, lock};

/// What is counted for a position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Counter {
    /// All links.
    Links,
    /// Links that one network requested.
    LinksFrom(ClientNetwork),
    /// Links to one mailbox.
    LinksTo([u8; 32]),
    /// Those of them whose address has a tag after a plus sign, or those without.
    LinksToForm([u8; 32], bool),
    /// Bytes that one network uploaded.
    BytesFrom(ClientNetwork),
    /// Bytes that one mailbox uploaded.
    BytesOf([u8; 32]),
    /// Applications that one network completed.
    ApplicationsFrom(ClientNetwork),
}

/// The counters of one day.
#[derive(Default)]
pub(super) struct DailyUsage {
    day: Day,
    counts: HashMap<(PositionId, Counter), u64>,
}

/// The counters of one position, while no other request can change them.
pub struct PositionUsage<'a> {
    position: PositionId,
    counts: &'a mut HashMap<(PositionId, Counter), u64>,
}

/// Reads and changes a position's counters in one step.
pub fn update<T>(
    limiter: &Limiter,
    (position, day): (PositionId, Day),
    change: impl FnOnce(&mut PositionUsage<'_>) -> T,
) -> T {
    let mut usage = lock(&limiter.daily_usage);
    // A full store starts again, so that filling it refuses no applicant.
    if usage.day != day || usage.counts.len() >= RATE_KEYS_MAX {
        *usage = DailyUsage { day, counts: HashMap::new() };
    }
    change(&mut PositionUsage { position, counts: &mut usage.counts })
}

impl PositionUsage<'_> {
    /// A counter's value.
    pub fn get(&self, counter: Counter) -> u64 {
        self.counts.get(&(self.position, counter)).copied().unwrap_or(0)
    }

    /// Decides whether a holder may take one more unit of a budget.
    pub fn admit(&self, budget: Budget, total: Counter, own: Counter) -> Result<(), Exhausted> {
        budget.admit(Usage { total: self.get(total), own: self.get(own) }, 1)
    }

    /// Adds to each counter. A negative amount is a refund.
    pub fn add(&mut self, counters: &[Counter], amount: i64) {
        for counter in counters {
            let count = self.counts.entry((self.position, *counter)).or_default();
            *count = count.saturating_add_signed(amount);
        }
    }
}
