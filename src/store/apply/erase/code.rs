//! Erases what a person typed into the code pads of interviews that are kept for others.
//!
//! Later edits refer to offsets, so the text is masked instead of removed. The pad and the final
//! code of each question are then rebuilt from the edits.

use greenroom_domain::id::InterviewId;
use greenroom_domain::limit;
use greenroom_domain::pad::apply_changes;
use rusqlite::{Connection, params};

use crate::{Fault, query};

/// Masks the person's edits in one interview, and returns how many there were.
pub(super) fn mask(db: &Connection, interview: InterviewId, person: &str) -> Result<usize, Fault> {
    let key = interview.to_string();
    let typed = "SELECT 1 FROM pad_edit WHERE interview = ?1 AND by = ?2";
    if !db.prepare_cached(typed)?.exists([&key, person])? {
        return Ok(0);
    }
    let candidate =
        "SELECT 1 FROM member WHERE interview = ?1 AND person = ?2 AND part = 'candidate'";
    let is_candidate = db.prepare_cached(candidate)?.exists([&key, person])?;
    let (mut text, mut version, mut masked) = (String::new(), 0, 0);
    // Bounded by the edits that a pad can have.
    loop {
        let page = query::pad::edits(db, interview, version, limit::EVENTS_PAGE_MAX)?;
        if page.is_empty() {
            break;
        }
        for mut edit in page {
            version = edit.version;
            // Opening a question loads the kit's code or the candidate's, not the interviewer's.
            if edit.by.to_string() == person && (is_candidate || edit.question_id.is_none()) {
                edit.changes.iter_mut().for_each(|change| change.2 = asterisks(&change.2));
                db.prepare_cached(
                    "UPDATE pad_edit SET changes = ?3, id = ''
                     WHERE interview = ?1 AND version = ?2",
                )?
                .execute(params![
                    key,
                    version as i64,
                    serde_json::to_string(&edit.changes)?
                ])?;
                masked += 1;
            }
            // Masking keeps every offset valid. A fault here would stop all nodes.
            text = apply_changes(&text, &edit.changes).unwrap_or_default();
            db.prepare_cached(
                "UPDATE pad_solution SET text = ?3 WHERE interview = ?1 AND version = ?2",
            )?
            .execute(params![key, version as i64, text])?;
        }
    }
    db.execute("UPDATE pad SET text = ?2 WHERE interview = ?1", [&key, &text])?;
    Ok(masked)
}

/// A text of the same length in UTF-16 units, and with the same lines and indentation.
fn asterisks(text: &str) -> String {
    let mask =
        |c: char| std::iter::repeat_n(if c.is_ascii_whitespace() { c } else { '*' }, c.len_utf16());
    text.chars().flat_map(mask).collect()
}
