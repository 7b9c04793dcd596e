//! Aggregate counts over the state.

use std::collections::BTreeMap;

use rusqlite::Connection;
use serde::Serialize;
use utoipa::ToSchema;

use crate::query::Fault;

/// Counts over the whole state; none is about an individual.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = Stats)]
pub struct UsageStats {
    /// Accounts by role; disabled ones are under `disabled`.
    pub people: BTreeMap<String, u64>,
    /// Interviews by kind and state, for instance `practice.finished`.
    pub interviews: BTreeMap<String, u64>,
    /// Answers.
    pub answers: u64,
    /// Reports.
    pub reports: u64,
    /// Feedback on reports.
    pub feedback: FeedbackCounts,
    /// Bytes of the state with its free pages.
    pub state_bytes: u64,
}

/// Counts of feedback on reports.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub struct FeedbackCounts {
    /// All feedback.
    pub total: u64,
    /// Feedback that called the report accurate.
    pub accurate: u64,
}

/// Counts everything.
pub fn stats(db: &Connection) -> Result<UsageStats, Fault> {
    let one = |sql: &str| -> Result<u64, Fault> {
        let count: i64 = db.prepare_cached(sql)?.query_row([], |row| row.get(0))?;
        Ok(count as u64)
    };
    let by_name = |sql: &str| -> Result<BTreeMap<String, u64>, Fault> {
        let counted = db
            .prepare_cached(sql)?
            .query_map([], |row| Ok((row.get(0)?, row.get::<_, i64>(1)? as u64)))?
            .collect::<Result<_, _>>()?;
        Ok(counted)
    };
    Ok(UsageStats {
        people: by_name(&format!(
            "SELECT CASE WHEN disabled THEN 'disabled' ELSE role END AS name, count(*)
             FROM person WHERE {} GROUP BY name",
            crate::query::accounts::person::IS_ACCOUNT
        ))?,
        interviews: by_name(
            "SELECT kind || '.' || state AS name, count(*) FROM interview GROUP BY name",
        )?,
        answers: one("SELECT count(*) FROM answer")?,
        reports: one("SELECT count(*) FROM report")?,
        feedback: FeedbackCounts {
            total: one("SELECT count(*) FROM feedback")?,
            accurate: one("SELECT count(*) FROM feedback WHERE accurate")?,
        },
        state_bytes: one("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size")?,
    })
}
