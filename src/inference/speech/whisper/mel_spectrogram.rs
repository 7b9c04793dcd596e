//! The log-mel spectrogram that Whisper takes as input, at 100 frames a second.

use std::f64::consts::TAU;

use super::ggml_file::FREQUENCIES;
use super::layers::{multiply, rows, rows_mut};

/// Samples per window: 25 ms.
const WINDOW: usize = 400;

/// Hop length in samples: 10 ms.
const STEP: usize = 160;

/// Floor of the power before its logarithm is taken.
const POWER_MIN: f32 = 1e-10;

/// Dynamic range in powers of ten. Anything further below the peak is clamped.
const RANGE: f32 = 8.0;

/// Converts audio to mel bands.
pub(crate) struct MelSpectrogram {
    bands: usize,
    filters: Vec<f32>,
    /// The windowed discrete Fourier transform as a matrix: each sample's weight in the cosine and
    /// sine of each frequency. Ten seconds of audio take 5 ms, so an FFT is not worth its code.
    waves: Vec<f32>,
}

impl MelSpectrogram {
    /// Takes a filter bank with one row per band.
    pub(crate) fn new(filters: Vec<f32>) -> MelSpectrogram {
        let turn = |at: usize| TAU * at as f64 / WINDOW as f64;
        let mut waves = Vec::with_capacity(WINDOW * 2 * FREQUENCIES);
        for sample in 0..WINDOW {
            // Hann window.
            let weight = 0.5 - 0.5 * turn(sample).cos();
            let turns = (0..FREQUENCIES).map(|wave| turn(sample * wave % WINDOW));
            waves.extend(turns.clone().map(|turn| (weight * turn.cos()) as f32));
            waves.extend(turns.map(|turn| (weight * turn.sin()) as f32));
        }
        MelSpectrogram { bands: filters.len() / FREQUENCIES, filters, waves }
    }

    /// The number of bands.
    pub(super) fn bands(&self) -> usize {
        self.bands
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

        let (waves, frequencies) = (2 * FREQUENCIES, FREQUENCIES);
        let mut parts = vec![0.0; steps * waves];
        let basis = rows(&self.waves, WINDOW, waves, waves);
        multiply(
            rows_mut(&mut parts, steps, waves, waves),
            rows(&signal, steps, WINDOW, STEP),
            basis,
            1.0,
        );
        let mut power = Vec::with_capacity(steps * frequencies);
        for parts in parts.chunks_exact(waves) {
            let (cosines, sines) = parts.split_at(frequencies);
            power.extend(cosines.iter().zip(sines).map(|(a, b)| a * a + b * b));
        }
        let mut bands = vec![0.0; (all + 2) * self.bands];
        let inner = self.bands..(steps + 1) * self.bands;
        multiply(
            rows_mut(&mut bands[inner.clone()], steps, self.bands, self.bands),
            rows(&power, steps, frequencies, frequencies),
            rows(&self.filters, self.bands, frequencies, frequencies).transpose(),
            1.0,
        );
        scale(&mut bands[self.bands..(all + 1) * self.bands]);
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
