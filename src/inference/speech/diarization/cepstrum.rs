//! Mel-frequency cepstral coefficients, which describe the timbre of a voice and its microphone.

use std::f64::consts::PI;

use super::gaussian::{COEFFICIENTS, VoiceStatistics};
use crate::speech::whisper::{FREQUENCIES, MelSpectrogram};
use crate::speech::{Passage, RATE};

const BANDS: usize = 40;

/// The range of the bands in hertz. Meeting programs cut off what is above it.
const RANGE: (f64, f64) = (60.0, 7_200.0);

const FRAMES_PER_SECOND: usize = 100;

/// Frames this far below a sentence's loudest are mostly background noise: 30 dB, in the
/// spectrogram's unit of 40 dB.
const QUIET: f32 = 0.75;

/// Computes the voice statistics of sentences.
pub struct VoiceAnalyser {
    spectrogram: MelSpectrogram,
    /// The discrete cosine transform, without its first row, which is only loudness.
    cosines: [[f64; BANDS]; COEFFICIENTS],
}

impl Default for VoiceAnalyser {
    fn default() -> VoiceAnalyser {
        let mel = |hertz: f64| (1.0 + hertz / 700.0).ln();
        let step = (mel(RANGE.1) - mel(RANGE.0)) / (BANDS + 1) as f64;
        let triangle = |at: usize| {
            let (band, bin) = (at / FREQUENCIES + 1, at % FREQUENCIES);
            let hertz = bin as f64 * f64::from(RATE) / 2.0 / (FREQUENCIES - 1) as f64;
            (1.0 - ((mel(hertz) - mel(RANGE.0)) / step - band as f64).abs()).max(0.0) as f32
        };
        let cosine = |row: usize, band: usize| {
            (PI * (row + 1) as f64 * (band as f64 + 0.5) / BANDS as f64).cos()
        };
        VoiceAnalyser {
            spectrogram: MelSpectrogram::new((0..BANDS * FREQUENCIES).map(triangle).collect()),
            cosines: std::array::from_fn(|row| std::array::from_fn(|band| cosine(row, band))),
        }
    }
}

impl VoiceAnalyser {
    /// The statistics of each span of a passage. Times are seconds since the recording began.
    pub fn statistics(&self, passage: &Passage, spans: &[(f64, f64)]) -> Vec<VoiceStatistics> {
        let count = passage.samples.len() * FRAMES_PER_SECOND / RATE as usize;
        let bands = self.spectrogram.compute(&passage.samples, count);
        // The spectrogram starts with a frame of padding.
        let frames = &bands.as_chunks::<BANDS>().0[1..=count];
        let frame =
            |at: f64| (((at - passage.from_s) * FRAMES_PER_SECOND as f64) as usize).min(count);
        let of_span = |(from, to): &(f64, f64)| {
            self.of_frames(frames.get(frame(*from)..frame(*to)).unwrap_or_default())
        };
        spans.iter().map(of_span).collect()
    }

    fn of_frames(&self, frames: &[[f32; BANDS]]) -> VoiceStatistics {
        let level = |frame: &[f32; BANDS]| frame.iter().copied().fold(f32::MIN, f32::max);
        let loudest = frames.iter().map(level).fold(f32::MIN, f32::max);
        let mut statistics = VoiceStatistics::default();
        for frame in frames.iter().filter(|frame| level(frame) > loudest - QUIET) {
            let product = |row: &[f64; BANDS]| {
                row.iter().zip(frame).map(|(cosine, band)| cosine * f64::from(*band)).sum()
            };
            statistics.add(&self.cosines.each_ref().map(product));
        }
        statistics
    }
}
