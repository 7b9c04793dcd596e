//! The log-mel spectrogram that Whisper takes as input, at 100 frames a second.

use super::ggml_file::FREQUENCIES;
use crate::speech::mel::{MelFilterBank, STEP, WINDOW};

/// Floor of the power before its logarithm is taken.
const POWER_MIN: f32 = 1e-10;

/// Dynamic range in powers of ten. Anything further below the peak is clamped.
const RANGE: f32 = 8.0;

/// Converts audio to mel bands.
pub(crate) struct MelSpectrogram(MelFilterBank);

impl MelSpectrogram {
    /// Takes a filter bank with one row per band.
    pub(crate) fn new(filters: Vec<f32>) -> MelSpectrogram {
        MelSpectrogram(MelFilterBank::new(filters, FREQUENCIES, WINDOW))
    }

    /// The number of bands.
    pub(super) fn bands(&self) -> usize {
        self.0.bands
    }

    /// Computes `steps` frames, with a frame of zeros at both ends for the first convolution.
    /// Frames after the end of the audio are silence.
    pub(crate) fn compute(&self, samples: &[f32], steps: usize) -> Vec<f32> {
        let all = steps;
        // Two more windows overlap the end of the audio.
        let steps = steps.min(samples.len() / STEP + 2);
        // Windows are centred, so the start is padded by reflection.
        let mut signal: Vec<f32> = (0..WINDOW / 2)
            .map(|before| samples.get(WINDOW / 2 - before).copied().unwrap_or(0.0))
            .collect();
        signal.extend(&samples[..samples.len().min(steps * STEP)]);
        signal.resize(steps * STEP + WINDOW, 0.0);

        let width = self.bands();
        let mut bands = vec![0.0; (all + 2) * width];
        self.0.power(&signal, &mut bands[width..(steps + 1) * width]);
        scale(&mut bands[width..(all + 1) * width]);
        bands
    }
}

/// Takes logarithms and scales them so that the peak is near 1.
fn scale(bands: &mut [f32]) {
    let mut most = f32::NEG_INFINITY;
    for band in bands.iter_mut() {
        *band = band.max(POWER_MIN).log10();
        most = most.max(*band);
    }
    for band in bands {
        *band = (band.max(most - RANGE) + 4.0) / 4.0;
    }
}
