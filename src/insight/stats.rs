//! Inter-rater agreement: how consistently interviewers rate the same candidates.
//!
//! A unit is one competency in one interview. Only units with two or more raters are used; the
//! others are just counted. Every statistic has a 95% interval, and `sample_size` says whether
//! there is enough data to act on it.
//!
//! - Krippendorff's alpha for ordinal ratings: 1 is perfect agreement, 0 is chance level.
//! - ICC(2,1) and ICC(2,k): the share of variance that is between candidates, for one rater and for
//!   the mean of all raters.
//! - Severity: how far a rater is above (lenient) or below (strict) others on the same units.
//! - Selection rates and their ratio, with exact intervals.
//!
//! **Invariant:** these are pure functions of the ratings. Row order does not matter, and only the
//! four basic operations and comparisons are used, so results are byte-identical on every machine.

mod bootstrap;
mod intraclass_correlation;
mod krippendorff_alpha;
mod ratings_table;
mod sample_size;
mod selection_rates;

pub use ratings_table::RatingTable;
pub use selection_rates::SelectionCount;
use serde::Serialize;
use utoipa::ToSchema;

/// One rating. The three keys may be ids or plain numbers; they are only compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RatingRow<I, C, R> {
    /// The interview in which it was given.
    pub interview: I,
    /// The rated competency.
    pub competency: C,
    /// The rater.
    pub rater: R,
    /// 1 to 5; other values are ignored.
    pub rating: u8,
}

/// A statistic with its 95% interval; null if undefined. With fewer than five interviews, the
/// intervals of agreement and severity cover the whole scale.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, ToSchema)]
pub struct Estimate {
    /// The point estimate.
    #[schema(required)]
    pub value: Option<f64>,
    /// The lower end of the interval.
    #[schema(required)]
    pub low: Option<f64>,
    /// The upper end.
    #[schema(required)]
    pub high: Option<f64>,
}

/// An intraclass correlation with a description of its model.
#[derive(Clone, Debug, PartialEq, Serialize, ToSchema)]
#[schema(as = IntraclassCorrelation)]
pub struct Intraclass {
    /// The correlation; 0 or less means that the ratings do not distinguish candidates.
    #[schema(required)]
    pub value: Option<f64>,
    /// The lower end of its 95 % interval.
    #[schema(required)]
    pub low: Option<f64>,
    /// The upper end.
    #[schema(required)]
    pub high: Option<f64>,
    /// Which form of intraclass correlation this is.
    pub model: String,
}

/// Why agreement is undefined.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = UndefinedAgreement)]
pub enum UndefinedAlpha {
    /// No unit was rated by two people.
    NoPairs,
    /// All comparable ratings are equal, so chance agreement is also perfect.
    NoVariation,
}

/// Agreement statistics for a set of ratings.
#[derive(Clone, Debug, PartialEq, Serialize, ToSchema)]
pub struct Agreement {
    /// Interviews with ratings.
    pub n_interviews: usize,
    /// The number of ratings.
    pub n_ratings: usize,
    /// Interviews in which two or more people rated the same competency.
    pub n_shared: usize,
    /// Krippendorff's alpha for ordinal ratings.
    pub alpha: Estimate,
    /// ICC(2,1): the reliability of a single rater.
    pub icc: Intraclass,
    /// ICC(2,k): the reliability of the mean of all raters.
    pub icc_k: Intraclass,
    /// Why alpha is undefined; both correlations are then null too.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub undefined: Option<UndefinedAlpha>,
    /// Whether there is enough data to act on.
    pub enough: bool,
    /// If not, what is missing.
    pub why: String,
}

/// How one rater compares with others on the same units.
#[derive(Clone, Debug, PartialEq, Serialize, ToSchema)]
pub struct RaterSeverity {
    /// Interviews in which others rated the same competencies.
    pub n_interviews: usize,
    /// This rater's ratings on units that others also rated.
    pub n_ratings: usize,
    /// This rater's mean minus the others' mean. Below 0 is stricter.
    pub severity: Estimate,
    /// Whether there is enough data to act on.
    pub enough: bool,
    /// If not, what is missing.
    pub why: String,
}

#[cfg(test)]
mod tests;
