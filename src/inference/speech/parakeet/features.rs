//! The normalised log-mel spectrogram that Parakeet takes as input.

use crate::speech::mel::{MelFilterBank, STEP, WINDOW, mel_filters};

/// The frequencies of a Fourier transform of 512 samples.
const FREQUENCIES: usize = 257;

const PRE_EMPHASIS: f32 = 0.97;

/// Added to the power before its logarithm is taken: 2⁻²⁴.
const POWER_MIN: f32 = 1.0 / 16_777_216.0;

/// Keeps a constant band finite.
const DEVIATION_MIN: f32 = 1e-5;

pub(super) struct FeatureExtractor(MelFilterBank);

impl FeatureExtractor {
    pub(super) fn new(bands: usize) -> FeatureExtractor {
        let filters = mel_filters(bands, FREQUENCIES).collect();
        FeatureExtractor(MelFilterBank::new(filters, FREQUENCIES, WINDOW - 1))
    }

    /// A row of bands per 10 ms, and at least two. Each band has mean 0 and variance 1.
    pub(super) fn compute(&self, samples: &[f32]) -> Vec<f32> {
        let (bands, steps) = (self.0.bands, (samples.len() / STEP).max(2));
        let mut signal = vec![0.0; WINDOW / 2];
        signal.extend(samples.first());
        signal.extend(samples.windows(2).map(|two| two[1] - PRE_EMPHASIS * two[0]));
        signal.resize(steps * STEP + WINDOW, 0.0);
        let mut features = vec![0.0; steps * bands];
        self.0.power(&signal, &mut features);
        features.iter_mut().for_each(|power| *power = (*power + POWER_MIN).ln());
        for band in 0..bands {
            let values = || features[band..].iter().step_by(bands);
            let mean = (values().copied().map(f64::from).sum::<f64>() / steps as f64) as f32;
            let squares: f32 = values().map(|value| (value - mean) * (value - mean)).sum();
            let scale = 1.0 / ((squares / (steps - 1) as f32).sqrt() + DEVIATION_MIN);
            for value in features[band..].iter_mut().step_by(bands) {
                *value = (*value - mean) * scale;
            }
        }
        features
    }
}
