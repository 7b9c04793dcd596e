//! Streaming resampler to `RATE`. The output does not depend on how the input is chunked.

use rubato::audioadapter_buffers::direct::InterleavedSlice;
use rubato::{
    Async, FixedAsync, Resampler as _, SincInterpolationParameters, SincInterpolationType,
    WindowFunction,
};

use super::{AudioError, RATE, RATE_MAX, RATE_MIN};

/// Output samples per block: 10 ms.
const BLOCK_SAMPLES: usize = 160;

/// Filter length in samples at `RATE`, or at the input rate if that is lower. A shorter filter
/// would lose or alias speech near 8 kHz.
const REACH_SAMPLES: usize = 128;

/// Resamples one stream.
pub(crate) struct Resampler {
    /// `None` if the input is already at `RATE`.
    filter: Option<Async<f32>>,
    rate: u32,
    /// Input that does not yet fill a block.
    waiting: Vec<f32>,
    /// Output samples still to discard for the filter's delay.
    delay_left: usize,
    input_samples: u64,
    output_samples: u64,
}

impl Resampler {
    /// Creates a resampler for input at this sample rate.
    pub(crate) fn new(rate: u32) -> Result<Resampler, AudioError> {
        if !(RATE_MIN..=RATE_MAX).contains(&rate) {
            return Err(AudioError::Rate(rate));
        }
        let filter = (rate != RATE).then(|| filter(rate));
        // The filter's centre reaches the first sample after half its length, minus the step that
        // it takes before each sample.
        let middle = reach(rate) as f64 / 2.0 * f64::from(RATE) / f64::from(rate);
        let delay_left = filter.as_ref().map_or(0, |_| middle.round() as usize - 1);
        Ok(Resampler {
            filter,
            rate,
            waiting: Vec::new(),
            delay_left,
            input_samples: 0,
            output_samples: 0,
        })
    }

    /// Adds input and appends the available output to `out`. The filter lags by a few milliseconds.
    pub(crate) fn push(&mut self, samples: &[f32], out: &mut Vec<f32>) {
        self.input_samples += samples.len() as u64;
        let before = out.len();
        let Some(filter) = &mut self.filter else {
            out.extend_from_slice(samples);
            self.output_samples += samples.len() as u64;
            return;
        };
        self.waiting.extend_from_slice(samples);
        let mut used = 0;
        let mut block = [0.0; BLOCK_SAMPLES];
        while let Some(next) = self.waiting.get(used..used + filter.input_frames_next()) {
            used += next.len();
            process_block(filter, next, &mut block);
            let delay_left = self.delay_left.min(block.len());
            self.delay_left -= delay_left;
            // The filter overshoots after a step.
            out.extend(block[delay_left..].iter().map(|sample| sample.clamp(-1.0, 1.0)));
        }
        self.waiting.drain(..used);
        self.output_samples += (out.len() - before) as u64;
    }

    /// Seconds of input received.
    pub(crate) fn input_s(&self) -> f64 {
        self.input_samples as f64 / f64::from(self.rate)
    }

    /// Samples of output produced.
    pub(crate) fn output_samples(&self) -> u64 {
        self.output_samples
    }

    /// Flushes the filter at the end of the stream.
    pub(crate) fn end(&mut self, out: &mut Vec<f32>) {
        let expected = (self.input_samples * u64::from(RATE)).div_ceil(self.rate.into());
        let (silence, taken) = (vec![0.0; self.rate as usize / 100], self.input_samples);
        while self.output_samples < expected {
            self.push(&silence, out);
        }
        self.input_samples = taken;
        out.truncate(out.len() - (self.output_samples - expected) as usize);
        self.output_samples = expected;
    }
}

/// The filter's length in input samples.
fn reach(rate: u32) -> usize {
    REACH_SAMPLES * rate.div_ceil(RATE) as usize
}

fn filter(rate: u32) -> Async<f32> {
    let parameters = SincInterpolationParameters::new(reach(rate), WindowFunction::BlackmanHarris2)
        .interpolation(SincInterpolationType::Linear);
    let ratio = f64::from(RATE) / f64::from(rate);
    Async::new_sinc(ratio, 1.0, &parameters, BLOCK_SAMPLES, 1, FixedAsync::Output)
        .expect("invariant: the rate is bounded, and the sizes are constants")
}

fn process_block(filter: &mut Async<f32>, from: &[f32], to: &mut [f32; BLOCK_SAMPLES]) {
    let frames = from.len();
    let processed = InterleavedSlice::new(from, 1, frames).and_then(|from| {
        let mut to = InterleavedSlice::new_mut(&mut to[..], 1, BLOCK_SAMPLES)?;
        Ok(filter.process_into_buffer(&from, &mut to, None))
    });
    processed
        .expect("invariant: one channel is as long as its slice")
        .expect("invariant: the input has the length that the filter requested");
}
