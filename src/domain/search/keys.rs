//! The keys under which a person is indexed, and those that a query looks up.
//!
//! **Invariant:** a record that matches a query has that query's keys. The reverse need not hold,
//! so the caller still compares each record. Keys are stored, so changing them needs a migration.

use std::collections::BTreeSet;

use super::{SearchQuery, fold};
use crate::hiring::phone;

/// The characters of a key.
const KEY_CHARS: usize = 3;

/// The words of a query that are looked up. Further ones hardly narrow the result.
const WORDS_MAX: usize = 4;

/// The keys of one spelling that are looked up, for the same reason.
const KEYS_MAX: usize = 8;

/// The keys of a person's names, addresses and phone numbers, one on each line: the characters from
/// each position of each word. They are shorter at a word's end.
pub fn of_record(text: &str, phones: &str) -> BTreeSet<String> {
    let mut keys = BTreeSet::new();
    let mut all = text.to_owned();
    for number in phones.lines() {
        let digits: String = number.chars().filter(char::is_ascii_digit).collect();
        all = format!("{all} {number} +{digits}");
        keys.extend(phone_keys(number));
    }

    for word in fold(&all).split(' ') {
        let starts = word.char_indices().map(|(at, _)| &word[at..]);
        keys.extend(starts.map(|rest| rest.chars().take(KEY_CHARS).collect::<String>()));
    }
    keys
}

impl SearchQuery {
    /// For each word, for each of its spellings, the starts of keys that a match has all of. A word
    /// of one ASCII character is left out, because most records have it.
    pub fn word_keys(&self) -> Vec<Vec<Vec<String>>> {
        let telling = self.words.iter().filter(|all| all.iter().all(|word| word.len() > 1));
        telling
            .take(WORDS_MAX)
            .map(|all| all.iter().map(|word| of_spelling(word)).collect())
            .collect()
    }

    /// The keys of which a record has one if the query is its phone number.
    pub fn phone_keys(&self) -> Vec<String> {
        self.number.as_deref().map(phone_keys).unwrap_or_default()
    }
}

/// Keys that cover a spelling from its start, without overlapping more than needed.
fn of_spelling(spelling: &str) -> Vec<String> {
    let mut keys = Vec::new();
    for word in spelling.split(' ') {
        let chars: Vec<char> = word.chars().collect();
        for at in (0..chars.len()).step_by(KEY_CHARS) {
            let end = (at + KEY_CHARS).min(chars.len());
            keys.push(chars[end.saturating_sub(KEY_CHARS)..end].iter().collect::<String>());
        }
    }
    keys.truncate(KEYS_MAX);
    keys
}

/// The space sets them apart from the keys of words.
fn phone_keys(text: &str) -> Vec<String> {
    phone::endings(text).iter().map(|ending| format!(" {ending}")).collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::{SearchQuery, of_record};

    proptest! {
        #[test]
        fn a_record_that_matches_has_the_keys_of_the_query(
            name in "[aeuüßÉ'李明 -]{1,12}",
            typed in "[aeuüs李明 ]{1,5}",
        ) {
            let keys = of_record(&name, "");
            let has = |start: &String| keys.iter().any(|key| key.starts_with(start.as_str()));
            for text in [typed.as_str(), name.as_str()] {
                let query = SearchQuery::new("q", text).unwrap();
                let words = query.word_keys();
                let is_found = words.iter().all(|all| all.iter().any(|one| one.iter().all(has)));
                prop_assert!(is_found || query.rank(&name, "").is_none());
            }
        }
    }

    #[test]
    fn a_phone_number_has_one_key_with_and_without_its_country_code() {
        let keys = of_record("Ada", "07700 900456");
        let query = SearchQuery::new("q", "+44 7700 900456").unwrap();
        assert_eq!(query.phone_keys(), [" 456"]);
        assert!(keys.contains(" 456"));
    }
}
