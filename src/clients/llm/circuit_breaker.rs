//! Circuit breaker that pauses requests to a failing server.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use greenroom_domain::limit;

const OPEN_DURATION: Duration = Duration::from_secs(limit::CHAT_REST_SECONDS);

/// Tracks consecutive failures.
#[derive(Default)]
pub struct CircuitBreaker {
    state: Mutex<BreakerState>,
}

#[derive(Clone, Copy, Default)]
struct BreakerState {
    /// Failures since the last success.
    failures: u32,
    /// Requests are rejected until this time.
    open_until: Option<Instant>,
}

impl CircuitBreaker {
    /// Admits a request, or returns the remaining pause. After a pause, one trial request is
    /// admitted and the others are rejected until it succeeds.
    pub(super) fn admit(&self, now: Instant) -> Result<(), Duration> {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let Some(until) = state.open_until else { return Ok(()) };
        if now < until {
            return Err(until - now);
        }
        // Extend the pause now, because the trial request may be cancelled without a result.
        state.open_until = Some(now + OPEN_DURATION);
        Ok(())
    }

    /// Records a success and closes the breaker.
    pub(super) fn succeeded(&self) {
        *self.state.lock().unwrap_or_else(PoisonError::into_inner) = BreakerState::default();
    }

    /// Records a failure. Returns true if it opened the breaker.
    pub(super) fn failed(&self, now: Instant) -> bool {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        state.failures = state.failures.saturating_add(1);
        if state.failures < limit::CHAT_FAILURES_MAX {
            return false;
        }
        let opens = state.open_until.is_none();
        state.open_until = Some(now + OPEN_DURATION);
        opens
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn breaker_opens_after_repeated_failures_then_admits_one_trial() {
        let (breaker, start) = (CircuitBreaker::default(), Instant::now());
        let at = |seconds: u64| start + Duration::from_secs(seconds);
        for n in 1..limit::CHAT_FAILURES_MAX {
            assert_eq!(breaker.admit(start), Ok(()), "{n}");
            assert!(!breaker.failed(start), "{n}");
        }
        assert!(breaker.failed(start), "the last one begins the rest");
        assert!(!breaker.failed(start), "one that was under way does not begin another");
        assert_eq!(breaker.admit(at(1)), Err(OPEN_DURATION - Duration::from_secs(1)));
        let over = limit::CHAT_REST_SECONDS;
        assert_eq!(breaker.admit(at(over)), Ok(()));
        assert_eq!(
            breaker.admit(at(over)),
            Err(OPEN_DURATION),
            "the others wait for how that goes"
        );
        breaker.failed(at(over + 1));
        assert_eq!(breaker.admit(at(over + 2)), Err(OPEN_DURATION - Duration::from_secs(1)));
        assert_eq!(breaker.admit(at(2 * over + 1)), Ok(()));
        breaker.succeeded();
        assert_eq!(breaker.admit(at(2 * over + 1)), Ok(()));
        assert!(!breaker.failed(at(2 * over + 1)), "it counts from the beginning");
    }
}
