//! A linear layer in 16-bit fixed point for processors with AVX2, where one instruction multiplies
//! twice as many 16-bit integers as 32-bit floats. It also halves the memory for weights.
//!
//! Each row of weights and of input is scaled to a Euclidean length below √2³¹. By the
//! Cauchy-Schwarz inequality no dot product then overflows 32 bits, and the rounding error is
//! about that of half-precision weights.

use std::arch::x86_64::__m256i;

use pulp::cast;
use pulp::x86::V3;

use super::vector::{self, ROUNDING_BIAS};

/// Weights in the order in which the kernel reads them.
pub(crate) struct PackedLinear {
    simd: V3,
    /// Columns of the input, in pairs.
    pairs: usize,
    /// For each panel of outputs, for each pair of columns, two weights per output.
    panels: Vec<[i16; 2 * PANEL]>,
    /// The quantisation scale of each output's weights.
    scales: Vec<f32>,
}

/// Outputs that the kernel computes at once: two registers.
const PANEL: usize = 16;

/// Input rows that it computes at once. The sums then take 10 of the 16 registers.
const TILE: usize = 5;

/// Input rows that stay in the second-level cache while all panels pass.
const BLOCK: usize = 12 * TILE;

/// √2³¹ is 46,340. The rest is margin for rounding, which adds at most √columns / 2.
const LENGTH_MAX: f32 = 46_000.0;

/// A call of `add_block` with AVX2 enabled. Without LTO, a closure may not be inlined there.
struct AddBlock<'a> {
    layer: &'a PackedLinear,
    tiles: &'a [[[i16; 2]; TILE]],
    scales: &'a [f32; BLOCK],
    out: &'a mut [f32],
}

impl pulp::NullaryFnOnce for AddBlock<'_> {
    type Output = ();

    #[inline(always)]
    fn call(self) {
        self.layer.add_block(self.tiles, self.scales, self.out);
    }
}

impl PackedLinear {
    /// Packs a row of `columns` weights per output; `None` if processor or shape do not allow it.
    pub(crate) fn new(weights: &[f32], columns: usize) -> Option<PackedLinear> {
        let (simd, outputs) = (V3::try_new()?, weights.len() / columns);
        if !columns.is_multiple_of(2) || !outputs.is_multiple_of(PANEL) {
            return None;
        }
        let pairs = columns / 2;
        let mut panels = vec![[0; 2 * PANEL]; outputs / PANEL * pairs];
        let (mut scales, mut whole) = (Vec::with_capacity(outputs), vec![0; columns]);
        for (output, row) in weights.chunks_exact(columns).enumerate() {
            scales.push(quantise(simd, row, &mut whole));
            let panel = &mut panels[output / PANEL * pairs..];
            for (step, pair) in panel.iter_mut().zip(whole.as_chunks::<2>().0) {
                step.as_chunks_mut().0[output % PANEL] = *pair;
            }
        }
        Some(PackedLinear { simd, pairs, panels, scales })
    }

    /// Each row of `input` times the transposed weights, plus `bias`.
    pub(crate) fn apply(&self, input: &[f32], bias: &[f32]) -> Vec<f32> {
        let (columns, width) = (2 * self.pairs, bias.len());
        let mut out = bias.repeat(input.len() / columns);
        let mut whole = vec![0; columns];
        let mut tiles = vec![[[0; 2]; TILE]; BLOCK / TILE * self.pairs];
        for (input, out) in input.chunks(BLOCK * columns).zip(out.chunks_mut(BLOCK * width)) {
            let mut scales = [0.0; BLOCK];
            for (n, row) in input.chunks_exact(columns).enumerate() {
                scales[n] = quantise(self.simd, row, &mut whole);
                let tile = &mut tiles[n / TILE * self.pairs..];
                for (step, pair) in tile.iter_mut().zip(whole.as_chunks().0) {
                    step[n % TILE] = *pair;
                }
            }
            self.simd.vectorize(AddBlock { layer: self, tiles: &tiles, scales: &scales, out });
        }
        out
    }

    /// Adds the products of up to [`BLOCK`] rows to `out`.
    #[inline(always)]
    fn add_block(&self, tiles: &[[[i16; 2]; TILE]], scales: &[f32; BLOCK], out: &mut [f32]) {
        let width = self.scales.len();
        let panels = self.panels.chunks_exact(self.pairs).zip(self.scales.as_chunks::<PANEL>().0);
        for (n, (panel, units)) in panels.enumerate() {
            let tiles = tiles.chunks_exact(self.pairs).zip(scales.as_chunks::<TILE>().0);
            for ((tile, scales), out) in tiles.zip(out.chunks_mut(TILE * width)) {
                let sums = dot_products(self.simd, tile, panel);
                for ((sums, scale), out) in sums.iter().zip(scales).zip(out.chunks_mut(width)) {
                    let out = &mut out[n * PANEL..][..PANEL];
                    for ((out, sum), unit) in out.iter_mut().zip(sums).zip(units) {
                        *out += *sum as f32 * (scale * unit);
                    }
                }
            }
        }
    }
}

/// The kernel: the dot products of a tile's rows with a panel's outputs.
#[inline(always)]
fn dot_products(
    simd: V3,
    tile: &[[[i16; 2]; TILE]],
    panel: &[[i16; 2 * PANEL]],
) -> [[i32; PANEL]; TILE] {
    let mut sums = [[simd.avx._mm256_setzero_si256(); 2]; TILE];
    // Plain loops: a release build has no LTO, so iterator adapters may stay in another codegen
    // unit. The loops are then not unrolled, and the kernel takes five times as long.
    let (steps, mut step) = (tile.len().min(panel.len()), 0);
    while step < steps {
        let [low, high]: [__m256i; 2] = cast(panel[step]);
        let mut row = 0;
        while row < TILE {
            let pair = simd.avx._mm256_set1_epi32(cast(tile[step][row]));
            let ([first, second], avx2) = (sums[row], simd.avx2);
            sums[row] = [
                avx2._mm256_add_epi32(first, avx2._mm256_madd_epi16(pair, low)),
                avx2._mm256_add_epi32(second, avx2._mm256_madd_epi16(pair, high)),
            ];
            row += 1;
        }
        step += 1;
    }
    cast(sums)
}

/// Quantises a row and returns its scale.
fn quantise(simd: V3, row: &[f32], out: &mut [i16]) -> f32 {
    simd.vectorize(
        #[inline(always)]
        || {
            let length = vector::sum(row, |number| number * number).sqrt();
            // With the sign bit shifted out, the bit patterns are ordered by magnitude.
            let largest = row.iter().map(|number| number.to_bits() << 1).max().unwrap_or(0);
            let unit = (length / LENGTH_MAX).max(f32::from_bits(largest >> 1) / 32_000.0);
            let steps = if unit.is_normal() { 1.0 / unit } else { 0.0 };
            for (out, number) in out.iter_mut().zip(row) {
                *out = (number * steps + ROUNDING_BIAS).to_bits() as i16;
            }
            unit
        },
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tensor::matrix;

    #[test]
    fn products_match_floating_point_and_do_not_overflow() {
        let (columns, outputs) = (96, 2 * PANEL);
        let wave = |n: usize| (n as f32 * 0.37).sin() * (1 + n % 7) as f32;
        let weights: Vec<f32> = (0..columns * outputs).map(wave).collect();
        let bias: Vec<f32> = (0..outputs).map(wave).collect();
        // An input that equals a row of weights has the largest possible product. One row is zero,
        // one has an outlier, and the last block is not full.
        let mut input = weights.repeat(2);
        input.extend([0.0].repeat(2 * columns - 1).into_iter().chain([1e3]));
        let Some(packed) = PackedLinear::new(&weights, columns) else {
            return assert!(V3::try_new().is_none());
        };
        let (found, expected) =
            (packed.apply(&input, &bias), matrix::linear(&input, &weights, &bias));
        assert_eq!(found.len(), expected.len());
        for (found, expected) in found.iter().zip(&expected) {
            assert!((found - expected).abs() < 0.4, "{found} {expected}");
        }
    }
}
