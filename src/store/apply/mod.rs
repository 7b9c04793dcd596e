//! The state machine: applies commands, and is the only code that changes domain rows.
//!
//! **Invariant:** the result depends only on the rows and the command: no clock, randomness or hash
//! map order. Applying the same journal twice gives equal databases.
//!
//! **Invariant:** a refused command changes nothing, so its idempotency key stays unused.
//!
//! **Invariant:** the idempotency record is written in the same transaction as the effect.

// The areas, which ARCHITECTURE.md describes.
mod accounts;
mod groups;
mod hiring;
mod interviews;
pub(crate) mod operations;
mod practice;

// What all areas need.
mod dispatch;
mod file_store;
mod idempotency;
mod language;
mod revision;
mod schema_version;
#[cfg(test)]
mod tests;
mod uploaded_files;

use greenroom_domain::command::{Command, CommandOutcome, CvCommand, ENVELOPE_VERSION, Envelope};
use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::event::Event;
use greenroom_domain::interviews::room::RoomCommand;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, Transaction};

use self::dispatch::dispatch;
use self::idempotency::{recall, remember};
pub(super) use self::interviews::room_cache::RoomCache;
use super::{Fault, query};

/// Why a command was aborted.
enum ApplyError {
    Refused(Refusal),
    /// A schema constraint failed, which means that a check is missing.
    Misfit(rusqlite::Error),
    Fault(Fault),
}

type ApplyResult<T> = Result<T, ApplyError>;

/// How an aborted command is rolled back.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RollbackMode {
    /// Room and pad commands get no savepoint, which would add a fifth to their cost. They are
    /// validated before any write; if one still aborts, the batch is applied again with savepoints.
    Usual,
    /// Each command has a savepoint.
    Savepoints,
}

/// Applies one command in the batch's transaction. `None` if it aborted without a savepoint.
pub(super) fn apply(
    tx: &Transaction<'_>,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    rollback_mode: RollbackMode,
) -> Result<Option<Applied>, Fault> {
    if envelope.v > ENVELOPE_VERSION {
        return Err(Fault::plain(format!(
            "the log has a command of version {}, but this Greenroom supports only \
             {ENVELOPE_VERSION}; upgrade this node",
            envelope.v
        )));
    }
    if let Some(idempotency) = &envelope.once
        && let Some(outcome) = recall(tx, idempotency, envelope.at)?
    {
        return Ok(Some(Applied { outcome: Some(outcome), events: None }));
    }
    let savepoint = rollback_mode == RollbackMode::Savepoints
        || !matches!(envelope.command, Command::Room { .. } | Command::Pad(_));
    // A fault leaves the savepoint open, and the whole batch is rolled back.
    if savepoint {
        run(tx, "SAVEPOINT command")?;
    }
    let refusal = match dispatch(tx, rooms, envelope) {
        Ok(applied) => {
            hiring::pipeline_index::follow(tx, envelope, &applied)?;
            hiring::intake::follow(tx, envelope)?;
            if let (Some(idempotency), Some(outcome)) = (&envelope.once, &applied.outcome) {
                remember(tx, idempotency, outcome, envelope.at)?;
            }
            if savepoint {
                run(tx, "RELEASE command")?;
            }
            return Ok(Some(applied));
        }
        Err(ApplyError::Fault(fault)) => return Err(fault),
        Err(ApplyError::Refused(refusal)) => refusal,
        Err(ApplyError::Misfit(_)) if !savepoint => return Ok(None),
        Err(ApplyError::Misfit(error)) => {
            // This is deterministic, so every node refuses it. A fault would stop them all, again
            // at every restart, because the entry stays in the log.
            let request_id = envelope.request_id.as_deref();
            tracing::error!(%error, request_id, "a command violates a database constraint");
            Refusal::conflict("this conflicts with the stored data; nothing was changed")
        }
    };
    if savepoint {
        undo(tx)?;
    }
    Ok(Some(Applied { outcome: Some(CommandOutcome::Refused { refusal }), events: None }))
}

/// Whether a command only saves a text. These are frequent, write a few rows, and never change an
/// invitation.
pub(super) fn is_small_edit(command: &Command) -> bool {
    use RoomCommand::{Answer, Ask, Note, Say};
    match command {
        Command::Room { act: room_command, .. } => {
            matches!(**room_command, Ask { .. } | Say { .. } | Answer { .. } | Note { .. })
        }
        command => matches!(command, Command::Pad(_) | Command::Cv(CvCommand::SetContext { .. })),
    }
}

fn undo(db: &Connection) -> Result<(), Fault> {
    run(db, "ROLLBACK TO command")?;
    run(db, "RELEASE command")
}

/// Runs a cached statement.
fn run(db: &Connection, sql: &str) -> Result<(), Fault> {
    db.prepare_cached(sql)?.execute([])?;
    Ok(())
}

impl From<Refusal> for ApplyError {
    fn from(refusal: Refusal) -> ApplyError {
        ApplyError::Refused(refusal)
    }
}

impl From<Fault> for ApplyError {
    fn from(fault: Fault) -> ApplyError {
        ApplyError::Fault(fault)
    }
}

impl From<rusqlite::Error> for ApplyError {
    fn from(error: rusqlite::Error) -> ApplyError {
        match error.sqlite_error_code() {
            Some(rusqlite::ErrorCode::ConstraintViolation) => ApplyError::Misfit(error),
            _ => ApplyError::Fault(error.into()),
        }
    }
}

impl From<serde_json::Error> for ApplyError {
    fn from(error: serde_json::Error) -> ApplyError {
        ApplyError::Fault(error.into())
    }
}

/// The result of applying an entry.
#[derive(Debug, Default)]
pub struct Applied {
    /// The outcome of a command.
    pub outcome: Option<CommandOutcome>,
    /// The room and its new events.
    pub events: Option<(InterviewId, Vec<Event>)>,
}

impl From<CommandOutcome> for Applied {
    fn from(outcome: CommandOutcome) -> Self {
        Self { outcome: Some(outcome), events: None }
    }
}
