//! What the call process counts, and reports to the node with every response to a ping.

use greenroom_runtime::telemetry::metrics::CallMetrics;
use serde::{Deserialize, Serialize};

/// How a participant's packets arrive, in the order of [`CallMetrics::participants`].
#[derive(Clone, Copy)]
pub(super) enum Path {
    Udp,
    Tcp,
    /// TCP on the HTTPS port.
    Https,
}

/// The present state of all calls, and what has happened since the last report.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Statistics {
    pub(super) calls: u32,
    /// Connected participants, by [`Path`].
    pub(super) participants: [u32; 3],
    pub(super) reduced: u32,
    pub(super) joins: u64,
    pub(super) connect_failures: u64,
    pub(super) sent_bytes: u64,
    pub(super) dropped_packets: u64,
}

impl Statistics {
    /// Updates the node's metrics.
    pub(super) fn record(&self, metrics: &CallMetrics) {
        metrics.calls.set(self.calls.into());
        for (gauge, count) in metrics.participants.iter().zip(self.participants) {
            gauge.set(count.into());
        }
        metrics.reduced.set(self.reduced.into());
        metrics.joins.inc_by(self.joins);
        metrics.connect_failures.inc_by(self.connect_failures);
        metrics.sent_bytes.inc_by(self.sent_bytes);
        metrics.dropped_packets.inc_by(self.dropped_packets);
    }
}
