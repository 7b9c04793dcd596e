//! Detects which kit questions were asked, from the content words that the interviewers used.

use greenroom_domain::fixed_point::Milli;
use serde::Serialize;

use crate::text::Document;
use crate::text::inverted_index::InvertedIndex;
use crate::text::lexicon::{Lexicon, WordClass};

/// How closely the interviewers followed the kit.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Adherence {
    /// The percentage of kit questions asked.
    pub share: Milli,
    /// Indexes of the kit's questions that were asked.
    pub asked: Vec<usize>,
    /// Indexes of those that were not.
    pub missed: Vec<usize>,
}

/// Interviewers shorten and reorder a question, so two in three of its content words are enough.
const WORDS_MATCHED: usize = 2;
const WORDS_ALL: usize = 3;

/// Compares the interviewers' turns with the kit's questions.
pub(super) fn compare(lexicon: &Lexicon, spoken: &[Document], kit: &[&str]) -> Adherence {
    let spoken_stems: Vec<Vec<u32>> = spoken.iter().map(content).collect();
    let spoken_stems = InvertedIndex::of(spoken_stems.iter().map(Vec::as_slice));
    let asked = |question: &&str| {
        let wanted = content(&Document::read(lexicon, question));
        let mut matches = vec![0; spoken.len()];
        for stem in &wanted {
            let with = spoken_stems.with(*stem);
            lexicon.effort().take(with.len());
            with.for_each(|turn| matches[turn] += 1);
        }
        matches
            .iter()
            .any(|matches| *matches > 0 && matches * WORDS_ALL >= wanted.len() * WORDS_MATCHED)
    };
    let (asked, missed): (Vec<usize>, Vec<usize>) =
        (0..kit.len()).partition(|index| asked(&kit[*index]));
    let share = Milli(asked.len() as i64 * 100_000 / kit.len().max(1) as i64);
    Adherence { share, asked, missed }
}

/// The sorted stems of a question's content words.
fn content(document: &Document) -> Vec<u32> {
    const STOP_WORDS: WordClass = WordClass::FUNCTION.or(WordClass::FILLER).or(WordClass::ASK);
    let content_words = document.tokens.iter().filter(|token| !token.bits.any(STOP_WORDS));
    let mut stems: Vec<u32> = content_words.map(|token| token.stem).collect();
    stems.sort_unstable();
    stems.dedup();
    stems
}
