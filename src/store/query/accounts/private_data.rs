//! Whether an account holds anything that hiring must not change.

use greenroom_domain::id::PersonId;
use greenroom_domain::schema_version::RECRUITING;
use rusqlite::Connection;

use crate::query::{Fault, uploaded_file};
use crate::tables::{self, Table};

/// Whether an account has anything but hiring data. Without profiles nothing is corrected anyway.
pub(in crate::query) fn has_private_data(db: &Connection, person: PersonId) -> Result<bool, Fault> {
    if crate::query::practice::saved_question::count(db, person)? > 0 {
        return Ok(true);
    }
    if crate::query::schema_version::current(db)? < RECRUITING {
        return Ok(false);
    }
    for Table { name, .. } in tables::all().filter(|table| table.is_private) {
        let sql = format!("SELECT 1 FROM {name} WHERE person = ?1");
        if db.prepare_cached(&sql)?.exists([person])? {
            return Ok(true);
        }
    }
    let found = db
        .prepare_cached(
            "SELECT EXISTS (SELECT 1 FROM file WHERE owner = ?1 AND purpose <> ?2)
                 OR EXISTS (SELECT 1 FROM member AS m JOIN interview AS i ON i.id = m.interview
                     WHERE m.person = ?1 AND (i.kind <> 'live' OR m.part <> 'candidate'))",
        )?
        .query_row((person, uploaded_file::APPLICATION_CV), |row| row.get(0))?;
    Ok(found)
}
