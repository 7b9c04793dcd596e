//! The weights of a DeBERTa-v3 classifier, by their names in `model.safetensors`.
//!
//! The token embeddings, more than half of the file, are not loaded: the encoder reads the few rows
//! that a text needs.

use super::config::DebertaConfig;
use crate::tensor::linear::Linear;
use crate::tensor::safetensors::Safetensors;
use crate::tensor::vector;

/// A layer normalisation.
pub(super) struct LayerNorm {
    gain: Vec<f32>,
    bias: Vec<f32>,
    epsilon: f32,
}

/// One transformer layer.
pub(super) struct Layer {
    pub(super) query: Linear,
    pub(super) key: Linear,
    pub(super) value: Linear,
    /// The relative position embeddings through `query`; they do not depend on the text.
    pub(super) position_queries: Vec<f32>,
    /// The same through `key`.
    pub(super) position_keys: Vec<f32>,
    pub(super) attention_output: Linear,
    pub(super) attention_norm: LayerNorm,
    pub(super) intermediate: Linear,
    pub(super) output: Linear,
    pub(super) output_norm: LayerNorm,
}

/// Everything but the token embeddings.
pub(super) struct DebertaWeights {
    pub(super) embedding_norm: LayerNorm,
    pub(super) layers: Vec<Layer>,
    pub(super) pooler: Linear,
    pub(super) classifier: Linear,
}

struct WeightLoader<'a> {
    file: &'a Safetensors,
    config: &'a DebertaConfig,
}

/// The file's name in a model's folder.
pub(crate) const FILE: &str = "model.safetensors";

/// The tensor of the token embeddings.
pub(crate) const EMBEDDINGS: &str = "deberta.embeddings.word_embeddings.weight";

impl LayerNorm {
    pub(super) fn apply(&self, rows: &[f32]) -> Vec<f32> {
        vector::layer_norm(rows, &self.gain, &self.bias, self.epsilon)
    }
}

impl DebertaWeights {
    /// Loads the weights; the error names the tensor that is missing or wrong.
    pub(super) fn load(
        file: &Safetensors,
        config: &DebertaConfig,
    ) -> Result<DebertaWeights, String> {
        let (loader, width) = (WeightLoader { file, config }, config.hidden_size);
        file.header().require(EMBEDDINGS, &[config.vocab_size, width])?;
        let shape = [2 * config.position_buckets, width];
        let positions = loader.tensor("deberta.encoder.rel_embeddings.weight", &shape)?;
        let positions = loader.norm("deberta.encoder.LayerNorm")?.apply(&positions);
        let layers = (0..config.num_hidden_layers).map(|n| loader.layer(n, &positions));
        Ok(DebertaWeights {
            embedding_norm: loader.norm("deberta.embeddings.LayerNorm")?,
            pooler: loader.linear("pooler.dense", width, width)?,
            classifier: loader.linear("classifier", width, config.labels())?,
            layers: layers.collect::<Result<_, _>>()?,
        })
    }
}

impl WeightLoader<'_> {
    fn layer(&self, n: usize, positions: &[f32]) -> Result<Layer, String> {
        let (width, wide) = (self.config.hidden_size, self.config.intermediate_size);
        let name = |part: &str| format!("deberta.encoder.layer.{n}.{part}");
        let query = self.linear(&name("attention.self.query_proj"), width, width)?;
        let key = self.linear(&name("attention.self.key_proj"), width, width)?;
        Ok(Layer {
            position_queries: query.apply(positions),
            position_keys: key.apply(positions),
            query,
            key,
            value: self.linear(&name("attention.self.value_proj"), width, width)?,
            attention_output: self.linear(&name("attention.output.dense"), width, width)?,
            attention_norm: self.norm(&name("attention.output.LayerNorm"))?,
            intermediate: self.linear(&name("intermediate.dense"), width, wide)?,
            output: self.linear(&name("output.dense"), wide, width)?,
            output_norm: self.norm(&name("output.LayerNorm"))?,
        })
    }

    fn linear(&self, name: &str, from: usize, to: usize) -> Result<Linear, String> {
        let weights = self.tensor(&format!("{name}.weight"), &[to, from])?;
        Ok(Linear::new(weights, self.tensor(&format!("{name}.bias"), &[to])?))
    }

    fn norm(&self, name: &str) -> Result<LayerNorm, String> {
        let part = |part| self.tensor(&format!("{name}.{part}"), &[self.config.hidden_size]);
        Ok(LayerNorm {
            gain: part("weight")?,
            bias: part("bias")?,
            epsilon: self.config.layer_norm_eps,
        })
    }

    fn tensor(&self, name: &str, shape: &[usize]) -> Result<Vec<f32>, String> {
        let numbers = self.file.tensor(name, shape)?;
        // Half-precision infinity is decoded as 65536, and no trained weight comes near it.
        if numbers.iter().all(|number| number.abs() < 65536.0) {
            Ok(numbers)
        } else {
            Err(format!("{name} has values that are not finite"))
        }
    }
}
