//! Detects sentences that paraphrase earlier ones.
//!
//! A sentence with known terms and figures tells a listener nothing new, so it must not count
//! twice. Only content words are compared, because function and everyday words occur everywhere. A
//! new figure or a new verb of change always makes a sentence new.

use std::collections::HashSet;

use super::Document;
use crate::text::lexicon::WordClass;

/// With fewer content words, a sentence can match earlier ones by chance.
const CONTENT_WORDS_MIN: usize = 4;

/// A sentence is new if more than one in this many of its content words is.
const NEW_ONE_IN: usize = 4;

/// Words that carry no content of their own.
const PLAIN: WordClass =
    WordClass::FUNCTION.or(WordClass::EVERYDAY).or(WordClass::FILLER).or(WordClass::VAGUE);

/// Marks every sentence that restates earlier content.
pub(super) fn mark_restated(document: &mut Document) {
    let mut seen_stems: HashSet<u32> = HashSet::with_capacity(document.tokens.len());
    for index in 0..document.sentences.len() {
        let range = document.sentences[index].clone();
        let (mut content, mut new, mut news) = (0, 0, false);
        for token in &document.tokens[range.clone()] {
            let figure = token.number || token.bits.any(WordClass::NUMBER);
            let change = token.bits.any(WordClass::CHANGE);
            if !figure && !change && token.bits.any(PLAIN.or(WordClass::HEDGE)) {
                continue;
            }
            content += 1;
            let fresh = !seen_stems.contains(&token.stem);
            new += usize::from(fresh);
            news |= fresh && (figure || change);
        }
        let restated = content >= CONTENT_WORDS_MIN && !news && new * NEW_ONE_IN <= content;
        if restated && !document.is_repeat(&range) {
            document.restated.push(range.start);
        }
        for token in &mut document.tokens[range] {
            seen_stems.insert(token.stem);
            token.repeated |= restated;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::lexicon::Lexicon;

    fn repeated(text: &str) -> Vec<bool> {
        let document = Document::read(&Lexicon::new(), text);
        document.sentences.iter().map(|range| document.is_repeat(range)).collect()
    }

    #[test]
    fn the_same_content_in_another_order_is_a_repetition() {
        let original =
            "I moved the invoice archive of the branch into a searchable cellar register.";
        let again = "So the searchable register in the cellar was the branch's invoice archive.";
        assert_eq!(repeated(&format!("{original} {again}")), [false, true]);
    }

    #[test]
    fn new_figure_change_or_terms_are_not_a_repetition() {
        let original =
            "I moved the invoice archive of the branch into a searchable cellar register.";
        for news in [
            "The invoice archive register of the branch holds 900 binders.",
            "With the archive register of the branch invoice errors fell.",
            "The archive register also let the auditors reconcile deliveries.",
        ] {
            assert_eq!(repeated(&format!("{original} {news}")), [false, false], "{news}");
        }
    }
}
