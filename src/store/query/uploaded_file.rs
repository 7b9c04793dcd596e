//! Queries for uploaded files.

use greenroom_domain::id::{FileId, PersonId};
use greenroom_domain::time::Time;
use rusqlite::{Connection, Row, params};

use super::{Fault, id, schema_version, time};

/// The purpose of a CV.
pub const CV: &str = "cv";

/// The schema version that adds files.
const SINCE: u32 = 3;

/// The metadata of a completely uploaded file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredFile {
    /// Its id.
    pub id: FileId,
    /// The original file name.
    pub name: String,
    /// Its media type.
    pub media_type: String,
    /// Its size.
    pub bytes: u64,
    /// SHA-256 of its bytes.
    pub sha256: String,
    /// The upload time.
    pub at: Time,
}

/// A person's file for a purpose; always `None` in older schema versions.
pub fn of(db: &Connection, owner: PersonId, purpose: &str) -> Result<Option<StoredFile>, Fault> {
    Ok(all_of(db, owner, purpose)?.into_iter().next())
}

/// A person's files for a purpose, newest first. Only CVs for applications can be several.
pub fn all_of(db: &Connection, owner: PersonId, purpose: &str) -> Result<Vec<StoredFile>, Fault> {
    if schema_version::current(db)? < SINCE {
        return Ok(Vec::new());
    }
    let found = db
        .prepare_cached("SELECT * FROM file WHERE owner = ?1 AND purpose = ?2 ORDER BY at DESC")?
        .query_map(params![owner.to_string(), purpose], of_row)?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

pub(super) fn of_row(row: &Row<'_>) -> Result<StoredFile, rusqlite::Error> {
    Ok(StoredFile {
        id: id(row, "id")?,
        name: row.get("name")?,
        media_type: row.get("media_type")?,
        bytes: row.get::<_, i64>("bytes")? as u64,
        sha256: row.get("sha256")?,
        at: time(row, "at")?,
    })
}

/// The bytes of a file.
pub fn content(db: &Connection, file: &StoredFile) -> Result<Vec<u8>, Fault> {
    let mut statement =
        db.prepare_cached("SELECT content FROM file_part WHERE file = ?1 ORDER BY number")?;
    let parts = statement.query_map([file.id.to_string()], |row| row.get::<_, Vec<u8>>(0))?;
    let mut content = Vec::with_capacity(file.bytes as usize);
    for part in parts {
        content.extend(part?);
    }
    if content.len() as u64 != file.bytes {
        return Err(Fault::plain(format!(
            "file {} has only {} of its {} bytes",
            file.id,
            content.len(),
            file.bytes
        )));
    }
    Ok(content)
}
