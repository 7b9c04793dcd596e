//! Each person's newest draft in a practice, and the verdicts that were read ahead from it.
//!
//! **Invariant:** verdicts are returned only for their author, and only for the same fingerprint.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use greenroom_domain::id::PersonId;
use greenroom_feedback::PausedCheck;
use greenroom_room::hub::Draft;
use tokio::sync::Notify;

/// People with a draft or its verdicts: 2 MB. An idle node could not read for more.
const PEOPLE_MAX: usize = 256;

/// About 1,000 words. A longer text takes so long to read that it would have changed again.
const TEXT_BYTES_MAX: usize = 6_000;

/// A draft is read once it has not changed for this long,
const PAUSE: Duration = Duration::from_secs(1);

/// or this long if it ends with a sentence. The page sends changes four times a second.
const PAUSE_AFTER_SENTENCE: Duration = Duration::from_millis(400);

/// After its last change, a text is dropped even if a busy node has not read it,
const TEXT_KEPT: Duration = Duration::from_secs(60);

/// and then its verdicts, which hold none of its words.
const VERDICTS_KEPT: Duration = Duration::from_secs(10 * 60);

/// A hash of all that a check's result depends on: its input, the model and the release.
pub(crate) type Fingerprint = [u8; 32];

/// The drafts, by their author.
#[derive(Default)]
pub(crate) struct Drafts {
    by_person: Mutex<HashMap<PersonId, PersonDraft>>,
    /// Signals that a person who had no unread draft has one.
    pub(crate) added: Notify,
}

struct PersonDraft {
    unread: Option<Arc<Draft>>,
    changed_at: Instant,
    /// It may be of an earlier draft, whose answer is still queued.
    found: Option<(Fingerprint, PausedCheck)>,
}

impl Drafts {
    /// Replaces the person's draft. Beyond the limits, their answer is read when it is submitted.
    pub(crate) fn set(&self, draft: Draft, now: Instant) {
        let mut all = self.lock();
        if all.len() >= PEOPLE_MAX && !all.contains_key(&draft.person) {
            return;
        }

        let blank = PersonDraft { unread: None, changed_at: now, found: None };
        let entry = all.entry(draft.person).or_insert(blank);
        match entry.unread.as_deref() {
            Some(unread) if *unread == draft => return,
            Some(_) => {}
            None => self.added.notify_one(),
        }
        entry.unread = (1..=TEXT_BYTES_MAX).contains(&draft.text.len()).then(|| Arc::new(draft));
        entry.changed_at = now;
    }

    /// The unread draft whose author has paused the longest. Drops what is too old.
    pub(crate) fn next(&self, now: Instant) -> Option<Arc<Draft>> {
        let mut all = self.lock();
        all.retain(|_, entry| {
            let age = now.saturating_duration_since(entry.changed_at);
            entry.unread.take_if(|_| age > TEXT_KEPT);
            entry.unread.is_some() || (entry.found.is_some() && age <= VERDICTS_KEPT)
        });

        let unread = all.values().filter_map(|it| Some((it.unread.as_ref()?, it.changed_at)));
        let paused = unread.filter(|(draft, changed_at)| *changed_at + pause_for(draft) <= now);
        paused.min_by_key(|(_, changed_at)| *changed_at).map(|(draft, _)| Arc::clone(draft))
    }

    pub(crate) fn has_unread(&self) -> bool {
        self.lock().values().any(|entry| entry.unread.is_some())
    }

    /// Whether it is still its author's newest draft.
    pub(crate) fn is_current(&self, draft: &Draft) -> bool {
        self.lock().get(&draft.person).is_some_and(|entry| entry.unread.as_deref() == Some(draft))
    }

    /// Drops a text that needs no more reading, unless a newer one has replaced it.
    pub(crate) fn forget_text(&self, draft: &Draft) {
        if let Some(entry) = self.lock().get_mut(&draft.person) {
            entry.unread.take_if(|unread| **unread == *draft);
        }
    }

    pub(crate) fn keep(&self, person: PersonId, fingerprint: Fingerprint, found: PausedCheck) {
        if let Some(entry) = self.lock().get_mut(&person) {
            entry.found = Some((fingerprint, found));
        }
    }

    /// What was read ahead for this person's check with this fingerprint.
    pub(crate) fn found(&self, person: PersonId, fingerprint: Fingerprint) -> Option<PausedCheck> {
        let all = self.lock();
        let (of, found) = all.get(&person)?.found.as_ref()?;
        (*of == fingerprint).then(|| found.clone())
    }

    fn lock(&self) -> MutexGuard<'_, HashMap<PersonId, PersonDraft>> {
        self.by_person.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn pause_for(draft: &Draft) -> Duration {
    if draft.text.ends_with(['.', '?', '!']) { PAUSE_AFTER_SENTENCE } else { PAUSE }
}

#[cfg(test)]
mod tests {
    use greenroom_domain::id::{InterviewId, QuestionId};
    use uuid::Uuid;

    use super::*;

    fn person(number: usize) -> PersonId {
        PersonId(Uuid::from_u128(number as u128))
    }

    fn draft(number: usize, text: &str) -> Draft {
        Draft {
            person: person(number),
            interview: InterviewId(Uuid::nil()),
            question: QuestionId(Uuid::nil()),
            text: text.to_owned(),
        }
    }

    #[test]
    fn a_draft_is_read_after_a_pause_and_sooner_at_the_end_of_a_sentence() {
        let (drafts, start) = (Drafts::default(), Instant::now());
        drafts.set(draft(1, "I rang"), start);
        assert!(drafts.next(start + PAUSE_AFTER_SENTENCE).is_none());
        assert!(drafts.next(start + PAUSE).is_some());

        drafts.set(draft(1, "I rang her."), start + PAUSE);
        assert!(drafts.next(start + PAUSE).is_none());
        assert!(drafts.next(start + PAUSE + PAUSE_AFTER_SENTENCE).is_some());
    }

    #[test]
    fn a_newer_draft_outlives_the_reading_of_the_one_before() {
        let (drafts, start) = (Drafts::default(), Instant::now());
        drafts.set(draft(1, "I rang."), start);
        drafts.set(draft(1, "I rang her."), start);
        assert!(!drafts.is_current(&draft(1, "I rang.")));

        drafts.forget_text(&draft(1, "I rang."));
        assert!(drafts.is_current(&draft(1, "I rang her.")));
    }

    #[test]
    fn texts_and_verdicts_are_dropped_in_time() {
        let (drafts, start) = (Drafts::default(), Instant::now());
        drafts.set(draft(1, "I rang."), start);
        drafts.keep(person(1), [1; 32], PausedCheck::default());

        assert!(drafts.next(start + TEXT_KEPT + PAUSE).is_none());
        assert!(!drafts.has_unread() && drafts.found(person(1), [1; 32]).is_some());

        drafts.next(start + VERDICTS_KEPT + PAUSE);
        assert!(drafts.lock().is_empty());
    }

    #[test]
    fn drafts_beyond_the_limits_are_not_kept() {
        let (drafts, start) = (Drafts::default(), Instant::now());
        drafts.set(draft(0, &"a".repeat(TEXT_BYTES_MAX + 1)), start);
        assert!(!drafts.has_unread());

        for number in 0..=PEOPLE_MAX {
            drafts.set(draft(number, "I rang."), start);
        }
        assert_eq!(drafts.lock().len(), PEOPLE_MAX);
    }
}
