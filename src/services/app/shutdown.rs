//! A node's orderly shutdown and handover.

use std::time::Duration;

use greenroom_cluster::{LeaderLocation, Unavailable};
use greenroom_domain::limit;
use tokio::sync::watch;

use super::App;
use crate::notify::send_gate::SendGate;

/// The leader's location follows a handover within milliseconds.
const LOCATION_TIMEOUT: Duration = Duration::from_secs(1);

/// Whether the node is stopping, and the work that a stop waits for.
#[derive(Default)]
pub(super) struct Shutdown {
    stopping: watch::Sender<bool>,
    sends: SendGate,
}

impl App {
    /// The emails and webhook calls in flight.
    pub fn sends(&self) -> &SendGate {
        &self.shutdown.sends
    }

    /// Transfers leadership once the deliveries in flight are recorded. Returns the new leader, or
    /// `None` if there is no other voter.
    pub async fn hand_over(&self, to: Option<u64>) -> Result<Option<u64>, Unavailable> {
        let _pause = self.sends().pause().await;
        let leader = self.replica.hand_over(to).await?;

        // The senders that were held back must see that this node no longer leads.
        if leader.is_some() {
            let mut location = self.replica.watch_leader_location();
            let moved = location.wait_for(|location| *location != LeaderLocation::Here);
            let _ = tokio::time::timeout(LOCATION_TIMEOUT, moved).await;
        }
        Ok(leader)
    }

    /// Whether the node is shutting down.
    pub fn is_stopping(&self) -> bool {
        *self.shutdown.stopping.borrow()
    }

    /// Starts the shutdown, which `/readyz` reports from now on.
    pub fn begin_stop(&self) {
        self.shutdown.stopping.send_replace(true);
    }

    /// Waits until the shutdown starts.
    pub async fn stopping(&self) {
        // Cannot fail, because `self` holds the sender.
        let _ = self.shutdown.stopping.subscribe().wait_for(|stopping| *stopping).await;
    }

    /// Waits until all WebSockets are closed or the drain timeout expires.
    pub async fn sockets_closed(&self) {
        let all = u32::try_from(limit::SOCKETS_MAX).unwrap_or(u32::MAX);
        let timeout = Duration::from_secs(limit::DRAIN_SECONDS);
        if tokio::time::timeout(timeout, self.sockets.acquire_many(all)).await.is_err() {
            tracing::warn!("dropping WebSockets that did not close in time");
        }
    }
}
