//! A pool with per-requester shares, round-robin queues and a reserve.
//!
//! **Invariant:** no waiter can be served right now, so serving a new request at once is fair.

use std::collections::hash_map::Entry;
use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use greenroom_domain::limit::PoolLimits;
use tokio::sync::oneshot;

use super::requester::{Requester, RequesterId};

/// A pool of a scarce resource. Clones share it.
#[derive(Clone, Debug)]
pub struct Pool {
    limits: PoolLimits,
    state: Arc<Mutex<PoolState>>,
}

/// A permit for units of a pool, released on drop.
#[derive(Debug)]
pub struct PoolPermit {
    pool: Pool,
    requester: Requester,
    units: usize,
    /// How many others were served while this one waited.
    turns: u64,
}

/// The requester has used its share, and its queue is full.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("too many concurrent requests")]
pub struct PoolFull;

#[derive(Debug, Default)]
struct PoolState {
    taken: usize,
    /// The units that each requester holds; only non-zero entries.
    held: HashMap<Requester, usize>,
    /// Each requester's waiters, in arrival order; only non-empty queues.
    waiting: HashMap<Requester, VecDeque<Waiter>>,
    /// The waiting requesters, in round-robin order.
    turns: VecDeque<Requester>,
    /// The number of waiters served so far.
    served: u64,
}

#[derive(Debug)]
struct Waiter {
    units: usize,
    sender: oneshot::Sender<PoolPermit>,
    /// The value of `served` when it started waiting.
    since: u64,
}

impl Pool {
    /// An empty pool.
    pub fn new(limits: PoolLimits) -> Pool {
        Pool { limits, state: Arc::default() }
    }

    /// Waits for one unit, for the current task's requester.
    pub async fn acquire(&self) -> Result<PoolPermit, PoolFull> {
        self.acquire_for(Requester::current()).await
    }

    /// Waits for one unit, for the given requester.
    pub async fn acquire_for(&self, requester: Requester) -> Result<PoolPermit, PoolFull> {
        let receiver = {
            let mut state = self.lock();
            let queue = state.waiting.get(&requester);
            if queue.is_none() && state.has_room(&self.limits, requester, 1) {
                return Ok(self.grant(&mut state, requester, 1, 0));
            }
            self.enqueue(&mut state, requester)?
        };
        // The sender is in this pool's queue, which we keep alive.
        receiver.await.map_err(|_| PoolFull)
    }

    /// Takes all the units at once, or fails without waiting.
    pub fn take(&self, requester: Requester, units: usize) -> Result<PoolPermit, PoolFull> {
        let mut state = self.lock();
        if !state.has_room(&self.limits, requester, units) {
            return Err(PoolFull);
        }
        Ok(self.grant(&mut state, requester, units, 0))
    }

    /// The units in use.
    pub fn taken(&self) -> usize {
        self.lock().taken
    }

    fn enqueue(
        &self,
        state: &mut PoolState,
        requester: Requester,
    ) -> Result<oneshot::Receiver<PoolPermit>, PoolFull> {
        let max_waiting =
            if requester.who == RequesterId::Node { usize::MAX } else { self.limits.waiting };
        if let Some(queue) = state.waiting.get_mut(&requester)
            && queue.len() >= max_waiting
        {
            // Drop cancelled waiters.
            queue.retain(|request| !request.sender.is_closed());
            if queue.len() >= max_waiting {
                return Err(PoolFull);
            }
        }
        if max_waiting == 0 {
            return Err(PoolFull);
        }
        let (sender, receiver) = oneshot::channel();
        let request = Waiter { units: 1, sender, since: state.served };
        match state.waiting.entry(requester) {
            Entry::Occupied(mut queue) => queue.get_mut().push_back(request),
            Entry::Vacant(none) => {
                none.insert(VecDeque::from([request]));
                state.turns.push_back(requester);
            }
        }
        Ok(receiver)
    }

    fn grant(
        &self,
        state: &mut PoolState,
        requester: Requester,
        units: usize,
        turns: u64,
    ) -> PoolPermit {
        state.hold(requester, units);
        PoolPermit { pool: self.clone(), requester, units, turns }
    }

    /// Serves all waiters that fit, round-robin.
    fn serve(&self) {
        loop {
            // Send without the lock: the permit of a cancelled waiter is released here.
            let served = {
                let mut state = self.lock();
                let Some((requester, request)) = state.next(&self.limits) else { return };
                let turns = state.served - request.since;
                state.served += 1;
                (self.grant(&mut state, requester, request.units, turns), request.sender)
            };
            let (permit, sender) = served;
            if let Err(mut permit) = sender.send(permit) {
                permit.release();
            }
        }
    }

    fn lock(&self) -> MutexGuard<'_, PoolState> {
        // No code under the lock can panic in the middle of a change.
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl PoolState {
    fn hold(&mut self, requester: Requester, units: usize) {
        self.taken += units;
        *self.held.entry(requester).or_default() += units;
    }

    /// Whether the requester may take this many more units now.
    fn has_room(&self, limits: &PoolLimits, requester: Requester, units: usize) -> bool {
        let available = limits.units - if requester.vital { 0 } else { limits.reserve };
        let share = match requester.who {
            RequesterId::Person(_) | RequesterId::Room(_) => limits.person,
            RequesterId::Address(_) => limits.network,
            RequesterId::Operator | RequesterId::Node => available,
        };
        let held = self.held.get(&requester).copied().unwrap_or(0);
        held + units <= share && self.taken + units <= available
    }

    /// Dequeues the next waiter that fits.
    fn next(&mut self, limits: &PoolLimits) -> Option<(Requester, Waiter)> {
        let mut turn = 0;
        while self.taken < limits.units && turn < self.turns.len() {
            let requester = self.turns[turn];
            let queue = self.waiting.entry(requester).or_default();
            while queue.front().is_some_and(|request| request.sender.is_closed()) {
                queue.pop_front();
            }
            let Some(units) = queue.front().map(|request| request.units) else {
                self.waiting.remove(&requester);
                self.turns.remove(turn);
                continue;
            };
            if !self.has_room(limits, requester, units) {
                turn += 1;
                continue;
            }
            self.turns.remove(turn);
            let queue = self.waiting.get_mut(&requester)?;
            let request = queue.pop_front()?;
            if queue.is_empty() {
                self.waiting.remove(&requester);
            } else {
                // A requester with more waiters goes to the back.
                self.turns.push_back(requester);
            }
            return Some((requester, request));
        }
        None
    }
}

impl PoolPermit {
    /// Takes more units, or fails without waiting.
    pub fn grow(&mut self, units: usize) -> Result<(), PoolFull> {
        let mut state = self.pool.lock();
        if !state.has_room(&self.pool.limits, self.requester, units) {
            return Err(PoolFull);
        }
        state.hold(self.requester, units);
        drop(state);
        self.units += units;
        Ok(())
    }

    /// How many others were served while this one waited.
    pub fn turns(&self) -> u64 {
        self.turns
    }

    fn release(&mut self) {
        let units = std::mem::take(&mut self.units);
        let mut state = self.pool.lock();
        state.taken -= units;
        if let Some(held) = state.held.get_mut(&self.requester) {
            *held -= units;
            if *held == 0 {
                state.held.remove(&self.requester);
            }
        }
    }
}

impl Drop for PoolPermit {
    fn drop(&mut self) {
        if self.units > 0 {
            self.release();
            self.pool.serve();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;
    use std::task::{Context, Poll, Waker};

    use greenroom_domain::id::PersonId;

    use super::*;

    const LIMITS: PoolLimits =
        PoolLimits { units: 4, reserve: 1, person: 2, network: 1, waiting: 64 };

    fn person(n: u128) -> Requester {
        Requester { who: RequesterId::Person(PersonId(uuid::Uuid::from_u128(n))), vital: false }
    }

    fn vital(n: u128) -> Requester {
        Requester { vital: true, ..person(n) }
    }

    /// Whether a request would be served at once.
    fn is_free(pool: &Pool, requester: Requester) -> bool {
        pool.take(requester, 1).is_ok()
    }

    #[test]
    fn requester_is_limited_to_its_share_and_the_reserve_is_for_vital_work() {
        let pool = Pool::new(LIMITS);
        let of = |requester| pool.take(requester, 1).unwrap();
        let ada = [of(person(1)), of(person(1))];
        assert!(!is_free(&pool, person(1)) && is_free(&pool, person(2)));
        let _sam = of(person(2));
        assert!(!is_free(&pool, person(3)), "the last one is kept");
        let out = of(vital(3));
        assert!(!is_free(&pool, vital(4)));
        drop((out, ada));
        assert!(is_free(&pool, person(1)));
        assert_eq!(pool.taken(), 1);
    }

    #[test]
    fn permit_grows_within_the_share_and_releases_all_units_on_drop() {
        let pool = Pool::new(LIMITS);
        let mut permit = pool.take(person(1), 1).unwrap();
        assert_eq!((permit.grow(1), permit.grow(1)), (Ok(()), Err(PoolFull)));
        assert_eq!(pool.taken(), 2);
        drop(permit);
        assert_eq!(pool.taken(), 0);
        assert!(pool.lock().held.is_empty(), "nobody is remembered");
    }

    #[tokio::test]
    async fn flooding_requester_delays_others_by_at_most_one_round() {
        let pool =
            Pool::new(PoolLimits { units: 1, reserve: 0, person: 1, network: 1, waiting: 64 });
        let first = pool.acquire_for(person(1)).await.unwrap();
        let ask = |requester| {
            let pool = pool.clone();
            tokio::spawn(
                async move { pool.acquire_for(requester).await.map(|permit| permit.turns()) },
            )
        };
        let flood: Vec<_> = (0..64).map(|_| ask(person(1))).collect();
        while pool.lock().waiting.get(&person(1)).map_or(0, VecDeque::len) < 64 {
            tokio::task::yield_now().await;
        }
        assert_eq!(pool.acquire_for(person(1)).await.err(), Some(PoolFull), "its queue has an end");
        let others: Vec<_> = (2..5).map(|n| ask(person(n))).collect();
        while pool.lock().turns.len() < 4 {
            tokio::task::yield_now().await;
        }
        drop(first);
        for other in others {
            let turns = other.await.unwrap().unwrap();
            assert!(turns <= 3, "{turns} were served before");
        }
        for task in flood {
            task.await.unwrap().unwrap();
        }
        let state = pool.lock();
        assert!(state.waiting.is_empty() && state.turns.is_empty() && state.held.is_empty());
    }

    #[test]
    fn cancelled_waiter_is_removed_and_blocks_no_other() {
        let pool =
            Pool::new(PoolLimits { units: 1, reserve: 0, person: 1, network: 1, waiting: 1 });
        let first = pool.take(person(1), 1).unwrap();
        let mut context = Context::from_waker(Waker::noop());
        for n in 0..100 {
            let mut cancelled = pin!(pool.acquire_for(person(n % 3 + 1)));
            assert!(cancelled.as_mut().poll(&mut context).is_pending(), "{n}");
        }
        let mut waits = pin!(pool.acquire_for(person(9)));
        assert!(waits.as_mut().poll(&mut context).is_pending());
        drop(first);
        let served = waits.as_mut().poll(&mut context);
        let Poll::Ready(Ok(permit)) = served else { panic!("not served: {served:?}") };
        assert_eq!(permit.turns(), 0);
        drop(permit);
        assert!(pool.lock().waiting.is_empty());
    }
}
