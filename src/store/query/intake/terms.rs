//! Splits names, CVs and queries into the terms of the search index. The index stores them, so a
//! change here needs a migration that clears `search_entry.terms`.

use greenroom_domain::search::{fold, spellings};

/// The entries in one row of `search_term`: the bits of an integer.
pub(crate) const BLOCK_ENTRIES: i64 = 64;

/// The entries that one lookup covers. The trigger `search_terms_removed` has the same numbers.
pub(crate) const SEGMENT_ENTRIES: i64 = 2_048;

/// What one command indexes: fifty CVs or 2,500 names. The rest of an upgrade's work is left to
/// later commands, because no other write is applied meanwhile.
pub(crate) const TERMS_PER_COMMAND: usize = 20_000;

/// Longer words are compared by their start.
const WORD_CHARS_MAX: usize = 40;

/// A shorter word matches only whole words of a CV, so that "go" does not find "government".
const PREFIX_BYTES_MIN: usize = 3;

const APOSTROPHES: [char; 2] = ['\'', '’'];

/// Where a term comes from.
#[derive(Clone, Copy)]
pub(crate) enum Field {
    /// The name or the email address.
    Name,
    /// The CV, or the answers on the application form.
    Cv,
    /// The position's id.
    Position,
}

impl Field {
    pub(crate) fn term(self, word: &str) -> String {
        match self {
            Field::Name => format!("@{word}"),
            Field::Cv => word.to_owned(),
            Field::Position => format!("={word}"),
        }
    }
}

/// The folded words of a text. "C++" and "C#" keep their signs, and scripts without spaces become
/// overlapping pairs of characters.
pub fn words(text: &str) -> Vec<String> {
    let folded = fold(text);
    let mut chars = folded.chars().peekable();
    let mut words = Vec::new();
    while let Some(first) = chars.next() {
        if is_unspaced(first) {
            let second = chars.peek().copied().filter(|c| is_unspaced(*c));
            words.push([first].into_iter().chain(second).collect());
        } else if first.is_alphanumeric() {
            let mut word = vec![first];
            while let Some(c) = chars.next_if(|c| c.is_alphanumeric() && !is_unspaced(*c)) {
                word.push(c);
            }
            let takes_signs = word.len() == 1 && first.is_ascii_alphabetic();
            while let Some(sign) = chars.next_if(|c| takes_signs && matches!(c, '+' | '#')) {
                word.push(sign);
            }
            words.push(word.into_iter().take(WORD_CHARS_MAX).collect());
        }
    }
    words
}

/// The words by which a text is found: "d'équipe" also by "équipe".
pub fn indexed_words(text: &str) -> Vec<String> {
    let mut all = words(text);
    for joined in text.split_whitespace().filter(|word| word.contains(APOSTROPHES)) {
        all.extend(joined.split(APOSTROPHES).flat_map(words).filter(|word| word.len() > 1));
    }
    all
}

/// Whether a query's word also finds the longer words of a CV that start with it.
pub fn is_prefix(word: &str) -> bool {
    word.len() >= PREFIX_BYTES_MIN
}

/// The spellings of a query's word that count in a CV. A short one would start unrelated words:
/// "fuel" must not find "full".
pub fn cv_spellings(word: &str) -> Vec<String> {
    let mut all = spellings(word);
    all.retain(|one| one == word || one.len() > PREFIX_BYTES_MIN && !one.contains(' '));
    all
}

/// Whether a character is Thai, Lao, kana or Han.
pub fn is_unspaced(c: char) -> bool {
    matches!(c, '\u{E01}'..='\u{EFF}' | '\u{3041}'..='\u{30FA}' | '\u{30FC}')
        || matches!(c, '\u{3400}'..='\u{9FFF}' | '\u{20000}'..='\u{323AF}')
}
