//! The cluster's clock, which tolerates a system clock that is wrong or changes at runtime.
//!
//! - At startup the system clock is trusted, even if the log has later times.
//! - A jump at runtime is accepted after a minute. Until then time follows the monotonic clock.
//! - Time never goes back by ten seconds or less: it runs at half speed until the clock catches up.
//! - If the log is further ahead, the leader turns the cluster's time back (`timekeeper`).

use std::sync::atomic::{AtomicI64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Instant, SystemTime, UNIX_EPOCH};

use greenroom_domain::limit::{
    CLOCK_DOUBT_MS, CLOCK_EARLIEST_MS, CLOCK_LEAP_MS, CLOCK_REST_MS, CLOCK_STEP_MS,
};
use greenroom_domain::time::Time;

/// A node's clock.
pub(super) struct ClusterClock {
    began: Instant,
    /// The time of the newest command in the state.
    newest: Arc<AtomicI64>,
    hand: Mutex<ClockTracker>,
}

/// The clock's tracking state. All values are milliseconds; `steady` is monotonic time since
/// startup.
struct ClockTracker {
    /// The accepted wall time at startup.
    base: i64,
    /// A different base implied by the system clock, and since when.
    doubt: Option<(i64, i64)>,
    /// How far the reported time was ahead of the clock, and when. It is slewed back gradually.
    ahead: (i64, i64),
    /// The last time returned.
    last: i64,
    /// When time was first seen far ahead of the newest write.
    leapt: Option<i64>,
    /// Whether another node is the leader, and how far this clock was ahead at its last write.
    follows: bool,
    apart: i64,
}

/// A problem with the system clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClockAnomaly {
    /// It shows an impossibly early time.
    Unset,
    /// It jumped by this many milliseconds while the node was running.
    Jumped(i64),
    /// It is this many milliseconds behind the cluster's time.
    Behind(i64),
    /// It is this many milliseconds ahead of the leader's.
    Ahead(i64),
}

impl ClusterClock {
    pub(super) fn new(newest: Arc<AtomicI64>) -> ClusterClock {
        let hand = ClockTracker::new(wall(), newest.load(Ordering::Relaxed));
        ClusterClock { began: Instant::now(), newest, hand: Mutex::new(hand) }
    }

    /// The current time.
    pub(super) fn now(&self) -> Time {
        Time(self.with(|_, now, _| now))
    }

    /// The raw system time.
    pub(super) fn shown() -> Time {
        Time(wall())
    }

    /// The state's time, if it is well ahead of this clock.
    pub(super) fn ahead(&self) -> Option<Time> {
        self.with(|_, now, newest| (newest - now > CLOCK_STEP_MS).then_some(Time(newest)))
    }

    /// The current problem with the system clock, if any.
    pub(super) fn oddity(&self) -> Option<ClockAnomaly> {
        self.with(|hand, now, newest| hand.oddity(now, newest))
    }

    /// Whether there has been no recent large jump, which could be a mistake.
    pub(super) fn is_settled(&self) -> bool {
        let leapt = self.with(|hand, _, _| hand.leapt);
        leapt.is_none_or(|since| self.steady() - since >= CLOCK_REST_MS)
    }

    /// Compares this clock with the leader's after a fresh write. `before` is the newest write's
    /// time at the last check, if this node was caught up then.
    pub(super) fn compare(&self, follows: bool, before: Option<i64>) -> Option<i64> {
        self.with(|hand, now, newest| {
            if !follows {
                hand.apart = 0;
            } else if before.is_some_and(|before| before != newest) {
                hand.apart = now - newest;
            }
            hand.follows = follows;
            follows.then_some(newest)
        })
    }

    fn steady(&self) -> i64 {
        self.began.elapsed().as_millis() as i64
    }

    fn with<T>(&self, work: impl FnOnce(&mut ClockTracker, i64, i64) -> T) -> T {
        let mut hand = self.hand.lock().unwrap_or_else(PoisonError::into_inner);
        let newest = self.newest.load(Ordering::Relaxed);
        let now = hand.read(wall(), self.steady(), newest);
        work(&mut hand, now, newest)
    }
}

fn wall() -> i64 {
    SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_millis() as i64)
}

fn is_same(one: i64, other: i64) -> bool {
    (one - other).abs() <= CLOCK_STEP_MS
}

impl ClockTracker {
    fn new(wall: i64, newest: i64) -> ClockTracker {
        let unset = wall < CLOCK_EARLIEST_MS;
        let base = if unset { newest.max(CLOCK_EARLIEST_MS) } else { wall };
        ClockTracker {
            base,
            doubt: None,
            ahead: (0, 0),
            last: 0,
            leapt: None,
            follows: false,
            apart: 0,
        }
    }

    /// Updates the tracking state and returns the current time.
    fn read(&mut self, wall: i64, steady: i64, newest: i64) -> i64 {
        self.judge(wall - steady, steady);
        let time = self.base + steady;
        let left = self.ahead.0 - (steady - self.ahead.1) / 2;
        let told = time + left.max(0);
        let before = [newest, self.last].into_iter().filter(|at| is_same(*at, time)).max();
        self.last = match before {
            Some(before) if before > told => {
                self.ahead = (before - time, steady);
                before
            }
            _ => told,
        };
        let is_far = newest > 0 && self.last - newest > CLOCK_LEAP_MS;
        match self.leapt {
            None if is_far => self.leapt = Some(steady),
            Some(since) if !is_far && steady - since >= CLOCK_REST_MS => self.leapt = None,
            _ => {}
        }
        self.last
    }

    /// Decides whether to accept the startup time `seen` that the system clock implies.
    fn judge(&mut self, seen: i64, steady: i64) {
        if is_same(seen, self.base) {
            (self.base, self.doubt) = (seen, None);
            return;
        }
        match self.doubt {
            Some((shown, since)) if is_same(shown, seen) => {
                if steady - since >= CLOCK_DOUBT_MS && seen + steady >= CLOCK_EARLIEST_MS {
                    (self.base, self.doubt, self.ahead) = (seen, None, (0, steady));
                }
            }
            _ => self.doubt = Some((seen, steady)),
        }
    }

    fn oddity(&self, now: i64, newest: i64) -> Option<ClockAnomaly> {
        match self.doubt {
            Some((seen, _)) if seen + (now - self.base) < CLOCK_EARLIEST_MS => {
                Some(ClockAnomaly::Unset)
            }
            Some((seen, _)) => Some(ClockAnomaly::Jumped(seen - self.base)),
            None if self.follows && self.apart > CLOCK_STEP_MS => {
                Some(ClockAnomaly::Ahead(self.apart))
            }
            None if self.follows && self.apart < -CLOCK_STEP_MS => {
                Some(ClockAnomaly::Behind(-self.apart))
            }
            None if !self.follows && newest - now > CLOCK_STEP_MS => {
                Some(ClockAnomaly::Behind(newest - now))
            }
            None => None,
        }
    }
}

impl ClockAnomaly {
    /// Whether two problems are similar enough to be logged only once.
    pub(super) fn is_like(self, other: ClockAnomaly) -> bool {
        match (self, other) {
            (ClockAnomaly::Jumped(one), ClockAnomaly::Jumped(other))
            | (ClockAnomaly::Behind(one), ClockAnomaly::Behind(other))
            | (ClockAnomaly::Ahead(one), ClockAnomaly::Ahead(other)) => {
                (one - other).abs() < 60_000
            }
            (one, other) => one == other,
        }
    }
}

impl std::fmt::Display for ClockAnomaly {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            ClockAnomaly::Unset => f.write_str(
                "this machine's clock is not set: set it; until then, time continues from the \
                 newest write",
            ),
            ClockAnomaly::Jumped(by) => write!(
                f,
                "this machine's clock was set {} by {}; the change is accepted after {} s",
                if *by < 0 { "back" } else { "forward" },
                length(*by),
                CLOCK_DOUBT_MS / 1_000
            ),
            ClockAnomaly::Behind(by) => write!(
                f,
                "this machine's clock is {} behind the newest write: one of the cluster's clocks \
                 is, or was, wrong",
                length(*by)
            ),
            ClockAnomaly::Ahead(by) => write!(
                f,
                "this machine's clock is {} ahead of the leader's: one of the two is wrong",
                length(*by)
            ),
        }
    }
}

/// Formats a duration in a convenient unit.
fn length(ms: i64) -> String {
    let seconds = (ms.abs() + 500) / 1_000;
    let (unit, name) = match seconds {
        0..120 => (1, "s"),
        120..7_200 => (60, "min"),
        7_200..172_800 => (3_600, "h"),
        _ => (86_400, "days"),
    };
    format!("{} {name}", (seconds + unit / 2) / unit)
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: i64 = CLOCK_EARLIEST_MS + 100 * DAY;
    const DAY: i64 = 24 * 60 * 60 * 1_000;

    #[test]
    fn a_clock_is_believed_at_the_start_wherever_the_log_is() {
        for newest in [0, START - 40 * DAY, START, START + 40 * DAY] {
            let mut hand = ClockTracker::new(START, newest);
            assert_eq!(hand.read(START, 0, newest), START);
            assert_eq!(hand.read(START + 3_000, 3_000, newest), START + 3_000);
            assert_eq!(hand.leapt.is_some(), newest == START - 40 * DAY);
            let behind = (newest > START).then_some(ClockAnomaly::Behind(40 * DAY));
            assert_eq!(hand.oddity(START, newest), behind);
        }
    }

    #[test]
    fn a_jump_is_believed_after_a_minute_and_time_goes_on_meanwhile() {
        for jump in [40 * DAY, -40 * DAY, 60_000] {
            let mut hand = ClockTracker::new(START, START);
            for steady in (0..CLOCK_DOUBT_MS).step_by(1_000) {
                let now = hand.read(START + jump + steady, steady, START);
                assert_eq!(now, START + steady);
                assert_eq!(hand.oddity(now, START), Some(ClockAnomaly::Jumped(jump)));
            }
            let steady = CLOCK_DOUBT_MS;
            let wall = START + jump + steady;
            assert_eq!(hand.read(wall, steady, START), wall);
            assert_eq!(hand.leapt.is_some(), jump > DAY);
            // A jump that is corrected in time has no effect.
            let mut hand = ClockTracker::new(START, START);
            hand.read(START + jump, 0, START);
            assert_eq!(hand.read(START + 30_000, 30_000, START), START + 30_000);
            assert_eq!(hand.oddity(START + 30_000, START), None);
        }
    }

    #[test]
    fn time_never_goes_back_by_a_little_and_never_stands_still() {
        let (mut hand, mut before) = (ClockTracker::new(START, START + 8_000), START + 7_999);
        for steady in (0..30_000).step_by(10) {
            let now = hand.read(START + steady, steady, START + 8_000);
            assert!(now > before, "{steady}");
            before = now;
        }
        assert_eq!(before, START + 29_990, "the clock has caught up");
        assert_eq!(hand.read(START + 25_000, 30_000, 0), before, "it was set back by 5 s");
        assert!(hand.read(START + 26_000, 31_000, 0) > before);
    }

    #[test]
    fn a_clock_that_is_not_set_is_never_believed() {
        let mut hand = ClockTracker::new(0, START);
        for steady in [0, 1_000, 2 * CLOCK_DOUBT_MS] {
            let now = hand.read(steady, steady, START);
            assert_eq!(now, START + steady);
            assert_eq!(hand.oddity(now, START), Some(ClockAnomaly::Unset));
        }
        let later = 3 * CLOCK_DOUBT_MS;
        for steady in [later, later + CLOCK_DOUBT_MS] {
            hand.read(START + DAY / 2 + steady, steady, START);
        }
        assert_eq!(hand.read(START + DAY, DAY / 2, START), START + DAY);
    }
}
