//! Samples failed sign-ins for the audit log, so that an attacker cannot flood it.
//!
//! Per account, network and hour, failures 1, 2, 4, 8 and so on are logged: a thousand guesses
//! leave ten entries. All unknown accounts count as one.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use greenroom_domain::id::PersonId;
use greenroom_domain::limit::http as limit;
use greenroom_runtime::pool::ClientNetwork;

const HOUR: Duration = Duration::from_secs(60 * 60);

/// This node's failed sign-ins in the current hour.
#[derive(Debug, Default)]
pub struct FailedSignIns(Mutex<FailureWindow>);

#[derive(Debug, Default)]
struct FailureWindow {
    since: Option<Instant>,
    counts: HashMap<(Option<PersonId>, ClientNetwork), u32>,
    rows: usize,
}

impl FailedSignIns {
    /// Counts a failure and returns whether to log it.
    pub fn count(&self, account: Option<PersonId>, from: ClientNetwork, now: Instant) -> bool {
        let mut window = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if window.since.is_none_or(|since| now.duration_since(since) >= HOUR) {
            *window = FailureWindow { since: Some(now), ..FailureWindow::default() };
        }
        // Every new key logs an entry, so this also bounds the map.
        if window.rows >= limit::FAILURE_ROWS_MAX {
            return false;
        }
        let count = window.counts.entry((account, from)).or_default();
        *count = count.saturating_add(1);
        let written = count.is_power_of_two();
        window.rows += usize::from(written);
        written
    }
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;

    fn network(n: u32) -> ClientNetwork {
        ClientNetwork::of(Ipv4Addr::from(n).into())
    }

    fn person(n: u128) -> Option<PersonId> {
        Some(PersonId(uuid::Uuid::from_u128(n)))
    }

    #[test]
    fn repeated_failures_are_sampled_per_account_and_network() {
        let (failures, now) = (FailedSignIns::default(), Instant::now());
        let written = (0..1_000).filter(|_| failures.count(person(1), network(1), now)).count();
        assert_eq!(written, 10);
        assert!(failures.count(person(2), network(1), now));
        assert!(failures.count(person(1), network(2), now));
        assert!(failures.count(None, network(1), now));
        let later = now + HOUR;
        assert!(failures.count(person(1), network(1), later), "another hour");
    }

    #[test]
    fn audit_rows_are_bounded_across_networks() {
        let (failures, now) = (FailedSignIns::default(), Instant::now());
        let tries = 0..3 * limit::FAILURE_ROWS_MAX as u32;
        let written = tries.filter(|n| failures.count(None, network(*n), now)).count();
        assert_eq!(written, limit::FAILURE_ROWS_MAX);
    }
}
