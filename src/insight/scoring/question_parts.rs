//! Splits a question into the separate things that it asks for.

use std::ops::Range;

use crate::text::lexicon::WordList;
use crate::text::{Document, Punctuation};

const ASKS: WordList = WordList::of("what how why when where which who whom whose whether");

const ASKS_AFTER_AND: WordList = WordList::of(
    "did do does would could can will have has had are is was were say tell describe explain give",
);

const REQUESTS: WordList = WordList::of("share talk walk name think");

/// The token range of each request. A preface before the first is skipped.
pub(crate) fn request_ranges(question: &Document) -> Vec<Range<usize>> {
    const AND: WordList = WordList::of("and or");
    let word = |at| question.fold_at(at);
    let mut starts = Vec::new();
    for sentence in question.sentences.iter().filter(|sentence| !sentence.is_empty()) {
        let first = word(sentence.start);
        let ends = question.tokens[sentence.end - 1].after;
        if ends == Punctuation::Question
            || [ASKS, ASKS_AFTER_AND, REQUESTS].iter().any(|list| list.has(first))
        {
            starts.push(sentence.start);
        }
        starts.extend((sentence.start + 1..sentence.end).filter(|at| {
            let joined = AND.has(word(at - 1));
            let parted = joined || question.tokens[at - 1].after == Punctuation::Comma;
            parted && ASKS.has(word(*at)) || joined && ASKS_AFTER_AND.has(word(*at))
        }));
    }
    let ends: Vec<usize> = starts.iter().skip(1).copied().chain([question.tokens.len()]).collect();
    starts.into_iter().zip(ends).map(|(start, end)| start..end).collect()
}
