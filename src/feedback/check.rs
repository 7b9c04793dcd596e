//! Checks a practice answer with the content model, down to its sentences.
//!
//! The model first reads the whole answer, which gives the score. Single sentences then give the
//! quotes, and confirm points in the other wordings of the coaching notes. A pass over a sentence
//! is short, but there are many, so they share a budget.

use greenroom_domain::analysis::QuestionType::{Intro, Motivation, Opinion};
use greenroom_domain::content_check::{Content, PointStatus, RedFlag, RubricPoint};
use greenroom_domain::fixed_point::Milli;
use greenroom_domain::limit;
use greenroom_inference::entailment::{EntailmentModel, Inference, ModelError};
use greenroom_insight::{AnswerInput, ContentTask, Engine, EntailmentVerdict, StopSignal};

use crate::clauses::{self, Span};
use crate::decide::withhold_credit;
use crate::{notes, wording};

/// A natural language inference model.
pub trait Entailment {
    /// Tests each statement against a text with these sentences.
    fn infer(
        &self,
        text: &str,
        sentences: &[Span],
        statements: &[&str],
    ) -> Result<Vec<Inference>, ModelError>;
}

impl Entailment for EntailmentModel {
    fn infer(
        &self,
        text: &str,
        sentences: &[Span],
        statements: &[&str],
    ) -> Result<Vec<Inference>, ModelError> {
        Ok(self.test(text, sentences, statements, &StopSignal::default())?.unwrap_or_default())
    }
}

/// Thresholds, in log-odds. A sentence confirms a point at 88 %, as the whole answer does.
const CONFIRMS: Milli = Milli::whole(2);

/// A sentence is quoted for what the whole answer says at 73 %.
const SUPPORTS: Milli = Milli::whole(1);

/// No other sentence is tried after one that reaches this.
const SURE: Milli = Milli::whole(4);

/// A red flag needs 95 %. The model also finds one where a sound answer names the bad option to
/// reject it, so in an answer that looks sound, one sentence must reach this too.
const WARNS: Milli = Milli::whole(3);

/// A red flag that needs no such sentence.
const WARNS_ALONE: Milli = Milli::whole(6);

/// Words from which an answer is long. The model then often finds what no sentence says.
const LONG_WORDS: usize = 80;

/// The sentences that are tried for a statement. The right one is rarely attended less.
const CANDIDATES: usize = 3;

/// The key points that one sentence is quoted for. A quote under every point explains none.
const SHARED_MAX: usize = 2;

/// Words that the model reads for one answer of up to 150 words: at most about 4 s of CPU time.
const WORDS_BUDGET: usize = 1_550;

/// After a longer first pass, the rest may cost this percentage of it.
const EXTRA_PERCENT: usize = 40;

/// The content of an answer. `None` if there is nothing to check: no rubric, no words, or not
/// English. Pass it to [`greenroom_insight::Calibration::rescore`].
pub fn check(
    model: &dyn Entailment,
    engine: &Engine,
    input: &AnswerInput,
) -> Result<Option<Content>, ModelError> {
    let Some(task) = engine.content_task(input) else { return Ok(None) };
    let statements: Vec<&str> = task.statements().collect();
    let sentences = clauses::rejoined(task.sentences());
    let found = model.infer(&input.answer, &sentences, &statements)?;
    let verdicts: Vec<EntailmentVerdict> = found.iter().map(|one| one.verdict).collect();
    let count = statements.len() - input.rubric.red_flags.len().min(limit::RED_FLAGS_MAX);
    let (of_points, of_flags) = found.split_at(count.min(found.len()));
    let mut content = task.conclude(&verdicts[..of_points.len()]);
    let spent: usize = statements.iter().map(|statement| cost(&input.answer, statement)).sum();
    let mut checker = Checker {
        model,
        task: &task,
        answer: &input.answer,
        budget: WORDS_BUDGET.saturating_sub(spent).max(spent * EXTRA_PERCENT / 100),
        looks_sound: looks_sound(&content, &input.answer),
    };
    content.red_flags = checker.red_flags(statements[count..].iter().copied().zip(of_flags))?;
    let has_wrong_fact = has_contradiction(&content);
    // People may see themselves and their motives in any way.
    if !matches!(input.asks, Some(Intro | Motivation | Opinion)) {
        checker.mark_contradictions(&mut content, of_points)?;
    }
    // An answer that makes most points is rarely unsafe, so its quotes come first in the budget.
    if !checker.looks_sound {
        checker.add_mistakes(&mut content, &statements)?;
    }
    if content.red_flags.is_empty() && !has_contradiction(&content) {
        checker.confirm_points(&mut content, of_points)?;
        if checker.looks_sound {
            checker.add_mistakes(&mut content, &statements)?;
        }
        checker.narrow_shared_quotes(&mut content)?;
    }
    // A wrong fact already counts against the score.
    if !content.red_flags.is_empty() || has_contradiction(&content) && !has_wrong_fact {
        content.score = content.score.map(|score| Milli(score.0 / 4));
    }
    withhold_credit(&mut content);
    Ok(Some(content))
}

/// Whether half of the points are confirmed, or one in a long answer.
fn looks_sound(content: &Content, answer: &str) -> bool {
    let is_long = answer.split_whitespace().count() > LONG_WORDS;
    let has_point = content.points.iter().any(|point| point.status == PointStatus::Covered);
    content.is_confirmed() || is_long && has_point && !has_contradiction(content)
}

fn has_contradiction(content: &Content) -> bool {
    content.points.iter().any(|point| point.status == PointStatus::Contradicted)
}

/// The words of one pass, with its three separators.
fn cost(text: &str, statement: &str) -> usize {
    text.split_whitespace().count() + statement.split_whitespace().count() + 3
}

/// The passes after the first.
struct Checker<'a> {
    model: &'a dyn Entailment,
    task: &'a ContentTask,
    answer: &'a str,
    /// Words left.
    budget: usize,
    /// Whether the first pass speaks for the answer.
    looks_sound: bool,
}

impl Checker<'_> {
    /// One pass, unless the budget is spent.
    fn pass(
        &mut self,
        text: &str,
        sentences: &[Span],
        statement: &str,
    ) -> Result<Option<Inference>, ModelError> {
        let Some(left) = self.budget.checked_sub(cost(text, statement)) else { return Ok(None) };
        self.budget = left;
        Ok(self.model.infer(text, sentences, &[statement])?.pop())
    }

    /// The passage that scores highest by itself for any of the statements, among the first few.
    /// The search ends at one that is sure.
    fn best_passage(
        &mut self,
        passages: &[Span],
        statements: &[&str],
        score: fn(&EntailmentVerdict) -> Milli,
    ) -> Result<Option<(Milli, Span)>, ModelError> {
        let mut best: Option<(Milli, Span)> = None;
        for span in passages.iter().take(CANDIDATES) {
            let sentence = wording::slice(self.answer, *span);
            for statement in statements {
                let alone = self.pass(&sentence, &[(0, span.1 - span.0)], statement)?;
                best = best.max(alone.map(|alone| (score(&alone.verdict), *span)));
                if best.is_some_and(|(score, _)| score >= SURE) {
                    return Ok(best);
                }
            }
        }
        Ok(best)
    }

    /// The statements that the answer entails. One that no sentence says spans the whole answer.
    fn red_flags<'s>(
        &mut self,
        tested: impl Iterator<Item = (&'s str, &'s Inference)>,
    ) -> Result<Vec<RedFlag>, ModelError> {
        let mut raised = Vec::new();
        for (text, found) in tested.filter(|(_, found)| found.verdict.entailed >= WARNS) {
            let best = self.best_passage(&found.attended, &[text], |verdict| verdict.entailed)?;
            let reaching = |needed| best.filter(|(score, _)| *score >= needed);
            let is_doubtful = self.looks_sound && found.verdict.entailed < WARNS_ALONE;
            if is_doubtful && reaching(WARNS).is_none() {
                continue;
            }
            let sentences = self.task.sentences();
            let whole = sentences.first().zip(sentences.last()).map(|(a, b)| (a.0, b.1));
            let span = reaching(SUPPORTS).map(|(_, span)| span).or(whole);
            raised.extend(span.map(|(from, to)| RedFlag { text: text.to_owned(), from, to }));
        }
        Ok(raised)
    }

    /// Looks for the common mistakes that are not red flags of the rubric, until one is found.
    fn add_mistakes(&mut self, content: &mut Content, tested: &[&str]) -> Result<(), ModelError> {
        let mistakes = notes::of(content).into_iter().flat_map(|notes| &notes.mistakes);
        let statements = mistakes.filter_map(|mistake| mistake.says.as_deref());
        for statement in statements.filter(|statement| !tested.contains(statement)) {
            if !content.red_flags.is_empty() {
                break;
            }
            let found = self.pass(self.answer, self.task.sentences(), statement)?;
            content.red_flags = self.red_flags(found.iter().map(|found| (statement, found)))?;
        }
        Ok(())
    }

    /// Marks a point of a story or a plan whose opposite is said both by the whole answer and by
    /// one sentence. Facts have their own, higher threshold in the first pass.
    fn mark_contradictions(
        &mut self,
        content: &mut Content,
        of_points: &[Inference],
    ) -> Result<(), ModelError> {
        let (is_factual, is_confirmed) = (content.has_reference, content.is_confirmed());
        for (point, found) in content.points.iter_mut().zip(of_points) {
            // A sound story may admit to a step that was left out. A sound plan has no need to.
            let is_plan = point.text.starts_with("I would");
            let is_sound = if is_plan { is_confirmed } else { self.looks_sound };
            // A phrase such as "the cause" is not a statement, and has no opposite.
            let is_open_to_doubt = !is_factual && !is_sound && point.text.starts_with("I ");
            let is_marked = point.status == PointStatus::Contradicted;
            if !(is_marked || is_open_to_doubt && found.verdict.contradicted >= CONFIRMS) {
                continue;
            }
            let best =
                self.best_passage(&found.attended, &[&point.text], |verdict| verdict.contradicted)?;
            if let Some((_, span)) = best.filter(|(score, _)| *score >= SURE) {
                *point = RubricPoint::new(&point.text, PointStatus::Contradicted, Some(span));
            }
        }
        Ok(())
    }

    /// Finds quotes for the points that the whole answer makes, then tries the others again.
    fn confirm_points(
        &mut self,
        content: &mut Content,
        of_points: &[Inference],
    ) -> Result<(), ModelError> {
        // A follow-up has one point, and one line is enough for it.
        let can_confirm = self.task.can_confirm() || content.points.len() == 1;
        let mut order: Vec<usize> = (0..of_points.len()).collect();
        order.sort_by_key(|at| content.points[*at].status != PointStatus::Covered);
        for at in order {
            let notes = notes::of_point(content, at);
            let (point, found) = (&mut content.points[at], &of_points[at]);
            let wordings = wordings(point, notes);
            let was_covered = point.status == PointStatus::Covered;
            if !was_covered && (wordings.len() == 1 || !can_confirm) {
                continue;
            }
            let best = self.best_passage(&found.attended, &wordings, |verdict| verdict.entailed)?;
            let needed = if was_covered { SUPPORTS } else { CONFIRMS };
            let quote = best.filter(|(score, _)| *score >= needed).map(|(_, span)| span);
            if was_covered || quote.is_some() {
                *point = RubricPoint::new(&point.text, PointStatus::Covered, quote);
            }
        }
        Ok(())
    }

    /// Quotes a clause where one sentence is quoted for several points. A sentence that is still
    /// quoted for too many then stays only with the first of them.
    fn narrow_shared_quotes(&mut self, content: &mut Content) -> Result<(), ModelError> {
        let quotes: Vec<Option<Span>> = content.points.iter().map(|p| p.from.zip(p.to)).collect();
        for (at, quote) in quotes.iter().enumerate() {
            let is_shared = quotes.iter().filter(|other| *other == quote).count() > 1;
            let Some(sentence) = quote.filter(|_| is_shared) else { continue };
            let wordings = wordings(&content.points[at], notes::of_point(content, at));
            let clauses = clauses::ranked(self.answer, sentence, &wordings);
            let best = self.best_passage(&clauses, &wordings, |verdict| verdict.entailed)?;
            let clause = best.filter(|(score, _)| *score >= CONFIRMS).map(|(_, clause)| clause);
            let earlier = content.points[..at].iter().filter(|p| p.from.zip(p.to) == *quote);
            let whole = quote.filter(|_| earlier.count() < SHARED_MAX);
            (content.points[at].from, content.points[at].to) = clause.or(whole).unzip();
        }
        Ok(())
    }
}

/// A key point with its other wordings.
fn wordings<'a>(point: &'a RubricPoint, notes: Option<&'a notes::PointNotes>) -> Vec<&'a str> {
    let also = notes.into_iter().flat_map(|notes| &notes.also);
    [&point.text].into_iter().chain(also).map(String::as_str).collect()
}

#[cfg(test)]
mod tests;
