//! Journal rows and their checksums.
//!
//! SQLite checksums the write-ahead log but not the database, where a flipped bit would go
//! unnoticed. The checksum covers the key too, so that a misplaced row is detected.

use rusqlite::{Connection, OptionalExtension, Row, params};

use crate::Fault;

/// What an operator can do about a corrupt journal.
const RECOVERY_HINT: &str = "in a cluster: remove this node with `greenroom cluster remove` on \
     another node, empty this data directory and join again; on a single node: run `greenroom \
     cluster recover` to continue from the state, or restore the newest backup";

/// A fault that describes the journal's corruption and the next step.
pub(super) fn damage(what: &str) -> Fault {
    Fault::damaged(format!("the journal is damaged: {what}; {RECOVERY_HINT}"))
}

/// Reports corruption that SQLite detected in the same way, and other errors as plain faults.
pub(super) fn fault(error: rusqlite::Error) -> Fault {
    use rusqlite::ErrorCode::{DatabaseCorrupt, NotADatabase, Unknown};
    // Our statements are valid, so one that does not compile means a corrupt schema.
    let misread = matches!(error, rusqlite::Error::SqlInputError { .. });
    match error.sqlite_error_code() {
        _ if misread => damage(&format!("its schema is corrupt ({error})")),
        Some(DatabaseCorrupt | NotADatabase | Unknown) => {
            damage(&format!("its database file is corrupt ({error})"))
        }
        _ => Fault::new("a statement on the journal's database failed", error),
    }
}

/// The checksum of an entry.
pub(super) fn entry_checksum(index: i64, payload: &[u8]) -> i64 {
    crc32c::crc32c_append(crc32c::crc32c(&index.to_le_bytes()), payload).into()
}

/// Stores or replaces a marker.
pub(super) fn put_marker(
    db: &Connection,
    name: &str,
    payload: &[u8],
) -> Result<(), rusqlite::Error> {
    db.prepare_cached("INSERT OR REPLACE INTO marker (name, payload, sum) VALUES (?1, ?2, ?3)")?
        .execute(params![name, payload, marker_checksum(name, payload)])?;
    Ok(())
}

/// Reads and verifies a marker.
pub(super) fn marker(db: &Connection, name: &str) -> Result<Option<Vec<u8>>, Fault> {
    let found: Option<(Vec<u8>, Option<i64>)> = db
        .prepare_cached("SELECT payload, sum FROM marker WHERE name = ?1")
        .map_err(fault)?
        .query_row([name], |row| Ok((row.get(0)?, row.get(1)?)))
        .optional()
        .map_err(fault)?;
    match found {
        Some((payload, checksum)) if checksum == Some(marker_checksum(name, &payload)) => {
            Ok(Some(payload))
        }
        Some(_) => Err(damage(&format!("its marker `{name}` does not match its checksum"))),
        None => Ok(None),
    }
}

/// Reads the entries in `from..to`, verifying their checksums and that there are no gaps.
pub(super) fn scan(
    db: &Connection,
    from: i64,
    to: i64,
    mut take: impl FnMut(i64, Vec<u8>),
) -> Result<(), Fault> {
    let mut statement = db
        .prepare_cached(
            "SELECT idx, payload, sum FROM entry WHERE idx >= ?1 AND idx < ?2 ORDER BY idx",
        )
        .map_err(fault)?;
    let mut rows = statement.query(params![from, to]).map_err(fault)?;
    let mut before = None;
    while let Some(row) = rows.next().map_err(fault)? {
        let (index, payload) = entry(row)?;
        if let Some(before) = before
            && index != before + 1
        {
            return Err(damage(&format!("the entries between {before} and {index} are missing")));
        }
        before = Some(index);
        take(index, payload);
    }
    Ok(())
}

/// Adds a checksum to every row; those of an older release have none.
pub(super) fn add_checksums(db: &Connection) -> Result<(), rusqlite::Error> {
    let mut indices = db.prepare("SELECT idx FROM entry")?;
    let mut entry = db.prepare("SELECT payload FROM entry WHERE idx = ?1")?;
    let mut put = db.prepare("UPDATE entry SET sum = ?2 WHERE idx = ?1")?;
    for index in indices.query_map([], |row| row.get(0))?.collect::<Result<Vec<i64>, _>>()? {
        let payload: Vec<u8> = entry.query_row([index], |row| row.get(0))?;
        put.execute(params![index, entry_checksum(index, &payload)])?;
    }
    let markers: Vec<(String, Vec<u8>)> = db
        .prepare("SELECT name, payload FROM marker")?
        .query_map([], |row| Ok((row.get(0)?, row.get(1)?)))?
        .collect::<Result<_, _>>()?;
    for (name, payload) in markers {
        put_marker(db, &name, &payload)?;
    }
    Ok(())
}

fn entry(row: &Row<'_>) -> Result<(i64, Vec<u8>), Fault> {
    let index: i64 = row.get(0).map_err(fault)?;
    // A flipped bit may change the type of a column too.
    let read = || -> rusqlite::Result<(Vec<u8>, Option<i64>)> { Ok((row.get(1)?, row.get(2)?)) };
    match read() {
        Ok((payload, checksum)) if checksum == Some(entry_checksum(index, &payload)) => {
            Ok((index, payload))
        }
        _ => Err(damage(&format!("its entry {index} does not match its checksum"))),
    }
}

fn marker_checksum(name: &str, payload: &[u8]) -> i64 {
    // The zero byte separates the name from the payload.
    let name = crc32c::crc32c_append(crc32c::crc32c(name.as_bytes()), &[0]);
    crc32c::crc32c_append(name, payload).into()
}
