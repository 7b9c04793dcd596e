//! Content checks: which answers wait for one, and what was found.

use std::collections::BTreeMap;

use greenroom_domain::id::{AnswerId, InterviewId, PersonId};
use greenroom_domain::limit;
use greenroom_domain::schema_version::COACHING;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::query::{Fault, schema_version};

/// An answer that waits for a content check.
#[derive(Clone, Copy, Debug)]
pub struct PendingCheck {
    /// The answer.
    pub answer: AnswerId,
    /// Its interview.
    pub interview: InterviewId,
    /// Its author.
    pub person: PersonId,
    /// Whether the interview is a live one, and not a practice.
    pub is_live: bool,
}

/// The answers of one interview that no model has checked.
#[derive(Clone, Debug, Default)]
pub struct UncheckedAnswers {
    /// Those that a model is about to check.
    pub pending: Vec<AnswerId>,
    /// Whether there are others. They are checked only on request.
    pub has_others: bool,
}

/// Whether check `c` of interview `i` is due: it is newer than `?1`, and does not change a practice
/// that was finished before there was a model, at `?2`. A request for a check renews `c.at`.
const IS_DUE: &str = "(c.at > ?1 AND (i.kind = 'live' OR i.finished_at IS NULL
    OR max(i.finished_at, c.at) >= ?2))";

/// The oldest pending answers for a model that has been there `since`. With `practice_only`, those
/// of live interviews are left out.
pub fn pending_since(
    db: &Connection,
    now: Time,
    since: Time,
    practice_only: bool,
) -> Result<Vec<PendingCheck>, Fault> {
    let max = limit::CONTENT_QUEUE_LOOKAHEAD as i64;
    let found = db
        .prepare_cached(&format!(
            "SELECT c.answer, c.interview, a.person, i.kind = 'live' AS is_live
             FROM content_check AS c
             CROSS JOIN answer AS a ON a.id = c.answer
             CROSS JOIN interview AS i ON i.id = c.interview
             WHERE c.analysis IS NULL AND {IS_DUE} AND (i.kind = 'practice' OR NOT ?3)
             ORDER BY c.at LIMIT ?4",
        ))?
        .query_map(
            params![now.0 - limit::CONTENT_PENDING_MS, since.0, practice_only, max],
            |row| {
                let (answer, interview) = (row.get("answer")?, row.get("interview")?);
                let (person, is_live) = (row.get("person")?, row.get("is_live")?);
                Ok(PendingCheck { answer, interview, person, is_live })
            },
        )?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// An interview's unchecked answers, for a model that has been there `since`.
pub fn unchecked(
    db: &Connection,
    interview: InterviewId,
    now: Time,
    since: Time,
) -> Result<UncheckedAnswers, Fault> {
    let mut found = UncheckedAnswers::default();
    let mut statement = db.prepare_cached(&format!(
        "SELECT c.answer, {IS_DUE} FROM content_check AS c JOIN interview AS i ON i.id = c.interview
         WHERE c.interview = ?3 AND c.analysis IS NULL"
    ))?;
    let values = params![now.0 - limit::CONTENT_PENDING_MS, since.0, interview];
    for row in statement.query_map(values, |row| Ok((row.get("answer")?, row.get(1)?)))? {
        match row? {
            (answer, true) => found.pending.push(answer),
            (_, false) => found.has_others = true,
        }
    }
    Ok(found)
}

/// The analyses that replace those stored with an interview's answers, as JSON: after a check, or
/// after key points were chosen.
pub(super) fn results(
    db: &Connection,
    interview: InterviewId,
) -> Result<BTreeMap<AnswerId, String>, Fault> {
    let newest = match schema_version::current(db)? {
        ..COACHING => "analysis",
        COACHING.. => "coalesce(analysis, unchecked)",
    };
    let found = db
        .prepare_cached(&format!(
            "SELECT answer, {newest} AS newest FROM content_check
             WHERE interview = ?1 AND newest IS NOT NULL",
        ))?
        .query_map([interview], |row| Ok((row.get("answer")?, row.get("newest")?)))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// Interviews whose report must be written again. The rest follow when these are done.
pub fn stale_reports(db: &Connection, items_max: usize) -> Result<Vec<InterviewId>, Fault> {
    let found = db
        .prepare_cached("SELECT interview FROM stale_report ORDER BY interview LIMIT ?1")?
        .query_map([items_max as i64], |row| row.get("interview"))?
        .collect::<Result<_, _>>()?;
    Ok(found)
}

/// Whether any answer of an interview was checked by a model, or got its key points later.
pub fn has_results(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    Ok(!results(db, interview)?.is_empty())
}
