//! The dates on which the whole organisation offers no interview times.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::error_key::ErrorKey;
use crate::refusal::FieldError;
use crate::text_validation::{optional_name, wrong};
use crate::time::Day;

/// Decades of public holidays.
pub const DAYS_OFF_MAX: usize = 500;

/// A longer range is a mistyped year, which would stop all booking.
const RANGE_DAYS_MAX: i64 = 366;

/// One date or a range of dates, in each interviewer's own time zone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DayOff {
    /// The first date.
    pub from: Day,
    /// The last date.
    pub until: Day,
    /// The occasion. Candidates do not see it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub name: Option<String>,
}

impl DayOff {
    /// Validates the entry that a request has in `field`, and trims its name.
    pub fn validate(&self, field: &str) -> Result<DayOff, FieldError> {
        let until = format!("{field}.until");
        if self.until < self.from {
            let detail = "must not be before the first day";
            return Err(wrong(&until, detail).with_key(ErrorKey::BeforeFirstDay));
        }
        if self.until.0 - self.from.0 >= RANGE_DAYS_MAX {
            let detail = "must be within a year of the first day";
            return Err(wrong(&until, detail).with_key(ErrorKey::LongerThanAYear));
        }
        let name = optional_name(&format!("{field}.name"), self.name.as_deref())?;
        Ok(DayOff { from: self.from, until: self.until, name })
    }
}
