//! The metrics of audio and video calls.

use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::registry::Registry;

use super::metric;

/// The values of the `transport` label: the media port's two protocols, and the HTTPS port.
const TRANSPORTS: [&str; 3] = ["udp", "tcp", "https"];

/// The metrics of calls. The default is not part of any registry.
#[derive(Clone, Default)]
#[non_exhaustive]
pub struct CallMetrics {
    /// 1 if the media port is open, else 0.
    pub available: Gauge,
    /// Calls with at least one participant.
    pub calls: Gauge,
    /// Connected participants, in the order of `udp`, `tcp` and `https`.
    pub participants: [Gauge; 3],
    /// Participants whose video is reduced or paused because of their connection.
    pub reduced: Gauge,
    /// Offers that were answered.
    pub joins: Counter,
    /// Joins that ended without having connected.
    pub connect_failures: Counter,
    /// Bytes sent to participants.
    pub sent_bytes: Counter,
    /// Packets that were dropped because a socket or queue was full.
    pub dropped_packets: Counter,
}

impl CallMetrics {
    pub(super) fn new(to: &mut Registry) -> CallMetrics {
        let participants: Family<[(&'static str, &'static str); 1], Gauge> =
            metric(to, "call_participants", "Connected participants of calls");
        CallMetrics {
            available: metric(to, "calls_available", "1 if the media port is open, else 0"),
            calls: metric(to, "calls", "Calls with at least one participant"),
            participants: TRANSPORTS
                .map(|transport| participants.get_or_create(&[("transport", transport)]).clone()),
            reduced: metric(to, "call_participants_reduced", "Participants with reduced video"),
            joins: metric(to, "call_joins", "Joins of calls, including reconnects"),
            connect_failures: metric(to, "call_connect_failures", "Joins that never connected"),
            sent_bytes: metric(to, "call_sent_bytes", "Bytes sent to participants of calls"),
            dropped_packets: metric(to, "call_dropped_packets", "Packets dropped by a full queue"),
        }
    }

    /// Connected participants on all transports.
    pub fn connected(&self) -> i64 {
        self.participants.iter().map(Gauge::get).sum()
    }
}
