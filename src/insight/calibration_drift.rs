//! Drift report: how another calibration would score the stored answers, before it is activated.
//!
//! Each answer is analysed again and scored under both calibrations. Signal values do not depend on
//! weights, so a difference from the stored values means that the rules changed since; that is
//! reported separately. Stored results are not modified.
//!
//! Only aggregate shifts are reported, never a single score, because practices are private.

use std::collections::BTreeMap;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{Analysis, CalibrationId, ScoreStatus};
use serde::Serialize;
use utoipa::ToSchema;

use super::golden_set::{self, GoldenDifference};
use crate::engine::{AnswerInput, Engine};

/// A stored answer with its original analysis.
#[derive(Clone, Debug)]
pub struct DriftSample {
    /// The answer.
    pub input: AnswerInput,
    /// The original analysis; `None` in a live interview.
    pub then: Option<Analysis>,
}

/// The differences between two calibrations.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = CalibrationDrift)]
pub struct Drift {
    /// The reference calibration.
    pub from: CalibrationId,
    /// The candidate calibration.
    pub to: CalibrationId,
    /// The number of stored answers compared.
    pub answers: u64,
    /// How many of them have a score.
    pub scored: u64,
    /// Whether only the newest stored answers were compared.
    pub truncated: bool,
    /// The change in scores.
    pub score: ShiftStats,
    /// Spearman's rank correlation of the scores, -1 to 1; null with fewer than two answers or
    /// where all scores are equal.
    #[schema(required)]
    pub rank_correlation: Option<Milli>,
    /// Answers whose score moves to another band.
    pub changed_bands: u64,
    /// Counts by old and new band.
    pub bands: Vec<BandMove>,
    /// The change per signal.
    pub signals: Vec<SignalDrift>,
    /// The differences on the golden set.
    pub golden: Vec<GoldenDifference>,
}

/// The distribution of a change over all answers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = ShiftDistribution)]
pub struct ShiftStats {
    /// The mean.
    #[schema(required)]
    pub mean: Option<Milli>,
    /// The 5th percentile.
    #[schema(required)]
    pub p05: Option<Milli>,
    /// The median.
    #[schema(required)]
    pub p50: Option<Milli>,
    /// The 95th percentile.
    #[schema(required)]
    pub p95: Option<Milli>,
    /// The largest change in either direction.
    #[schema(required)]
    pub largest: Option<Milli>,
}

/// Answers that move from one score band to another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct BandMove {
    /// The band before, for instance `40 to 60`.
    pub from: String,
    /// The band after.
    pub to: String,
    /// The number of answers.
    pub answers: u64,
}

/// The change in one signal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub struct SignalDrift {
    /// Its name.
    pub signal: String,
    /// Its weight before.
    pub weight_from: i64,
    /// Its weight after.
    pub weight_to: i64,
    /// The change in its points.
    pub points: ShiftStats,
    /// The change from its stored value, which comes from changed rules and not from weights.
    pub value: ShiftStats,
}

/// Width of a score band, in thousandths of a point.
const BAND: i64 = 20_000;
const BANDS: i64 = 5;

/// Compares two calibrations incrementally over stored answers.
#[derive(Debug)]
pub struct DriftComparison {
    from: Engine,
    to: Engine,
    answers: usize,
    scores: Vec<(Milli, Milli)>,
    points: BTreeMap<String, Vec<Milli>>,
    values: BTreeMap<String, Vec<Milli>>,
}

impl DriftComparison {
    /// Starts an empty comparison.
    pub fn new(from: Engine, to: Engine) -> DriftComparison {
        let (points, values) = (BTreeMap::new(), BTreeMap::new());
        DriftComparison { from, to, answers: 0, scores: Vec::new(), points, values }
    }

    /// How many answers were compared.
    pub fn answers(&self) -> usize {
        self.answers
    }

    /// Analyses an answer again and scores it under both calibrations.
    pub fn add(&mut self, DriftSample { input, then }: &DriftSample) {
        self.answers += 1;
        let mode = input.mode.as_deref();
        let now = self.from.analyse(input);
        for (name, signal) in &now.signals {
            let before = then.as_ref().and_then(|then| then.signals.get(name)?.value);
            if let (Some(before), Some(after)) = (before, signal.value) {
                self.values.entry(name.clone()).or_default().push(after - before);
            }
        }
        if now.status != ScoreStatus::Scored {
            return;
        }
        let content = then.as_ref().and_then(|then| then.content.clone()).unwrap_or_default();
        let [before, after] = [&self.from, &self.to].map(|engine| {
            engine.calibration().with_content(engine.weigh(&engine.grade(input), mode), &content)
        });
        self.scores.push((before.score, after.score));
        let mut moved: BTreeMap<String, Milli> = BTreeMap::new();
        for driver in before.drivers {
            *moved.entry(driver.signal).or_default() += -driver.points;
        }
        for driver in after.drivers {
            *moved.entry(driver.signal).or_default() += driver.points;
        }
        for (name, by) in moved {
            self.points.entry(name).or_default().push(by);
        }
    }

    /// The report. `truncated` says whether older answers were skipped.
    pub fn drift(self, truncated: bool) -> Drift {
        let DriftComparison { from, to, answers, scores, points, values } = self;
        let shifts: Vec<Milli> = scores.iter().map(|(before, after)| *after - *before).collect();
        let bands = bands(&scores);
        Drift {
            from: from.calibration().id().clone(),
            to: to.calibration().id().clone(),
            answers: answers as u64,
            scored: scores.len() as u64,
            truncated,
            score: shift(shifts),
            rank_correlation: rank_correlation(&scores),
            changed_bands: bands.iter().map(|moved| moved.answers).sum(),
            bands,
            signals: signals(&from, &to, points, values),
            golden: golden_set::differences(
                &golden_set::snapshot(&from),
                &golden_set::snapshot(&to),
            ),
        }
    }
}

/// The drift over answers that are all in memory; [`DriftComparison`] takes them one by one.
pub fn compare(from: &Engine, to: &Engine, stored: &[DriftSample], truncated: bool) -> Drift {
    let mut comparison = DriftComparison::new(from.clone(), to.clone());
    stored.iter().for_each(|answer| comparison.add(answer));
    comparison.drift(truncated)
}

fn signals(
    from: &Engine,
    to: &Engine,
    mut points: BTreeMap<String, Vec<Milli>>,
    mut values: BTreeMap<String, Vec<Milli>>,
) -> Vec<SignalDrift> {
    let weights_to = to.calibration().weights_by_name(None);
    let weights = from.calibration().weights_by_name(None).into_iter();
    weights
        .map(|(signal, weight_from)| SignalDrift {
            weight_from,
            weight_to: weights_to.get(&signal).copied().unwrap_or(0),
            points: shift(points.remove(&signal).unwrap_or_default()),
            value: shift(values.remove(&signal).unwrap_or_default()),
            signal,
        })
        .collect()
}

fn shift(mut moves: Vec<Milli>) -> ShiftStats {
    moves.sort_unstable();
    // Nearest-rank percentile.
    let rank = |percent: usize| {
        let at = (moves.len() * percent).div_ceil(100).max(1) - 1;
        moves.get(at).copied()
    };
    let sum: i64 = moves.iter().map(|by| by.0).sum();
    ShiftStats {
        mean: (!moves.is_empty()).then(|| Milli(sum / moves.len() as i64)),
        p05: rank(5),
        p50: rank(50),
        p95: rank(95),
        largest: moves.iter().copied().max_by_key(|by| (by.0.abs(), by.0)),
    }
}

fn bands(scores: &[(Milli, Milli)]) -> Vec<BandMove> {
    let band = |score: Milli| (score.0 / BAND).clamp(0, BANDS - 1);
    let mut moved: BTreeMap<(i64, i64), u64> = BTreeMap::new();
    for (before, after) in scores {
        let (a, b) = (band(*before), band(*after));
        if a != b {
            *moved.entry((a, b)).or_default() += 1;
        }
    }
    let name = |band: i64| format!("{} to {}", band * BAND / 1000, (band + 1) * BAND / 1000);
    moved
        .into_iter()
        .map(|((a, b), answers)| BandMove { from: name(a), to: name(b), answers })
        .collect()
}

/// Spearman's rho with mean ranks for ties, in whole thousandths.
fn rank_correlation(scores: &[(Milli, Milli)]) -> Option<Milli> {
    let a = doubled_ranks(scores.iter().map(|(before, _)| *before).collect());
    let b = doubled_ranks(scores.iter().map(|(_, after)| *after).collect());
    let count = a.len() as i128;
    let centred = |x: &[i128], y: &[i128]| {
        let product: i128 = x.iter().zip(y).map(|(x, y)| x * y).sum();
        count * product - x.iter().sum::<i128>() * y.iter().sum::<i128>()
    };
    let (both, first, second) = (centred(&a, &b), centred(&a, &a), centred(&b, &b));
    let whole = first.checked_mul(second).filter(|whole| *whole > 0)?;
    let rho = (both.checked_mul(both)?.checked_mul(1_000_000)? / whole).isqrt() * both.signum();
    i64::try_from(rho).ok().map(Milli)
}

/// Doubled ranks, so that the mean rank of a tie is an integer.
fn doubled_ranks(values: Vec<Milli>) -> Vec<i128> {
    let mut order: Vec<usize> = (0..values.len()).collect();
    order.sort_by_key(|&at| values[at]);
    let mut ranks = vec![0; values.len()];
    let mut start = 0;
    while start < order.len() {
        let same = order[start..].iter().take_while(|&&at| values[at] == values[order[start]]);
        let end = start + same.count();
        for &at in &order[start..end] {
            ranks[at] = (start + 1 + end) as i128;
        }
        start = end;
    }
    ranks
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Calibration;
    use crate::calibration::built_in;

    fn pairs(pairs: &[(i64, i64)]) -> Vec<(Milli, Milli)> {
        pairs.iter().map(|(a, b)| (Milli::whole(*a), Milli::whole(*b))).collect()
    }

    #[test]
    fn the_rank_correlation_is_spearmans() {
        assert_eq!(rank_correlation(&pairs(&[(1, 2), (2, 4), (3, 9)])), Some(Milli::whole(1)));
        assert_eq!(rank_correlation(&pairs(&[(1, 9), (2, 4), (3, 2)])), Some(Milli::whole(-1)));
        // By hand: ranks 1, 2.5, 2.5, 4 against 1, 3, 2, 4.
        let tied = pairs(&[(1, 1), (2, 3), (2, 2), (3, 4)]);
        assert_eq!(rank_correlation(&tied), Some(Milli(948)));
        assert_eq!(rank_correlation(&pairs(&[(1, 2), (1, 3)])), None);
        assert_eq!(rank_correlation(&[]), None);
    }

    #[test]
    fn shift_reports_mean_and_percentiles() {
        let moves = (-10..=10).map(Milli::whole).collect();
        let summary = shift(moves);
        assert_eq!(summary.mean, Some(Milli::ZERO));
        assert_eq!((summary.p05, summary.p50), (Some(Milli::whole(-9)), Some(Milli::ZERO)));
        assert_eq!((summary.p95, summary.largest), (Some(Milli::whole(9)), Some(Milli::whole(10))));
        assert_eq!(shift(Vec::new()), ShiftStats::default());
    }

    #[test]
    fn band_changes_are_counted() {
        let moved = bands(&pairs(&[(19, 21), (5, 15), (90, 79), (39, 41), (100, 95)]));
        let actual: Vec<_> =
            moved.iter().map(|m| (m.from.as_str(), m.to.as_str(), m.answers)).collect();
        let expected =
            [("0 to 20", "20 to 40", 1), ("20 to 40", "40 to 60", 1), ("80 to 100", "60 to 80", 1)];
        assert_eq!(actual, expected);
    }

    fn stored(engine: &Engine) -> Vec<DriftSample> {
        let story = "In my last job our returns desk was overloaded. I mapped each step, wrote a \
            label for each shelf and trained four colleagues. Within 3 months losses fell from 20 \
            percent to 4 percent.";
        let texts = [story, &story.replace("I ", "we "), "Patience, I think."];
        let input = |text: &str| AnswerInput {
            question: Some("Tell me about a time you improved a process.".to_owned()),
            answer: text.to_owned(),
            ..AnswerInput::default()
        };
        let to_stored = |text: &&str| {
            let input = input(text);
            DriftSample { then: Some(engine.analyse(&input)), input }
        };
        texts.iter().map(to_stored).collect()
    }

    fn compare(from: &Engine, to: &Engine, truncated: bool) -> Drift {
        let mut comparison = DriftComparison::new(from.clone(), to.clone());
        stored(from).iter().for_each(|stored| comparison.add(stored));
        comparison.drift(truncated)
    }

    #[test]
    fn a_calibration_does_not_drift_from_itself() {
        let engine = Engine::built_in();
        let drift = compare(&engine, &engine, false);
        assert_eq!((drift.answers, drift.scored, drift.changed_bands), (3, 2, 0));
        assert_eq!(drift.score.largest, Some(Milli::ZERO));
        assert!(drift.golden.is_empty());
        for signal in &drift.signals {
            assert_eq!(signal.points.largest.unwrap_or_default(), Milli::ZERO, "{signal:?}");
            assert_eq!(signal.value.largest.unwrap_or_default(), Milli::ZERO, "{signal:?}");
        }
    }

    #[test]
    fn weight_drift_is_reported_per_signal_and_adds_up() {
        let engine = Engine::built_in();
        let text = built_in::NEWEST.replace("\"core-12\"", "\"own-1\"").replacen(
            "name = \"structure\"\nweight = 100",
            "name = \"structure\"\nweight = 150",
            1,
        );
        let other = engine.under(Calibration::parse(&text).expect("valid"));
        let drift = compare(&engine, &other, true);
        assert!(drift.truncated && drift.to.version == "own-1");
        let of = |name: &str| drift.signals.iter().find(|s| s.signal == name).expect(name);
        let structure = of("structure");
        assert_eq!((structure.weight_from, structure.weight_to), (100, 150));
        assert_eq!(of("ownership").points.largest, Some(Milli::ZERO));
        assert_ne!(structure.points.largest, Some(Milli::ZERO));
        assert!(drift.golden.iter().any(|d| d.what == "points.structure"));
        assert!(
            drift.golden.iter().all(|d| !d.what.starts_with("value.")),
            "weights move no value"
        );
    }
}
