//! A linear layer with 8-bit weights. Its inputs have 8 bits too with AVX2 or AVX-512, and stay
//! floats on other processors.
//!
//! **Invariant:** an output row depends only on its input row.

use std::ops::Range;

use super::int8_packed::{Int8Weights, LONG_GROUP, SHORT_GROUP, quantise_for_long_groups};
use super::linear::{PANEL, add_float_product};
use super::vector;
#[cfg(target_arch = "x86_64")]
use super::{int8_kernel::Int8Product, int8_packed::Int8Row, integer_kernels::IntegerKernel};

/// Weights and a bias. Each `GROUP` inputs share a multiplier.
pub(crate) struct Int8Linear<const GROUP: usize = SHORT_GROUP> {
    columns: usize,
    weights: Int8Weights<GROUP>,
    outliers: Vec<Outlier>,
    bias: Vec<f32>,
}

/// A weight that stays a float, because its scale would round the rest of its row to zero. Some
/// rows of DeBERTa-v3-base have one that is hundreds of times larger than the others.
struct Outlier {
    output: usize,
    column: usize,
    weight: f32,
}

/// An outlier is this many times its row's mean magnitude: over six standard deviations of
/// normally distributed weights, so that few need the slow path.
const OUTLIER_RATIO: f32 = 8.0;

/// Input rows, prepared once for any number of layers.
pub(crate) struct Int8Input<'a, const GROUP: usize = LONG_GROUP> {
    pub(super) floats: &'a [f32],
    #[cfg(target_arch = "x86_64")]
    quantised: Option<(IntegerKernel, Vec<Int8Row<GROUP>>)>,
}

impl<'a, const GROUP: usize> Int8Input<'a, GROUP> {
    #[cfg_attr(not(target_arch = "x86_64"), allow(unused_variables, reason = "inputs stay floats"))]
    pub(crate) fn new(floats: &'a [f32], columns: usize) -> Self {
        Int8Input {
            floats,
            #[cfg(target_arch = "x86_64")]
            quantised: IntegerKernel::available()
                .next()
                .map(|kernel| (kernel, floats.chunks_exact(columns).map(Int8Row::new).collect())),
        }
    }
}

impl Int8Linear<SHORT_GROUP> {
    /// Reads a row of quantised weights per scale, a few at a time.
    pub(super) fn read(
        columns: usize,
        scales: &[f32],
        bias: Vec<f32>,
        rows: impl Fn(Range<usize>) -> Result<Vec<i8>, String>,
    ) -> Result<Self, String> {
        let mut weights = Int8Weights::new(columns, scales.len());
        for first in (0..scales.len()).step_by(PANEL) {
            let panel = rows(first..scales.len().min(first + PANEL))?;
            for (output, row) in (first..).zip(panel.chunks_exact(columns)) {
                weights.set_row(output, row, scales[output]);
            }
        }
        Ok(Int8Linear { columns, weights, outliers: Vec::new(), bias })
    }
}

impl Int8Linear<LONG_GROUP> {
    /// Reads a row of floats per bias value, a few at a time. Each row gets its own scale.
    pub(super) fn quantise(
        columns: usize,
        bias: Vec<f32>,
        rows: impl Fn(Range<usize>) -> Result<Vec<f32>, String>,
    ) -> Result<Self, String> {
        let mut weights = Int8Weights::new(columns, bias.len());
        let mut outliers = Vec::new();
        let mut bytes = vec![0; columns];
        for first in (0..bias.len()).step_by(PANEL) {
            let mut panel = rows(first..bias.len().min(first + PANEL))?;
            for (output, row) in (first..).zip(panel.chunks_exact_mut(columns)) {
                take_outliers(output, row, &mut outliers);
                let scale = quantise_for_long_groups(row, &mut bytes);
                weights.set_row(output, &bytes, scale);
            }
        }
        Ok(Int8Linear { columns, weights, outliers, bias })
    }
}

impl<const GROUP: usize> Int8Linear<GROUP> {
    /// The output rows for these input rows.
    pub(crate) fn apply(&self, input: &[f32]) -> Vec<f32> {
        self.apply_prepared(&Int8Input::new(input, self.columns))
    }

    /// The same for an input that several layers read.
    pub(super) fn apply_prepared(&self, input: &Int8Input<'_, GROUP>) -> Vec<f32> {
        #[cfg(target_arch = "x86_64")]
        if let Some((kernel, rows)) = &input.quantised {
            let mut out = self.bias_and_outliers(input.floats);
            let width = self.bias.len();
            Int8Product { rows, weights: &self.weights, width, out: &mut out }.add(*kernel);
            return out;
        }
        self.apply_floats(input.floats)
    }

    fn apply_floats(&self, input: &[f32]) -> Vec<f32> {
        let mut out = self.bias_and_outliers(input);
        add_float_product(&mut out, input, self.columns, 0..self.bias.len(), |n, panel| {
            self.weights.unpack(n, panel);
        });
        out
    }

    /// The part of the output rows that needs no kernel.
    fn bias_and_outliers(&self, input: &[f32]) -> Vec<f32> {
        let mut out = self.bias.repeat(input.len() / self.columns);
        let rows = out.chunks_exact_mut(self.bias.len()).zip(input.chunks_exact(self.columns));
        for (out, row) in rows {
            for outlier in &self.outliers {
                out[outlier.output] += row[outlier.column] * outlier.weight;
            }
        }
        out
    }
}

/// Moves the outliers of one output's weights to the list, and leaves zeros.
fn take_outliers(output: usize, row: &mut [f32], outliers: &mut Vec<Outlier>) {
    let (sum, largest) = vector::vectorised(
        #[inline(always)]
        || (vector::sum(row, f32::abs), vector::largest_magnitude(row)),
    );
    let limit = OUTLIER_RATIO * sum / row.len() as f32;
    if largest <= limit {
        return;
    }

    for (column, weight) in row.iter_mut().enumerate() {
        if weight.abs() > limit {
            outliers.push(Outlier { output, column, weight: std::mem::take(weight) });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks a layer with short groups and one with long groups, which has twice the tolerance.
    fn check(weights: &[i8], input: &[f32], columns: usize, error_max: f32) {
        let scales = Vec::from_iter((1..=weights.len() / columns).map(|n| 0.01 * n as f32));
        let scaled = |(n, weight): (usize, &i8)| f32::from(*weight) * scales[n / columns];
        let floats = Vec::from_iter(weights.iter().enumerate().map(scaled));
        let bias = vec![9.0; scales.len()];

        let mut expected = Vec::new();
        for row in input.chunks(columns) {
            for weights in floats.chunks(columns) {
                expected.push(9.0 + row.iter().zip(weights).map(|(a, b)| a * b).sum::<f32>());
            }
        }

        let rows = |n: Range<usize>| Ok(weights[n.start * columns..n.end * columns].to_vec());
        let layer = Int8Linear::read(columns, &scales, bias.clone(), rows).unwrap();
        check_kernels(&layer, input, &expected, [error_max, 1e-4]);

        let rows = |n: Range<usize>| Ok(floats[n.start * columns..n.end * columns].to_vec());
        let layer = Int8Linear::quantise(columns, bias, rows).unwrap();
        check_kernels(&layer, input, &expected, [2.0 * error_max, error_max]);
    }

    /// Checks that the integer kernels agree, and that their results and the portable kernel's are
    /// within these limits of the exact ones, as a share of their Euclidean length.
    fn check_kernels<const GROUP: usize>(
        layer: &Int8Linear<GROUP>,
        input: &[f32],
        expected: &[f32],
        limits: [f32; 2],
    ) {
        let columns = layer.columns;
        #[cfg(target_arch = "x86_64")]
        for kernel in IntegerKernel::available() {
            let rows = input.chunks(columns).map(Int8Row::new).collect();
            let prepared = Int8Input { floats: input, quantised: Some((kernel, rows)) };
            assert_eq!(layer.apply_prepared(&prepared), layer.apply(input), "{kernel:?}");
        }
        for (found, limit) in [layer.apply(input), layer.apply_floats(input)].iter().zip(limits) {
            let squares: f32 = found.iter().zip(expected).map(|(a, b)| (a - b) * (a - b)).sum();
            let error = (squares / expected.iter().map(|b| b * b).sum::<f32>()).sqrt();
            assert_eq!(found.len(), expected.len());
            assert!(error < limit, "{columns} columns in groups of {GROUP}: {error}");
        }
    }

    fn noise(count: usize) -> Vec<f32> {
        (0..count).map(|n| ((n * n % 10_007) as f32).cos()).collect()
    }

    fn weights(count: usize) -> Vec<i8> {
        noise(count).iter().rev().map(|number| (number * 128.0) as i8).collect()
    }

    #[test]
    fn every_kernel_matches_floating_point_with_any_shape() {
        for (columns, outputs) in [(1, 1), (37, 2 * PANEL + 5), (256, PANEL), (300, 5 * PANEL + 1)]
        {
            for count in 1..=17 {
                check(&weights(columns * outputs), &noise(count * columns), columns, 0.015);
            }
        }
    }

    #[test]
    fn the_largest_weights_do_not_overflow_with_any_signs() {
        let weights = [[i8::MAX; 4_096], [i8::MIN; 4_096]].concat();
        for size in [1.0, -1.0, 1e9, 0.0] {
            for used in [1, 33, 65, 128, 4_096] {
                let mut input = Vec::from_iter(noise(used).iter().map(|n| size * (2.0 + n)));
                input.resize(4_096, 0.0);
                check(&weights, &input, 4_096, 0.01);
            }
        }
    }

    /// Such an input has the largest product that its length allows. Few columns test the limit for a
    /// pair, and many that for a group.
    #[test]
    fn an_input_that_is_parallel_to_the_weights_does_not_overflow() {
        const COLUMNS: usize = 128;
        for used in 1..=LONG_GROUP {
            for signs in [[1, 1], [-1, -1], [1, -1]] {
                let mut weights = [0; COLUMNS];
                for member in 0..used {
                    let column = member / 2 * (COLUMNS / LONG_GROUP) + member % 2 * (COLUMNS / 2);
                    weights[column..][..COLUMNS / LONG_GROUP].fill(i8::MAX * signs[member / 2 % 2]);
                }
                check(&weights, &weights.map(f32::from), COLUMNS, 0.03);
            }
        }
    }

    #[test]
    fn an_outlier_leaves_other_inputs_their_precision() {
        let mut weights = weights(1_024 * 40);
        weights.iter_mut().step_by(1_024).for_each(|weight| *weight = 0);
        let mut input = noise(1_024);
        input[0] = 40.0;

        // One scale for the whole row would give an error of about 0.13.
        check(&weights, &input, 1_024, 0.015);
    }
}
