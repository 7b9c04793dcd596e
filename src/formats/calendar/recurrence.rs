//! Expands one recurrence rule in local time, given as milliseconds since local 1970.

use std::ops::RangeInclusive;

use calcard::common::PartialDateTime;
use calcard::common::timezone::Tz;
use calcard::icalendar::{
    ICalendar, ICalendarComponent, ICalendarComponentType, ICalendarFrequency, ICalendarProperty,
    ICalendarRecurrenceRule, ICalendarValue,
};
use greenroom_domain::local_time::{DAY_MS, MINUTE_MS};

/// Occurrences of one rule: more than one every half hour for a year.
const OCCURRENCES_MAX: usize = 25_000;

/// The Gregorian calendar repeats after 400 years.
const CYCLE_DAYS: i64 = 146_097;

/// A date or time as written, without its offset.
pub(super) fn local_ms(value: &PartialDateTime) -> Option<i64> {
    Some(value.to_date_time()?.date_time.and_utc().timestamp_millis())
}

/// The offset from UTC that a value states.
pub(super) fn offset_ms(value: &PartialDateTime) -> Option<i64> {
    let minutes = i64::from(value.tz_hour?) * 60 + i64::from(value.tz_minute.unwrap_or(0));
    Some(minutes * if value.tz_minus { -MINUTE_MS } else { MINUTE_MS })
}

/// A rule's occurrences within `range`; `None` if it is invalid or has too many. `to_utc` converts
/// a local time, to compare it with the rule's end.
pub(super) fn expand(
    rule: &ICalendarRecurrenceRule,
    start: i64,
    range: RangeInclusive<i64>,
    to_utc: impl Fn(i64) -> i64,
) -> Option<Vec<i64>> {
    let mut last = *range.end();
    let mut last_utc = None;
    if let Some(until) = &rule.until {
        let written = local_ms(until)?;
        last_utc = offset_ms(until).filter(|_| until.has_time()).map(|offset| written - offset);
        let is_exact = until.has_time() && last_utc.is_none();
        last = last.min(if is_exact { written } else { written + DAY_MS - 1_000 });
    }
    if last < start.max(*range.start()) {
        return Some(Vec::new());
    }
    // The library would read a rule in a lunar calendar as Gregorian.
    if rule.rscale.as_ref().is_some_and(|scale| *scale != Default::default()) {
        return None;
    }
    let floating = |ms: i64| PartialDateTime::from_naive_timestamp(ms.div_euclid(1_000));
    let first = Box::new(floating(skip_ahead(rule, start, *range.start())));
    let bounded = Box::new(ICalendarRecurrenceRule { until: Some(floating(last)), ..rule.clone() });
    let mut event = ICalendarComponent::new(ICalendarComponentType::VEvent);
    event.add_property(ICalendarProperty::Dtstart, ICalendarValue::PartialDateTime(first));
    event.add_property(ICalendarProperty::Rrule, ICalendarValue::RecurrenceRule(bounded));
    let found = ICalendar { components: vec![event] }.expand_dates(Tz::Floating, OCCURRENCES_MAX);
    if !found.errors.is_empty() || found.events.len() >= OCCURRENCES_MAX {
        return None;
    }
    let times = found.events.iter().map(|one| one.start.naive_local().and_utc().timestamp_millis());
    let applies = |at: &i64| range.contains(at) && last_utc.is_none_or(|end| to_utc(*at) <= end);
    Some(times.filter(applies).collect())
}

/// Moves the start of an old series towards `from` by whole repetitions.
fn skip_ahead(rule: &ICalendarRecurrenceRule, start: i64, from: i64) -> i64 {
    if rule.count.is_some() {
        return start;
    }
    let days = match rule.freq {
        ICalendarFrequency::Yearly | ICalendarFrequency::Monthly => CYCLE_DAYS,
        _ => 7,
    };
    let step = days * DAY_MS * i64::from(rule.interval.unwrap_or(1).max(1));
    // The first week of a series is incomplete, which changes what `BYSETPOS` selects in it.
    start + (from - 7 * DAY_MS - start).max(0) / step * step
}
