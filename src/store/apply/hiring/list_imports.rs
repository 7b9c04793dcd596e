//! Stores the parts of a long list of candidates, and deletes each as it is added.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::hiring::list_import::{ListImportCommand, PART_ROWS};
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query::hiring::quota_checks;

pub(in crate::apply) fn apply(
    db: &Connection,
    envelope: &Envelope,
    step: &ListImportCommand,
) -> ApplyResult<CommandOutcome> {
    match step {
        ListImportCommand::Queue { position, list, rows, added, created } => {
            let author = envelope.by.ok_or_else(|| Refusal::denied("only a person can do this"))?;
            if let Some(refusal) = quota_checks::of_organisation(db, *created as usize)? {
                return Err(refusal.into());
            }
            if let Some(refusal) = quota_checks::of_list(db, *position, *added as usize)? {
                return Err(refusal.into());
            }

            for (number, part) in (0_u32..).zip(rows.chunks(PART_ROWS)) {
                db.prepare_cached("INSERT INTO list_import_part VALUES (?1, ?2, ?3, ?4, ?5)")?
                    .execute(params![
                        position,
                        list,
                        number,
                        author,
                        serde_json::to_string(part)?
                    ])?;
            }
            let added = u64::from(*added);
            Ok(CommandOutcome::Entered { added, known: (rows.len() as u64).saturating_sub(added) })
        }
        ListImportCommand::Take { part } => {
            let sql =
                "DELETE FROM list_import_part WHERE position = ?1 AND list = ?2 AND number = ?3";
            if db.prepare_cached(sql)?.execute(params![part.position, part.list, part.number])? == 0
            {
                return Err(Refusal::conflict("this part of the list was already added").into());
            }
            Ok(CommandOutcome::Done)
        }
    }
}
