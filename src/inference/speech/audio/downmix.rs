//! Mixes channels to mono without cancelling those that have opposite phase, as a balanced
//! microphone on a stereo input has.

/// A channel's polarity changes only at this correlation. Two voices stay far below it.
const CORRELATION_MIN: f32 = 0.7;

/// The time constant of the correlation, in samples: one to three seconds.
const MEMORY_SAMPLES: f32 = 48_000.0;

/// Mixes one stream.
#[derive(Default)]
pub(super) struct Downmix {
    channels: Vec<ChannelPolarity>,
}

/// How a channel relates to the sum of the channels before it.
#[derive(Clone, Default)]
struct ChannelPolarity {
    product: f32,
    energy: f32,
    others_energy: f32,
    is_inverted: bool,
}

impl Downmix {
    /// The mean of interleaved channels.
    pub(super) fn mean(&mut self, interleaved: &[f32], channels: usize) -> Vec<f32> {
        let mut mono = vec![0.0; interleaved.len().div_ceil(channels)];
        for channel in 0..channels {
            let samples = interleaved.iter().skip(channel).step_by(channels);
            self.add(channel, samples.map(|sample| sanitize(*sample) / channels as f32), &mut mono);
        }
        mono
    }

    /// Adds a channel's next block to `sum`.
    pub(super) fn add(
        &mut self,
        channel: usize,
        samples: impl Iterator<Item = f32> + Clone,
        sum: &mut [f32],
    ) {
        self.channels.resize(self.channels.len().max(channel + 1), ChannelPolarity::default());
        let state = &mut self.channels[channel];
        let decay = (-(sum.len() as f32) / MEMORY_SAMPLES).exp();
        state.product *= decay;
        state.energy *= decay;
        state.others_energy *= decay;
        for (others, sample) in sum.iter().zip(samples.clone()) {
            state.product += others * sample;
            state.energy += sample * sample;
            state.others_energy += others * others;
        }
        if state.product.abs() > CORRELATION_MIN * (state.energy * state.others_energy).sqrt() {
            state.is_inverted = state.product < 0.0;
        }
        for (sum, sample) in sum.iter_mut().zip(samples) {
            *sum += if state.is_inverted { -sample } else { sample };
        }
    }
}

/// Float samples may be out of range or not finite.
pub(super) fn sanitize(sample: f32) -> f32 {
    if sample.is_finite() { sample.clamp(-1.0, 1.0) } else { 0.0 }
}
