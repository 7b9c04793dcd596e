//! Queries for where the bytes of uploaded files are: in the database, or beside it.

use greenroom_domain::file::FileRef;
use greenroom_domain::id::{FileId, PersonId};
use greenroom_domain::limit;
use greenroom_domain::schema_version::{DELETIONS, FILE_STORE};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, params};

use super::{Fault, schema_version};

/// Where the state says that a file's bytes are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// In rows of `file_part`.
    Database,
    /// In the file store.
    Disk,
}

/// The schema version that adds files.
pub(super) const FILES_SINCE: u32 = 3;

const HAS_PARTS: &str = "EXISTS (SELECT 1 FROM file_part WHERE file_part.file = file.id)";

/// Whether the schema version keeps files beside the database.
pub fn known(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= FILE_STORE)
}

/// Whether this node may have the file on its disk: it exists, or is being uploaded.
pub fn is_named(db: &Connection, file: FileId) -> Result<bool, Fault> {
    let sql =
        "SELECT 1 FROM file WHERE id = ?1 UNION ALL SELECT 1 FROM pending_file WHERE file = ?1";
    Ok(known(db)? && db.prepare_cached(sql)?.exists([file])?)
}

/// Whether the schema version records deleted files.
pub(crate) fn records_deletions(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= DELETIONS)
}

/// Whether the state records that a command deleted the file.
pub(crate) fn was_deleted(db: &Connection, file: FileId) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM deleted_file WHERE file = ?1";
    Ok(db.prepare_cached(sql)?.exists([file])?)
}

/// Whose a named file is. An applicant's is nobody's until it is attached.
pub(crate) fn owner(db: &Connection, file: FileId) -> Result<Option<PersonId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT owner FROM file WHERE id = ?1 UNION ALL
         SELECT subject FROM pending_file WHERE file = ?1 AND subject IS NOT NULL",
    )?;
    Ok(statement.query_row([file], |row| row.get("owner")).optional()?)
}

/// The next files in one place, in the order of their ids.
pub fn page(
    db: &Connection,
    place: Place,
    after: Option<FileId>,
    items_max: usize,
) -> Result<Vec<FileRef>, Fault> {
    let (since, not) = match place {
        Place::Database => (FILES_SINCE, ""),
        Place::Disk => (FILE_STORE, "NOT"),
    };
    if schema_version::current(db)? < since {
        return Ok(Vec::new());
    }
    let mut statement = db.prepare_cached(&format!(
        "SELECT id, bytes, sha256 FROM file WHERE id > ?1 AND {not} {HAS_PARTS}
         ORDER BY id LIMIT +?2"
    ))?;
    let after = after.map(|id| id.to_string()).unwrap_or_default();
    let rows = statement.query_map(params![after, items_max as i64], file_ref)?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// Calls `visit` for every file in one place, in the order of their ids and in constant memory.
pub fn for_each(
    db: &Connection,
    place: Place,
    mut visit: impl FnMut(FileRef) -> Result<(), Fault>,
) -> Result<(), Fault> {
    const PAGE: usize = 1_000;
    let mut after = None;
    loop {
        let files = page(db, place, after, PAGE)?;
        let Some(last) = files.last() else { return Ok(()) };
        after = Some(last.id);
        files.into_iter().try_for_each(&mut visit)?;
    }
}

/// The file with this id.
pub fn by_id(db: &Connection, file: FileId) -> Result<Option<FileRef>, Fault> {
    let mut statement = db.prepare_cached("SELECT id, bytes, sha256 FROM file WHERE id = ?1")?;
    Ok(statement.query_row([file], file_ref).optional()?)
}

/// Whether any file exists only beside the database.
pub fn has_any_on_disk(db: &Connection) -> Result<bool, Fault> {
    Ok(!page(db, Place::Disk, None, 1)?.is_empty())
}

/// The number of files that have yet to leave the database.
pub fn count_to_move(db: &Connection) -> Result<u64, Fault> {
    if !known(db)? {
        return Ok(0);
    }
    let sql = "SELECT count(*) FROM file_part AS p CROSS JOIN file ON id = p.file WHERE number = 0";
    Ok(db.prepare_cached(sql)?.query_row([], |row| row.get::<_, i64>(0))? as u64)
}

/// The bytes of a file that is in the database, unverified; empty if it is not.
pub fn parts(db: &Connection, file: FileId) -> Result<Vec<u8>, Fault> {
    let mut statement =
        db.prepare_cached("SELECT content FROM file_part WHERE file = ?1 ORDER BY number")?;
    let mut content = Vec::new();
    for part in statement.query_map([file], |row| row.get::<_, Vec<u8>>(0))? {
        content.extend(part?);
    }
    Ok(content)
}

/// Whether an upload was begun over an hour ago and never finished.
pub fn has_abandoned(db: &Connection, now: Time) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM pending_file WHERE abs(?1 - begun_at) >= ?2";
    Ok(db.prepare_cached(sql)?.exists([now.0, limit::UPLOAD_FORGOTTEN_MS])?)
}

/// A file's name, and the name and email address of its owner.
pub fn description(db: &Connection, file: FileId) -> Result<Option<[String; 3]>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT f.name, p.display_name, p.email FROM file AS f JOIN person AS p ON p.id = f.owner
         WHERE f.id = ?1",
    )?;
    let texts = |row: &rusqlite::Row<'_>| Ok([row.get(0)?, row.get(1)?, row.get(2)?]);
    Ok(statement.query_row([file], texts).optional()?)
}

fn file_ref(row: &rusqlite::Row<'_>) -> Result<FileRef, rusqlite::Error> {
    let bytes = row.get::<_, i64>("bytes")? as u64;
    Ok(FileRef { id: row.get("id")?, bytes, sha256: row.get("sha256")? })
}
