//! Reads busy times from an iCalendar feed (RFC 5545).
//!
//! `calcard` parses each component and expands each rule. Its expansion of whole calendars is not
//! used: it has no window, matches overrides without their `UID`, and ignores `VTIMEZONE` rules.

mod components;
mod event;
mod recurrence;
mod series;
mod zones;

use std::collections::BTreeMap;

use calcard::icalendar::ICalendarComponentType;
use greenroom_domain::availability::{
    BusyTimes, CalendarProblem, CalendarSummary, MINUTE_MS, Period, Zone, periods,
};
use greenroom_domain::time::Time;
use serde::{Deserialize, Serialize};

use self::event::Event;
use self::zones::Zones;

/// Busy times of one person: 25 separate ones a day for 400 days. More shorten the window.
const BUSY_TIMES_MAX: usize = 10_000;

/// Occurrences before they are merged, at 16 bytes each.
const OCCURRENCES_MAX: usize = 1_000_000;

/// The end of the `UID` in Greenroom's invitations, also in the hex form that Exchange stores.
const OWN_UID_ENDS: [&str; 2] = ["@greenroom", "40677265656E726F6F6D00"];

/// Whose calendar is read, and for which period.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CalendarFeed {
    /// The owner's IANA zone, for all-day events and times without a zone.
    pub time_zone: String,
    /// The owner's email address, to recognise the invitations that they declined.
    pub email: String,
    /// Busy times that overlap this period are returned whole.
    pub window: Period,
}

impl CalendarFeed {
    /// The feed's busy times, in whole minutes.
    pub fn busy_times(&self, file: &[u8]) -> Result<BusyTimes, CalendarProblem> {
        let feed = components::split(file).ok_or(CalendarProblem::NotACalendar)?;
        let own_zone = Zone::named(&self.time_zone).unwrap_or(Zone::UTC);
        let mut zones = Zones::new(own_zone, feed.zones(), self.window);
        // Google names a person's main calendar after their address.
        let owner = [self.email.as_str(), feed.name.as_str()];
        let mut by_uid: BTreeMap<String, Vec<Event>> = BTreeMap::new();
        let mut busy = Vec::new();
        let mut unreadable_events = 0;
        for (n, component) in feed.events().enumerate() {
            // A `UID` has no line break, so an event without one is a series of its own.
            let uid = component.uid().map_or_else(|| format!("\n{n}"), str::to_owned);
            if component.component_type == ICalendarComponentType::VFreebusy {
                busy.extend(event::free_busy(&component, &mut zones));
            } else if !OWN_UID_ENDS.iter().any(|end| uid.ends_with(end)) {
                match Event::read(&component, &mut zones, &owner) {
                    Some(event) => by_uid.entry(uid).or_default().push(event),
                    None => unreadable_events += 1,
                }
            }
        }
        for events in by_uid.into_values() {
            unreadable_events += series::expand(events, self.window, &mut busy);
            if busy.len() > OCCURRENCES_MAX {
                return Err(CalendarProblem::TooLarge);
            }
        }
        busy.retain(|period| period.from < period.until && period.overlaps(self.window));
        let mut periods = periods::merge(busy.into_iter().map(whole_minutes).collect());
        let covers_until = periods.get(BUSY_TIMES_MAX).map_or(self.window.until, |next| next.from);
        periods.truncate(BUSY_TIMES_MAX);
        let unknown_zones = zones.unknown;
        let summary = CalendarSummary { covers_until, unreadable_events, unknown_zones };
        Ok(BusyTimes { periods, summary })
    }
}

/// Rounds outwards, within the years that a [`Time`] can be written for.
fn whole_minutes(period: Period) -> Period {
    const YEAR_9999_MS: i64 = 253_370_764_800_000;
    let floor = |at: Time| Time(at.0.clamp(0, YEAR_9999_MS) / MINUTE_MS * MINUTE_MS);
    Period { from: floor(period.from), until: floor(period.until.plus_ms(MINUTE_MS - 1)) }
}
