//! Removes the code of some questions from a practice's pad.
//!
//! Every version stays: the pad is empty while it is on such a question, and the edit that leaves
//! the question inserts the whole text, to which the later edits refer.

use greenroom_domain::id::{InterviewId, QuestionId};
use greenroom_domain::interviews::pad::{TextChange, apply_stored};
use greenroom_domain::limit;
use greenroom_domain::refusal::Refusal;
use rusqlite::{Connection, params};

use crate::apply::ApplyResult;
use crate::query;

pub(super) fn remove(
    db: &Connection,
    interview: InterviewId,
    questions: &[QuestionId],
) -> ApplyResult<()> {
    let (key, last) =
        (interview.to_string(), query::interviews::pad::current(db, interview)?.version);
    let (mut text, mut is_removed, mut inserted_bytes) = (Vec::new(), false, 0);
    for after in (0..last).step_by(limit::EVENTS_PAGE_MAX) {
        for edit in query::interviews::pad::edits(db, interview, after, limit::EVENTS_PAGE_MAX)? {
            let (was_removed, length, version) = (is_removed, text.len(), edit.version as i64);
            is_removed = edit.question_id.map_or(was_removed, |id| questions.contains(&id));
            apply_stored(&mut text, &edit.changes);
            let changes: Vec<TextChange> = match (was_removed, is_removed) {
                (false, false) => continue,
                (false, true) => vec![(0, length, String::new())],
                (true, true) => Vec::new(),
                (true, false) => vec![(0, 0, String::from_utf16_lossy(&text))],
            };
            let changes = serde_json::to_string(&changes)?;
            inserted_bytes += changes.len() as u64;
            if inserted_bytes > limit::PAD_HISTORY_BYTES_MAX {
                let detail = "this code was moved between questions too often to be separated; \
                    delete the whole practice instead";
                return Err(Refusal::conflict(detail).into());
            }
            let sql = "UPDATE pad_edit SET changes = ?3 WHERE interview = ?1 AND version = ?2";
            db.prepare_cached(sql)?.execute(params![key, version, changes])?;
            if is_removed {
                let sql = "DELETE FROM pad_draft WHERE interview = ?1 AND base_version = ?2";
                db.prepare_cached(sql)?.execute(params![key, version])?;
            }
        }
    }
    if is_removed {
        db.execute("UPDATE pad SET text = '' WHERE interview = ?1", [&key])?;
    }
    db.execute(
        "DELETE FROM pad_solution
         WHERE interview = ?1 AND question_id IN (SELECT value FROM json_each(?2))",
        [key, serde_json::to_string(questions)?],
    )?;
    Ok(())
}
