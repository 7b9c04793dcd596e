//! Selection rates and their ratio. The intervals are exact, because the usual approximations are
//! too narrow for the small groups found here.

use super::Estimate;

/// The number of people selected from a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SelectionCount {
    /// People selected.
    pub selected: u32,
    /// The size of the group.
    pub people: u32,
}

/// The probability in each tail of a 95% interval.
const TAIL: f64 = 0.025;

/// The tail of a 97.5% interval. Two such intervals both hold at least 95% of the time.
const TAIL_OF_TWO: f64 = 0.0125;

/// Terms this small relative to the largest are negligible.
const NEGLIGIBLE: f64 = 1e-20;

impl SelectionCount {
    /// The rate with its Clopper-Pearson interval; `None` for an empty group.
    pub fn rate(self) -> Option<Estimate> {
        let (low, high) = self.interval(TAIL)?;
        Some(Estimate { value: Some(self.share()), low: Some(low), high: Some(high) })
    }

    /// The ratio of this rate to another group's. The interval combines opposite ends of both
    /// rates' intervals, so it is conservative. `None` if a group is empty or the other rate is
    /// zero.
    pub fn ratio_to(self, other: SelectionCount) -> Option<Estimate> {
        let (low, high) = self.interval(TAIL_OF_TWO)?;
        let (other_low, other_high) = other.interval(TAIL_OF_TWO)?;
        (other.selected > 0).then(|| Estimate {
            value: Some(self.share() / other.share()),
            low: Some(low / other_high),
            high: Some(high / other_low),
        })
    }

    fn share(self) -> f64 {
        f64::from(self.selected) / f64::from(self.people)
    }

    fn interval(self, tail: f64) -> Option<(f64, f64)> {
        let rest = self.people.checked_sub(self.selected).filter(|_| self.people > 0)?;
        // The upper bound is one minus the lower bound of the complement.
        Some((lowest(self.selected, self.people, tail), 1.0 - lowest(rest, self.people, tail)))
    }
}

/// The lowest rate at which `hits` or more has a probability of at least `tail`.
fn lowest(hits: u32, people: u32, tail: f64) -> f64 {
    if hits == 0 {
        return 0.0;
    }
    let (mut low, mut high) = (0.0, f64::from(hits) / f64::from(people));
    loop {
        let middle = (low + high) / 2.0;
        if middle <= low || middle >= high {
            return low;
        }
        if at_least(hits, people, middle) < tail {
            low = middle;
        } else {
            high = middle;
        }
    }
}

/// The binomial probability of `hits` or more. Terms are computed by recurrence from the mode,
/// scaled to 1, so nothing overflows and negligible terms are skipped.
fn at_least(hits: u32, people: u32, rate: f64) -> f64 {
    let odds = rate / (1.0 - rate);
    let likeliest = ((f64::from(people) + 1.0) * rate) as u32;
    let likeliest = likeliest.min(people);
    let (mut all, mut reached) = (0.0, 0.0);
    let mut count = |at: u32, term: f64| {
        all += term;
        if at >= hits {
            reached += term;
        }
    };
    let mut term = 1.0;
    for at in likeliest..=people {
        count(at, term);
        term *= f64::from(people - at) / (f64::from(at) + 1.0) * odds;
        if term < NEGLIGIBLE {
            break;
        }
    }
    term = 1.0;
    for at in (0..likeliest).rev() {
        term *= (f64::from(at) + 1.0) / f64::from(people - at) / odds;
        if term < NEGLIGIBLE {
            break;
        }
        count(at, term);
    }
    reached / all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rate(selected: u32, people: u32) -> [f64; 3] {
        let found = SelectionCount { selected, people }.rate().unwrap();
        [found.value, found.low, found.high].map(Option::unwrap)
    }

    /// The binomial tail, summed term by term.
    fn by_definition(hits: u32, people: u32, rate: f64) -> f64 {
        let term = |at: u32| {
            let ways: f64 = (0..at).map(|n| f64::from(people - n) / f64::from(at - n)).product();
            ways * rate.powi(at as i32) * (1.0 - rate).powi((people - at) as i32)
        };
        (hits..=people).map(term).sum()
    }

    #[test]
    fn intervals_are_exact() {
        for people in [1, 2, 7, 20, 45] {
            for selected in 0..=people {
                let [value, low, high] = rate(selected, people);
                assert!(low <= value && value <= high);
                if selected > 0 {
                    let beyond = by_definition(selected, people, low);
                    assert!((beyond - 0.025).abs() < 1e-9, "{selected} of {people}: {beyond}");
                }
                // The mirrored group swaps selected and not selected.
                let [_, mirrored, _] = rate(people - selected, people);
                assert_eq!(high, 1.0 - mirrored);
            }
        }
        // For 0 of 10, the upper bound is one minus the tenth root of 0.025.
        assert!((rate(0, 10)[2] - 0.308_497).abs() < 1e-6);
    }

    #[test]
    fn intervals_are_accurate_for_large_groups() {
        let [_, low, high] = rate(50_000, 100_000);
        // The normal approximation holds at this size: 1.96 standard errors of 0.00158.
        assert!((high - low - 2.0 * 1.96 * 0.001_581).abs() < 2e-5, "{low} to {high}");
        assert!((low + high - 1.0).abs() < 1e-12);
        let [_, low, high] = rate(1, 100_000);
        assert!(low > 2.5e-7 && low < 2.6e-7 && high > 5.5e-5 && high < 5.6e-5, "{low} to {high}");
        assert_eq!(rate(100_000, 100_000)[2], 1.0);
    }

    #[test]
    fn ratio_is_defined_only_for_a_nonzero_reference_rate() {
        let of = |selected, people| SelectionCount { selected, people };
        let found = of(12, 40).ratio_to(of(30, 50)).unwrap();
        assert!((found.value.unwrap() - 0.5).abs() < 1e-12);
        // Wider than the two 95% intervals combined.
        let [[_, low, _], [_, _, highest]] = [rate(12, 40), rate(30, 50)];
        assert!(found.low.unwrap() < low / highest);
        assert!(found.high.unwrap() > 0.5);
        assert_eq!(of(0, 5).ratio_to(of(1, 5)).unwrap().low, Some(0.0));
        for (one, other) in [((1, 5), (0, 5)), ((0, 0), (1, 5)), ((1, 5), (0, 0)), ((6, 5), (1, 5))]
        {
            assert_eq!(of(one.0, one.1).ratio_to(of(other.0, other.1)), None);
        }
        assert_eq!(of(0, 0).rate(), None);
    }
}
