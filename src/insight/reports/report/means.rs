//! Means over the answers of a report, in whole thousandths.

use std::collections::BTreeMap;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{Analysis, Driver};

pub(super) fn mean(values: impl Iterator<Item = Milli>) -> Option<Milli> {
    let (sum, count) = values.fold((0, 0), |(sum, count), value| (sum + value.0, count + 1));
    (count > 0).then(|| Milli(i64::div_euclid(sum, count)))
}

/// Mean points per signal. With the baseline they add up to the mean score exactly.
pub(super) fn mean_drivers(
    scored: &[&Analysis],
    score: Option<Milli>,
    baseline: Option<Milli>,
) -> Vec<Driver> {
    let (Some(score), Some(baseline)) = (score, baseline) else {
        return Vec::new();
    };
    let mut sums: BTreeMap<&str, i64> = BTreeMap::new();
    for driver in scored.iter().flat_map(|analysis| &analysis.drivers) {
        *sums.entry(driver.signal.as_str()).or_default() += driver.points.0;
    }
    let count = scored.len() as i64;
    let mut drivers: Vec<Driver> = sums
        .into_iter()
        .map(|(signal, sum)| Driver {
            signal: signal.to_owned(),
            points: Milli(sum.div_euclid(count)),
        })
        .collect();
    let explained: Milli = drivers.iter().map(|driver| driver.points).sum();
    let remainder = score - baseline - explained;
    if let Some(largest) = drivers.iter_mut().max_by_key(|driver| driver.points.0.abs()) {
        largest.points += remainder;
    }
    drivers.sort_by(|a, b| {
        b.points.0.abs().cmp(&a.points.0.abs()).then_with(|| a.signal.cmp(&b.signal))
    });
    drivers
}
