//! The weights of a DeBERTa-v3 classifier, by their names in `model.safetensors`.
//!
//! The token embeddings, a large part of the file, are not loaded: the encoder reads the few rows
//! that a text needs.

use super::attention::DisentangledHead;
use super::config::DebertaConfig;
use crate::tensor::int8_linear::Int8Input;
use crate::tensor::linear::Linear;
use crate::tensor::parallel;
use crate::tensor::safetensors::Safetensors;
use crate::tensor::transformer::{FeedForward, LayerNorm};
use crate::tensor::weight_loader::WeightLoader;

/// One transformer layer.
pub(super) struct Layer {
    pub(super) heads: Vec<DisentangledHead>,
    pub(super) feed_forward: FeedForward,
}

/// Everything but the token embeddings.
pub(super) struct DebertaWeights {
    pub(super) embedding_norm: LayerNorm,
    pub(super) layers: Vec<Layer>,
    pub(super) pooler: Linear,
    pub(super) classifier: Linear,
}

/// The file's name in a model's folder.
pub(crate) const FILE: &str = "model.safetensors";

/// The tensor of the token embeddings.
pub(crate) const EMBEDDINGS: &str = "deberta.embeddings.word_embeddings.weight";

impl DebertaWeights {
    /// Loads the weights; the error names the tensor that is missing or wrong.
    pub(super) fn load(
        file: &Safetensors,
        config: &DebertaConfig,
    ) -> Result<DebertaWeights, String> {
        let (width, heads) = (config.hidden_size, config.num_attention_heads);
        let (intermediate_width, epsilon) = (config.intermediate_size, config.layer_norm_eps);
        let loader = WeightLoader { file, width, intermediate_width, heads, epsilon };
        file.header().require(EMBEDDINGS, &[config.vocab_size, width])?;
        let shape = [2 * config.position_buckets, width];
        let positions = loader.tensor("deberta.encoder.rel_embeddings.weight", &shape)?;
        let positions = loader.norm("deberta.encoder.LayerNorm")?.apply(&positions);
        let positions = Int8Input::new(&positions, width);
        let layers = parallel::map(config.num_hidden_layers, |n| layer(&loader, n, &positions));
        Ok(DebertaWeights {
            embedding_norm: loader.norm("deberta.embeddings.LayerNorm")?,
            pooler: loader.linear("pooler.dense", width, width)?,
            classifier: loader.linear("classifier", width, config.labels())?,
            layers: layers.into_iter().collect::<Result<_, _>>()?,
        })
    }
}

fn layer(loader: &WeightLoader<'_>, n: usize, positions: &Int8Input<'_>) -> Result<Layer, String> {
    let layer = format!("deberta.encoder.layer.{n}");
    let names = ["query", "key", "value"].map(|part| format!("{layer}.attention.self.{part}_proj"));
    let head = |head| DisentangledHead::new(head, positions, loader.width / loader.heads);
    let heads = loader.heads(&names)?.into_iter().map(head).collect();
    let feed_forward =
        loader.feed_forward(&layer, "attention.output.dense", "attention.output.LayerNorm")?;
    Ok(Layer { heads, feed_forward })
}
