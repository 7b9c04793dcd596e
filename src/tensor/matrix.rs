//! Matrix views of slices, and their products.

use faer::linalg::matmul::matmul;
use faer::{Accum, MatMut, MatRef, Par};

/// Rows that begin every `step` numbers. They may overlap: a layer that looks at a window reads it
/// in its place.
pub(crate) fn rows(numbers: &[f32], rows: usize, columns: usize, step: usize) -> MatRef<'_, f32> {
    MatRef::from_row_major_slice_with_stride(numbers, rows, columns, step)
}

/// The same to write into, without overlap.
pub(crate) fn rows_mut(
    numbers: &mut [f32],
    rows: usize,
    columns: usize,
    step: usize,
) -> MatMut<'_, f32> {
    // By way of columns: `from_row_major_slice_with_stride_mut` takes rows for columns in faer
    // 0.24.4, and a product then writes beyond the slice.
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
