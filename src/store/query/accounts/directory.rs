//! Queries for the accounts that sign in with the directory.

use greenroom_domain::accounts::directory::ISSUER;
use greenroom_domain::accounts::person::Role;
use greenroom_domain::id::PersonId;
use greenroom_domain::schema_version::IDENTITY;
use rusqlite::{Connection, ToSql};

use crate::query::{Fault, schema_version, word};

/// An account's directory entry, as last seen.
#[derive(Clone, Debug)]
pub struct DirectoryAccount {
    /// The account.
    pub person: PersonId,
    /// The entry's id.
    pub subject: String,
    /// The role that its groups last gave.
    pub role: Role,
    /// The DN above the entry, once it is recorded.
    pub container: Option<String>,
    /// Whether the entry was disabled or gone.
    pub has_left: bool,
    /// Whether the account is disabled only for that reason.
    pub is_disabled_by_directory: bool,
}

/// All of them, which the limit on accounts bounds.
pub fn all(db: &Connection) -> Result<Vec<DirectoryAccount>, Fault> {
    select(db, "issuer = ?1", &[&ISSUER])
}

/// The entries of one account.
pub fn of_person(db: &Connection, person: PersonId) -> Result<Vec<DirectoryAccount>, Fault> {
    select(db, "+issuer = ?1 AND person = ?2", &[&ISSUER, &person])
}

/// The account of one entry.
pub fn by_subject(db: &Connection, subject: &str) -> Result<Option<DirectoryAccount>, Fault> {
    Ok(select(db, "issuer = ?1 AND subject = ?2", &[&ISSUER, &subject])?.pop())
}

fn select(
    db: &Connection,
    condition: &str,
    values: &[&dyn ToSql],
) -> Result<Vec<DirectoryAccount>, Fault> {
    if schema_version::current(db)? < IDENTITY {
        return Ok(Vec::new());
    }

    let mut statement = db.prepare_cached(&format!(
        "SELECT person, subject, role, container, status IS NOT NULL AS has_left,
             status IS 'disabled' AS is_disabled
         FROM outside_identity WHERE {condition} ORDER BY subject"
    ))?;
    let rows = statement.query_map(values, |row| {
        Ok(DirectoryAccount {
            person: row.get("person")?,
            subject: row.get("subject")?,
            role: word(row, "role")?,
            container: row.get("container")?,
            has_left: row.get("has_left")?,
            is_disabled_by_directory: row.get("is_disabled")?,
        })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}
