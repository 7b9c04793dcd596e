//! Sentence splitting.

use std::ops::Range;

use super::lexicon::WordClass;
use super::{Document, Punctuation};

/// A longer sentence is probably unpunctuated speech, and is split at discourse markers.
const SENTENCE_WORDS_MAX: usize = 45;

/// Hard limit on sentence length. Rules scan a sentence repeatedly, and their work must stay
/// proportional to the text.
const SENTENCE_WORDS_LIMIT: usize = 200;

/// Minimum length of a piece split off at a discourse marker.
const PIECE_WORDS_MIN: usize = 8;

/// Splits the tokens into sentences.
pub(super) fn split(document: &Document) -> Vec<Range<usize>> {
    let mut sentences = Vec::new();
    let mut start = 0;
    for (at, token) in document.tokens.iter().enumerate() {
        let next = document.tokens.get(at + 1);
        // A repetition is a sentence of its own, regardless of punctuation.
        let turns = next.is_none_or(|next| next.repeated != token.repeated);
        if token.after >= Punctuation::Stop || turns {
            push_sentence(document, start..at + 1, &mut sentences);
            start = at + 1;
        }
    }
    sentences
}

fn push_sentence(document: &Document, whole: Range<usize>, sentences: &mut Vec<Range<usize>>) {
    let mut start = whole.start;
    if whole.len() > SENTENCE_WORDS_MAX {
        for at in whole.clone() {
            let long_enough = at - start >= PIECE_WORDS_MIN && whole.end - at >= PIECE_WORDS_MIN;
            let full = at - start == SENTENCE_WORDS_LIMIT;
            if full || (long_enough && can_start_sentence(document, at)) {
                sentences.push(start..at);
                start = at;
            }
        }
    }
    sentences.push(start..whole.end);
}

/// Whether a spoken sentence may begin at this token.
fn can_start_sentence(document: &Document, at: usize) -> bool {
    let next = document.bits_at(at + 1);
    match document.fold_at(at) {
        "and" | "but" | "so" | "then" => {
            next.any(WordClass::I.or(WordClass::WE).or(WordClass::PRONOUN))
                || document.fold_at(at + 1) == "then"
        }
        "okay" | "anyway" | "finally" | "eventually" => true,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::super::lexicon::Lexicon;
    use super::*;

    fn cut(text: &str) -> Vec<String> {
        let document = Document::read(&Lexicon::new(), text);
        let points: Vec<char> = text.chars().collect();
        let piece = |range: &Range<usize>| {
            let (from, to) = document.span(range.clone());
            points[from as usize..to as usize].iter().collect()
        };
        document.sentences.iter().map(piece).collect()
    }

    #[test]
    fn titles_decimals_and_names_with_points_do_not_end_a_sentence() {
        assert_eq!(
            cut("Dr. Lin used Node.js for 2.5 years. It paid off"),
            ["Dr. Lin used Node.js for 2.5 years", "It paid off"]
        );
    }

    #[test]
    fn unpunctuated_speech_is_split_at_discourse_markers() {
        let spoken = "the portal was slow for everybody in the branch every morning ".repeat(2)
            + "so i traced the calls to one report that ran at nine and then i moved it to the "
            + "night and then we told the branches about it and the calls went away";
        assert!(cut(&spoken).len() >= 3, "{:?}", cut(&spoken));
    }
}
