//! One minute of the cluster's metrics history, as measured by the leader.
//!
//! **Invariant:** integers only, so that every node stores the same text.

use serde::{Deserialize, Serialize};

use crate::limit::admin::MINUTE_MS;
use crate::time::Time;

/// The metrics of one minute.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MinuteMetrics {
    /// The start of the minute.
    pub at: Time,
    /// The leader at its end.
    pub leader: u64,
    /// Requests that this node served.
    pub requests: u64,
    /// Those that ended in a server error.
    pub errors: u64,
    /// Median latency in microseconds. All percentiles are `None` without samples.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p50_us: Option<u64>,
    /// 95th percentile latency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p95_us: Option<u64>,
    /// 99th percentile latency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub p99_us: Option<u64>,
    /// 99th percentile of the journal's fsync time, in microseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fsync_p99_us: Option<u64>,
    /// Rooms in its memory at the end.
    pub rooms: u64,
    /// Its open sockets.
    pub sockets: u64,
    /// Its memory use.
    pub memory_bytes: u64,
    /// Its free disk space.
    pub disk_free_bytes: u64,
    /// The largest replication lag of any node, in log entries.
    pub lag: u64,
}

/// Rounds a time down to the start of its minute.
pub const fn beginning(at: Time) -> Time {
    Time(at.0 - at.0.rem_euclid(MINUTE_MS))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_is_rounded_down_to_the_minute() {
        assert_eq!(beginning(Time(59_999)), Time(0));
        assert_eq!(beginning(Time(60_000)), Time(60_000));
        assert_eq!(beginning(Time(-1)), Time(-60_000));
    }
}
