//! Masks code as nodes do below schema version 25, so that their logs replay to the same rows.

use std::collections::BTreeMap;

use greenroom_domain::id::InterviewId;
use greenroom_domain::interviews::pad::{TextChange, apply_changes};
use greenroom_domain::limit;
use greenroom_domain::schema_version::EVIDENCE;
use rusqlite::{Connection, params};

use super::{COPIED_LINE_BYTES_MIN, asterisks};
use crate::{Fault, query};

/// The masked lines that are remembered: sixteen full pads.
const COPIED_BYTES_MAX: usize = 1 << 20;

/// Follows the person's lines into the edits that load them again, as going back to a question or
/// restoring a version does. Those edits may be another member's.
#[derive(Default)]
struct Copies {
    /// The pad's text before the erasure.
    original: String,
    masks: BTreeMap<String, String>,
    bytes: usize,
}

/// Masks the person's edits in one interview, and returns how many there were.
pub(super) fn mask(db: &Connection, interview: InterviewId, person: &str) -> Result<usize, Fault> {
    let typed = "SELECT 1 FROM pad_edit WHERE interview = ?1 AND by = ?2";
    if !db.prepare_cached(typed)?.exists(params![interview, person])? {
        return Ok(0);
    }
    let candidate =
        "SELECT 1 FROM member WHERE interview = ?1 AND person = ?2 AND part = 'candidate'";
    let is_candidate = db.prepare_cached(candidate)?.exists(params![interview, person])?;
    let (mut text, mut version, mut masked) = (String::new(), 0, 0);
    // Older logs must replay to the same rows.
    let mut copies = (query::schema_version::current(db)? >= EVIDENCE).then(Copies::default);
    // Bounded by the edits that a pad can have.
    loop {
        let page = query::interviews::pad::edits(db, interview, version, limit::EVENTS_PAGE_MAX)?;
        if page.is_empty() {
            break;
        }
        for mut edit in page {
            version = edit.version;
            let loads = edit.question_id.is_some();
            let has_copy = copies.as_mut().is_some_and(|c| c.mask(&text, &mut edit.changes, loads));
            // Opening a question loads the kit's code or the candidate's, not the interviewer's.
            let is_theirs = edit.by.to_string() == person && (is_candidate || !loads);
            if is_theirs {
                edit.changes.iter_mut().for_each(|change| change.2 = asterisks(&change.2));
            }
            if is_theirs || has_copy {
                db.prepare_cached(
                    "UPDATE pad_edit SET changes = ?3, id = ''
                     WHERE interview = ?1 AND version = ?2",
                )?
                .execute(params![
                    interview,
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
            .execute(params![interview, version as i64, text])?;
        }
    }
    db.execute("UPDATE pad SET text = ?2 WHERE interview = ?1", params![interview, text])?;
    Ok(masked)
}

impl Copies {
    /// Takes the next edit and the masked text before it. Returns whether it masked a copy.
    fn mask(&mut self, masked: &str, changes: &mut [TextChange], loads: bool) -> bool {
        if changes.iter().any(|(from, to, _)| to.saturating_sub(*from) >= COPIED_LINE_BYTES_MIN) {
            self.remember(masked);
        }
        self.original = apply_changes(&self.original, changes).unwrap_or_default();
        let mut has_copy = false;
        for (_, _, text) in changes.iter_mut().filter(|_| loads) {
            let lines = text.split('\n').map(|line| self.masks.get(line).map_or(line, |m| &**m));
            let result = lines.collect::<Vec<_>>().join("\n");
            has_copy |= result != *text;
            *text = result;
        }
        has_copy
    }

    fn remember(&mut self, masked: &str) {
        for (line, mask) in self.original.split('\n').zip(masked.split('\n')) {
            if line != mask
                && line.trim().len() >= COPIED_LINE_BYTES_MIN
                && self.bytes < COPIED_BYTES_MAX
                && self.masks.insert(line.to_owned(), mask.to_owned()).is_none()
            {
                self.bytes += line.len();
            }
        }
    }
}
