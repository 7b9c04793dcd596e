//! Ratings pre-aggregated by interview, so that each bootstrap resample only combines sums.

use std::ops::RangeInclusive;

use super::bootstrap::{collect, draws, estimate};
use super::intraclass_correlation::{Correlations, RaterTotal, UnitSums};
use super::krippendorff_alpha::{Coincidences, VALUES};
use super::sample_size;
use super::{Agreement, Estimate, Intraclass, RaterSeverity, RatingRow, UndefinedAlpha};

/// Aggregated ratings from which every statistic is computed.
#[derive(Clone, Debug)]
pub struct RatingTable<R> {
    n_interviews: usize,
    n_ratings: usize,
    /// Interviews in which two people rated the same competency.
    n_shared: usize,
    /// Sums per shared interview, merged into `GROUPS_MAX` groups if there are more.
    groups: Vec<InterviewGroup>,
    /// The raters of those interviews, sorted.
    raters: Vec<Rater<R>>,
}

#[derive(Clone, Copy, Debug, Default)]
struct InterviewGroup {
    coincidences: Coincidences,
    spread: UnitSums,
}

#[derive(Clone, Debug)]
struct Rater<R> {
    id: R,
    parts: Vec<RaterInterview>,
    /// One other rater of the same units.
    other: Option<R>,
    /// Whether there was more than one other rater.
    several: bool,
}

/// One rater's totals in one interview.
#[derive(Clone, Copy, Debug)]
struct RaterInterview {
    /// The interview's index among the shared ones.
    interview: usize,
    total: RaterTotal,
    /// Own rating minus the others' mean, summed over units.
    above: f64,
}

/// Resampling groups is as good as resampling interviews if there are many groups, and it bounds
/// the time for any number of interviews.
const GROUPS_MAX: usize = 1_000;

/// The range of a correlation.
const CORRELATIONS: RangeInclusive<f64> = -1.0..=1.0;

/// The range of a difference between ratings.
const DISTANCES: RangeInclusive<f64> = 1.0 - VALUES as f64..=VALUES as f64 - 1.0;

impl<R: Copy + Ord> RatingTable<R> {
    /// Groups the ratings into units. If a rater has several rows for one unit, the lowest rating
    /// is kept.
    pub fn new<I: Copy + Ord, C: Copy + Ord>(rows: &[RatingRow<I, C, R>]) -> RatingTable<R> {
        let on_scale = |row: &&RatingRow<I, C, R>| (1..=VALUES).contains(&usize::from(row.rating));
        let mut rows: Vec<&RatingRow<I, C, R>> = rows.iter().filter(on_scale).collect();
        rows.sort_unstable_by_key(|row| (row.interview, row.competency, row.rater, row.rating));
        rows.dedup_by_key(|row| (row.interview, row.competency, row.rater));

        let mut table = RatingTable {
            n_interviews: 0,
            n_ratings: rows.len(),
            n_shared: 0,
            groups: Vec::new(),
            raters: raters(rows.iter().map(|row| row.rater).collect()),
        };
        for interview in rows.chunk_by(|a, b| a.interview == b.interview) {
            table.n_interviews += 1;
            let units = interview.chunk_by(|a, b| a.competency == b.competency);
            let mut units = units.filter(|unit| unit.len() > 1).peekable();
            if units.peek().is_some() {
                for unit in units {
                    table.add_unit(unit.iter().map(|row| (row.rater, row.rating)));
                }
                table.n_shared += 1;
            }
        }
        table.raters.retain(|rater| !rater.parts.is_empty());
        table
    }

    /// Adds a unit of the current interview.
    fn add_unit(&mut self, unit: impl ExactSizeIterator<Item = (R, u8)> + Clone) {
        let interview = self.n_shared;
        let place = interview % GROUPS_MAX;
        if place == self.groups.len() {
            self.groups.push(InterviewGroup::default());
        }
        if let Some(group) = self.groups.get_mut(place) {
            group.coincidences.add_unit(unit.clone().map(|(_, rating)| rating));
            group.spread.add_unit(unit.clone().map(|(_, rating)| rating));
        }
        let others = unit.len() as f64 - 1.0;
        let sum: f64 = unit.clone().map(|(_, rating)| f64::from(rating)).sum();
        for (id, rating) in unit.clone() {
            let place = self.raters.binary_search_by(|rater| rater.id.cmp(&id));
            let Some(rater) = place.ok().and_then(|at| self.raters.get_mut(at)) else { continue };
            rater.record_co_raters(unit.clone().map(|(other, _)| other));
            let rating = f64::from(rating);
            rater.add(interview, rating, rating - (sum - rating) / others);
        }
    }

    /// The raters who share a unit with another rater, sorted.
    pub fn raters(&self) -> impl Iterator<Item = R> {
        self.raters.iter().map(|rater| rater.id)
    }

    /// Agreement among all raters.
    pub fn agreement(&self) -> Agreement {
        let once = vec![1; self.groups.len()];
        let (alpha, correlations) = (self.alpha(&once), self.correlations(&once));
        let draws = draws(self.groups.len() + self.parts());
        let [alphas, ones, means] = collect(self.groups.len(), draws, |times| {
            let correlations = self.correlations(times);
            let (one, mean) = correlations.map(|found| (found.one, found.mean)).unzip();
            [self.alpha(times).ok(), one, mean]
        });
        let to_estimate = |value: Option<f64>, drawn| {
            value.map(|value| estimate(value, drawn, draws, CORRELATIONS)).unwrap_or_default()
        };
        let intraclass = |found: Estimate, model| {
            let Estimate { value, low, high } = found;
            Intraclass { value, low, high, model }
        };
        let (one, mean) = correlations.map(|found| (found.one, found.mean)).unzip();
        let k = correlations.map(|found| format!(", k = {:.1}", found.raters)).unwrap_or_default();
        let missing = sample_size::agreement(self.n_shared, alpha.err());
        Agreement {
            n_interviews: self.n_interviews,
            n_ratings: self.n_ratings,
            n_shared: self.n_shared,
            alpha: to_estimate(alpha.ok(), alphas),
            icc: intraclass(to_estimate(one, ones), format!("ICC(2,1): {MODEL}")),
            icc_k: intraclass(to_estimate(mean, means), format!("ICC(2,k): {MODEL}{k}")),
            undefined: alpha.err(),
            enough: missing.is_none(),
            why: missing.unwrap_or_default(),
        }
    }

    /// One rater's severity; null if no other rater shares a unit with them.
    pub fn severity(&self, rater: R) -> RaterSeverity {
        let place = self.raters.binary_search_by(|other| other.id.cmp(&rater));
        let rater = place.ok().and_then(|at| self.raters.get(at));
        let parts = rater.map_or(&[][..], |rater| &rater.parts);
        let above = |times: &[u32]| {
            let (mut above, mut ratings) = (0.0, 0.0);
            for (part, times) in parts.iter().zip(times) {
                above += part.above * f64::from(*times);
                ratings += part.total.ratings * f64::from(*times);
            }
            (ratings > 0.0).then(|| above / ratings)
        };
        // Budgeted so that computing it for all raters takes no longer than agreement.
        let draws = draws(self.parts());
        let [drawn] = collect(parts.len(), draws, |times| [above(times)]);
        let value = above(&vec![1; parts.len()]);
        let missing = sample_size::severity(parts.len(), rater.is_some_and(|rater| rater.several));
        RaterSeverity {
            n_interviews: parts.len(),
            n_ratings: parts.iter().map(|part| part.total.ratings).sum::<f64>() as usize,
            severity: value
                .map(|value| estimate(value, drawn, draws, DISTANCES))
                .unwrap_or_default(),
            enough: missing.is_none(),
            why: missing.unwrap_or_default(),
        }
    }

    /// The number of rater-interview pairs.
    fn parts(&self) -> usize {
        self.raters.iter().map(|rater| rater.parts.len()).sum()
    }

    /// Alpha with each group weighted by `times`.
    fn alpha(&self, times: &[u32]) -> Result<f64, UndefinedAlpha> {
        let mut all = Coincidences::default();
        for (group, times) in self.groups.iter().zip(times).filter(|(_, times)| **times > 0) {
            all.add(&group.coincidences, f64::from(*times));
        }
        all.alpha()
    }

    /// The correlations with each group weighted by `times`.
    fn correlations(&self, times: &[u32]) -> Option<Correlations> {
        let mut all = UnitSums::default();
        for (group, times) in self.groups.iter().zip(times).filter(|(_, times)| **times > 0) {
            all.add(&group.spread, f64::from(*times));
        }
        all.correlations(self.raters.iter().map(|rater| {
            let mut total = RaterTotal::default();
            for part in &rater.parts {
                let times = times.get(part.interview % GROUPS_MAX).copied().map_or(0.0, f64::from);
                total.ratings += part.total.ratings * times;
                total.sum += part.total.sum * times;
            }
            total
        }))
    }
}

const MODEL: &str = "two-way random, absolute agreement";

fn raters<R: Ord>(mut ids: Vec<R>) -> Vec<Rater<R>> {
    ids.sort_unstable();
    ids.dedup();
    let rater = |id| Rater { id, parts: Vec::new(), other: None, several: false };
    ids.into_iter().map(rater).collect()
}

impl<R: Copy + Ord> Rater<R> {
    /// Records a unit's other raters, only far enough to tell one from several.
    fn record_co_raters(&mut self, unit: impl Iterator<Item = R>) {
        if !self.several {
            for other in unit.filter(|other| *other != self.id) {
                if *self.other.get_or_insert(other) != other {
                    self.several = true;
                    break;
                }
            }
        }
    }

    /// Adds a rating and its difference from the others' mean.
    fn add(&mut self, interview: usize, rating: f64, above: f64) {
        if self.parts.last().is_none_or(|part| part.interview != interview) {
            self.parts.push(RaterInterview { interview, total: RaterTotal::default(), above: 0.0 });
        }
        if let Some(part) = self.parts.last_mut() {
            part.total.ratings += 1.0;
            part.total.sum += rating;
            part.above += above;
        }
    }
}
