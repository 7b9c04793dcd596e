//! Progress trends over one person's practices.
//!
//! A trend is the Theil-Sen estimate, the median slope over all pairs of practices, so one outlier
//! cannot reverse it. A direction is reported only if most pairs agree. A person is compared only
//! with their own history.

use std::collections::BTreeMap;

use greenroom_domain::fixed_point::Milli;
use serde::Serialize;
use utoipa::ToSchema;

/// One practice's metrics by name, including `score`.
pub type PracticeMetrics = BTreeMap<String, Option<Milli>>;

/// The direction of a trend.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum TrendDirection {
    /// Rising.
    Up,
    /// Falling.
    Down,
    /// Flat, or fluctuating without a direction.
    Stable,
}

/// The trend of one metric over a person's practices.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct Trend {
    /// `score`, `consistency`, or a signal.
    pub name: String,
    /// The number of practices with this metric.
    pub practices: u64,
    /// Its value in the oldest practice included.
    pub first: Milli,
    /// Its value in the newest practice.
    pub latest: Milli,
    /// The estimated total change; null with fewer than three practices.
    #[schema(required)]
    pub change: Option<Milli>,
    /// The direction; null with fewer than three practices.
    #[schema(required)]
    pub direction: Option<TrendDirection>,
    /// The share of pairs of practices that agree with the trend, 0 to 1.
    #[schema(required)]
    pub agreement: Option<Milli>,
    /// The percentage of the person's own earlier practices that the newest one beats; null with
    /// fewer than four earlier ones.
    #[schema(required)]
    pub own_percentile: Option<Milli>,
}

/// Maximum practices in a trend. Older ones say little about the current direction.
pub const PRACTICES_MAX: usize = 16;

/// Minimum practices for a direction.
const PRACTICES_MIN: usize = 3;

/// Earlier practices that a percentile needs: with fewer it could only be 0, 33, 67 or 100.
const EARLIER_MIN: usize = 4;

/// A direction needs two in three pairs to agree.
const AGREEMENT_MIN: Milli = Milli(667);

/// The smallest total change that is reported: 3 points of 100, or a similar share of other scales.
fn least_change(name: &str) -> Milli {
    match name {
        "quantified_evidence" | "filler_rate" => Milli(500),
        "pause_share" => Milli(30),
        "length_words" | "words_per_minute" => Milli::whole(10),
        _ => Milli::whole(3),
    }
}

/// Signals whose scale changed when `wording` was introduced, although their names did not.
const RENEWED: [&str; 5] = ["structure", "ownership", "trade_off", "causal", "relevance"];

/// Whether these metrics come from the trained models rather than the earlier engine.
pub fn is_learned(numbers: &PracticeMetrics) -> bool {
    numbers.contains_key("wording")
}

/// The trend of every metric that any practice has. Pass the oldest practice first.
pub fn trends(practices: &[PracticeMetrics]) -> Vec<Trend> {
    let newest = &practices[practices.len().saturating_sub(PRACTICES_MAX)..];
    let mut names: Vec<&String> = newest.iter().flat_map(|numbers| numbers.keys()).collect();
    // The score first, then the rest by name.
    names.sort_by_key(|name| (name.as_str() != "score", name.as_str()));
    names.dedup();
    names
        .into_iter()
        .filter_map(|name| {
            let alike = |numbers: &&PracticeMetrics| {
                !RENEWED.contains(&name.as_str())
                    || is_learned(numbers) == newest.last().is_some_and(is_learned)
            };
            let values: Vec<Milli> =
                newest.iter().filter(alike).filter_map(|n| *n.get(name)?).collect();
            trend(name, &values)
        })
        .collect()
}

fn trend(name: &str, values: &[Milli]) -> Option<Trend> {
    let (first, latest) = (*values.first()?, *values.last()?);
    let enough = values.len() >= PRACTICES_MIN;
    let change = enough.then(|| change(values));
    let agreement = change.map(|change| agreement(values, change));
    let direction = change.zip(agreement).map(|(change, agreement)| {
        let is_significant = change.0.abs() >= least_change(name).0 && agreement >= AGREEMENT_MIN;
        match (is_significant, change > Milli::ZERO) {
            (false, _) => TrendDirection::Stable,
            (true, true) => TrendDirection::Up,
            (true, false) => TrendDirection::Down,
        }
    });
    let earlier = &values[..values.len() - 1];
    let beaten = earlier.iter().filter(|value| **value < latest).count() as i64;
    let own_percentile =
        (earlier.len() >= EARLIER_MIN).then(|| Milli(beaten * 100_000 / earlier.len() as i64));
    Some(Trend {
        name: name.to_owned(),
        practices: values.len() as u64,
        first,
        latest,
        change,
        direction,
        agreement,
        own_percentile,
    })
}

/// The median pairwise slope, times the number of steps from first to last.
fn change(values: &[Milli]) -> Milli {
    let steps = values.len() as i64 - 1;
    let mut slopes: Vec<i64> = pairs(values).map(|(distance, by)| by * steps / distance).collect();
    slopes.sort_unstable();
    let middle = slopes.len() / 2;
    Milli(match slopes.len() % 2 {
        0 => (slopes[middle - 1] + slopes[middle]) / 2,
        _ => slopes[middle],
    })
}

fn agreement(values: &[Milli], change: Milli) -> Milli {
    let sign = change.0.signum();
    let (mut all, mut agree) = (0, 0);
    for (_, by) in pairs(values) {
        all += 1;
        agree += i64::from(by.signum() == sign);
    }
    Milli(agree * 1000 / all.max(1))
}

/// The distance in practices and the difference in value, for every pair.
fn pairs(values: &[Milli]) -> impl Iterator<Item = (i64, i64)> + '_ {
    values.iter().enumerate().flat_map(move |(a, from)| {
        let later = values.iter().enumerate().skip(a + 1);
        later.map(move |(b, to)| ((b - a) as i64, to.0 - from.0))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(scores: &[i64]) -> Vec<PracticeMetrics> {
        let one =
            |score: &i64| PracticeMetrics::from([("score".to_owned(), Some(Milli::whole(*score)))]);
        scores.iter().map(one).collect()
    }

    fn score_trend(scores: &[i64]) -> Trend {
        trends(&of(scores)).remove(0)
    }

    #[test]
    fn single_outlier_does_not_reverse_a_trend() {
        let steady = score_trend(&[40, 44, 48, 52, 56]);
        assert_eq!(
            (steady.change, steady.direction),
            (Some(Milli::whole(16)), Some(TrendDirection::Up))
        );
        assert_eq!(steady.agreement, Some(Milli::whole(1)));
        assert_eq!(score_trend(&[40, 44, 48, 90, 56]).direction, Some(TrendDirection::Up));
        assert_eq!(score_trend(&[40, 44, 48, 10, 56]).direction, Some(TrendDirection::Up));
        assert_eq!(score_trend(&[60, 56, 52, 48]).direction, Some(TrendDirection::Down));
    }

    #[test]
    fn few_or_oscillating_scores_have_no_direction() {
        let two = score_trend(&[40, 80]);
        assert_eq!((two.direction, two.change, two.practices), (None, None, 2));
        assert_eq!(score_trend(&[40, 60, 40, 60, 41]).direction, Some(TrendDirection::Stable));
        assert_eq!(
            score_trend(&[50, 51, 52]).direction,
            Some(TrendDirection::Stable),
            "within three points"
        );
        assert!(trends(&[]).is_empty());
        assert!(trends(&[PracticeMetrics::from([("score".to_owned(), None)])]).is_empty());
    }

    #[test]
    fn percentile_is_relative_to_own_earlier_practices() {
        assert_eq!(score_trend(&[10, 20, 30, 25]).own_percentile, None);
        assert_eq!(score_trend(&[10, 20, 30, 40, 25]).own_percentile, Some(Milli::whole(50)));
        assert_eq!(score_trend(&[10, 20, 30, 40, 50]).own_percentile, Some(Milli::whole(100)));
        // A tie does not count as beating.
        assert_eq!(score_trend(&[50, 50, 50, 50, 50]).own_percentile, Some(Milli::ZERO));
    }

    #[test]
    fn score_trend_comes_first_and_missing_values_are_skipped() {
        let mut practices = of(&[1, 2, 3]);
        practices[0].insert("causal".to_owned(), Some(Milli::whole(1)));
        practices[2].insert("causal".to_owned(), Some(Milli::whole(4)));
        let all = trends(&practices);
        assert_eq!((all[0].name.as_str(), all[1].name.as_str()), ("score", "causal"));
        assert_eq!((all[1].practices, all[1].latest), (2, Milli::whole(4)));
    }

    #[test]
    fn only_the_newest_practices_count() {
        let mut scores = vec![90; 20];
        scores.extend((0..PRACTICES_MAX as i64).map(|n| 20 + n));
        let trend = score_trend(&scores);
        assert_eq!((trend.first, trend.practices), (Milli::whole(20), PRACTICES_MAX as u64));
        assert_eq!(trend.direction, Some(TrendDirection::Up));
    }

    #[test]
    fn trend_excludes_incompatible_values_from_an_earlier_engine() {
        let earlier = |score: i64| {
            let value = |value| Some(Milli::whole(value));
            PracticeMetrics::from([("trade_off".into(), value(3)), ("score".into(), value(score))])
        };
        let mut now = earlier(60);
        now.insert("trade_off".into(), Some(Milli::whole(40)));
        now.insert("wording".into(), Some(Milli::whole(50)));
        let all = trends(&[earlier(50), earlier(55), now]);
        let of = |name: &str| all.iter().find(|trend| trend.name == name).unwrap();
        assert_eq!((of("trade_off").practices, of("score").practices), (1, 3));
    }
}
