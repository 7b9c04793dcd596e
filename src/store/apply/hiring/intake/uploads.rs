//! Stores a CV before its owner has an account, so that a failed upload creates nobody.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::file::NewFile;
use greenroom_domain::hiring::intake::{CV_BYTES_COUNTED_MIN, DAILY_BYTES_MAX, no_page};
use greenroom_domain::id::{FileId, PersonId, PositionId};
use greenroom_domain::limit;
use greenroom_domain::refusal::{Refusal, RefusalCode};
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use crate::Fault;
use crate::apply::{ApplyResult, file_store};
use crate::query::uploaded_file::APPLICATION_CV;

/// Counts a file against the page's budget for the day.
pub(super) fn charge(
    db: &Connection,
    at: Time,
    position: PositionId,
    bytes: u32,
) -> ApplyResult<()> {
    let counted = i64::from(bytes).max(CV_BYTES_COUNTED_MIN as i64);
    let used: Option<i64> = db
        .prepare_cached(
            "UPDATE application_page SET day_bytes = iif(day = ?2, day_bytes, 0) + ?3, day = ?2
             WHERE position = ?1 RETURNING day_bytes",
        )?
        .query_row(params![position, at.day().0, counted], |row| row.get(0))
        .optional()?;
    if used.ok_or_else(no_page)? > DAILY_BYTES_MAX as i64 {
        let detail = "this position cannot take more applications today; try again tomorrow";
        let key = ErrorKey::ApplicationsFull;
        return Err(Refusal::new(RefusalCode::RateLimited, detail)
            .about("position_id")
            .with_key(key)
            .into());
    }
    Ok(())
}

pub(super) fn begin(db: &Connection, at: Time, file: FileId, email: &Email) -> ApplyResult<()> {
    let sql = "INSERT INTO application_upload (file, email, begun_at) VALUES (?1, ?2, ?3)";
    db.prepare_cached(sql)?.execute(params![file, email.as_str(), at.0])?;
    Ok(())
}

pub(super) fn store_part(
    db: &Connection,
    file: FileId,
    number: u32,
    content: &str,
) -> ApplyResult<()> {
    let content =
        STANDARD.decode(content).map_err(|_| Refusal::field("file", "a part is not base64"))?;
    let stored = db
        .prepare_cached(
            "INSERT OR REPLACE INTO file_part (file, number, content)
             SELECT file, ?2, ?3 FROM application_upload WHERE file = ?1",
        )?
        .execute(params![file, number, content])?;
    if stored == 0 { Err(interrupted().into()) } else { Ok(()) }
}

/// Makes an upload a file of this person.
pub(in crate::apply) fn keep(
    db: &Connection,
    at: Time,
    owner: PersonId,
    file: &NewFile,
) -> ApplyResult<()> {
    let kept = db
        .prepare_cached(
            "INSERT INTO file (id, owner, purpose, name, media_type, bytes, sha256, at)
             SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8
             WHERE ?9 OR ?6 = (SELECT sum(length(content)) FROM file_part WHERE file = ?1)",
        )?
        .execute(params![
            file.id,
            owner,
            APPLICATION_CV,
            file.name,
            file.media_type,
            file.bytes as i64,
            file.sha256,
            at.0,
            file_store::end(db, file.id)?
        ])?;
    if kept == 0 { Err(interrupted().into()) } else { Ok(()) }
}

/// Ends an upload. A trigger deletes its parts unless they were kept.
pub(in crate::apply) fn end(db: &Connection, file: FileId) -> ApplyResult<()> {
    db.prepare_cached("DELETE FROM application_upload WHERE file = ?1")?.execute([file])?;
    file_store::end(db, file)?;
    Ok(())
}

pub(super) fn delete_abandoned(db: &Connection, at: Time) -> Result<(), Fault> {
    db.prepare_cached("DELETE FROM application_upload WHERE begun_at <= ?1")?
        .execute([at.plus_ms(-limit::UPLOAD_FORGOTTEN_MS).0])?;
    Ok(())
}

fn interrupted() -> Refusal {
    Refusal::conflict("the upload was interrupted; send the file again")
}
