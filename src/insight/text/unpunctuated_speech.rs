//! Finds sentence boundaries in unpunctuated speech, such as browser recognisers produce, from word
//! times.
//!
//! A silence ends a sentence unless the word before it implies more ("the", "and", "um"), because
//! speakers also pause to find a word. Punctuated text is left unchanged.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::TimedWord;

use super::{Document, Punctuation};
use crate::text::lexicon::WordClass;

/// The shortest silence that can end a sentence. Shorter ones occur between any words.
const SILENCE_MIN: Milli = Milli(600);

/// A text with one sentence end per this many words counts as punctuated.
const WORDS_PER_MARK: usize = 40;

/// Lookahead for matching timed words to tokens, since a recogniser may rewrite numbers.
const LOOK_AHEAD: usize = 4;

/// Word classes that cannot end a sentence.
const PROMISING: WordClass = WordClass::DETERMINER
    .or(WordClass::PREPOSITION)
    .or(WordClass::CONJUNCTION)
    .or(WordClass::FILLER)
    .or(WordClass::I)
    .or(WordClass::WE)
    .or(WordClass::MODAL)
    .or(WordClass::BE);

/// Marks sentence ends at silences if the text has no punctuation.
pub(super) fn mark(document: &mut Document, words: &[TimedWord]) {
    let closed = document.tokens.iter().filter(|token| token.after >= Punctuation::Stop).count();
    if words.len() < 2 || closed * WORDS_PER_MARK > document.tokens.len() {
        return;
    }
    let mut next = 0;
    let mut before: Option<(usize, Milli)> = None;
    for TimedWord(word, start, end) in words {
        let first = word.split(|c: char| !c.is_alphanumeric() && c != '\'' && c != '’').next();
        let wanted = first.unwrap_or_default().to_lowercase().replace('’', "'");
        let reach = next..(next + LOOK_AHEAD).min(document.tokens.len());
        let Some(at) = reach.into_iter().find(|at| document.fold_at(*at) == wanted) else {
            continue;
        };
        if let Some((last, ended)) = before
            && *start - ended >= SILENCE_MIN
            && last + 1 == at
            && !document.bits_at(last).any(PROMISING)
        {
            document.tokens[last].after = Punctuation::Stop;
        }
        next = at + 1;
        before = Some((at, *end));
    }
}

#[cfg(test)]
mod tests;
