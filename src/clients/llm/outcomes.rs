//! Remembers whether the latest answers were coached, so that admins see a model that never helps.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Mutex;

use super::lock;

/// Enough for one class, and few enough that a repair shows on the same day.
const ANSWERS_MAX: usize = 50;

/// For each of the latest answers, nothing or the code for why it was not coached.
#[derive(Default)]
pub struct CoachingOutcomes(Mutex<VecDeque<Result<(), &'static str>>>);

impl CoachingOutcomes {
    /// Adds an answer, and forgets the oldest beyond the limit.
    pub fn record(&self, outcome: Result<(), &'static str>) {
        let mut outcomes = lock(&self.0);
        outcomes.push_front(outcome);
        outcomes.truncate(ANSWERS_MAX);
    }

    /// The number of answers, and how many were not coached for each reason.
    pub fn counts(&self) -> (usize, BTreeMap<&'static str, usize>) {
        let outcomes = lock(&self.0);
        let mut reasons = BTreeMap::new();
        for reason in outcomes.iter().filter_map(|outcome| outcome.err()) {
            *reasons.entry(reason).or_default() += 1;
        }
        (outcomes.len(), reasons)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_latest_answers_count() {
        let outcomes = CoachingOutcomes::default();
        outcomes.record(Err("late"));
        outcomes.record(Err("filtered"));
        (1..ANSWERS_MAX).for_each(|_| outcomes.record(Ok(())));
        assert_eq!(outcomes.counts(), (ANSWERS_MAX, BTreeMap::from([("filtered", 1)])));
    }
}
