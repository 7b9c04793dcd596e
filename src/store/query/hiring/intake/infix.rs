//! Finds words inside longer ones, such as "Krippe" in "Kinderkrippenleitung".
//!
//! `search_infix` lists each distinct word of a segment under every second group of three letters,
//! and under its last. So it grows with the vocabulary, and not with the number of documents.

/// The length of a group. The trigger `search_infixes_removed` has the same number.
const GRAM_CHARS: usize = 3;

/// The groups under which a term is listed.
pub(crate) fn grams(term: &str) -> impl Iterator<Item = String> {
    let chars: Vec<char> = term.chars().collect();
    let is_word = chars.iter().all(|c| c.is_alphabetic());
    let last = if is_word { chars.len().saturating_sub(GRAM_CHARS) } else { 0 };
    let starts = (1..=last).filter(move |at| at % 2 == 0 || *at == last);
    starts.map(move |at| chars[at..at + GRAM_CHARS].iter().collect())
}

/// A folded word of a query, as part of longer words.
#[derive(Clone, Copy, Debug)]
pub struct Infix<'a> {
    word: &'a str,
    /// The letters that must precede it, so that "rust" does not find "trust".
    lead_min: usize,
    /// Whether it must end the longer word.
    is_suffix: bool,
}

impl<'a> Infix<'a> {
    /// `None` for a word so short that it would occur by chance.
    pub fn new(word: &'a str) -> Option<Infix<'a>> {
        let length = word.chars().count();
        // Hebrew and Arabic attach prepositions of one letter.
        let has_prefixes = word.starts_with(|c| matches!(c, '\u{5d0}'..='\u{6ff}'));
        let is_acronym = word.is_ascii() && !word.contains(['a', 'e', 'i', 'o', 'u', 'y']);
        let lead_min = match length {
            _ if length < GRAM_CHARS || !word.chars().all(char::is_alphabetic) => return None,
            _ if has_prefixes || is_acronym => 1,
            GRAM_CHARS => return None,
            4 | 5 => 3,
            _ => 1,
        };
        Some(Infix { word, lead_min, is_suffix: length == GRAM_CHARS })
    }

    /// Whether a term contains it.
    pub fn is_in(&self, term: &str) -> bool {
        let rest = term.char_indices().nth(self.lead_min).map_or("", |(at, _)| &term[at..]);
        if self.is_suffix { rest.ends_with(self.word) } else { rest.contains(self.word) }
    }

    /// [`Self::is_in`] as a pattern for SQL's `GLOB`.
    pub(super) fn pattern(&self) -> String {
        let end = if self.is_suffix { "" } else { "*" };
        format!("{}*{}{end}", "?".repeat(self.lead_min), self.word)
    }

    /// Each term that contains it is listed under one of these.
    pub(super) fn grams(&self) -> [String; 2] {
        [0, 1].map(|start| self.word.chars().skip(start).take(GRAM_CHARS).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_term_is_listed_under_a_gram_of_each_word_in_it() {
        for term in ["kinderkrippenleitung", "postgresql", "mysql", "وبالمحاسبة"] {
            let chars: Vec<char> = term.chars().collect();
            let words = (1..chars.len()).flat_map(|length| chars.windows(length));
            for word in words.map(String::from_iter) {
                let Some(infix) = Infix::new(&word).filter(|one| one.is_in(term)) else { continue };
                assert!(grams(term).any(|gram| infix.grams().contains(&gram)), "{word} in {term}");
            }
        }
    }
}
