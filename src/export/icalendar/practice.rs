//! The calendar file of a daily practice reminder. It names no employer, job or question.

use calcard::icalendar::{ICalendarAction as Action, ICalendarParameter as Parameter};
use greenroom_domain::id::JobAdId;
use greenroom_domain::language::Language;
use greenroom_domain::local_time::{MINUTE_MS, TimeOfDay, Zone};
use greenroom_domain::time::{Day, Time};

use super::file::{CalendarFile, Kind, Part, Property, text};
use super::time_zone::{CalendarZone, in_utc};
use super::{end, event};
use crate::message;

/// The length of the event: about one day's questions.
const MINUTES: u32 = 15;

/// A daily event for one job.
#[derive(Clone, Copy, Debug)]
pub struct DailyPractice<'a> {
    /// The job, which gives the event its `UID`.
    pub job: JobAdId,
    /// The first and the last day.
    pub days: (Day, Day),
    /// The local time.
    pub time: TimeOfDay,
    /// The time zone, which `is_zone` must accept.
    pub zone: &'a str,
    /// The link to the day's practice.
    pub url: &'a str,
}

/// The file. A later download has a higher `SEQUENCE`, so that calendars can replace the event.
pub fn daily_practice(language: Language, practice: &DailyPractice<'_>, now: Time) -> String {
    let DailyPractice { job, days: (first, last), time, zone: zone_name, url } = *practice;
    let sequence = u32::try_from(now.0 / MINUTE_MS).unwrap_or_default();
    let mut event = event(&format!("practice-{job}@greenroom"), sequence, now);
    let mut file = CalendarFile::new(None);

    let local = Zone::named(zone_name).unwrap_or(Zone::UTC);
    let starts = local.at(first, time);
    let last_start = local.at(last, time);
    let zone = CalendarZone::for_times(zone_name, starts, end(starts, MINUTES))
        .unwrap_or_else(|| CalendarZone::listed(zone_name, starts, end(last_start, MINUTES)));
    let clock_time = Zone::UTC.at(first, time);
    let times = [(Property::Dtstart, clock_time), (Property::Dtend, end(clock_time, MINUTES))];
    for (property, at) in times {
        let name = [Parameter::tzid(zone.name().to_owned())];
        event.add_property_with_params(property, name, without_zone(at));
    }

    zone.write(&mut file);
    let until = in_utc(last_start);
    event.add_property(Property::Rrule, format!("FREQ=DAILY;UNTIL={until}"));

    let title = text(&message!(language, "calendar-practice-title"));
    let description = format!("{}\n{url}", message!(language, "calendar-practice-text"));
    event.add_property(Property::Summary, title.as_str());
    event.add_property(Property::Description, text(&description));
    event.add_property(Property::Url, text(url));
    event.add_property(Property::Transp, "TRANSPARENT");

    let mut alarm = Part::new(Kind::VAlarm);
    alarm.add_property(Property::Action, Action::Display);
    alarm.add_property(Property::Description, title);
    alarm.add_property(Property::Trigger, "PT0S");
    file.add(event, vec![alarm]);
    file.finish()
}

/// The reading of a time in UTC, as a local time.
fn without_zone(time: Time) -> String {
    in_utc(time).trim_end_matches('Z').to_owned()
}
