//! Stores LLM reviews of answers.

use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::practice::llm_review::ReviewedAnswer;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, OptionalExtension, params};

use crate::Fault;
use crate::apply::ApplyResult;

/// Only the first review of an answer is kept.
pub(in crate::apply) fn store(
    db: &Connection,
    envelope: &Envelope,
    review: &ReviewedAnswer,
) -> ApplyResult<CommandOutcome> {
    let answer = review.answer;
    let interview: Option<String> = db
        .prepare_cached("SELECT interview FROM answer WHERE id = ?1")?
        .query_row([answer], |row| row.get(0))
        .optional()?;
    let interview = interview.ok_or_else(|| Refusal::not_found("answer"))?;
    let body = serde_json::to_string(&review.reading).map_err(Fault::from)?;
    db.prepare_cached(
        "INSERT OR IGNORE INTO reading (answer, interview, at, body) VALUES (?1, ?2, ?3, ?4)",
    )?
    .execute(params![answer, interview, envelope.at.0, body])?;
    Ok(CommandOutcome::Done)
}
