//! Krippendorff's alpha for ordinal ratings, computed from the coincidence matrix.

use super::UndefinedAlpha;

/// The highest rating; the lowest is 1.
pub(super) const VALUES: usize = 5;

/// The coincidence matrix. A unit with `m` ratings has `m * (m - 1)` pairs, each weighted `1 / (m -
/// 1)`, so that every rating counts once.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Coincidences([[f64; VALUES]; VALUES]);

impl Coincidences {
    /// Adds a unit's ratings, each from 1 to `VALUES`. A single rating has no pairs and is ignored.
    pub(super) fn add_unit(&mut self, ratings: impl Iterator<Item = u8>) {
        let mut counts = [0.0; VALUES];
        for rating in ratings {
            let at = usize::from(rating).checked_sub(1).and_then(|at| counts.get_mut(at));
            if let Some(count) = at {
                *count += 1.0;
            }
        }
        let others = counts.iter().sum::<f64>() - 1.0;
        if others < 1.0 {
            return;
        }
        for (one, row) in self.0.iter_mut().enumerate() {
            for (other, pairs) in row.iter_mut().enumerate() {
                let itself = if one == other { 1.0 } else { 0.0 };
                *pairs += counts[one] * (counts[other] - itself) / others;
            }
        }
    }

    /// Adds another matrix with the weight `times`.
    pub(super) fn add(&mut self, other: &Coincidences, times: f64) {
        let pairs = other.0.iter().flatten();
        for (sum, pairs) in self.0.iter_mut().flatten().zip(pairs) {
            *sum += pairs * times;
        }
    }

    /// One minus the ratio of observed to expected disagreement.
    pub(super) fn alpha(&self) -> Result<f64, UndefinedAlpha> {
        let totals = self.0.map(|row| row.iter().sum::<f64>());
        let all: f64 = totals.iter().sum();
        if all < 1.0 {
            return Err(UndefinedAlpha::NoPairs);
        }
        let (mut seen, mut by_chance) = (0.0, 0.0);
        for one in 0..VALUES {
            // Ordinal distance: all ratings between the two values, plus half of those at each.
            let mut between = totals[one] / 2.0;
            for other in one + 1..VALUES {
                let distance = between + totals[other] / 2.0;
                between += totals[other];
                seen += self.0[one][other] * distance * distance;
                by_chance += totals[one] * totals[other] * distance * distance;
            }
        }
        if by_chance > 0.0 {
            Ok(1.0 - (all - 1.0) * seen / by_chance)
        } else {
            Err(UndefinedAlpha::NoVariation)
        }
    }
}
