//! Whisper's decoder. Predicts the next token from the encoded audio and the tokens so far.

use super::dimensions::{HeadIndex, TEXT_LENGTH, WhisperDimensions};
use super::error::ModelFileError;
use super::ggml_file::Tensors;
use super::int8_weights::QuantisedMatrix;
use super::layers::{Attention, FeedForward, WhisperNorm};
use super::vector;

/// The decoder's weights.
pub(super) struct Decoder {
    width: usize,
    heads: usize,
    /// Token embeddings, also used as the output projection.
    tokens: QuantisedMatrix,
    places: Vec<f32>,
    blocks: Vec<DecoderBlock>,
    norm: WhisperNorm,
}

struct DecoderBlock {
    /// Self-attention.
    self_attention: Attention,
    /// Cross-attention over the audio.
    cross_attention: Attention,
    feed_forward: FeedForward,
}

/// The state of decoding one passage.
pub(super) struct DecoderState<'a> {
    decoder: &'a Decoder,
    cross_cache: Vec<CrossAttentionCache>,
    /// Self-attention keys and values of the tokens so far, per block.
    self_cache: Vec<(Vec<f32>, Vec<f32>)>,
    length: usize,
    /// Heads whose cross-attention is recorded, as block and head.
    watched: &'a [HeadIndex],
}

/// A block's cross-attention keys and values, laid out in the order of access.
struct CrossAttentionCache {
    /// One row per head and position.
    keys: QuantisedMatrix,
    /// Transposed: one row per dimension, one column per position.
    values: QuantisedMatrix,
}

impl Decoder {
    /// Takes the decoder's weights from a file's tensors.
    pub(super) fn take(
        tensors: &mut Tensors,
        sizes: &WhisperDimensions,
    ) -> Result<Decoder, ModelFileError> {
        let width = sizes.width;
        let mut blocks = Vec::with_capacity(sizes.decoder_layers);
        for n in 0..sizes.decoder_layers {
            let block = format!("decoder.blocks.{n}");
            blocks.push(DecoderBlock {
                self_attention: Attention::take(tensors, &format!("{block}.attn"), width)?,
                cross_attention: Attention::take(tensors, &format!("{block}.cross_attn"), width)?,
                feed_forward: FeedForward::take(tensors, &block, width)?,
            });
        }
        let vocabulary = sizes.vocabulary;
        Ok(Decoder {
            width,
            heads: sizes.heads,
            tokens: tensors.matrix("decoder.token_embedding.weight", width, vocabulary)?,
            places: tensors.plain("decoder.positional_embedding", TEXT_LENGTH * width)?,
            blocks,
            norm: WhisperNorm::take(tensors, "decoder.ln", width)?,
        })
    }

    /// Starts decoding the encoder's output.
    pub(super) fn begin<'a>(
        &'a self,
        encoded: &[f32],
        watched: &'a [HeadIndex],
    ) -> DecoderState<'a> {
        let (width, size, length) =
            (self.width, self.width / self.heads, encoded.len() / self.width);
        let encoded = self.blocks.iter().map(|block| {
            let keys = block.cross_attention.key.apply(encoded);
            let mut by_head = Vec::with_capacity(keys.len());
            for at in (0..width).step_by(size) {
                keys.chunks_exact(width).for_each(|key| by_head.extend(&key[at..at + size]));
            }
            let values = block.cross_attention.value.apply(encoded);
            let mut turned = Vec::with_capacity(values.len());
            (0..width).for_each(|at| turned.extend(values.iter().skip(at).step_by(width)));
            CrossAttentionCache {
                keys: QuantisedMatrix::of(size, &by_head),
                values: QuantisedMatrix::of(length, &turned),
            }
        });
        let self_cache = vec![Default::default(); self.blocks.len()];
        DecoderState {
            decoder: self,
            cross_cache: encoded.collect(),
            self_cache,
            length: 0,
            watched,
        }
    }
}

impl DecoderState<'_> {
    /// Forgets the tokens, to decode the same audio again.
    pub(super) fn restart(&mut self) {
        self.self_cache.fill(Default::default());
        self.length = 0;
    }

    /// The number of audio positions.
    pub(super) fn audio_length(&self) -> usize {
        self.cross_cache.first().map_or(0, |cache| cache.values.columns())
    }

    /// Whether the context has no room for the two timestamps that end and start a sentence.
    pub(super) fn is_full(&self) -> bool {
        self.length + 3 > TEXT_LENGTH
    }

    /// Appends tokens and returns the logits of the next one. Adds one cross-attention row per
    /// watched head to `attention_weights`.
    pub(super) fn step(&mut self, tokens: &[usize], attention_weights: &mut Vec<f32>) -> Vec<f32> {
        let decoder = self.decoder;
        let width = decoder.width;
        let mut rows = Vec::with_capacity(tokens.len() * width);
        for token in tokens {
            rows.extend(decoder.tokens.rows(*token..token + 1).numbers());
        }
        vector::add(&mut rows, &decoder.places[self.length * width..]);
        for (n, block) in decoder.blocks.iter().enumerate() {
            self.self_attend(n, &block.self_attention, &mut rows);
            self.cross_attend(n, &block.cross_attention, &mut rows, attention_weights);
            block.feed_forward.add_to(&mut rows);
        }
        self.length += tokens.len();
        let last = decoder.norm.apply(&rows[rows.len() - width..]);
        let mut fits = vec![0.0; decoder.tokens.len()];
        decoder.tokens.all().dot(&last, &mut fits);
        fits
    }

    /// Causal self-attention.
    fn self_attend(&mut self, n: usize, attention: &Attention, rows: &mut [f32]) {
        let (width, size) = (self.decoder.width, self.decoder.width / self.decoder.heads);
        let normed = attention.norm.apply(rows);
        let queries = attention.query.apply(&normed);
        let (keys, values) = &mut self.self_cache[n];
        keys.extend(attention.key.apply(&normed));
        values.extend(attention.value.apply(&normed));
        let mut taken = vec![0.0; rows.len()];
        for (row, (query, taken)) in
            queries.chunks_exact(width).zip(taken.chunks_exact_mut(width)).enumerate()
        {
            let seen = (self.length + row + 1) * width;
            for at in (0..width).step_by(size) {
                let part = at..at + size;
                let (query, taken) = (&query[part.clone()], &mut taken[part]);
                vector::attend(query, &keys[..seen], &values[..seen], (at, width), taken);
            }
        }
        vector::add(rows, &attention.out.apply(&taken));
    }

    /// Cross-attention over the audio.
    fn cross_attend(
        &self,
        n: usize,
        attention: &Attention,
        rows: &mut [f32],
        attention_weights: &mut Vec<f32>,
    ) {
        let (width, size) = (self.decoder.width, self.decoder.width / self.decoder.heads);
        let CrossAttentionCache { keys, values } = &self.cross_cache[n];
        let length = values.columns();
        let queries = attention.query.apply(&attention.norm.apply(rows));
        let mut taken = vec![0.0; rows.len()];
        let mut weights = vec![0.0; length];
        let scale = 1.0 / (size as f32).sqrt();
        let count = rows.len() / width;
        for (row, (query, taken)) in
            queries.chunks_exact(width).zip(taken.chunks_exact_mut(width)).enumerate()
        {
            for head in 0..self.decoder.heads {
                let part = head * size..(head + 1) * size;
                keys.rows(head * length..(head + 1) * length)
                    .dot(&query[part.clone()], &mut weights);
                weights.iter_mut().for_each(|weight| *weight *= scale);
                vector::softmax(&mut weights);
                values.rows(part.clone()).dot(&weights, &mut taken[part]);
                if row + 1 == count && self.watched.contains(&(n, head)) {
                    attention_weights.extend(&weights);
                }
            }
        }
        vector::add(rows, &attention.out.apply(&taken));
    }
}
