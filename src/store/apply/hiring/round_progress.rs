//! Stores candidates' way through the rounds, and keeps their places when the rounds are edited.

use greenroom_domain::command::Envelope;
use greenroom_domain::hiring::position::Round;
use greenroom_domain::hiring::rounds::RoundProgress;
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::schema_version::PLAN_CHANGES;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query;

/// Call it before the links of removed rounds end. It reads each of the position's candidates once,
/// archived ones too, because they may be reinstated.
pub(super) fn keep_places(
    db: &Connection,
    envelope: &Envelope,
    position: PositionId,
    old: &[Round],
    new: &[Round],
) -> ApplyResult<()> {
    let is_same = old.iter().map(|round| &round.id).eq(new.iter().map(|round| &round.id));
    if is_same || query::schema_version::current(db)? < PLAN_CHANGES {
        return Ok(());
    }
    for applicant in query::hiring::position::applicants(db, position)? {
        if let Some(found) = query::hiring::pipeline::application(db, position, applicant.person)? {
            let progress = found.progress_after_edit((old, new), envelope.at);
            if progress != *found.progress() {
                store(db, (position, found.person), &progress)?;
            }
        }
    }
    Ok(())
}

pub(super) fn store(
    db: &Connection,
    (position, person): (PositionId, PersonId),
    progress: &RoundProgress,
) -> ApplyResult<()> {
    db.prepare_cached("UPDATE applicant SET progress = ?3 WHERE position = ?1 AND person = ?2")?
        .execute(params![position, person, serde_json::to_string(progress)?])?;
    Ok(())
}
