//! The one rule for the date on which an application is deleted.
//!
//! **Invariant:** no later change of a period moves that date past what the applicant was told.

use crate::error_key::ErrorKey;
use crate::limit::RETENTION_DAYS_MAX;
use crate::refusal::Refusal;
use crate::time::Time;

const DAY_MS: i64 = 24 * 60 * 60 * 1_000;

/// A retention period: a position's, or the one that an applicant was told.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Period {
    /// Its length; `None` never ends.
    pub days: Option<u32>,
    /// The closing from which it counts. An applicant has their own only after a reopening.
    pub closed_at: Option<Time>,
}

impl Period {
    /// When it ends, if it has begun.
    pub fn end(self) -> Option<Time> {
        Some(self.closed_at?.plus_ms(i64::from(self.days?) * DAY_MS))
    }
}

/// When an application is deleted, unless a legal hold keeps it.
pub fn deletion_date(position: Period, told: Period) -> Option<Time> {
    let told = Period { closed_at: told.closed_at.or(position.closed_at), ..told };
    position.end().into_iter().chain(told.end()).min()
}

/// Refuses a default period that is out of range.
pub fn check(days: u32) -> Result<(), Refusal> {
    if (1..=RETENTION_DAYS_MAX).contains(&days) {
        return Ok(());
    }

    let detail = format!("must be a whole number from 1 to {RETENTION_DAYS_MAX}");
    let key = ErrorKey::OutOfRange { min: 1, max: RETENTION_DAYS_MAX as usize };
    Err(Refusal::field("application_days", detail).with_key(key))
}
