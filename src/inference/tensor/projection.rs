//! A linear layer of a text encoder, quantised while its published weights are read.

use std::ops::Range;

use super::int8_linear::{Int8Input, Int8Linear};
use super::int8_packed::{BLOCK, LONG_GROUP};
use super::linear::Linear;

/// Weights and a bias.
pub(crate) enum Projection {
    Int8(Int8Linear<LONG_GROUP>),
    /// A layer with fewer columns than a [`BLOCK`], in which the 8-bit kernel would mostly multiply
    /// padding.
    Narrow(Linear),
}

impl Projection {
    /// Reads a row of weights per bias value, a few at a time, so they are never all floats.
    pub(super) fn read(
        columns: usize,
        bias: Vec<f32>,
        rows: impl Fn(Range<usize>) -> Result<Vec<f32>, String>,
    ) -> Result<Projection, String> {
        if columns < BLOCK {
            Linear::read(columns, bias, rows).map(Projection::Narrow)
        } else {
            Int8Linear::quantise(columns, bias, rows).map(Projection::Int8)
        }
    }

    /// The output rows for these input rows.
    pub(crate) fn apply(&self, input: &[f32]) -> Vec<f32> {
        match self {
            Projection::Int8(layer) => layer.apply(input),
            Projection::Narrow(layer) => layer.apply(input),
        }
    }

    /// The same for an input that several layers read.
    pub(crate) fn apply_prepared(&self, input: &Int8Input<'_>) -> Vec<f32> {
        match self {
            Projection::Int8(layer) => layer.apply_prepared(input),
            Projection::Narrow(layer) => layer.apply(input.floats),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tensor::linear::PANEL;

    const OUTPUTS: usize = 2 * PANEL + 5;

    fn noise(count: usize, seed: usize) -> Vec<f32> {
        (seed..seed + count).map(|n| ((n * n % 10_007) as f32).cos()).collect()
    }

    fn read(weights: &[f32], columns: usize) -> Projection {
        let rows = |n: Range<usize>| Ok(weights[n.start * columns..n.end * columns].to_vec());
        Projection::read(columns, vec![0.0; weights.len() / columns], rows).unwrap()
    }

    #[test]
    fn each_output_keeps_its_precision_whatever_the_size_of_its_weights() {
        for (columns, error_max) in [(BLOCK - 1, 0.001), (BLOCK, 0.02), (3 * BLOCK + 9, 0.02)] {
            let mut weights = noise(OUTPUTS * columns, 1);
            for (output, row) in weights.chunks_mut(columns).enumerate() {
                row.iter_mut().for_each(|weight| *weight *= 0.1_f32.powi(output as i32 % 5));
            }
            let input = noise(30 * columns, 5_000);

            let layer = read(&weights, columns);
            let found = layer.apply(&input);

            assert_eq!(matches!(layer, Projection::Int8(_)), columns >= BLOCK);
            for (output, weights) in weights.chunks(columns).enumerate() {
                let (mut errors, mut squares) = (0.0, 0.0);
                for (row, found) in input.chunks(columns).zip(found.chunks(OUTPUTS)) {
                    let exact: f32 = row.iter().zip(weights).map(|(a, b)| a * b).sum();
                    errors += (found[output] - exact).powi(2);
                    squares += exact.powi(2);
                }
                let error = (errors / squares).sqrt();
                assert!(error < error_max, "{columns} columns, output {output}: {error}");
            }
        }
    }

    #[test]
    fn a_huge_weight_leaves_the_rest_of_its_row_their_precision() {
        let columns = 8 * BLOCK;
        let mut weights = noise(columns, 1);
        weights[5] = 700.0;
        let mut input = weights.clone();
        input[5] = 0.5;
        let exact: f32 = input.iter().zip(&weights).map(|(a, b)| a * b).sum();

        let found = read(&weights, columns).apply(&input);

        // With one scale for the whole row, more than half of the sum would be missing.
        assert!((found[0] / exact - 1.0).abs() < 0.005, "{found:?} {exact}");
    }

    #[test]
    fn a_row_has_the_same_bits_alone_and_in_a_shared_input() {
        let columns = 2 * BLOCK;
        let layer = read(&noise(OUTPUTS * columns, 1), columns);
        let input = noise(11 * columns, 5_000);

        let alone = Vec::from_iter(input.chunks(columns).flat_map(|row| layer.apply(row)));

        assert_eq!(layer.apply_prepared(&Int8Input::new(&input, columns)), alone);
    }

    /// The encoders report a damaged model by its output.
    #[test]
    fn an_input_that_is_not_a_number_spoils_its_row_only() {
        let layer = read(&noise(OUTPUTS * BLOCK, 1), BLOCK);
        let mut input = noise(2 * BLOCK, 5_000);
        input[7] = f32::NAN;

        let found = layer.apply(&input);

        assert!(found[..OUTPUTS].iter().all(|output| output.is_nan()));
        assert!(found[OUTPUTS..].iter().all(|output| output.is_finite()));
    }
}
