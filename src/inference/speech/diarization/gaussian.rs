//! Sufficient statistics of cepstral frames, and the Gaussian that they estimate.

/// Cepstral coefficients per frame.
pub(super) const COEFFICIENTS: usize = 19;

/// A frame's coefficients, after a constant 1. Its outer product then has all of the statistics.
const SIZE: usize = COEFFICIENTS + 1;

/// Every speaker also gets this many frames of the whole recording, which keeps the covariance of
/// a speaker with little speech from collapsing.
const PRIOR_FRAMES: f64 = 100.0;

/// Added to each variance, so that the matrix can be inverted even for digital silence.
const VARIANCE_MIN: f64 = 1e-4;

type Matrix = [[f64; SIZE]; SIZE];

/// The count, sums and sums of products of some frames. The audio cannot be recovered from them.
#[derive(Clone, Debug, Default)]
pub struct VoiceStatistics(Matrix);

/// A normal distribution over frames.
pub(super) struct Gaussian {
    /// The inverse of the second moments of a frame with its constant.
    inverse: Matrix,
    log_determinant: f64,
}

impl VoiceStatistics {
    pub(super) fn add(&mut self, frame: &[f64; COEFFICIENTS]) {
        let frame = || std::iter::once(&1.0).chain(frame);
        for (row, a) in self.0.iter_mut().zip(frame()) {
            row.iter_mut().zip(frame()).for_each(|(sum, b)| *sum += a * b);
        }
    }

    pub(super) fn frames(&self) -> f64 {
        self.0[0][0]
    }

    pub(super) fn sum<'a>(parts: impl Iterator<Item = &'a VoiceStatistics>) -> VoiceStatistics {
        let mut all = VoiceStatistics::default();
        for part in parts {
            let cells = all.0.as_flattened_mut().iter_mut().zip(part.0.as_flattened());
            cells.for_each(|(sum, more)| *sum += more);
        }
        all
    }
}

impl Gaussian {
    /// Estimates one speaker of a recording with the statistics `all`.
    pub(super) fn of(own: &VoiceStatistics, all: &VoiceStatistics) -> Gaussian {
        let prior = PRIOR_FRAMES / all.frames().max(1.0);
        let moment = |row: usize, column: usize| {
            let mean =
                (own.0[row][column] + prior * all.0[row][column]) / (own.frames() + PRIOR_FRAMES);
            mean + if row == column { VARIANCE_MIN } else { 0.0 }
        };
        let mut inverse: Matrix =
            std::array::from_fn(|row| std::array::from_fn(|column| moment(row, column)));
        // Gauss-Jordan elimination in place. A positive definite matrix needs no pivoting.
        let mut log_determinant = 0.0;
        for n in 0..SIZE {
            let pivot = std::mem::replace(&mut inverse[n][n], 1.0);
            log_determinant += pivot.ln();
            let scaled = inverse[n].map(|cell| cell / pivot);
            for row in &mut inverse {
                let factor = std::mem::take(&mut row[n]);
                row.iter_mut().zip(scaled).for_each(|(cell, step)| *cell -= factor * step);
            }
            inverse[n] = scaled;
        }
        Gaussian { inverse, log_determinant }
    }

    /// The log likelihood of some frames, up to a constant per frame.
    pub(super) fn log_likelihood(&self, frames: &VoiceStatistics) -> f64 {
        let cells = self.inverse.as_flattened().iter().zip(frames.0.as_flattened());
        -0.5 * (frames.frames() * self.log_determinant + cells.map(|(a, b)| a * b).sum::<f64>())
    }
}
