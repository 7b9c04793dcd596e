//! The engine's lexicon: word classes and base forms.
//!
//! It is built once per engine from the word lists in this folder. Each token is looked up once,
//! and all later rules use the resulting bits and hashes.

mod verbs;
mod word_list;
mod words;

use std::collections::HashMap;
use std::hash::{BuildHasherDefault, Hasher};
use std::sync::Arc;

pub(crate) use word_list::{PhraseList, WordList};
pub(crate) use words::small_number;

use crate::work_budget::{StepBudget, StopSignal};

/// A bit set of word classes. A word can be in several.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct WordClass(u32);

/// A vocabulary entry.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct LexiconEntry {
    /// The word's classes.
    pub(crate) bits: WordClass,
    /// Hash of the base form, so that "ran" and "run" compare equal.
    pub(crate) base: u32,
}

/// The vocabulary, with the step budget of the current call.
#[derive(Clone, Debug)]
pub(crate) struct Lexicon {
    words: Arc<LexiconMap>,
    effort: StepBudget,
}

type LexiconMap = HashMap<String, LexiconEntry, BuildHasherDefault<Fnv>>;

/// FNV-1a: short keys, no seed, the same on every machine.
#[derive(Clone, Copy)]
pub(crate) struct Fnv(u64);

macro_rules! bits {
    ($($name:ident = $place:expr, $doc:literal;)*) => {
        impl WordClass {
            $(#[doc = $doc] pub(crate) const $name: WordClass = WordClass(1 << $place);)*
        }
    };
}

bits! {
    FUNCTION = 0, "A function word.";
    EVERYDAY = 1, "A very common content word.";
    I = 2, "The speaker as subject.";
    SELF = 3, "Me, my, mine or myself.";
    WE = 4, "The speaker's group.";
    PRONOUN = 5, "A pronoun.";
    DETERMINER = 6, "A determiner.";
    BE = 7, "A form of to be.";
    HAVE = 8, "A form of to have.";
    DO = 9, "A form of to do.";
    MODAL = 10, "A modal verb.";
    NOT = 11, "A negation.";
    FILLER = 12, "A filler such as um.";
    CHANGE = 13, "A verb of improvement or decline.";
    VAGUE = 14, "A vague word.";
    HEDGE = 15, "Softens a statement.";
    NUMBER = 16, "A number word.";
    UNIT = 17, "A unit of measure.";
    PERIOD = 18, "A unit of time.";
    PEOPLE = 19, "A noun for people.";
    PREPOSITION = 20, "A preposition.";
    MONTH = 21, "A month, weekday or season.";
    ASK = 22, "Too common in questions to indicate their topic.";
    CONJUNCTION = 23, "Joins clauses.";
    ADVERB = 24, "A common adverb.";
    WAS = 25, "A past form of to be.";
    PAST = 26, "An irregular past form.";
    THEY = 27, "A third-person pronoun.";
}

impl WordClass {
    /// No class.
    const NONE: WordClass = WordClass(0);

    /// Whether any of these is set.
    pub(crate) const fn any(self, other: WordClass) -> bool {
        self.0 & other.0 != 0
    }

    /// The union of both sets.
    pub(crate) const fn or(self, other: WordClass) -> WordClass {
        WordClass(self.0 | other.0)
    }
}

impl Default for Fnv {
    fn default() -> Fnv {
        Fnv(0xcbf2_9ce4_8422_2325)
    }
}

impl From<u64> for Fnv {
    /// Continues from an earlier hash.
    fn from(hash: u64) -> Fnv {
        Fnv(hash)
    }
}

impl Hasher for Fnv {
    fn write(&mut self, bytes: &[u8]) {
        for &byte in bytes {
            self.0 = (self.0 ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        }
    }

    /// Takes a value that is already a hash.
    fn write_u64(&mut self, hash: u64) {
        self.0 ^= hash;
    }

    fn finish(&self) -> u64 {
        self.0
    }
}

impl Lexicon {
    /// Builds the lexicon from the word lists.
    pub(crate) fn new() -> Lexicon {
        let mut words = LexiconMap::default();
        for (bits, list) in words::LISTS {
            list.split_whitespace().for_each(|word| add(&mut words, word, *bits, word));
        }
        for (bits, list) in words::COUNTED {
            for noun in list.split_whitespace() {
                add(&mut words, noun, *bits, noun);
                add(&mut words, &verbs::third_person(noun), *bits, noun);
            }
        }
        for (bits, list) in verbs::LISTS {
            for forms in list.split_whitespace().map(verbs::forms) {
                let all = [&forms.base, &forms.third, &forms.past, &forms.participle, &forms.ing];
                all.into_iter().for_each(|form| add(&mut words, form, *bits, &forms.base));
            }
        }
        Lexicon { words: Arc::new(words), effort: StepBudget::default() }
    }

    /// The same vocabulary with a new step budget that `stop` can cancel.
    pub(crate) fn until(&self, stop: &StopSignal) -> Lexicon {
        Lexicon { words: self.words.clone(), effort: StepBudget::until(stop) }
    }

    /// The current call's step budget.
    pub(crate) fn effort(&self) -> &StepBudget {
        &self.effort
    }

    /// The entry of a lower-case word, if it is known.
    pub(crate) fn word(&self, folded: &str) -> Option<LexiconEntry> {
        self.words.get(folded).copied()
    }
}

/// Adds a word. If it is in several lists, the last one with a different base form sets its base.
fn add(words: &mut LexiconMap, word: &str, bits: WordClass, base: &str) {
    let known = words.entry(word.to_owned()).or_default();
    known.bits = known.bits.or(bits);
    if known.base == 0 || base != word {
        known.base = stem_hash(base);
    }
}

/// The hash of a word's stem, so that inflected forms compare equal.
pub(crate) fn stem_hash(folded: &str) -> u32 {
    let mut hasher = Fnv::default();
    hasher.write(stem(folded).as_bytes());
    let wide = hasher.finish();
    (wide ^ (wide >> 32)) as u32
}

/// Strips common English suffixes. The result is always a prefix of the word.
pub(crate) fn stem(word: &str) -> &str {
    if !word.is_ascii() || word.len() < 4 {
        return word;
    }
    let mut cut = word.strip_suffix("'s").unwrap_or(word);
    if let Some(shorter) = cut.strip_suffix("ies").or_else(|| cut.strip_suffix("ied")) {
        cut = shorter;
    } else if cut.ends_with('s') && !cut.ends_with("ss") && !cut.ends_with("us") {
        cut = &cut[..cut.len() - 1];
    }
    for ending in ["ing", "ed", "ly"] {
        if let Some(shorter) = cut.strip_suffix(ending)
            && shorter.len() >= 3
            && shorter.bytes().any(|b| b"aeiouy".contains(&b))
        {
            cut = undouble(shorter);
            break;
        }
    }
    for ending in ["ation", "ment", "ion", "er", "or"] {
        if let Some(shorter) = cut.strip_suffix(ending)
            && shorter.len() >= 4
        {
            cut = shorter;
            break;
        }
    }
    if cut.len() > 3 && (cut.ends_with('e') || cut.ends_with('y')) {
        cut = &cut[..cut.len() - 1];
    }
    cut
}

fn undouble(word: &str) -> &str {
    let bytes = word.as_bytes();
    let [.., before, last] = bytes else {
        return word;
    };
    if before == last && !b"lsz".contains(last) { &word[..word.len() - 1] } else { word }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn forms_of_one_word_share_a_stem() {
        for (a, b) in [
            ("planned", "planning"),
            ("manages", "managed"),
            ("companies", "company"),
            ("engineers", "engineer"),
        ] {
            assert_eq!(stem(a), stem(b), "{a} {b}");
        }
    }

    #[test]
    fn irregular_verbs_share_a_base() {
        let lexicon = Lexicon::new();
        let base = |word| lexicon.word(word).expect("listed").base;
        assert_eq!(base("wrote"), base("writing"));
        assert_eq!(base("built"), base("build"));
        assert_ne!(base("built"), base("wrote"));
    }
}
