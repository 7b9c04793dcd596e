//! Checks what an answer says against its question's rubric.
//!
//! `lexical` is the check without a model. `verdicts` turns the output of an entailment model,
//! which runs elsewhere, into a result.
//!
//! **Invariant:** word overlap scores only answers to factual questions. On stories and plans it
//! would reward reciting the rubric.

mod lexical;
mod verdicts;

#[cfg(test)]
mod tests;

use std::ops::Range;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::QuestionType;
use greenroom_domain::interviews::content_check::{
    CheckMethod, Content, PointStatus, Rubric, RubricPoint,
};
use greenroom_domain::limit;
pub use verdicts::{ContentTask, EntailmentVerdict};

use super::text::lexicon::{Lexicon, WordClass};
use super::text::{Document, cut};

/// An answer with its question and rubric.
#[derive(Clone, Copy)]
pub(super) struct ContentSubject<'a> {
    pub(super) lexicon: &'a Lexicon,
    pub(super) rubric: &'a Rubric,
    pub(super) question: Option<&'a Document>,
    pub(super) answer: &'a Document,
    /// The kind of question, as its kit declares it.
    pub(super) declared: Option<QuestionType>,
    /// The kind of question, as the engine classifies it.
    pub(super) asks: QuestionType,
}

/// A shorter sentence of a reference, such as "Yes.", is not a statement by itself.
const STATEMENT_WORDS_MIN: usize = 3;

impl ContentSubject<'_> {
    /// The rubric's points, all unchecked, as a checklist for the speaker.
    pub(super) fn unchecked(&self) -> Content {
        let point = |text: &String| RubricPoint::new(text, PointStatus::Unknown, None);
        Content {
            points: self.points().iter().map(point).collect(),
            has_reference: self.reference().is_some(),
            ..Content::default()
        }
    }

    /// The check without a model.
    pub(super) fn check(&self) -> Content {
        let mut content = self.unchecked();
        if !self.is_factual() {
            return content;
        }
        let read = |text: &str| Document::read(self.lexicon, text);
        let points: Vec<Document> = content.points.iter().map(|point| read(&point.text)).collect();
        // Without `looks_for`, the points already are the reference.
        let reference = self.reference().filter(|_| !self.rubric.looks_for.is_empty()).map(read);
        let expected: Vec<&Document> = points.iter().chain(&reference).collect();
        let overlap = lexical::LexicalOverlap::new(self.question, &expected, self.answer);
        let Some(score) = overlap.score(&expected) else { return content };
        for (point, document) in content.points.iter_mut().zip(&points) {
            if let Some(sentence) = overlap.covering(document) {
                *point = RubricPoint::new(&point.text, PointStatus::Covered, Some(sentence));
            }
        }
        Content { method: CheckMethod::Lexical, score: Some(Milli(score)), ..content }
    }

    /// Whether the question has right and wrong answers.
    fn is_factual(&self) -> bool {
        self.reference().is_some()
            || self.asks == QuestionType::Knowledge && self.has_impersonal_points()
    }

    /// Whether the points state facts that an answer can get wrong. That includes the facts behind
    /// a procedure ("a one-way hash"), but nothing about the speaker.
    fn can_be_contradicted(&self) -> bool {
        let is_procedure = matches!(
            self.asks,
            QuestionType::Design | QuestionType::Hypothetical | QuestionType::Habit
        );
        self.is_factual() || is_procedure && self.has_impersonal_points()
    }

    fn has_impersonal_points(&self) -> bool {
        let mut points = self.rubric.looks_for.iter().take(limit::CONTENT_POINTS_MAX);
        !points.any(|point| self.is_personal(point))
    }

    /// The reference, if it states facts. One that tells a story or a plan is only an example.
    fn reference(&self) -> Option<&str> {
        let is_factual = |asks| matches!(asks, QuestionType::Knowledge | QuestionType::Fact);
        self.rubric.reference.as_deref().filter(|text| match self.declared {
            _ if text.trim().is_empty() => false,
            Some(declared) => is_factual(declared),
            None => is_factual(self.asks) || !self.is_personal(text),
        })
    }

    /// Whether a text speaks in the first person singular.
    fn is_personal(&self, text: &str) -> bool {
        let document = Document::read(self.lexicon, text);
        // Capitalisation distinguishes "I" from "a[i]", and a following space from "I/O".
        let mut words = document.tokens.iter().filter(|token| token.capital);
        words.any(|token| token.bits.any(WordClass::I) && token.after == Default::default())
    }

    /// `looks_for`, or else the statements of the reference.
    fn points(&self) -> Vec<String> {
        match &self.rubric.reference {
            Some(reference) if self.rubric.looks_for.is_empty() => self.statements(reference),
            _ => self.rubric.looks_for.iter().take(limit::CONTENT_POINTS_MAX).cloned().collect(),
        }
    }

    /// The sentences of a text. Very short ones join the next, and those beyond the limit join the
    /// last.
    fn statements(&self, text: &str) -> Vec<String> {
        let document = Document::read(self.lexicon, text);
        let mut ranges: Vec<Range<usize>> = Vec::new();
        for sentence in &document.sentences {
            let is_last = sentence.end == document.tokens.len();
            let joins = ranges.len() == limit::CONTENT_POINTS_MAX
                || is_last && sentence.len() < STATEMENT_WORDS_MIN;
            match ranges.last_mut() {
                Some(last) if joins || last.len() < STATEMENT_WORDS_MIN => last.end = sentence.end,
                _ => ranges.push(sentence.clone()),
            }
        }
        // Each runs up to the next, so that it keeps its closing brackets and quotes.
        let starts = ranges.iter().skip(1).map(|range| document.tokens[range.start].from);
        let cuts: Vec<u32> = [0].into_iter().chain(starts).chain([u32::MAX]).collect();
        let spans = cuts.windows(2).take(ranges.len());
        spans.map(|span| cut(text, (span[0], span[1])).trim().to_owned()).collect()
    }
}

/// The code point range of some tokens, including their closing punctuation.
fn quote(document: &Document, tokens: Range<usize>) -> (u32, u32) {
    (document.tokens[tokens.start].from, document.tokens[tokens.end - 1].closed)
}
