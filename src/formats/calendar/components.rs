//! Splits a feed into its events and time zones. They are parsed one at a time, because a parsed
//! feed takes more than ten times its size.

use calcard::icalendar::{ICalendar, ICalendarComponent};
use calcard::{Entry, Parser};

use crate::tables::encoding;

/// The prefixes of the lines that affect busy times.
const NEEDED: [&str; 16] = [
    "BEGIN:",
    "END:",
    "UID",
    "DTSTART",
    "DTEND",
    "DURATION",
    "RRULE",
    "RDATE",
    "EXDATE",
    "RECURRENCE-ID",
    "SEQUENCE",
    "STATUS",
    "TRANSP",
    "FREEBUSY",
    "TZ",
    "X-MICROSOFT-CDO-BUSYSTATUS",
];

/// The text of a feed's components, without the lines that are not needed.
#[derive(Default)]
pub(super) struct Components {
    /// The calendar's name.
    pub(super) name: String,
    zones: Vec<String>,
    events: Vec<String>,
}

impl Components {
    /// Each `VTIMEZONE`, followed by its observances.
    pub(super) fn zones(&self) -> impl Iterator<Item = ICalendar> {
        self.zones.iter().map(|text| parse(text))
    }

    /// Each `VEVENT` and `VFREEBUSY`. One that cannot be parsed has no properties.
    pub(super) fn events(&self) -> impl Iterator<Item = ICalendarComponent> {
        self.events.iter().map(|text| parse(text).components.into_iter().next().unwrap_or_default())
    }
}

/// `None` if the file is not a calendar, or is cut off and so may lack events.
pub(super) fn split(file: &[u8]) -> Option<Components> {
    // A stray control byte in a description must not cost the whole calendar.
    let lossy = |_| String::from_utf8_lossy(file).into_owned();
    let mut text = encoding::decode(file).map_or_else(lossy, |decoded| decoded.text);
    text = text.replace('\r', if text.contains('\n') { "" } else { "\n" });
    text = text.replace("\n ", "").replace("\n\t", "");
    let mut feed = Components::default();
    let mut is_complete = false;
    let mut current: Option<&mut String> = None;
    for line in text.lines().map(str::trim) {
        let is = |expected: &str| line.eq_ignore_ascii_case(expected);
        let starts = |prefix: &str| {
            line.get(..prefix.len()).is_some_and(|start| start.eq_ignore_ascii_case(prefix))
        };
        if is("BEGIN:VEVENT") || is("BEGIN:VFREEBUSY") {
            is_complete = false;
            feed.events.push(String::new());
            current = feed.events.last_mut();
        } else if is("BEGIN:VTIMEZONE") {
            feed.zones.push(String::new());
            current = feed.zones.last_mut();
        } else if starts("END:VCALENDAR") {
            is_complete = true;
        } else if let Some(name) = line.strip_prefix("X-WR-CALNAME:") {
            feed.name = name.to_owned();
        }
        if let Some(component) = &mut current
            && (NEEDED.into_iter().any(starts) || starts("ATTENDEE") && line.contains("DECLINED"))
        {
            component.push_str(line);
            component.push('\n');
        }
    }
    is_complete.then_some(feed)
}

/// Parses the first component of a text.
fn parse(text: &str) -> ICalendar {
    match Parser::new(text).entry() {
        Entry::ICalendar(parsed) => parsed,
        _ => ICalendar { components: Vec::new() },
    }
}
