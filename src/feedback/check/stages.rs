//! A check in two stages, so that other answers can get their verdicts in between.
//!
//! **Invariant:** the two stages give the same result as [`super::check`], and repeat no run of a
//! model. That also holds when key points were read ahead, from a draft with the same text.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::content_check::PointStatus;
use greenroom_inference::entailment::{Inference, ModelError, interruption};
use greenroom_insight::{AnswerInput, Engine, EntailmentVerdict};
use serde::{Deserialize, Serialize};

use super::{AnswerSetting, Checked, Checker, Verdict};
use crate::clauses::Span;
use crate::models::ContentModels;

/// How far a check has come.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[expect(clippy::large_enum_variant, reason = "there is one for each check, which takes seconds")]
pub enum CheckStage {
    /// It has the verdicts. Only a warning, or being off topic, can still overrule them, and a
    /// quote can confirm an unsure one.
    Paused(PausedCheck),
    /// It has ended; with `None` if there was nothing to check.
    Done(Option<Checked>),
}

/// What the reader found for each key point. It holds none of the answer's words.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PausedCheck {
    points: Vec<PointResult>,
    /// False if they were read ahead. The first stage then reports them, and reads the rest.
    has_first_stage: bool,
}

/// An [`Inference`] with its verdict. The log-odds are in thousandths.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct PointResult {
    verdict: Verdict,
    entailed: i64,
    contradicted: i64,
    quote: Option<Span>,
    attended: Vec<Span>,
}

/// Runs the next stage. `paused` must come from the same input and models.
/// The reply to a follow-up is also read as the continuation of its first answer. A check does
/// not pause if the search for quotes or word overlap may still confirm a point.
pub fn check_stage(
    models: &ContentModels,
    engine: &Engine,
    input: &AnswerInput,
    setting: AnswerSetting<'_>,
    paused: Option<PausedCheck>,
    progress: &dyn Fn(usize, Verdict),
) -> Result<CheckStage, ModelError> {
    let Some(checker) = Checker::for_practice(models, engine, input, setting)? else {
        return Ok(CheckStage::Done(None));
    };
    let points = &checker.task.without_model().points;
    let paused = paused.filter(|paused| paused.points.len() <= points.len()).unwrap_or_default();
    let found = Vec::from_iter(paused.points.into_iter().map(PointResult::into_inference));
    if paused.has_first_stage && found.len() == points.len() {
        return Ok(CheckStage::Done(Some(checker.conclude(&found)?)));
    }

    let found = checker.read_points(found, progress)?;
    let may_rise = |at: usize| {
        checker.verdict(&found[at]) != Verdict::Confirmed
            && (checker.has_second_try(at) || points[at].status == PointStatus::Covered)
    };
    if (0..found.len()).any(may_rise) {
        return Ok(CheckStage::Done(Some(checker.conclude(&found)?)));
    }
    let results =
        found.into_iter().map(|one| PointResult::new(checker.verdict_before_quotes(&one), one));
    Ok(CheckStage::Paused(PausedCheck { points: results.collect(), has_first_stage: true }))
}

impl PausedCheck {
    /// The verdict on each key point.
    pub fn verdicts(&self) -> Vec<Verdict> {
        self.points.iter().map(|point| point.verdict).collect()
    }

    /// Reads a draft for the key points that have no verdict yet, and calls `keep` after each of
    /// them. [`interruption::run_while`] can stop it.
    pub fn read_ahead(
        &mut self,
        models: &ContentModels,
        engine: &Engine,
        input: &AnswerInput,
        setting: AnswerSetting<'_>,
        keep: &dyn Fn(&PausedCheck),
    ) -> Result<(), ModelError> {
        let Some(checker) = Checker::for_practice(models, engine, input, setting)? else {
            return Ok(());
        };

        for at in self.points.len()..checker.task.without_model().points.len() {
            interruption::check()?;
            let found = checker.read_point(at)?;
            self.points.push(PointResult::new(checker.verdict_before_quotes(&found), found));
            keep(self);
        }
        Ok(())
    }
}

impl PointResult {
    fn new(verdict: Verdict, found: Inference) -> PointResult {
        PointResult {
            verdict,
            entailed: found.verdict.entailed.0,
            contradicted: found.verdict.contradicted.0,
            quote: found.verdict.quote,
            attended: found.attended,
        }
    }

    fn into_inference(self) -> Inference {
        let (entailed, contradicted) = (Milli(self.entailed), Milli(self.contradicted));
        let verdict = EntailmentVerdict { entailed, contradicted, quote: self.quote };
        Inference { verdict, attended: self.attended }
    }
}
