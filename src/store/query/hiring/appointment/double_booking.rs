//! Finds the people and rooms that are booked for another interview at the same time.

use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::limit;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::Fault;
use crate::query::time;

/// A member of a live interview that is still to be held.
#[derive(Clone, Debug)]
pub struct Booking {
    /// The interview.
    pub interview: InterviewId,
    /// Its start.
    pub starts_at: Time,
    /// Its end.
    pub ends_at: Time,
    /// Its room, address or meeting link.
    pub place: Option<String>,
    /// The member.
    pub person: PersonId,
    /// Their name.
    pub display_name: String,
}

/// The bookings that overlap a period, earliest first. One that ends when it begins does not.
pub fn during(db: &Connection, from: Time, to: Time) -> Result<Vec<Booking>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT a.interview, a.starts_at, a.starts_at + a.minutes * 60000 AS ends_at, a.place,
             m.person, p.display_name
         FROM appointment AS a CROSS JOIN interview AS i CROSS JOIN member AS m
         CROSS JOIN person AS p
         WHERE a.starts_at > ?3 AND a.starts_at < ?2 AND a.starts_at + a.minutes * 60000 > ?1
         AND i.id = a.interview AND i.kind = 'live' AND i.state IN ('scheduled', 'lobby', 'live')
         AND m.interview = i.id AND p.id = m.person ORDER BY a.starts_at, a.interview, m.person",
    )?;
    let earliest = from.plus_ms(-i64::from(limit::INTERVIEW_MINUTES_MAX) * 60_000);
    let rows = statement.query_map(params![from.0, to.0, earliest.0], |row| {
        Ok(Booking {
            interview: row.get("interview")?,
            starts_at: time(row, "starts_at")?,
            ends_at: time(row, "ends_at")?,
            place: row.get("place")?,
            person: row.get("person")?,
            display_name: row.get("display_name")?,
        })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}
