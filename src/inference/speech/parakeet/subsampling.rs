//! Three strided 3 × 3 convolutions that shorten a spectrogram to one frame per 80 ms.
//!
//! They pass frames on one by one, because the first one's whole output would take 100 MB.

use super::config::{ConformerConfig, SUBSAMPLING};
use crate::tensor::linear::Linear;
use crate::tensor::matrix::transposed;
use crate::tensor::vector;
use crate::tensor::weight_loader::WeightLoader;

pub(super) struct Subsampling {
    bands: usize,
    convolutions: [StridedConvolution; 3],
    output: Linear,
}

/// A depthwise convolution with stride 2, an optional pointwise one, and a ReLU. A frame has a
/// row of channels per band.
struct StridedConvolution {
    /// A row of channels for each of the nine positions.
    kernel: Vec<f32>,
    bias: Vec<f32>,
    /// The first convolution has none, and only one input channel.
    pointwise: Option<Linear>,
}

impl Subsampling {
    pub(super) fn load(file: &WeightLoader<'_>, config: &ConformerConfig) -> Result<Self, String> {
        let (channels, bands) = (config.subsampling_conv_channels, config.num_mel_bins);
        let name = |n: usize| format!("encoder.subsampling.layers.{n}");
        let convolution = |n: usize| -> Result<_, String> {
            let pointwise = (n > 0).then(|| file.linear(&name(n + 1), channels, channels));
            Ok(StridedConvolution {
                kernel: transposed(&file.tensor(&(name(n) + ".weight"), &[channels, 9])?, 9),
                bias: file.tensor(&(name(n) + ".bias"), &[channels])?,
                pointwise: pointwise.transpose()?,
            })
        };
        let inputs = channels * bands / SUBSAMPLING;
        Ok(Subsampling {
            bands,
            convolutions: [convolution(0)?, convolution(2)?, convolution(5)?],
            output: file.linear("encoder.subsampling.linear", inputs, file.width)?,
        })
    }

    pub(super) fn apply(&self, features: &[f32]) -> Vec<f32> {
        let [first, second, third] = &self.convolutions;
        let frames = features.chunks_exact(self.bands).map(<[f32]>::to_vec);
        let frames = third.apply(second.apply(first.apply(frames)));
        let frames = Vec::from_iter(frames.map(|frame| transposed(&frame, third.bias.len())));
        self.output.apply(&frames.concat())
    }
}

impl StridedConvolution {
    fn apply(&self, mut frames: impl Iterator<Item = Vec<f32>>) -> impl Iterator<Item = Vec<f32>> {
        let mut before = Vec::new();
        std::iter::from_fn(move || {
            let (middle, after) = (frames.next()?, frames.next().unwrap_or_default());
            let out = vector::vectorised(
                #[inline(always)]
                || self.frame([&before, &middle, &after]),
            );
            before = after;
            Some(out)
        })
    }

    /// One frame from three. A frame beyond either end is empty.
    #[inline(always)]
    fn frame(&self, frames: [&[f32]; 3]) -> Vec<f32> {
        let channels = self.bias.len();
        let inputs = if self.pointwise.is_some() { channels } else { 1 };
        let mut out = self.bias.repeat(frames[1].len() / inputs / 2);
        for (band, out) in out.chunks_exact_mut(channels).enumerate() {
            for (n, weights) in self.kernel.chunks_exact(channels).enumerate() {
                let Some(at) = (2 * band + n % 3).checked_sub(1) else { continue };
                match frames[n / 3].get(at * inputs..(at + 1) * inputs) {
                    Some(&[input]) => {
                        for (out, weight) in out.iter_mut().zip(weights) {
                            *out += weight * input;
                        }
                    }
                    Some(input) => vector::add_products(out, weights, input),
                    None => {}
                }
            }
        }
        if let Some(pointwise) = &self.pointwise {
            out = pointwise.apply(&out);
        }
        vector::relu(&mut out);
        out
    }
}
