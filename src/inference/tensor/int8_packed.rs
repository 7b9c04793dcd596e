//! Weights and inputs of linear layers in 8 bits.
//!
//! Inputs are in block floating point: each group of four has a 16-bit multiplier, so an outlier
//! costs only three other inputs their precision. A group's products fit in 16 bits with any
//! weights, so no instruction saturates.

use pulp::bytemuck::{cast_slice, cast_slice_mut};

use super::packed::PANEL;
use super::vector::{self, ROUNDING_BIAS};
use super::weight_memory::WeightMemory;

/// Weights in the order in which the kernel reads them, padded to whole panels and blocks.
pub(super) struct Int8Weights {
    /// The blocks of one panel.
    pub(super) blocks: usize,
    memory: WeightMemory,
    /// The quantisation scale of each output's weights, by panel.
    pub(super) scales: Vec<[f32; PANEL]>,
}

/// A row of inputs. Each is its byte times its group's multiplier times the scale.
pub(super) struct Int8Row {
    pub(super) blocks: Vec<InputBlock>,
    pub(super) scale: f32,
    /// What [`WEIGHT_OFFSET`] adds to each dot product.
    pub(super) excess: i32,
}

/// The inputs of [`BLOCK`] columns.
#[derive(Clone, Default)]
pub(super) struct InputBlock {
    /// The first two bytes of each group, then the last two.
    pub(super) halves: [[i16; GROUPS]; 2],
    pub(super) multipliers: [i16; GROUPS],
}

/// A panel's weights for [`BLOCK`] columns: by step, half of the group and output, two bytes for
/// each of the step's groups.
pub(super) type WeightBlock = [[[[i16; 2]; PANEL]; 2]; STEPS];

/// Columns that are stored together. Column `n` is in group `n % GROUPS`, so that quantising has a
/// group in each lane.
pub(super) const BLOCK: usize = 4 * GROUPS;
const GROUPS: usize = 32;

/// The kernel reads two groups in one step.
pub(super) const STEPS: usize = GROUPS / 2;

/// Added to each weight, because one factor of `vpmaddubsw` is unsigned.
const WEIGHT_OFFSET: u8 = 128;

/// The limit for the sum of a group's inputs of either sign. Rounding adds at most 2, and 128 times
/// the largest weight, 255, fits in 16 bits.
const GROUP_SUM_MAX: f32 = 126.0;

/// The sum of a row's magnitudes. A multiplier then fits in 16 bits, and a dot product in 32.
const ROW_SUM: f32 = 4e6;

impl Int8Weights {
    pub(super) fn new(columns: usize, outputs: usize) -> Int8Weights {
        let blocks = columns.div_ceil(BLOCK);
        let scales = vec![[0.0; PANEL]; outputs.div_ceil(PANEL)];
        let memory = WeightMemory::mapped(scales.len() * blocks * size_of::<WeightBlock>());
        Int8Weights { blocks, memory, scales }
    }

    /// Stores the weights of one output.
    pub(super) fn set_row(&mut self, output: usize, row: &[i8], scale: f32) {
        self.scales[output / PANEL][output % PANEL] = scale;

        let blocks: &mut [WeightBlock] = cast_slice_mut(self.memory.bytes_mut());
        let panel = &mut blocks[output / PANEL * self.blocks..];

        for (block, weights) in panel.iter_mut().zip(row.chunks(BLOCK)) {
            let weights: [i8; BLOCK] = padded(weights);
            let byte = |n: usize| i16::from(weights[n]) + i16::from(WEIGHT_OFFSET);
            for half in 0..2 {
                let mut pairs = [0; GROUPS];
                for (n, pair) in pairs.iter_mut().enumerate() {
                    *pair = byte(2 * half * GROUPS + n) | byte((2 * half + 1) * GROUPS + n) << 8;
                }
                for (step, pairs) in block.iter_mut().zip(pairs.as_chunks().0) {
                    step[half][output % PANEL] = *pairs;
                }
            }
        }
    }

    /// The blocks of a panel. Past the end, the last panel repeats.
    #[inline(always)]
    pub(super) fn panel(&self, n: usize) -> &[WeightBlock] {
        let first = n.min(self.scales.len() - 1) * self.blocks;
        &cast_slice(self.memory.bytes())[first..][..self.blocks]
    }

    /// Converts a panel to floats, with a row per column of the input.
    pub(super) fn unpack(&self, n: usize, out: &mut [[f32; PANEL]]) {
        let panel = self.panel(n);
        let scales = self.scales[n];

        for (column, out) in out.iter_mut().enumerate() {
            let group = column % GROUPS;
            let member = column % BLOCK / GROUPS;
            let line: [u32; PANEL] = pulp::cast(panel[column / BLOCK][group / 2][member / 2]);
            let shift = 16 * (group % 2) + 8 * (member % 2);
            for output in 0..PANEL {
                let byte = (line[output] >> shift) as u8;
                out[output] = (f32::from(byte) - f32::from(WEIGHT_OFFSET)) * scales[output];
            }
        }
    }
}

impl Int8Row {
    pub(super) fn new(row: &[f32]) -> Int8Row {
        let mut blocks = vec![InputBlock::default(); row.len().div_ceil(BLOCK)];
        vector::vectorised(
            #[inline(always)]
            || {
                let scale = vector::sum(row, f32::abs) / ROW_SUM;
                let steps = if scale.is_normal() { 1.0 / scale } else { 0.0 };

                let mut sum = 0_i32;
                let (whole, rest) = row.as_chunks();
                let last = padded(rest);
                for (n, block) in blocks.iter_mut().enumerate() {
                    sum = sum.wrapping_add(block.quantise(whole.get(n).unwrap_or(&last), steps));
                }
                Int8Row { blocks, scale, excess: sum.wrapping_mul(WEIGHT_OFFSET.into()) }
            },
        )
    }
}

impl InputBlock {
    /// Stores the inputs times `steps`, and returns their sum after rounding.
    #[inline(always)]
    fn quantise(&mut self, inputs: &[f32; BLOCK], steps: f32) -> i32 {
        let mut sum = 0_i32;
        for group in 0..GROUPS {
            let input = |member: usize| inputs[member * GROUPS + group] * steps;
            let [a, b, c, d] = [input(0), input(1), input(2), input(3)];
            let larger_sum = 0.5 * (a.abs() + b.abs() + c.abs() + d.abs() + (a + b + c + d).abs());
            let multiplier = (larger_sum * (1.0 / GROUP_SUM_MAX)).floor() + 1.0;

            let share = 1.0 / multiplier;
            let [a, b, c, d] =
                [round(a * share), round(b * share), round(c * share), round(d * share)];
            self.halves[0][group] = (a & 0xff | b << 8) as i16;
            self.halves[1][group] = (c & 0xff | d << 8) as i16;
            self.multipliers[group] = round(multiplier) as i16;
            sum = sum.wrapping_add((a + b + c + d).wrapping_mul(round(multiplier)));
        }
        sum
    }
}

/// The nearest integer, which must fit in 16 bits.
#[inline(always)]
fn round(number: f32) -> i32 {
    ((number + ROUNDING_BIAS).to_bits() as i16).into()
}

/// Up to `N` numbers, followed by zeros.
#[inline(always)]
fn padded<T: Copy + Default, const N: usize>(numbers: &[T]) -> [T; N] {
    if let Some(whole) = numbers.first_chunk() {
        return *whole;
    }
    let mut out = [T::default(); N];
    out[..numbers.len()].copy_from_slice(numbers);
    out
}
