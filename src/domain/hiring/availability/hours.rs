//! The hours in which a person can interview, and the free time that is left of them.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::error_key::ErrorKey;
use crate::id::InterviewId;
use crate::local_time::{MINUTE_MS, TimeOfDay, Zone, weekday};
use crate::periods::{self, Period};
use crate::refusal::FieldError;
use crate::text_validation::wrong;
use crate::time::{Day, Time};

/// One period for each hour of a day.
const PERIODS_PER_DAY_MAX: usize = 24;

/// One exception for each day that a booking link can reach.
const EXCEPTIONS_MAX: usize = 366;

/// Half a working day.
const BUFFER_MINUTES_MAX: u32 = 240;

/// A whole day of half-hour interviews.
const INTERVIEWS_PER_DAY_MAX: u32 = 48;

/// Hours on one day of every week.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct WeeklyHours {
    /// From 1 for Monday to 7 for Sunday.
    pub day: u8,
    /// The start.
    pub from: TimeOfDay,
    /// The end, on the same day.
    pub to: TimeOfDay,
}

/// Hours within one day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DailyHours {
    /// The start.
    pub from: TimeOfDay,
    /// The end, on the same day.
    pub to: TimeOfDay,
}

/// Local dates on which the weekly hours do not apply. Where two overlap, the shorter one applies.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct HoursException {
    /// The first date.
    pub from: Day,
    /// The last date.
    pub until: Day,
    /// The hours on each of these dates; empty for time off.
    pub hours: Vec<DailyHours>,
}

/// When a person can interview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Availability {
    /// The IANA zone of all dates and times.
    pub time_zone: String,
    /// The usual hours.
    pub weekly: Vec<WeeklyHours>,
    /// Dates with other hours.
    pub exceptions: Vec<HoursException>,
    /// The time kept free before and after interviews and calendar events.
    pub buffer_minutes: u32,
    /// The most interviews on one local date.
    pub daily_max: Option<u32>,
}

/// An interview of one person that is not cancelled.
#[derive(Clone, Copy, Debug)]
pub struct BookedInterview {
    /// The interview.
    pub id: InterviewId,
    /// The time of its appointment.
    pub period: Period,
    /// A finished interview counts only towards the daily maximum.
    pub is_over: bool,
}

/// When a person can be booked, with the limits that a booking must check again.
#[derive(Clone, Debug)]
pub struct FreeTime {
    /// Sorted and disjoint.
    pub periods: Vec<Period>,
    /// The person's IANA zone.
    pub time_zone: String,
    /// The time kept free around an interview.
    pub buffer_minutes: u32,
    /// The most interviews on one local date.
    pub daily_max: Option<u32>,
}

impl FreeTime {
    /// The person's local day that contains an instant.
    pub fn day_of(&self, at: Time) -> Period {
        // A person in an unknown zone has no free periods.
        let zone = Zone::named(&self.time_zone).unwrap_or(Zone::UTC);
        let day = zone.date_of(at);
        zone.days(day, day)
    }
}

impl Availability {
    /// Whether any day has hours.
    pub fn has_hours(&self) -> bool {
        !self.weekly.is_empty() || self.exceptions.iter().any(|dates| !dates.hours.is_empty())
    }

    /// Returns all validation errors.
    pub fn check(&self) -> Vec<FieldError> {
        const ORDER: &str = "must be after `from`; split hours that pass midnight at 24:00";
        let mut errors = Vec::new();
        let mut require = |holds: bool, field: &str, (detail, key): (String, ErrorKey)| {
            errors.extend((!holds).then(|| wrong(field, detail).with_key(key)));
        };
        let at_most =
            |max: usize| (format!("must have at most {max} entries"), ErrorKey::TooMany { max });
        let order = || (ORDER.to_owned(), ErrorKey::BeforeStartTime);
        let range = |min: usize, max: u32| ErrorKey::OutOfRange { min, max: max as usize };
        let is_known = Zone::named(&self.time_zone).is_some();
        let detail = "must be an IANA time zone, such as Europe/Berlin".to_owned();
        require(is_known, "time_zone", (detail, ErrorKey::UnknownTimeZone));
        let weekly_max = 7 * PERIODS_PER_DAY_MAX;
        require(self.weekly.len() <= weekly_max, "weekly", at_most(weekly_max));
        for (n, hours) in self.weekly.iter().enumerate() {
            let is_day = (1..=7).contains(&hours.day);
            let detail = "must be 1 (Monday) to 7 (Sunday)".to_owned();
            require(is_day, &format!("weekly[{n}].day"), (detail, range(1, 7)));
            require(hours.from < hours.to, &format!("weekly[{n}].to"), order());
        }
        require(self.exceptions.len() <= EXCEPTIONS_MAX, "exceptions", at_most(EXCEPTIONS_MAX));
        for (n, dates) in self.exceptions.iter().enumerate() {
            let field = |name: &str| format!("exceptions[{n}].{name}");
            let detail = "must not be before `from`".to_owned();
            require(dates.from <= dates.until, &field("until"), (detail, ErrorKey::BeforeFirstDay));
            let fits = dates.hours.len() <= PERIODS_PER_DAY_MAX;
            require(fits, &field("hours"), at_most(PERIODS_PER_DAY_MAX));
            for (k, hours) in dates.hours.iter().enumerate() {
                require(hours.from < hours.to, &field(&format!("hours[{k}].to")), order());
            }
        }
        let fits = self.buffer_minutes <= BUFFER_MINUTES_MAX;
        let detail = format!("must be at most {BUFFER_MINUTES_MAX}");
        require(fits, "buffer_minutes", (detail, range(0, BUFFER_MINUTES_MAX)));
        let fits = self.daily_max.is_none_or(|max| (1..=INTERVIEWS_PER_DAY_MAX).contains(&max));
        let detail = format!("must be 1 to {INTERVIEWS_PER_DAY_MAX}, or null");
        require(fits, "daily_max", (detail, range(1, INTERVIEWS_PER_DAY_MAX)));
        errors
    }

    /// The free periods on all local dates that `range` touches. `busy` and `booked` must cover
    /// those dates and the buffer.
    pub fn free(&self, range: Period, busy: &[Period], booked: &[BookedInterview]) -> Vec<Period> {
        let Some(zone) = Zone::named(&self.time_zone) else { return Vec::new() };
        let mut per_day: BTreeMap<Day, u32> = BTreeMap::new();
        for interview in booked {
            *per_day.entry(zone.date_of(interview.period.from)).or_default() += 1;
        }
        let mut open = Vec::new();
        for day in (zone.date_of(range.from).0..=zone.date_of(range.until).0).map(Day) {
            if self.daily_max.is_none_or(|max| per_day.get(&day).is_none_or(|count| *count < max)) {
                for hours in self.hours_on(day) {
                    let from = zone.at(day, hours.from);
                    open.push(Period { from, until: zone.at(day, hours.to) });
                }
            }
        }
        let buffer = i64::from(self.buffer_minutes) * MINUTE_MS;
        let upcoming = booked.iter().filter(|one| !one.is_over).map(|one| &one.period);
        let taken = busy.iter().chain(upcoming).map(|period| period.widened(buffer));
        periods::subtract(&periods::merge(open), &periods::merge(taken.collect()))
    }

    fn hours_on(&self, day: Day) -> Vec<DailyHours> {
        let covering = self.exceptions.iter().rev().filter(|on| on.from <= day && day <= on.until);
        if let Some(exception) = covering.min_by_key(|on| on.until.0 - on.from.0) {
            return exception.hours.clone();
        }
        let usual = self.weekly.iter().filter(|hours| hours.day == weekday(day));
        usual.map(|hours| DailyHours { from: hours.from, to: hours.to }).collect()
    }
}
