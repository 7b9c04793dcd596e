//! A forward pass in progress: the tokens that it computes, and their way through one layer.

use std::ops::Range;

use super::attention::{DisentangledHead, PositionBuckets, Rows};
use super::config::DebertaConfig;
use super::weights::Layer;
use super::{ModelError, interruption};
use crate::tensor::int8_linear::Int8Input;
use crate::tensor::{parallel, transformer, vector};

/// One input: `[CLS] premise [SEP] hypothesis [SEP]`.
pub(super) struct Sequence {
    pub(super) ids: Vec<u32>,
    /// The positions of the premise and of the hypothesis.
    pub(super) parts: [Range<usize>; 2],
    /// Positions whose attention is recorded.
    pub(super) observers: Vec<usize>,
}

/// The keys and values of one head, with a row for each token.
pub(super) struct KeysAndValues {
    keys: Vec<f32>,
    values: Vec<f32>,
}

/// The state of a batch between two layers.
pub(super) struct Pass<'a> {
    config: &'a DebertaConfig,
    pub(super) batch: &'a [Sequence],
    buckets: PositionBuckets,
    /// For each sequence, the positions that are computed, in ascending order.
    positions: Vec<Vec<usize>>,
    /// A row for each of them. After the last layer, one for each sequence.
    pub(super) hidden: Vec<f32>,
    /// For every position, the attention that the observers paid to it, summed over the heads of
    /// the aligning layers.
    pub(super) attention: Vec<f32>,
}

/// What one head computes.
struct HeadOutput {
    /// A row for each query.
    context: Vec<f32>,
    /// The observers' attention to every position.
    observed: Vec<f32>,
    computed: KeysAndValues,
}

impl<'a> Pass<'a> {
    pub(super) fn new(
        config: &'a DebertaConfig,
        batch: &'a [Sequence],
        positions: Vec<Vec<usize>>,
        hidden: Vec<f32>,
    ) -> Self {
        let tokens = batch.iter().map(|sequence| sequence.ids.len()).sum();
        let buckets = PositionBuckets::new(config, tokens);
        Pass { config, batch, buckets, positions, hidden, attention: vec![0.0; tokens] }
    }

    /// Runs layer `n`, and returns each head's keys and values. With `cached` ones, the computed
    /// tokens also attend to the others.
    pub(super) fn advance(
        &mut self,
        n: usize,
        layer: &Layer,
        cached: Option<&[KeysAndValues]>,
    ) -> Result<Vec<KeysAndValues>, ModelError> {
        interruption::check()?;

        let width = self.config.hidden_size;
        // The classifier reads only the first token, so the last layer computes no other.
        let first_tokens: Option<Vec<f32>> = (n + 1 == self.config.num_hidden_layers).then(|| {
            self.spans(width).flat_map(|span| &self.hidden[span][..width]).copied().collect()
        });
        let first_tokens = first_tokens.as_deref();

        let tokens = Int8Input::new(&self.hidden, width);
        let heads = parallel::map(layer.heads.len(), |head| {
            self.attend(&layer.heads[head], &tokens, first_tokens, cached.map(|it| &it[head]))
        });

        let mut contexts = Vec::new();
        let mut computed = Vec::new();
        for head in heads {
            if self.config.aligning_layers().contains(&n) {
                vector::add(&mut self.attention, &head.observed);
            }
            contexts.push(head.context);
            computed.push(head.computed);
        }
        self.hidden = layer.feed_forward.apply(first_tokens.unwrap_or(&self.hidden), &contexts);
        Ok(computed)
    }

    /// Where each sequence's numbers are in a matrix of this width with a row per computed token.
    pub(super) fn spans(&self, width: usize) -> impl Iterator<Item = Range<usize>> {
        transformer::spans(self.positions.iter().map(Vec::len), width)
    }

    fn attend(
        &self,
        head: &DisentangledHead,
        tokens: &Int8Input<'_>,
        first_tokens: Option<&[f32]>,
        cached: Option<&KeysAndValues>,
    ) -> HeadOutput {
        let size = self.config.hidden_size / self.config.num_attention_heads;
        let keys = head.projections.key.apply_prepared(tokens);
        let values = head.projections.value.apply_prepared(tokens);
        let queries = match first_tokens {
            Some(first_tokens) => head.projections.query.apply(first_tokens),
            None => head.projections.query.apply_prepared(tokens),
        };

        let mut context = Vec::with_capacity(queries.len());
        let mut observed = Vec::with_capacity(self.attention.len());
        for (n, (sequence, span)) in self.batch.iter().zip(self.spans(size)).enumerate() {
            let positions = &self.positions[n][..];
            let queries = match first_tokens {
                Some(_) => Rows { numbers: &queries[n * size..][..size], positions: &[0] },
                None => Rows { numbers: &queries[span.clone()], positions },
            };
            let keys = Rows { numbers: &keys[span.clone()], positions };
            let values = Rows { numbers: &values[span], positions };

            let mut read = |keys: Rows<'_>, values: &[f32]| {
                let weights = head.weights(queries, keys, &self.buckets);
                observed.extend(sequence.observed(&weights, queries.positions, keys.positions));
                context.extend(transformer::weighted_values(&weights, values, size));
            };
            if let Some(cached) = cached {
                let all = Vec::from_iter(0..sequence.ids.len());
                let keys = keys.over(&cached.keys, all.len());
                let values = values.over(&cached.values, all.len());
                read(Rows { numbers: &keys, positions: &all }, &values);
            } else {
                read(keys, values.numbers);
            }
        }
        HeadOutput { context, observed, computed: KeysAndValues { keys, values } }
    }
}

impl Sequence {
    /// The observers' attention to every position, from a row of weights for each query.
    fn observed(&self, weights: &[f32], queries: &[usize], keys: &[usize]) -> Vec<f32> {
        let mut observed = vec![0.0; self.ids.len()];
        for row in self.observers.iter().filter_map(|at| queries.binary_search(at).ok()) {
            for (key, weight) in keys.iter().zip(&weights[row * keys.len()..]) {
                observed[*key] += weight;
            }
        }
        observed
    }
}
