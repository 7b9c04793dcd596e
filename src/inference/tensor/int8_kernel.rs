//! Matrix products in 8 bits for AVX2 and AVX-512. A group's products are added in 16 bits, and the
//! instruction that widens their sum also applies the group's multiplier. Five instructions thus do
//! the work of eight in `integer_kernels`, and with long groups 18 that of 32. Its note on plain
//! loops applies here too.
//!
//! **Invariant:** sums are exact, so every instruction set gives the same bits.

use std::arch::x86_64::{_MM_HINT_T0, _MM_HINT_T1};
use std::hint::black_box;

use super::int8_packed::{
    BLOCK, InputBlock, Int8Row, Int8Weights, LONG_GROUP, SHORT_GROUP, WeightBlock,
};
use super::integer_kernels::{IntegerKernel, Lanes, add_scaled, to_integers};
use super::packed::{Line, PANEL};

/// Rows of input times all weights, to be added to `out`, whose rows have `width` outputs.
pub(super) struct Int8Product<'a, const GROUP: usize> {
    pub(super) rows: &'a [Int8Row<GROUP>],
    pub(super) weights: &'a Int8Weights<GROUP>,
    pub(super) width: usize,
    pub(super) out: &'a mut [f32],
}

/// A product in tiles of `ROWS` rows and `PANELS` panels, whose sums fit in the registers.
struct Int8Tiles<'a, L, const GROUP: usize, const ROWS: usize, const PANELS: usize>(
    L,
    Int8Product<'a, GROUP>,
);

/// Weights are fetched into the first-level cache this many lines before they are used.
const PREFETCH_LINES: usize = 8;

/// Half the lines of a [`WeightBlock`].
const HALF_BLOCK_LINES: usize = BLOCK / 8;

impl<L: Lanes, const GROUP: usize, const ROWS: usize, const PANELS: usize> pulp::NullaryFnOnce
    for Int8Tiles<'_, L, GROUP, ROWS, PANELS>
{
    type Output = ();

    #[inline(always)]
    fn call(self) {
        let Int8Tiles(simd, mut product) = self;
        let weights = product.weights;

        for first in (0..weights.scales.len()).step_by(PANELS) {
            let next: *const Line = weights.panel(first + PANELS).as_ptr().cast();
            let mut top = 0;
            while top < product.rows.len() {
                // Each of the first tiles fetches half of one of the next panels from main memory.
                let half = (top / ROWS).min(2 * PANELS - 1);
                let ahead = next.wrapping_add(half * weights.blocks * HALF_BLOCK_LINES);
                top += match product.rows.len() - top {
                    1 => product.add_tile::<L, 1, PANELS>(simd, top, first, ahead),
                    rest if rest < ROWS => {
                        product.add_tile::<L, 2, PANELS>(simd, top, first, ahead)
                    }
                    _ => product.add_tile::<L, ROWS, PANELS>(simd, top, first, ahead),
                };
            }
        }
    }
}

impl<const GROUP: usize> Int8Product<'_, GROUP> {
    pub(super) fn add(self, kernel: IntegerKernel) {
        if GROUP == SHORT_GROUP {
            self.add_in_tiles::<4>(kernel);
        } else {
            // Long groups also keep their 16-bit sums in registers.
            self.add_in_tiles::<2>(kernel);
        }
    }

    /// A tile has `PANELS` panels with AVX-512, and one with AVX2.
    fn add_in_tiles<const PANELS: usize>(self, kernel: IntegerKernel) {
        match kernel {
            IntegerKernel::Avx2(simd) => simd.vectorize(Int8Tiles::<_, GROUP, 4, 1>(simd, self)),
            IntegerKernel::Avx512(simd) => {
                simd.vectorize(Int8Tiles::<_, GROUP, 4, PANELS>(simd, self))
            }
            IntegerKernel::Vnni(simd, vnni) | IntegerKernel::Winograd(simd, vnni) => {
                vnni.vectorize(Int8Tiles::<_, GROUP, 4, PANELS>(simd, self))
            }
        }
    }

    /// Adds the products of the rows from `top` with the panels from `first`. Returns `ROWS`.
    #[inline(always)]
    fn add_tile<L: Lanes, const ROWS: usize, const PANELS: usize>(
        &mut self,
        simd: L,
        top: usize,
        first: usize,
        ahead: *const Line,
    ) -> usize {
        let blocks = self.weights.blocks;
        let mut panels = [&[][..]; PANELS];
        for (n, panel) in panels.iter_mut().enumerate() {
            *panel = &self.weights.panel(first + n)[..blocks];
        }
        let mut tile = [&[][..]; ROWS];
        for (n, row) in tile.iter_mut().enumerate() {
            *row = &self.rows[top + n].blocks[..blocks];

            // The outputs arrive while their sums are computed.
            let out: *const Line = self.out[(top + n) * self.width..].as_ptr().cast();
            for panel in 0..=PANELS {
                simd.prefetch::<_MM_HINT_T1>(out.wrapping_add(first + panel));
            }
        }

        let sums = dot_products::<L, GROUP, ROWS, PANELS>(simd, tile, panels, ahead);
        for (row, sums) in (top..).zip(&sums) {
            let Int8Row { scale, excess, .. } = self.rows[row];
            let out = &mut self.out[row * self.width..][..self.width];
            for (n, sums) in (first..self.weights.scales.len()).zip(sums) {
                let mut sums = *sums;
                for sum in &mut sums {
                    *sum = sum.wrapping_sub(excess);
                }
                add_scaled(simd, &mut out[n * PANEL..], sums, scale, self.weights.scales[n]);
            }
        }
        ROWS
    }
}

/// The kernel: the dot products of a tile's rows with the panels' outputs.
#[inline(always)]
fn dot_products<L: Lanes, const GROUP: usize, const ROWS: usize, const PANELS: usize>(
    simd: L,
    tile: [&[InputBlock]; ROWS],
    panels: [&[WeightBlock]; PANELS],
    ahead: *const Line,
) -> [[[i32; PANEL]; PANELS]; ROWS] {
    let mut sums = [[simd.splat([0; 2]); PANELS]; ROWS];
    for block in 0..panels[0].len() {
        let mut inputs = [&tile[0][block]; ROWS];
        for row in 0..ROWS {
            inputs[row] = &tile[row][block];
        }
        let mut weights = [&panels[0][block]; PANELS];
        for n in 0..PANELS {
            weights[n] = &panels[n][block];
        }

        let ahead = ahead.wrapping_add(block * HALF_BLOCK_LINES);
        if GROUP == SHORT_GROUP {
            add_short_groups(simd, inputs, weights, ahead, &mut sums);
        } else {
            add_long_groups(simd, inputs, weights, ahead, &mut sums);
        }
    }
    to_integers(sums)
}

/// Adds the products of one block. A step's weights stay in registers while the rows pass.
#[inline(always)]
fn add_short_groups<L: Lanes, const ROWS: usize, const PANELS: usize>(
    simd: L,
    inputs: [&InputBlock; ROWS],
    weights: [&WeightBlock; PANELS],
    ahead: *const Line,
    sums: &mut [[L::Vector; PANELS]; ROWS],
) {
    const STEPS: usize = BLOCK / SHORT_GROUP / 2;
    for step in 0..STEPS {
        prefetch(simd, weights, ahead, 2 * step);
        for row in 0..ROWS {
            let InputBlock { pairs, multipliers, .. } = inputs[row];
            let first = simd.splat(pairs[2 * step]);
            let second = simd.splat(pairs[2 * step + 1]);
            let multipliers = simd.splat(multipliers[step]);
            for n in 0..PANELS {
                let groups = simd.add_pairs(
                    simd.multiply_bytes(simd.load(&weights[n][2 * step]), first),
                    simd.multiply_bytes(simd.load(&weights[n][2 * step + 1]), second),
                );
                sums[row][n] = simd.multiply_add(groups, multipliers, sums[row][n]);
            }
        }
    }
}

/// The same for long groups, whose weights would not fit in the registers. All rows advance together.
#[inline(always)]
fn add_long_groups<L: Lanes, const ROWS: usize, const PANELS: usize>(
    simd: L,
    inputs: [&InputBlock; ROWS],
    weights: [&WeightBlock; PANELS],
    ahead: *const Line,
    sums: &mut [[L::Vector; PANELS]; ROWS],
) {
    const STEPS: usize = BLOCK / LONG_GROUP / 2;
    const PAIRS: usize = LONG_GROUP / 2;
    // With a constant count, the compiler reorders the additions and runs out of registers.
    let count = black_box(PAIRS);

    for step in 0..STEPS {
        for half in 0..PAIRS / 2 {
            prefetch(simd, weights, ahead, step * PAIRS + 2 * half);
        }

        let mut groups = [[simd.splat([0; 2]); PANELS]; ROWS];
        for row in 0..ROWS {
            groups[row] = [simd.splat(inputs[row].corrections[step]); PANELS];
        }
        for pair in 0..PAIRS.min(count) {
            let line = step * PAIRS + pair;
            for row in 0..ROWS {
                let bytes = simd.splat(inputs[row].pairs[line]);
                for n in 0..PANELS {
                    let products = simd.multiply_bytes(simd.load(&weights[n][line]), bytes);
                    groups[row][n] = simd.add_pairs(groups[row][n], products);
                }
            }
        }

        for row in 0..ROWS {
            let multipliers = simd.splat(inputs[row].multipliers[step]);
            for n in 0..PANELS {
                sums[row][n] = simd.multiply_add(groups[row][n], multipliers, sums[row][n]);
            }
        }
    }
}

/// Fetches weights for later, once for every two lines of a block.
#[inline(always)]
fn prefetch<const PANELS: usize>(
    simd: impl Lanes,
    weights: [&WeightBlock; PANELS],
    ahead: *const Line,
    line: usize,
) {
    simd.prefetch::<_MM_HINT_T1>(ahead.wrapping_add(line / 2));
    // The processor keeps up with one panel by itself.
    if PANELS > 1 {
        for weights in &weights {
            let soon = weights.as_ptr().wrapping_add(line + PREFETCH_LINES);
            simd.prefetch::<_MM_HINT_T0>(soon);
            simd.prefetch::<_MM_HINT_T0>(soon.wrapping_add(1));
        }
    }
}
