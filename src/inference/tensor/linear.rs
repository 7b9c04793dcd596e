//! A linear layer with 16-bit or 8-bit weights, on the fastest kernel that the processor supports.
//!
//! **Invariant:** an output row depends only on its input row, so neither batching nor the number
//! of threads changes a result.

use std::ops::Range;

#[cfg(target_arch = "x86_64")]
use super::integer_kernels::{IntegerKernel, IntegerProduct};
use super::matrix;
pub(crate) use super::packed::PANEL;
#[cfg(target_arch = "x86_64")]
use super::packed::QuantisedRows;
use super::packed::{PackedWeights, Weight};
use super::weight_memory::WeightMemory;

/// Weights and a bias.
pub(crate) struct Linear<W = i16> {
    columns: usize,
    weights: PackedWeights<W>,
    bias: Vec<f32>,
}

/// Input rows, prepared once for any number of layers.
pub(crate) struct LinearInput<'a> {
    floats: &'a [f32],
    count: usize,
    #[cfg(target_arch = "x86_64")]
    quantised: Option<(IntegerKernel, QuantisedRows)>,
}

impl LinearInput<'_> {
    pub(crate) fn new(floats: &[f32], columns: usize) -> LinearInput<'_> {
        LinearInput {
            floats,
            count: floats.len() / columns,
            #[cfg(target_arch = "x86_64")]
            quantised: IntegerKernel::available()
                .next()
                .map(|kernel| (kernel, QuantisedRows::new(floats, columns))),
        }
    }
}

impl Linear {
    /// A layer of a model that gives the dot products with these rows.
    pub(crate) fn without_bias(rows: &[f32], columns: usize) -> Linear {
        Linear::pack(rows, columns, WeightMemory::mapped)
    }

    /// The same for rows that are used once, such as the keys of a text.
    pub(crate) fn temporary(rows: &[f32], columns: usize) -> Linear {
        Linear::pack(rows, columns, WeightMemory::heap)
    }

    /// Reads a row of weights per bias value, a few at a time, so they are never all floats.
    pub(super) fn read(
        columns: usize,
        bias: Vec<f32>,
        rows: impl Fn(Range<usize>) -> Result<Vec<f32>, String>,
    ) -> Result<Linear, String> {
        let mut weights = PackedWeights::new(columns, bias.len(), WeightMemory::mapped);
        for first in (0..bias.len()).step_by(PANEL) {
            let panel = rows(first..bias.len().min(first + PANEL))?;
            weights.set_panel(first / PANEL, &panel, columns);
        }
        Ok(Linear { columns, weights, bias })
    }

    fn pack(rows: &[f32], columns: usize, allocate: fn(usize) -> WeightMemory) -> Linear {
        let bias = vec![0.0; rows.len() / columns];
        let mut weights = PackedWeights::new(columns, bias.len(), allocate);
        for (n, panel) in rows.chunks(PANEL * columns).enumerate() {
            weights.set_panel(n, panel, columns);
        }
        Linear { columns, weights, bias }
    }
}

impl Linear<i8> {
    /// Reads a row of quantised weights per scale, a few at a time.
    pub(super) fn read_int8(
        columns: usize,
        scales: &[f32],
        bias: Vec<f32>,
        rows: impl Fn(Range<usize>) -> Result<Vec<i8>, String>,
    ) -> Result<Self, String> {
        let mut weights = PackedWeights::new(columns, scales.len(), WeightMemory::mapped);
        if weights.pairs * 2 != columns {
            return Err(format!("a layer has {columns} inputs, which is not a multiple of 4"));
        }
        for (n, scales) in scales.chunks(PANEL).enumerate() {
            let panel = rows(n * PANEL..n * PANEL + scales.len())?;
            let row =
                |n: usize| panel[n.min(scales.len() - 1) * columns..][..columns].as_chunks().0;
            weights.fill_panel(n, std::array::from_fn(row), scales);
        }
        Ok(Linear { columns, weights, bias })
    }
}

impl<W: Weight> Linear<W> {
    /// The output rows for these input rows.
    pub(crate) fn apply(&self, input: &[f32]) -> Vec<f32> {
        self.apply_prepared(&LinearInput::new(input, self.columns))
    }

    /// The same for an input that several layers read.
    pub(crate) fn apply_prepared(&self, input: &LinearInput<'_>) -> Vec<f32> {
        self.apply_part(input, 0..input.count, 0..self.bias.len())
    }

    /// Some outputs for some rows. The first output must be a multiple of [`PANEL`].
    pub(crate) fn apply_part(
        &self,
        input: &LinearInput<'_>,
        rows: Range<usize>,
        outputs: Range<usize>,
    ) -> Vec<f32> {
        assert!(outputs.start.is_multiple_of(PANEL) && rows.end <= input.count);
        let (weights, columns) = (&self.weights, self.columns);
        let mut out = self.bias[outputs.clone()].repeat(rows.len());
        #[cfg(target_arch = "x86_64")]
        if let Some((kernel, input)) = &input.quantised {
            kernel.add(IntegerProduct { input, rows, weights, outputs, out: &mut out });
            return out;
        }
        let (count, width) = (rows.len(), outputs.len());
        let input = matrix::rows(&input.floats[rows.start * columns..], count, columns, columns);
        let mut panel = vec![[[0.0; PANEL]; 2]; weights.pairs];
        for left in (0..width.min(out.len())).step_by(PANEL) {
            weights.unpack((outputs.start + left) / PANEL, &mut panel);
            let used = PANEL.min(width - left);
            let panel = matrix::rows(panel.as_flattened().as_flattened(), columns, used, PANEL);
            let out = matrix::rows_mut(&mut out[left..], count, used, width);
            matrix::add_product(out, input, panel.into());
        }
        out
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The input for the portable kernel, then for each integer kernel.
    fn for_each_kernel(floats: &[f32], columns: usize) -> Vec<LinearInput<'_>> {
        #[cfg(not(target_arch = "x86_64"))]
        return vec![LinearInput::new(floats, columns)];
        #[cfg(target_arch = "x86_64")]
        std::iter::once(None)
            .chain(IntegerKernel::available().map(Some))
            .map(|kernel| kernel.map(|kernel| (kernel, QuantisedRows::new(floats, columns))))
            .map(|quantised| LinearInput { quantised, ..LinearInput::new(floats, columns) })
            .collect()
    }

    fn waves(count: usize) -> Vec<f32> {
        (0..count).map(|n| (n as f32 * 0.37).sin() * (1 + n % 7) as f32).collect()
    }

    #[test]
    fn every_kernel_matches_floating_point_and_does_not_overflow() {
        for (columns, outputs) in [(96, 2 * PANEL), (1, 1), (4, 40), (33, 3), (64, 5 * PANEL + 7)] {
            let (weights, bias) = (waves(columns * outputs), waves(outputs));
            let rows = |n: Range<usize>| Ok(weights[n.start * columns..n.end * columns].to_vec());
            let layer = Linear::read(columns, bias.clone(), rows).unwrap();
            // An input that equals a row of weights has the largest possible product. One row is
            // zero, one has an outlier, and the last tile is not full.
            let mut input = weights.repeat(2);
            input.extend([0.0].repeat(2 * columns - 1).into_iter().chain([500.0]));
            let inputs = for_each_kernel(&input, columns);
            let results: Vec<_> = inputs.iter().map(|input| layer.apply_prepared(input)).collect();
            assert!(results[1..].windows(2).all(|pair| pair[0] == pair[1]));
            for result in results {
                assert_eq!(result.len(), input.len() / columns * outputs);
                for (n, found) in result.iter().enumerate() {
                    let row = &input[n / outputs * columns..][..columns];
                    let factors = row.iter().zip(&weights[n % outputs * columns..]);
                    let expected = bias[n % outputs] + factors.map(|(a, b)| a * b).sum::<f32>();
                    assert!((found - expected).abs() < 0.2, "{found} {expected}");
                }
            }
        }
    }

    #[test]
    fn int8_weights_give_their_products_with_every_kernel_and_number_of_rows() {
        let (columns, outputs) = (36, 2 * PANEL + 5);
        let weights: Vec<i8> = (0..columns * outputs).map(|n| (n * 37) as i8).collect();
        let rows = |n: Range<usize>| Ok(weights[n.start * columns..n.end * columns].to_vec());
        let layer = Linear::read_int8(columns, &[0.01; 37], vec![1.0; outputs], rows).unwrap();
        for floats in (1..=17).map(|count| waves(count * columns)) {
            for input in for_each_kernel(&floats, columns) {
                for (n, found) in layer.apply_prepared(&input).iter().enumerate() {
                    let row = &floats[n / outputs * columns..][..columns];
                    let factors = row.iter().zip(&weights[n % outputs * columns..]);
                    let sum: f32 = factors.map(|(a, b)| a * f32::from(*b)).sum();
                    assert!((found - 1.0 - 0.01 * sum).abs() < 0.01, "{found} {sum}");
                }
            }
        }
    }

    #[test]
    fn a_part_has_the_same_bits_as_the_whole() {
        let (layer, floats) = (Linear::temporary(&waves(40 * 90), 40), waves(40 * 21));
        for input in for_each_kernel(&floats, 40) {
            let whole = layer.apply_prepared(&input);
            for (rows, outputs) in [(3..20, PANEL..53), (20..21, 0..90), (4..4, 0..90)] {
                let expected = rows.clone().flat_map(|n| &whole[n * 90..][outputs.clone()]);
                let expected: Vec<f32> = expected.copied().collect();
                assert_eq!(layer.apply_part(&input, rows, outputs), expected);
            }
        }
    }
}
