//! An appointment's `VTIMEZONE`: local times and the zone's daylight saving rules.
//!
//! **Invariant:** every client reads the written times correctly. Some, including Outlook, support
//! only two transitions a year, each on the nth or last weekday of a month. For zones with other
//! rules (Morocco, Israel) or a recent change of rules there is no `CalendarZone`. Times are then
//! written in UTC, which every calendar converts to the user's zone. A daily event must keep its
//! local hour instead, so its zone then lists the transitions one by one.

use std::iter::once;

use greenroom_domain::time::Time;
use jiff::Timestamp;
use jiff::civil::{DateTime, date};
use jiff::tz::{Offset, TimeZone, TimeZoneTransition};

use super::file::{CalendarFile, Kind, Part, Property};

const YEAR_MS: i64 = 366 * 24 * 60 * 60 * 1_000;

/// Transitions that must match before they count as a rule. In twelve years a weekday falls on
/// every date, so a fourth Sunday is not mistaken for the last.
const CHANGES: usize = 24;

/// A time zone that calendars can represent, from at least a year before an appointment.
pub(super) struct CalendarZone {
    zone: TimeZone,
    changes: Vec<Observance>,
}

/// An observance: a transition from one UTC offset to another.
struct Observance {
    /// Its start, in local time before the transition.
    starts: DateTime,
    from: Offset,
    to: Offset,
    name: String,
    /// Its yearly recurrence rule.
    rule: Option<String>,
}

impl CalendarZone {
    /// The zone for an appointment between these times.
    pub(super) fn for_times(name: &str, starts: Time, ends: Time) -> Option<CalendarZone> {
        let zone = find(name)?;
        // A repeated local time denotes its first occurrence (RFC 5545, 3.3.5).
        let is_meant = |time: Time| {
            let at = moment(time);
            let shown = zone.to_ambiguous_timestamp(zone.to_datetime(at));
            shown.compatible().is_ok_and(|read| read == at)
        };
        if !is_meant(starts) || !is_meant(ends) {
            return None;
        }
        let changes = changes(&zone, starts)?;
        Some(CalendarZone { zone, changes })
    }

    /// The zone between these times, with each transition as a date and not as a rule.
    pub(super) fn listed(name: &str, starts: Time, ends: Time) -> CalendarZone {
        let zone = find(name).unwrap_or(TimeZone::UTC);
        let first = fixed_observance(&zone, starts);
        let mut from = first.to;
        let mut changes = vec![first];

        let ahead = zone.following(moment(starts)).take(CHANGES);
        for change in ahead.take_while(|change| change.timestamp() <= moment(ends)) {
            let to = change.offset();
            let starts = from.to_datetime(change.timestamp());
            let name = change.abbreviation().to_owned();
            changes.push(Observance { starts, from, to, name, rule: None });
            from = to;
        }
        CalendarZone { zone, changes }
    }

    /// UTC, which has no transitions.
    pub(super) fn utc() -> CalendarZone {
        let zone = TimeZone::UTC;
        let changes = vec![fixed_observance(&zone, Time(0))];
        CalendarZone { zone, changes }
    }

    /// Its IANA name.
    pub(super) fn name(&self) -> &str {
        self.zone.iana_name().unwrap_or("UTC")
    }

    /// Formats a time in this zone's local time.
    pub(super) fn local(&self, time: Time) -> String {
        format_local(self.zone.to_datetime(moment(time)))
    }

    /// Writes the `VTIMEZONE` component.
    pub(super) fn write(&self, file: &mut CalendarFile) {
        let mut zone = Part::new(Kind::VTimezone);
        zone.add_property(Property::Tzid, self.name());
        file.add(zone, self.changes.iter().map(Observance::part).collect());
    }
}

impl Observance {
    fn part(&self) -> Part {
        let kind = if self.to > self.from { Kind::Daylight } else { Kind::Standard };
        let mut part = Part::new(kind);
        part.add_property(Property::Dtstart, format_local(self.starts));
        part.add_property(Property::Tzoffsetfrom, digits(self.from));
        part.add_property(Property::Tzoffsetto, digits(self.to));
        part.add_property(Property::Tzname, self.name.as_str());
        if let Some(rule) = &self.rule {
            part.add_property(Property::Rrule, rule.as_str());
        }
        part
    }
}

/// The zone with this name, ignoring case.
pub(crate) fn find(name: &str) -> Option<TimeZone> {
    TimeZone::get(name).ok().filter(|zone| !zone.is_unknown())
}

/// A time in UTC, as calendars write it.
pub(super) fn in_utc(time: Time) -> String {
    format!("{}Z", format_local(Offset::UTC.to_datetime(moment(time))))
}

/// The observances from a year before this time; `None` if no yearly rule describes them.
fn changes(zone: &TimeZone, time: Time) -> Option<Vec<Observance>> {
    let since = moment(time.plus_ms(-YEAR_MS));
    if zone.following(since).next().is_none() {
        return Some(vec![fixed_observance(zone, time)]);
    }
    // Start two transitions before that year, so that all of it is covered.
    let first = zone.preceding(since).nth(1)?;
    let at = first.timestamp();
    let all: Vec<_> = once(first).chain(zone.following(at)).take(CHANGES).collect();
    Some(vec![yearly(&all, 0)?, yearly(&all, 1)?])
}

/// The single observance of a zone without transitions.
fn fixed_observance(zone: &TimeZone, time: Time) -> Observance {
    let now = zone.to_offset_info(moment(time));
    Observance {
        // Any early date would do; other programs use this one.
        starts: date(1970, 1, 1).at(0, 0, 0, 0),
        from: now.offset(),
        to: now.offset(),
        name: now.abbreviation().to_owned(),
        rule: None,
    }
}

/// The yearly rule that every second transition from `first` follows, if there is one.
fn yearly(all: &[TimeZoneTransition<'_>], first: usize) -> Option<Observance> {
    let (this, other) = (all.get(first)?, all.get(first + 1)?);
    let (from, to, name) = (other.offset(), this.offset(), this.abbreviation());
    let own = || all.iter().skip(first).step_by(2);
    let days: Vec<DateTime> = own().map(|one| from.to_datetime(one.timestamp())).collect();
    let starts = *days.first()?;
    let weekday = starts.weekday();
    let alike = own().all(|one| one.offset() == to && one.abbreviation() == name)
        && days.iter().zip(starts.year()..).all(|(day, year)| {
            day.year() == year && day.month() == starts.month() && day.time() == starts.time()
        });
    let nth = [-1, 1, 2, 3, 4].into_iter().find(|nth| {
        days.iter()
            .all(|day| day.nth_weekday_of_month(*nth, weekday).is_ok_and(|found| found == *day))
    })?;
    let weekday = format!("{weekday:?}").to_uppercase();
    let day = weekday.get(..2)?;
    alike.then(|| Observance {
        starts,
        from,
        to,
        name: name.to_owned(),
        rule: Some(format!("FREQ=YEARLY;BYMONTH={};BYDAY={nth}{day}", starts.month())),
    })
}

pub(crate) fn moment(time: Time) -> Timestamp {
    Timestamp::from_millisecond(time.0).unwrap_or(Timestamp::UNIX_EPOCH)
}

fn format_local(at: DateTime) -> String {
    at.strftime("%Y%m%dT%H%M%S").to_string()
}

/// `+0530`.
fn digits(offset: Offset) -> String {
    let (sign, hours, minutes) = parts(offset);
    format!("{sign}{hours:02}{minutes:02}")
}

/// Sign, hours and minutes; no zone has had seconds since 1972.
pub(crate) fn parts(offset: Offset) -> (char, i32, i32) {
    let seconds = offset.seconds();
    let sign = if seconds < 0 { '-' } else { '+' };
    (sign, seconds.abs() / 3_600, seconds.abs() / 60 % 60)
}
