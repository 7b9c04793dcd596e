//! Applies the commands on changes to scheduled interviews, reminders and decision emails.

pub(in crate::apply) mod decision_emails;
pub(in crate::apply) mod invitations;
mod panel;
mod untold;

use greenroom_domain::command::{CommandOutcome, Envelope, ScheduleCommand};
use rusqlite::Connection;

use crate::apply::{ApplyResult, RoomCache};

pub(in crate::apply) fn apply(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    step: &ScheduleCommand,
) -> ApplyResult<CommandOutcome> {
    match step {
        ScheduleCommand::ChangePanel { interview, add, remove, lead } => {
            // The savepoint rolls back the rows, but the cached room may reflect earlier steps.
            panel::change(db, rooms, envelope, *interview, (add, remove), *lead)
                .inspect_err(|_| rooms.clear())?;
        }
        ScheduleCommand::EnableEmail { enabled: true } => {
            db.execute("INSERT OR IGNORE INTO email_enabled VALUES (1)", [])?;
        }
        ScheduleCommand::EnableEmail { enabled: false } => {
            db.execute("DELETE FROM email_enabled", [])?;
            crate::apply::operations::outbox::lifecycle::server_removed(db)?;
        }
        ScheduleCommand::Remind { starts_by, interviews, scorecards } => {
            invitations::remind(db, envelope.at, (interviews, *starts_by), scorecards)?;
        }
        ScheduleCommand::EmailCandidates { position, emails } => {
            decision_emails::queue(db, envelope, *position, emails, None, None)?;
        }
    }
    Ok(CommandOutcome::Done)
}
