//! Stores self-reported career history.

use greenroom_domain::command::{CareerUpdate, CommandOutcome, Envelope};
use greenroom_domain::id::PersonId;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::{Fault, query};

pub(in crate::apply) fn update_career(
    db: &Connection,
    envelope: &Envelope,
    update: &CareerUpdate,
) -> ApplyResult<CommandOutcome> {
    let context = query::accounts::person::context(db, update.person)?.unwrap_or_default();
    if context.cv_text.trim().is_empty() {
        let detail = "there is no CV yet; add one first";
        return Err(Refusal::conflict(detail).into());
    }
    let body = serde_json::to_string(&update.career).map_err(Fault::from)?;
    db.prepare_cached("INSERT OR REPLACE INTO career (person, at, body) VALUES (?1, ?2, ?3)")?
        .execute(params![update.person, envelope.at.0, body])?;
    Ok(CommandOutcome::Done)
}

/// Deletes the career history when the CV that it describes changes.
pub(in crate::apply) fn clear_if_cv_changed(
    db: &Connection,
    person: PersonId,
    cv_text: &str,
) -> ApplyResult<()> {
    let mut outdated = db.prepare_cached(
        "SELECT 1 FROM career CROSS JOIN context
         WHERE career.person = ?1 AND context.person = ?1 AND cv_text <> ?2",
    )?;
    if outdated.exists(params![person, cv_text])? {
        db.prepare_cached("DELETE FROM career WHERE person = ?1")?.execute([person])?;
    }
    Ok(())
}
