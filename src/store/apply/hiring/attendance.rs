//! Records who did not attend an interview, and undoes such records.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::hiring::appointment::Appointment;
use greenroom_domain::hiring::attendance::{
    ABSENCE_REASON, AttendanceCommand, AttendanceKind, EARLY_MS, ENTRIES_PER_PERSON_MAX,
};
use greenroom_domain::hiring::scorecard::Card;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::event::{Event, EventKind};
use greenroom_domain::interviews::interview::{InterviewKind, InterviewState, MemberRole};
use greenroom_domain::interviews::room::{self, Room};
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::FAITHFUL_UNDO;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::{scorecards, stale_rows};
use crate::apply::interviews::{rooms, transcript_files};
use crate::apply::{Applied, ApplyResult, RoomCache, accounts};
use crate::query::hiring::{attendance, position_access, scorecard};
use crate::{audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    step: &AttendanceCommand,
) -> ApplyResult<Applied> {
    let interview = step.interview();
    let unknown = || Refusal::not_found("interview");
    let author = accounts::existing(db, envelope.by.ok_or_else(unknown)?)?;
    let author = position_access::acting_in(db, interview, author)?;
    // The room is not put back, so that its next command loads it anew.
    let mut room = cache.take(db, interview)?.ok_or_else(unknown)?;
    check(db, &author, &room, step)?;

    let event = match *step {
        AttendanceCommand::SetMissed { missed: true, .. } => miss(db, envelope, &mut room)?,
        AttendanceCommand::SetMissed { missed: false, .. } => {
            if attendance::is_missed(db, interview)? {
                record(db, envelope, &room, AttendanceKind::MissedUndone, None)?;
            }
            None
        }
        AttendanceCommand::SetAbsent { person, absent, .. } => {
            if attendance::absent(db, interview)?.contains(&person) != absent {
                let change = if absent { excuse } else { recall };
                change(db, envelope, &room, person)?;
            }
            None
        }
        AttendanceCommand::UndoHeld { .. } if room.state == InterviewState::Finished => {
            check_empty(db, interview)?;
            record(db, envelope, &room, AttendanceKind::HeldUndone, None)?;
            Some(reopen(db, envelope, &mut room)?)
        }
        AttendanceCommand::UndoHeld { .. } => None,
    };

    for candidate in query::interviews::interview::candidates(db, interview)? {
        stale_rows::mark_person(db, candidate)?;
    }
    let events = event.map(|event| (interview, vec![event]));
    Ok(Applied { outcome: Some(CommandOutcome::Done), events })
}

/// Ends the absences of interviewers if the appointment that is about to be stored has a new time.
pub(super) fn follow_move(
    db: &Connection,
    before: &Room,
    appointment: &Appointment,
    at: Time,
) -> ApplyResult<()> {
    if before.plan.scheduled_at == Some(appointment.starts_at) {
        return Ok(());
    }
    for person in attendance::absent(db, before.plan.id)? {
        reopen_card(db, before.plan.id, person)?;
        insert(db, before, (AttendanceKind::AbsentLapsed, Some(person)), None, at)?;
    }
    Ok(())
}

/// Any interviewer reports on the candidate and on themselves. A colleague's absence is for the
/// lead and the hiring team.
fn check(
    db: &Connection,
    author: &Person,
    room: &Room,
    step: &AttendanceCommand,
) -> ApplyResult<()> {
    let is_about_colleague =
        matches!(step, AttendanceCommand::SetAbsent { person, .. } if *person != author.id);
    if is_about_colleague || room.part(author.id) != Some(MemberRole::Interviewer) {
        may(author, AccessRequest::Room(RoomPermission::Arrange, room))?;
    }
    if room.plan.kind != InterviewKind::Live || room.state == InterviewState::Cancelled {
        let detail = "attendance is recorded only for a live interview that is not cancelled";
        return Err(Refusal::conflict(detail).into());
    }

    let history = attendance::history(db, room.plan.id)?;
    if history.iter().filter(|entry| entry.by == Some(author.id)).count() >= ENTRIES_PER_PERSON_MAX
    {
        return Err(Refusal::conflict(format!(
            "you can change the attendance of an interview at most {ENTRIES_PER_PERSON_MAX} \
             times; ask a colleague"
        ))
        .into());
    }
    Ok(())
}

fn check_due(room: &Room, now: Time) -> Result<(), Refusal> {
    let is_due = room.plan.scheduled_at.is_none_or(|start| start <= now.plus_ms(EARLY_MS));
    if is_due || room.started_at.is_some() {
        return Ok(());
    }
    Err(Refusal::conflict("this interview is still ahead; reschedule, decline or cancel it"))
}

fn check_empty(db: &Connection, interview: InterviewId) -> ApplyResult<()> {
    if attendance::has_content(db, interview)? {
        let detail = "this interview has a scorecard, a decision, a transcript or the candidate's \
                      code, so it counts as held; schedule another one if you need it";
        return Err(Refusal::conflict(detail).into());
    }
    Ok(())
}

/// An interviewer may have started the room, and waited in vain.
fn miss(db: &Connection, envelope: &Envelope, room: &mut Room) -> ApplyResult<Option<Event>> {
    if room.plan.scheduled_at.is_none() {
        let detail = "an interview without a time cannot be missed; cancel it instead";
        return Err(Refusal::conflict(detail).into());
    }
    check_due(room, envelope.at)?;
    check_empty(db, room.plan.id)?;

    record(db, envelope, room, AttendanceKind::Missed, None)?;
    room.started_at.is_some().then(|| reopen(db, envelope, room)).transpose()
}

/// Returns a started or finished interview to its appointment. Notes and drafts stay.
fn reopen(db: &Connection, envelope: &Envelope, room: &mut Room) -> ApplyResult<Event> {
    let interview = room.plan.id;
    if room.report_ready {
        transcript_files::check_not_held(db, interview)?;
        db.prepare_cached("DELETE FROM report WHERE interview = ?1")?.execute([interview])?;
    }

    let what = EventKind::Reset {};
    let event = Event { seq: room.last_seq + 1, at: envelope.at, by: envelope.by, what };
    room::fold(room, &event);
    rooms::write_event(db, interview, &event)?;
    rooms::write_room(db, room)?;

    for sql in [
        "UPDATE question SET asked_seq = NULL, skipped_seq = NULL WHERE interview = ?1",
        "DELETE FROM open_member WHERE interview = ?1
         AND person IN (SELECT person FROM member WHERE interview = ?1)",
        "INSERT INTO open_member SELECT * FROM unsettled_member WHERE interview = ?1",
    ] {
        db.prepare_cached(sql)?.execute([interview])?;
    }
    Ok(event)
}

/// Closes the scorecard of an interviewer who did not attend.
fn excuse(db: &Connection, envelope: &Envelope, room: &Room, person: PersonId) -> ApplyResult<()> {
    let interview = room.plan.id;
    check_due(room, envelope.at)?;
    if !scorecard::standing(db, interview)?.missing(room).contains(&person) {
        let detail = "no scorecard is due from this person; reload the page";
        return Err(Refusal::conflict(detail).into());
    }
    if !attendance::has_other_attendee(db, room, person)? {
        let detail = "if no interviewer attended, the interview did not take place; reschedule or \
                      cancel it";
        return Err(Refusal::conflict(detail).into());
    }

    // Two statements, because the open memberships follow only a change of state.
    db.prepare_cached(
        "INSERT OR IGNORE INTO scorecard (interview, person, state, body, private_note, saved_at)
         VALUES (?1, ?2, 'draft', ?3, '', ?4)",
    )?
    .execute(params![
        interview,
        person,
        serde_json::to_string(&Card::default())?,
        envelope.at.0
    ])?;
    db.prepare_cached(
        "UPDATE scorecard SET state = 'declined', submitted_at = ?3, reason = ?4
         WHERE interview = ?1 AND person = ?2",
    )?
    .execute(params![interview, person, envelope.at.0, ABSENCE_REASON])?;
    record(db, envelope, room, AttendanceKind::Absent, Some(person))
}

/// Undoes [`excuse`], unless the interviewer has read the other scorecards since.
fn recall(db: &Connection, envelope: &Envelope, room: &Room, person: PersonId) -> ApplyResult<()> {
    let interview = room.plan.id;
    let progress = scorecard::standing(db, interview)?;
    let was_over =
        progress.is_wait_over || query::hiring::scorecard_wait::was_resumed(db, interview)?;
    let could_read = was_over && scorecard::was_manager_since_first_card(db, interview, person)?;
    if could_read || progress.looked.contains(&person) {
        let detail = "this interviewer could read the other scorecards, and can no longer rate";
        return Err(Refusal::conflict(detail).into());
    }
    if progress.is_complete(room) {
        scorecards::record_cards_open(db, interview, envelope.at)?;
    }

    // The absence made this scorecard, so its author has not begun one.
    let sql = "SELECT 1 FROM scorecard WHERE interview = ?1 AND person = ?2 AND state = 'declined'
               AND saved_at = submitted_at AND body = ?3 AND private_note = ''";
    let blank = serde_json::to_string(&Card::default())?;
    let is_unwritten = db.prepare_cached(sql)?.exists(params![interview, person, blank])?;

    reopen_card(db, interview, person)?;
    if is_unwritten && query::schema_version::current(db)? >= FAITHFUL_UNDO {
        db.prepare_cached("DELETE FROM scorecard WHERE interview = ?1 AND person = ?2")?
            .execute(params![interview, person])?;
    }
    record(db, envelope, room, AttendanceKind::AbsentUndone, Some(person))
}

fn reopen_card(db: &Connection, interview: InterviewId, person: PersonId) -> ApplyResult<()> {
    db.prepare_cached(
        "UPDATE scorecard SET state = 'draft', submitted_at = NULL, reason = NULL
         WHERE interview = ?1 AND person = ?2 AND state = 'declined'",
    )?
    .execute(params![interview, person])?;
    Ok(())
}

fn record(
    db: &Connection,
    envelope: &Envelope,
    room: &Room,
    kind: AttendanceKind,
    person: Option<PersonId>,
) -> ApplyResult<()> {
    insert(db, room, (kind, person), envelope.by, envelope.at)?;
    Ok(audit::record(db, envelope, "interview.attendance", room.plan.id)?)
}

fn insert(
    db: &Connection,
    room: &Room,
    (kind, person): (AttendanceKind, Option<PersonId>),
    by: Option<PersonId>,
    at: Time,
) -> ApplyResult<()> {
    let starts_at = room.plan.scheduled_at.map(|start| start.0);
    db.prepare_cached(
        "INSERT INTO attendance (interview, number, kind, person, starts_at, by, at)
         SELECT ?1, coalesce(max(number), 0) + 1, ?2, ?3, ?4, ?5, ?6
         FROM attendance WHERE interview = ?1",
    )?
    .execute(params![room.plan.id, kind.as_str(), person, starts_at, by, at.0])?;
    Ok(())
}
