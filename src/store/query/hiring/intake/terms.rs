//! Splits names, CVs and queries into the terms of the search index. The index stores them, so a
//! change here needs a migration that clears `search_entry.terms`.

use greenroom_domain::search::fold;

/// The entries in one row of `search_term`: the bits of an integer.
pub(crate) const BLOCK_ENTRIES: i64 = 64;

/// The entries that one lookup covers. The trigger `search_terms_removed` has the same numbers.
pub(crate) const SEGMENT_ENTRIES: i64 = 2_048;

/// What one command indexes: fifty CVs or 2,500 names. The rest of an upgrade's work is left to
/// later commands, because no other write is applied meanwhile.
pub(crate) const TERMS_PER_COMMAND: usize = 20_000;

/// Longer words are compared by their start.
const WORD_CHARS_MAX: usize = 40;

/// The term of the software platform, which is neither "net" nor the end of a host name.
pub const DOT_NET: &str = ".net";

/// The term of an application with a document that could not be read in full.
pub(crate) const UNSEARCHABLE: &str = "!unsearchable";

const HYPHENS: [char; 3] = ['-', '\u{2010}', '\u{ad}'];

const APOSTROPHES: [char; 2] = ['\'', '’'];

/// Where a term comes from.
#[derive(Clone, Copy)]
pub(crate) enum Field {
    /// The name or the email address.
    Name,
    /// The documents, or the answers on the application form.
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

/// Whether a text names .NET, alone or as in "ASP.NET".
pub fn has_dot_net(text: &str) -> bool {
    const PREFIXES: [&str; 6] = ["", "asp", "ado", "vb", "ml", "microsoft"];
    text.match_indices('.').any(|(at, _)| {
        let is_break = |c: char| !c.is_ascii_alphanumeric();
        let after = text[at + 1..].split(|c: char| !c.is_ascii_alphabetic()).next().unwrap_or("");
        let before = text[..at].rsplit(is_break).next().unwrap_or("");
        let is_host = text[..at - before.len()].ends_with(['@', '.', '-']) && !before.is_empty();
        let is_known = || PREFIXES.iter().any(|prefix| before.eq_ignore_ascii_case(prefix));
        after.eq_ignore_ascii_case("net") && !is_host && (after != "net" || is_known())
    })
}

/// Each pair of lines with a word broken across them, as one line. The hyphen may also be that of
/// a compound, so both readings are indexed.
pub fn rejoined_lines(text: &str) -> impl Iterator<Item = String> {
    text.lines().zip(text.lines().skip(1)).filter_map(|(line, next)| {
        let line = line.trim_end();
        let next = next.trim_start();
        let is_unspaced = line.ends_with(is_unspaced) && next.starts_with(is_unspaced);
        let start = if is_unspaced { line } else { line.strip_suffix(HYPHENS)? };
        let is_word = start.ends_with(char::is_alphabetic) && next.starts_with(char::is_alphabetic);
        is_word.then(|| format!("{start}{next}"))
    })
}

/// Whether a character is Thai, Lao, kana or Han.
pub fn is_unspaced(c: char) -> bool {
    matches!(c, '\u{E01}'..='\u{EFF}' | '\u{3041}'..='\u{30FA}' | '\u{30FC}')
        || matches!(c, '\u{3400}'..='\u{9FFF}' | '\u{20000}'..='\u{323AF}')
}
