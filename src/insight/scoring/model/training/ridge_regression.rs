//! Ridge regression by conjugate gradients. It uses basic arithmetic in a fixed order, so the same
//! data gives the same weights on every machine.

use std::collections::{BTreeMap, HashMap};

use super::super::embeddings::{AXES, Embedding};
use super::super::features::{FeatureKey, Features};
use super::super::linear::{ModelOutputs, OUTPUTS_MAX, WORDS};
use super::write_line;

/// One number for each output of a model.
type OutputVector = [f64; OUTPUTS_MAX];

/// A sparse vector of columns and values.
pub(super) type SparseRow<T> = Vec<(usize, T)>;

/// Iterations after which the rounded weights no longer change.
const STEPS_MAX: usize = 60;

/// Features in fewer examples are noise. Most answers occur in two or three variants.
const SEEN_MIN: u32 = 8;

/// Hyperparameters of one model.
#[derive(Clone, Copy, Debug)]
pub(super) struct Hyperparameters {
    /// The L2 penalty, chosen by cross-validation.
    pub(super) penalty: f64,
    /// Features whose weights are all below this many thousandths are pruned and the rest refitted.
    /// A tenth of the features is as accurate.
    pub(super) prune_below: f64,
}

/// A training set.
#[derive(Debug, Default)]
pub(super) struct TrainingSet {
    columns: HashMap<FeatureKey, usize>,
    names: BTreeMap<FeatureKey, String>,
    rows: Vec<Vec<(usize, f64)>>,
    targets: Vec<OutputVector>,
    counts: Vec<f64>,
}

/// A fitted model.
#[derive(Debug)]
pub(super) struct FittedWeights {
    bias: OutputVector,
    weights: Vec<OutputVector>,
}

impl TrainingSet {
    /// The number of examples.
    pub(super) fn len(&self) -> usize {
        self.rows.len()
    }

    /// Adds an example with its targets in thousandths and its sample weight.
    pub(super) fn add(&mut self, mut features: Features, wanted: ModelOutputs, counts: usize) {
        let norm = features.norm() as f64;
        features.grams.sort_unstable_by_key(|gram| gram.key);
        features.grams.dedup_by_key(|gram| gram.key);
        let grams =
            features.grams.iter().map(|g| (g.key, (i64::from(g.value) * WORDS) as f64 / norm));
        let facts = features.facts.iter().map(|(key, value)| (*key, *value as f64 / 1000.0));
        let mut row = Vec::with_capacity(features.grams.len() + features.facts.len());
        for (key, value) in grams.chain(facts) {
            let next = self.columns.len();
            row.push((*self.columns.entry(key).or_insert(next), value));
        }
        self.rows.push(row);
        self.targets.push(wanted.map(|wanted| wanted as f64 / 1000.0));
        self.counts.push(counts as f64);
        self.names.extend(features.names.unwrap_or_default());
    }

    /// Fits the chosen examples, prunes small weights and fits again.
    pub(super) fn fit(
        &self,
        plan: Hyperparameters,
        chosen: impl Fn(usize) -> bool,
    ) -> FittedWeights {
        let rows: Vec<usize> = (0..self.rows.len()).filter(|at| chosen(*at)).collect();
        let mut seen = vec![0_u32; self.columns.len()];
        rows.iter().flat_map(|at| &self.rows[*at]).for_each(|(column, _)| seen[*column] += 1);
        let often: Vec<bool> = seen.iter().map(|seen| *seen >= SEEN_MIN).collect();
        let first = self.solve(plan.penalty, &rows, &often);
        let counts = |weights: &OutputVector| {
            weights.iter().any(|one| one.abs() * 1000.0 >= plan.prune_below)
        };
        let mut fitted =
            self.solve(plan.penalty, &rows, &first.weights.iter().map(counts).collect::<Vec<_>>());
        for weight in &mut fitted.weights {
            *weight = weight.map(|weight| (weight * 1000.0).round() / 1000.0);
        }
        fitted
    }

    /// Solves for the kept columns. All other weights are zero.
    fn solve(&self, penalty: f64, rows: &[usize], kept: &[bool]) -> FittedWeights {
        let mut bias = [0.0; OUTPUTS_MAX];
        let whole: f64 = rows.iter().map(|at| self.counts[*at]).sum();
        for at in rows {
            each::<OUTPUTS_MAX>(|k| bias[k] += self.targets[*at][k] * self.counts[*at] / whole);
        }
        // Compact the kept columns: most are dropped, and memory access dominates the time.
        let columns: Vec<usize> = (0..kept.len()).filter(|column| kept[*column]).collect();
        let mut places = vec![None; kept.len()];
        columns.iter().enumerate().for_each(|(place, column)| places[*column] = Some(place));
        let near = |at: &usize| {
            let row = self.rows[*at].iter();
            row.filter_map(|(column, value)| Some((places[*column]?, *value))).collect()
        };
        let near: Vec<Vec<(usize, f64)>> = rows.iter().map(near).collect();
        let counts: Vec<f64> = rows.iter().map(|at| self.counts[*at]).collect();
        let errors: Vec<OutputVector> =
            rows.iter().map(|at| std::array::from_fn(|k| self.targets[*at][k] - bias[k])).collect();
        let begin = vec![[0.0; OUTPUTS_MAX]; columns.len()];
        let found = ridge(&near, &counts, &errors, penalty, begin, STEPS_MAX);
        let mut weights = vec![[0.0; OUTPUTS_MAX]; kept.len()];
        columns.iter().zip(found).for_each(|(column, found)| weights[*column] = found);
        FittedWeights { bias, weights }
    }

    /// The prediction for an example, in thousandths.
    pub(super) fn predict(&self, at: usize, fitted: &FittedWeights) -> ModelOutputs {
        let sum = sum(&self.rows[at], &fitted.weights);
        std::array::from_fn(|k| ((sum[k] + fitted.bias[k]) * 1000.0).round() as i64)
    }

    /// Writes the weights as lines sorted by name.
    pub(super) fn write(&self, fitted: &FittedWeights, outputs: usize, file: &mut String) {
        let whole = |weights: &OutputVector| {
            let weights = *weights;
            (0..outputs).map(move |k| (weights[k] * 1000.0).round() as i64)
        };
        write_line(file, "", whole(&fitted.bias));
        let mut lines: Vec<(&String, usize)> =
            self.columns.iter().map(|(key, column)| (&self.names[key], *column)).collect();
        lines.sort_unstable();
        for (name, column) in lines {
            let weights = &fitted.weights[column];
            if weights.iter().any(|weight| *weight != 0.0) {
                write_line(file, name, whole(weights));
            }
        }
    }
}

/// Canonical correlation analysis by alternating least squares. Returns each side's column
/// embeddings, which bring paired rows close together, and its mean row embedding.
pub(super) fn canonical_correlation(
    sides: [&[SparseRow<i64>]; 2],
    columns: [usize; 2],
) -> [(Vec<Embedding>, Embedding); 2] {
    /// The L2 penalty, chosen on held-out pairs.
    const PENALTY: f64 = 10.0;
    /// Rounds, and iterations per round. More make no material difference.
    const ROUNDS: usize = 10;
    const STEPS: usize = 5;
    /// Embeddings are integers with this many units per standard deviation.
    const UNIT: f64 = 100.0;
    let even = |row: &SparseRow<i64>| -> SparseRow<f64> {
        let length = row.iter().map(|(_, value)| value * value).sum::<i64>().max(1) as f64;
        row.iter().map(|(column, value)| (*column, *value as f64 / length.sqrt())).collect()
    };
    let rows = sides.map(|side| side.iter().map(even).collect::<Vec<SparseRow<f64>>>());
    let mut weights = columns.map(|columns| vec![[0.0; AXES]; columns]);
    // Any start converges. This one is deterministic.
    let mut state = 1_u64;
    let mut next = || {
        state = state.wrapping_mul(0x5851_F42D_4C95_7F2D).wrapping_add(1);
        (state >> 33) as f64 / (1_u64 << 30) as f64 - 1.0
    };
    let mut places: Vec<[f64; AXES]> =
        rows[0].iter().map(|_| std::array::from_fn(|_| next())).collect();
    let counts = vec![1.0; places.len()];
    for _ in 0..ROUNDS {
        for (rows, weights) in rows.iter().zip(&mut weights) {
            whiten(&mut places);
            let begin = std::mem::take(weights);
            *weights = ridge(rows, &counts, &places, PENALTY, begin, STEPS);
            places.iter_mut().zip(rows).for_each(|(place, row)| *place = sum(row, weights));
        }
    }
    let whole = |place: [f64; AXES]| place.map(|one| (one * UNIT).round() as i64);
    let led = |rows: Vec<SparseRow<f64>>, weights: Vec<[f64; AXES]>| {
        let mut usual = [0.0; AXES];
        for row in &rows {
            let place = sum(row, &weights);
            usual.iter_mut().zip(place).for_each(|(usual, one)| *usual += one / rows.len() as f64);
        }
        (weights.into_iter().map(whole).collect(), whole(usual))
    };
    let ([first, second], [by_first, by_second]) = (rows, weights);
    [led(first, by_first), led(second, by_second)]
}

/// Whitens the embeddings: uncorrelated axes with mean 0 and standard deviation 1.
fn whiten(places: &mut [[f64; AXES]]) {
    let count = places.len() as f64;
    for axis in 0..AXES {
        let mean = places.iter().map(|place| place[axis]).sum::<f64>() / count;
        places.iter_mut().for_each(|place| place[axis] -= mean);
        for before in 0..axis {
            let both = places.iter().map(|place| place[axis] * place[before]).sum::<f64>() / count;
            places.iter_mut().for_each(|place| place[axis] -= both * place[before]);
        }
        let square = places.iter().map(|place| place[axis] * place[axis]).sum::<f64>() / count;
        let length = square.sqrt().max(f64::MIN_POSITIVE);
        places.iter_mut().for_each(|place| place[axis] /= length);
    }
}

/// Runs up to `steps_max` conjugate-gradient iterations of ridge regression, starting from `found`.
fn ridge<const N: usize>(
    rows: &[SparseRow<f64>],
    counts: &[f64],
    wanted: &[[f64; N]],
    penalty: f64,
    mut found: Vec<[f64; N]>,
    steps_max: usize,
) -> Vec<[f64; N]> {
    let across = |weights: &[[f64; N]]| -> Vec<[f64; N]> {
        rows.iter().map(|row| sum(row, weights)).collect()
    };
    // The weighted sums over the rows, minus the penalty term.
    let back = |of: &[[f64; N]], penalty: f64, weights: &[[f64; N]]| -> Vec<[f64; N]> {
        let mut sums: Vec<[f64; N]> =
            weights.iter().map(|weight| weight.map(|weight| -penalty * weight)).collect();
        for ((row, count), error) in rows.iter().zip(counts).zip(of) {
            for (place, value) in row {
                let (sum, value) = (&mut sums[*place], value * count);
                each::<N>(|k| sum[k] += value * error[k]);
            }
        }
        sums
    };
    let errors: Vec<[f64; N]> = across(&found)
        .iter()
        .zip(wanted)
        .map(|(predicted, wanted)| std::array::from_fn(|k| wanted[k] - predicted[k]))
        .collect();
    let mut rest = back(&errors, penalty, &found);
    let mut direction = rest.clone();
    let mut left = squares(&rest, &rest);
    let begun = left;
    for _ in 0..steps_max {
        let bent = back(&across(&direction), -penalty, &direction);
        let step = ratio(&left, &squares(&direction, &bent));
        for ((weight, rest), (direction, bent)) in
            found.iter_mut().zip(&mut rest).zip(direction.iter().zip(&bent))
        {
            each::<N>(|k| weight[k] += step[k] * direction[k]);
            each::<N>(|k| rest[k] -= step[k] * bent[k]);
        }
        let now = squares(&rest, &rest);
        let turn = ratio(&now, &left);
        for (direction, rest) in direction.iter_mut().zip(&rest) {
            each::<N>(|k| direction[k] = rest[k] + turn[k] * direction[k]);
        }
        left = now;
        if (0..N).all(|k| left[k] <= begun[k] * 1e-6) {
            break;
        }
    }
    found
}

fn sum<const N: usize>(row: &[(usize, f64)], weights: &[[f64; N]]) -> [f64; N] {
    let mut sum = [0.0; N];
    for (column, value) in row {
        let weight = &weights[*column];
        each::<N>(|k| sum[k] += value * weight[k]);
    }
    sum
}

fn each<const N: usize>(mut act: impl FnMut(usize)) {
    (0..N).for_each(&mut act);
}

fn squares<const N: usize>(a: &[[f64; N]], b: &[[f64; N]]) -> [f64; N] {
    let mut sums = [0.0; N];
    for (a, b) in a.iter().zip(b) {
        each::<N>(|k| sums[k] += a[k] * b[k]);
    }
    sums
}

fn ratio<const N: usize>(a: &[f64; N], b: &[f64; N]) -> [f64; N] {
    std::array::from_fn(|k| if b[k] > 0.0 { a[k] / b[k] } else { 0.0 })
}
