//! The calendar hosts that admins have allowed.

use greenroom_domain::schema_version::PLAN_CHANGES;
use rusqlite::Connection;

use super::{Fault, schema_version};

/// All of them, in alphabetical order.
pub fn all(db: &Connection) -> Result<Vec<String>, Fault> {
    if schema_version::current(db)? < PLAN_CHANGES {
        return Ok(Vec::new());
    }
    let mut statement = db.prepare_cached("SELECT host FROM calendar_host ORDER BY host")?;
    let hosts = statement.query_map([], |row| row.get(0))?;
    Ok(hosts.collect::<Result<_, _>>()?)
}
