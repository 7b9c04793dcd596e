//! Reads the state of the ACME certificate.

use greenroom_domain::operations::acme::AcmeState;
use greenroom_domain::schema_version::CERTIFICATES;
use rusqlite::{Connection, OptionalExtension};

use crate::query::{Fault, schema_version};

/// The state, with its private keys; `None` if the schema version cannot store it.
pub fn state(db: &Connection) -> Result<Option<AcmeState>, Fault> {
    if schema_version::current(db)? < CERTIFICATES {
        return Ok(None);
    }
    let mut statement = db.prepare_cached("SELECT body FROM acme_certificate")?;
    let body: Option<String> = statement.query_row([], |row| row.get(0)).optional()?;
    Ok(Some(body.map(|body| serde_json::from_str(&body)).transpose()?.unwrap_or_default()))
}
