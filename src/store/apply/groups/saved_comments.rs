//! Keeps the texts that a coach has saved for reuse.

use greenroom_domain::accounts::person::Person;
use greenroom_domain::groups::hand_in::SAVED_COMMENTS_MAX;
use greenroom_domain::id::{CoachCommentId, PersonId};
use greenroom_domain::permission::{AccessRequest, GroupPermission, may};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query::groups;

/// Returns the text's id, which is the earlier one if it is saved already.
pub(super) fn save(
    db: &Connection,
    coach: &Person,
    id: CoachCommentId,
    text: &str,
) -> ApplyResult<CoachCommentId> {
    may(coach, AccessRequest::Group(GroupPermission::Create, groups::access(db, coach.id, None)?))?;

    let saved = groups::comment::saved(db, coach.id)?;
    if let Some((earlier, ..)) = saved.iter().find(|(_, it, _)| it == text) {
        return Ok(*earlier);
    }
    if saved.len() >= SAVED_COMMENTS_MAX {
        let detail = format!("you can save {SAVED_COMMENTS_MAX} comments; remove one first");
        return Err(Refusal::conflict(detail).into());
    }

    db.execute("INSERT INTO saved_comment VALUES (?1, ?2, ?3)", params![id, coach.id, text])?;
    Ok(id)
}

pub(super) fn delete(db: &Connection, coach: PersonId, id: CoachCommentId) -> ApplyResult<()> {
    let sql = "DELETE FROM saved_comment WHERE id = ?1 AND person = ?2";
    let deleted = db.execute(sql, params![id, coach])?;
    if deleted == 0 { Err(Refusal::not_found("saved comment").into()) } else { Ok(()) }
}
