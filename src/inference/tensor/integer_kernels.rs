//! Matrix products in 16-bit fixed point for AVX2 and AVX-512, where one instruction multiplies
//! twice as many 16-bit integers as 32-bit floats.
//!
//! **Invariant:** sums are exact, so every instruction set gives the same bits.
//!
//! The kernels use plain loops. A release build has no LTO, so iterator adapters may stay in
//! another codegen unit; the loops are then not unrolled and take five times as long.

use std::arch::x86_64::{__m256, __m256i, __m512i, _MM_HINT_T1};
use std::ops::Range;

use pulp::bytemuck::Pod;
use pulp::cast;
use pulp::x86::{V3, V4};

use super::packed::{GROUP, Line, PANEL, PackedWeights, QuantisedRows};

/// An instruction set that this processor has.
#[derive(Clone, Copy, Debug)]
pub(super) enum IntegerKernel {
    Avx2(V3),
    Avx512(V4),
    Vnni(V4, Vnni),
    Winograd(V4, Vnni),
}

/// Rows of input times the weights of some panels, to be added to `out`.
pub(super) struct IntegerProduct<'a> {
    pub(super) input: &'a QuantisedRows,
    pub(super) rows: Range<usize>,
    pub(super) weights: &'a PackedWeights,
    /// Begins with a panel.
    pub(super) outputs: Range<usize>,
    pub(super) out: &'a mut [f32],
}

pulp::simd_type! {
    /// AVX-512 with the instruction that multiplies and adds at once.
    pub(super) struct Vnni {
        sse: "sse",
        avx512f: "avx512f",
        avx512bw: "avx512bw",
        avx512vl: "avx512vl",
        avx512vnni: "avx512vnni",
    }
}

/// A number for each output of a panel.
type Floats = [f32; PANEL];

/// Operations on 16 lanes, each a 32-bit sum or a pair of 16-bit factors.
pub(super) trait Lanes: Copy {
    type Vector: Pod;

    fn splat(self, pair: [i16; 2]) -> Self::Vector;
    fn multiply_add(self, a: Self::Vector, b: Self::Vector, sums: Self::Vector) -> Self::Vector;
    fn add_pairs(self, a: Self::Vector, b: Self::Vector) -> Self::Vector;
    /// Multiplies the unsigned bytes of `a` by the signed ones of `b`, and adds adjacent products.
    fn multiply_bytes(self, a: Self::Vector, b: Self::Vector) -> Self::Vector;
    /// `out + sums * (scale * units)`, rounded after each operation.
    fn add_scaled(self, out: Floats, sums: [i32; PANEL], scale: f32, units: Floats) -> Floats;
    /// Only a hint, so any address will do.
    fn prefetch<const CACHE: i32>(self, line: *const Line);

    #[inline(always)]
    fn load(self, line: &Line) -> Self::Vector {
        cast(*line)
    }
}

/// A product in tiles of `ROWS` rows and `PANELS` panels, whose sums fit in the registers. A
/// closure might not be inlined where the instruction set is enabled.
struct Tiled<'a, L, const ROWS: usize, const PANELS: usize, const WINOGRAD: bool>(
    L,
    IntegerProduct<'a>,
);

impl IntegerKernel {
    /// The kernels that this processor can run, the fastest first.
    pub(super) fn available() -> impl Iterator<Item = IntegerKernel> {
        let vnni = V4::try_new().zip(Vnni::try_new());
        // Only AMD's processors have SSE4a. Intel's add and multiply on the same two ports.
        let winograd = vnni.filter(|_| is_x86_feature_detected!("sse4a"));
        [
            winograd.map(|(simd, vnni)| Self::Winograd(simd, vnni)),
            vnni.map(|(simd, vnni)| Self::Vnni(simd, vnni)),
            V4::try_new().map(Self::Avx512),
            V3::try_new().map(Self::Avx2),
        ]
        .into_iter()
        .flatten()
    }

    pub(super) fn add(self, product: IntegerProduct<'_>) {
        match self {
            Self::Avx2(simd) => simd.vectorize(Tiled::<_, 4, 1, false>(simd, product)),
            Self::Avx512(simd) => simd.vectorize(Tiled::<_, 8, 2, false>(simd, product)),
            Self::Vnni(simd, vnni) => vnni.vectorize(Tiled::<_, 8, 2, false>(simd, product)),
            Self::Winograd(simd, vnni) => vnni.vectorize(Tiled::<_, 8, 2, true>(simd, product)),
        }
    }
}

impl<L: Lanes, const ROWS: usize, const PANELS: usize, const WINOGRAD: bool> pulp::NullaryFnOnce
    for Tiled<'_, L, ROWS, PANELS, WINOGRAD>
{
    type Output = ();

    #[inline(always)]
    fn call(self) {
        let Tiled(simd, mut product) = self;
        let (weights, count) = (product.weights, product.rows.len());
        let panels = product.outputs.start / PANEL..product.outputs.end.div_ceil(PANEL);
        for first in panels.step_by(PANELS) {
            let (mut top, mut next) = (0, 0);
            while top < count {
                // Each of the first tiles fetches one of the next panels from main memory.
                let ahead =
                    weights.panel(if next < PANELS { first + PANELS + next } else { first });
                top += match count - top {
                    1 => product.add_tile::<L, 1, PANELS, false>(simd, top, first, ahead),
                    rest if rest + 1 < ROWS => {
                        product.add_tile::<L, 2, PANELS, false>(simd, top, first, ahead)
                    }
                    _ => product.add_tile::<L, ROWS, PANELS, WINOGRAD>(simd, top, first, ahead),
                };
                next += 1;
            }
        }
    }
}

impl IntegerProduct<'_> {
    /// Adds the products of the rows from `top` with the panels from `first`. Returns `ROWS`.
    #[inline(always)]
    fn add_tile<L: Lanes, const ROWS: usize, const PANELS: usize, const WINOGRAD: bool>(
        &mut self,
        simd: L,
        top: usize,
        first: usize,
        ahead: &[Line],
    ) -> usize {
        let IntegerProduct { input, rows, weights, outputs, out } = self;
        let (width, end) = (outputs.len(), outputs.end.div_ceil(PANEL));
        let mut panels = [&[][..]; PANELS];
        for (n, panel) in panels.iter_mut().enumerate() {
            *panel = &weights.panel(first + n)[..ahead.len()];
        }
        let mut tile = [&[][..]; ROWS];
        for (n, row) in tile.iter_mut().enumerate() {
            *row = &input.row(rows.start + top + n)[..ahead.len()];
        }
        let sums = if WINOGRAD {
            winograd_products(simd, tile, panels, ahead)
        } else {
            dot_products(simd, tile, panels, ahead)
        };
        for (row, sums) in (top..rows.len()).zip(&sums) {
            let scale = input.scales[rows.start + row];
            let own = input.own_products[rows.start + row];
            let out = &mut out[row * width..][..width];
            for (n, sums) in (first..end).zip(sums) {
                let out = &mut out[n * PANEL - outputs.start..];
                let mut sums = *sums;
                if WINOGRAD {
                    for (sum, other) in sums.iter_mut().zip(&weights.own_products[n]) {
                        *sum = sum.wrapping_sub(own).wrapping_sub(*other);
                    }
                }
                add_scaled(simd, out, sums, scale, weights.scales[n]);
            }
        }
        ROWS
    }
}

/// The kernel: the dot products of a tile's rows with the panels' outputs.
#[inline(always)]
fn dot_products<L: Lanes, const ROWS: usize, const PANELS: usize>(
    simd: L,
    tile: [&[[i16; 2]]; ROWS],
    panels: [&[Line]; PANELS],
    ahead: &[Line],
) -> [[[i32; PANEL]; PANELS]; ROWS] {
    let mut sums = [[simd.splat([0; 2]); PANELS]; ROWS];
    let mut step = 0;
    while step < ahead.len() {
        simd.prefetch::<_MM_HINT_T1>(&ahead[step]);
        let mut row = 0;
        while row < ROWS {
            let (pair, mut n) = (simd.splat(tile[row][step]), 0);
            while n < PANELS {
                sums[row][n] = simd.multiply_add(pair, simd.load(&panels[n][step]), sums[row][n]);
                n += 1;
            }
            row += 1;
        }
        step += 1;
    }
    to_integers(sums)
}

/// The dot products plus each side's own products, with half the multiplications (Winograd 1968):
/// (a + y)(b + x) = ax + by + ab + xy. Zen 4 has two adders beside its two multipliers, which would
/// otherwise be idle. Sums may wrap until they are corrected.
#[inline(always)]
fn winograd_products<L: Lanes, const ROWS: usize, const PANELS: usize>(
    simd: L,
    tile: [&[[i16; 2]]; ROWS],
    panels: [&[Line]; PANELS],
    ahead: &[Line],
) -> [[[i32; PANEL]; PANELS]; ROWS] {
    let mut sums = [[simd.splat([0; 2]); PANELS]; ROWS];
    let (ahead, mut step) = (ahead.as_chunks::<GROUP>().0, 0);
    let (tile, panels) = (in_groups(tile, ahead.len()), in_groups(panels, ahead.len()));
    while step < ahead.len() {
        simd.prefetch::<_MM_HINT_T1>(&ahead[step][0]);
        simd.prefetch::<_MM_HINT_T1>(&ahead[step][1]);
        let mut weights = [[simd.splat([0; 2]); GROUP]; PANELS];
        for n in 0..PANELS {
            weights[n] = [simd.load(&panels[n][step][0]), simd.load(&panels[n][step][1])];
        }
        let mut row = 0;
        while row < ROWS {
            let [a, b] = &tile[row][step];
            let (a, b, mut n) = (simd.splat(*a), simd.splat(*b), 0);
            while n < PANELS {
                let [x, y] = weights[n];
                let (left, right) = (simd.add_pairs(a, y), simd.add_pairs(b, x));
                sums[row][n] = simd.multiply_add(left, right, sums[row][n]);
                n += 1;
            }
            row += 1;
        }
        step += 1;
    }
    to_integers(sums)
}

/// The first `count` groups of each slice. Equal lengths keep bounds checks out of the kernel.
#[inline(always)]
fn in_groups<T, const N: usize>(slices: [&[T]; N], count: usize) -> [&[[T; GROUP]]; N] {
    let mut groups = [&[][..]; N];
    for n in 0..N {
        groups[n] = &slices[n].as_chunks().0[..count];
    }
    groups
}

/// A copy, because the caller indexes it, which would keep the sums in memory.
#[inline(always)]
pub(super) fn to_integers<Vector: Pod, const ROWS: usize, const PANELS: usize>(
    sums: [[Vector; PANELS]; ROWS],
) -> [[[i32; PANEL]; PANELS]; ROWS] {
    let mut integers = [[[0; PANEL]; PANELS]; ROWS];
    for row in 0..ROWS {
        for n in 0..PANELS {
            integers[row][n] = cast(sums[row][n]);
        }
    }
    integers
}

/// Adds a panel's sums to the start of `out`, which may be shorter.
#[inline(always)]
pub(super) fn add_scaled(
    simd: impl Lanes,
    out: &mut [f32],
    sums: [i32; PANEL],
    scale: f32,
    units: Floats,
) {
    if let Some(out) = out.first_chunk_mut() {
        *out = simd.add_scaled(*out, sums, scale, units);
    } else {
        let mut whole = [0.0; PANEL];
        whole[..out.len()].copy_from_slice(out);
        out.copy_from_slice(&simd.add_scaled(whole, sums, scale, units)[..out.len()]);
    }
}

impl Lanes for V3 {
    type Vector = [__m256i; 2];

    #[inline(always)]
    fn splat(self, pair: [i16; 2]) -> Self::Vector {
        [self.avx._mm256_set1_epi32(cast(pair)); 2]
    }

    #[inline(always)]
    fn multiply_add(self, a: Self::Vector, b: Self::Vector, sums: Self::Vector) -> Self::Vector {
        [
            self.avx2._mm256_add_epi32(sums[0], self.avx2._mm256_madd_epi16(a[0], b[0])),
            self.avx2._mm256_add_epi32(sums[1], self.avx2._mm256_madd_epi16(a[1], b[1])),
        ]
    }

    #[inline(always)]
    fn add_pairs(self, a: Self::Vector, b: Self::Vector) -> Self::Vector {
        [self.avx2._mm256_add_epi16(a[0], b[0]), self.avx2._mm256_add_epi16(a[1], b[1])]
    }

    #[inline(always)]
    fn multiply_bytes(self, a: Self::Vector, b: Self::Vector) -> Self::Vector {
        [self.avx2._mm256_maddubs_epi16(a[0], b[0]), self.avx2._mm256_maddubs_epi16(a[1], b[1])]
    }

    #[inline(always)]
    fn add_scaled(self, out: Floats, sums: [i32; PANEL], scale: f32, units: Floats) -> Floats {
        let mut out: [__m256; 2] = cast(out);
        let sums: [__m256i; 2] = cast(sums);
        let units: [__m256; 2] = cast(units);
        for half in 0..2 {
            let factors = self.avx._mm256_mul_ps(self.avx._mm256_set1_ps(scale), units[half]);
            let products = self.avx._mm256_mul_ps(self.avx._mm256_cvtepi32_ps(sums[half]), factors);
            out[half] = self.avx._mm256_add_ps(out[half], products);
        }
        cast(out)
    }

    #[inline(always)]
    fn prefetch<const CACHE: i32>(self, line: *const Line) {
        self.sse._mm_prefetch::<CACHE>(line.cast());
    }
}

impl Lanes for V4 {
    type Vector = __m512i;

    #[inline(always)]
    fn splat(self, pair: [i16; 2]) -> __m512i {
        self.avx512f._mm512_set1_epi32(cast(pair))
    }

    /// `pulp` has no method for `vpdpwssd`, but the compiler fuses these two into it where VNNI is
    /// enabled, as long as a loop adds to each sum only once per step.
    #[inline(always)]
    fn multiply_add(self, a: __m512i, b: __m512i, sums: __m512i) -> __m512i {
        self.avx512f._mm512_add_epi32(sums, self.avx512bw._mm512_madd_epi16(a, b))
    }

    #[inline(always)]
    fn add_pairs(self, a: __m512i, b: __m512i) -> __m512i {
        self.avx512bw._mm512_add_epi16(a, b)
    }

    #[inline(always)]
    fn multiply_bytes(self, a: __m512i, b: __m512i) -> __m512i {
        self.avx512bw._mm512_maddubs_epi16(a, b)
    }

    #[inline(always)]
    fn add_scaled(self, out: Floats, sums: [i32; PANEL], scale: f32, units: Floats) -> Floats {
        let factors = self.avx512f._mm512_mul_ps(self.avx512f._mm512_set1_ps(scale), cast(units));
        let sums = self.avx512f._mm512_cvtepi32_ps(cast(sums));
        cast(self.avx512f._mm512_add_ps(cast(out), self.avx512f._mm512_mul_ps(sums, factors)))
    }

    #[inline(always)]
    fn prefetch<const CACHE: i32>(self, line: *const Line) {
        self.sse._mm_prefetch::<CACHE>(line.cast());
    }
}
