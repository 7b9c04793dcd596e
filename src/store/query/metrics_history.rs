//! Queries for the metrics history.

use greenroom_domain::metrics_sample::MinuteMetrics;
use greenroom_domain::schema_version::OPERATIONS;
use rusqlite::Connection;

use super::{Fault, schema_version};

/// All stored minutes, oldest first.
pub fn all(db: &Connection) -> Result<Vec<MinuteMetrics>, Fault> {
    if schema_version::current(db)? < OPERATIONS {
        return Ok(Vec::new());
    }
    let mut statement = db.prepare_cached("SELECT figures FROM minute ORDER BY at")?;
    let found = statement.query_map([], |row| row.get::<_, String>(0))?;
    found.map(|json| Ok(serde_json::from_str(&json?)?)).collect()
}
