//! The queue of answers that wait for a content check, and the results.

use greenroom_domain::command::{CommandOutcome, ContentCheck};
use greenroom_domain::id::{AnswerId, InterviewId};
use greenroom_domain::interviews::analysis::Analysis;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::QUESTIONS;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query;

/// Queues a new answer if it has a rubric. The queue is replicated, so a new leader continues it.
pub(super) fn enqueue(
    db: &Connection,
    (interview, answer): (InterviewId, AnswerId),
    analysis: Option<&Analysis>,
    at: Time,
) -> ApplyResult<()> {
    let content = analysis.and_then(|analysis| analysis.content.as_ref());
    if content.is_some_and(|content| !content.points.is_empty()) {
        db.prepare_cached("INSERT INTO content_check (answer, interview, at) VALUES (?1, ?2, ?3)")?
            .execute(params![answer, interview, at.0])?;
    }
    Ok(())
}

pub(in crate::apply) fn apply(db: &Connection, step: &ContentCheck) -> ApplyResult<CommandOutcome> {
    match step {
        ContentCheck::Done { answer, analysis } => {
            let analysis = storable(db, *answer, analysis)?;
            let stored = db
                .prepare_cached(
                    "UPDATE content_check SET analysis = ?2 WHERE answer = ?1 AND analysis IS NULL",
                )?
                .execute(params![answer, analysis])?;
            if stored == 0 {
                return Err(Refusal::not_found("pending content check").into());
            }
            db.prepare_cached(
                "INSERT OR IGNORE INTO stale_report (interview)
                 SELECT i.id FROM content_check AS c JOIN interview AS i ON i.id = c.interview
                 WHERE c.answer = ?1 AND i.state = 'finished'",
            )?
            .execute([answer])?;
        }
        ContentCheck::Report { interview, report, score } => {
            db.prepare_cached("UPDATE report SET body = ?2, score = ?3 WHERE interview = ?1")?
                .execute(params![interview, report, score.map(|score| score.0)])?;
            db.prepare_cached("DELETE FROM stale_report WHERE interview = ?1")?
                .execute([interview])?;
        }
    }
    Ok(CommandOutcome::Done)
}

/// A new analysis of an answer as JSON, without the quotes of answers that were deleted meanwhile.
pub(in crate::apply) fn storable(
    db: &Connection,
    answer: AnswerId,
    new: &Analysis,
) -> ApplyResult<String> {
    if !new.conflicts.is_empty()
        && query::schema_version::current(db)? >= QUESTIONS
        && let Some(Analysis { conflicts, .. }) =
            query::interviews::interview::analysis(db, answer)?
    {
        return Ok(serde_json::to_string(&Analysis { conflicts, ..new.clone() })?);
    }
    Ok(serde_json::to_string(new)?)
}
