//! Lets a planned stop or handover wait for the emails and webhook calls in flight. Otherwise their
//! results would be lost, and the next leader would send them again.

use std::time::Duration;

use greenroom_domain::limit;
use tokio::sync::watch;

/// Less than the ten seconds after which Docker kills a container.
const TIMEOUT: Duration = Duration::from_secs(limit::DRAIN_SECONDS);

/// Counts the sends in flight, and holds back new ones during a pause.
#[derive(Default)]
pub struct SendGate {
    counts: watch::Sender<Counts>,
}

#[derive(Default)]
struct Counts {
    in_flight: usize,
    pauses: usize,
}

/// One send. Drop it once the result is recorded.
pub(crate) struct SendPermit<'a>(&'a SendGate);

/// No send starts until this is dropped.
pub struct SendPause<'a>(&'a SendGate);

impl SendGate {
    /// Waits for the end of any pause. Take the mail turn before this, and check the leadership
    /// after it.
    pub(crate) async fn permit(&self) -> SendPermit<'_> {
        let enter = |counts: &mut Counts| {
            let is_open = counts.pauses == 0;
            counts.in_flight += usize::from(is_open);
            is_open
        };
        while !self.counts.send_if_modified(enter) {
            self.wait_for(|counts| counts.pauses == 0).await;
        }
        SendPermit(self)
    }

    /// Holds back new sends, and waits a limited time for those in flight.
    pub async fn pause(&self) -> SendPause<'_> {
        self.counts.send_modify(|counts| counts.pauses += 1);
        let pause = SendPause(self);

        let in_flight = self.counts.borrow().in_flight;
        if in_flight > 0 {
            tracing::info!(in_flight, "waiting for deliveries in flight");
            let recorded = self.wait_for(|counts| counts.in_flight == 0);
            if tokio::time::timeout(TIMEOUT, recorded).await.is_err() {
                tracing::warn!("a delivery did not finish in time, and may be sent again");
            }
        }
        pause
    }

    async fn wait_for(&self, condition: impl FnMut(&Counts) -> bool) {
        // Cannot fail, because `self` holds the sender.
        let _ = self.counts.subscribe().wait_for(condition).await;
    }
}

impl Drop for SendPermit<'_> {
    fn drop(&mut self) {
        self.0.counts.send_modify(|counts| counts.in_flight -= 1);
    }
}

impl Drop for SendPause<'_> {
    fn drop(&mut self) {
        self.0.counts.send_modify(|counts| counts.pauses -= 1);
    }
}
