//! DeBERTa's disentangled attention: the score of a query and a key also has the product of each
//! with the embedding of their distance.

use std::ops::Range;

use super::config::DebertaConfig;
use crate::tensor::int8_linear::Int8Input;
use crate::tensor::linear::{Linear, LinearInput, PANEL};
use crate::tensor::transformer::AttentionHead;
use crate::tensor::vector;

/// One attention head.
pub(super) struct DisentangledHead {
    pub(super) projections: AttentionHead,
    /// The relative position embeddings as queries; they do not depend on the text.
    position_queries: Linear,
    /// The same as keys.
    position_keys: Linear,
    size: usize,
}

/// A row of numbers for each of some positions, which ascend.
#[derive(Clone, Copy)]
pub(super) struct Rows<'a> {
    pub(super) numbers: &'a [f32],
    pub(super) positions: &'a [usize],
}

/// The position embedding for each distance from a key to a query, in descending order.
pub(super) struct PositionBuckets(Vec<usize>);

/// Neighbouring tokens need nearly the same position embeddings, so this many share one product.
const BAND_TOKENS: usize = 16;

impl DisentangledHead {
    pub(super) fn new(projections: AttentionHead, positions: &Int8Input<'_>, size: usize) -> Self {
        let [position_queries, position_keys] = [&projections.query, &projections.key]
            .map(|projection| Linear::without_bias(&projection.apply_prepared(positions), size));
        DisentangledHead { projections, position_queries, position_keys, size }
    }

    /// For each query of a sequence, its attention to each key.
    pub(super) fn weights(
        &self,
        queries: Rows<'_>,
        keys: Rows<'_>,
        buckets: &PositionBuckets,
    ) -> Vec<f32> {
        let count = keys.positions.len();
        let query_input = LinearInput::new(queries.numbers, self.size);
        let mut scores = Linear::temporary(keys.numbers, self.size).apply_prepared(&query_input);

        let key_input = LinearInput::new(keys.numbers, self.size);
        for band in bands(count) {
            let positions = &keys.positions[band.clone()];
            let used = buckets.used(queries.positions, positions);
            let by_key = self.position_queries.apply_part(&key_input, band.clone(), used.clone());
            for (query, row) in queries.positions.iter().zip(scores.chunks_exact_mut(count)) {
                let buckets = buckets.row(*query);
                let mut start = 0;
                for (score, key) in row[band.clone()].iter_mut().zip(positions) {
                    *score += by_key[start + buckets[*key] - used.start];
                    start += used.len();
                }
            }
        }

        let scale = 1.0 / ((3 * self.size) as f32).sqrt();
        for band in bands(queries.positions.len()) {
            let used = buckets.used(&queries.positions[band.clone()], keys.positions);
            let by_query = self.position_keys.apply_part(&query_input, band.clone(), used.clone());
            for (query, by_query) in band.zip(by_query.chunks_exact(used.len())) {
                let buckets = buckets.row(queries.positions[query]);
                let row = &mut scores[query * count..][..count];
                for (score, key) in row.iter_mut().zip(keys.positions) {
                    *score = (*score + by_query[buckets[*key] - used.start]) * scale;
                }
                vector::softmax(row);
            }
        }
        scores
    }
}

impl Rows<'_> {
    /// A row for each of `count` positions: one of these, or else the one in `others`.
    pub(super) fn over(self, others: &[f32], count: usize) -> Vec<f32> {
        let size = self.numbers.len() / self.positions.len();
        let mut all = Vec::with_capacity(others.len().max(count * size));
        all.extend(others);
        all.resize(count * size, 0.0);
        for (at, row) in self.positions.iter().zip(self.numbers.chunks_exact(size)) {
            all[at * size..][..size].copy_from_slice(row);
        }
        all
    }
}

impl PositionBuckets {
    /// For sequences of up to this many tokens.
    pub(super) fn new(config: &DebertaConfig, tokens: usize) -> PositionBuckets {
        let distances = (-(tokens as i64)..=tokens as i64).rev();
        PositionBuckets(distances.map(|distance| bucket(config, distance)).collect())
    }

    /// The buckets of a query, by the position of the key.
    #[inline]
    fn row(&self, query: usize) -> &[usize] {
        &self.0[self.0.len() / 2 - query..]
    }

    /// The buckets of the queries and keys at these positions, from the start of a panel.
    fn used(&self, queries: &[usize], keys: &[usize]) -> Range<usize> {
        let first = self.row(queries[0])[keys[keys.len() - 1]];
        first - first % PANEL..self.row(queries[queries.len() - 1])[keys[0]] + 1
    }
}

fn bands(tokens: usize) -> impl Iterator<Item = Range<usize>> {
    (0..tokens).step_by(BAND_TOKENS).map(move |first| first..tokens.min(first + BAND_TOKENS))
}

/// The position embedding for a distance: exact nearby, logarithmic further away.
fn bucket(config: &DebertaConfig, distance: i64) -> usize {
    let span = config.position_buckets as i64;
    let near = (span / 2) as f32;
    let bucket = if distance.abs() <= span / 2 {
        distance
    } else {
        let far = (config.max_position_embeddings - 1) as f32;
        let share = (distance.abs() as f32 / near).ln() / (far / near).ln();
        ((share * (near - 1.0)).ceil() + near) as i64 * distance.signum()
    };
    (bucket + span).clamp(0, 2 * span - 1) as usize
}
