//! The parts of a BERT-style encoder layer that do not depend on how it encodes positions.
//!
//! A layer runs in two parallel steps: attention with a task per head, then the rest with a task
//! per block of tokens. The sequences of a batch share the linear layers' products.

use std::ops::Range;

use super::matrix::{multiply, rows, rows_mut};
use super::projection::Projection;
use super::{parallel, vector};

/// A layer normalisation.
pub(crate) struct LayerNorm {
    pub(super) gain: Vec<f32>,
    pub(super) bias: Vec<f32>,
    pub(super) epsilon: f32,
}

/// The projections of one attention head.
pub(crate) struct AttentionHead {
    pub(crate) query: Projection,
    pub(crate) key: Projection,
    pub(crate) value: Projection,
}

/// The rest of a layer after attention, with both residual connections.
pub(crate) struct FeedForward {
    pub(super) attention_output: Projection,
    pub(super) attention_norm: LayerNorm,
    pub(super) intermediate: Projection,
    pub(super) output: Projection,
    pub(super) output_norm: LayerNorm,
}

/// Tokens of one forward pass. More would only take memory and delay a stop.
pub(crate) const BATCH_TOKENS_MAX: usize = 512;

/// Blocks are made of tiles of this many tokens, which every integer kernel divides evenly.
const TILE: usize = 8;

/// A block's rows stay in the second-level cache while the weights pass.
const BLOCK_TILES_MAX: usize = 6;

impl LayerNorm {
    pub(crate) fn apply(&self, rows: &[f32]) -> Vec<f32> {
        vector::layer_norm(rows, &self.gain, &self.bias, self.epsilon)
    }
}

impl FeedForward {
    /// The layer's output, from its input and each head's context rows.
    pub(crate) fn apply(&self, input: &[f32], contexts: &[Vec<f32>]) -> Vec<f32> {
        let width = self.output_norm.gain.len();
        let size = width / contexts.len();
        let blocks = blocks(input.len() / width, *parallel::THREADS);
        let outputs = parallel::map(blocks.len(), |n| {
            let mut context = Vec::with_capacity(blocks[n].len() * width);
            for token in blocks[n].clone() {
                contexts.iter().for_each(|head| context.extend(&head[token * size..][..size]));
            }
            let mut attended = self.attention_output.apply(&context);
            vector::add(&mut attended, &input[blocks[n].start * width..]);
            let attended = self.attention_norm.apply(&attended);
            let mut wide = self.intermediate.apply(&attended);
            vector::gelu(&mut wide);
            let mut output = self.output.apply(&wide);
            vector::add(&mut output, &attended);
            self.output_norm.apply(&output)
        });
        outputs.concat()
    }
}

/// For each row of attention weights, the weighted sum of the values, which have `size` columns.
pub(crate) fn weighted_values(weights: &[f32], values: &[f32], size: usize) -> Vec<f32> {
    let keys = values.len() / size;
    let queries = weights.len() / keys;
    let mut context = vec![0.0; queries * size];
    let out = rows_mut(&mut context, queries, size, size);
    multiply(out, rows(weights, queries, keys, keys), rows(values, keys, size, size), 1.0);
    context
}

/// Splits sequences into batches of up to [`BATCH_TOKENS_MAX`] tokens. A longer one is alone.
pub(crate) fn batches<T>(mut rest: &[T], tokens: impl Fn(&T) -> usize) -> Vec<&[T]> {
    let mut batches = Vec::new();
    while !rest.is_empty() {
        let fitting = spans(rest.iter().map(&tokens), 1).take_while(|s| s.end <= BATCH_TOKENS_MAX);
        let (batch, later) = rest.split_at(fitting.count().max(1));
        batches.push(batch);
        rest = later;
    }
    batches
}

/// Where the numbers of sequences with these lengths are in a batch's matrix of this width.
pub(crate) fn spans(
    lengths: impl Iterator<Item = usize>,
    width: usize,
) -> impl Iterator<Item = Range<usize>> {
    lengths.scan(0, move |start, length| {
        let span = *start..*start + length * width;
        *start = span.end;
        Some(span)
    })
}

/// Blocks of nearly equal size, the same number for each thread, so idle cores finish together.
fn blocks(tokens: usize, threads: usize) -> Vec<Range<usize>> {
    let tiles = tokens.div_ceil(TILE);
    let count = tiles.div_ceil(BLOCK_TILES_MAX).next_multiple_of(threads).min(tiles);
    let edge = |n: usize| (n * tiles / count * TILE).min(tokens);
    (0..count).map(|n| edge(n)..edge(n + 1)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn blocks_have_each_token_once_with_any_number_of_threads() {
        for (tokens, threads) in (0..600).flat_map(|n| [1, 2, 3, 16].map(|threads| (n, threads))) {
            let blocks = blocks(tokens, threads);
            assert!(blocks.iter().all(|block| (1..=BLOCK_TILES_MAX * TILE).contains(&block.len())));
            assert!(blocks.into_iter().flatten().eq(0..tokens));
        }
    }

    #[test]
    fn batches_fill_up_to_the_limit_and_keep_a_longer_sequence() {
        let expected: [&[usize]; 4] = [&[500, 12], &[1], &[600], &[3, 4]];
        assert_eq!(batches(&expected.concat(), |tokens| *tokens), expected);
    }
}
