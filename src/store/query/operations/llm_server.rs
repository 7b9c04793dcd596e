//! The LLM that an admin set up in the browser.

use greenroom_domain::operations::llm_server::LlmSettings;
use rusqlite::{Connection, OptionalExtension};

use crate::query::Fault;

/// Its settings, if there is one.
pub fn settings(db: &Connection) -> Result<Option<LlmSettings>, Fault> {
    let mut statement = db.prepare_cached("SELECT body FROM llm_server")?;
    let body: Option<String> = statement.query_row([], |row| row.get(0)).optional()?;
    Ok(body.map(|body| serde_json::from_str(&body)).transpose()?)
}
