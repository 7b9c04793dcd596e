//! Marks the pipeline's derived rows as out of date. `pipeline_index` then refreshes them.

use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::schema_version::RECRUITING;
use rusqlite::Connection;

use crate::apply::Fault;
use crate::query;

/// Marks one candidate's rows as out of date.
pub(super) fn mark_person(db: &Connection, person: PersonId) -> Result<(), Fault> {
    db.prepare_cached("INSERT INTO pipeline_stale (person) VALUES (?1)")?.execute([person])?;
    Ok(())
}

/// Marks the rows of all candidates of a position as out of date.
pub(super) fn mark_position(db: &Connection, position: PositionId) -> Result<(), Fault> {
    if query::schema_version::current(db)? >= RECRUITING {
        let sql = "INSERT INTO pipeline_stale (person)
                   SELECT person FROM applicant WHERE position = ?1";
        db.prepare_cached(sql)?.execute([position])?;
    }
    Ok(())
}
