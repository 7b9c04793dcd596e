//! The busy times that are read from iCalendar files.

use greenroom_domain::hiring::availability::BusyTimes;
use greenroom_domain::periods::Period;
use greenroom_domain::time::Time;
use greenroom_formats::calendar::CalendarFeed;
use jiff::ToSpan;
use jiff::civil::{DateTime, date};

use super::calendar_file;
use crate::corpora::{corpus, feed_mutations};
use crate::durability::Rng;

fn feed(time_zone: &str) -> CalendarFeed {
    let from = Time::parse("2027-03-22T00:00:00Z").unwrap();
    let window = Period { from, until: Time::parse("2027-03-30T00:00:00Z").unwrap() };
    let interviews = vec!["01970000-0000-7000-8000-00000000000d".parse().unwrap()];
    let email = "ann@example.org".to_owned();
    CalendarFeed { time_zone: time_zone.to_owned(), email, window, interviews }
}

fn read(time_zone: &str, components: &[impl AsRef<str>]) -> BusyTimes {
    feed(time_zone).busy_times(calendar_file(components).as_bytes()).unwrap()
}

fn listed(busy: &BusyTimes) -> String {
    let short = |at: Time| at.to_string()[5..16].to_owned();
    let periods =
        busy.periods.iter().map(|one| format!("{} {}", short(one.from), short(one.until)));
    periods.collect::<Vec<_>>().join(", ")
}

#[test]
fn feeds_have_the_expected_busy_times_with_any_line_ending_and_folding() {
    let cases: Vec<&str> = include_str!("feeds.txt").split("\n\n").skip(1).collect();
    assert!(cases.len() > 13);
    for case in cases {
        let lines: Vec<&str> = case.lines().collect();
        let [name, zone, expected, components @ ..] = &lines[..] else { panic!("{case}") };
        let busy = read(zone, components);
        assert_eq!(listed(&busy), expected["busy".len()..].trim(), "{name}");
        assert_eq!((busy.summary.unreadable_events, busy.summary.unknown_zones.len()), (0, 0));
        let file = calendar_file(components);
        let folded = format!("\u{feff}{}", file.replace('T', "T\r\n\t"));
        for variant in [file.replace('\r', ""), file.replace('\n', ""), folded] {
            assert_eq!(feed(zone).busy_times(variant.as_bytes()).as_ref(), Ok(&busy), "{name}");
        }
        let marked = format!("\u{feff}{file}");
        let wide: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert_eq!(feed(zone).busy_times(&wide), Ok(busy), "{name}");
    }
}

#[test]
fn unreadable_events_and_unknown_zones_are_reported_and_the_rest_is_read() {
    let events = [
        "UID:a | DTSTART;TZID=Head office:20270322T090000 | DURATION:PT1H",
        "UID:b | DTSTART:soon",
        "UID:c | DTSTART:20270323T090000Z | DURATION:PT1H | RRULE:FREQ=OFTEN",
        "UID:d | DTSTART:20270324T090000Z | DURATION:PT1S | RRULE:FREQ=SECONDLY",
    ];
    let busy = read("Asia/Kolkata", &events);
    let expected = "03-22T03:30 03-22T04:30, 03-23T09:00 03-23T10:00, 03-24T09:00 03-24T09:01";
    assert_eq!(listed(&busy), expected);
    assert_eq!(busy.summary.unreadable_events, 3);
    assert_eq!(busy.summary.unknown_zones, ["Head office"]);
}

#[test]
fn the_zone_of_the_feed_applies_to_times_without_one_but_not_to_days() {
    let events = ["DTSTART:20270323T100000 | DTEND:20270323T110000", "DTSTART;VALUE=DATE:20270325"];
    let file = calendar_file(&events).replace("VERSION:2.0", "X-WR-TIMEZONE:America/New_York");
    let busy = feed("Europe/Berlin").busy_times(file.as_bytes()).unwrap();
    assert_eq!(listed(&busy), "03-23T14:00 03-23T15:00, 03-24T23:00 03-25T23:00");
}

#[test]
fn random_series_equal_their_occurrences_counted_day_by_day() {
    const ZONES: [&str; 4] = ["Europe/Berlin", "America/St_Johns", "Pacific/Chatham", "Etc/UTC"];
    const DAYS: [&str; 7] = ["MO", "TU", "WE", "TH", "FR", "SA", "SU"];
    let mut rng = Rng::new();
    let mut below = |n: i64| rng.below(n as u64) as i64;
    let local = |at: DateTime| at.strftime("%Y%m%dT%H%M%S").to_string();
    let mut with_busy_times = 0;
    for _ in 0..200 {
        let zone = ZONES[below(4) as usize];
        let utc = |at: DateTime| at.in_tz(zone).unwrap().timestamp().strftime("%Y%m%dT%H%M%SZ");
        let age = 1 + below(900);
        let start = date(2027, 3, 31).at(below(24) as i8, 30, 0, 0) - age.days();
        let first = i64::from(start.weekday().to_monday_zero_offset());
        let weekdays = [first, below(7), below(7)];
        let interval = 1 + below(3);
        let by_day = weekdays.map(|day| DAYS[day as usize]).join(",");
        let [last, excluded] = [below(6), below(10)].map(|back| (age - back).max(0));
        let length = format!("DURATION:PT{}M", 1 + below(2_000));
        let series = format!(
            "UID:a | DTSTART;TZID={zone}:{} | {length} | EXDATE:{} | \
             RRULE:FREQ=WEEKLY;INTERVAL={interval};BYDAY={by_day};UNTIL={}",
            local(start),
            utc(start + excluded.days()),
            utc(start + last.days()),
        );
        let occurs = |n: &i64| {
            let day = first + n;
            *n != excluded && weekdays.contains(&(day % 7)) && day / 7 % interval == 0
        };
        let single = |n: i64| format!("DTSTART:{} | {length}", utc(start + n.days()));
        let singles: Vec<String> = ((age - 14).max(0)..=last).filter(occurs).map(single).collect();
        let expected = read("UTC", &singles);
        assert_eq!(read("UTC", &[&series]), expected, "{series}");
        with_busy_times += usize::from(!expected.periods.is_empty());
    }
    assert!(with_busy_times > 50, "{with_busy_times}");
}

#[test]
fn mutated_feeds_are_refused_or_give_sorted_periods_in_the_window() {
    let feed = feed("Europe/Berlin");
    let is_read = |file: &[u8]| {
        let Ok(busy) = feed.busy_times(file) else { return false };
        assert!(busy.periods.iter().all(|period| period.overlaps(feed.window)));
        assert!(busy.periods.is_sorted_by(|earlier, later| earlier.until < later.from));
        true
    };
    for (name, file) in corpus("calendar") {
        assert_eq!(is_read(&file), name.starts_with("good-"), "{name}");
    }
    assert!(feed_mutations("calendar", is_read) > 100);
}
