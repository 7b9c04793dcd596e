//! A word of a search, prepared once for all the questions and answers that it is looked for in.

use greenroom_domain::search::spellings;
use memchr::memmem::Finder;

/// A word in each of its spellings.
pub struct SearchWord(Vec<Finder<'static>>);

impl SearchWord {
    /// From a folded word.
    pub fn of(word: &str) -> SearchWord {
        let all = spellings(without_ending(word));
        SearchWord(all.iter().map(|spelling| Finder::new(spelling).into_owned()).collect())
    }

    pub(super) fn is_in(&self, folded: &str) -> bool {
        self.0.iter().any(|spelling| spelling.find(folded.as_bytes()).is_some())
    }
}

/// Drops an English ending, so that "weaknesses" finds "weakness". The result is a prefix of the
/// word, unlike a stemmer's, so every exact match stays.
fn without_ending(word: &str) -> &str {
    /// A shorter rest is part of too many other words.
    const BYTES_MIN: usize = 4;
    let mut rests = ["ies", "ing", "ed", "es", "s"].iter().filter_map(|end| word.strip_suffix(end));
    rests.find(|rest| rest.len() >= BYTES_MIN).unwrap_or(word)
}
