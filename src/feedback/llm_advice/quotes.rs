//! Finds an LLM's quote in its source. Models change case and punctuation, so only the words have
//! to match, and what is shown is always taken from the source.

use std::collections::BTreeSet;

use greenroom_domain::interviews::content_detail::AnswerSpan;

use crate::clauses::{self, Span};

/// A shorter quote is found in almost any text.
const QUOTE_WORDS_MIN: usize = 3;

/// A longer one points at nothing.
const QUOTE_WORDS_MAX: usize = 60;

/// The words of a text in lower case. Invisible characters divide none.
pub(crate) fn words(text: &str) -> Vec<(String, Span)> {
    let mut found: Vec<(String, Span)> = Vec::new();
    let mut is_open = false;
    for (at, letter) in (0..).zip(text.chars()) {
        if matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}') {
            continue;
        }

        let is_letter = letter.is_alphanumeric();
        if is_letter && !is_open {
            found.push((String::new(), (at, at)));
        }
        if let Some((word, span)) = found.last_mut().filter(|_| is_letter) {
            word.extend(letter.to_lowercase());
            span.1 = at + 1;
        }
        is_open = is_letter;
    }
    found
}

/// The first place of a quote in a text.
pub(super) fn locate(quote: &str, text: &str) -> Option<AnswerSpan> {
    let (wanted, all) = (words(quote), words(text));
    let find = |wanted: &[(String, Span)]| {
        if !(QUOTE_WORDS_MIN..=QUOTE_WORDS_MAX).contains(&wanted.len()) {
            return None;
        }

        let is_same = |run: &&[(String, Span)]| run.iter().zip(wanted).all(|(a, b)| a.0 == b.0);
        let run = all.windows(wanted.len()).find(is_same)?;
        Some(AnswerSpan { from: run.first()?.1.0, to: run.last()?.1.1 })
    };

    // A length limit in the reply's schema may have cut the last word.
    find(&wanted).or_else(|| find(wanted.split_last()?.1))
}

/// The percentage of their distinct words that two texts share, of the one that has more.
pub(super) fn shared_percent(one: &str, other: &str) -> usize {
    let distinct = |text: &str| BTreeSet::from_iter(words(text).into_iter().map(|(word, _)| word));
    let (one, other) = (distinct(one), distinct(other));
    100 * one.intersection(&other).count() / one.len().max(other.len()).max(1)
}

/// The sentences and lines of a text, with long ones cut into passages.
pub(crate) fn passages(text: &str) -> Vec<Span> {
    let letters: Vec<char> = text.chars().collect();
    let (mut sentences, mut from) = (Vec::new(), 0);
    for (at, letter) in letters.iter().enumerate() {
        let next = letters.get(at + 1);
        let is_stop = matches!(letter, '.' | '!' | '?') && next.is_some_and(|c| c.is_whitespace());
        if is_stop || *letter == '\n' || next.is_none() {
            sentences.push((from, at as u32 + 1));
            from = at as u32 + 1;
        }
    }
    clauses::passages(text, &sentences)
}
