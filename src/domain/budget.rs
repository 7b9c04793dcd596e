//! Budgets that people or addresses share, such as the outbox or a room's events.
//!
//! **Invariant:** what one holder takes beyond their share never comes out of the reserve, so they
//! cannot exhaust a budget for the others.

pub mod room;

/// A shared limit, in any unit. The caller counts; this type decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    total: u64,
    share: u64,
    reserve: u64,
}

/// How much of a budget is in use.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Usage {
    /// By all holders together.
    pub total: u64,
    /// By the holder who wants more.
    pub own: u64,
}

/// Why a budget refuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exhausted {
    /// This holder has used their share. Others can continue.
    Share,
    /// The holders together have used everything.
    Total,
}

impl Budget {
    /// A budget of which no holder gets more than `share`. Define it as a constant, so that the
    /// compiler checks the numbers.
    pub const fn new(total: u64, share: u64) -> Budget {
        assert!(0 < share && share <= total / 2, "a budget needs room for two shares");
        Budget { total, share, reserve: total }
    }

    /// Lets holders exceed their share while `reserve` remains for the others.
    #[must_use]
    pub const fn with_reserve(self, reserve: u64) -> Budget {
        assert!(self.share <= reserve && reserve <= self.total, "the reserve must hold a share");
        Budget { reserve, ..self }
    }

    /// The limit for all holders together.
    pub const fn total(self) -> u64 {
        self.total
    }

    /// What a holder can use while anything remains.
    pub const fn share(self) -> u64 {
        self.share
    }

    /// Whether `amount` fits outside the reserve, so that the holder's usage need not be counted.
    pub const fn has_spare(self, used: u64, amount: u64) -> bool {
        used.saturating_add(amount) <= self.total - self.reserve
    }

    /// Decides whether a holder may take `amount` more.
    pub const fn admit(self, usage: Usage, amount: u64) -> Result<(), Exhausted> {
        if self.has_spare(usage.total, amount) {
            Ok(())
        } else if usage.own.saturating_add(amount) > self.share {
            Err(Exhausted::Share)
        } else if usage.total.saturating_add(amount) > self.total {
            Err(Exhausted::Total)
        } else {
            Ok(())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What each of five holders gets if they take all that they can, one after another.
    fn taken_in_turn(budget: Budget) -> [u64; 5] {
        let mut total = 0;
        [0; 5].map(|mut own| {
            while budget.admit(Usage { total, own }, 1).is_ok() {
                (total, own) = (total + 1, own + 1);
            }
            own
        })
    }

    #[test]
    fn holder_gets_one_share() {
        assert_eq!(taken_in_turn(Budget::new(100, 30)), [30, 30, 30, 10, 0]);
    }

    #[test]
    fn holder_exceeds_their_share_only_outside_the_reserve() {
        assert_eq!(taken_in_turn(Budget::new(100, 10).with_reserve(30)), [70, 10, 10, 10, 0]);
    }

    #[test]
    fn refusal_names_the_exhausted_limit() {
        let budget = Budget::new(100, 30);
        assert_eq!(budget.admit(Usage { total: 30, own: 30 }, u64::MAX), Err(Exhausted::Share));
        assert_eq!(budget.admit(Usage { total: 100, own: 0 }, 1), Err(Exhausted::Total));
    }
}
