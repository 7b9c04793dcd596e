//! Queries for changes of staff: what lacks an interviewer, who is free, and what to hand over.

pub mod links;
pub mod substitutes;
pub mod vacancies;
pub mod workload;

use greenroom_domain::id::PersonId;
use greenroom_domain::schema_version::PLAN_CHANGES;
use rusqlite::Connection;
use uuid::Uuid;

use crate::query::{Fault, schema_version};

/// The person of an alert that is about an erased interviewer, or about none.
pub(crate) const NO_PERSON: PersonId = PersonId(Uuid::nil());

/// Whether the schema version records changes of staff.
pub fn known(db: &Connection) -> Result<bool, Fault> {
    Ok(schema_version::current(db)? >= PLAN_CHANGES)
}
