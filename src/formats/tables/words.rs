//! Compares headings whatever their case, accents and character width.

use std::collections::HashSet;
use std::sync::OnceLock;

use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};

/// Words that are separated by spaces, in their usual spelling.
pub(crate) struct WordList {
    text: &'static str,
    keys: OnceLock<HashSet<String>>,
}

impl WordList {
    pub(crate) const fn new(text: &'static str) -> WordList {
        WordList { text, keys: OnceLock::new() }
    }

    /// Whether it lists a word that is already folded.
    pub(crate) fn has(&self, word: &str) -> bool {
        self.keys().contains(word)
    }

    /// Whether one of its words is a part of a folded text.
    pub(crate) fn occurs_in(&self, text: &str) -> bool {
        self.keys().iter().any(|word| text.contains(word.as_str()))
    }

    fn keys(&self) -> &HashSet<String> {
        self.keys.get_or_init(|| self.text.split_whitespace().map(key).collect())
    }
}

/// A text in lower case, without accents or Arabic vowel signs, and with ASCII digits.
pub(crate) fn fold(text: &str) -> String {
    if text.is_ascii() {
        return text.to_ascii_lowercase();
    }
    let is_kept = |c: &char| !matches!(c, '\u{300}'..='\u{36f}' | '\u{64b}'..='\u{655}');
    let plain = |c: char| match c {
        'ı' => 'i',
        'ς' => 'σ',
        '\u{660}'..='\u{669}' | '\u{6f0}'..='\u{6f9}' => {
            char::from_digit(u32::from(c) % 16, 10).unwrap_or(c)
        }
        _ => c,
    };
    let parts = DecomposingNormalizerBorrowed::new_nfkd().normalize(text).to_lowercase();
    let kept: String = parts.chars().filter(is_kept).map(plain).collect();
    ComposingNormalizerBorrowed::new_nfc().normalize(&kept).into_owned()
}

/// The folded letters and digits of a text.
pub(crate) fn key(text: &str) -> String {
    fold(text).replace(|c: char| !c.is_alphanumeric(), "")
}
