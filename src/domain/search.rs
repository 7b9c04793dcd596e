//! Text matching for search, which ignores case, accents and typographic variants.

pub mod keys;
mod spellings;

use icu_normalizer::DecomposingNormalizerBorrowed;
pub use spellings::spellings;

use super::error_key::ErrorKey;
use super::refusal::FieldError;
use super::text_validation::wrong;

/// The length of a query: more than a name and an email address together.
pub const QUERY_CHARS_MAX: usize = 300;

/// Reduces text to the form in which it is compared: lower case, without accents and apostrophes,
/// and with one space for each run of spaces and dashes. Fold both the query and the text.
pub fn fold(text: &str) -> String {
    let mut folded = String::with_capacity(text.len());
    // Filter before decomposing, which turns an acute used as an apostrophe into a space.
    let kept = text.chars().filter(|&c| !is_ignored(c));
    if text.is_ascii() {
        kept.for_each(|c| push(&mut folded, c.to_ascii_lowercase()));
    } else {
        let decomposed = DecomposingNormalizerBorrowed::new_nfkd().normalize_iter(kept);
        let letters = decomposed.flat_map(char::to_lowercase).filter(|&c| !is_ignored(c));
        letters.for_each(|c| push(&mut folded, c));
    }
    folded.truncate(folded.trim_end().len());
    folded
}

/// Appends a lower-case character, replacing letters that Unicode does not decompose.
fn push(folded: &mut String, c: char) {
    let plain = match c {
        'ß' => "ss",
        'æ' => "ae",
        'œ' => "oe",
        'þ' => "th",
        'ł' => "l",
        'ø' | 'ɔ' => "o",
        'đ' | 'ð' | 'ɗ' | 'ɖ' => "d",
        'ħ' => "h",
        'ı' | 'ɨ' => "i",
        'ŧ' => "t",
        'ŋ' | 'ɲ' => "n",
        'ə' | 'ǝ' | 'ɛ' => "e",
        'ɓ' => "b",
        'ƙ' => "k",
        'ς' => "σ",
        _ if c.is_whitespace() || matches!(c, '-' | '\u{2010}'..='\u{2015}' | '\u{2212}') => {
            if folded.is_empty() || folded.ends_with(' ') {
                ""
            } else {
                " "
            }
        }
        _ => return folded.push(c),
    };
    folded.push_str(plain);
}

/// Marks that people leave out when they type a name. The vowel signs of Indic scripts and the
/// voicing marks of kana are part of the spelling, and stay.
fn is_ignored(c: char) -> bool {
    let is_apostrophe = matches!(c, '\'' | '`' | '´' | '‘' | '’' | '′' | '\u{2B9}'..='\u{2BF}');
    let is_accent = matches!(c, '\u{300}'..='\u{36F}' | '\u{1DC0}'..='\u{1DFF}' | '·');
    let is_vowel_point = matches!(c, '\u{5B0}'..='\u{5BD}' | '\u{5C1}' | '\u{5C2}' | '\u{640}')
        || matches!(c, '\u{64B}'..='\u{65F}' | '\u{670}');
    let is_invisible = matches!(c, '\u{AD}' | '\u{200B}'..='\u{200F}' | '\u{202A}'..='\u{202E}')
        || matches!(c, '\u{2060}'..='\u{2069}' | '\u{FEFF}');
    is_apostrophe || is_accent || is_vowel_point || is_invisible
}

/// A query. It matches a record that contains each of its words, in any order.
#[derive(Clone, Debug, Default)]
pub struct SearchQuery {
    /// The spellings of each word.
    words: Vec<Vec<String>>,
    /// The whole query, if it has no letters and so may be a phone number.
    number: Option<String>,
}

/// How well a record matches. Better matches sort first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MatchRank {
    /// Each word is a word of the name.
    Word,
    /// Each word begins a word of the name.
    Prefix,
    /// Each word occurs somewhere in the record.
    Anywhere,
}

impl SearchQuery {
    /// Parses what a user typed. Commas and angle brackets separate words, so that "Roux, Émile"
    /// and an address copied from an email both match.
    pub fn new(field: &str, text: &str) -> Result<SearchQuery, FieldError> {
        if text.chars().count() > QUERY_CHARS_MAX {
            let detail = format!("must have at most {QUERY_CHARS_MAX} characters");
            return Err(wrong(field, detail).with_key(ErrorKey::TooLong { max: QUERY_CHARS_MAX }));
        }
        let folded = fold(text);
        let words = folded.split([' ', ',', ';', '"', '<', '>', '(', ')']);
        let words = words.filter(|w| !w.is_empty()).map(spellings).collect();
        let number = (!folded.contains(char::is_alphabetic)).then_some(folded);
        Ok(SearchQuery { words, number })
    }

    /// Whether it is this phone number, with or without the country code.
    pub fn is_phone(&self, phone: &str) -> bool {
        self.number.as_ref().is_some_and(|number| crate::hiring::phone::is_same(number, phone))
    }

    /// Whether it has no words. Such a query matches everything.
    pub fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    /// Matches a record by its name and any other searchable text.
    pub fn rank(&self, name: &str, other: &str) -> Option<MatchRank> {
        let (name, other) = (fold(name), fold(other));
        let rank = |word: &String| {
            let word = word.as_str();
            if name.split(' ').any(|part| part == word) {
                Some(MatchRank::Word)
            } else if name.split(' ').any(|part| part.starts_with(word)) {
                Some(MatchRank::Prefix)
            } else {
                (name.contains(word) || other.contains(word)).then_some(MatchRank::Anywhere)
            }
        };
        let best = |word: &[String]| word.iter().filter_map(rank).min();
        self.words.iter().try_fold(MatchRank::Word, |worst, word| Some(worst.max(best(word)?)))
    }
}
