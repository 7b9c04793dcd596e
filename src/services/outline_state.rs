//! What the outline worker shares with request handlers, in this node's memory.
//!
//! **Invariant:** nothing here holds words of a transcript, or their vectors.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::interview::InterviewState;
use greenroom_domain::interviews::room::Room;
use greenroom_feedback::PointPlace;
use greenroom_outline::Exchange;
use tokio::sync::Notify;

/// Waiting interviews. One that does not fit is queued again when its outline is next read.
const WAITING_MAX: usize = 2_048;

/// The same for one lane: more than a page of a position's answers.
const LANE_WAITING_MAX: usize = 128;

/// Matchings in memory: those of running interviews, and those that could not be stored.
const MATCHINGS_MAX: usize = 256;

/// The queue and the recent results. Clones share them.
#[derive(Clone, Default)]
pub struct OutlineState {
    pub(crate) encoder_turns: crate::outline::encoder::EncoderTurns,
    shared: Arc<Mutex<Shared>>,
    /// Wakes the worker.
    pub(crate) requested: Arc<Notify>,
}

#[derive(Default)]
pub(crate) struct Shared {
    /// Oldest first. The lane is unknown until the interview has been loaded.
    waiting: VecDeque<(InterviewId, Option<Lane>)>,
    /// Oldest first.
    matchings: VecDeque<(InterviewId, Arc<Matching>)>,
    /// The percentage that has been read of each transcript in progress.
    pub(crate) progress: HashMap<InterviewId, usize>,
    /// Searches for key points by the hash of their input, oldest first.
    pub(crate) searches: VecDeque<(String, Search)>,
}

/// Interviews that share one turn at the encoder. An owner's running interview does not wait for
/// their imports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Lane {
    owner: PersonId,
    pub(crate) is_live: bool,
}

/// The encoder's result for one state of a transcript.
pub(crate) struct Matching {
    pub(crate) fingerprint: String,
    /// The event of each line that was matched.
    pub(crate) seqs: Vec<u64>,
    pub(crate) exchanges: Vec<Exchange>,
}

/// A search for the key points of one section.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Search {
    Running(PersonId),
    Done(Vec<Option<PointPlace>>),
    Failed,
}

impl OutlineState {
    /// Has the worker match an interview's transcript, if it needs that. It does not block.
    pub fn request(&self, interview: InterviewId) {
        self.enqueue(interview, None);
    }

    pub(crate) fn enqueue(&self, interview: InterviewId, lane: Option<Lane>) {
        let waiting = &mut self.lock().waiting;
        let in_lane = Vec::from_iter((0..waiting.len()).filter(|&at| waiting[at].1 == lane));
        if !in_lane.iter().any(|&at| waiting[at].0 == interview) {
            if in_lane.len() >= LANE_WAITING_MAX {
                waiting.remove(in_lane[0]);
            }
            if waiting.len() < WAITING_MAX {
                waiting.push_back((interview, lane));
            }
        }
        self.requested.notify_one();
    }

    /// Takes the newest request of the free lane that has waited longest, because a person is
    /// likely to be looking at that one. The lane's other requests go to the back.
    pub(crate) fn next(&self, busy: &[Lane]) -> Option<InterviewId> {
        let waiting = &mut self.lock().waiting;
        let mut lanes = waiting.iter().map(|(_, lane)| *lane);
        let lane = lanes.find(|lane| lane.is_none_or(|lane| !busy.contains(&lane)))?;
        waiting.make_contiguous().sort_by_key(|(_, other)| *other == lane);
        waiting.pop_back().map(|(interview, _)| interview)
    }

    pub(crate) fn has_waiting(&self) -> bool {
        !self.lock().waiting.is_empty()
    }

    pub(crate) fn matching(&self, interview: InterviewId) -> Option<Arc<Matching>> {
        self.lock().matchings.iter().find(|(id, _)| *id == interview).map(|(_, it)| it.clone())
    }

    /// Replaces or drops an interview's matching.
    pub(crate) fn set_matching(&self, interview: InterviewId, matching: Option<Matching>) {
        let matchings = &mut self.lock().matchings;
        matchings.retain(|(id, _)| *id != interview);
        matchings.extend(matching.map(|matching| (interview, Arc::new(matching))));
        if matchings.len() > MATCHINGS_MAX {
            matchings.pop_front();
        }
    }

    pub(crate) fn lock(&self) -> MutexGuard<'_, Shared> {
        self.shared.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Lane {
    pub(crate) fn of(room: &Room) -> Lane {
        Lane { owner: room.plan.owner, is_live: room.state == InterviewState::Live }
    }
}

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    #[test]
    fn one_owners_backlog_is_bounded_and_does_not_delay_another_owner() {
        let id = |n| InterviewId(Uuid::from_u128(n));
        let lane = |n| Lane { owner: PersonId(Uuid::from_u128(n)), is_live: false };
        let state = OutlineState::default();
        (1..=3_000).chain([2_999]).for_each(|n| state.enqueue(id(n), Some(lane(1))));
        state.enqueue(id(0), Some(lane(2)));
        assert_eq!([state.next(&[]), state.next(&[])], [Some(id(3_000)), Some(id(0))]);
        assert_eq!(state.next(&[lane(1)]), None);
        assert_eq!(std::iter::from_fn(|| state.next(&[])).count(), LANE_WAITING_MAX - 1);
    }
}
