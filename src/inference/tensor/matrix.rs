//! Matrix views of slices, and their products on one thread.
//!
//! The right factor is copied in panels that stay in the cache. The kernel multiplies a
//! few rows of the left factor with a panel, and keeps its sums in registers.

use pulp::bytemuck::{cast_slice, cast_slice_mut};
use pulp::{Arch, Simd, WithSimd};

/// Rows of the left factor that the kernel reads at once.
const TILE: usize = 6;

/// Rows of a panel.
const DEPTH: usize = 512;

/// Columns whose panels are copied together. They take 256 KiB of the second-level cache.
const BLOCK: usize = 128;

/// A view whose rows begin every `step` values.
#[derive(Clone, Copy)]
pub(crate) struct Matrix<Numbers> {
    numbers: Numbers,
    rows: usize,
    columns: usize,
    step: usize,
}

/// The right factor of a product.
#[derive(Clone, Copy)]
pub(crate) enum Factor<'a> {
    Plain(Matrix<&'a [f32]>),
    Transposed(Matrix<&'a [f32]>),
}

/// A view for reading. Rows may overlap, so a convolution needs no copy.
pub(crate) fn rows(numbers: &[f32], rows: usize, columns: usize, step: usize) -> Matrix<&[f32]> {
    Matrix { numbers, rows, columns, step }
}

/// A mutable view. Its rows must not overlap.
pub(crate) fn rows_mut(
    numbers: &mut [f32],
    rows: usize,
    columns: usize,
    step: usize,
) -> Matrix<&mut [f32]> {
    Matrix { numbers, rows, columns, step }
}

/// Sets `out` to `a` times `b` times `scale`.
pub(crate) fn multiply<'a>(
    out: Matrix<&mut [f32]>,
    a: Matrix<&[f32]>,
    b: impl Into<Factor<'a>>,
    scale: f32,
) {
    Arch::new().dispatch(Product { out, a, b: b.into(), scale, adds: false });
}

/// Adds `a` times `b` to `out`.
pub(crate) fn add_product(out: Matrix<&mut [f32]>, a: Matrix<&[f32]>, b: Factor<'_>) {
    Arch::new().dispatch(Product { out, a, b, scale: 1.0, adds: true });
}

/// A copy of a matrix, with its columns as rows.
pub(crate) fn transposed(numbers: &[f32], columns: usize) -> Vec<f32> {
    let mut out = Vec::with_capacity(numbers.len());
    for column in 0..columns {
        out.extend(numbers.chunks_exact(columns).map(|row| row[column]));
    }
    out
}

impl<'a> Matrix<&'a [f32]> {
    pub(crate) fn transpose(self) -> Factor<'a> {
        Factor::Transposed(self)
    }

    #[inline(always)]
    fn row(&self, row: usize) -> &'a [f32] {
        &self.numbers[row * self.step..][..self.columns]
    }
}

impl<'a> From<Matrix<&'a [f32]>> for Factor<'a> {
    fn from(matrix: Matrix<&'a [f32]>) -> Self {
        Factor::Plain(matrix)
    }
}

impl Factor<'_> {
    fn shape(&self) -> (usize, usize) {
        match self {
            Factor::Plain(matrix) => (matrix.rows, matrix.columns),
            Factor::Transposed(matrix) => (matrix.columns, matrix.rows),
        }
    }

    /// Fills a panel with rows of `width` values from this corner on. Columns past the edge keep
    /// earlier values, whose products are not stored.
    #[inline(always)]
    fn copy_panel(&self, top: usize, left: usize, width: usize, panel: &mut [f32]) {
        let columns = width.min(self.shape().1 - left);
        match self {
            Factor::Plain(matrix) => {
                for (n, row) in panel.chunks_exact_mut(width).enumerate() {
                    let source = &matrix.row(top + n)[left..];
                    // With a constant length, the usual case is a few vector instructions.
                    match source.get(..width) {
                        Some(source) => row[..width].copy_from_slice(source),
                        None => row[..columns].copy_from_slice(source),
                    }
                }
            }
            // Eight columns at a time, so that each store fills half a cache line.
            Factor::Transposed(matrix) => {
                let depth = panel.len() / width;
                for first in (0..columns).step_by(8) {
                    let sources: [_; 8] = adjacent_rows(matrix, left + first, top, depth);
                    for n in 0..depth {
                        let row = &mut panel[n * width + first..][..8];
                        for (value, source) in row.iter_mut().zip(&sources) {
                            *value = source[n];
                        }
                    }
                }
            }
        }
    }
}

/// The same columns of `N` rows. Past the edge, the last row repeats.
#[inline(always)]
fn adjacent_rows<'a, const N: usize>(
    matrix: &Matrix<&'a [f32]>,
    top: usize,
    left: usize,
    columns: usize,
) -> [&'a [f32]; N] {
    let mut rows = [&[][..]; N];
    for (n, row) in rows.iter_mut().enumerate() {
        *row = &matrix.row((top + n).min(matrix.rows - 1))[left..][..columns];
    }
    rows
}

struct Product<'a> {
    out: Matrix<&'a mut [f32]>,
    a: Matrix<&'a [f32]>,
    b: Factor<'a>,
    scale: f32,
    /// Whether the product is added to `out` instead of replacing it.
    adds: bool,
}

impl WithSimd for Product<'_> {
    type Output = ();

    /// The sums take three quarters of the registers.
    #[inline(always)]
    fn with_simd<S: Simd>(self, simd: S) {
        assert_eq!(self.out.rows, self.a.rows);
        assert_eq!(self.b.shape(), (self.a.columns, self.out.columns));
        match (S::F32_LANES, S::REGISTER_COUNT) {
            (1, _) => self.compute::<S, 8>(simd),
            (_, 32) => self.compute::<S, 4>(simd),
            _ => self.compute::<S, 2>(simd),
        }
    }
}

impl Product<'_> {
    #[inline(always)]
    fn compute<S: Simd, const VECTORS: usize>(self, simd: S) {
        let Product { out, a, b, scale, adds } = self;
        let width = VECTORS * S::F32_LANES;
        let size = DEPTH.min(a.columns) * BLOCK.min(out.columns).div_ceil(width);
        let mut panels = vec![[simd.splat_f32s(0.0); VECTORS]; size];
        for first in (0..out.columns).step_by(BLOCK) {
            let lefts = (first..out.columns.min(first + BLOCK)).step_by(width);
            for from in (0..a.columns).step_by(DEPTH) {
                let (depth, adds) = (DEPTH.min(a.columns - from), adds || from > 0);
                for (left, panel) in lefts.clone().zip(panels.chunks_exact_mut(depth)) {
                    b.copy_panel(from, left, width, cast_slice_mut(panel.as_flattened_mut()));
                }
                for top in (0..a.rows).step_by(TILE) {
                    let tile = adjacent_rows(&a, top, from, depth);
                    for (left, panel) in lefts.clone().zip(panels.chunks_exact(depth)) {
                        let sums = dot_products(simd, tile, panel, scale);
                        for (row, sums) in (top..a.rows).zip(&sums) {
                            let out = &mut out.numbers[row * out.step..][left..out.columns];
                            // With a constant length, the usual case is a few vector instructions.
                            match out.get_mut(..width) {
                                Some(out) => store(out, cast_slice(sums), adds),
                                None => store(out, cast_slice(sums), adds),
                            }
                        }
                    }
                }
            }
        }
    }
}

#[inline(always)]
fn store(out: &mut [f32], sums: &[f32], adds: bool) {
    if adds {
        out.iter_mut().zip(sums).for_each(|(out, sum)| *out += sum);
    } else {
        out.iter_mut().zip(sums).for_each(|(out, sum)| *out = *sum);
    }
}

/// The kernel: the dot products of a tile's rows with a panel's columns, times `scale`.
#[inline(always)]
fn dot_products<S: Simd, const VECTORS: usize>(
    simd: S,
    tile: [&[f32]; TILE],
    panel: &[[S::f32s; VECTORS]],
    scale: f32,
) -> [[S::f32s; VECTORS]; TILE] {
    let mut sums = [[simd.splat_f32s(0.0); VECTORS]; TILE];
    // Plain loops, which are unrolled in every build profile; see `integer_kernels`.
    let mut step = 0;
    while step < panel.len() {
        let (vectors, mut row) = (panel[step], 0);
        while row < TILE {
            let (factor, mut n) = (simd.splat_f32s(tile[row][step]), 0);
            while n < VECTORS {
                sums[row][n] = simd.mul_add_e_f32s(factor, vectors[n], sums[row][n]);
                n += 1;
            }
            row += 1;
        }
        step += 1;
    }
    // A copy, because the caller indexes it, which would keep `sums` in memory.
    let scale = simd.splat_f32s(scale);
    let mut scaled = [[scale; VECTORS]; TILE];
    for row in 0..TILE {
        for n in 0..VECTORS {
            scaled[row][n] = simd.mul_f32s(sums[row][n], scale);
        }
    }
    scaled
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Small integers, so that every order of summing gives the same result.
    fn numbers(count: usize, seed: usize) -> Vec<f32> {
        (0..count).map(|n| ((n * n + seed * n) % 13) as f32 - 6.0).collect()
    }

    fn check(arch: Arch, (m, k, n): (usize, usize, usize), transposed: bool, adds: bool) {
        // The left factor's rows overlap, and the others have gaps.
        let (a_step, b_step, step) = (k.div_ceil(2), k.max(n) + 3, n + 2);
        let (a, b) = (numbers(m * k, 1), numbers(b_step * b_step, 5));
        let mut found = numbers(m * step, 7);
        let mut expected = found.clone();
        for (i, j) in (0..m).flat_map(|i| (0..n).map(move |j| (i, j))) {
            let b = |x| if transposed { b[j * b_step + x] } else { b[x * b_step + j] };
            let sum: f32 = (0..k).map(|x| a[i * a_step + x] * b(x)).sum();
            expected[i * step + j] = 0.5 * sum + if adds { found[i * step + j] } else { 0.0 };
        }
        let b = if transposed {
            rows(&b, n, k, b_step).transpose()
        } else {
            rows(&b, k, n, b_step).into()
        };
        let (out, a) = (rows_mut(&mut found, m, n, step), rows(&a, m, k, a_step));
        arch.dispatch(Product { out, a, b, scale: 0.5, adds });
        assert_eq!(found, expected, "{arch:?} {m}x{k}x{n} transposed={transposed} adds={adds}");
    }

    #[test]
    fn products_are_exact_at_every_edge_and_with_every_instruction_set() {
        let sets = [
            Some(Arch::Scalar),
            Some(Arch::new()),
            #[cfg(target_arch = "x86_64")]
            pulp::x86::V3::try_new().map(Arch::V3),
        ];
        let shapes = [(0, 3, 2), (1, 1, 1), (TILE, DEPTH, 64), (7, DEPTH + 1, 65), (17, 600, 139)];
        for arch in sets.into_iter().flatten() {
            for shape in shapes {
                for mode in 0..4 {
                    check(arch, shape, mode & 1 == 1, mode & 2 == 2);
                }
            }
        }
    }
}
