//! A linear layer, in the fastest form that the processor supports.

use super::matrix;
#[cfg(target_arch = "x86_64")]
use super::packed::PackedLinear;

/// Weights and a bias.
pub(crate) struct Linear {
    weights: Weights,
    bias: Vec<f32>,
}

enum Weights {
    Float(Vec<f32>),
    #[cfg(target_arch = "x86_64")]
    Packed(PackedLinear),
}

impl Linear {
    /// Takes one row of weights per bias value.
    pub(crate) fn new(weights: Vec<f32>, bias: Vec<f32>) -> Linear {
        #[cfg(target_arch = "x86_64")]
        if let Some(packed) = PackedLinear::new(&weights, weights.len() / bias.len()) {
            return Linear { weights: Weights::Packed(packed), bias };
        }
        Linear { weights: Weights::Float(weights), bias }
    }

    /// The output rows for these input rows.
    pub(crate) fn apply(&self, input: &[f32]) -> Vec<f32> {
        match &self.weights {
            Weights::Float(weights) => matrix::linear(input, weights, &self.bias),
            #[cfg(target_arch = "x86_64")]
            Weights::Packed(packed) => packed.apply(input, &self.bias),
        }
    }
}
