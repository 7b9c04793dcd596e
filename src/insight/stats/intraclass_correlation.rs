//! Intraclass correlations for two-way random effects and absolute agreement.
//!
//! A rating is modelled as candidate effect plus rater effect plus error. Panels differ between
//! interviews, so most cells are empty. Variance components are estimated by equating sums of
//! squares to their expectations (Henderson's method I), which equals ANOVA for a complete table.

/// Sums over units.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct UnitSums {
    units: f64,
    ratings: f64,
    sum: f64,
    squares: f64,
    /// Within-unit sum of squares.
    within: f64,
    /// Sum of the squared unit sizes.
    sizes: f64,
    /// Sum of the reciprocal unit sizes.
    inverse: f64,
}

/// The count and sum of one rater's ratings.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct RaterTotal {
    pub(super) ratings: f64,
    pub(super) sum: f64,
}

/// The two correlations.
#[derive(Clone, Copy, Debug)]
pub(super) struct Correlations {
    /// For a single rating.
    pub(super) one: f64,
    /// For the mean of `raters` ratings.
    pub(super) mean: f64,
    /// Raters per unit, as the harmonic mean, which determines the variance of a mean.
    pub(super) raters: f64,
}

impl UnitSums {
    /// Adds the ratings of a unit.
    pub(super) fn add_unit(&mut self, ratings: impl Iterator<Item = u8>) {
        let (mut count, mut sum, mut squares) = (0.0, 0.0, 0.0);
        for rating in ratings.map(f64::from) {
            count += 1.0;
            sum += rating;
            squares += rating * rating;
        }
        if count > 0.0 {
            let within = squares - sum * sum / count;
            let (sizes, inverse) = (count * count, 1.0 / count);
            let unit =
                UnitSums { units: 1.0, ratings: count, sum, squares, within, sizes, inverse };
            self.add(&unit, 1.0);
        }
    }

    /// Adds other sums with the weight `times`.
    pub(super) fn add(&mut self, other: &UnitSums, times: f64) {
        self.units += other.units * times;
        self.ratings += other.ratings * times;
        self.sum += other.sum * times;
        self.squares += other.squares * times;
        self.within += other.within * times;
        self.sizes += other.sizes * times;
        self.inverse += other.inverse * times;
    }

    /// The correlations, given the same ratings totalled by rater. `None` for a single unit, for
    /// one rater per unit, or if all ratings are equal.
    pub(super) fn correlations(
        &self,
        raters: impl Iterator<Item = RaterTotal>,
    ) -> Option<Correlations> {
        let all = self.ratings;
        let (mut people, mut between, mut sizes) = (0.0, 0.0, 0.0);
        for total in raters.filter(|total| total.ratings > 0.0) {
            people += 1.0;
            between += total.sum * total.sum / total.ratings;
            sizes += total.ratings * total.ratings;
        }
        let around_mean = self.squares - self.sum * self.sum / all;
        if self.units < 2.0 || all <= self.units || around_mean <= 0.0 {
            return None;
        }
        // Variance within a unit: raters plus error.
        let of_unit = self.within / (all - self.units);
        // Variance within a rater: candidates plus error.
        let of_rater = if all > people { (self.squares - between) / (all - people) } else { 0.0 };
        let (unit_size, rater_size) = (self.sizes / all, sizes / all);
        let known = (rater_size - 1.0) * of_rater + (unit_size - 1.0) * of_unit;
        let variance = (around_mean - known) / (all + 1.0 - unit_size - rater_size);
        let candidates = variance - of_unit;
        let raters = self.units / self.inverse;
        Some(Correlations {
            one: share(candidates, variance),
            mean: share(candidates, candidates + of_unit / raters),
            raters,
        })
    }
}

/// A share of variance, clamped at -1 because variance estimates can be negative.
fn share(part: f64, whole: f64) -> f64 {
    if whole > 0.0 { (part / whole).max(-1.0) } else { -1.0 }
}
