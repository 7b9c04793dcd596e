//! The layers that Whisper's encoder and decoder share.

use super::error::ModelFileError;
use super::ggml_file::Tensors;
use super::int8_weights::QuantisedMatrix;
use super::vector;
use crate::tensor::matrix::{Matrix, add_product};
pub(super) use crate::tensor::matrix::{multiply, rows, rows_mut};

/// With fewer rows, one matrix-vector product per row is faster.
const ROWS_MIN: usize = 6;

/// A linear layer with an optional bias.
pub(super) struct QuantisedLinear {
    weights: QuantisedMatrix,
    offset: Option<Vec<f32>>,
}

/// Layer normalisation with a learned gain and bias.
pub(super) struct WhisperNorm {
    gain: Vec<f32>,
    offset: Vec<f32>,
}

/// The weights of a multi-head attention layer.
pub(super) struct Attention {
    pub(super) norm: WhisperNorm,
    pub(super) query: QuantisedLinear,
    pub(super) key: QuantisedLinear,
    pub(super) value: QuantisedLinear,
    pub(super) out: QuantisedLinear,
}

/// Two linear layers with a GELU between them.
pub(super) struct FeedForward {
    norm: WhisperNorm,
    wide: QuantisedLinear,
    narrow: QuantisedLinear,
}

impl QuantisedLinear {
    /// Takes the named layer from a file's tensors.
    pub(super) fn take(
        tensors: &mut Tensors,
        name: &str,
        from: usize,
        to: usize,
    ) -> Result<QuantisedLinear, ModelFileError> {
        let weights = tensors.matrix(&format!("{name}.weight"), from, to)?;
        let offset = Some(tensors.plain(&format!("{name}.bias"), to)?);
        Ok(QuantisedLinear { weights, offset })
    }

    /// Takes a convolution of kernel size 3 as a linear layer. The file groups the weights by input
    /// channel; they are regrouped by kernel position to match the input's memory layout.
    pub(super) fn take_window(
        tensors: &mut Tensors,
        name: &str,
        from: usize,
        to: usize,
    ) -> Result<QuantisedLinear, ModelFileError> {
        let numbers = tensors.plain(&format!("{name}.weight"), 3 * from * to)?;
        let mut ordered = Vec::with_capacity(numbers.len());
        for row in numbers.chunks_exact(3 * from) {
            for neighbour in 0..3 {
                ordered.extend(row.iter().skip(neighbour).step_by(3));
            }
        }
        let offset = Some(tensors.plain(&format!("{name}.bias"), to)?);
        Ok(QuantisedLinear { weights: QuantisedMatrix::of(3 * from, &ordered), offset })
    }

    /// Applies the layer to each row.
    pub(super) fn apply(&self, from: &[f32]) -> Vec<f32> {
        let (columns, width) = (self.weights.columns(), self.weights.len());
        let count = from.len() / columns;
        let mut out = vec![0.0; count * width];
        if count >= ROWS_MIN {
            self.apply_to(rows(from, count, columns, columns), &mut out);
            return out;
        }
        for (from, out) in from.chunks_exact(columns).zip(out.chunks_exact_mut(width)) {
            self.weights.all().dot(from, out);
            if let Some(offset) = &self.offset {
                vector::add(out, offset);
            }
        }
        out
    }

    /// Applies the layer to many rows as one matrix product.
    pub(super) fn apply_to(&self, from: Matrix<&[f32]>, out: &mut [f32]) {
        let (columns, width) = (self.weights.columns(), self.weights.len());
        let weights = self.weights.all().numbers();
        let weights = rows(&weights, width, columns, columns).transpose();
        match &self.offset {
            Some(offset) => out.chunks_exact_mut(width).for_each(|out| out.copy_from_slice(offset)),
            None => out.fill(0.0),
        }
        let count = out.len() / width;
        add_product(rows_mut(out, count, width, width), from, weights);
    }
}

impl WhisperNorm {
    /// Takes the named layer from a file's tensors.
    pub(super) fn take(
        tensors: &mut Tensors,
        name: &str,
        width: usize,
    ) -> Result<WhisperNorm, ModelFileError> {
        let gain = tensors.plain(&format!("{name}.weight"), width)?;
        Ok(WhisperNorm { gain, offset: tensors.plain(&format!("{name}.bias"), width)? })
    }

    /// Normalises each row.
    pub(super) fn apply(&self, rows: &[f32]) -> Vec<f32> {
        vector::norm(rows, &self.gain, &self.offset)
    }
}

impl Attention {
    /// Takes the named layers from a file's tensors.
    pub(super) fn take(
        tensors: &mut Tensors,
        name: &str,
        width: usize,
    ) -> Result<Attention, ModelFileError> {
        let weights = tensors.matrix(&format!("{name}.key.weight"), width, width)?;
        let mut linear =
            |part: &str| QuantisedLinear::take(tensors, &format!("{name}.{part}"), width, width);
        let (query, value, out) = (linear("query")?, linear("value")?, linear("out")?);
        // Keys have no bias, because softmax would cancel it.
        let key = QuantisedLinear { weights, offset: None };
        let norm = WhisperNorm::take(tensors, &format!("{name}_ln"), width)?;
        Ok(Attention { norm, query, key, value, out })
    }
}

impl FeedForward {
    /// Takes a block's feed-forward layers from a file's tensors.
    pub(super) fn take(
        tensors: &mut Tensors,
        block: &str,
        width: usize,
    ) -> Result<FeedForward, ModelFileError> {
        Ok(FeedForward {
            norm: WhisperNorm::take(tensors, &format!("{block}.mlp_ln"), width)?,
            wide: QuantisedLinear::take(tensors, &format!("{block}.mlp.0"), width, 4 * width)?,
            narrow: QuantisedLinear::take(tensors, &format!("{block}.mlp.2"), 4 * width, width)?,
        })
    }

    /// Applies the layers and adds the result to `rows` (residual connection).
    pub(super) fn add_to(&self, rows: &mut [f32]) {
        let mut wide = self.wide.apply(&self.norm.apply(rows));
        vector::gelu(&mut wide);
        vector::add(rows, &self.narrow.apply(&wide));
    }
}
