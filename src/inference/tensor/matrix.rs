//! Matrix views of slices, and their products.

use faer::linalg::matmul::matmul;
use faer::{Accum, MatMut, MatRef, Par};

/// A view whose rows begin every `step` values. Rows may overlap, so a convolution needs no copy.
pub(crate) fn rows(numbers: &[f32], rows: usize, columns: usize, step: usize) -> MatRef<'_, f32> {
    MatRef::from_row_major_slice_with_stride(numbers, rows, columns, step)
}

/// A mutable view. Its rows must not overlap.
pub(crate) fn rows_mut(
    numbers: &mut [f32],
    rows: usize,
    columns: usize,
    step: usize,
) -> MatMut<'_, f32> {
    // Built from columns: in faer 0.24.4 `from_row_major_slice_with_stride_mut` swaps rows and
    // columns, and a product then writes beyond the slice.
    MatMut::from_column_major_slice_with_stride_mut(numbers, columns, rows, step).transpose_mut()
}

/// `a` times `b` times `scale`, on this thread.
pub(crate) fn multiply(out: MatMut<'_, f32>, a: MatRef<'_, f32>, b: MatRef<'_, f32>, scale: f32) {
    matmul(out, Accum::Replace, a, b, scale, Par::Seq);
}

/// A linear layer: each row of `input` times the transposed `weights`, plus `bias`.
pub(super) fn linear(input: &[f32], weights: &[f32], bias: &[f32]) -> Vec<f32> {
    let (width, columns) = (bias.len(), weights.len() / bias.len());
    let count = input.len() / columns;
    let mut out = bias.repeat(count);
    let input = rows(input, count, columns, columns);
    let weights = rows(weights, width, columns, columns).transpose();
    matmul(rows_mut(&mut out, count, width, width), Accum::Add, input, weights, 1.0, Par::Seq);
    out
}
