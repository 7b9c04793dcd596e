//! Lets `greenroom demo` begin some days in the past, so that its sample data has a history.
//!
//! No setting or request reaches it. A day that is skipped counts as time that passed, and not as a
//! jump of the clock.

use std::sync::atomic::{AtomicI64, Ordering};

use greenroom_domain::local_time::DAY_MS;

static BEHIND_MS: AtomicI64 = AtomicI64::new(0);
static SKIPPED_MS: AtomicI64 = AtomicI64::new(0);

/// Turns back the clock of this process. Call it before the node starts.
pub fn start_days_ago(days: u8) {
    BEHIND_MS.store(i64::from(days) * DAY_MS, Ordering::Relaxed);
}

/// Moves the clock on by a day, but never past the present.
pub fn skip_day() {
    let skipped = (skipped_ms() + DAY_MS).min(BEHIND_MS.load(Ordering::Relaxed));
    SKIPPED_MS.store(skipped, Ordering::Relaxed);
}

/// How far the clock is behind the system's.
pub(super) fn behind_ms() -> i64 {
    BEHIND_MS.load(Ordering::Relaxed) - skipped_ms()
}

pub(super) fn skipped_ms() -> i64 {
    SKIPPED_MS.load(Ordering::Relaxed)
}
