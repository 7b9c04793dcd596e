//! The sentences that the voice has spoken lately, so that a reload or a second practice does not
//! synthesise them again.
//!
//! **Invariant:** a sentence is returned only to the requester that it was spoken for. Even the
//! speed of a response would otherwise tell what another person's questions are.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};

use greenroom_runtime::pool::RequesterId;

/// Six minutes of sound, and one and a half for each person.
const BYTES_MAX: usize = 16 << 20;
const REQUESTER_BYTES_MAX: usize = 4 << 20;

/// About the length of a practice.
const AGE_MAX: Duration = Duration::from_secs(20 * 60);

/// One sentence, spoken.
pub(super) struct Sound {
    pub(super) samples: Vec<i16>,
    pub(super) rate: u32,
}

/// Oldest first.
#[derive(Default)]
pub(super) struct SpokenCache(VecDeque<Entry>);

struct Entry {
    requester: RequesterId,
    sentence: String,
    sound: Arc<Sound>,
    at: Instant,
}

impl SpokenCache {
    pub(super) fn get(
        &mut self,
        requester: RequesterId,
        sentence: &str,
        now: Instant,
    ) -> Option<Arc<Sound>> {
        self.0.retain(|entry| now.duration_since(entry.at) < AGE_MAX);

        let found = self.0.iter().find(|it| it.requester == requester && it.sentence == sentence);
        found.map(|entry| entry.sound.clone())
    }

    /// Makes room at the requester's own expense first.
    pub(super) fn insert(
        &mut self,
        requester: RequesterId,
        sentence: String,
        sound: Arc<Sound>,
        at: Instant,
    ) {
        self.0.push_back(Entry { requester, sentence, sound, at });
        self.shrink(REQUESTER_BYTES_MAX, |entry| entry.requester == requester);
        self.shrink(BYTES_MAX, |_| true);
    }

    /// Removes the oldest of the selected entries until the others fit.
    fn shrink(&mut self, bytes_max: usize, is_selected: impl Fn(&Entry) -> bool) {
        let mut bytes: usize = self.0.iter().filter(|it| is_selected(it)).map(Entry::bytes).sum();
        self.0.retain(|entry| {
            let is_removed = bytes > bytes_max && is_selected(entry);
            if is_removed {
                bytes -= entry.bytes();
            }
            !is_removed
        });
    }
}

impl Entry {
    fn bytes(&self) -> usize {
        size_of::<Entry>() + self.sentence.len() + size_of_val(self.sound.samples.as_slice())
    }
}

#[cfg(test)]
mod tests {
    use greenroom_domain::id::PersonId;
    use uuid::Uuid;

    use super::*;

    fn person(n: u128) -> RequesterId {
        RequesterId::Person(PersonId(Uuid::from_u128(n)))
    }

    /// Three of these fit into a person's share.
    fn mebibyte() -> Arc<Sound> {
        Arc::new(Sound { samples: vec![0; 1 << 19], rate: 22_050 })
    }

    #[test]
    fn a_sentence_is_kept_for_one_person_and_a_limited_time() {
        let (mut cache, now) = (SpokenCache::default(), Instant::now());
        cache.insert(person(1), "Why us?".to_owned(), mebibyte(), now);

        assert!(cache.get(person(1), "Why us?", now).is_some());
        assert!(cache.get(person(2), "Why us?", now).is_none());
        assert!(cache.get(person(1), "Why us?", now + AGE_MAX).is_none());
    }

    #[test]
    fn a_person_displaces_their_own_sentences_and_the_total_is_limited() {
        let (mut cache, now) = (SpokenCache::default(), Instant::now());
        cache.insert(person(1), "first".to_owned(), mebibyte(), now);
        for n in 0..20 {
            cache.insert(person(2), n.to_string(), mebibyte(), now);
        }
        let kept: Vec<&str> = cache.0.iter().map(|entry| entry.sentence.as_str()).collect();
        assert_eq!(kept, ["first", "17", "18", "19"]);

        for n in 3..30 {
            cache.insert(person(n), String::new(), mebibyte(), now);
        }
        assert_eq!(cache.0.len(), 15);
    }
}
