//! Tracks where the leader is: on this node, on another, or unknown.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use openraft::async_runtime::watch::WatchReceiver;
use openraft::{Instant as _, Raft, RaftMetrics};
use tokio::sync::watch;

use super::raft_types::RaftTypes;
use super::state_machine::MachineAdapter;

/// Where the leader is, and therefore where requests are handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaderLocation {
    /// This node is the leader.
    Here,
    /// Another node is the leader.
    There(u64),
    /// No leader is known.
    Nowhere,
}

/// When this node last heard from a leader. Clones share it.
#[derive(Clone)]
pub(super) struct LeaderContact(Arc<Mutex<ContactTimes>>);

struct ContactTimes {
    last_heard: Option<Instant>,
    /// When a leader was last known; initially the startup time.
    last_had_leader: Instant,
}

/// After this long without contact between the leader and a majority, assume there is no leader.
/// Several elections have failed by then.
const CONTACT_TIMEOUT: Duration = Duration::from_secs(2);

/// The interval for checking that timeout.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

impl LeaderContact {
    pub(super) fn new() -> LeaderContact {
        LeaderContact(Arc::new(Mutex::new(ContactTimes {
            last_heard: None,
            last_had_leader: Instant::now(),
        })))
    }

    /// Records a message from the leader.
    pub(super) fn now(&self) {
        self.lock().last_heard = Some(Instant::now());
    }

    /// Whether a leader was known within this time.
    pub(super) fn had_leader_within(&self, time: Duration) -> bool {
        self.lock().last_had_leader.elapsed() < time
    }

    fn is_recent(&self) -> bool {
        self.lock().last_heard.is_some_and(|at| at.elapsed() < CONTACT_TIMEOUT)
    }

    fn lock(&self) -> MutexGuard<'_, ContactTimes> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Watches the Raft metrics and publishes changes of the leader's location.
pub(super) fn watch(
    raft: &Raft<RaftTypes, MachineAdapter>,
    leader_contact: LeaderContact,
) -> watch::Receiver<LeaderLocation> {
    let (mut metrics, mut roles) = (raft.metrics(), raft.server_metrics());
    let node = *raft.node_id();
    let (sender, receiver) = watch::channel(LeaderLocation::Nowhere);
    tokio::spawn(async move {
        let mut since = Instant::now();
        let mut leader = None;
        loop {
            let now = metrics.borrow_watched().clone();
            if now.current_leader != leader {
                // Give a new leader time to make contact.
                (leader, since) = (now.current_leader, Instant::now());
            }
            let fresh = since.elapsed() < CONTACT_TIMEOUT;
            let location = match leader {
                Some(leader) if leader == node => {
                    if fresh || is_alone(&now) || has_majority(&now) {
                        LeaderLocation::Here
                    } else {
                        LeaderLocation::Nowhere
                    }
                }
                Some(leader) if fresh || leader_contact.is_recent() => {
                    LeaderLocation::There(leader)
                }
                _ => LeaderLocation::Nowhere,
            };
            if location != LeaderLocation::Nowhere {
                leader_contact.lock().last_had_leader = Instant::now();
            }
            sender.send_if_modified(|before| std::mem::replace(before, location) != location);

            // The full metrics change with every write, so they are awaited only while in doubt.
            let is_settled = location != LeaderLocation::Nowhere
                && roles.borrow_watched().current_leader == leader;
            tokio::select! {
                changed = roles.changed(), if is_settled => if changed.is_err() { return },
                changed = metrics.changed(), if !is_settled => if changed.is_err() { return },
                () = tokio::time::sleep(POLL_INTERVAL) => {}
            }
        }
    });
    receiver
}

/// The leader, if a majority has just acknowledged this node as it, or it has just heard from one.
pub(super) fn confirmed(metrics: &RaftMetrics<RaftTypes>, contact: &LeaderContact) -> Option<u64> {
    metrics.current_leader.filter(|leader| {
        if *leader == metrics.id {
            is_alone(metrics) || has_majority(metrics)
        } else {
            contact.is_recent()
        }
    })
}

fn is_alone(metrics: &RaftMetrics<RaftTypes>) -> bool {
    metrics.membership_config.voter_ids().all(|voter| voter == metrics.id)
}

/// Whether a majority has recently acknowledged this leader.
fn has_majority(metrics: &RaftMetrics<RaftTypes>) -> bool {
    metrics.last_quorum_acked.is_some_and(|at| at.elapsed() < CONTACT_TIMEOUT)
}
