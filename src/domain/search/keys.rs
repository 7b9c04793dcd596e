//! The keys under which a person is indexed, and those that a query looks up.
//!
//! **Invariant:** a record that matches a query has that query's keys. The reverse need not hold,
//! so the caller still compares each record. Keys are stored, so changing them needs a migration.

use std::collections::BTreeSet;

use super::{MatchRank, SearchQuery, fold};
use crate::hiring::phone;

/// The most characters of a key.
const KEY_CHARS: usize = 3;

/// The words of a query that are looked up. Further ones hardly narrow the result.
const WORDS_MAX: usize = 4;

/// The keys of one spelling that are looked up, for the same reason.
const KEYS_MAX: usize = 8;

/// The most characters of a word's start. Few names differ only after them.
const START_CHARS: usize = 10;

/// The characters of a name that decide its place. Each of its starts stores them again.
const ORDER_CHARS: usize = 64;

/// The start under which everybody is listed.
pub const EVERYBODY: &str = "";

/// What matches of the same rank are sorted by.
pub fn order_of_name(name: &str) -> String {
    fold(name).chars().take(ORDER_CHARS).collect()
}

/// The starts of each word of a name. A space ends the whole word.
pub fn starts_of_name(name: &str) -> BTreeSet<String> {
    let mut starts = BTreeSet::from([EVERYBODY.to_owned()]);
    for word in fold(name).split(' ') {
        let mut start = String::new();
        for c in word.chars().chain([' ']).take(START_CHARS) {
            start.push(c);
            starts.insert(start.clone());
        }
    }
    starts
}

/// The keys of a person's names, addresses and phone numbers, one on each line: each run of up to
/// three characters in a word.
pub fn of_record(text: &str, phones: &str) -> BTreeSet<String> {
    let mut keys = BTreeSet::new();
    let mut all = text.to_owned();
    for number in phones.lines() {
        let digits: String = number.chars().filter(char::is_ascii_digit).collect();
        all = format!("{all} {number} +{digits}");
        keys.extend(phone_keys(number));
    }

    for word in fold(&all).split(' ') {
        let chars: Vec<char> = word.chars().collect();
        let runs = (1..=KEY_CHARS).flat_map(|length| chars.windows(length));
        keys.extend(runs.map(|run| run.iter().collect::<String>()).filter(|key| is_telling(key)));
    }
    keys
}

/// Most records have a single ASCII character, so it is no key.
fn is_telling(text: &str) -> bool {
    text.len() > 1
}

impl SearchQuery {
    /// For each word, for each of its spellings, the keys that a match has all of.
    pub fn word_keys(&self) -> Vec<Vec<Vec<String>>> {
        let keys = |all: &Vec<String>| all.iter().map(|word| of_spelling(word)).collect::<Vec<_>>();
        let telling = self.words.iter().map(keys).filter(|all| !all.iter().any(Vec::is_empty));
        telling.take(WORDS_MAX).collect()
    }

    /// For each word, the starts of which a name has one if it matches with this rank.
    pub fn name_starts(&self, rank: MatchRank) -> Vec<Vec<String>> {
        let end = match rank {
            MatchRank::Word => Some(' '),
            MatchRank::Prefix => None,
            MatchRank::Anywhere => return vec![vec![EVERYBODY.to_owned()]],
        };
        let start = |word: &String| word.chars().chain(end).take(START_CHARS).collect::<String>();
        self.words.iter().take(WORDS_MAX).map(|all| all.iter().map(start).collect()).collect()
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
    keys.retain(|key| is_telling(key));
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

    use super::{SearchQuery, of_record, starts_of_name};

    proptest! {
        #[test]
        fn a_record_that_matches_has_the_keys_of_the_query(
            name in "[aeuüßÉ'李明 -]{1,12}",
            typed in "[aeuüs李明 ]{1,5}",
        ) {
            let keys = of_record(&name, "");
            let starts = starts_of_name(&name);
            let has = |key: &String| keys.contains(key);
            for text in [typed.as_str(), name.as_str()] {
                let query = SearchQuery::new("q", text).unwrap();
                let words = query.word_keys();
                let is_found = words.iter().all(|all| all.iter().any(|one| one.iter().all(has)));
                prop_assert!(is_found || query.rank(&name, "").is_none());

                if let Some(rank) = query.rank(&name, "") {
                    let words = query.name_starts(rank);
                    prop_assert!(words.iter().all(|all| all.iter().any(|one| starts.contains(one))));
                }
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
