//! Vectorised kernels, compiled for several instruction sets and selected at run time.
//!
//! Sums use explicit lanes, because the compiler may not reorder float additions and would add
//! serially.

use pulp::Arch;

/// Parallel accumulators: four AVX2 registers, or eight with NEON.
pub(crate) const LANES: usize = 32;

/// The layer norm epsilon that Whisper was trained with. It keeps a constant row finite.
const NORM_MIN: f32 = 1e-5;

/// 1.5 · 2²³. Adding it rounds a float to the nearest integer, which is then in the low bits.
pub(crate) const ROUNDING_BIAS: f32 = 12_582_912.0;

/// Runs an `#[inline(always)]` closure with the best instruction set. Without the `FnOnce` bound
/// here, it is called through a shim that may not be inlined, and then has no SIMD.
#[inline(always)]
pub(crate) fn vectorised<T>(work: impl FnOnce() -> T) -> T {
    Arch::new().dispatch(work)
}

/// Adds `more` to `to`, element by element.
pub(crate) fn add(to: &mut [f32], more: &[f32]) {
    vectorised(
        #[inline(always)]
        || to.iter_mut().zip(more).for_each(|(to, more)| *to += more),
    );
}

/// Softmax, in place.
pub(crate) fn softmax(numbers: &mut [f32]) {
    vectorised(
        #[inline(always)]
        || {
            let most = maximum(numbers);
            numbers.iter_mut().for_each(|number| *number = exp(*number - most));
            let share = 1.0 / sum(numbers, |number| number);
            numbers.iter_mut().for_each(|number| *number *= share);
        },
    );
}

/// Scaled dot-product attention for one query. Keys and values start at column `part.0` of rows
/// with `part.1` columns.
pub(crate) fn attend(
    query: &[f32],
    keys: &[f32],
    values: &[f32],
    part: (usize, usize),
    out: &mut [f32],
) {
    let (at, width) = part;
    let scale = 1.0 / (query.len() as f32).sqrt();
    vectorised(
        #[inline(always)]
        || {
            let part = at..at + query.len();
            let mut weights: Vec<f32> = Vec::with_capacity(keys.len() / width);
            for key in keys.chunks_exact(width) {
                weights.push(product(&key[part.clone()], query) * scale);
            }
            softmax(&mut weights);
            for (value, weight) in values.chunks_exact(width).zip(&weights) {
                for (out, value) in out.iter_mut().zip(&value[part.clone()]) {
                    *out += value * weight;
                }
            }
        },
    );
}

/// Log-sum-exp. Subtracting it from a logit gives the log probability.
pub(crate) fn log_sum(numbers: &[f32]) -> f32 {
    vectorised(
        #[inline(always)]
        || {
            let most = maximum(numbers);
            most + sum(numbers, |number| exp(number - most)).ln()
        },
    )
}

/// GELU in place: x · Φ(x) (Hendrycks and Gimpel 2016).
pub(crate) fn gelu(numbers: &mut [f32]) {
    vectorised(
        #[inline(always)]
        || numbers.iter_mut().for_each(|number| *number *= normal_cdf(*number)),
    );
}

/// SiLU in place: x times its sigmoid.
pub(crate) fn silu(numbers: &mut [f32]) {
    vectorised(
        #[inline(always)]
        || numbers.iter_mut().for_each(|number| *number *= sigmoid(*number)),
    );
}

/// ReLU in place.
#[inline(always)]
pub(crate) fn relu(numbers: &mut [f32]) {
    for number in numbers {
        *number = if *number > 0.0 { *number } else { 0.0 };
    }
}

/// The logistic function. Its lower limit keeps results out of the slow subnormal range.
#[inline(always)]
pub(crate) fn sigmoid(x: f32) -> f32 {
    1.0 / (1.0 + exp((-x).min(30.0)))
}

/// Adds the products of `a` and `b` to `to`, element by element.
#[inline(always)]
pub(crate) fn add_products(to: &mut [f32], a: &[f32], b: &[f32]) {
    let (a, b) = (&a[..to.len()], &b[..to.len()]);
    for n in 0..to.len() {
        to[n] += a[n] * b[n];
    }
}

/// Quantises a row to 8 bits and returns its scale, which is not finite if a value is not.
pub(crate) fn quantise_int8(row: &[f32], out: &mut [i8]) -> f32 {
    vectorised(
        #[inline(always)]
        || {
            let scale = largest_magnitude(row) / f32::from(i8::MAX);
            let steps = if scale.is_normal() { 1.0 / scale } else { 0.0 };
            for (out, number) in out.iter_mut().zip(row) {
                *out = (number * steps + ROUNDING_BIAS).to_bits() as i8;
            }
            scale
        },
    )
}

/// Layer normalisation: scales each row to mean 0 and variance 1, then applies `gain` and `offset`.
pub(crate) fn norm(rows: &[f32], gain: &[f32], offset: &[f32]) -> Vec<f32> {
    layer_norm(rows, gain, offset, NORM_MIN)
}

/// [`norm`] with the epsilon that a model was trained with.
pub(crate) fn layer_norm(rows: &[f32], gain: &[f32], offset: &[f32], epsilon: f32) -> Vec<f32> {
    let mut out = vec![0.0; rows.len()];
    let columns = gain.len();
    vectorised(
        #[inline(always)]
        || {
            for (row, out) in rows.chunks_exact(columns).zip(out.chunks_exact_mut(columns)) {
                let mean = sum(row, |number| number) / columns as f32;
                let variance = sum(row, |number| (number - mean) * (number - mean));
                let scale = 1.0 / (variance / columns as f32 + epsilon).sqrt();
                for (((out, number), gain), offset) in out.iter_mut().zip(row).zip(gain).zip(offset)
                {
                    *out = (number - mean) * scale * gain + offset;
                }
            }
        },
    );
    out
}

/// Decodes a half-precision float. Its bits in an `f32` layout are too small by a factor of 2¹¹²,
/// even for subnormals. Infinity becomes 65536, but no weight is infinite.
#[inline(always)]
pub(crate) fn half(bytes: [u8; 2]) -> f32 {
    const WIDER: f32 = f32::from_bits((127 + 112) << 23);
    let bits = u32::from(u16::from_le_bytes(bytes));
    let size = f32::from_bits((bits & 0x7fff) << 13) * WIDER;
    f32::from_bits(size.to_bits() | (bits & 0x8000) << 16)
}

/// The sum of `of` over all values.
#[inline(always)]
pub(super) fn sum(numbers: &[f32], of: impl Fn(f32) -> f32) -> f32 {
    let mut lanes = [0.0; LANES];
    let (whole, rest) = numbers.as_chunks::<LANES>();
    for numbers in whole {
        for lane in 0..LANES {
            lanes[lane] += of(numbers[lane]);
        }
    }
    // Without `black_box`, the compiler fits the loop to the end of `total`, and uses two lanes.
    total(std::hint::black_box(lanes)) + rest.iter().map(|number| of(*number)).sum::<f32>()
}

/// The largest absolute value, or NaN if there is one.
#[inline(always)]
pub(super) fn largest_magnitude(numbers: &[f32]) -> f32 {
    // Without the sign, the bit patterns are ordered by magnitude.
    let mut largest = 0;
    for number in numbers {
        largest = number.abs().to_bits().max(largest);
    }
    f32::from_bits(largest)
}

/// The dot product.
#[inline(always)]
fn product(a: &[f32], b: &[f32]) -> f32 {
    let mut lanes = [0.0; LANES];
    let ((a, a_rest), (b, b_rest)) = (a.as_chunks::<LANES>(), b.as_chunks::<LANES>());
    for (a, b) in a.iter().zip(b) {
        for lane in 0..LANES {
            lanes[lane] += a[lane] * b[lane];
        }
    }
    total(lanes) + a_rest.iter().zip(b_rest).map(|(a, b)| a * b).sum::<f32>()
}

/// The maximum.
#[inline(always)]
fn maximum(numbers: &[f32]) -> f32 {
    let mut lanes = [f32::NEG_INFINITY; LANES];
    let (whole, rest) = numbers.as_chunks::<LANES>();
    for numbers in whole {
        for lane in 0..LANES {
            // Not `f32::max`, which would check for NaN.
            lanes[lane] = if numbers[lane] > lanes[lane] { numbers[lane] } else { lanes[lane] };
        }
    }
    lanes.iter().chain(rest).copied().fold(f32::NEG_INFINITY, f32::max)
}

/// Sums the lanes pairwise, which keeps dependency chains short.
#[inline(always)]
pub(crate) fn total(mut lanes: [f32; LANES]) -> f32 {
    let mut half = LANES / 2;
    while half > 0 {
        for lane in 0..half {
            lanes[lane] += lanes[lane + half];
        }
        half /= 2;
    }
    lanes[0]
}

/// eˣ for x up to 80, computed as a power of 2 split at the nearest integer. The remainder, from -½
/// to ½, uses the fifth-degree minimax polynomial with exact value and slope at 0 (relative error
/// 1e-7).
#[inline(always)]
fn exp(x: f32) -> f32 {
    let power = x.max(-87.0) * std::f32::consts::LOG2_E;
    let whole = power + ROUNDING_BIAS;
    let rest = power - (whole - ROUNDING_BIAS);
    let near_one = 1.330_026_4e-3_f32;
    let near_one = near_one * rest + 9.669_708e-3;
    let near_one = near_one * rest + 5.550_56e-2;
    let near_one = near_one * rest + 2.402_228e-1;
    let near_one = near_one * rest + std::f32::consts::LN_2;
    let near_one = near_one * rest + 1.0;
    // Add the integer part to the exponent, which starts at bit 23.
    f32::from_bits(near_one.to_bits().wrapping_add(whole.to_bits() << 23))
}

/// The standard normal CDF: Abramowitz and Stegun, Handbook of Mathematical Functions, 26.2.17,
/// with an error below 7.5e-8.
#[inline(always)]
fn normal_cdf(x: f32) -> f32 {
    let t = 1.0 / (1.0 + 0.231_641_9 * x.abs());
    let tail = 1.330_274_4_f32;
    let tail = tail * t - 1.821_255_9;
    let tail = tail * t + 1.781_477_9;
    let tail = tail * t - 0.356_563_78;
    let tail = tail * t + 0.319_381_54;
    // One over the square root of 2π.
    let above = 0.398_942_3 * exp(-0.5 * x * x) * tail * t;
    if x < 0.0 { above } else { 1.0 - above }
}
