//! A candidate's own input to a live interview: adjustments and, stored separately, demographics.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::error_key::ErrorKey;
use crate::limit;
use crate::refusal::FieldError;
use crate::text_validation::{optional_prose, wrong};

/// Adjustments that make the interview fair for this candidate.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AdjustmentsResponse)]
pub struct Adjustments {
    /// Extra time, as a percentage of the planned time.
    #[serde(default)]
    #[schema(required)]
    pub more_time: u32,
    /// To write instead of speaking.
    #[serde(default)]
    #[schema(required)]
    pub text_only: bool,
    /// To exclude measures of speech delivery from every result.
    #[serde(default)]
    #[schema(required)]
    pub no_delivery: bool,
    /// Anything else.
    #[serde(default)]
    #[schema(required)]
    pub note: String,
}

/// Whether staff have dealt with a request for adjustments.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum AdjustmentState {
    /// It is an open task.
    Requested,
    /// Staff marked it as arranged.
    Arranged,
}

impl Adjustments {
    /// Whether nothing is requested.
    pub fn is_empty(&self) -> bool {
        *self == Adjustments::default()
    }

    /// The length of an interview with the extra time, rounded up.
    pub fn extend(&self, planned_minutes: u32) -> u32 {
        let extra = planned_minutes.saturating_mul(self.more_time).div_ceil(100);
        planned_minutes.saturating_add(extra).min(limit::INTERVIEW_MINUTES_MAX)
    }

    /// Validates the adjustments.
    pub fn validate(&self) -> Result<(), Vec<FieldError>> {
        let mut found = Vec::new();
        if ![0, 25, 50, 100].contains(&self.more_time) {
            let detail = "must be 0, 25, 50 or 100 percent";
            found.push(wrong("more_time", detail).with_key(ErrorKey::NotAChoice));
        }
        found.extend(optional_prose("note", &self.note, limit::CONTEST_BYTES_MAX).err());
        if found.is_empty() { Ok(()) } else { Err(found) }
    }
}

macro_rules! groups {
    ($($(#[$doc:meta])* $name:ident { $($variant:ident $label:literal,)* })*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        #[derive(ToSchema)]
        #[serde(rename_all = "snake_case")]
        pub enum $name {
            $(#[doc = $label] $variant,)*
        }

        impl $name {
            /// All values, in the order of the form.
            pub const ALL: &'static [$name] = &[$($name::$variant,)*];

            /// The label on the form.
            pub const fn label(self) -> &'static str {
                match self {
                    $($name::$variant => $label,)*
                }
            }
        }
    )*};
}

groups! {
    /// The categories of US employer reports (EEO-1), plus a third option.
    Sex {
        Female "Female",
        Male "Male",
        Other "Non-binary or another",
    }
    /// The categories of the same reports, which New York's Local Law 144 refers to.
    Ethnicity {
        HispanicOrLatino "Hispanic or Latino",
        White "White",
        Black "Black or African American",
        PacificIslander "Native Hawaiian or Pacific Islander",
        Asian "Asian",
        NativeAmerican "Native American or Alaska Native",
        TwoOrMore "Two or more races",
    }
}

/// Voluntary demographic data. Interviewers never see it, and it is only reported in aggregate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = DemographicsResponse)]
pub struct Demographics {
    /// The sex.
    #[serde(default)]
    #[schema(required)]
    pub sex: Option<Sex>,
    /// The ethnicity.
    #[serde(default)]
    #[schema(required)]
    pub ethnicity: Option<Ethnicity>,
}
