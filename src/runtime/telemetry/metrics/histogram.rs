//! A latency histogram with fine buckets, for percentiles that can be merged.
//!
//! **Invariant:** observing takes no lock, because it is on the path of every request and write.

use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use prometheus_client::encoding::{EncodeMetric, MetricEncoder, NoLabelSet};
use prometheus_client::metrics::MetricType;

/// A histogram of durations. Clones share it.
#[derive(Clone, Debug, Default)]
pub struct LatencyHistogram(Arc<HistogramCells>);

#[derive(Debug)]
struct HistogramCells {
    /// One for each of [`BOUNDS`], and one for overflow.
    buckets: [AtomicU64; COUNT + 1],
    nanoseconds: AtomicU64,
}

/// A snapshot of the bucket counts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BucketCounts(Vec<u64>);

/// The exported bucket bounds: from an append to a warm file up to the longest request.
const EXPORTED_BOUNDS: [f64; 15] =
    [0.0001, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0];

/// The bounds of one decade, in hundredths. Neighbours differ by at most a seventh, which bounds a
/// percentile's error. They include the exported bounds.
const STEPS: [u64; STEPS_PER_DECADE] = [
    100, 112, 125, 140, 160, 180, 200, 225, 250, 280, 320, 360, 400, 450, 500, 560, 630, 710, 800,
    900,
];

const STEPS_PER_DECADE: usize = 20;

/// From 10 µs to 100 s.
const DECADES: usize = 7;

/// The number of bounds. An array length must not call one of our functions, or optimised builds
/// fail with a query cycle.
const COUNT: usize = DECADES * STEPS_PER_DECADE + 1;

/// Upper bounds in nanoseconds.
const BOUNDS: [u64; COUNT] = bounds();

const fn bounds() -> [u64; COUNT] {
    let mut all = [0; COUNT];
    let mut n = 0;
    while n < all.len() {
        all[n] = STEPS[n % STEPS_PER_DECADE] * 100 * 10_u64.pow((n / STEPS_PER_DECADE) as u32);
        n += 1;
    }
    all
}

fn nanoseconds(seconds: f64) -> u64 {
    (seconds * 1e9).round() as u64
}

impl Default for HistogramCells {
    fn default() -> HistogramCells {
        let buckets = std::array::from_fn(|_| AtomicU64::new(0));
        HistogramCells { buckets, nanoseconds: AtomicU64::new(0) }
    }
}

impl LatencyHistogram {
    /// Records a duration.
    pub fn observe(&self, seconds: f64) {
        let length = nanoseconds(seconds);
        let bucket = BOUNDS.partition_point(|bound| *bound < length);
        self.0.buckets[bucket].fetch_add(1, Ordering::Relaxed);
        self.0.nanoseconds.fetch_add(length, Ordering::Relaxed);
    }

    /// The current bucket counts.
    pub fn counts(&self) -> BucketCounts {
        BucketCounts(self.0.buckets.iter().map(|count| count.load(Ordering::Relaxed)).collect())
    }

    /// The sum of all durations, in seconds.
    pub fn sum(&self) -> f64 {
        self.0.nanoseconds.load(Ordering::Relaxed) as f64 / 1e9
    }
}

impl BucketCounts {
    /// The number of observations.
    pub fn total(&self) -> u64 {
        self.0.iter().sum()
    }

    /// The observations since an earlier snapshot.
    pub fn since(&self, before: &BucketCounts) -> BucketCounts {
        let before = before.0.iter().copied().chain(std::iter::repeat(0));
        BucketCounts(
            self.0.iter().zip(before).map(|(now, then)| now.saturating_sub(then)).collect(),
        )
    }

    /// Merges other counts into these.
    pub fn add(&mut self, others: &BucketCounts) {
        self.0.resize(self.0.len().max(others.0.len()), 0);
        for (own, other) in self.0.iter_mut().zip(&others.0) {
            *own += other;
        }
    }

    /// A percentile in seconds, interpolated within its bucket; `None` without observations.
    pub fn percentile(&self, percent: u32) -> Option<f64> {
        let total = self.total();
        if total == 0 {
            return None;
        }
        let rank = total as f64 * f64::from(percent) / 100.0;
        let (mut below, mut lower) = (0, 0);
        for (count, upper) in self.0.iter().zip(BOUNDS) {
            if (below + count) as f64 >= rank && *count > 0 {
                let part = (rank - below as f64) / *count as f64;
                return Some((lower as f64 + (upper - lower) as f64 * part) / 1e9);
            }
            (below, lower) = (below + count, upper);
        }
        // It is in the overflow bucket, so return the highest bound.
        Some(lower as f64 / 1e9)
    }
}

impl EncodeMetric for LatencyHistogram {
    fn encode(&self, mut encoder: MetricEncoder<'_>) -> Result<(), fmt::Error> {
        let counts = self.counts();
        let mut fine = BOUNDS.iter().zip(&counts.0).peekable();
        let mut buckets = Vec::with_capacity(EXPORTED_BOUNDS.len() + 1);
        let mut counted = 0;
        for bound in EXPORTED_BOUNDS {
            let max_nanos = nanoseconds(bound);
            let mut count = 0;
            while let Some((_, more)) = fine.next_if(|(upper, _)| **upper <= max_nanos) {
                count += more;
            }
            buckets.push((bound, count));
            counted += count;
        }
        let total = counts.total();
        buckets.push((f64::INFINITY, total - counted));
        encoder.encode_histogram::<NoLabelSet>(self.sum(), total, &buckets, None)
    }

    fn metric_type(&self) -> MetricType {
        MetricType::Histogram
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn percentile_error_is_below_one_seventh() {
        for (shortest, longest) in [(0.000_02, 0.000_09), (0.001, 0.02), (0.3, 9.0), (20.0, 90.0)] {
            let histogram = LatencyHistogram::default();
            let all: Vec<f64> = (0..1_000)
                .map(|n| shortest + (longest - shortest) * f64::from(n) / 999.0)
                .collect();
            all.iter().for_each(|seconds| histogram.observe(*seconds));
            for percent in [50, 95, 99] {
                let truth = all[percent * 10 - 1];
                let counted = histogram.counts().percentile(percent as u32).unwrap();
                assert!(
                    (counted / truth - 1.0).abs() < 1.0 / 7.0,
                    "p{percent}: {counted} for {truth}"
                );
            }
        }
    }

    #[test]
    fn out_of_range_values_are_counted_in_the_edge_buckets() {
        let histogram = LatencyHistogram::default();
        assert_eq!(histogram.counts().percentile(50), None);
        for odd in [0.0, -1.0, f64::NAN] {
            histogram.observe(odd);
        }
        assert!(histogram.counts().percentile(99).unwrap() <= 0.000_01);
        let before = histogram.counts();
        histogram.observe(3_600.0);
        let since = histogram.counts().since(&before);
        assert_eq!((since.total(), since.percentile(50)), (1, Some(100.0)));
        let mut all = BucketCounts::default();
        all.add(&before);
        all.add(&since);
        assert_eq!(all, histogram.counts());
    }
}
