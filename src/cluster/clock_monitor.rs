//! Monitors this machine's clock, and turns the cluster's time back after a clock was ahead.

use std::time::Duration;

use greenroom_domain::command::{ClockRewind, Command, CommandOutcome, Envelope};
use greenroom_domain::limit::CLOCK_LOOK_MS;
use greenroom_domain::schema_version::LOCKS;
use greenroom_domain::time::Time;
use greenroom_store::{Fault, query};

use super::clock::{ClockAnomaly, ClusterClock};
use super::error::Unavailable;
use super::leader_location::LeaderLocation;
use super::replica::Replica;

impl Replica {
    /// The current time, for commands and expiry checks.
    pub fn now(&self) -> Time {
        self.inner.clock.now()
    }

    /// The cluster's time and the raw system time. They differ for a minute after the clock is set,
    /// while users' devices have the right time.
    pub fn clocks(&self) -> [Time; 2] {
        [self.now(), ClusterClock::shown()]
    }

    /// The current problem with this machine's clock, if any.
    pub fn clock_oddity(&self) -> Option<ClockAnomaly> {
        self.inner.clock.oddity()
    }

    /// Whether age-based actions may run. They pause after a time jump, because the clock may be
    /// wrong and deletions are permanent.
    pub fn is_time_settled(&self) -> bool {
        self.inner.clock.is_settled()
    }

    /// Corrects the cluster's time when a single node starts, before it serves requests.
    pub async fn settle_clock_alone(&self) -> Result<(), Fault> {
        if self.members() == [self.node()] && self.inner.clock.ahead().is_some() {
            self.lead_alone().await?;
            let settled = self.settle_clock().await;
            settled.map_err(|e| Fault::new("cannot correct the cluster's time", e))?;
        }
        Ok(())
    }

    /// Turns the cluster's time back if it is ahead of the clock. Only the leader can.
    async fn settle_clock(&self) -> Result<(), Unavailable> {
        let Some(from) = self.inner.clock.ahead() else { return Ok(()) };
        let level = self.read(query::schema_version::current).await;
        if level.is_ok_and(|level| level < LOCKS) {
            return Ok(());
        }
        let to = self.now();
        let back = Command::TurnBack(ClockRewind { to });
        if self.propose(Envelope::own(to, back)).await? == CommandOutcome::Done {
            tracing::warn!(
                %from,
                %to,
                "a clock was ahead, so the cluster's time was turned back; anything started in \
                 between keeps its intended duration"
            );
        }
        Ok(())
    }

    /// Starts the clock monitor.
    pub(super) fn keep_time(&self) {
        self.beside(keep(self.clone()));
    }
}

/// Monitors the clock: logs each change once, and corrects the cluster's time on the leader.
async fn keep(replica: Replica) {
    let (mut seen, mut told, mut newest) = (None, None, None);
    let mut looks = tokio::time::interval(Duration::from_millis(CLOCK_LOOK_MS));
    looks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
    loop {
        looks.tick().await;
        let seat = replica.seat();
        if seat == LeaderLocation::Here
            && let Err(error) = replica.settle_clock().await
        {
            tracing::debug!(%error, "cannot correct the cluster's time yet");
        }
        let before = newest.filter(|_| replica.status().lag_entries == 0);
        newest = replica.inner.clock.compare(matches!(seat, LeaderLocation::There(_)), before);
        let like = |one: ClockAnomaly, other: Option<ClockAnomaly>| {
            other.is_some_and(|it| one.is_like(it))
        };
        // Log only anomalies seen twice. Those corrected at once are logged by the correction.
        let before = std::mem::replace(&mut seen, replica.clock_oddity());
        match (seen, told) {
            (Some(now), last) if like(now, before) && !like(now, last) => {
                tracing::warn!("{now}");
                told = Some(now);
            }
            (None, Some(_)) => {
                tracing::info!(now = %replica.now(), "this machine's clock is trusted again");
                told = None;
            }
            _ => {}
        }
    }
}
