//! The power of audio in mel bands, at 100 frames a second.

use std::f64::consts::TAU;

use crate::tensor::matrix::{multiply, rows, rows_mut};

/// Samples per window: 25 ms.
pub(super) const WINDOW: usize = 400;

/// Hop length in samples: 10 ms.
pub(super) const STEP: usize = 160;

/// A short-time Fourier transform and a filter bank.
pub(super) struct MelFilterBank {
    pub(super) bands: usize,
    frequencies: usize,
    filters: Vec<f32>,
    /// The windowed discrete Fourier transform as a matrix: each sample's weight in the cosine and
    /// sine of each frequency. Ten seconds of audio take 5 ms, so an FFT is not worth its code.
    waves: Vec<f32>,
}

impl MelFilterBank {
    /// Takes a row of `frequencies` weights per band, and the period of the Hann window.
    pub(super) fn new(filters: Vec<f32>, frequencies: usize, period: usize) -> MelFilterBank {
        let size = 2 * (frequencies - 1);
        let mut waves = Vec::with_capacity(WINDOW * 2 * frequencies);
        for sample in 0..WINDOW {
            let weight = 0.5 - 0.5 * (TAU * sample as f64 / period as f64).cos();
            let turns = (0..frequencies).map(|n| TAU * (sample * n % size) as f64 / size as f64);
            waves.extend(turns.clone().map(|turn| (weight * turn.cos()) as f32));
            waves.extend(turns.map(|turn| (weight * turn.sin()) as f32));
        }
        MelFilterBank { bands: filters.len() / frequencies, frequencies, filters, waves }
    }

    /// Fills `out` with a row of bands per frame. The signal must cover all of their windows.
    pub(super) fn power(&self, signal: &[f32], out: &mut [f32]) {
        let (bands, frequencies) = (self.bands, self.frequencies);
        let (steps, waves) = (out.len() / bands, 2 * frequencies);
        let mut parts = vec![0.0; steps * waves];
        multiply(
            rows_mut(&mut parts, steps, waves, waves),
            rows(signal, steps, WINDOW, STEP),
            rows(&self.waves, WINDOW, waves, waves),
            1.0,
        );
        let mut power = Vec::with_capacity(steps * frequencies);
        for parts in parts.chunks_exact(waves) {
            let (cosines, sines) = parts.split_at(frequencies);
            power.extend(cosines.iter().zip(sines).map(|(a, b)| a * a + b * b));
        }
        multiply(
            rows_mut(out, steps, bands, bands),
            rows(&power, steps, frequencies, frequencies),
            rows(&self.filters, bands, frequencies, frequencies).transpose(),
            1.0,
        );
    }
}

/// Triangular filters of equal area on Slaney's mel scale, from 0 to 8 kHz: a row per band.
pub(super) fn mel_filters(bands: usize, frequencies: usize) -> impl Iterator<Item = f32> {
    // The scale is linear up to 1 kHz, which is mel 15, and logarithmic above.
    let step = 6.4_f64.ln() / 27.0;
    let highest = 15.0 + 8.0_f64.ln() / step;
    let edge = move |n: usize| match highest * n as f64 / (bands + 1) as f64 {
        mel if mel < 15.0 => mel * 200.0 / 3.0,
        mel => 1000.0 * (step * (mel - 15.0)).exp(),
    };
    (0..bands).flat_map(move |band| {
        let [low, middle, high] = [band, band + 1, band + 2].map(edge);
        (0..frequencies).map(move |bin| {
            let hertz = 8000.0 * bin as f64 / (frequencies - 1) as f64;
            let height = ((hertz - low) / (middle - low)).min((high - hertz) / (high - middle));
            (height.max(0.0) * 2.0 / (high - low)) as f32
        })
    })
}
