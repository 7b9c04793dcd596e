//! Writes a text out as it is spoken: ASCII words, one space between them, and `, . ? !`.
//!
//! Initialisms keep their capitals, because the lexicon decides which of them are spelled.

use std::sync::LazyLock;

use icu_normalizer::DecomposingNormalizerBorrowed;
use unicode_properties::{GeneralCategoryGroup, UnicodeGeneralCategory};

use super::numbers;

/// A longer run of letters is read as several words.
const WORD_CHARS_MAX: usize = 40;

/// Written and spoken forms, the longest first.
static ABBREVIATIONS: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    let lines = include_str!("../../../assets/speech/abbreviations.txt").lines();
    let mut all: Vec<_> = lines.filter_map(|line| line.split_once(" = ")).collect();
    all.sort_by_key(|(written, _)| std::cmp::Reverse(written.len()));
    all
});

pub(super) fn normalise(text: &str) -> String {
    let text = fold(text);
    let (mut spoken, mut rest) = (Spoken::default(), text.as_str());
    while !rest.is_empty() {
        let before = text[..text.len() - rest.len()].chars().next_back().unwrap_or(' ');
        rest = spoken.read(before, rest);
    }
    spoken.0
}

/// Removes accents and typography. Characters without a reading become spaces.
fn fold(text: &str) -> String {
    let mut folded = String::new();
    for c in text.chars() {
        match c {
            '’' | '‘' | 'ʼ' | '´' | '`' => folded.push('\''),
            '‐' | '‑' | '‒' | '–' | '−' => folded.push('-'),
            '—' | '―' | '•' | '·' | '|' => folded.push_str(", "),
            '£' | '€' | '¥' | '₹' | '°' | '×' | '²' => folded.push(c),
            '¼'..='¾' | '⅓' | '⅔' => {
                let follows_whole = folded.ends_with(|c: char| c.is_ascii_digit());
                folded.push_str(if follows_whole { " and " } else { " " });
                push_unaccented(&mut folded, c);
            }
            'ß' => folded.push_str("ss"),
            'æ' | 'Æ' => folded.push_str("ae"),
            'œ' | 'Œ' => folded.push_str("oe"),
            'þ' | 'Þ' | 'ð' => folded.push_str("th"),
            'ø' | 'Ø' => folded.push('o'),
            'ł' | 'Ł' => folded.push('l'),
            'đ' | 'Đ' => folded.push('d'),
            'ı' => folded.push('i'),
            '\u{ad}' | '\u{200c}' | '\u{200d}' | '\u{2060}' | '™' => {}
            _ => push_unaccented(&mut folded, c),
        }
    }
    folded
}

fn push_unaccented(folded: &mut String, c: char) {
    for part in DecomposingNormalizerBorrowed::new_nfkd().normalize_iter([c].into_iter()) {
        match part {
            '⁄' => folded.push('/'),
            '\n' | ' '..='~' => folded.push(part),
            _ if part.general_category_group() == GeneralCategoryGroup::Mark => {}
            _ => folded.push(' '),
        }
    }
}

#[derive(Default)]
struct Spoken(String);

impl Spoken {
    /// Reads at least one character of `text`, which follows `before`, and returns the rest.
    fn read<'a>(&mut self, before: char, text: &'a str) -> &'a str {
        if !before.is_ascii_alphanumeric()
            && let Some((words, rest)) = abbreviation(text)
        {
            self.say(&words);
            return rest.strip_prefix('.').filter(|after| !starts_sentence(after)).unwrap_or(rest);
        }

        let last_word = self.0.rsplit(' ').next().unwrap_or_default();
        if let Some((words, rest)) = numbers::read(before, last_word, text) {
            self.say(&words);
            return rest;
        }

        if let Some((word, rest)) = word(text) {
            self.say(word);
            return rest;
        }

        let mut chars = text.chars();
        if let Some(symbol) = chars.next() {
            self.read_symbol(before, symbol, chars.as_str());
        }
        chars.as_str()
    }

    fn read_symbol(&mut self, before: char, symbol: char, rest: &str) {
        let next = rest.chars().next().unwrap_or(' ');
        let before_number = rest.trim_start().starts_with(numbers::starts_amount);
        match symbol {
            '.' if before.is_ascii_alphanumeric() && next.is_ascii_lowercase() => self.say("dot"),
            '.' if before == '.' || next == '.' => self.pause(','),
            '.' | '?' | '!' => self.pause(symbol),
            // A line that was only wrapped goes on in lower case.
            '\n' if !next.is_ascii_lowercase() => self.pause('.'),
            ',' | ';' | ':' | '(' | ')' | '[' | ']' => self.pause(','),
            '-' if before == ' ' && next.is_ascii_digit() => self.say("minus"),
            '-' if before == '-' || before == ' ' && next == ' ' => self.pause(','),
            '&' => self.say("and"),
            '+' => self.say("plus"),
            '@' => self.say("at"),
            '=' => self.say("equals"),
            '%' => self.say("percent"),
            '×' => self.say("times"),
            '²' => self.say("squared"),
            '°' => self.say("degrees"),
            '#' if next.is_ascii_digit() => self.say("number"),
            '~' if before_number => self.say("about"),
            '<' if before_number => self.say("under"),
            '>' if before_number && before != '-' => self.say("over"),
            _ => {}
        }
    }

    fn say(&mut self, words: &str) {
        if !self.0.is_empty() {
            self.0.push(' ');
        }
        self.0.push_str(words);
    }

    /// Of several marks in a row, the first that ends a sentence counts.
    fn pause(&mut self, mark: char) {
        if self.0.ends_with(',') {
            self.0.pop();
        }
        if !self.0.is_empty() && !self.0.ends_with(['.', '?', '!']) {
            self.0.push(mark);
        }
    }
}

fn starts_sentence(text: &str) -> bool {
    text.trim_start().chars().next().is_none_or(|c| c.is_ascii_uppercase())
}

/// The reading of a listed abbreviation or of dotted initials.
/// A final full stop that may end the sentence stays in the rest.
fn abbreviation(text: &str) -> Option<(String, &str)> {
    let listed = ABBREVIATIONS.iter().find_map(|(written, spoken)| {
        let bare = written.trim_end_matches('.');
        let (start, rest) = text.split_at_checked(bare.len())?;
        let any_case = !bare.contains(char::is_uppercase);
        let matches =
            (start == bare || any_case && start.eq_ignore_ascii_case(bare)) && ends_word(rest);
        let after_stop = rest.strip_prefix('.').filter(|_| written.ends_with('.'));
        matches.then(|| ((*spoken).to_owned(), after_stop.unwrap_or(rest)))
    });

    listed.or_else(|| {
        let is_initial = |part: &&str| part.len() == 1 && part.starts_with(char::is_alphabetic);
        let dotted = text.split(|c: char| c != '.' && !c.is_ascii_alphanumeric()).next()?;
        let initials: Vec<&str> = dotted.split('.').take_while(is_initial).collect();
        (initials.len() > 1)
            .then(|| (initials.join(" ").to_uppercase(), &text[2 * initials.len() - 1..]))
    })
}

pub(super) fn ends_word(rest: &str) -> bool {
    !rest.starts_with(|c: char| c.is_ascii_alphanumeric())
}

/// Letters, with the apostrophes between them.
fn word(text: &str) -> Option<(&str, &str)> {
    let bytes = text.as_bytes();
    let is_letter = |at: usize| bytes.get(at).is_some_and(u8::is_ascii_alphabetic);
    let is_inner_apostrophe = |at: usize| at > 0 && bytes[at] == b'\'' && is_letter(at + 1);
    let limit = bytes.len().min(WORD_CHARS_MAX);
    let length = (0..limit).take_while(|&at| is_letter(at) || is_inner_apostrophe(at)).count();

    let (word, rest) = text.split_at(length);
    (length > 0).then(|| (word.trim_end_matches('\''), rest))
}
