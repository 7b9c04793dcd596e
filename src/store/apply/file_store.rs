//! Records which files the nodes store beside the database. It touches no file itself.
//!
//! **Invariant:** a row of `file` has either all its parts or none.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use greenroom_domain::command::Envelope;
use greenroom_domain::id::{FileId, PersonId};
use greenroom_domain::limit;
use greenroom_domain::operations::{MOVED_FILES_MAX, PENDING_FILES_MAX};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use super::ApplyResult;
use crate::Fault;
use crate::query::stored_files;

/// The abandoned uploads that one command forgets.
const DROPPED_MAX: i64 = 1_000;

pub(super) fn begin(
    db: &Connection,
    envelope: &Envelope,
    file: FileId,
    subject: Option<PersonId>,
) -> ApplyResult<()> {
    let uploader = envelope.by;
    db.prepare_cached(
        "DELETE FROM pending_file WHERE file IN (SELECT file FROM pending_file WHERE uploader = ?1
         ORDER BY begun_at DESC, file DESC LIMIT -1 OFFSET +?2)",
    )?
    .execute(params![uploader, PENDING_FILES_MAX as i64 - 1])?;
    db.prepare_cached("INSERT INTO pending_file VALUES (?1, ?2, ?3, ?4)")?.execute(params![
        file,
        uploader,
        subject,
        envelope.at.0
    ])?;
    Ok(())
}

/// Ends an upload, and returns whether it was one whose bytes travelled beside the log.
pub(super) fn end(db: &Connection, file: FileId) -> Result<bool, Fault> {
    if !stored_files::known(db)? {
        return Ok(false);
    }
    let mut delete = db.prepare_cached("DELETE FROM pending_file WHERE file = ?1")?;
    Ok(delete.execute([file])? > 0)
}

pub(super) fn drop_abandoned(db: &Connection, at: Time) -> ApplyResult<()> {
    db.execute(
        "DELETE FROM pending_file WHERE file IN (SELECT file FROM pending_file
         WHERE abs(?1 - begun_at) >= ?2 ORDER BY file LIMIT ?3)",
        [at.0, limit::UPLOAD_FORGOTTEN_MS, DROPPED_MAX],
    )?;
    Ok(())
}

pub(super) fn move_out(db: &Connection, files: &[FileId]) -> ApplyResult<()> {
    check_count(files.len())?;
    let mut delete = db.prepare_cached(
        "DELETE FROM file_part WHERE file = ?1 AND EXISTS (SELECT 1 FROM file WHERE id = ?1)",
    )?;
    for file in files {
        delete.execute([file])?;
    }
    Ok(())
}

pub(super) fn move_back(db: &Connection, files: &[(FileId, String)]) -> ApplyResult<()> {
    check_count(files.len())?;
    // The file may have been deleted since it was read.
    let mut insert = db.prepare_cached(
        "INSERT OR REPLACE INTO file_part (file, number, content)
         SELECT id, ?2, ?3 FROM file WHERE id = ?1 AND bytes = ?4",
    )?;
    for (file, content) in files {
        let content =
            STANDARD.decode(content).map_err(|_| Refusal::field("files", "is not base64"))?;
        for (number, part) in (0_u32..).zip(content.chunks(limit::FILE_PART_BYTES)) {
            insert.execute(params![file, number, part, content.len() as i64])?;
        }
    }
    Ok(())
}

fn check_count(files: usize) -> Result<(), Refusal> {
    if files > MOVED_FILES_MAX {
        return Err(Refusal::field("files", format!("has more than {MOVED_FILES_MAX} items")));
    }
    Ok(())
}
