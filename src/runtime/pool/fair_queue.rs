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
    terms: PoolLimits,
    desk: Arc<Mutex<PoolState>>,
}

/// A permit for units of a pool, released on drop.
#[derive(Debug)]
pub struct PoolPermit {
    pool: Pool,
    asker: Requester,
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
    tell: oneshot::Sender<PoolPermit>,
    /// The value of `served` when it started waiting.
    since: u64,
}

impl Pool {
    /// An empty pool.
    pub fn new(terms: PoolLimits) -> Pool {
        Pool { terms, desk: Arc::default() }
    }

    /// Waits for one unit, for the current task's requester.
    pub async fn place(&self) -> Result<PoolPermit, PoolFull> {
        self.place_for(Requester::current()).await
    }

    /// Waits for one unit, for the given requester.
    pub async fn place_for(&self, asker: Requester) -> Result<PoolPermit, PoolFull> {
        let told = {
            let mut desk = self.open();
            let queue = desk.waiting.get(&asker);
            if queue.is_none() && desk.has_room(&self.terms, asker, 1) {
                return Ok(self.hand_over(&mut desk, asker, 1, 0));
            }
            self.queue_up(&mut desk, asker)?
        };
        // The sender is in this pool's queue, which we keep alive.
        told.await.map_err(|_| PoolFull)
    }

    /// Takes all the units at once, or fails without waiting.
    pub fn take(&self, asker: Requester, units: usize) -> Result<PoolPermit, PoolFull> {
        let mut desk = self.open();
        if !desk.has_room(&self.terms, asker, units) {
            return Err(PoolFull);
        }
        Ok(self.hand_over(&mut desk, asker, units, 0))
    }

    /// The units in use.
    pub fn taken(&self) -> usize {
        self.open().taken
    }

    fn queue_up(
        &self,
        desk: &mut PoolState,
        asker: Requester,
    ) -> Result<oneshot::Receiver<PoolPermit>, PoolFull> {
        let most = if asker.who == RequesterId::Node { usize::MAX } else { self.terms.waiting };
        if let Some(queue) = desk.waiting.get_mut(&asker)
            && queue.len() >= most
        {
            // Drop cancelled waiters.
            queue.retain(|request| !request.tell.is_closed());
            if queue.len() >= most {
                return Err(PoolFull);
            }
        }
        if most == 0 {
            return Err(PoolFull);
        }
        let (tell, told) = oneshot::channel();
        let request = Waiter { units: 1, tell, since: desk.served };
        match desk.waiting.entry(asker) {
            Entry::Occupied(mut queue) => queue.get_mut().push_back(request),
            Entry::Vacant(none) => {
                none.insert(VecDeque::from([request]));
                desk.turns.push_back(asker);
            }
        }
        Ok(told)
    }

    fn hand_over(
        &self,
        desk: &mut PoolState,
        asker: Requester,
        units: usize,
        turns: u64,
    ) -> PoolPermit {
        desk.hold(asker, units);
        PoolPermit { pool: self.clone(), asker, units, turns }
    }

    /// Serves all waiters that fit, round-robin.
    fn serve(&self) {
        loop {
            // Send without the lock: the permit of a cancelled waiter is released here.
            let served = {
                let mut desk = self.open();
                let Some((asker, request)) = desk.next(&self.terms) else { return };
                let turns = desk.served - request.since;
                desk.served += 1;
                (self.hand_over(&mut desk, asker, request.units, turns), request.tell)
            };
            let (place, tell) = served;
            if let Err(mut place) = tell.send(place) {
                place.give_back();
            }
        }
    }

    fn open(&self) -> MutexGuard<'_, PoolState> {
        // No code under the lock can panic in the middle of a change.
        self.desk.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl PoolState {
    fn hold(&mut self, asker: Requester, units: usize) {
        self.taken += units;
        *self.held.entry(asker).or_default() += units;
    }

    /// Whether the requester may take this many more units now.
    fn has_room(&self, terms: &PoolLimits, asker: Requester, units: usize) -> bool {
        let for_all = terms.units - if asker.vital { 0 } else { terms.reserve };
        let share = match asker.who {
            RequesterId::Person(_) | RequesterId::Room(_) => terms.person,
            RequesterId::Address(_) => terms.network,
            RequesterId::Operator | RequesterId::Node => for_all,
        };
        let held = self.held.get(&asker).copied().unwrap_or(0);
        held + units <= share && self.taken + units <= for_all
    }

    /// Dequeues the next waiter that fits.
    fn next(&mut self, terms: &PoolLimits) -> Option<(Requester, Waiter)> {
        let mut turn = 0;
        while self.taken < terms.units && turn < self.turns.len() {
            let asker = self.turns[turn];
            let queue = self.waiting.entry(asker).or_default();
            while queue.front().is_some_and(|request| request.tell.is_closed()) {
                queue.pop_front();
            }
            let Some(units) = queue.front().map(|request| request.units) else {
                self.waiting.remove(&asker);
                self.turns.remove(turn);
                continue;
            };
            if !self.has_room(terms, asker, units) {
                turn += 1;
                continue;
            }
            self.turns.remove(turn);
            let queue = self.waiting.get_mut(&asker)?;
            let request = queue.pop_front()?;
            match queue.is_empty() {
                true => drop(self.waiting.remove(&asker)),
                // A requester with more waiters goes to the back.
                false => self.turns.push_back(asker),
            }
            return Some((asker, request));
        }
        None
    }
}

impl PoolPermit {
    /// Takes more units, or fails without waiting.
    pub fn grow(&mut self, units: usize) -> Result<(), PoolFull> {
        let mut desk = self.pool.open();
        if !desk.has_room(&self.pool.terms, self.asker, units) {
            return Err(PoolFull);
        }
        desk.hold(self.asker, units);
        drop(desk);
        self.units += units;
        Ok(())
    }

    /// How many others were served while this one waited.
    pub fn turns(&self) -> u64 {
        self.turns
    }

    fn give_back(&mut self) {
        let units = std::mem::take(&mut self.units);
        let mut desk = self.pool.open();
        desk.taken -= units;
        if let Some(held) = desk.held.get_mut(&self.asker) {
            *held -= units;
            if *held == 0 {
                desk.held.remove(&self.asker);
            }
        }
    }
}

impl Drop for PoolPermit {
    fn drop(&mut self) {
        if self.units > 0 {
            self.give_back();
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

    const TERMS: PoolLimits =
        PoolLimits { units: 4, reserve: 1, person: 2, network: 1, waiting: 64 };

    fn person(n: u128) -> Requester {
        Requester { who: RequesterId::Person(PersonId(uuid::Uuid::from_u128(n))), vital: false }
    }

    fn vital(n: u128) -> Requester {
        Requester { vital: true, ..person(n) }
    }

    /// Whether a request would be served at once.
    fn is_free(pool: &Pool, asker: Requester) -> bool {
        pool.take(asker, 1).is_ok()
    }

    #[test]
    fn nobody_has_more_than_a_share_and_a_part_is_for_vital_acts() {
        let pool = Pool::new(TERMS);
        let of = |asker| pool.take(asker, 1).unwrap();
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
    fn a_place_grows_within_the_share_and_gives_all_of_it_back() {
        let pool = Pool::new(TERMS);
        let mut place = pool.take(person(1), 1).unwrap();
        assert_eq!((place.grow(1), place.grow(1)), (Ok(()), Err(PoolFull)));
        assert_eq!(pool.taken(), 2);
        drop(place);
        assert_eq!(pool.taken(), 0);
        assert!(pool.open().held.is_empty(), "nobody is remembered");
    }

    #[tokio::test]
    async fn one_who_sends_many_requests_delays_the_next_person_by_a_turn_or_two() {
        let pool =
            Pool::new(PoolLimits { units: 1, reserve: 0, person: 1, network: 1, waiting: 64 });
        let first = pool.place_for(person(1)).await.unwrap();
        let ask = |asker| {
            let pool = pool.clone();
            tokio::spawn(async move { pool.place_for(asker).await.map(|place| place.turns()) })
        };
        let flood: Vec<_> = (0..64).map(|_| ask(person(1))).collect();
        while pool.open().waiting.get(&person(1)).map_or(0, VecDeque::len) < 64 {
            tokio::task::yield_now().await;
        }
        assert_eq!(pool.place_for(person(1)).await.err(), Some(PoolFull), "its queue has an end");
        let others: Vec<_> = (2..5).map(|n| ask(person(n))).collect();
        while pool.open().turns.len() < 4 {
            tokio::task::yield_now().await;
        }
        drop(first);
        for other in others {
            let turns = other.await.unwrap().unwrap();
            assert!(turns <= 3, "{turns} were served before");
        }
        for one in flood {
            one.await.unwrap().unwrap();
        }
        let desk = pool.open();
        assert!(desk.waiting.is_empty() && desk.turns.is_empty() && desk.held.is_empty());
    }

    #[test]
    fn whoever_hangs_up_is_forgotten_and_holds_nobody_up() {
        let pool =
            Pool::new(PoolLimits { units: 1, reserve: 0, person: 1, network: 1, waiting: 1 });
        let first = pool.take(person(1), 1).unwrap();
        let mut context = Context::from_waker(Waker::noop());
        for n in 0..100 {
            let mut given_up = pin!(pool.place_for(person(n % 3 + 1)));
            assert!(given_up.as_mut().poll(&mut context).is_pending(), "{n}");
        }
        let mut waits = pin!(pool.place_for(person(9)));
        assert!(waits.as_mut().poll(&mut context).is_pending());
        drop(first);
        let served = waits.as_mut().poll(&mut context);
        let Poll::Ready(Ok(place)) = served else { panic!("not served: {served:?}") };
        assert_eq!(place.turns(), 0);
        drop(place);
        assert!(pool.open().waiting.is_empty());
    }
}
