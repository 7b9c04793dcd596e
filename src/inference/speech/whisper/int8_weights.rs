//! Weight matrices quantised to 8 bits, with one scale per row.
//!
//! Decoding is bound by memory bandwidth, because each token reads all of the decoder's weights.
//! Compared with 16 bits, this halves time and memory at the same word error rate (267 and 265
//! errors in 3465 words).

use std::ops::Range;

use super::vector::{ROUNDING_BIAS, quantise_int8, vectorised};

/// An 8-bit matrix with one scale per row.
#[derive(Debug, Default)]
pub(super) struct QuantisedMatrix {
    columns: usize,
    numbers: Vec<i8>,
    scales: Vec<f32>,
}

/// A view of consecutive rows.
#[derive(Clone, Copy, Debug)]
pub(super) struct QuantisedRows<'a> {
    columns: usize,
    numbers: &'a [i8],
    scales: &'a [f32],
}

impl QuantisedMatrix {
    /// An empty matrix with capacity for `rows` rows.
    pub(super) fn new(columns: usize, rows: usize) -> QuantisedMatrix {
        let numbers = Vec::with_capacity(rows * columns);
        QuantisedMatrix { columns, numbers, scales: Vec::with_capacity(rows) }
    }

    /// Quantises a row-major matrix.
    pub(super) fn of(columns: usize, numbers: &[f32]) -> QuantisedMatrix {
        let mut matrix = QuantisedMatrix::new(columns, numbers.len() / columns);
        matrix.push(numbers);
        matrix
    }

    /// Quantises and appends rows.
    pub(super) fn push(&mut self, rows: &[f32]) {
        let start = self.numbers.len();
        self.numbers.resize(start + rows.len(), 0);
        let outs = self.numbers[start..].chunks_exact_mut(self.columns);
        let rows = rows.chunks_exact(self.columns).zip(outs);
        self.scales.extend(rows.map(|(row, out)| quantise_int8(row, out)));
    }

    /// The number of columns.
    pub(super) fn columns(&self) -> usize {
        self.columns
    }

    /// The number of rows.
    pub(super) fn len(&self) -> usize {
        self.scales.len()
    }

    /// A view of all rows.
    pub(super) fn all(&self) -> QuantisedRows<'_> {
        self.rows(0..self.len())
    }

    /// A view of a range of rows.
    pub(super) fn rows(&self, rows: Range<usize>) -> QuantisedRows<'_> {
        let numbers = &self.numbers[rows.start * self.columns..rows.end * self.columns];
        QuantisedRows { columns: self.columns, numbers, scales: &self.scales[rows] }
    }
}

impl<'a> QuantisedRows<'a> {
    /// Each row with its scale.
    #[inline(always)]
    pub(super) fn iter(self) -> impl Iterator<Item = (&'a [i8], f32)> {
        self.numbers.chunks_exact(self.columns).zip(self.scales.iter().copied())
    }

    /// The dot product of each row with a vector.
    pub(super) fn dot(self, with: &[f32], out: &mut [f32]) {
        // Quantise the vector too, to a range in which the sum fits in 32 bits.
        let most = i32::MAX / (i32::from(i8::MAX) * self.columns as i32);
        let most = most.min(i32::from(i16::MAX)) as f32;
        let mut whole = vec![0_i16; with.len()];
        vectorised(
            #[inline(always)]
            || {
                let scale = largest(with) / most;
                let steps = if scale > 0.0 { 1.0 / scale } else { 0.0 };
                for (whole, number) in whole.iter_mut().zip(with) {
                    *whole = (number * steps + ROUNDING_BIAS).to_bits() as i16;
                }
                for ((row, row_scale), out) in self.iter().zip(out) {
                    let products =
                        row.iter().zip(&whole).map(|(a, b)| i32::from(*a) * i32::from(*b));
                    *out = products.sum::<i32>() as f32 * (scale * row_scale);
                }
            },
        );
    }

    /// Dequantises the rows.
    pub(super) fn numbers(self) -> Vec<f32> {
        let mut out = vec![0.0; self.numbers.len()];
        vectorised(
            #[inline(always)]
            || {
                for ((row, scale), out) in self.iter().zip(out.chunks_exact_mut(self.columns)) {
                    for (out, number) in out.iter_mut().zip(row) {
                        *out = f32::from(*number) * scale;
                    }
                }
            },
        );
        out
    }
}

/// The largest absolute value.
#[inline(always)]
fn largest(numbers: &[f32]) -> f32 {
    numbers
        .iter()
        .fold(0.0, |most: f32, number| if number.abs() > most { number.abs() } else { most })
}
