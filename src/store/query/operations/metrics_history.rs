//! Queries for the metrics history.

use greenroom_domain::operations::metrics_sample::MinuteMetrics;
use rusqlite::Connection;

use crate::query::Fault;

/// All stored minutes, oldest first.
pub fn all(db: &Connection) -> Result<Vec<MinuteMetrics>, Fault> {
    let mut statement = db.prepare_cached("SELECT figures FROM minute ORDER BY at")?;
    let found = statement.query_map([], |row| row.get::<_, String>(0))?;
    found.map(|json| Ok(serde_json::from_str(&json?)?)).collect()
}
