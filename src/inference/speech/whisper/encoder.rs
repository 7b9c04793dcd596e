//! Whisper's encoder. Turns audio into 50 positions a second.

use greenroom_insight::StopSignal;

use super::dimensions::{AUDIO_LENGTH, WhisperDimensions};
use super::error::ModelFileError;
use super::ggml_file::Tensors;
use super::layers::{
    Attention, FeedForward, QuantisedLinear, WhisperNorm, multiply, rows, rows_mut,
};
use super::mel_spectrogram::MelSpectrogram;
use super::vector;

/// Queries per attention batch, so that their weights fit in the CPU cache.
const QUERY_BATCH: usize = 192;

/// The encoder's weights.
pub(super) struct AudioEncoder {
    width: usize,
    heads: usize,
    mel: MelSpectrogram,
    /// Convolution over three spectrogram frames.
    conv1: QuantisedLinear,
    /// A second convolution, with stride 2.
    conv2: QuantisedLinear,
    /// Positional embeddings.
    places: Vec<f32>,
    blocks: Vec<(Attention, FeedForward)>,
    norm: WhisperNorm,
}

impl AudioEncoder {
    /// Takes the encoder's weights from a file's tensors.
    pub(super) fn take(
        tensors: &mut Tensors,
        sizes: &WhisperDimensions,
        mel: MelSpectrogram,
    ) -> Result<AudioEncoder, ModelFileError> {
        let width = sizes.width;
        let mut blocks = Vec::with_capacity(sizes.encoder_layers);
        for n in 0..sizes.encoder_layers {
            let block = format!("encoder.blocks.{n}");
            let attention = Attention::take(tensors, &format!("{block}.attn"), width)?;
            blocks.push((attention, FeedForward::take(tensors, &block, width)?));
        }
        Ok(AudioEncoder {
            width,
            heads: sizes.heads,
            conv1: QuantisedLinear::take_window(tensors, "encoder.conv1", mel.bands(), width)?,
            mel,
            conv2: QuantisedLinear::take_window(tensors, "encoder.conv2", width, width)?,
            places: tensors.plain("encoder.positional_embedding", AUDIO_LENGTH * width)?,
            blocks,
            norm: WhisperNorm::take(tensors, "encoder.ln_post", width)?,
        })
    }

    /// Encodes audio into `length` positions. Returns `None` after a stop.
    pub(super) fn encode(
        &self,
        samples: &[f32],
        length: usize,
        stop: &StopSignal,
    ) -> Option<Vec<f32>> {
        let (width, bands, steps) = (self.width, self.mel.bands(), 2 * length);
        let spectrogram = self.mel.compute(samples, steps);
        // Zero-padded by one frame at both ends, like the output of `compute`.
        let mut near = vec![0.0; (steps + 2) * width];
        let inner = &mut near[width..(steps + 1) * width];
        self.conv1.apply_to(rows(&spectrogram, steps, 3 * bands, bands), inner);
        vector::gelu(inner);
        let mut hidden = vec![0.0; length * width];
        self.conv2.apply_to(rows(&near, length, 3 * width, 2 * width), &mut hidden);
        vector::gelu(&mut hidden);
        vector::add(&mut hidden, &self.places);
        for (attention, feed) in &self.blocks {
            if stop.is_cancelled() {
                return None;
            }
            self.self_attend(attention, &mut hidden);
            feed.add_to(&mut hidden);
        }
        Some(self.norm.apply(&hidden))
    }

    /// Self-attention over all positions.
    fn self_attend(&self, attention: &Attention, hidden: &mut [f32]) {
        let (width, size) = (self.width, self.width / self.heads);
        let length = hidden.len() / width;
        let normed = attention.norm.apply(hidden);
        let queries = attention.query.apply(&normed);
        let keys = attention.key.apply(&normed);
        let values = attention.value.apply(&normed);
        let mut taken = vec![0.0; hidden.len()];
        let mut weights = vec![0.0; QUERY_BATCH * length];
        let scale = 1.0 / (size as f32).sqrt();
        for at in (0..width).step_by(size) {
            let keys = rows(&keys[at..], length, size, width).transpose();
            let values = rows(&values[at..], length, size, width);
            for from in (0..length).step_by(QUERY_BATCH) {
                let count = QUERY_BATCH.min(length - from);
                let place = from * width + at;
                let weights = &mut weights[..count * length];
                let queries = rows(&queries[place..], count, size, width);
                multiply(rows_mut(weights, count, length, length), queries, keys, scale);
                weights.chunks_exact_mut(length).for_each(vector::softmax);
                let weights = rows(weights, count, length, length);
                multiply(rows_mut(&mut taken[place..], count, size, width), weights, values, 1.0);
            }
        }
        vector::add(hidden, &attention.out.apply(&taken));
    }
}
