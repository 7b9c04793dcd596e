//! Each person's questions and graded attempts, in memory.
//!
//! Grades are derived from much stored data, and their rules change with the program. They are
//! therefore cached, not stored. Every request compares the index with the state's counters and
//! reads only the practices that changed (`api/practice/questions/refresh`).

pub mod catalog;
pub mod history;
pub mod library;
pub mod recall;
pub mod search;
mod shared_stories;
pub mod wording;

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use greenroom_domain::id::PersonId;
use greenroom_domain::practice::questions::JobPlan;
use greenroom_domain::practice::story::Story;
use greenroom_insight::coach::BankQuestion;
use greenroom_store::query::practice::practice_change::Revision;

use self::catalog::OrganisationKit;
use self::history::Practices;
use self::library::{Library, Saved};
use self::wording::Wording;
use crate::stories::vectors::Vectors;

/// All indexes together: about 50,000 attempts. The least recently used ones go first.
const BYTES_MAX: usize = 64 << 20;

/// An index without attempts: its rows for the built-in questions.
const BASE_BYTES: usize = 128 << 10;

/// An unused index is dropped after this time, and with it the words of an erased person.
const IDLE_MAX: Duration = Duration::from_secs(600);

/// One person's index, with the inputs that it was built from.
#[derive(Default)]
pub struct PersonIndex {
    /// The counters up to which it is complete.
    pub revision: Option<Revision>,
    /// The active calibration, which rescores answers with a follow-up.
    pub calibration: Option<String>,
    /// The organisation's kits, by id.
    pub kits: BTreeMap<String, OrganisationKit>,
    /// The attempts.
    pub practices: Practices,
    /// Own questions, and those with a story.
    pub saved: Vec<Arc<Saved>>,
    /// The stories, newest first.
    pub stories: Vec<Arc<Story>>,
    /// The texts that were compared with them.
    pub vectors: Vectors,
    /// The jobs, newest first.
    pub jobs: Vec<JobPlan>,
    /// All of these joined; `None` while they change.
    pub library: Option<Arc<Library>>,
}

/// The indexes on this node.
#[derive(Default)]
pub struct QuestionIndexes {
    slots: Mutex<HashMap<PersonId, Slot>>,
    bank: OnceLock<Vec<Arc<Wording>>>,
}

struct Slot {
    index: Arc<tokio::sync::Mutex<PersonIndex>>,
    used: Instant,
    bytes: usize,
}

/// An estimate. The facts count twice, for their cue words or the text that they are read from.
fn story_bytes(story: &Story) -> usize {
    let facts: usize = story.facts.iter().map(|fact| 2 * fact.text.len()).sum();
    size_of::<Story>() + story.title.len() + story.notes.len() + facts
}

impl QuestionIndexes {
    /// A person's index, which may be empty or out of date.
    pub fn of(&self, person: PersonId) -> Arc<tokio::sync::Mutex<PersonIndex>> {
        let (mut slots, used) = (self.slots(), Instant::now());
        let new = || Slot { index: Arc::default(), used, bytes: BASE_BYTES };
        let slot = slots.entry(person).or_insert_with(new);
        slot.used = used;
        slot.index.clone()
    }

    /// The wordings of the node's question bank, which all indexes share.
    pub fn bank(&self, bank: &[BankQuestion]) -> &[Arc<Wording>] {
        self.bank.get_or_init(|| bank.iter().map(|question| Wording::of(&question.text)).collect())
    }

    /// Whether a person has an index.
    pub fn has(&self, person: PersonId) -> bool {
        self.slots().contains_key(&person)
    }

    /// Records the size of an index that changed, and drops others until all fit.
    pub fn resize(&self, person: PersonId, index: &PersonIndex) {
        let saved: usize = index.saved.iter().map(|saved| saved.bytes()).sum();
        let kits: usize = index.kits.values().map(OrganisationKit::bytes).sum();
        let stories: usize = index.stories.iter().map(|story| story_bytes(story)).sum();
        let prepared = saved + stories + index.vectors.bytes();
        let bytes = BASE_BYTES + index.practices.bytes() + prepared + kits;
        let mut slots = self.slots();
        slots.entry(person).and_modify(|slot| slot.bytes = bytes);
        while slots.values().map(|slot| slot.bytes).sum::<usize>() > BYTES_MAX {
            let others = slots.iter().filter(|(id, _)| **id != person);
            let Some((&oldest, _)) = others.min_by_key(|(_, slot)| slot.used) else { break };
            slots.remove(&oldest);
        }
    }

    /// Drops the idle indexes, except those to keep.
    pub fn drop_idle(&self, keep: impl Fn(&PersonId) -> bool) {
        self.slots().retain(|person, slot| keep(person) || slot.used.elapsed() < IDLE_MAX);
    }

    fn slots(&self) -> MutexGuard<'_, HashMap<PersonId, Slot>> {
        self.slots.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
