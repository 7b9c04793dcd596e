//! Saves an entry of an interviewer's notebook.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::interviews::notebook::NotebookSave;
use greenroom_domain::permission::{AccessRequest, RoomPermission, may};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, OptionalExtension, params};

use crate::apply::ApplyResult;
use crate::query;

pub(super) fn save(
    db: &Connection,
    envelope: &Envelope,
    save: &NotebookSave,
) -> ApplyResult<CommandOutcome> {
    let room = query::interviews::room::load(db, save.interview)?;
    let room = room.ok_or_else(|| Refusal::not_found("interview"))?;
    may(envelope.by, AccessRequest::Room(RoomPermission::Note, &room))?;
    if save.question_id.is_some_and(|id| room.question(id).is_none()) {
        return Err(Refusal::not_found("question").into());
    }
    let interview = save.interview;
    let person = envelope.by;
    let question = save.question_id.map(|id| id.to_string()).unwrap_or_default();
    let revision: Option<u32> = db
        .prepare_cached(
            "SELECT revision FROM notebook
             WHERE interview = ?1 AND person = ?2 AND question_id = ?3",
        )?
        .query_row(params![interview, person, question], |row| row.get(0))
        .optional()?;
    if revision.unwrap_or(0) != save.base_revision {
        let detail = "these notes were changed in another tab; read them and save again";
        return Err(Refusal::conflict(detail).into());
    }
    db.prepare_cached("INSERT OR REPLACE INTO notebook VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)")?
        .execute(params![
        interview,
        person,
        question,
        save.base_revision.saturating_add(1),
        save.shared,
        envelope.at.0,
        serde_json::to_string(&save.ticks)?,
        save.text
    ])?;
    Ok(CommandOutcome::Done)
}
