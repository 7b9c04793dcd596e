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
const LOOKING_AT_ONCE: usize = 192;

/// The encoder's weights.
pub(super) struct AudioEncoder {
    width: usize,
    heads: usize,
    mel: MelSpectrogram,
    /// Convolution over three spectrogram frames.
    near: QuantisedLinear,
    /// A second convolution, with stride 2.
    wider: QuantisedLinear,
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
            near: QuantisedLinear::take_window(tensors, "encoder.conv1", mel.bands(), width)?,
            mel,
            wider: QuantisedLinear::take_window(tensors, "encoder.conv2", width, width)?,
            places: tensors.plain("encoder.positional_embedding", AUDIO_LENGTH * width)?,
            blocks,
            norm: WhisperNorm::take(tensors, "encoder.ln_post", width)?,
        })
    }

    /// Encodes audio into `length` positions. Returns `None` after a stop.
    pub(super) fn hear(
        &self,
        samples: &[f32],
        length: usize,
        stop: &StopSignal,
    ) -> Option<Vec<f32>> {
        let (width, bands, steps) = (self.width, self.mel.bands(), 2 * length);
        let sound = self.mel.listen(samples, steps);
        // Zero-padded by one frame at both ends, like the output of `listen`.
        let mut near = vec![0.0; (steps + 2) * width];
        let inner = &mut near[width..(steps + 1) * width];
        self.near.apply_to(rows(&sound, steps, 3 * bands, bands), inner);
        vector::bend(inner);
        let mut heard = vec![0.0; length * width];
        self.wider.apply_to(rows(&near, length, 3 * width, 2 * width), &mut heard);
        vector::bend(&mut heard);
        vector::add(&mut heard, &self.places);
        for (attention, feed) in &self.blocks {
            if stop.is_told() {
                return None;
            }
            self.look_around(attention, &mut heard);
            feed.add_to(&mut heard);
        }
        Some(self.norm.apply(&heard))
    }

    /// Self-attention over all positions.
    fn look_around(&self, attention: &Attention, heard: &mut [f32]) {
        let (width, size) = (self.width, self.width / self.heads);
        let length = heard.len() / width;
        let normed = attention.norm.apply(heard);
        let queries = attention.query.apply(&normed);
        let keys = attention.key.apply(&normed);
        let values = attention.value.apply(&normed);
        let mut taken = vec![0.0; heard.len()];
        let mut weights = vec![0.0; LOOKING_AT_ONCE * length];
        let scale = 1.0 / (size as f32).sqrt();
        for at in (0..width).step_by(size) {
            let keys = rows(&keys[at..], length, size, width).transpose();
            let values = rows(&values[at..], length, size, width);
            for from in (0..length).step_by(LOOKING_AT_ONCE) {
                let count = LOOKING_AT_ONCE.min(length - from);
                let place = from * width + at;
                let weights = &mut weights[..count * length];
                let queries = rows(&queries[place..], count, size, width);
                multiply(rows_mut(weights, count, length, length), queries, keys, scale);
                weights.chunks_exact_mut(length).for_each(vector::weigh);
                let weights = rows(weights, count, length, length);
                multiply(rows_mut(&mut taken[place..], count, size, width), weights, values, 1.0);
            }
        }
        vector::add(heard, &attention.out.apply(&taken));
    }
}
