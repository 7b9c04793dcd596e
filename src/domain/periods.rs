//! Periods of time, and set operations on lists of them that are sorted and disjoint.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::time::Time;

/// A period that includes its start and excludes its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[schema(as = TimePeriod)]
pub struct Period {
    /// The start.
    pub from: Time,
    /// The end.
    pub until: Time,
}

impl Period {
    /// Whether the two share an instant.
    pub fn overlaps(self, other: Period) -> bool {
        self.from < other.until && other.from < self.until
    }

    /// Whether all of `other` is inside this period.
    pub fn contains(self, other: Period) -> bool {
        self.from <= other.from && other.until <= self.until
    }

    /// Extends both ends.
    #[must_use]
    pub const fn widened(self, ms: i64) -> Period {
        Period { from: self.from.plus_ms(-ms), until: self.until.plus_ms(ms) }
    }
}

/// Sorts any periods, drops empty ones, and joins those that overlap or touch.
pub fn merge(mut periods: Vec<Period>) -> Vec<Period> {
    periods.retain(|period| period.from < period.until);
    periods.sort();
    periods.dedup_by(|next, kept| {
        let joins = next.from <= kept.until;
        if joins {
            kept.until = kept.until.max(next.until);
        }
        joins
    });
    periods
}

/// The time that is in both lists.
pub fn intersect(first: &[Period], second: &[Period]) -> Vec<Period> {
    subtract(first, &subtract(first, second))
}

/// The time that is in `periods` and not in `taken`.
pub fn subtract(periods: &[Period], taken: &[Period]) -> Vec<Period> {
    let mut rest = Vec::new();
    for &Period { mut from, until } in periods {
        let first = taken.partition_point(|gap| gap.until <= from);
        for gap in taken[first..].iter().take_while(|gap| gap.from < until) {
            if from < gap.from {
                rest.push(Period { from, until: gap.from });
            }
            from = gap.until;
        }
        if from < until {
            rest.push(Period { from, until });
        }
    }
    rest
}
