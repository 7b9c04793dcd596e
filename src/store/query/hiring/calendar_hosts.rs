//! The calendar hosts that admins have allowed.

use rusqlite::Connection;

use crate::query::Fault;

/// All of them, in alphabetical order.
pub fn all(db: &Connection) -> Result<Vec<String>, Fault> {
    let mut statement = db.prepare_cached("SELECT host FROM calendar_host ORDER BY host")?;
    let hosts = statement.query_map([], |row| row.get(0))?;
    Ok(hosts.collect::<Result<_, _>>()?)
}
