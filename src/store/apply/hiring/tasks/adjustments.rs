//! Stores a candidate's request for adjustments, raises its alert, and lengthens appointments.
//!
//! **Invariant:** extra time is always computed from the planned length, so it never compounds.

use greenroom_domain::hiring::candidate_requests::Adjustments;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::room::Room;
use greenroom_domain::schema_version::BOOKING;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query;
use crate::query::hiring::position_access;
use crate::query::hiring::tasks::adjustments::{self, alert_id};

/// Applies a request to every interview of an application that has not started.
pub(in crate::apply) fn request(
    db: &Connection,
    at: Time,
    (position, person): (PositionId, PersonId),
    wanted: &Adjustments,
) -> ApplyResult<()> {
    let ahead = adjustments::interviews_ahead(db, position, person)?;
    for interview in &ahead {
        store(db, at, (*interview, person), wanted)?;
        set_length(db, at, *interview, None)?;
    }
    let before = adjustments::of_application(db, position, person)?;
    if before.map(|request| request.adjustments).unwrap_or_default() == *wanted {
        return Ok(());
    }
    let key = [person.to_string(), position.to_string()];
    if wanted.is_empty() {
        db.execute("DELETE FROM adjustment_request WHERE person = ?1 AND position = ?2", key)?;
        db.execute("DELETE FROM alert WHERE id = ?1", [alert_id(person, position)])?;
    } else {
        db.execute(
            "INSERT INTO adjustment_request (person, position, body, at) VALUES (?1, ?2, ?3, ?4)
             ON CONFLICT DO UPDATE SET body = excluded.body, at = excluded.at",
            params![key[0], key[1], serde_json::to_string(wanted)?, at.0],
        )?;
        raise(db, at, person, (Some(position), None))?;
    }
    Ok(())
}

/// Applies a request that was made on the page of one interview.
pub(in crate::apply) fn request_in(
    db: &Connection,
    at: Time,
    (room, person): (&Room, PersonId),
    wanted: &Adjustments,
) -> ApplyResult<()> {
    let interview = room.plan.id;
    let before = query::hiring::guest_request::adjustments(db, interview, person)?;
    store(db, at, (interview, person), wanted)?;
    let is_ahead = room.started_at.is_none() && !room.state.is_over();
    if !is_ahead || query::schema_version::current(db)? < BOOKING {
        return Ok(());
    }
    if let Some(position) = application_of(db, interview, person)? {
        return request(db, at, (position, person), wanted);
    }
    if wanted.is_empty() {
        db.execute("DELETE FROM alert WHERE id = ?1", [alert_id(person, interview)])?;
    } else if before != *wanted {
        raise(db, at, person, (None, Some(interview)))?;
    }
    set_length(db, at, interview, None)
}

/// Gives a new appointment the adjustments of its application, so that a candidate asks only once.
pub(in crate::apply) fn inherit(
    db: &Connection,
    interview: InterviewId,
    at: Time,
) -> ApplyResult<()> {
    if query::schema_version::current(db)? < BOOKING {
        return Ok(());
    }
    // A later revision has the length that staff chose.
    let new = query::hiring::appointment::of(db, interview)?.filter(|stored| stored.sequence == 0);
    let Some(appointment) = new.map(|stored| stored.appointment) else { return Ok(()) };
    let mut planned = None;
    for person in query::interviews::interview::candidates(db, interview)? {
        let Some(position) = application_of(db, interview, person)? else { continue };
        let Some(found) = adjustments::of_application(db, position, person)? else { continue };
        store(db, at, (interview, person), &found.adjustments)?;
        // An interpreter or a room has to be arranged for each interview.
        if found.is_arranged && !found.adjustments.note.is_empty() {
            raise(db, at, person, (Some(position), None))?;
        }
        // Booked slots, and staff who know of the request, include the extra time already.
        let rounds = query::hiring::position::rounds(db, position)?;
        let round = rounds.iter().find(|round| Some(&round.id) == appointment.round.as_ref());
        planned = round
            .map(|round| round.minutes)
            .filter(|minutes| found.adjustments.extend(*minutes) == appointment.minutes);
    }
    set_length(db, at, interview, planned)
}

/// The position, if its hiring team chose this candidate for the interview. Any interviewer can add
/// a person to an interview, which must not read or change that person's application.
fn application_of(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
) -> ApplyResult<Option<PositionId>> {
    let Some(position) = position_access::position_of(db, interview)? else { return Ok(None) };
    let applies = query::hiring::position::has_applicant(db, position, person)?
        && !position_access::is_unassigned(db, interview, person)?;
    Ok(applies.then_some(position))
}

fn store(
    db: &Connection,
    at: Time,
    (interview, person): (InterviewId, PersonId),
    wanted: &Adjustments,
) -> ApplyResult<()> {
    let body = serde_json::to_string(wanted)?;
    db.prepare_cached(
        "INSERT OR REPLACE INTO adjustment (interview, person, body, at) VALUES (?1, ?2, ?3, ?4)",
    )?
    .execute(params![interview, person, body, at.0])?;
    Ok(())
}

/// Opens the alert. One that is still open sends no second email.
fn raise(
    db: &Connection,
    at: Time,
    person: PersonId,
    (position, interview): (Option<PositionId>, Option<InterviewId>),
) -> ApplyResult<()> {
    let position = position.map(|id| id.to_string());
    let interview = interview.map(|id| id.to_string());
    let id = alert_id(person, position.as_deref().or(interview.as_deref()).unwrap_or_default());
    db.execute(
        "INSERT INTO alert (id, kind, person, position, interview, at, assignee)
         VALUES (?1, 'adjustment', ?2, ?3, ?4, ?5, coalesce(
             (SELECT owner FROM interview WHERE id = ?4),
             (SELECT s.person FROM adjustment AS j CROSS JOIN appointment AS a USING (interview)
              CROSS JOIN interview_scheduler AS s USING (interview)
              WHERE j.person = ?2 AND a.position = ?3 ORDER BY a.starts_at DESC, a.interview),
             (SELECT by FROM booking_link WHERE person = ?2 AND position = ?3
              ORDER BY sent_at DESC, round)))
         ON CONFLICT (id) DO UPDATE SET at = excluded.at, assignee = excluded.assignee, done = 0,
         notified = notified AND NOT done",
        params![id, person, position, interview, at.0],
    )?;
    Ok(())
}

/// Gives an appointment the longest extra time that one of its candidates requested.
fn set_length(
    db: &Connection,
    at: Time,
    interview: InterviewId,
    planned: Option<u32>,
) -> ApplyResult<()> {
    let Some(stored) = query::hiring::appointment::of(db, interview)? else { return Ok(()) };
    let (more_time, applied): (u32, u32) = db
        .prepare_cached(
            "SELECT coalesce(max(body ->> 'more_time'), 0),
                 coalesce((SELECT percent FROM extra_time WHERE interview = ?1), 0)
             FROM adjustment JOIN member USING (interview, person) WHERE interview = ?1",
        )?
        .query_row([interview], |row| Ok((row.get(0)?, row.get(1)?)))?;
    // Editing the note must not undo a length that staff have set since.
    if more_time == applied {
        return Ok(());
    }
    let planned = planned.or(adjustments::planned_minutes(db, interview)?);
    let planned = planned.unwrap_or(stored.appointment.minutes);
    db.execute("DELETE FROM extra_time WHERE interview = ?1", [interview])?;
    if more_time > 0 {
        db.execute(
            "INSERT INTO extra_time VALUES (?1, ?2, ?3)",
            params![interview, planned, more_time],
        )?;
    }
    let minutes = Adjustments { more_time, ..Adjustments::default() }.extend(planned);
    db.execute(
        "UPDATE appointment SET minutes = ?2, sequence = sequence + 1, changed_at = ?3
         WHERE interview = ?1 AND minutes <> ?2",
        params![interview, minutes, at.0],
    )?;
    Ok(())
}
