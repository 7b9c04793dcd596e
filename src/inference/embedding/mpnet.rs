//! The forward pass of MPNet (Song and others 2020): a transformer encoder with position
//! embeddings, whose attention adds a learned bias for the distance between two tokens.

use std::path::Path;

use super::config::{BUCKETS, MpnetConfig};
use crate::entailment::ModelError;
use crate::tensor::int8_linear::Int8Input;
use crate::tensor::linear::Linear;
use crate::tensor::safetensors::Safetensors;
use crate::tensor::transformer::{AttentionHead, FeedForward, LayerNorm, spans, weighted_values};
use crate::tensor::weight_loader::WeightLoader;
use crate::tensor::{parallel, vector};

/// A loaded network. Token embeddings stay in the file, because a text needs few of them.
pub(super) struct Mpnet {
    config: MpnetConfig,
    file: Safetensors,
    positions: Vec<f32>,
    embedding_norm: LayerNorm,
    /// For each head, the bias for a key from [`WINDOW_TOKENS`] before its query to as many after.
    distance_bias: Vec<Vec<f32>>,
    layers: Vec<(Vec<AttentionHead>, FeedForward)>,
}

/// The length at which the publisher of all-mpnet-base-v2 cuts a text off.
const WINDOW_TOKENS: usize = 384;

/// Positions are numbered from after the padding token's id.
const FIRST_POSITION: usize = 2;

const EMBEDDINGS: &str = "embeddings.word_embeddings.weight";

impl Mpnet {
    pub(super) fn open(path: &Path, config: MpnetConfig) -> Result<Mpnet, ModelError> {
        let file = Safetensors::open(path).map_err(damaged)?;
        Mpnet::load(file, config).map_err(damaged)
    }

    /// The numbers in a token's vector.
    pub(super) fn width(&self) -> usize {
        self.config.hidden_size
    }

    /// The longest sequence, including its control tokens.
    pub(super) fn tokens_max(&self) -> usize {
        WINDOW_TOKENS.min(self.config.max_position_embeddings - FIRST_POSITION)
    }

    /// A row for each token of these sequences.
    pub(super) fn encode(&self, batch: &[&[u32]]) -> Result<Vec<f32>, ModelError> {
        let (width, mut hidden) = (self.width(), Vec::new());
        let shape = [self.config.vocab_size, width];
        for (position, id) in batch.iter().flat_map(|ids| (FIRST_POSITION..).zip(*ids)) {
            let id = *id as usize;
            let mut row = self.file.rows(EMBEDDINGS, &shape, id..id + 1).map_err(damaged)?;
            vector::add(&mut row, &self.positions[position * width..][..width]);
            hidden.extend(self.embedding_norm.apply(&row));
        }
        for (heads, feed_forward) in &self.layers {
            let input = Int8Input::new(&hidden, width);
            let attend = |n: usize| self.attend(&heads[n], &self.distance_bias[n], &input, batch);
            hidden = feed_forward.apply(&hidden, &parallel::map(heads.len(), attend));
        }
        Ok(hidden)
    }

    fn load(file: Safetensors, config: MpnetConfig) -> Result<Mpnet, String> {
        let (width, heads) = (config.hidden_size, config.num_attention_heads);
        let (intermediate_width, epsilon) = (config.intermediate_size, config.layer_norm_eps);
        let loader = WeightLoader { file: &file, width, intermediate_width, heads, epsilon };
        file.header().require(EMBEDDINGS, &[config.vocab_size, width])?;
        let bias = loader.tensor("encoder.relative_attention_bias.weight", &[BUCKETS, heads])?;
        let by_distance = |head: usize| {
            let buckets = (0..2 * WINDOW_TOKENS).map(|key| bucket(WINDOW_TOKENS, key));
            buckets.map(|bucket| bias[bucket * heads + head]).collect()
        };
        let layers = parallel::map(config.num_hidden_layers, |n| {
            let layer = format!("encoder.layer.{n}");
            let names = ["q", "k", "v"].map(|part| format!("{layer}.attention.attn.{part}"));
            let rest = loader.feed_forward(&layer, "attention.attn.o", "attention.LayerNorm")?;
            Ok((loader.heads(&names)?, rest))
        });
        let shape = [config.max_position_embeddings, width];
        Ok(Mpnet {
            positions: loader.tensor("embeddings.position_embeddings.weight", &shape)?,
            embedding_norm: loader.norm("embeddings.LayerNorm")?,
            distance_bias: (0..heads).map(by_distance).collect(),
            layers: layers.into_iter().collect::<Result<_, String>>()?,
            config,
            file,
        })
    }

    /// One head's row of context for each token.
    fn attend(
        &self,
        head: &AttentionHead,
        bias: &[f32],
        input: &Int8Input<'_>,
        batch: &[&[u32]],
    ) -> Vec<f32> {
        let size = self.width() / self.config.num_attention_heads;
        let scale = 1.0 / (size as f32).sqrt();
        let [queries, keys, values] =
            [&head.query, &head.key, &head.value].map(|layer| layer.apply_prepared(input));
        let mut context = Vec::with_capacity(queries.len());
        for span in spans(batch.iter().map(|ids| ids.len()), size) {
            let keys = Linear::temporary(&keys[span.clone()], size);
            let mut scores = keys.apply(&queries[span.clone()]);
            for (query, row) in scores.chunks_exact_mut(span.len() / size).enumerate() {
                for (score, bias) in row.iter_mut().zip(&bias[WINDOW_TOKENS - query..]) {
                    *score = *score * scale + bias;
                }
                vector::softmax(row);
            }
            context.extend(weighted_values(&scores, &values[span], size));
        }
        context
    }
}

pub(super) fn damaged(why: String) -> ModelError {
    ModelError::Damaged { file: "encoder/model.safetensors", why }
}

/// In each direction, a bucket for each distance below 8, then two for each doubling.
fn bucket(query: usize, key: usize) -> usize {
    let distance = query.abs_diff(key);
    let bucket = if distance < 8 { distance } else { 2 + distance.pow(2).ilog2() as usize };
    bucket.min(BUCKETS / 2 - 1) + if key > query { BUCKETS / 2 } else { 0 }
}
