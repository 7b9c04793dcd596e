//! Finds where a person wrote code: the pads that an erasure has to mask, and the questions that a
//! candidate answered there.

use std::collections::BTreeSet;

use greenroom_domain::id::{InterviewId, PersonId, QuestionId};
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::limit;
use rusqlite::Connection;

use crate::query::Fault;

/// Replaying this much of a pad's history costs about as much as one more edit.
const BYTES_PER_EDIT: i64 = 200;

/// The pads that still have the person's code, in groups that one command can mask. Interviews
/// that are deleted with the person are left out.
pub fn unmasked(db: &Connection, person: PersonId) -> Result<Vec<Vec<InterviewId>>, Fault> {
    let mut groups: Vec<Vec<InterviewId>> = Vec::new();
    let mut statement = db.prepare_cached(&format!(
        "SELECT interview, p.version + p.history_bytes / {BYTES_PER_EDIT} AS edits
         FROM pad_author AS a CROSS JOIN pad AS p USING (interview)
         WHERE a.person = ?1 AND a.masked_edits IS NULL AND ?1 IS NOT (
             SELECT group_concat(m.person) FROM member AS m
             WHERE m.interview = a.interview AND m.part = 'candidate')
         ORDER BY interview"
    ))?;
    let mut rows = statement.query([person])?;
    let mut edits_in_group = 0;
    while let Some(row) = rows.next()? {
        let (interview, edits) = (row.get("interview")?, row.get::<_, i64>("edits")? as u64);
        edits_in_group += edits;
        match groups.last_mut() {
            Some(group) if edits_in_group <= limit::PAD_EDITS_MASKED_MAX => group.push(interview),
            _ => {
                groups.push(vec![interview]);
                edits_in_group = edits;
            }
        }
    }
    Ok(groups)
}

/// The questions for which a candidate typed in the pad, in an edit or a draft. Starter code is no
/// answer: it is loaded with a question and a language. The pad's limits bound the work.
pub fn answered_questions(db: &Connection, room: &Room) -> Result<BTreeSet<QuestionId>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT version, 0 AS is_draft, by, question_id,
             changes <> '[]' AND (question_id IS NULL OR language IS NULL) AS is_typed
         FROM pad_edit WHERE interview = ?1
         UNION ALL SELECT base_version, 1, by, NULL, 1 FROM pad_draft
         WHERE interview = ?1 AND NOT late ORDER BY 1, 2",
    )?;
    let mut rows = statement.query([room.plan.id])?;
    let mut answered = BTreeSet::new();
    let mut current: Option<QuestionId> = None;
    while let Some(row) = rows.next()? {
        current = row.get::<_, Option<QuestionId>>("question_id")?.or(current);
        let by: PersonId = row.get("by")?;
        let is_typed: bool = row.get("is_typed")?;
        if is_typed && room.members.get(&by) == Some(&MemberRole::Candidate) {
            answered.extend(current);
        }
    }
    Ok(answered)
}
