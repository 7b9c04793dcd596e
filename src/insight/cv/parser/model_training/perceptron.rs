//! Trains the CV tagger as an averaged perceptron (Collins 2002). Integer arithmetic and a fixed
//! order make the weights identical on every machine.

use std::collections::HashMap;

use crate::cv::parser::features::EmitFeature;
use crate::cv::parser::layout::{CvPage, CvUnit, Gap};
use crate::cv::parser::tagger::{
    self, ALL, CvModels, CvSegment, LabelScores, OUTLINES, PageScores, key,
};

/// Cross-validation folds.
const FOLDS: usize = 5;

/// Training runs averaged for the final model, and for each fold's model.
const RUNS: u64 = 6;
const RUNS_PER_FOLD: u64 = 2;

/// Epochs.
const ROUNDS: usize = 7;

/// Rarer features are dropped.
const SEEN_MIN: u32 = 100;

/// Feature dropout, in per cent.
const DROPOUT_PERCENT: u64 = 40;

/// Weights are stored in units of `1 / PARTS`. Features below `WEIGHT_MIN` units are dropped.
const PARTS: i64 = 20;
const WEIGHT_MIN: i32 = 8;

pub(super) type NamedWeights = Vec<(String, LabelScores)>;

/// Trains the word model. Returns its weights, and its cross-validated predictions for each CV.
pub(super) fn learn(
    pages: &[CvPage<'_>],
    truths: &[Vec<CvSegment>],
) -> (String, Vec<(PageScores, Vec<CvSegment>)>) {
    let all: Vec<usize> = (0..pages.len()).collect();
    let words = format_weights(1, &fit(pages, truths, &all, RUNS));
    // The second model trains on the first model's out-of-fold predictions.
    let mut tagged: Vec<_> = pages.iter().map(|_| None).collect();
    for fold in 0..FOLDS {
        let others: Vec<usize> = all.iter().copied().filter(|at| at % FOLDS != fold).collect();
        let models =
            CvModels::parse(&format_weights(1, &fit(pages, truths, &others, RUNS_PER_FOLD)));
        for at in (fold..pages.len()).step_by(FOLDS) {
            tagged[at] = Some(models.words(&pages[at]));
        }
    }
    (words, tagged.into_iter().flatten().collect())
}

pub(super) fn format_weights(model: u8, weights: &NamedWeights) -> String {
    let row = |(name, weights): &(String, LabelScores)| {
        // Trailing zeros are omitted.
        let count = weights.iter().rposition(|weight| *weight != 0).map_or(0, |last| last + 1);
        let numbers = weights[..count].iter().map(|weight| format!("\t{weight}"));
        format!("{model}\t{name}{}\n", numbers.collect::<String>())
    };
    weights.iter().map(row).collect()
}

/// Assigns an index to each feature name, and counts its occurrences.
#[derive(Default)]
pub(super) struct FeatureIndex {
    pub(super) all: Vec<String>,
    pub(super) counts: Vec<u32>,
    numbers: HashMap<u64, u32>,
}

impl FeatureIndex {
    /// The indexes of the features that `extract` emits.
    pub(super) fn seen(&mut self, extract: impl FnOnce(EmitFeature<'_>)) -> Vec<u32> {
        let mut seen = Vec::new();
        extract(&mut |name| seen.push(self.number(name)));
        seen
    }

    pub(super) fn number(&mut self, name: std::fmt::Arguments<'_>) -> u32 {
        let next = self.all.len() as u32;
        let at = *self.numbers.entry(key(name)).or_insert(next);
        if at == next {
            self.all.push(name.to_string());
            self.counts.push(0);
        }
        self.counts[at as usize] += 1;
        at
    }
}

/// The feature indexes of each unit of a CV.
type UnitFeatures = Vec<Vec<u32>>;

/// A CV encoded for training.
struct CvExample<'a> {
    units: &'a [CvUnit],
    truth: &'a [CvSegment],
    /// Per unit: its own features, and those for a segment that starts or ends there.
    seen: [UnitFeatures; 3],
}

/// Indexes of the transition and segment-shape features, which do not depend on position.
struct GlobalFeatures {
    follows: [[u32; ALL.len()]; Gap::ALL.len()],
    outlines: [u32; OUTLINES],
}

/// Trains weights on the CVs listed in `from`.
fn fit(
    pages: &[CvPage<'_>],
    truths: &[Vec<CvSegment>],
    from: &[usize],
    several: u64,
) -> NamedWeights {
    let mut names = FeatureIndex::default();
    let follows = Gap::ALL.map(|gap| {
        std::array::from_fn(|before| names.number(format_args!("after {before} {gap}")))
    });
    let outlines = std::array::from_fn(|at| names.number(format_args!("outline {at}")));
    let rest = GlobalFeatures { follows, outlines };
    let fixed = names.all.len();
    let mut examples: Vec<CvExample<'_>> = Vec::new();
    for at in from {
        let page = &pages[*at];
        let mut all = |extract: &dyn Fn(usize, EmitFeature<'_>)| -> UnitFeatures {
            (0..page.units.len()).map(|unit| names.seen(|emit| extract(unit, emit))).collect()
        };
        let own = all(&|unit, emit| page.emit_features(unit, emit));
        let begins = all(&|unit, emit| page.edge(unit, true, emit));
        let ends = all(&|unit, emit| page.edge(unit, false, emit));
        let seen = [own, begins, ends];
        examples.push(CvExample { units: &page.units, truth: &truths[*at], seen });
    }
    for seen in examples.iter_mut().flat_map(|example| &mut example.seen).flatten() {
        seen.retain(|at| names.counts[*at as usize] >= SEEN_MIN);
    }
    let weights = mean(several, |start| averaged(&examples, &rest, names.all.len(), start));
    let named = names.all.into_iter().zip(weights).enumerate();
    let counts = |(at, (_, weights)): &(usize, (String, LabelScores))| {
        *at < fixed || weights.iter().any(|weight| weight.abs() >= WEIGHT_MIN)
    };
    let mut weights: NamedWeights = named.filter(counts).map(|(_, row)| row).collect();
    weights.sort_unstable();
    weights
}

/// A deterministic pseudo-random number generator.
pub(super) struct SeededRng(pub(super) u64);

impl SeededRng {
    /// A number below `bound` (Knuth's linear congruential generator).
    pub(super) fn below(&mut self, bound: u64) -> u64 {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % bound
    }

    /// Fisher-Yates shuffle.
    pub(super) fn mix(&mut self, order: &mut [usize]) {
        for at in (1..order.len()).rev() {
            order.swap(at, self.below(at as u64 + 1) as usize);
        }
    }

    /// Drops `dropout_percent` per cent of the features, so that no single word decides.
    pub(super) fn dropout(&mut self, seen: &[u32], dropout_percent: u64) -> Vec<u32> {
        seen.iter().copied().filter(|_| self.below(100) >= dropout_percent).collect()
    }
}

/// Sums the weights of these features.
pub(super) fn sum(weights: &[LabelScores], seen: &[u32]) -> LabelScores {
    seen.iter().fold(LabelScores::default(), |mut sums, at| {
        sums.iter_mut().zip(weights[*at as usize]).for_each(|(sum, weight)| *sum += weight);
        sums
    })
}

/// The current weights and, for averaging, the sum of each update times its step.
pub(super) struct Perceptron {
    pub(super) now: Vec<LabelScores>,
    late: Vec<[i64; ALL.len()]>,
    pub(super) step: i64,
}

/// Averages the weights of several runs with different seeds.
pub(super) fn mean(several: u64, fit: impl Fn(u64) -> Vec<LabelScores>) -> Vec<LabelScores> {
    let mut mean: Vec<LabelScores> = Vec::new();
    for weights in (1..=several).map(fit) {
        mean.resize(weights.len(), LabelScores::default());
        for (sum, weights) in mean.iter_mut().zip(weights) {
            sum.iter_mut().zip(weights).for_each(|(sum, weight)| *sum += weight);
        }
    }
    mean.iter_mut().flatten().for_each(|weight| *weight /= several as i32);
    mean
}

fn averaged(
    examples: &[CvExample<'_>],
    rest: &GlobalFeatures,
    count: usize,
    start: u64,
) -> Vec<LabelScores> {
    let mut learner = Perceptron::new(count);
    let mut chance = SeededRng(start);
    let mut order: Vec<usize> = (0..examples.len()).collect();
    for _ in 0..ROUNDS {
        chance.mix(&mut order);
        for at in &order {
            let example = &examples[*at];
            let seen = example.seen.each_ref().map(|all| -> UnitFeatures {
                all.iter().map(|seen| chance.dropout(seen, DROPOUT_PERCENT)).collect()
            });
            let predicted = tagger::cut(example.units, &learner.page_scores(&seen, rest));
            learner.learn(example, &predicted, &seen, rest);
        }
    }
    learner.average()
}

impl Perceptron {
    pub(super) fn new(count: usize) -> Perceptron {
        Perceptron {
            now: vec![LabelScores::default(); count],
            late: vec![[0; ALL.len()]; count],
            step: 1,
        }
    }

    /// The mean of the weights over all steps.
    pub(super) fn average(&self) -> Vec<LabelScores> {
        let average = |(now, late): (&LabelScores, &[i64; ALL.len()])| -> LabelScores {
            std::array::from_fn(|what| {
                let sum = i64::from(now[what]) * self.step - late[what];
                (sum * PARTS / self.step) as i32
            })
        };
        self.now.iter().zip(&self.late).map(average).collect()
    }

    fn page_scores(&self, seen: &[UnitFeatures; 3], rest: &GlobalFeatures) -> PageScores {
        let all = |all: &UnitFeatures| all.iter().map(|seen| sum(&self.now, seen)).collect();
        let [own, begins, ends] = seen.each_ref().map(all);
        let of = |at: u32| self.now[at as usize];
        let follows = rest.follows.map(|row| row.map(of));
        PageScores { own, begins, ends, follows, outlines: rest.outlines.map(of) }
    }

    pub(super) fn change(&mut self, at: u32, what: u8, by: i32) {
        self.now[at as usize][usize::from(what)] += by;
        self.late[at as usize][usize::from(what)] += self.step * i64::from(by);
    }

    /// The perceptron update: moves the weights towards the labels wherever the prediction differs.
    fn learn(
        &mut self,
        example: &CvExample<'_>,
        predicted: &[CvSegment],
        seen: &[UnitFeatures; 3],
        rest: &GlobalFeatures,
    ) {
        let [own, begins, ends] = seen;
        let (is, was) = (by_unit(example.truth), by_unit(predicted));
        for (at, (is, was)) in is.into_iter().zip(was).enumerate().filter(|(_, two)| two.0 != two.1)
        {
            for seen in &own[at] {
                self.change(*seen, is, 1);
                self.change(*seen, was, -1);
            }
        }
        for (row, other, by) in [(example.truth, predicted, 1), (predicted, example.truth, -1)] {
            let mut before = 0;
            for piece in row {
                let (start, last) = (piece.units.start, piece.units.end - 1);
                let gap = example.units[start].gap as usize;
                self.change(rest.follows[gap][usize::from(before)], piece.what, by);
                before = piece.what;
                let same = other.binary_search_by_key(&start, |one| one.units.start);
                if same.is_ok_and(|at| other[at] == *piece) {
                    continue;
                }
                begins[start].iter().for_each(|seen| self.change(*seen, piece.what, by));
                ends[last].iter().for_each(|seen| self.change(*seen, piece.what, by));
                let within = tagger::widest(example.units, &piece.units);
                let outline = tagger::outline(example.units, &piece.units, within);
                self.change(rest.outlines[outline], piece.what, by);
            }
        }
        self.step += 1;
    }
}

/// The label of each unit.
fn by_unit(pieces: &[CvSegment]) -> Vec<u8> {
    pieces.iter().flat_map(|piece| piece.units.clone().map(|_| piece.what)).collect()
}
