//! Removes rumble: DC offset, breath on the microphone, knocks on the table. It can be 30 dB louder
//! than the voice, and the gain control would then turn the voice down until it is not detected.

use std::f64::consts::{PI, SQRT_2};

use super::super::RATE;

/// The cutoff frequency, below the pitch of deep voices.
const CUTOFF_HERTZ: f64 = 70.0;

/// A second-order Butterworth high-pass filter.
pub(super) struct HighPass {
    gain: f64,
    feedback: [f64; 2],
    state: [f64; 2],
}

impl HighPass {
    pub(super) fn new() -> HighPass {
        let k = (PI * CUTOFF_HERTZ / f64::from(RATE)).tan();
        let gain = 1.0 / (1.0 + SQRT_2 * k + k * k);
        let feedback = [2.0 * (k * k - 1.0) * gain, (1.0 - SQRT_2 * k + k * k) * gain];
        HighPass { gain, feedback, state: [0.0; 2] }
    }

    /// Filters the next sample.
    pub(super) fn apply(&mut self, sample: f32) -> f32 {
        // The offset is inaudible. It keeps silence from decaying into slow subnormal numbers.
        let input = (f64::from(sample) + 1e-20) * self.gain;
        let output = input + self.state[0];
        self.state = [
            self.state[1] - 2.0 * input - self.feedback[0] * output,
            input - self.feedback[1] * output,
        ];
        output as f32
    }
}
