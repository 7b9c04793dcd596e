//! Database schemas and their embedded, ordered, checksummed migrations.
//!
//! The journal is local to a node and is migrated when it is opened. The state is replicated, and
//! so is its schema version (its **level**, the number of applied migrations). It starts at
//! [`FIRST`] in every build, and only commands change it, at the same log position on every node.
//!
//! **Invariant:** a released migration never changes. A database from a different migration text or
//! a newer Greenroom is refused.

pub(crate) mod empty_views;
pub(crate) mod layout;
mod migrations;
#[cfg(test)]
mod tests;
pub(crate) mod undo;

pub(super) use migrations::{JOURNAL, STATE};
use rusqlite::{Connection, params};
use sha2::{Digest, Sha256};

use super::Fault;

/// One schema migration.
#[derive(Debug)]
pub(super) struct Migration {
    name: &'static str,
    sql: &'static str,
    /// A description for operators.
    about: &'static str,
}

impl Migration {
    /// Its name and checksum, as a migrated database records them.
    pub(super) fn identity(&self) -> (String, String) {
        (self.name.to_owned(), checksum(self.sql))
    }
}

/// The schema version of a new state, because a joining node may replay the log from its start.
pub const FIRST: u32 = 1;

/// The highest schema version that this build supports.
pub const NEWEST: u32 = STATE.len() as u32;

/// Describes one upgrade of the schema version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UpgradeStep {
    /// The resulting version.
    pub level: u32,
    /// What it adds.
    pub about: &'static str,
    /// Whether it can be rolled back.
    pub can_undo: bool,
}

/// Data that lowering the schema version would delete.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DowngradeLoss {
    /// The kind of data, in words for an admin.
    pub what: String,
    /// The number of affected records.
    pub rows: u64,
}

/// The upgrades above a schema version that this build knows.
pub fn steps_above(version: u32) -> Vec<UpgradeStep> {
    let steps = (1..).zip(STATE).map(|(version, migration): (u32, _)| UpgradeStep {
        level: version,
        about: migration.about,
        can_undo: undo::RELEASE.covers(version),
    });
    steps.filter(|step| step.level > version).collect()
}

/// Migrates a journal to the newest schema, in one transaction.
pub(super) fn migrate(db: &mut Connection, migrations: &[Migration]) -> Result<(), Fault> {
    let tx = db.transaction()?;
    let done = opened(&tx, migrations)?;
    raise(&tx, migrations, done, migrations.len())?;
    tx.commit()?;
    Ok(())
}

/// Opens a state's schema. An existing state keeps its version; a new one starts at [`FIRST`].
pub(super) fn open_state(db: &mut Connection) -> Result<(), Fault> {
    let tx = db.transaction()?;
    if opened(&tx, STATE)? == 0 {
        raise(&tx, STATE, 0, FIRST as usize)?;
    }
    empty_views::renew(&tx)?;
    tx.commit()?;
    Ok(())
}

/// Checks that this build supports a state's schema, for instance a snapshot's.
pub(super) fn check_state(db: &Connection) -> Result<(), Fault> {
    verified(db, STATE).map(|_| ())
}

/// The schema version of a state.
pub(super) fn current_version(db: &Connection) -> Result<u32, rusqlite::Error> {
    db.prepare_cached("SELECT count(*) FROM migration")?.query_row([], |row| row.get(0))
}

/// Migrates a state up. The caller holds a transaction and has checked the range.
pub(super) fn raise_state(db: &Connection, from: u32, to: u32) -> Result<(), rusqlite::Error> {
    empty_views::remove(db)?;
    raise(db, STATE, from as usize, to as usize)?;
    empty_views::renew(db)
}

/// The number of applied migrations, in a database that may be new.
fn opened(db: &Connection, migrations: &[Migration]) -> Result<usize, Fault> {
    db.execute_batch(
        "CREATE TABLE IF NOT EXISTS migration (
            version INTEGER PRIMARY KEY, name TEXT NOT NULL, sha256 TEXT NOT NULL) STRICT",
    )?;
    verified(db, migrations)
}

/// The number of applied migrations. Fails unless they are all ours.
fn verified(db: &Connection, migrations: &[Migration]) -> Result<usize, Fault> {
    let done: Vec<(String, String)> = db
        .prepare("SELECT name, sha256 FROM migration ORDER BY version")?
        .query_map([], |row| Ok((row.get(0)?, row.get(1)?)))?
        .collect::<Result<_, _>>()?;
    if done.len() > migrations.len() {
        return Err(Fault::plain(format!(
            "the data was written by a newer Greenroom (schema {}, this one supports {}); \
             reinstall that release",
            done.len(),
            migrations.len()
        )));
    }
    for (migration, (name, stored_checksum)) in migrations.iter().zip(&done) {
        if name != migration.name || *stored_checksum != checksum(migration.sql) {
            return Err(Fault::plain(format!(
                "migration {name} in this data differs from this Greenroom's; it was made by \
                 another build"
            )));
        }
    }
    Ok(done.len())
}

fn raise(
    db: &Connection,
    migrations: &[Migration],
    from: usize,
    to: usize,
) -> Result<(), rusqlite::Error> {
    for (version, migration) in (1_i64..).zip(migrations).take(to).skip(from) {
        db.execute_batch(migration.sql)?;
        db.execute(
            "INSERT INTO migration (version, name, sha256) VALUES (?1, ?2, ?3)",
            params![version, migration.name, checksum(migration.sql)],
        )?;
    }
    Ok(())
}

fn checksum(text: &str) -> String {
    hexadecimal(&Sha256::digest(text.as_bytes()))
}

/// Bytes as lower-case hexadecimal digits.
pub(super) fn hexadecimal(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}
