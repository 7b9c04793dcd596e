//! Expands the events that share a `UID`: a series with its excluded and overridden occurrences.

use std::collections::{BTreeMap, BTreeSet};

use greenroom_domain::local_time::DAY_MS;
use greenroom_domain::periods::Period;
use greenroom_domain::time::Time;

use super::event::{Event, EventTime, Length};
use super::recurrence;
use super::zones::FeedZone;

/// Adds the busy periods, and returns the number of events that could not be read completely.
pub(super) fn expand(events: Vec<Event>, window: Period, busy: &mut Vec<Period>) -> u32 {
    let (overrides, series): (Vec<Event>, Vec<Event>) =
        latest_versions(events).into_iter().partition(|event| event.overrides.is_some());
    let moved = overrides.iter().filter(|event| event.is_busy);
    busy.extend(moved.map(|event| event.length.after(&event.start)));
    let mut incomplete = 0;
    for event in &series {
        incomplete += u32::from(!expand_one(event, &overrides, window, busy));
    }
    incomplete
}

/// Drops the events that a higher `SEQUENCE` replaces. Ties stay, because some feeds reuse a `UID`.
fn latest_versions(mut events: Vec<Event>) -> Vec<Event> {
    let occurrence = |event: &Event| event.overrides.as_ref().map(EventTime::instant);
    let mut latest = BTreeMap::new();
    for event in &events {
        let sequence = latest.entry(occurrence(event)).or_insert(event.sequence);
        *sequence = event.sequence.max(*sequence);
    }
    events.retain(|event| latest.get(&occurrence(event)) == Some(&event.sequence));
    events
}

/// An override with `RANGE=THISANDFUTURE`.
struct LastingChange {
    from: Time,
    shift_ms: i64,
    length: Length,
    is_busy: bool,
}

impl LastingChange {
    fn of(event: &Event) -> Option<LastingChange> {
        let from = event.overrides.as_ref().filter(|_| event.overrides_later)?.instant();
        let shift_ms = event.start.instant().0 - from.0;
        Some(LastingChange { from, shift_ms, length: event.length, is_busy: event.is_busy })
    }
}

/// Returns whether all of the series could be read.
fn expand_one(series: &Event, overrides: &[Event], window: Period, busy: &mut Vec<Period>) -> bool {
    let changes: Vec<LastingChange> = overrides.iter().filter_map(LastingChange::of).collect();
    if !series.is_busy && changes.is_empty() {
        return true;
    }
    // An occurrence can start outside the window and last into it, or be moved into it.
    let shift = changes.iter().map(|change| change.shift_ms.abs()).max().unwrap_or(0);
    let lengths = changes.iter().map(|change| change.length.nominal_ms());
    let longest = lengths.fold(series.length.nominal_ms(), i64::max);
    let around = window.widened(shift + DAY_MS);
    let mut occurrences = series.added.clone();
    occurrences.push((series.start.clone(), series.length));
    let mut is_complete = series.is_complete;
    for rule in &series.rules {
        let range = around.from.0 - longest..=around.until.0;
        // The end of an all-day series means its date, also where it is written in UTC.
        let zone = if series.start.is_date { &FeedZone::Fixed(0) } else { &series.start.zone };
        let to_utc = |local| zone.instant(local).min(series.start.zone.instant(local)).0;
        let starts = recurrence::expand(rule, series.start.local, range, to_utc);
        is_complete &= starts.is_some();
        let at = |local| (EventTime { local, ..series.start.clone() }, series.length);
        occurrences.extend(starts.into_iter().flatten().map(at));
    }
    let is_skipped = skipped(series, overrides);
    for (mut start, length) in occurrences.into_iter().filter(|(start, _)| !is_skipped(start)) {
        let earlier = changes.iter().filter(|change| change.from <= start.instant());
        match earlier.max_by_key(|change| change.from) {
            Some(change) if change.is_busy => {
                start.local += change.shift_ms;
                busy.push(change.length.after(&start));
            }
            None if series.is_busy => busy.push(length.after(&start)),
            _ => {}
        }
    }
    is_complete
}

/// A test for the occurrences that are excluded or overridden.
fn skipped(series: &Event, overrides: &[Event]) -> impl Fn(&EventTime) -> bool + use<> {
    let mut instants = BTreeSet::new();
    let mut dates = BTreeSet::new();
    let replaced = overrides.iter().filter_map(|event| event.overrides.as_ref());
    for time in series.excluded.iter().chain(replaced) {
        if time.is_date {
            dates.insert(time.local.div_euclid(DAY_MS));
        } else if series.start.is_date {
            // Outlook names a day by its midnight in some zone, and may write that in UTC.
            let rounding = if matches!(time.zone, FeedZone::Fixed(_)) { DAY_MS / 2 } else { 0 };
            dates.insert((time.local + rounding).div_euclid(DAY_MS));
        } else {
            instants.insert(time.instant());
        }
    }
    move |start: &EventTime| {
        dates.contains(&start.local.div_euclid(DAY_MS)) || instants.contains(&start.instant())
    }
}
