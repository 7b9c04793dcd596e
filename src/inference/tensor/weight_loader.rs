//! Loads the layers of a model. An error names the tensor that is missing or wrong.

use std::ops::Range;

use super::int8_linear::Int8Linear;
use super::linear::Linear;
use super::projection::Projection;
use super::safetensors::Safetensors;
use super::transformer::{AttentionHead, FeedForward, LayerNorm};
use super::vector;

/// A weights file with the sizes that its configuration states.
pub(crate) struct WeightLoader<'a> {
    pub(crate) file: &'a Safetensors,
    pub(crate) width: usize,
    pub(crate) intermediate_width: usize,
    pub(crate) heads: usize,
    pub(crate) epsilon: f32,
}

impl WeightLoader<'_> {
    /// A layer's heads, from the names of its query, key and value projections.
    pub(crate) fn heads(&self, names: &[String; 3]) -> Result<Vec<AttentionHead>, String> {
        let (size, [query, key, value]) = (self.width / self.heads, names);
        let head = |n: usize| {
            let part = |name| self.projection(name, [self.width; 2], n * size..(n + 1) * size);
            Ok(AttentionHead { query: part(query)?, key: part(key)?, value: part(value)? })
        };
        (0..self.heads).map(head).collect()
    }

    /// The rest of a layer. Models differ in the names of the attention's `output` and `norm`.
    pub(crate) fn feed_forward(
        &self,
        layer: &str,
        output: &str,
        norm: &str,
    ) -> Result<FeedForward, String> {
        let (width, wide) = (self.width, self.intermediate_width);
        let name = |part: &str| format!("{layer}.{part}");
        Ok(FeedForward {
            attention_output: self.projection(&name(output), [width, width], 0..width)?,
            attention_norm: self.norm(&name(norm))?,
            intermediate: self.projection(&name("intermediate.dense"), [wide, width], 0..wide)?,
            output: self.projection(&name("output.dense"), [width, wide], 0..width)?,
            output_norm: self.norm(&name("output.LayerNorm"))?,
        })
    }

    /// A layer with 16-bit weights.
    pub(crate) fn linear(&self, name: &str, from: usize, to: usize) -> Result<Linear, String> {
        let shape = [to, from];
        Linear::read(from, self.bias(name, shape)?, |rows| self.weights(name, shape, rows))
    }

    pub(crate) fn norm(&self, name: &str) -> Result<LayerNorm, String> {
        let part = |part| self.tensor(&format!("{name}.{part}"), &[self.width]);
        Ok(LayerNorm { gain: part("weight")?, bias: part("bias")?, epsilon: self.epsilon })
    }

    pub(crate) fn tensor(&self, name: &str, shape: &[usize]) -> Result<Vec<f32>, String> {
        finite(name, self.file.tensor(name, shape)?)
    }

    /// A layer with 8-bit weights, a scale per output in `NAME.scales`, and this bias.
    pub(crate) fn linear_int8(
        &self,
        name: &str,
        shape: [usize; 2],
        bias: Option<&str>,
    ) -> Result<Int8Linear, String> {
        // This checks the shape before anything is allocated for it.
        self.file.int8_rows(name, shape, 0..0)?;
        let scales = self.tensor(&format!("{name}.scales"), &shape[..1])?;
        let bias = bias.map_or(Ok(vec![0.0; shape[0]]), |name| self.tensor(name, &shape[..1]))?;
        Int8Linear::read(shape[1], &scales, bias, |rows| self.file.int8_rows(name, shape, rows))
    }

    /// Some outputs of a layer with 8-bit weights, which the file has as floats.
    fn projection(
        &self,
        name: &str,
        shape: [usize; 2],
        outputs: Range<usize>,
    ) -> Result<Projection, String> {
        let first = outputs.start;
        let bias = self.bias(name, shape)?[outputs].to_vec();
        Projection::read(shape[1], bias, |rows| {
            self.weights(name, shape, first + rows.start..first + rows.end)
        })
    }

    /// A layer's bias. Also checks the shape of its weights, before anything is allocated for them.
    fn bias(&self, layer: &str, shape: [usize; 2]) -> Result<Vec<f32>, String> {
        self.file.header().require(&format!("{layer}.weight"), &shape)?;
        self.tensor(&format!("{layer}.bias"), &shape[..1])
    }

    /// Some rows of a layer's weights.
    fn weights(
        &self,
        layer: &str,
        shape: [usize; 2],
        rows: Range<usize>,
    ) -> Result<Vec<f32>, String> {
        let name = format!("{layer}.weight");
        finite(&name, self.file.rows(&name, &shape, rows)?)
    }
}

fn finite(name: &str, numbers: Vec<f32>) -> Result<Vec<f32>, String> {
    let largest = vector::vectorised(
        #[inline(always)]
        || vector::largest_magnitude(&numbers),
    );
    // Half-precision infinity is decoded as 65536, and no trained weight comes near it.
    if largest < 65536.0 {
        Ok(numbers)
    } else {
        Err(format!("{name} has values that are not finite"))
    }
}
