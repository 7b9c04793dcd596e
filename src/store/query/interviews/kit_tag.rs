//! The entity tags of kits and drafts. They depend only on the log, so all nodes agree.

use greenroom_domain::command::KitPrecondition;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use rusqlite::{Connection, OptionalExtension, params};
use sha2::{Digest, Sha256};

use crate::query::Fault;

/// The tag of a kit's version, or of its newest. The time tells a deleted kit from its successor.
pub fn of_version(
    db: &Connection,
    id: &str,
    version: Option<u32>,
) -> Result<Option<String>, Fault> {
    let tag = db
        .prepare_cached(
            "SELECT 'v' || version || '.' || at FROM kit
             WHERE id = ?1 AND (?2 IS NULL OR version = ?2) ORDER BY version DESC LIMIT 1",
        )?
        .query_row(params![id, version], |row| row.get(0))
        .optional()?;
    Ok(tag)
}

/// The tag of a kit's draft.
pub fn of_draft(db: &Connection, id: &str) -> Result<Option<String>, Fault> {
    let body: Option<String> = db
        .prepare_cached("SELECT body FROM kit_draft WHERE id = ?1")?
        .query_row([id], |row| row.get(0))
        .optional()?;
    Ok(body.as_deref().map(of_content))
}

/// The tag of a draft or a built-in kit with this JSON.
pub fn of_content(json: &str) -> String {
    Sha256::digest(json).iter().take(16).map(|byte| format!("{byte:02x}")).collect()
}

/// Why a change may not be made, if its condition does not hold.
pub fn check(db: &Connection, condition: &KitPrecondition) -> Result<Option<Refusal>, Fault> {
    let (published, draft) = (of_version(db, &condition.id, None)?, of_draft(db, &condition.id)?);
    let detail = "this kit or its draft has changed since you loaded it, so nothing was saved; \
                  load it again and reapply your changes";
    let holds = condition.holds(published.as_deref(), draft.as_deref());
    Ok((!holds).then(|| Refusal::new(RefusalCode::PreconditionFailed, detail)))
}
