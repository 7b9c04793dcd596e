//! Weights and inputs of linear layers in 8 bits.
//!
//! Inputs are in block floating point: each group has a 16-bit multiplier, so an outlier costs only
//! the other inputs of its group their precision. The multiplier is large enough for the group's
//! products to fit in 16 bits, so no instruction saturates.
//!
//! A [`SHORT_GROUP`] fits with any weights. A [`LONG_GROUP`] takes fewer instructions, but needs
//! weights from [`quantise_for_long_groups`].
//!
//! `black_box` keeps an array whole here, which the compiler would otherwise split into scalars.

use std::hint::black_box;

use pulp::bytemuck::{cast_slice, cast_slice_mut};

use super::packed::{Line, PANEL};
use super::vector::{self, ROUNDING_BIAS};
use super::weight_memory::WeightMemory;

/// Weights in the order in which the kernel reads them, padded to whole panels and blocks.
pub(super) struct Int8Weights<const GROUP: usize> {
    /// The blocks of one panel.
    pub(super) blocks: usize,
    memory: WeightMemory,
    /// The quantisation scale of each output's weights, by panel.
    pub(super) scales: Vec<[f32; PANEL]>,
}

/// A row of inputs. Each is its byte times its group's multiplier times the scale.
pub(super) struct Int8Row<const GROUP: usize> {
    pub(super) blocks: Vec<InputBlock>,
    pub(super) scale: f32,
    /// What [`WEIGHT_OFFSET`] adds to each dot product, with short groups.
    pub(super) excess: i32,
}

/// The inputs of [`BLOCK`] columns.
#[derive(Clone, Default)]
pub(super) struct InputBlock {
    /// By step and pair, two bytes for each of the step's groups.
    pub(super) pairs: [[i16; 2]; BLOCK / 4],
    /// One for each group. Long groups leave the end unused.
    pub(super) multipliers: [[i16; 2]; BLOCK / SHORT_GROUP / 2],
    /// For each long group, the start of its sum, which cancels what [`WEIGHT_OFFSET`] adds. The sum
    /// may wrap until it is complete.
    pub(super) corrections: [[i16; 2]; LONG_GROUPS / 2],
}

/// A panel's weights for [`BLOCK`] columns: by step, pair and output, two bytes for each of the
/// step's groups. The kernel reads two groups in one step.
pub(super) type WeightBlock = [Line; BLOCK / 4];

/// Columns that are stored together. Adjacent columns are in different groups, so that quantising
/// has a group in each lane. A pair of bytes has a column from each half of the block.
pub(super) const BLOCK: usize = 128;

const HALF: usize = BLOCK / 2;

/// The inputs of a group, for a model file that has 8-bit weights,
pub(super) const SHORT_GROUP: usize = 4;

/// and for one that has floats.
pub(super) const LONG_GROUP: usize = 16;

/// The long groups of a block.
const LONG_GROUPS: usize = BLOCK / LONG_GROUP;

/// Added to each weight, because one factor of `vpmaddubsw` is unsigned.
const WEIGHT_OFFSET: u8 = 128;

/// The limit for the sum of a pair's or a short group's inputs of either sign. Rounding adds at most 2, and 128 times
/// the largest weight, 255, fits in 16 bits.
const GROUP_SUM_MAX: f32 = 126.0;

/// The limit for the Euclidean length of a long group's weights. A larger one would give the
/// weights more precision, and the inputs less.
const WEIGHTS_LENGTH_MAX: f32 = 215.0;

/// The limit for the length of its inputs. Rounding adds at most 2. By the Cauchy-Schwarz
/// inequality, the sum of the group's products then fits in 16 bits.
const INPUTS_LENGTH_MAX: f32 = i16::MAX as f32 / WEIGHTS_LENGTH_MAX - 2.1;

/// The sum of a row's magnitudes. A multiplier then fits in 16 bits, and a dot product in 32.
const ROW_SUM: f32 = 4e6;

impl<const GROUP: usize> Int8Weights<GROUP> {
    pub(super) fn new(columns: usize, outputs: usize) -> Self {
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
            let mut pairs = [0; HALF];
            for (n, pair) in pairs.iter_mut().enumerate() {
                *pair = byte(n) | byte(HALF + n) << 8;
            }
            for (line, pairs) in block.iter_mut().zip(by_step::<GROUP>(pairs)) {
                line[output % PANEL] = pairs;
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
            let group = column % (BLOCK / GROUP);
            let pair = column % HALF / (BLOCK / GROUP);
            let line = panel[column / BLOCK][group / 2 * GROUP / 2 + pair];
            let line: [u32; PANEL] = pulp::cast(line);
            let shift = 16 * (group % 2) + 8 * (column % BLOCK / HALF);
            for output in 0..PANEL {
                let byte = (line[output] >> shift) as u8;
                out[output] = (f32::from(byte) - f32::from(WEIGHT_OFFSET)) * scales[output];
            }
        }
    }
}

impl<const GROUP: usize> Int8Row<GROUP> {
    pub(super) fn new(row: &[f32]) -> Self {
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
                    let inputs = whole.get(n).unwrap_or(&last);
                    if GROUP == SHORT_GROUP {
                        sum = sum.wrapping_add(block.quantise_short_groups(inputs, steps));
                    } else {
                        block.quantise_long_groups(inputs, steps);
                    }
                }
                Int8Row { blocks, scale, excess: sum.wrapping_mul(WEIGHT_OFFSET.into()) }
            },
        )
    }
}

impl InputBlock {
    /// Stores the inputs times `steps`, and returns their sum after rounding.
    #[inline(always)]
    fn quantise_short_groups(&mut self, inputs: &[f32; BLOCK], steps: f32) -> i32 {
        const GROUPS: usize = BLOCK / SHORT_GROUP;
        let mut pairs = [0; HALF];
        let multipliers = self.multipliers.as_flattened_mut();

        let mut sum = 0_i32;
        for group in 0..GROUPS {
            let input = |member: usize| inputs[member * GROUPS + group] * steps;
            let [a, b, c, d] = [input(0), input(1), input(2), input(3)];
            let larger_sum = 0.5 * (a.abs() + b.abs() + c.abs() + d.abs() + (a + b + c + d).abs());
            let multiplier = (larger_sum * (1.0 / GROUP_SUM_MAX)).floor() + 1.0;

            let share = 1.0 / multiplier;
            let [a, b, c, d] =
                [round(a * share), round(b * share), round(c * share), round(d * share)];
            pairs[group] = (a & 0xff | c << 8) as i16;
            pairs[GROUPS + group] = (b & 0xff | d << 8) as i16;
            multipliers[group] = round(multiplier) as i16;
            sum = sum.wrapping_add((a + b + c + d).wrapping_mul(round(multiplier)));
        }
        self.pairs = by_step::<SHORT_GROUP>(pairs);
        sum
    }

    /// Stores the inputs times `steps`.
    #[inline(always)]
    fn quantise_long_groups(&mut self, inputs: &[f32; BLOCK], steps: f32) {
        let mut squares = [0.0; HALF];
        let mut larger_sums = [0.0; HALF];
        for n in 0..HALF {
            let [a, b] = [inputs[n] * steps, inputs[HALF + n] * steps];
            squares[n] = a * a + b * b;
            larger_sums[n] = 0.5 * (a.abs() + b.abs() + (a + b).abs());
        }
        let squares = by_long_group(squares, |a, b| a + b);
        let larger_sums = by_long_group(larger_sums, larger);

        let mut shares = [0.0; LONG_GROUPS];
        for group in 0..LONG_GROUPS {
            let by_length = squares[group].sqrt() * (1.0 / INPUTS_LENGTH_MAX);
            let by_pair = larger_sums[group] * (1.0 / GROUP_SUM_MAX);
            let multiplier = larger(by_length, by_pair).floor() + 1.0;
            shares[group] = steps / multiplier;
            self.multipliers.as_flattened_mut()[group] = round(multiplier) as i16;
        }

        let shares: [f32; HALF] = black_box(pulp::cast([shares; LONG_GROUP / 2]));
        let mut pairs = [0; HALF];
        let mut corrections = [0; HALF];
        for n in 0..HALF {
            let [a, b] = [round(inputs[n] * shares[n]), round(inputs[HALF + n] * shares[n])];
            pairs[n] = (a & 0xff | b << 8) as i16;
            corrections[n] = (-(a + b) * i32::from(WEIGHT_OFFSET)) as i16;
        }
        self.pairs = by_step::<LONG_GROUP>(pairs);
        self.corrections = pulp::cast(by_long_group(corrections, i16::wrapping_add));
    }
}

/// Quantises one output's weights, so that no long group is longer than [`WEIGHTS_LENGTH_MAX`].
/// Returns their scale.
pub(super) fn quantise_for_long_groups(row: &[f32], out: &mut [i8]) -> f32 {
    vector::vectorised(
        #[inline(always)]
        || {
            let mut longest = [0.0; LONG_GROUPS];
            for block in row.chunks(BLOCK) {
                let block: [f32; BLOCK] = padded(block);
                let mut squares = [0.0; HALF];
                for n in 0..HALF {
                    squares[n] = block[n] * block[n] + block[HALF + n] * block[HALF + n];
                }
                let squares = by_long_group(squares, |a, b| a + b);
                for group in 0..LONG_GROUPS {
                    longest[group] = larger(longest[group], squares[group]);
                }
            }

            // Rounding adds at most 2 to a length.
            let by_length = vector::largest_magnitude(&longest).sqrt() / (WEIGHTS_LENGTH_MAX - 2.0);
            let scale = larger(by_length, vector::largest_magnitude(row) / f32::from(i8::MAX));
            let steps = if scale.is_normal() { 1.0 / scale } else { 0.0 };
            for (out, weight) in out.iter_mut().zip(row) {
                *out = round(weight * steps) as i8;
            }
            scale
        },
    )
}

/// Combines the numbers of each long group's pairs.
#[inline(always)]
fn by_long_group<T: Copy>(pairs: [T; HALF], combine: impl Fn(T, T) -> T) -> [T; LONG_GROUPS] {
    let pairs = pairs.as_chunks::<LONG_GROUPS>().0;
    let mut groups = pairs[0];
    for pair in &pairs[1..] {
        for group in 0..LONG_GROUPS {
            groups[group] = combine(groups[group], pair[group]);
        }
    }
    black_box(groups)
}

/// Puts a block's pairs from the order of their columns into the order of the kernel.
#[inline(always)]
fn by_step<const GROUP: usize>(pairs: [i16; HALF]) -> [[i16; 2]; BLOCK / 4] {
    let pairs: [u32; BLOCK / 4] = pulp::cast(pairs);
    let steps = BLOCK / GROUP / 2;
    let mut ordered = [0; BLOCK / 4];
    for step in 0..steps {
        for pair in 0..GROUP / 2 {
            ordered[step * GROUP / 2 + pair] = pairs[pair * steps + step];
        }
    }
    pulp::cast::<[u32; BLOCK / 4], _>(ordered)
}

/// Unlike `f32::max`, this is one instruction.
#[inline(always)]
fn larger(a: f32, b: f32) -> f32 {
    if a > b { a } else { b }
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
