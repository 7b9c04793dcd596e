//! Queries for interviewers' hours, calendars and free time.

pub use greenroom_domain::hiring::availability::BookedInterview;
use greenroom_domain::hiring::availability::{
    Availability, CalendarProblem, CalendarSummary, DayOff, FreeTime,
};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::local_time::{DAY_MS, MINUTE_MS, local_days};
use greenroom_domain::periods::Period;
use greenroom_domain::time::{Day, Time};
use greenroom_domain::{limit, periods};
use rusqlite::{Connection, OptionalExtension, params};

use crate::query::{Fault, optional_time, time, word};

/// A calendar that busy times are read from.
pub struct ExternalCalendar {
    /// The feed's secret address.
    pub url: String,
    /// The last attempt to read it.
    pub checked_at: Time,
    /// The last success.
    pub read_at: Time,
    /// Why the last attempt failed.
    pub problem: Option<CalendarProblem>,
    /// How completely it was read.
    pub summary: CalendarSummary,
}

impl ExternalCalendar {
    /// Whether its busy times are too old to offer any slot.
    pub fn is_outdated(&self, now: Time) -> bool {
        self.read_at.plus_ms(DAY_MS) < now
    }
}

/// A person's hours with their revision.
pub fn hours(db: &Connection, person: PersonId) -> Result<Option<(Availability, u32)>, Fault> {
    let found: Option<(String, u32)> = db
        .prepare_cached("SELECT body, revision FROM availability WHERE person = ?1")?
        .query_row([person], |row| Ok((row.get(0)?, row.get(1)?)))
        .optional()?;
    let Some((body, revision)) = found else { return Ok(None) };
    Ok(Some((serde_json::from_str(&body)?, revision)))
}

/// Whether a person has hours on any day.
pub fn has_hours(db: &Connection, person: PersonId) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM availability WHERE person = ?1 AND has_hours";
    Ok(db.prepare_cached(sql)?.exists([person])?)
}

/// The organisation's days off, earliest first.
pub fn days_off(db: &Connection) -> Result<Vec<DayOff>, Fault> {
    let mut statement =
        db.prepare_cached("SELECT first_day, last_day, name FROM day_off ORDER BY 1, 2")?;
    let rows = statement.query_map([], |row| {
        Ok(DayOff { from: Day(row.get(0)?), until: Day(row.get(1)?), name: row.get(2)? })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// A person's calendar.
pub fn calendar(db: &Connection, person: PersonId) -> Result<Option<ExternalCalendar>, Fault> {
    let mut statement = db.prepare_cached("SELECT * FROM external_calendar WHERE person = ?1")?;
    let mut rows = statement.query([person])?;
    let Some(row) = rows.next()? else { return Ok(None) };
    Ok(Some(ExternalCalendar {
        url: row.get("url")?,
        checked_at: time(row, "checked_at")?,
        read_at: time(row, "read_at")?,
        problem: optional_time(row, "failing_since")?.map(|_| word(row, "problem")).transpose()?,
        summary: serde_json::from_str(&row.get::<_, String>("body")?)?,
    }))
}

/// Active staff whose calendar was last checked at least this long ago, oldest first. A check in
/// the future counts too, because the clock can go back.
pub fn stale_calendars(db: &Connection, now: Time, age_ms: i64) -> Result<Vec<PersonId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT c.person FROM external_calendar AS c CROSS JOIN person AS p
         WHERE abs(?1 - c.checked_at) >= ?2 AND p.id = c.person AND NOT p.disabled
         AND p.role IN ('admin', 'manager', 'interviewer') ORDER BY c.checked_at",
    )?;
    let rows = statement.query_map([now.0, age_ms], |row| row.get("person"))?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// Whether any candidate is choosing a time.
pub fn is_booking_open(db: &Connection) -> Result<bool, Fault> {
    Ok(db.prepare_cached("SELECT 1 FROM open_booking_link")?.exists([])?)
}

/// The busy times from a calendar that overlap a range. Its owner must have saved hours.
pub fn busy_times(db: &Connection, person: PersonId, range: Period) -> Result<Vec<Period>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT starts_at, ends_at FROM busy_time WHERE person = ?1 AND ends_at > ?2
         ORDER BY ends_at",
    )?;
    let mut rows = statement.query(params![person, range.from.0])?;
    let mut busy = Vec::new();
    while let Some(row) = rows.next()? {
        let period = Period { from: Time(row.get(0)?), until: Time(row.get(1)?) };
        if period.from >= range.until {
            break;
        }
        busy.push(period);
    }
    Ok(busy)
}

/// A person's interviews that overlap a range and are not cancelled, earliest first.
pub fn interviews(
    db: &Connection,
    person: PersonId,
    range: Period,
) -> Result<Vec<BookedInterview>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT a.interview, a.starts_at, a.starts_at + a.minutes * 60000, i.state = 'finished'
         FROM appointment AS a CROSS JOIN member AS m CROSS JOIN interview AS i
         WHERE a.starts_at > ?4 AND a.starts_at < ?3 AND a.starts_at + a.minutes * 60000 > ?2
         AND m.interview = a.interview AND m.person = ?1
         AND i.id = a.interview AND i.kind = 'live' AND i.state <> 'cancelled'
         ORDER BY a.starts_at, a.interview",
    )?;
    let earliest = range.from.plus_ms(-i64::from(limit::INTERVIEW_MINUTES_MAX) * MINUTE_MS);
    let rows =
        statement.query_map(params![person, range.from.0, range.until.0, earliest.0], |row| {
            let period = Period { from: Time(row.get(1)?), until: Time(row.get(2)?) };
            Ok(BookedInterview { id: row.get("interview")?, period, is_over: row.get(3)? })
        })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// The interviews whose invitations may be in a person's calendar, including cancelled ones.
pub fn latest_interviews(db: &Connection, person: PersonId) -> Result<Vec<InterviewId>, Fault> {
    /// Years of interviewing. The invitation to an older one counts as any other event.
    const INTERVIEWS_MAX: u32 = 10_000;
    let mut statement = db.prepare_cached(
        "SELECT interview FROM member WHERE person = ?1 ORDER BY interview DESC LIMIT ?2",
    )?;
    let rows = statement.query_map(params![person, INTERVIEWS_MAX], |row| row.get("interview"))?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// A person's free periods that overlap a range; `None` if they never saved hours. The periods are
/// not cut at the range's ends, so that slots do not move with it. `except` is being rescheduled.
pub fn free_time(
    db: &Connection,
    person: PersonId,
    range: Period,
    now: Time,
    except: Option<InterviewId>,
) -> Result<Option<FreeTime>, Fault> {
    free_time_ignoring(db, person, range, now, except.as_slice())
}

/// Like [`free_time`], as if these interviews did not exist.
pub fn free_time_ignoring(
    db: &Connection,
    person: PersonId,
    range: Period,
    now: Time,
    ignored: &[InterviewId],
) -> Result<Option<FreeTime>, Fault> {
    let Some((hours, _)) = hours(db, person)? else { return Ok(None) };
    // This covers the rest of the first and last local day, and the buffer.
    let around = range.widened(2 * DAY_MS);
    let mut busy = Vec::new();
    if let Some(calendar) = calendar(db, person)? {
        busy = busy_times(db, person, around)?;
        let is_outdated = calendar.is_outdated(now);
        let unknown_from = if is_outdated { around.from } else { calendar.summary.covers_until };
        busy.push(Period { from: unknown_from, until: Time(i64::MAX) });
    }
    let mut booked = interviews(db, person, around)?;
    booked.retain(|interview| !ignored.contains(&interview.id));
    let in_own_zone = |off: DayOff| local_days(&hours.time_zone, off.from, off.until);
    let closed = periods::merge(days_off(db)?.into_iter().filter_map(in_own_zone).collect());
    let mut periods = periods::subtract(&hours.free(range, &busy, &booked), &closed);
    periods.retain(|period| period.overlaps(range));
    let Availability { time_zone, buffer_minutes, daily_max, .. } = hours;
    Ok(Some(FreeTime { periods, time_zone, buffer_minutes, daily_max }))
}
