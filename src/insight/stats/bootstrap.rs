//! Confidence intervals by a cluster bootstrap over whole interviews.
//!
//! Ratings in one interview are correlated: same candidate, same occasion, same panel. Resampling
//! single ratings would treat them as independent and give far too narrow intervals.

use std::ops::RangeInclusive;

use super::Estimate;

/// More resamples would not visibly move the ends of an interval.
const DRAWS_MAX: usize = 1_000;

/// Leaves five resamples below the lower end. With fewer, one outlier would set it.
const DRAWS_MIN: usize = 200;

/// Work budget for all resamples, a fraction of a second. Large tables get fewer resamples, which
/// is acceptable because their intervals are narrow.
const STEPS_MAX: usize = 20_000_000;

/// Each resample has this many fewer interviews than the data, which corrects the bootstrap's
/// underestimate of variance in small samples. In simulated panels of 10 to 30 interviews, coverage
/// was 94%, against 92% when leaving out only one.
const LEFT_OUT: usize = 3;

/// With fewer interviews the bootstrap is unreliable, and the interval is the whole scale.
const INTERVIEWS_MIN: usize = 5;

/// Arbitrary, but fixed so that results are reproducible.
const SEED: u64 = 2_026;

/// The number of resamples, given the cost of each.
pub(super) fn draws(steps: usize) -> usize {
    (STEPS_MAX / steps.max(1)).clamp(DRAWS_MIN, DRAWS_MAX)
}

/// Resamples interviews with replacement and collects the statistics of each resample. `figures`
/// receives how often each interview was drawn.
pub(super) fn collect<const N: usize>(
    interviews: usize,
    draws: usize,
    mut figures: impl FnMut(&[u32]) -> [Option<f64>; N],
) -> [Vec<f64>; N] {
    let mut collected = [const { Vec::new() }; N];
    if interviews < INTERVIEWS_MIN {
        return collected;
    }
    let mut numbers = SplitMix64(SEED);
    let mut times = vec![0; interviews];
    for _ in 0..draws {
        times.fill(0);
        for _ in LEFT_OUT..interviews {
            if let Some(times) = times.get_mut(numbers.below(interviews)) {
                *times += 1;
            }
        }
        for (all, figure) in collected.iter_mut().zip(figures(&times)) {
            all.extend(figure);
        }
    }
    collected
}

/// The value with its 95% percentile interval, or with the whole scale if the statistic was
/// undefined in more than half of the resamples.
pub(super) fn estimate(
    value: f64,
    mut drawn: Vec<f64>,
    draws: usize,
    scale: RangeInclusive<f64>,
) -> Estimate {
    drawn.sort_unstable_by(f64::total_cmp);
    let tail = ((drawn.len() + 1) / 40).saturating_sub(1);
    let ends = drawn.get(tail).zip(drawn.iter().rev().nth(tail));
    let ends = ends.filter(|_| drawn.len() * 2 >= draws);
    let (low, high) = ends.unwrap_or((scale.start(), scale.end()));
    // With few interviews the estimate itself can fall outside the percentile interval.
    Estimate { value: Some(value), low: Some(low.min(value)), high: Some(high.max(value)) }
}

/// The SplitMix64 pseudo-random number generator.
struct SplitMix64(u64);

impl SplitMix64 {
    /// A number in `0..end`.
    fn below(&mut self, end: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^= mixed >> 31;
        ((u128::from(mixed) * end as u128) >> 64) as usize
    }
}
