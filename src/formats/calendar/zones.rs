//! Resolves the time zones that a feed names or defines.

use std::collections::BTreeMap;
use std::rc::Rc;

use calcard::common::timezone::Tz;
use calcard::icalendar::{ICalendar, ICalendarProperty as Property, ICalendarValue};
use greenroom_domain::local_time::{DAY_MS, Zone};
use greenroom_domain::periods::Period;
use greenroom_domain::time::Time;

use super::recurrence::{self, local_ms, offset_ms};

/// The unknown zones that are reported, and the length of their names. A few identify the cause.
const UNKNOWN_MAX: usize = 10;
const NAME_CHARS_MAX: usize = 80;

/// Stands for the empty name that Exchange gives some zones.
pub(super) const UNNAMED: &str = "Unnamed";

/// The Windows zones for which `calcard`'s table differs from CLDR 49.
const NEWER_WINDOWS_ZONES: [(&str, &str); 6] = [
    ("Alberta Standard Time", "America/Edmonton"),
    ("British Columbia Standard Time", "America/Vancouver"),
    ("Central Asia Standard Time", "Asia/Bishkek"),
    ("Manitoba Standard Time", "America/Winnipeg"),
    ("Mountain Standard Time (Mexico)", "America/Mazatlan"),
    ("South Sudan Standard Time", "Africa/Juba"),
];

/// How local times convert to instants.
#[derive(Clone)]
pub(super) enum FeedZone {
    Iana(Zone),
    /// An offset in milliseconds.
    Fixed(i64),
    /// Offsets, each with the local time from which it applies. Sorted and not empty.
    Defined(Rc<[(i64, i64)]>),
}

impl FeedZone {
    pub(super) fn instant(&self, local: i64) -> Time {
        match self {
            FeedZone::Iana(zone) => zone.instant(local),
            FeedZone::Fixed(offset) => Time(local - offset),
            FeedZone::Defined(changes) => {
                let passed = changes.partition_point(|(from, _)| *from <= local);
                Time(local - changes[passed.saturating_sub(1)].1)
            }
        }
    }
}

/// The zones of one feed.
pub(super) struct Zones {
    /// The zone of the calendar's owner.
    pub(super) own: FeedZone,
    /// Names that could not be resolved.
    pub(super) unknown: Vec<String>,
    floating: Option<String>,
    definitions: BTreeMap<String, ICalendar>,
    resolved: BTreeMap<String, FeedZone>,
    window: Period,
}

impl Zones {
    pub(super) fn new(
        own: Zone,
        floating: Option<String>,
        defined: impl Iterator<Item = ICalendar>,
        window: Period,
    ) -> Zones {
        let with_key = |zone: ICalendar| {
            let name = zone.components.first()?.property(&Property::Tzid)?.values.first()?;
            Some((key(name.as_text()?), zone))
        };
        Zones {
            own: FeedZone::Iana(own),
            unknown: Vec::new(),
            floating,
            definitions: defined.filter_map(with_key).collect(),
            resolved: BTreeMap::new(),
            window,
        }
    }

    /// The zone of a time without one: the feed's, or else the owner's.
    pub(super) fn floating(&mut self) -> FeedZone {
        match self.floating.clone() {
            Some(name) => self.resolve(&name),
            None => self.own.clone(),
        }
    }

    /// The zone of a `TZID`; the owner's if it is unknown.
    pub(super) fn resolve(&mut self, name: &str) -> FeedZone {
        if let Some(zone) = self.resolved.get(name) {
            return zone.clone();
        }
        let iana = |name: &str| Zone::named(name).map(FeedZone::Iana);
        // A region's definition in the feed may be out of date, but a name like EST is ambiguous.
        let found = iana(name)
            .filter(|_| name.contains('/'))
            .or_else(|| from_definition(self.definitions.get(&key(name))?, self.window))
            .or_else(|| iana(name))
            .or_else(|| iana(&region_of(name)?))
            // Outlook numbers the versions of a zone: "Eastern Standard Time 1".
            .or_else(|| iana(&region_of(name.strip_suffix(char::is_numeric)?.strip_suffix(' ')?)?));
        if found.is_none() && name != UNNAMED && self.unknown.len() < UNKNOWN_MAX {
            self.unknown.push(name.chars().take(NAME_CHARS_MAX).collect());
        }
        let zone = found.unwrap_or_else(|| self.own.clone());
        self.resolved.insert(name.to_owned(), zone.clone());
        zone
    }
}

/// The IANA name of a vendor's zone.
fn region_of(name: &str) -> Option<String> {
    if name.eq_ignore_ascii_case("tzone://Microsoft/Utc") {
        return Some("UTC".to_owned());
    }
    if let Some((_, region)) = NEWER_WINDOWS_ZONES.iter().find(|(windows, _)| *windows == name) {
        return Some((*region).to_owned());
    }
    let region = name.parse::<Tz>().ok()?.name()?;
    // An offset that is guessed from a label such as "(UTC+01:00) Office" would miss summer time.
    let is_fixed = name.starts_with("UTC") || name == "Dateline Standard Time";
    (is_fixed || !region.starts_with("Etc/")).then(|| region.into_owned())
}

/// Programs quote and escape a name differently in its definition and where they use it.
fn key(name: &str) -> String {
    name.replace(['"', '\\', ' '], "").to_lowercase()
}

fn from_definition(zone: &ICalendar, window: Period) -> Option<FeedZone> {
    let mut changes = Vec::new();
    let mut earliest = (i64::MAX, 0);
    for observance in zone.components.iter().skip(1) {
        let value = |name| observance.property(&name)?.values.first()?.as_partial_date_time();
        let start = local_ms(value(Property::Dtstart)?)?;
        let after = offset_ms(value(Property::Tzoffsetto)?)?;
        let before = value(Property::Tzoffsetfrom).and_then(offset_ms).unwrap_or(after);
        earliest = earliest.min((start, before));
        let mut onsets = vec![start];
        for entry in &observance.entries {
            for value in &entry.values {
                match (&entry.name, value) {
                    (Property::Rdate, ICalendarValue::PartialDateTime(date)) => {
                        onsets.push(local_ms(date)?);
                    }
                    (Property::Rrule, ICalendarValue::RecurrenceRule(rule)) => {
                        // The last change of a rule that has ended may still apply.
                        let is_endless = rule.until.is_none() && rule.count.is_none();
                        let from = if is_endless { window.from.0 - 800 * DAY_MS } else { start };
                        let range = from..=window.until.0 + 400 * DAY_MS;
                        onsets.extend(recurrence::expand(rule, start, range, |at| at - before)?);
                    }
                    (Property::Rrule, _) => return None,
                    _ => {}
                }
            }
        }
        // A skipped time keeps the offset from before the change.
        changes.extend(onsets.into_iter().map(|at| (at + (after - before).max(0), after)));
    }
    if changes.is_empty() {
        return None;
    }
    changes.push((i64::MIN, earliest.1));
    changes.sort_unstable();
    Some(FeedZone::Defined(changes.into()))
}
