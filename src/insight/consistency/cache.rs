//! Cache of the statements extracted from texts.
//!
//! Each new answer is compared with the same 40 earlier ones. Parsing them again would cost more
//! than the rest of the analysis.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use greenroom_domain::limit;
use sha2::{Digest, Sha256};

use super::Statements;
use crate::text::lexicon::Lexicon;

/// Statements keyed by the text's hash.
#[derive(Clone, Debug, Default)]
pub(crate) struct StatementCache {
    generations: Arc<Mutex<CacheGenerations>>,
}

type TextHash = [u8; 32];

/// Two generations. When the young one is full, it replaces the old one, so entries in use survive.
#[derive(Debug, Default)]
struct CacheGenerations {
    young: HashMap<TextHash, Arc<Statements>>,
    /// Total length of the young generation's texts.
    bytes: usize,
    old: HashMap<TextHash, Arc<Statements>>,
}

impl StatementCache {
    /// A text's statements, from the cache or freshly extracted.
    pub(super) fn read(&self, lexicon: &Lexicon, text: &str, cv: bool) -> Arc<Statements> {
        let mut hash = Sha256::new();
        hash.update([u8::from(cv)]);
        hash.update(text.as_bytes());
        let name: TextHash = hash.finalize().into();
        if let Some(known) = self.find(&name, text.len()) {
            lexicon.effort().take(known.steps);
            return known;
        }
        // Parse outside the lock. Two threads may do the same work, with the same result.
        let read = Arc::new(Statements::read(lexicon, text, cv));
        let mut generations = self.generations.lock().unwrap_or_else(PoisonError::into_inner);
        generations.keep(name, read.clone(), text.len());
        read
    }

    fn find(&self, name: &TextHash, bytes: usize) -> Option<Arc<Statements>> {
        let mut generations = self.generations.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = generations.young.get(name) {
            return Some(known.clone());
        }
        let known = generations.old.remove(name)?;
        generations.keep(*name, known.clone(), bytes);
        Some(known)
    }
}

impl CacheGenerations {
    fn keep(&mut self, name: TextHash, read: Arc<Statements>, bytes: usize) {
        if self.young.len() >= limit::KEPT_TEXTS_MAX || self.bytes >= limit::KEPT_BYTES_MAX {
            self.old = std::mem::take(&mut self.young);
            self.bytes = 0;
        }
        self.bytes += bytes;
        self.young.insert(name, read);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cache_keeps_two_generations_and_retains_used_entries() {
        let (cache, lexicon) = (StatementCache::default(), Lexicon::new());
        let used = cache.read(&lexicon, "I led a team of five.", false);
        for n in 0..limit::KEPT_TEXTS_MAX * 5 {
            cache.read(&lexicon, &format!("I wrote letter {n}."), false);
            let again = cache.read(&lexicon, "I led a team of five.", false);
            assert!(Arc::ptr_eq(&used, &again), "{n}");
        }
        let generations = cache.generations.lock().unwrap();
        assert!(generations.young.len() + generations.old.len() <= 2 * limit::KEPT_TEXTS_MAX);
    }

    #[test]
    fn same_text_is_cached_separately_as_a_cv() {
        let (cache, lexicon) = (StatementCache::default(), Lexicon::new());
        let text = "Driver, Acme, 2010-2014";
        let (cv, speech) = (cache.read(&lexicon, text, true), cache.read(&lexicon, text, false));
        assert!(!Arc::ptr_eq(&cv, &speech));
    }
}
