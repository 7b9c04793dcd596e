//! In-memory idempotency state: in-flight keys, results that are not replicated, and per-person
//! counts of stored results.
//!
//! The state stores each command's outcome with its effect. This module holds only what can be lost
//! on restart, which also ends the node's requests and invalidates its tickets.
//!
//! **Invariant:** a result is never evicted early. When a quota is full, new keys are refused.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use greenroom_domain::limit::{self, pools};
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_runtime::pool::{Pool, PoolPermit, Requester};
use serde_json::Value;

/// The scope (owner) and the key.
pub type KeyName = (String, String);

/// How a route handles idempotency keys.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum IdempotencyMode {
    /// The first result is stored in the state.
    Stored,
    /// The node keeps the result in memory. The text describes how.
    Passing(&'static str),
    /// The key is validated but ignored. The text gives the reason.
    Never(&'static str),
}

/// This node's in-memory idempotency state.
pub struct IdempotencyKeys {
    running: Mutex<HashSet<KeyName>>,
    cache: Mutex<ResultCache>,
    pool: Pool,
    counts: Mutex<ResultCounts>,
}

/// Marks a key as in flight until dropped.
pub struct InFlightGuard {
    keys: Arc<IdempotencyKeys>,
    name: KeyName,
}

/// A result kept in memory.
#[derive(Clone, Debug, PartialEq)]
pub struct CachedResult {
    /// The fingerprint of the original request.
    pub fingerprint: String,
    /// The response body.
    pub body: Value,
}

#[derive(Default)]
struct ResultCache {
    /// Each result with its expiry and pool permit.
    results: HashMap<KeyName, (CachedResult, Instant, PoolPermit)>,
    /// An index by expiry, so that a sweep visits only expired results.
    ends: BTreeSet<(Instant, KeyName)>,
}

#[derive(Default)]
struct ResultCounts {
    of: HashMap<String, ResultCount>,
    all: Option<ResultCount>,
}

/// The last count of stored results, plus the keys seen since.
#[derive(Clone, Copy)]
struct ResultCount {
    kept: usize,
    counted_at: Instant,
}

/// Expired results removed per insertion. More than one, so that a backlog shrinks.
const SWEEP_MAX: usize = 16;

impl IdempotencyKeys {
    /// Marks a key as in flight, or refuses if it already is.
    pub fn enter(self: &Arc<IdempotencyKeys>, name: &KeyName) -> Result<InFlightGuard, Refusal> {
        if !lock(&self.running).insert(name.clone()) {
            return Err(in_flight());
        }
        Ok(InFlightGuard { keys: self.clone(), name: name.clone() })
    }

    /// The unexpired in-memory result for a key.
    pub fn find(&self, name: &KeyName, now: Instant) -> Option<CachedResult> {
        let cache = lock(&self.cache);
        let found = cache.results.get(name).filter(|(_, ends_at, _)| now < *ends_at);
        found.map(|(result, ..)| result.clone())
    }

    /// Reserves space for one more result of the current requester.
    pub fn reserve(&self, now: Instant) -> Result<PoolPermit, Refusal> {
        lock(&self.cache).sweep(now);
        let permit = self.pool.take(Requester::current(), 1);
        let detail = "you have too many recent idempotent results; try again in a few seconds";
        permit.map_err(|_| Refusal::new(RefusalCode::RateLimited, detail))
    }

    /// Keeps a result for `lasts`. The caller must hold the key's in-flight guard.
    pub fn keep(
        &self,
        name: KeyName,
        permit: PoolPermit,
        result: CachedResult,
        (now, ttl): (Instant, Duration),
    ) {
        let ends_at = now + ttl;
        let mut cache = lock(&self.cache);
        cache.sweep(now);
        let before = cache.results.insert(name.clone(), (result, ends_at, permit));
        if let Some((_, ends_at, _)) = before {
            cache.ends.remove(&(ends_at, name.clone()));
        }
        cache.ends.insert((ends_at, name));
    }

    /// Counts a new key against the scope's quota; `None` if the counts must be reloaded.
    pub fn count(&self, scope: &str, now: Instant) -> Option<Result<(), Refusal>> {
        let mut counts = lock(&self.counts);
        let all = current(counts.all, now)?;
        let own = current(counts.of.get(scope).copied(), now)?;
        let is_over_quota = all.kept >= limit::IDEMPOTENCY_RESULTS_MAX
            && own.kept >= limit::IDEMPOTENCY_RESULTS_OF_PERSON_SURE;
        if own.kept >= limit::IDEMPOTENCY_RESULTS_OF_PERSON_MAX || is_over_quota {
            return Some(Err(too_many(own.kept)));
        }
        counts.all = Some(all.plus_one());
        counts.of.insert(scope.to_owned(), own.plus_one());
        Some(Ok(()))
    }

    /// Whether the total count is still fresh.
    pub fn knows_all(&self, now: Instant) -> bool {
        current(lock(&self.counts).all, now).is_some()
    }

    /// Caches a scope's count of stored results and, if given, the total.
    pub fn counted(&self, scope: &str, own: usize, all: Option<usize>, now: Instant) {
        let count = |kept| ResultCount { kept, counted_at: now };
        let mut counts = lock(&self.counts);
        if counts.of.len() >= limit::IDEMPOTENCY_COUNTS_MAX {
            counts.of.clear();
        }
        counts.of.insert(scope.to_owned(), count(own));
        counts.all = all.map(count).or(counts.all);
    }
}

impl Default for IdempotencyKeys {
    fn default() -> IdempotencyKeys {
        IdempotencyKeys {
            running: Mutex::default(),
            cache: Mutex::default(),
            pool: Pool::new(pools::RESULTS),
            counts: Mutex::default(),
        }
    }
}

impl ResultCache {
    fn sweep(&mut self, now: Instant) {
        for _ in 0..SWEEP_MAX {
            match self.ends.first() {
                Some((ends_at, _)) if *ends_at <= now => {
                    if let Some((_, name)) = self.ends.pop_first() {
                        self.results.remove(&name);
                    }
                }
                _ => return,
            }
        }
    }
}

impl ResultCount {
    fn plus_one(self) -> ResultCount {
        ResultCount { kept: self.kept + 1, ..self }
    }
}

impl Drop for InFlightGuard {
    fn drop(&mut self) {
        lock(&self.keys.running).remove(&self.name);
    }
}

/// Returns the count unless it is stale.
fn current(count: Option<ResultCount>, now: Instant) -> Option<ResultCount> {
    let max_age = Duration::from_secs(limit::IDEMPOTENCY_COUNT_SECONDS);
    count.filter(|count| now.saturating_duration_since(count.counted_at) < max_age)
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    // No code under these locks panics in the middle of an update.
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn in_flight() -> Refusal {
    Refusal::new(
        RefusalCode::IdempotencyInFlight,
        "the first request with this Idempotency-Key is still running; wait and try again",
    )
}

fn too_many(kept: usize) -> Refusal {
    let detail = format!(
        "you have reached the limit of {kept} Idempotency-Key results in 24 hours; omit the key \
         on requests that you do not need to retry"
    );
    Refusal::new(RefusalCode::RateLimited, detail)
}

#[cfg(test)]
mod tests {
    use greenroom_domain::id::PersonId;
    use greenroom_runtime::pool::RequesterId;

    use super::*;

    const HALF_MINUTE: Duration = Duration::from_secs(30);

    fn name(key: &str) -> KeyName {
        ("person:1".to_owned(), key.to_owned())
    }

    #[test]
    fn key_in_flight_refuses_a_second_request() {
        let keys = Arc::new(IdempotencyKeys::default());
        let first = keys.enter(&name("a")).unwrap();
        assert_eq!(keys.enter(&name("a")).err().unwrap().code, RefusalCode::IdempotencyInFlight);
        keys.enter(&name("b")).unwrap();
        drop(first);
        keys.enter(&name("a")).unwrap();
        assert!(lock(&keys.running).is_empty(), "nothing is left behind");
    }

    #[test]
    fn cached_result_expires_and_is_removed() {
        let (keys, now) = (IdempotencyKeys::default(), Instant::now());
        let keep = |key: &str, now| {
            let kept = CachedResult { fingerprint: "f".to_owned(), body: key.into() };
            keys.keep(name(key), keys.reserve(now).unwrap(), kept, (now, HALF_MINUTE));
        };
        keep("a", now);
        assert_eq!(keys.find(&name("a"), now).unwrap().body, "a");
        assert_eq!(keys.find(&name("b"), now), None);
        let end = now + HALF_MINUTE;
        assert!(keys.find(&name("a"), end - Duration::from_millis(1)).is_some());
        assert_eq!(keys.find(&name("a"), end), None);
        for n in 0..20 {
            keep(&n.to_string(), end);
        }
        // Reusing a key replaces its result.
        keep("0", end);
        let cache = lock(&keys.cache);
        assert_eq!((cache.results.len(), cache.ends.len()), (20, 20));
    }

    #[tokio::test]
    async fn cached_results_are_limited_per_person_and_never_evicted() {
        let (keys, now) = (IdempotencyKeys::default(), Instant::now());
        let of = |n: u128| Requester::of(RequesterId::Person(PersonId(uuid::Uuid::from_u128(n))));
        let one = async |n: usize, now| -> Result<(), Refusal> {
            let permit = keys.reserve(now)?;
            let kept = CachedResult { fingerprint: String::new(), body: n.into() };
            keys.keep(name(&n.to_string()), permit, kept, (now, HALF_MINUTE));
            Ok(())
        };
        for n in 0..pools::RESULTS.person {
            of(1).during(one(n, now)).await.unwrap();
        }
        let refused = of(1).during(one(usize::MAX, now)).await.unwrap_err();
        assert_eq!(refused.code, RefusalCode::RateLimited);
        of(2).during(one(usize::MAX, now)).await.unwrap();
        assert!(keys.find(&name("0"), now).is_some());
        of(1).during(one(0, now + HALF_MINUTE)).await.unwrap();
    }

    #[test]
    fn result_quota_refuses_only_the_person_who_exceeds_it() {
        let (keys, now) = (IdempotencyKeys::default(), Instant::now());
        assert!(keys.count("a", now).is_none(), "nobody has counted yet");
        keys.counted("a", limit::IDEMPOTENCY_RESULTS_OF_PERSON_MAX - 1, Some(5), now);
        keys.counted("b", 0, None, now);
        assert_eq!(keys.count("a", now), Some(Ok(())));
        assert_eq!(keys.count("a", now).unwrap().unwrap_err().code, RefusalCode::RateLimited);
        assert_eq!(keys.count("b", now), Some(Ok(())));
        let later = now + Duration::from_secs(limit::IDEMPOTENCY_COUNT_SECONDS);
        assert!(keys.count("a", later).is_none(), "it is counted anew");
    }

    #[test]
    fn each_person_keeps_a_guaranteed_quota_at_the_global_limit() {
        let (keys, now) = (IdempotencyKeys::default(), Instant::now());
        let guaranteed = limit::IDEMPOTENCY_RESULTS_OF_PERSON_SURE;
        keys.counted("much", guaranteed, Some(limit::IDEMPOTENCY_RESULTS_MAX), now);
        keys.counted("little", guaranteed - 1, None, now);
        assert!(keys.count("much", now).unwrap().is_err());
        assert_eq!(keys.count("little", now), Some(Ok(())));
        assert!(keys.count("little", now).unwrap().is_err());
    }

    #[test]
    fn count_cache_is_bounded() {
        let (keys, now) = (IdempotencyKeys::default(), Instant::now());
        for n in 0..=limit::IDEMPOTENCY_COUNTS_MAX {
            keys.counted(&n.to_string(), 0, None, now);
        }
        assert_eq!(lock(&keys.counts).of.len(), 1);
    }
}
