//! Queries for LLM reviews of answers.

use greenroom_domain::id::InterviewId;
use greenroom_domain::practice::llm_review::ReviewedAnswer;
use rusqlite::Connection;

use crate::query::Fault;

/// The reviews of one interview.
pub fn of(db: &Connection, interview: InterviewId) -> Result<Vec<ReviewedAnswer>, Fault> {
    let mut statement =
        db.prepare_cached("SELECT answer, body FROM reading WHERE interview = ?1 ORDER BY at")?;
    let found = statement
        .query_map([interview], |row| Ok((row.get("answer")?, row.get::<_, String>("body")?)))?;
    found
        .map(|row| {
            let (answer, body) = row?;
            Ok(ReviewedAnswer { answer, reading: serde_json::from_str(&body)? })
        })
        .collect()
}
