//! Finds the employers and dates that an answer mentions.

use std::ops::Range;

use super::{DateClaimKind, MENTIONS_MAX};
use crate::consistency::topic_words::names;
use crate::scoring::signals::{Amount, AmountUnit, amounts};
use crate::text::dates::date_at;
use crate::text::lexicon::WordList;
use crate::text::{Document, Punctuation};

/// Whether the sentence describes a promotion.
pub(super) fn rises(document: &Document, mut sentence: Range<usize>) -> bool {
    const RISES: WordList = WordList::of("became promoted promotion rose");
    sentence.any(|at| {
        let moved = document.fold_at(at) == "moved" && document.fold_at(at + 1) == "up";
        moved || RISES.has(document.fold_at(at))
    })
}

/// The names in a text that may be an employer's.
pub(super) fn employers(document: &Document, asked: &[u32]) -> Vec<(Range<usize>, Vec<u32>)> {
    let mut found: Vec<(Range<usize>, Vec<u32>)> = Vec::new();
    for at in 0..document.tokens.len() {
        let there = matches!(document.fold_at(at), "there" | "them") && !asked.is_empty();
        let own = if there { asked.to_vec() } else { names(document, at..at + 1) };
        let full = found.len() == MENTIONS_MAX;
        match found.last_mut() {
            _ if own.is_empty() => {}
            // Extend a name only without punctuation, since two employers may be adjacent.
            Some((place, names))
                if place.end == at && document.tokens[at - 1].after < Punctuation::Comma =>
            {
                place.end += 1;
                names.extend(own);
            }
            _ if full => break,
            _ => found.push((at..at + 1, own)),
        }
    }
    found
}

/// The dates and durations in a text.
pub(super) fn times(document: &Document) -> Vec<(Range<usize>, DateClaimKind)> {
    let date = |at: usize| {
        // "At 2015 Main Street"
        let address = at > 0 && document.fold_at(at - 1) == "at";
        let (date, end) = date_at(document, at).filter(|_| !address)?;
        // "March 10-April 12" are days, where a CV would mean years.
        let is_year = |at: usize| {
            document.tokens[at].cut || document.fold_at(at).contains(&date.year.to_string())
        };
        (at..end).any(is_year).then_some((at..end, DateClaimKind::In(date)))
    };
    let mut found: Vec<(Range<usize>, DateClaimKind)> = Vec::new();
    for at in 0..document.tokens.len() {
        let free = found.last().is_none_or(|(last, _)| last.end <= at);
        found.extend(date(at).filter(|_| free && found.len() < MENTIONS_MAX));
    }
    let length = |amount: Amount| {
        // "Three years later" is a point in time.
        const THEN: WordList = WordList::of("later ago before earlier after");
        if THEN.has(document.fold_at(amount.range.end)) {
            return None;
        }
        // "After half a year nobody had seen anything"
        if amount.value % 1000 != 0 {
            return None;
        }
        let unit = document.fold_at(amount.range.end - 1);
        let months = match (amount.unit, unit.trim_end_matches('s')) {
            (AmountUnit::Period(_), "year") => amount.value * 12 / 1000,
            (AmountUnit::Period(_), "month") => amount.value / 1000,
            _ => return None,
        };
        Some((amount.range, DateClaimKind::For(months)))
    };
    found.extend(amounts(document).into_iter().filter_map(length).take(MENTIONS_MAX));
    found
}
