//! Checks entity tags in log order, so that of two concurrent saves only one passes, and reopens
//! positions.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::id::PositionId;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::revision::RevisionCommand;
use rusqlite::Connection;

use super::{Applied, ApplyResult, RoomCache};
use crate::{audit, query};

pub(super) fn apply(
    db: &Connection,
    _rooms: &mut RoomCache,
    envelope: &Envelope,
    step: &RevisionCommand,
) -> ApplyResult<Applied> {
    match step {
        RevisionCommand::Require { record, if_match } => {
            if let Some(refusal) = query::revision::check(db, *record, if_match)? {
                return Err(refusal.into());
            }
        }
        RevisionCommand::Reopen { position } => reopen(db, envelope, *position)?,
    }
    Ok(Applied { outcome: Some(CommandOutcome::Done), events: None })
}

fn reopen(db: &Connection, envelope: &Envelope, position: PositionId) -> ApplyResult<()> {
    // A position has one total, because the difference between two could identify a candidate.
    if query::position::total(db, position)?.is_some() {
        let detail = "retention has deleted this position's candidates; open a new position";
        return Err(Refusal::conflict(detail).into());
    }
    let sql = "UPDATE position SET closed_at = NULL WHERE id = ?1 AND closed_at IS NOT NULL";
    if db.prepare_cached(sql)?.execute([position])? == 0 {
        return Err(Refusal::conflict("this position is already open").into());
    }
    audit::record(db, envelope, "position.reopen", position)?;
    Ok(())
}
