//! Word overlap between an answer and the expected answer to a factual question.
//!
//! The measure is the share of the expected terms that the answer uses. Terms that the question
//! gives away count little. A term counts half if only one side negates it, and not at all if a
//! comparison gives it to the wrong subject ("TCP is connectionless").

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::quote;
use crate::text::lexicon::{WordClass, WordList, small_number, stem_hash};
use crate::text::{Document, Punctuation};

/// An answer, indexed by its terms.
pub(super) struct LexicalOverlap<'a> {
    answer: &'a Document,
    /// The uses of each term in the answer, under both of its keys.
    uses: BTreeMap<u32, BTreeSet<TermUse>>,
    /// The keys of the question's terms.
    given: BTreeSet<u32>,
    /// The things that the question compares; empty if it is not a comparison.
    subjects: BTreeSet<u32>,
}

/// A word that carries content.
#[derive(Clone, Copy)]
struct Term {
    /// Its stem and its prefix. The prefix matches "iterative" with "iteration".
    keys: [u32; 2],
    used: TermUse,
}

/// Where and how a term is used.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct TermUse {
    sentence: usize,
    negated: bool,
    /// Which of the compared things its clause is about.
    subject: Option<u32>,
}

/// Function words that can be the point of a factual answer.
const MEANINGFUL: WordList = WordList::of("more less most least same before after up down yes one");

const COMPARES: WordList = WordList::of(
    "difference differences differ differs different compare compared versus vs distinguish",
);

/// The weights of a term that the question gives away, and of any other.
const GIVEN_WEIGHT: i64 = 1;
const NEW_WEIGHT: i64 = 4;

/// The credit for a term that is used as expected. A negation mismatch earns half.
const FULL: i64 = 2;

/// Length of the prefix key.
const PREFIX_CHARS: usize = 5;

/// The scope of a negation in words, within its clause.
const NEGATION_WORDS: usize = 3;

/// One sentence must have this share of a point's terms, in per cent, to cover it.
const COVERED_PERCENT: i64 = 80;

impl<'a> LexicalOverlap<'a> {
    pub(super) fn new(
        question: Option<&Document>,
        expected: &[&Document],
        answer: &'a Document,
    ) -> LexicalOverlap<'a> {
        let asked = question.map(|question| terms(question, &BTreeSet::new())).unwrap_or_default();
        let given: BTreeSet<u32> = asked.iter().flat_map(|term| term.keys).collect();
        let compares = question.is_some_and(|question| {
            question.tokens.iter().any(|token| COMPARES.has(question.fold(token)))
        });
        let subjects = if compares { subjects(expected, &given) } else { BTreeSet::new() };
        let mut uses: BTreeMap<u32, BTreeSet<TermUse>> = BTreeMap::new();
        for Term { keys, used } in terms(answer, &subjects) {
            for key in keys {
                uses.entry(key).or_default().insert(used);
            }
        }
        LexicalOverlap { answer, uses, given, subjects }
    }

    /// The score in thousandths of a point; `None` if the expected texts have no terms.
    pub(super) fn score(&self, expected: &[&Document]) -> Option<i64> {
        let mut best: BTreeMap<u32, (i64, i64)> = BTreeMap::new();
        for term in expected.iter().flat_map(|text| self.expected_terms(text)) {
            let credit = self.uses_of(&term).map(|used| credit(&term, used)).max().unwrap_or(0);
            let (_, known) = best.entry(term.keys[0]).or_insert((self.weight(&term), 0));
            *known = credit.max(*known);
        }
        let whole: i64 = best.values().map(|(weight, _)| weight * FULL).sum();
        let found: i64 = best.values().map(|(weight, credit)| weight * credit).sum();
        // A correct answer in the speaker's own words has only about half of the expected terms,
        // so the first ones count most: a share s scores 1 - (1 - s)².
        let missing = whole - found;
        (100_000 * (whole * whole - missing * missing)).checked_div(whole * whole)
    }

    /// The sentence of the answer that states this point in nearly the same terms.
    pub(super) fn covering(&self, point: &Document) -> Option<(u32, u32)> {
        let terms = self.expected_terms(point);
        let whole: i64 = terms.iter().map(|term| self.weight(term)).sum();
        let mut sentences: BTreeMap<usize, i64> = BTreeMap::new();
        for term in &terms {
            let mut credits: BTreeMap<usize, i64> = BTreeMap::new();
            for used in self.uses_of(term) {
                let known = credits.entry(used.sentence).or_default();
                *known = credit(term, used).max(*known);
            }
            for (sentence, credit) in credits {
                // One term that is negated or misattributed rules the sentence out.
                let points = if credit == FULL { self.weight(term) } else { -whole };
                *sentences.entry(sentence).or_default() += points;
            }
        }
        let (sentence, found) = sentences.into_iter().rev().max_by_key(|(_, found)| *found)?;
        // Repeating the question covers nothing.
        let has_new_terms = terms.iter().any(|term| self.weight(term) == NEW_WEIGHT);
        (has_new_terms && found * 100 >= whole * COVERED_PERCENT)
            .then(|| quote(self.answer, self.answer.sentences[sentence].clone()))
    }

    /// The terms of an expected text, each use once, which bounds the work by the answer's length.
    fn expected_terms(&self, text: &Document) -> Vec<Term> {
        let (mut terms, mut seen) = (terms(text, &self.subjects), BTreeSet::new());
        terms.retain(|Term { keys, used }| seen.insert((keys[0], used.negated, used.subject)));
        terms
    }

    fn uses_of(&self, term: &Term) -> impl Iterator<Item = &TermUse> {
        term.keys.into_iter().filter_map(|key| self.uses.get(&key)).flatten()
    }

    fn weight(&self, term: &Term) -> i64 {
        let is_given = term.keys.iter().any(|key| self.given.contains(key));
        if is_given { GIVEN_WEIGHT } else { NEW_WEIGHT }
    }
}

fn credit(expected: &Term, found: &TermUse) -> i64 {
    match (expected.used.subject, found.subject) {
        (Some(expected), Some(found)) if expected != found => 0,
        _ if expected.used.negated != found.negated => FULL / 2,
        _ => FULL,
    }
}

/// The question's terms that start clauses of the expected answer, if there are at least two.
fn subjects(expected: &[&Document], given: &BTreeSet<u32>) -> BTreeSet<u32> {
    let mut subjects = BTreeSet::new();
    for text in expected {
        for clause in text.sentences.iter().flat_map(|sentence| clauses(text, sentence)) {
            let first = clause.filter_map(|at| keys(text, at)).next();
            subjects.extend(first.map(|keys| keys[0]).filter(|key| given.contains(key)));
        }
    }
    if subjects.len() < 2 {
        subjects.clear();
    }
    subjects
}

fn terms(text: &Document, subjects: &BTreeSet<u32>) -> Vec<Term> {
    let named = |range: Range<usize>| -> BTreeSet<u32> {
        let stems = range.map(|at| text.tokens[at].stem);
        stems.filter(|stem| subjects.contains(stem)).collect()
    };
    let (mut terms, mut subject) = (Vec::new(), None);
    for (sentence, range) in text.sentences.iter().enumerate() {
        // A clause that names no subject continues the last one, unless its sentence names one.
        if !named(range.clone()).is_empty() {
            subject = None;
        }
        for clause in clauses(text, range) {
            let named = named(clause.clone());
            if !named.is_empty() {
                subject = named.first().copied().filter(|_| named.len() == 1);
            }
            for at in clause.clone() {
                let mut before = at.saturating_sub(NEGATION_WORDS).max(clause.start)..at;
                let negated = before.any(|at| text.bits_at(at).any(WordClass::NOT));
                let used = TermUse { sentence, negated, subject };
                terms.extend(keys(text, at).map(|keys| Term { keys, used }));
            }
        }
    }
    terms
}

/// A sentence, cut at punctuation and before conjunctions.
fn clauses(text: &Document, sentence: &Range<usize>) -> Vec<Range<usize>> {
    let (mut clauses, mut start) = (Vec::new(), sentence.start);
    for end in sentence.start + 1..=sentence.end {
        let is_cut = text.tokens[end - 1].after >= Punctuation::Comma
            || text.bits_at(end).any(WordClass::CONJUNCTION);
        if is_cut || end == sentence.end {
            clauses.push(start..end);
            start = end;
        }
    }
    clauses
}

/// The keys of a token that carries content. All negations are one term, as are "two" and "2".
fn keys(text: &Document, at: usize) -> Option<[u32; 2]> {
    let token = &text.tokens[at];
    let word = text.fold(token);
    if token.bits.any(WordClass::NOT) {
        return Some([stem_hash("not"); 2]);
    }
    if let Some((number, _)) = small_number(word) {
        return Some([stem_hash(&number.to_string()); 2]);
    }
    if token.bits.any(WordClass::FUNCTION.or(WordClass::FILLER)) && !MEANINGFUL.has(word) {
        return None;
    }
    if token.number {
        return Some([token.stem; 2]);
    }
    let prefix: String = word.chars().take(PREFIX_CHARS).collect();
    Some([token.stem, stem_hash(&prefix)])
}
