//! Converts local dates and times of day to instants.
//!
//! Nodes may have different time zone data, so `store/apply` must not use this.

use jiff::Timestamp;
use jiff::tz::{Offset, TimeZone};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::periods::Period;
use crate::time::{Day, Time};

/// A minute in milliseconds.
pub const MINUTE_MS: i64 = 60_000;

/// A day without a clock change, in milliseconds.
pub const DAY_MS: i64 = 24 * 60 * MINUTE_MS;

/// Minutes since local midnight, written as `09:30`. The end of the day is `24:00`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(try_from = "String", into = "String")]
#[schema(value_type = String, description = "A local time from `00:00` to `24:00`.")]
pub struct TimeOfDay(pub u16);

impl TryFrom<String> for TimeOfDay {
    type Error = &'static str;

    fn try_from(text: String) -> Result<TimeOfDay, Self::Error> {
        let number = |digits: &str| {
            let is_valid = digits.len() == 2 && digits.bytes().all(|byte| byte.is_ascii_digit());
            digits.parse::<u16>().ok().filter(|_| is_valid)
        };
        match text.split_once(':').and_then(|(hour, minute)| number(hour).zip(number(minute))) {
            Some((hour @ 0..24, minute @ 0..60)) => Ok(TimeOfDay(hour * 60 + minute)),
            Some((24, 0)) => Ok(TimeOfDay(24 * 60)),
            _ => Err("not a time of day: expected one from 00:00 to 24:00, such as 09:30"),
        }
    }
}

impl From<TimeOfDay> for String {
    fn from(time: TimeOfDay) -> String {
        format!("{:02}:{:02}", time.0 / 60, time.0 % 60)
    }
}

/// An IANA time zone.
#[derive(Clone, Debug)]
pub struct Zone(TimeZone);

impl Zone {
    /// Coordinated Universal Time.
    pub const UTC: Zone = Zone(TimeZone::UTC);

    /// The zone with this name, if this node knows it.
    pub fn named(name: &str) -> Option<Zone> {
        TimeZone::get(name).ok().filter(|zone| !zone.is_unknown()).map(Zone)
    }

    /// The instant of a local time, given in milliseconds since local 1970. As in RFC 5545, a time
    /// that is skipped or repeated takes the offset from before the clock change.
    pub fn instant(&self, local_ms: i64) -> Time {
        let local = Timestamp::from_millisecond(local_ms).map(|at| Offset::UTC.to_datetime(at));
        // This fails only beyond the year 9999, where the offset does not matter.
        let instant = local.and_then(|local| self.0.to_timestamp(local));
        Time(instant.map_or(local_ms, Timestamp::as_millisecond))
    }

    /// The instant of a time on a local date.
    pub fn at(&self, day: Day, time: TimeOfDay) -> Time {
        self.instant(day.0 * DAY_MS + i64::from(time.0) * MINUTE_MS)
    }

    /// The local date of an instant.
    pub fn date_of(&self, at: Time) -> Day {
        self.clock_time(at).day()
    }

    /// The time whose reading in UTC is what local clocks show at an instant.
    pub fn clock_time(&self, at: Time) -> Time {
        let offset = Timestamp::from_millisecond(at.0).map(|at| self.0.to_offset(at).seconds());
        at.plus_ms(i64::from(offset.unwrap_or(0)) * 1_000)
    }

    /// From the start of one local date to the end of another.
    pub fn days(&self, first: Day, last: Day) -> Period {
        Period { from: self.at(first, TimeOfDay(0)), until: self.at(last, TimeOfDay(24 * 60)) }
    }
}

/// From the start of one local date to the end of another. `None` for an unknown zone.
pub fn local_days(time_zone: &str, first: Day, last: Day) -> Option<Period> {
    Zone::named(time_zone).map(|zone| zone.days(first, last))
}

/// The day of the week, from 1 for Monday to 7.
pub const fn weekday(day: Day) -> u8 {
    // 1970 began on a Thursday.
    (day.0 + 3).rem_euclid(7) as u8 + 1
}
