//! The readiness index of a person's practices, computed only from their stored reports.
//!
//! It is a weighted mean of the newest scores, with a half-life of four practices. It is therefore
//! on the score's scale, its drivers are the same mean of the reports' drivers, and `baseline +
//! sum(points) = index` exactly. It does not predict an offer.
//!
//! **Invariant:** a past index never changes, because it depends only on the practices up to then.

pub mod legacy;

use std::collections::BTreeMap;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::Driver;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::report::Finding;

/// The parts of a report that the index uses.
#[derive(Clone, Debug, Deserialize)]
pub struct PracticeSummary {
    /// The practice's id.
    pub interview_id: String,
    /// When it ended.
    pub finished_at: Option<String>,
    /// Its score. Practices without one are ignored.
    pub score: Option<Milli>,
    /// The score of a typical interview.
    pub baseline: Option<Milli>,
    /// What each signal gained or lost.
    #[serde(default)]
    pub drivers: Vec<Driver>,
    /// Its risks.
    #[serde(default)]
    pub risks: Vec<Finding>,
}

/// The index of one person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct Readiness {
    /// 0 to 100; null without a scored practice.
    #[schema(required)]
    pub index: Option<Milli>,
    /// The lower and upper end of its uncertainty interval.
    #[schema(required, value_type = Option<(f64, f64)>)]
    pub interval: Option<[Milli; 2]>,
    /// The index for typical answers.
    #[schema(required)]
    pub baseline: Option<Milli>,
    /// What each signal gained or lost, largest first.
    pub drivers: Vec<Driver>,
    /// The index after each recent practice, oldest first.
    pub points: Vec<ReadinessPoint>,
    /// The newest score minus the index before it.
    #[schema(required)]
    pub change: Option<Milli>,
    /// What to work on, most costly first.
    pub fix_next: Vec<ImprovementTip>,
    /// An explanation of the index for users.
    pub about: &'static str,
}

/// One point in the index's history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct ReadinessPoint {
    /// The practice's id.
    pub interview_id: String,
    /// When it ended.
    #[schema(required)]
    pub finished_at: Option<String>,
    /// Its score.
    pub score: Milli,
    /// The index after it.
    pub index: Milli,
}

/// Something to work on, with a quote as evidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct ImprovementTip {
    /// The signal.
    pub signal: String,
    /// What it costs the index.
    pub points: Milli,
    /// The advice.
    pub text: String,
    /// The practice that shows it.
    pub interview_id: String,
    /// The answer.
    pub answer_id: String,
    /// First code point of the quote.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub from: Option<u32>,
    /// One past the last code point.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub to: Option<u32>,
}

/// Maximum practices in the index. All older ones together would weigh a sixteenth.
const PRACTICES_MAX: usize = 16;

/// Maximum points in the history.
const POINTS_MAX: usize = 16;

/// Practices that a caller must load so that the oldest point has a full window too.
pub const READ_MAX: usize = PRACTICES_MAX + POINTS_MAX - 1;

/// A practice's weight halves after this many later ones.
const HALF_LIFE: usize = 4;

/// The newest practice's weight, large enough for halves to stay integers.
const WEIGHT: i64 = 1 << 10;

/// The assumed standard deviation of a person's scores, in thousandths: 12 points. This prior
/// counts as two practices.
const SPREAD: i64 = 12_000;
const SPREAD_COUNTS: i64 = 2;

/// Maximum tips. More would not be remembered.
const FIXES_MAX: usize = 3;

const ABOUT: &str = "A weighted average of your practice scores, in which a practice counts half \
     as much after four newer ones. The interval shows where your next practices may move it, \
     based on how much your scores vary. It describes your practice answers and does not \
     predict an offer.";

/// Computes the index from practices, oldest first.
pub fn readiness(practices: &[PracticeSummary]) -> Readiness {
    let counted: Vec<&PracticeSummary> =
        practices.iter().filter(|p| p.score.is_some() && p.baseline.is_some()).collect();
    let points: Vec<ReadinessPoint> = (1..=counted.len())
        .skip(counted.len().saturating_sub(POINTS_MAX))
        .filter_map(|n| {
            let newest = counted[n - 1];
            Some(ReadinessPoint {
                interview_id: newest.interview_id.clone(),
                finished_at: newest.finished_at.clone(),
                score: newest.score?,
                index: mean(last(&counted[..n]), |p| p.score)?,
            })
        })
        .collect();
    let counted = last(&counted);
    let (index, baseline) = (mean(counted, |p| p.score), mean(counted, |p| p.baseline));
    let drivers = drivers(counted, index, baseline);
    let change = match &points[..] {
        [.., before, last] => Some(last.score - before.index),
        _ => None,
    };
    Readiness {
        index,
        interval: index.map(|index| interval(counted, index)),
        baseline,
        fix_next: fixes(counted, &drivers),
        drivers,
        points,
        change,
        about: ABOUT,
    }
}

fn last<'a>(practices: &'a [&'a PracticeSummary]) -> &'a [&'a PracticeSummary] {
    &practices[practices.len().saturating_sub(PRACTICES_MAX)..]
}

/// The weight of the n-th practice before the newest.
fn weight(n: usize) -> i64 {
    let (halvings, quarter) = (n / HALF_LIFE, n % HALF_LIFE);
    let within = [1_000, 841, 707, 595][quarter];
    (WEIGHT >> halvings.min(10)) * within / 1_000
}

fn weights(practices: &[&PracticeSummary]) -> impl Iterator<Item = i64> {
    let count = practices.len();
    (0..count).map(move |n| weight(count - 1 - n))
}

fn mean(
    practices: &[&PracticeSummary],
    value: impl Fn(&PracticeSummary) -> Option<Milli>,
) -> Option<Milli> {
    let (mut sum, mut whole) = (0, 0);
    for (practice, weight) in practices.iter().zip(weights(practices)) {
        sum += value(practice)?.0 * weight;
        whole += weight;
    }
    (whole > 0).then(|| Milli(sum.div_euclid(whole)))
}

/// Two standard errors on each side, clamped to the scale.
fn interval(practices: &[&PracticeSummary], index: Milli) -> [Milli; 2] {
    let (mut whole, mut squares, mut spread) = (0, 0, 0);
    for (practice, weight) in practices.iter().zip(weights(practices)) {
        let off = practice.score.map_or(0, |score| score.0 - index.0);
        whole += weight;
        squares += weight * weight;
        spread += off * off;
    }
    let count = practices.len() as i64;
    let variance = (spread + SPREAD_COUNTS * SPREAD * SPREAD) / (count - 1 + SPREAD_COUNTS).max(1);
    // Use the effective sample size of the weighted mean.
    let error = (variance / whole * squares / whole).isqrt();
    let end = |off: i64| Milli((index.0 + off).clamp(0, 100_000));
    [end(-2 * error), end(2 * error)]
}

/// Each signal's mean points. With the baseline they add up to the index exactly.
fn drivers(
    practices: &[&PracticeSummary],
    index: Option<Milli>,
    baseline: Option<Milli>,
) -> Vec<Driver> {
    let (Some(index), Some(baseline)) = (index, baseline) else { return Vec::new() };
    let mut sums: BTreeMap<&str, i64> = BTreeMap::new();
    let mut whole = 0;
    for (practice, weight) in practices.iter().zip(weights(practices)) {
        whole += weight;
        for driver in &practice.drivers {
            *sums.entry(&driver.signal).or_default() += driver.points.0 * weight;
        }
    }
    let points = |sum: i64| Milli(sum.div_euclid(whole.max(1)));
    let mut drivers: Vec<Driver> = sums
        .into_iter()
        .map(|(signal, sum)| Driver { signal: signal.to_owned(), points: points(sum) })
        .collect();
    let explained: Milli = drivers.iter().map(|driver| driver.points).sum();
    // Give the rounding remainder to the largest driver.
    if let Some(largest) = drivers.iter_mut().max_by_key(|driver| driver.points.0.abs()) {
        largest.points += index - baseline - explained;
    }
    drivers.sort_by(|a, b| {
        b.points.0.abs().cmp(&a.points.0.abs()).then_with(|| a.signal.cmp(&b.signal))
    });
    drivers
}

/// The costliest signals, each with its most recent evidence.
fn fixes(practices: &[&PracticeSummary], drivers: &[Driver]) -> Vec<ImprovementTip> {
    let mut costly: Vec<&Driver> = drivers.iter().filter(|d| d.points < Milli::ZERO).collect();
    costly.sort_by(|a, b| a.points.cmp(&b.points).then_with(|| a.signal.cmp(&b.signal)));
    let shown = |driver: &&Driver| {
        let newest = practices.iter().rev();
        newest.clone().find_map(|practice| {
            let risk = practice.risks.iter().find(|risk| risk.signal == driver.signal)?;
            Some(ImprovementTip {
                signal: driver.signal.clone(),
                points: driver.points,
                text: risk.text.clone(),
                interview_id: practice.interview_id.clone(),
                answer_id: risk.answer_id.clone(),
                from: risk.from,
                to: risk.to,
            })
        })
    };
    // Signals without evidence get no tip.
    costly.iter().filter_map(shown).take(FIXES_MAX).collect()
}

#[cfg(test)]
mod tests;
