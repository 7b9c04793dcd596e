//! Erases what a person typed into the code pads of interviews that are kept for others.
//!
//! Later edits refer to offsets, so the text is masked instead of removed. The pad and the final
//! code of each question are then rebuilt from the edits.

mod before_25;
mod replay;

use std::collections::BTreeSet;

use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::limit;
use greenroom_domain::schema_version::PLAN_CHANGES;
use rusqlite::{Connection, params};

use self::replay::Replay;
use super::JOINED;
use crate::{Fault, query};

/// Shorter lines, such as a closing brace, are anyone's.
const COPIED_LINE_BYTES_MIN: usize = 8;

/// Masks what is left of a person's code. Returns the number of edits, with those masked ahead.
pub(super) fn mask_all(db: &Connection, person: PersonId, is_backup: bool) -> Result<usize, Fault> {
    let key = person.to_string();
    if query::schema_version::current(db)? >= PLAN_CHANGES {
        mask_pads(db, person, &query::interviews::pad_authors::unmasked(db, person)?.concat())?;
        let sql = "SELECT coalesce(sum(masked_edits), 0) FROM pad_author WHERE person = ?1";
        return Ok(db.query_row(sql, [&key], |row| row.get::<_, i64>(0))? as usize);
    }
    let pads: Vec<String> = db
        .prepare_cached(&format!("SELECT interview FROM pad WHERE interview IN ({JOINED})"))?
        .query_map([&key], |row| row.get(0))?
        .collect::<Result<_, _>>()?;
    // A backup has no peers that it must agree with.
    let mask_one =
        |id| if is_backup { mask(db, id, person) } else { before_25::mask(db, id, &key) };
    pads.iter().filter_map(|id| id.parse().ok()).map(mask_one).sum()
}

/// Masks a person's code in these pads, and records that they are done.
pub(in crate::apply) fn mask_pads(
    db: &Connection,
    person: PersonId,
    pads: &[InterviewId],
) -> Result<(), Fault> {
    for interview in pads {
        let edits = mask(db, *interview, person)? as i64;
        db.prepare_cached(
            "UPDATE pad_author SET masked_edits = ?3 WHERE person = ?1 AND interview = ?2",
        )?
        .execute(params![person.to_string(), interview.to_string(), edits])?;
    }
    Ok(())
}

/// Masks the person's edits in one interview, and returns how many there were.
fn mask(db: &Connection, interview: InterviewId, person: PersonId) -> Result<usize, Fault> {
    let is_candidate = query::operations::legal_hold::was_candidate(db, person, interview)?;
    let solutions: BTreeSet<i64> = db
        .prepare_cached("SELECT version FROM pad_solution WHERE interview = ?1")?
        .query_map([interview], |row| row.get(0))?
        .collect::<Result<_, _>>()?;
    let drafts = query::interviews::pad::drafts(db, interview)?;
    let mut drafts = drafts.into_iter().filter(|draft| draft.by == person).peekable();
    let (mut replay, mut version, mut author, mut masked) = (Replay::default(), 0, person, 0);
    // Bounded by the edits that a pad can have.
    loop {
        let page =
            query::interviews::pad::edits(db, interview, version as u64, limit::EVENTS_PAGE_MAX)?;
        if page.is_empty() {
            break;
        }
        for edit in page {
            while let Some(draft) = drafts.next_if(|draft| draft.base_version < edit.version) {
                replay.add_draft(&draft.changes);
            }
            if edit.question_id.is_some() || edit.by != author {
                replay.checkpoint();
            }
            (version, author) = (edit.version as i64, edit.by);
            // Opening a question loads the kit's code or the candidate's, not the interviewer's.
            let loads = edit.question_id.is_some()
                && (edit.language.is_some() || replay.is_replaced_by(&edit.changes));
            let is_theirs = author == person && (is_candidate || !loads);
            let changes = replay.edit(&edit.changes, is_theirs);
            if is_theirs || changes != edit.changes {
                db.prepare_cached(
                    "UPDATE pad_edit SET changes = ?3, id = ''
                     WHERE interview = ?1 AND version = ?2",
                )?
                .execute(params![
                    interview,
                    version,
                    serde_json::to_string(&changes)?
                ])?;
                masked += 1;
            }
            if solutions.contains(&version) {
                db.prepare_cached(
                    "UPDATE pad_solution SET text = ?3 WHERE interview = ?1 AND version = ?2",
                )?
                .execute(params![interview, version, replay.text()])?;
            }
        }
    }
    db.execute("UPDATE pad SET text = ?2 WHERE interview = ?1", params![interview, replay.text()])?;
    Ok(masked)
}

/// A text of the same length in UTF-16 units, and with the same lines and indentation.
fn asterisks(text: &str) -> String {
    let mask =
        |c: char| std::iter::repeat_n(if c.is_ascii_whitespace() { c } else { '*' }, c.len_utf16());
    text.chars().flat_map(mask).collect()
}
