//! Applies the commands on practice reminders.
//!
//! **Invariant:** an email is queued in the transaction that schedules the next run, so a restart
//! or a new leader cannot repeat it.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::id::{JobAdId, PersonId};
use greenroom_domain::operations::mail::{PRACTICE_REMINDER, QueuedEmail};
use greenroom_domain::practice::reminder::{ReminderCommand, ReminderRun};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::PRACTICE_REMINDERS;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::apply::operations::outbox::emails::queue;
use crate::{Fault, query};

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    command: &ReminderCommand,
) -> ApplyResult<CommandOutcome> {
    match command {
        ReminderCommand::Enable { person, job_ad, time, time_zone, secret, next_at } => {
            enable(db, *person, *job_ad, envelope.at)?;
            db.execute(
                "INSERT INTO practice_reminder (person, minutes, time_zone, secret, next_at)
                 VALUES (?1, ?2, ?3, ?4, ?5)
                 ON CONFLICT (person) DO UPDATE SET minutes = ?2, time_zone = ?3, next_at = ?5",
                params![person, time.0, time_zone, secret, next_at.0],
            )?;
        }
        ReminderCommand::Disable { person, job_ad } => disable(db, *person, *job_ad)?,
        ReminderCommand::Run { runs } => {
            runs.iter().try_for_each(|one| run(db, envelope.at, one))?;
        }
    }
    Ok(CommandOutcome::Done)
}

/// Keeps the reminders of a second account's jobs running. The main account's time applies, if it
/// has one.
pub(in crate::apply) fn combine(db: &Connection, ids: [PersonId; 2]) -> Result<(), Fault> {
    if query::schema_version::current(db)? < PRACTICE_REMINDERS {
        return Ok(());
    }

    db.execute(
        "UPDATE practice_reminder AS own SET next_at = coalesce(own.next_at, other.next_at),
             sent_at = coalesce(max(own.sent_at, other.sent_at), own.sent_at, other.sent_at)
         FROM practice_reminder AS other WHERE own.person = ?2 AND other.person = ?1",
        ids,
    )?;
    db.execute("UPDATE OR IGNORE practice_reminder SET person = ?2 WHERE person = ?1", ids)?;
    Ok(())
}

fn enable(db: &Connection, person: PersonId, job: JobAdId, at: Time) -> ApplyResult<()> {
    let sql = "INSERT INTO job_plan (job_ad, person, reminder_set_at)
               SELECT id, person, ?3 FROM job_ad WHERE id = ?1 AND person = ?2
               ON CONFLICT (job_ad) DO UPDATE SET reminder_set_at = ?3";
    match db.execute(sql, params![job, person, at.0])? {
        0 => Err(Refusal::not_found("job ad").into()),
        _ => Ok(()),
    }
}

fn disable(db: &Connection, person: PersonId, job: Option<JobAdId>) -> Result<(), Fault> {
    db.prepare_cached(
        "UPDATE job_plan SET reminder_set_at = NULL WHERE job_ad IN (
             SELECT id FROM job_ad WHERE person = ?1 AND id = coalesce(?2, id))",
    )?
    .execute(params![person, job])?;
    Ok(())
}

fn run(db: &Connection, at: Time, run: &ReminderRun) -> ApplyResult<()> {
    let mut advance = db.prepare_cached(
        "UPDATE practice_reminder SET next_at = ?3, sent_at = coalesce(?4, sent_at)
         WHERE person = ?1 AND next_at = ?2",
    )?;
    let (next_at, sent_at) = (run.next_at.map(|next| next.0), run.sends.then_some(at.0));
    if advance.execute(params![run.person, run.due_at.0, next_at, sent_at])? == 0 {
        return Ok(());
    }

    run.ended.iter().try_for_each(|job| disable(db, run.person, Some(*job)))?;
    if run.sends {
        queue(db, at, &QueuedEmail::new(PRACTICE_REMINDER, run.person))?;
    }
    Ok(())
}
