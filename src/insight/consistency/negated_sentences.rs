//! Detects a sentence that is both affirmed and negated.

use std::collections::BTreeMap;

use greenroom_domain::limit;

use super::super::text::Document;
use super::super::text::lexicon::{WordClass, WordList};
use super::Clash;

/// Words that qualify a denial: "I can't start before June".
const QUALIFIERS: WordList = WordList::of(
    "often always only before until since without just because at once yet then anymore longer",
);

/// Maps a sentence's stems to whether it is negated, and its span.
#[derive(Debug, Default)]
pub(super) struct SentencePolarity(BTreeMap<Vec<u32>, (bool, (u32, u32))>);

impl SentencePolarity {
    pub(super) fn read(document: &Document) -> SentencePolarity {
        let mut sentences = BTreeMap::new();
        for words in document.sentences.iter().take(limit::SENTENCES_COMPARED_MAX) {
            let bits = |at: &usize| document.bits_at(*at);
            let content_words = words.clone().filter(|at| !bits(at).any(WordClass::FUNCTION));
            let mut stems: Vec<u32> = content_words.map(|at| document.tokens[at].stem).collect();
            stems.sort_unstable();
            stems.dedup();
            let denied = words.clone().filter(|at| bits(at).any(WordClass::NOT)).count();
            let limited = || words.clone().any(|at| QUALIFIERS.has(document.fold_at(at)));
            if stems.len() > 1 && (denied == 0 || denied == 1 && !limited()) {
                let place = (denied == 1, document.span(words.clone()));
                sentences.entry(stems).or_insert(place);
            }
        }
        SentencePolarity(sentences)
    }

    pub(super) fn compare(&self, before: &SentencePolarity) -> Vec<Clash> {
        let both = self.0.iter().filter_map(|(words, now)| Some((now, before.0.get(words)?)));
        let clash = |before, now| Clash { before, now, rule: "negation" };
        both.filter(|(now, before)| now.0 != before.0)
            .map(|(now, before)| clash(before.1, now.1))
            .collect()
    }
}
