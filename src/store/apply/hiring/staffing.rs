//! Applies the commands that change who does the work.

mod handover;
mod panels;

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::hiring::staffing::StaffingCommand;
use greenroom_domain::refusal::Refusal;
use rusqlite::Connection;

use crate::apply::{ApplyResult, RoomCache, accounts};

pub(in crate::apply) fn apply(
    db: &Connection,
    cache: &mut RoomCache,
    envelope: &Envelope,
    step: &StaffingCommand,
) -> ApplyResult<CommandOutcome> {
    let author = envelope.by.ok_or_else(|| Refusal::denied("only a person can do this"))?;
    let author = accounts::existing(db, author)?;
    let result = match step {
        StaffingCommand::SetOwner { position, owner } => {
            handover::change_owner(db, envelope, &author, (*position, *owner))
        }
        StaffingCommand::Decline { interview, declined } => {
            let panel = panels::upcoming(db, *interview, author.id)?;
            panels::decline(db, envelope, (&panel, author.id), *declined)
        }
        StaffingCommand::Substitute { interview, leaves, joins } => {
            let panel = panels::upcoming(db, *interview, author.id)?;
            panels::substitute(db, cache, envelope, &panel, (*leaves, *joins))
        }
        StaffingCommand::HandOver(part) => handover::apply(db, cache, envelope, author.id, part),
    };
    // The savepoint rolls back the rows, but a cached room may reflect earlier steps.
    result.inspect_err(|_| cache.clear())?;
    Ok(CommandOutcome::Done)
}
