//! Cache of what was parsed from texts.
//!
//! Each new answer is compared with the same 40 earlier ones, and each page and answer for a job
//! needs the same ad and CV. Parsing them again would cost more than the rest of the request.
//!
//! **Invariant:** caching never changes a result.

use std::any::{Any, TypeId};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use greenroom_domain::limit;
use sha2::{Digest, Sha256};

use crate::work_budget::StopSignal;

/// Results by their type and the hash of their texts.
#[derive(Clone, Debug, Default)]
pub(crate) struct TextCache {
    generations: Arc<Mutex<Generations>>,
}

type Key = (TypeId, [u8; 32]);
type Parsed = Arc<dyn Any + Send + Sync>;

/// Two generations. When the young one is full, it replaces the old one, so entries in use survive.
#[derive(Debug, Default)]
struct Generations {
    young: HashMap<Key, Parsed>,
    /// Total length of the young generation's texts.
    bytes: usize,
    old: HashMap<Key, Parsed>,
}

impl TextCache {
    /// The cached result for these texts, or else that of `parse`, which must depend on nothing
    /// else. A result that was cancelled may be incomplete, and is not kept.
    pub(crate) fn read<T: Any + Send + Sync>(
        &self,
        texts: &[&str],
        stop: &StopSignal,
        parse: impl FnOnce() -> T,
    ) -> Arc<T> {
        let key = (TypeId::of::<T>(), hash_of(texts));
        let bytes = texts.iter().map(|text| text.len()).sum();
        let known = self.generations().find(key, bytes);
        if let Some(known) = known.and_then(|known| known.downcast::<T>().ok()) {
            return known;
        }

        // Parse outside the lock. Two threads may do the same work, with the same result.
        let parsed = Arc::new(parse());
        if !stop.is_cancelled() {
            self.generations().keep(key, Arc::<T>::clone(&parsed), bytes);
        }
        parsed
    }

    /// Drops the results that were not used since the last call.
    pub(crate) fn drop_unused(&self) {
        self.generations().advance();
    }

    fn generations(&self) -> MutexGuard<'_, Generations> {
        self.generations.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn hash_of(texts: &[&str]) -> [u8; 32] {
    let mut hash = Sha256::new();
    for text in texts {
        hash.update(text.len().to_le_bytes());
        hash.update(text.as_bytes());
    }
    hash.finalize().into()
}

impl Generations {
    fn find(&mut self, key: Key, bytes: usize) -> Option<Parsed> {
        if let Some(known) = self.young.get(&key) {
            return Some(known.clone());
        }
        let known = self.old.remove(&key)?;
        self.keep(key, known.clone(), bytes);
        Some(known)
    }

    fn keep(&mut self, key: Key, parsed: Parsed, bytes: usize) {
        if self.young.len() >= limit::KEPT_TEXTS_MAX || self.bytes >= limit::KEPT_BYTES_MAX {
            self.advance();
        }
        self.bytes += bytes;
        self.young.insert(key, parsed);
    }

    fn advance(&mut self) {
        self.old = std::mem::take(&mut self.young);
        self.bytes = 0;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `value` if the texts had to be parsed, or else the earlier one.
    fn read(cache: &TextCache, texts: &[&str], value: usize) -> usize {
        *cache.read(texts, &StopSignal::default(), || value)
    }

    #[test]
    fn cache_keeps_two_generations_and_retains_used_entries() {
        let cache = TextCache::default();
        for n in 0..limit::KEPT_TEXTS_MAX * 5 {
            assert_eq!(read(&cache, &["I led a team of five."], n), 0);
            assert_eq!(read(&cache, &[format!("I wrote letter {n}.").as_str()], n), n);
        }
        let generations = cache.generations();
        assert!(generations.young.len() + generations.old.len() <= 2 * limit::KEPT_TEXTS_MAX);
    }

    #[test]
    fn another_type_or_division_of_the_same_text_is_cached_separately() {
        let cache = TextCache::default();
        assert_eq!(read(&cache, &["Driver", ""], 1), 1);
        assert_eq!(read(&cache, &["", "Driver"], 2), 2);
        assert!(*cache.read(&["Driver", ""], &StopSignal::default(), || true));
        assert_eq!(read(&cache, &["Driver", ""], 3), 1);
    }

    #[test]
    fn a_cancelled_result_is_not_kept() {
        let cache = TextCache::default();
        let stop = StopSignal::default();
        let cut_short = || {
            stop.cancel();
            1_usize
        };
        assert_eq!(*cache.read(&["Driver"], &stop, cut_short), 1);
        assert_eq!(read(&cache, &["Driver"], 2), 2);
    }

    #[test]
    fn a_text_that_is_no_longer_read_leaves_memory() {
        let cache = TextCache::default();
        let erased = Arc::downgrade(&cache.read(&["Erased"], &StopSignal::default(), || 1_usize));
        for round in 0..2 {
            assert_eq!(read(&cache, &["In use"], round), 0);
            cache.drop_unused();
        }
        assert!(erased.upgrade().is_none());
        assert_eq!(read(&cache, &["In use"], 2), 0);
    }
}
