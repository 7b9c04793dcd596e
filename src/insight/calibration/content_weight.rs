//! The weight of an answer's content in its score.
//!
//! The score is a weighted mean of the form score (the baseline plus the other drivers) and the
//! content score. The `content` driver is the difference between that mean and the form score.
//!
//! **Invariant:** no other driver changes, so a newer content result can replace an older one.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{Analysis, Driver};
use greenroom_domain::interviews::content_check::{Content, DRIVER};
use serde::{Deserialize, Serialize};

use super::{Calibration, SCORE_MAX, ScoreBreakdown};

/// The `[content]` table of a calibration: the content score's share of the score, in per cent.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ContentWeights {
    /// For a factual question with a reference answer.
    reference: i64,
    /// For any other rubric.
    points: i64,
    why: String,
}

impl ContentWeights {
    pub(super) fn check(&self) -> Result<(), String> {
        if ![self.reference, self.points].iter().all(|share| (0..=100).contains(share)) {
            return Err("content: reference and points: 0 to 100 is the allowed range".to_owned());
        }
        if self.why.trim().is_empty() {
            return Err("content: why: give a reason for the weights".to_owned());
        }
        Ok(())
    }
}

impl Calibration {
    /// Whether content counts in the score. It does not in calibrations before `core-11`.
    pub fn weighs_content(&self) -> bool {
        self.file.content.is_some()
    }

    /// An analysis with a newer content result, from the content model or an LLM, and the score
    /// that follows. Call it on the calibration that the analysis names: any other one attaches
    /// the content and leaves the score as it is. An analysis without a score gets none.
    pub fn rescore(&self, analysis: &Analysis, content: Content) -> Analysis {
        let mut rescored = analysis.clone();
        if let (Some(score), true) = (analysis.score, analysis.calibration == self.id) {
            let (baseline, drivers) = (analysis.baseline, analysis.drivers.clone());
            let between = analysis.between.unwrap_or([score; 2]);
            let weighed = ScoreBreakdown { score, baseline, drivers, between };
            let weighed = self.with_content(weighed, &content);
            rescored.score = Some(weighed.score);
            rescored.between = analysis.between.map(|_| weighed.between);
            rescored.drivers = weighed.drivers;
        }
        Analysis { content: Some(content), ..rescored }
    }

    /// Replaces the `content` driver, if there is one, with the one for this result.
    pub(crate) fn with_content(
        &self,
        weighed: ScoreBreakdown,
        content: &Content,
    ) -> ScoreBreakdown {
        let Some(weights) = &self.file.content else { return weighed };
        let ScoreBreakdown { score, baseline, mut drivers, between: [low, high] } = weighed;
        // At most one end of the interval was clamped to the scale.
        let margin = (score - low).max(high - score).0;
        drivers.retain(|driver| driver.signal != DRIVER);
        let form = baseline + drivers.iter().map(|driver| driver.points).sum();
        let share = if content.has_reference { weights.reference } else { weights.points };
        let checked = content.score.map_or(form.0, |score| score.0.clamp(0, SCORE_MAX));
        let points = Milli((checked - form.0) * share / 100);
        if points != Milli::ZERO {
            drivers.push(Driver { signal: DRIVER.to_owned(), points });
        }
        let score = form + points;
        let between = [-margin, margin].map(|by| Milli((score.0 + by).clamp(0, SCORE_MAX)));
        ScoreBreakdown { score, baseline, drivers, between }
    }
}
