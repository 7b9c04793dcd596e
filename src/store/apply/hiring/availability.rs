//! Stores interviewers' hours, calendar addresses and busy times, and the days off.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::hiring::availability::{
    Availability, AvailabilityCommand, DAYS_OFF_MAX, DayOff,
};
use greenroom_domain::hiring::tasks::AlertKind;
use greenroom_domain::id::PersonId;
use greenroom_domain::periods::Period;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Day;
use rusqlite::{Connection, params};

use super::alerts::{self, NewAlert};
use crate::apply::{Applied, ApplyResult, RoomCache};
use crate::{audit, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    _rooms: &mut RoomCache,
    envelope: &Envelope,
    step: &AvailabilityCommand,
) -> ApplyResult<Applied> {
    let now = envelope.at.0;
    match step {
        AvailabilityCommand::SetHours { person, hours, base_revision } => {
            set_hours(db, *person, hours, *base_revision)?;
        }
        AvailabilityCommand::ConnectCalendar { person, url, busy } => {
            let key = existing(db, *person)?;
            disconnect(db, &key)?;
            db.execute(
                "INSERT INTO external_calendar VALUES (?1, ?2, ?3, ?3, NULL, NULL, ?4)",
                params![key, url, now, serde_json::to_string(&busy.summary)?],
            )?;
            change_busy_times(db, &key, &[], &busy.periods)?;
            audit::record(db, envelope, "calendar.connect", &key)?;
        }
        AvailabilityCommand::ChangeCalendarHosts { allow, remove } => {
            super::calendar_hosts::change(db, envelope, allow, remove)?;
        }
        AvailabilityCommand::ChangeDaysOff { add, remove } => change_days_off(db, add, remove)?,
        AvailabilityCommand::DisconnectCalendar { person } => {
            let key = person.to_string();
            if disconnect(db, &key)? {
                audit::record(db, envelope, "calendar.disconnect", &key)?;
            }
        }
        AvailabilityCommand::UpdateCalendar { person, previous_check, removed, added, summary } => {
            let key = person.to_string();
            let updated = db.execute(
                "UPDATE external_calendar
                 SET checked_at = ?3, read_at = ?3, failing_since = NULL, problem = NULL, body = ?4
                 WHERE person = ?1 AND checked_at = ?2",
                params![key, previous_check.0, now, serde_json::to_string(summary)?],
            )?;
            if updated > 0 {
                alerts::clear(db, AlertKind::Calendar, person)?;
                change_busy_times(db, &key, removed, added)?;
            }
        }
        AvailabilityCommand::RecordCalendarFailure { person, previous_check, problem } => {
            let worked = "SELECT 1 FROM external_calendar
                          WHERE person = ?1 AND checked_at = ?2 AND failing_since IS NULL";
            if db.prepare_cached(worked)?.exists(params![person, previous_check.0])? {
                alerts::raise(db, envelope.at, &NewAlert::personal(AlertKind::Calendar, *person))?;
            }
            let problem = serde_json::to_value(problem)?;
            db.execute(
                "UPDATE external_calendar
                 SET checked_at = ?3, failing_since = coalesce(failing_since, ?3), problem = ?4
                 WHERE person = ?1 AND checked_at = ?2",
                params![person, previous_check.0, now, problem.as_str()],
            )?;
        }
    }
    Ok(Applied { outcome: Some(CommandOutcome::Done), events: None })
}

/// The key of a person who has not been erased since the request.
fn existing(db: &Connection, person: PersonId) -> ApplyResult<String> {
    query::accounts::person::by_id(db, person)?.ok_or_else(|| Refusal::not_found("person"))?;
    Ok(person.to_string())
}

fn change_days_off(db: &Connection, add: &[DayOff], remove: &[(Day, Day)]) -> ApplyResult<()> {
    for (from, until) in remove {
        db.prepare_cached("DELETE FROM day_off WHERE first_day = ?1 AND last_day = ?2")?
            .execute([from.0, until.0])?;
    }
    for DayOff { from, until, name } in add {
        db.prepare_cached("INSERT OR REPLACE INTO day_off VALUES (?1, ?2, ?3)")?
            .execute(params![from.0, until.0, name])?;
    }
    if query::hiring::availability::days_off(db)?.len() > DAYS_OFF_MAX {
        let detail = format!("the list can have {DAYS_OFF_MAX} entries; remove past ones");
        let key = ErrorKey::TooManyDaysOff { max: DAYS_OFF_MAX };
        return Err(Refusal::field("add", detail).with_key(key).into());
    }
    Ok(())
}

fn set_hours(
    db: &Connection,
    person: PersonId,
    hours: &Availability,
    base_revision: Option<u32>,
) -> ApplyResult<()> {
    let key = existing(db, person)?;
    let revision =
        query::hiring::availability::hours(db, person)?.map_or(0, |(_, revision)| revision);
    if base_revision.is_some_and(|base| base != revision) {
        let detail = "these hours were changed in another tab; read them and save again";
        return Err(Refusal::conflict(detail).into());
    }
    db.execute(
        "INSERT OR REPLACE INTO availability VALUES (?1, ?2, ?3, ?4)",
        params![key, revision.saturating_add(1), hours.has_hours(), serde_json::to_string(hours)?],
    )?;
    if hours.has_hours() {
        alerts::clear(db, AlertKind::Hours, person)?;
    }
    Ok(())
}

/// Returns whether the person had a calendar.
fn disconnect(db: &Connection, person: &str) -> ApplyResult<bool> {
    alerts::clear(db, AlertKind::Calendar, person)?;
    db.execute("DELETE FROM busy_time WHERE person = ?1", [person])?;
    Ok(db.execute("DELETE FROM external_calendar WHERE person = ?1", [person])? > 0)
}

fn change_busy_times(
    db: &Connection,
    person: &str,
    removed: &[Period],
    added: &[Period],
) -> ApplyResult<()> {
    let mut delete = db.prepare("DELETE FROM busy_time WHERE person = ?1 AND ends_at = ?2")?;
    for period in removed {
        delete.execute(params![person, period.until.0])?;
    }
    let mut insert = db.prepare("INSERT INTO busy_time VALUES (?1, ?2, ?3)")?;
    for period in added {
        insert.execute(params![person, period.until.0, period.from.0])?;
    }
    Ok(())
}
