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

    /// For each query of a sequence, its attention to each key. There may be fewer queries.
    pub(super) fn weights(
        &self,
        queries: &[f32],
        keys: &[f32],
        buckets: &PositionBuckets,
    ) -> Vec<f32> {
        let (m, n) = (queries.len() / self.size, keys.len() / self.size);
        let queries = LinearInput::new(queries, self.size);
        let mut scores = Linear::temporary(keys, self.size).apply_prepared(&queries);
        let keys = LinearInput::new(keys, self.size);
        for band in bands(n) {
            let used = buckets.used(&(0..m), &band);
            let by_key = self.position_queries.apply_part(&keys, band.clone(), used.clone());
            for (query, row) in scores.chunks_exact_mut(n).enumerate() {
                let mut start = 0;
                for (score, bucket) in
                    row[band.clone()].iter_mut().zip(buckets.row(query, band.start))
                {
                    *score += by_key[start + bucket - used.start];
                    start += used.len();
                }
            }
        }
        let scale = 1.0 / ((3 * self.size) as f32).sqrt();
        for band in bands(m) {
            let used = buckets.used(&band, &(0..n));
            let by_query = self.position_keys.apply_part(&queries, band.clone(), used.clone());
            for (query, by_query) in band.zip(by_query.chunks_exact(used.len())) {
                let row = &mut scores[query * n..][..n];
                for (score, bucket) in row.iter_mut().zip(buckets.row(query, 0)) {
                    *score = (*score + by_query[bucket - used.start]) * scale;
                }
                vector::softmax(row);
            }
        }
        scores
    }
}

impl PositionBuckets {
    /// For sequences of up to this many tokens.
    pub(super) fn new(config: &DebertaConfig, tokens: usize) -> PositionBuckets {
        let distances = (-(tokens as i64)..=tokens as i64).rev();
        PositionBuckets(distances.map(|distance| bucket(config, distance)).collect())
    }

    /// The buckets of a query with this key and the following ones.
    #[inline]
    fn row(&self, query: usize, key: usize) -> &[usize] {
        &self.0[self.0.len() / 2 + key - query..]
    }

    /// The buckets of these queries and keys, from the start of a panel.
    fn used(&self, queries: &Range<usize>, keys: &Range<usize>) -> Range<usize> {
        let first = self.row(queries.start, keys.end - 1)[0];
        first - first % PANEL..self.row(queries.end - 1, keys.start)[0] + 1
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
