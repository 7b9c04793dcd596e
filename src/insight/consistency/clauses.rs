//! Splits a text into clauses, each with one subject and polarity.

use std::ops::Range;

use greenroom_domain::limit;

use super::super::text::lexicon::{WordClass, WordList};
use super::super::text::{Document, Punctuation};

/// A clause.
#[derive(Clone, Debug)]
pub(super) struct StatedClause {
    pub(super) words: Range<usize>,
    /// Whether it is about the speaker. Everything in a CV is.
    pub(super) own: bool,
    /// Its first negation.
    pub(super) not: Option<usize>,
}

/// Words that make a statement a condition, a wish or a plan.
pub(super) const OPEN: WordList = WordList::of(
    "if would i'd we'd could should might wish want wanted wants hope hoped imagine suppose \
     unless whether maybe perhaps almost nearly asked thought until plan \
     started starting learning think depends",
);

/// Conjunctions that start a new clause if a subject follows.
const JOINTS: WordList =
    WordList::of("and but because so when while where which that as then although");

const SUBJECT: WordClass =
    WordClass::I.or(WordClass::WE).or(WordClass::PRONOUN).or(WordClass::DETERMINER);

/// The clauses that state facts. Questions, wishes and suppositions are skipped.
pub(super) fn read(document: &Document, cv: bool) -> Vec<StatedClause> {
    let mut pieces = Vec::new();
    for sentence in document.sentences.iter().take(limit::SENTENCES_COMPARED_MAX) {
        let mut start = sentence.start;
        for next in sentence.start + 1..=sentence.end {
            let marked = document.tokens[next - 1].after >= Punctuation::Comma;
            let turns =
                JOINTS.has(document.fold_at(next)) && document.bits_at(next + 1).any(SUBJECT);
            if next == sentence.end || marked || turns {
                pieces.extend(piece(document, start..next, cv));
                start = next;
            }
        }
    }
    pieces
}

fn piece(document: &Document, words: Range<usize>, cv: bool) -> Option<StatedClause> {
    let asked = document.tokens[words.end - 1].after == Punctuation::Question;
    // "I never did until now" is not a plan.
    let open = |at: usize| OPEN.has(document.fold_at(at)) && document.fold_at(at + 1) != "now";
    if asked || words.clone().any(open) {
        return None;
    }
    // "Our tester" is not the speaker.
    let mine = |at: usize| match document.fold_at(at) {
        "me" => true,
        "our" | "ours" => false,
        _ => document.bits_at(at).any(WordClass::I.or(WordClass::WE)),
    };
    let own = cv || words.clone().any(mine);
    let not = words.clone().find(|&at| document.bits_at(at).any(WordClass::NOT));
    Some(StatedClause { words, own, not })
}
