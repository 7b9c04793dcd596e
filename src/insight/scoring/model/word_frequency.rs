//! Word rarity (inverse document frequency) in the training answers.

use std::collections::HashMap;
use std::hash::BuildHasherDefault;

use crate::text::lexicon::Fnv;

/// Inverse document frequency by stem, as log2 in thousandths.
#[derive(Clone, Debug, Default)]
pub(super) struct WordRarity {
    pub(super) known: HashMap<u32, i64, BuildHasherDefault<Fnv>>,
    pub(super) unknown: i64,
}

impl WordRarity {
    pub(super) fn of(&self, stem: u32) -> i64 {
        self.known.get(&stem).copied().unwrap_or(self.unknown)
    }
}
