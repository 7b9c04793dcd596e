//! Finds the account from a join page that a person has beside their main one.

use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::id::PersonId;
use greenroom_domain::schema_version::IDENTITY;
use rusqlite::Connection;

use crate::query::accounts::person::{self, IS_LISTED};
use crate::query::{Fault, schema_version};

/// The accounts that can be combined into this one. An unconfirmed one may be a stranger's.
pub fn of(db: &Connection, main: &Person) -> Result<Vec<Person>, Fault> {
    let can_practise = !main.disabled && !matches!(main.role, Role::Observer | Role::Service);
    if !can_practise || main.is_unconfirmed() || schema_version::current(db)? < IDENTITY {
        return Ok(Vec::new());
    }

    let mut has_more_than_practice = db.prepare_cached(
        "SELECT 1 FROM outside_identity WHERE person = ?1
         UNION ALL SELECT 1 FROM coach WHERE person = ?1
         UNION ALL SELECT 1 FROM applicant WHERE person = ?1
         UNION ALL SELECT 1 FROM member AS m CROSS JOIN interview AS i ON i.id = m.interview
             WHERE m.person = ?1 AND (i.kind <> 'practice' OR i.owner <> ?1)",
    )?;
    let mut found = Vec::new();
    for (other, _) in person::by_sign_in_email(db, main.shown_email().as_str())? {
        let is_member = other.role == Role::Candidate && !other.disabled;
        if other.id != main.id && is_member && !has_more_than_practice.exists([other.id])? {
            found.push(other);
        }
    }
    Ok(found)
}

/// How many of these rows are not what remains of a combined account.
pub fn count_listed(db: &Connection, rows: &[PersonId]) -> Result<u32, Fault> {
    let sql = format!(
        "SELECT count(*) FROM person WHERE id IN (SELECT value FROM json_each(?1)) AND {IS_LISTED}"
    );
    Ok(db.query_row(&sql, [serde_json::to_string(rows)?], |row| row.get(0))?)
}
