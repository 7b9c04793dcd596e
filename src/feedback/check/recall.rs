//! Checks a telling: which of the person's own facts it has, and where a figure has changed.
//!
//! A fact is particular, so the reader's verdict needs none of the doubts that abstract key points
//! do. A changed figure is stored as the fact's `maybe`, which only the owner's feedback reads.

use std::cmp::Reverse;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::content_check::{CheckMethod, Content, PointStatus, RubricPoint};
use greenroom_domain::interviews::content_detail::{AnswerSpan, ContentDetail, PointDetail};
use greenroom_inference::entailment::{Inference, ModelError};
use greenroom_insight::{AnswerInput, Engine, RetoldFact};

use super::series::is_close;
use super::{Checked, Checker, TICK_MARGIN, Verdict};
use crate::clauses::{self, Span};
use crate::models::ContentModels;
use crate::wording;

/// The passages that are tried as a fact's quote.
const QUOTES_TRIED: usize = 2;

/// What the reader found for one fact.
struct Heard {
    is_told: bool,
    quote: Option<Span>,
    detail: PointDetail,
}

impl ContentModels {
    /// Checks an answer whose key points are the facts of a story, and reports each verdict to
    /// `progress`. `None` if there is nothing to check: no facts, no words, or not English.
    pub fn check_telling(
        &self,
        engine: &Engine,
        input: &AnswerInput,
        progress: &dyn Fn(usize, Verdict),
    ) -> Result<Option<Checked>, ModelError> {
        let Some(checker) = Checker::new(self, engine, input, None) else { return Ok(None) };
        let facts: Vec<&str> = input.rubric.looks_for.iter().map(String::as_str).collect();

        let mut points = Vec::new();
        let mut detail = ContentDetail::default();
        for (at, retold) in engine.retold_facts(&facts, &input.answer).iter().enumerate() {
            let heard = checker.hear(retold)?;
            progress(at, if heard.is_told { Verdict::Confirmed } else { Verdict::NotHeard });

            let status = if heard.is_told { PointStatus::Covered } else { PointStatus::Unknown };
            points.push(RubricPoint::new(facts[at], status, heard.quote));
            detail.points.push(heard.detail);
        }

        detail.remarks = checker.personal_remarks()?;
        checker.read_sentences(&mut detail)?;

        let told = points.iter().filter(|point| point.status == PointStatus::Covered).count();
        let score = Milli(Milli::whole(100).0 * told as i64 / points.len().max(1) as i64);
        let content = Content {
            method: CheckMethod::Model,
            score: Some(score),
            points,
            ..Content::default()
        };
        Ok(Some(Checked { content, detail }))
    }
}

impl Checker<'_> {
    fn hear(&self, fact: &RetoldFact) -> Result<Heard, ModelError> {
        let needed = self.models.thresholds.long.confirmed;
        // Two wordings are compared by their full passes, and the small model has only those.
        let is_compared = fact.change.as_ref().is_some_and(|change| !change.is_sure);
        let found = if is_compared || self.models.thresholds.is_literal {
            self.series.test_in_full(&fact.statement)?
        } else {
            self.series.test(&fact.statement, |it| is_close(it.entailed, needed, TICK_MARGIN))?
        };
        let log_odds = found.verdict.entailed;

        if let Some(change) = &fact.change {
            let is_changed = change.is_sure || {
                let changed = self.series.test_in_full(&change.statement)?.verdict.entailed;
                changed >= needed && changed > log_odds
            };
            if is_changed {
                let maybe = Some(AnswerSpan { from: change.told.0, to: change.told.1 });
                let detail = PointDetail { log_odds, maybe };
                return Ok(Heard { is_told: false, quote: None, detail });
            }
        }

        // Without a quote, the statement was too long to be checked.
        let is_told = log_odds >= needed && found.verdict.quote.is_some();
        let quote = if is_told { self.words_of(&fact.statement, &found)? } else { None };
        Ok(Heard { is_told, quote, detail: PointDetail { log_odds, maybe: None } })
    }

    /// The passage that tells a fact by itself.
    fn words_of(&self, statement: &str, found: &Inference) -> Result<Option<Span>, ModelError> {
        let wanted = clauses::stems(statement);
        let text = |span: Span| wording::slice(&self.input.answer, span);
        let mut passages = self.passages.clone();
        passages.sort_by_cached_key(|span| {
            let shared = clauses::stems(&text(*span)).intersection(&wanted).count();
            Reverse(shared + usize::from(found.attended.first() == Some(span)))
        });

        for passage in passages.into_iter().take(QUOTES_TRIED) {
            let verdicts =
                self.models.reader.infer_pairs(&[(text(passage).as_str(), statement)])?;
            if verdicts.iter().any(|verdict| verdict.entailed >= self.models.thresholds.quote) {
                return Ok(Some(passage));
            }
        }
        Ok(None)
    }
}
