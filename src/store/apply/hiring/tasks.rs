//! Applies the commands on alerts.

pub(super) mod adjustments;
pub(in crate::apply) mod messages;

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::hiring::tasks::{ALERT_EVENT, AlertEmail, AlertKind, TaskCommand};
use greenroom_domain::operations::mail::QueuedEmail;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::operations::outbox;
use crate::apply::{Applied, ApplyResult, RoomCache};
use crate::query::hiring::tasks::alerts;
use crate::query::hiring::tasks::messages::{emails, may_email};

pub(in crate::apply) fn apply(
    db: &Connection,
    _rooms: &mut RoomCache,
    envelope: &Envelope,
    step: &TaskCommand,
) -> ApplyResult<Applied> {
    match step {
        TaskCommand::Mark { alert, at, done } => {
            let sql = "UPDATE alert SET done = ?3 WHERE id = ?1 AND at = ?2";
            if db.execute(sql, params![alert, at.0, done])? == 0 {
                let detail = "this task has changed since you read it; read it again";
                return Err(Refusal::conflict(detail).into());
            }
        }
        TaskCommand::Notify { emails } => {
            emails.iter().try_for_each(|email| notify(db, envelope.at, email))?;
        }
    }
    Ok(Applied { outcome: Some(CommandOutcome::Done), events: None })
}

/// Records the email together with its delivery, so that a new leader does not repeat it.
fn notify(db: &Connection, at: Time, email: &AlertEmail) -> ApplyResult<()> {
    let sql = "UPDATE alert SET notified = 1 WHERE id = ?1 AND NOT notified";
    let is_first = db.prepare_cached(sql)?.execute([&email.alert])? > 0;
    let Some((to, alert)) = email.to.zip(alerts::by_id(db, &email.alert)?) else { return Ok(()) };
    let is_due = match alert.kind {
        AlertKind::Message => may_email(&emails(db, &alert)?, to, at),
        _ => is_first,
    };
    if !is_due {
        return Ok(());
    }
    let queued = QueuedEmail {
        position: alert.position,
        interview: alert.interview,
        candidate: Some(alert.person).filter(|person| *person != to),
        reference: alert.id,
        ..QueuedEmail::new(ALERT_EVENT, to)
    };
    outbox::emails::queue(db, at, &queued)
}
