//! Selects the distinctive words and names that identify a statement's subject.

use std::ops::Range;
use std::sync::LazyLock;

use super::super::text::lexicon::{WordClass, WordList, stem_hash};
use super::super::text::{Document, Punctuation};

/// Stems that occur in more than 1 in 20 answers. They never link two statements.
static COMMON: LazyLock<Vec<u32>> = LazyLock::new(|| sorted(include_str!("plain-words.txt")));

/// Stems that occur in more than 1 in 250 answers.
static USUAL: LazyLock<Vec<u32>> = LazyLock::new(|| sorted(include_str!("usual-words.txt")));

fn sorted(words: &str) -> Vec<u32> {
    let mut stems: Vec<u32> = words.split_whitespace().map(stem_hash).collect();
    stems.sort_unstable();
    stems
}

/// How distinctive a stem is, from 0 (common) to 2 (rare).
pub(super) fn weight(stem: u32) -> usize {
    match () {
        () if COMMON.binary_search(&stem).is_ok() => 0,
        () if USUAL.binary_search(&stem).is_ok() => 1,
        () => 2,
    }
}

/// The content stems without the common ones, in order.
pub(super) fn stems(document: &Document, words: impl IntoIterator<Item = usize>) -> Vec<u32> {
    let all = all_stems(document, words).into_iter();
    all.filter(|stem| COMMON.binary_search(stem).is_err()).collect()
}

/// The stems of all content words, in order.
pub(super) fn all_stems(document: &Document, words: impl IntoIterator<Item = usize>) -> Vec<u32> {
    const STOP_WORDS: WordClass = WordClass::FUNCTION.or(WordClass::FILLER).or(WordClass::NUMBER);
    let words = words.into_iter();
    let content_words =
        words.filter(|&at| !document.bits_at(at).any(STOP_WORDS) && !document.tokens[at].number);
    content_words.map(|at| document.tokens[at].stem).collect()
}

/// Generic words in the names of organisations and places.
const KINDS: WordList = WordList::of(
    "school hospital hotel bank university college clinic centre center institute ltd street road \
     city group county nhs",
);

/// The stems of proper names: words capitalised for a reason other than starting a sentence.
pub(super) fn names(document: &Document, words: Range<usize>) -> Vec<u32> {
    let begins = |at: usize| at == 0 || document.tokens[at - 1].after >= Punctuation::Stop;
    words
        .into_iter()
        .filter(|&at| document.tokens[at].capital && !document.bits_at(at).any(WordClass::MONTH))
        .filter(|&at| !begins(at) || document.bits_at(at) == WordClass::default())
        .filter(|&at| !KINDS.has(document.fold_at(at)))
        .flat_map(|at| stems(document, at..at + 1))
        .collect()
}

/// All names in a text.
pub(super) fn all_names(document: &Document) -> Vec<u32> {
    names(document, 0..document.tokens.len())
}

/// Whether the clause around these words is a wish, a plan or a feeling rather than a fact.
pub(super) fn is_loose(document: &Document, words: Range<usize>) -> bool {
    const LOOSE: WordList = WordList::of(
        "would wouldn't if wish felt feels wanted want hope hoped plan planned goal target aim \
         should could might maybe will i'll we'll joke pretend imagine",
    );
    let sentence = document.sentence_at(words.start);
    let marked = |at: &usize| document.tokens[*at].after >= Punctuation::Comma;
    let start =
        (sentence.start..words.start).rev().find(marked).map_or(sentence.start, |at| at + 1);
    let end = (words.end.max(1) - 1..sentence.end).find(marked).map_or(sentence.end, |at| at + 1);
    (start..end).any(|at| LOOSE.has(document.fold_at(at)))
}
