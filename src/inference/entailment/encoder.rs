//! The forward pass of DeBERTa-v3 (He, Gao and Chen 2021): a transformer encoder whose attention
//! adds content-to-position and position-to-content terms, and a classifier on the first token.

use std::ops::Range;
use std::path::Path;

use super::config::DebertaConfig;
use super::error::ModelError;
use super::weights::{self, DebertaWeights, EMBEDDINGS, Layer};
use crate::tensor::matrix::{multiply, rows, rows_mut};
use crate::tensor::safetensors::Safetensors;
use crate::tensor::vector;

/// A loaded network.
pub(super) struct DebertaEncoder {
    config: DebertaConfig,
    file: Safetensors,
    weights: DebertaWeights,
}

/// One input: `[CLS] premise [SEP] hypothesis [SEP]`.
pub(super) struct Sequence {
    pub(super) ids: Vec<u32>,
    /// Positions whose attention is recorded.
    pub(super) observers: Vec<usize>,
}

/// The result for one sequence.
pub(super) struct ClassifierOutput {
    /// One per label.
    pub(super) logits: Vec<f32>,
    /// For each position, the attention that the observers paid to it, summed over heads and over
    /// the middle layers, where the model aligns the hypothesis with the premise.
    pub(super) attention: Vec<f32>,
}

/// The projections of one sequence in one layer. There may be fewer queries than keys.
struct Projections<'a> {
    queries: &'a [f32],
    keys: &'a [f32],
    values: &'a [f32],
}

impl DebertaEncoder {
    pub(super) fn open(path: &Path, config: DebertaConfig) -> Result<DebertaEncoder, ModelError> {
        let file = Safetensors::open(path).map_err(damaged)?;
        let weights = DebertaWeights::load(&file, &config).map_err(damaged)?;
        Ok(DebertaEncoder { config, file, weights })
    }

    pub(super) fn config(&self) -> &DebertaConfig {
        &self.config
    }

    /// Classifies sequences. They share the linear layers' matrix products, so the weights pass
    /// through the cache once per batch.
    pub(super) fn classify(&self, batch: &[Sequence]) -> Result<Vec<ClassifierOutput>, ModelError> {
        let width = self.config.hidden_size;
        let mut hidden = self.embed(batch)?;
        let mut attention: Vec<Vec<f32>> = batch.iter().map(|s| vec![0.0; s.ids.len()]).collect();
        let depth = self.weights.layers.len();
        for (n, layer) in self.weights.layers.iter().enumerate() {
            let (keys, values) = (layer.key.apply(&hidden), layer.value.apply(&hidden));
            // The classifier reads only the first token, so the last layer computes no other.
            let is_last = n + 1 == depth;
            if is_last {
                let first = spans(batch, width).map(|span| &hidden[span.start..][..width]);
                hidden = first.flatten().copied().collect();
            }
            let queries = layer.query.apply(&hidden);
            let is_observed = !is_last && (depth / 3..=depth * 3 / 4).contains(&n);
            let mut context = Vec::with_capacity(hidden.len());
            for (at, span) in spans(batch, width).enumerate() {
                let own = if is_last { at * width..(at + 1) * width } else { span.clone() };
                let (keys, values) = (&keys[span.clone()], &values[span]);
                let projected = Projections { queries: &queries[own], keys, values };
                let observers = if is_observed { &batch[at].observers[..] } else { &[] };
                context.extend(self.attend(layer, &projected, observers, &mut attention[at]));
            }
            hidden = feed_forward(layer, &hidden, &context);
        }
        let mut pooled = self.weights.pooler.apply(&hidden);
        vector::gelu(&mut pooled);
        let logits = self.weights.classifier.apply(&pooled);
        if logits.iter().any(|logit| !logit.is_finite()) {
            return Err(damaged("its output is not a number".to_owned()));
        }
        let logits = logits.chunks_exact(self.config.labels()).map(<[f32]>::to_vec);
        Ok(logits
            .zip(attention)
            .map(|(logits, attention)| ClassifierOutput { logits, attention })
            .collect())
    }

    fn embed(&self, batch: &[Sequence]) -> Result<Vec<f32>, ModelError> {
        let shape = [self.config.vocab_size, self.config.hidden_size];
        let mut embedded = Vec::new();
        for id in batch.iter().flat_map(|sequence| &sequence.ids) {
            let row = *id as usize;
            embedded.extend(self.file.rows(EMBEDDINGS, &shape, row..row + 1).map_err(damaged)?);
        }
        Ok(self.weights.embedding_norm.apply(&embedded))
    }

    /// Disentangled attention of one sequence: a row of context for each query.
    fn attend(
        &self,
        layer: &Layer,
        projected: &Projections<'_>,
        observers: &[usize],
        observed: &mut [f32],
    ) -> Vec<f32> {
        let width = self.config.hidden_size;
        let size = width / self.config.num_attention_heads;
        let (m, n) = (projected.queries.len() / width, projected.keys.len() / width);
        // Query i and key j use the position embedding `first + buckets[m - 1 - i + j]`.
        let distances = (1 - n as i64..m as i64).rev();
        let buckets: Vec<usize> = distances.map(|distance| self.bucket(distance)).collect();
        let (first, count) = (buckets[m + n - 2], buckets[0] + 1 - buckets[m + n - 2]);
        let buckets: Vec<usize> = buckets.iter().map(|bucket| bucket - first).collect();
        let scale = 1.0 / ((3 * size) as f32).sqrt();
        let mut context = vec![0.0; m * width];
        let mut scores = vec![0.0; m * n];
        let (mut by_query, mut by_key) = (vec![0.0; m * count], vec![0.0; n * count]);
        for head in (0..width).step_by(size) {
            let part = |numbers, count| rows(numbers, count, size, width);
            let (queries, keys) =
                (part(&projected.queries[head..], m), part(&projected.keys[head..], n));
            let position_keys = part(&layer.position_keys[first * width + head..], count);
            let position_queries = part(&layer.position_queries[first * width + head..], count);
            multiply(rows_mut(&mut scores, m, n, n), queries, keys.transpose(), scale);
            let out = rows_mut(&mut by_query, m, count, count);
            multiply(out, queries, position_keys.transpose(), scale);
            let out = rows_mut(&mut by_key, n, count, count);
            multiply(out, keys, position_queries.transpose(), scale);
            for (i, row) in scores.chunks_exact_mut(n).enumerate() {
                let by_query = &by_query[i * count..][..count];
                let columns = row.iter_mut().zip(by_key.chunks_exact(count));
                for ((score, by_key), bucket) in columns.zip(&buckets[m - 1 - i..]) {
                    *score += by_query[*bucket] + by_key[*bucket];
                }
                vector::softmax(row);
            }
            for observer in observers {
                vector::add(observed, &scores[observer * n..][..n]);
            }
            let out = rows_mut(&mut context[head..], m, size, width);
            multiply(out, rows(&scores, m, n, n), part(&projected.values[head..], n), 1.0);
        }
        context
    }

    /// The position embedding for a distance: exact nearby, logarithmic further away.
    fn bucket(&self, distance: i64) -> usize {
        let span = self.config.position_buckets as i64;
        let near = (span / 2) as f32;
        let bucket = if distance.abs() <= span / 2 {
            distance
        } else {
            let far = (self.config.max_position_embeddings - 1) as f32;
            let share = (distance.abs() as f32 / near).ln() / (far / near).ln();
            ((share * (near - 1.0)).ceil() + near) as i64 * distance.signum()
        };
        (bucket + span).clamp(0, 2 * span - 1) as usize
    }
}

/// The rest of a layer after attention, with both residual connections.
fn feed_forward(layer: &Layer, input: &[f32], context: &[f32]) -> Vec<f32> {
    let mut attended = layer.attention_output.apply(context);
    vector::add(&mut attended, input);
    let attended = layer.attention_norm.apply(&attended);
    let mut wide = layer.intermediate.apply(&attended);
    vector::gelu(&mut wide);
    let mut output = layer.output.apply(&wide);
    vector::add(&mut output, &attended);
    layer.output_norm.apply(&output)
}

/// Where each sequence's numbers are in a batch's matrix of this width.
fn spans(batch: &[Sequence], width: usize) -> impl Iterator<Item = Range<usize>> {
    batch.iter().scan(0, move |start, sequence| {
        let span = *start..*start + sequence.ids.len() * width;
        *start = span.end;
        Some(span)
    })
}

fn damaged(why: String) -> ModelError {
    ModelError::Damaged { file: weights::FILE, why }
}
