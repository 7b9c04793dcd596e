//! Reads an interview's code pad: its text, its edits, its drafts and its runs.

use std::collections::BTreeMap;

use greenroom_domain::id::{InterviewId, PersonId, QuestionId};
use greenroom_domain::interviews::code_run::CodeRun;
use greenroom_domain::interviews::pad::{Pad, PadEdit, TextChange};
use greenroom_domain::time::Time;
use rusqlite::{Connection, OptionalExtension, Row, params};
use serde::Serialize;
use utoipa::ToSchema;

use crate::query::{Fault, time};

/// A page of edits ends once it has this size, so that a few large pastes make no huge response.
const PAGE_BYTES_MAX: usize = 1 << 20;

/// An edit that was applied.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = PadEditResponse)]
pub struct StoredEdit {
    /// The version that it produced.
    pub version: u64,
    /// The id that its author chose.
    pub id: String,
    /// Its author.
    pub by: PersonId,
    /// When it was applied.
    pub at: Time,
    /// Each is `[from, to, text]`, with offsets in UTF-16 units of the previous version.
    #[schema(value_type = Vec<Vec<Value>>)]
    pub changes: Vec<TextChange>,
    /// The new language.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub language: Option<String>,
    /// The question that the pad is for from here on.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub question_id: Option<QuestionId>,
}

/// A run with its event.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = CodeRunResponse)]
pub struct StoredRun {
    /// The event's sequence number.
    pub seq: u64,
    /// When it was recorded.
    pub at: Time,
    /// Who ran the code.
    pub by: PersonId,
    /// The run.
    #[serde(flatten)]
    pub run: CodeRun,
}

/// Typed changes that did not become an edit.
pub(crate) struct StoredDraft {
    pub(crate) base_version: u64,
    pub(crate) by: PersonId,
    pub(crate) at: Time,
    /// Whether it arrived after the interview.
    pub(crate) late: bool,
    pub(crate) changes: Vec<TextChange>,
}

impl StoredEdit {
    /// The edit as it is stored once it is applied.
    pub fn new(edit: PadEdit, by: PersonId, at: Time) -> StoredEdit {
        let PadEdit { id, base_version, changes, language, question_id } = edit;
        StoredEdit { version: base_version + 1, id, by, at, changes, language, question_id }
    }
}

/// The pad as it is now.
pub fn current(db: &Connection, interview: InterviewId) -> Result<Pad, Fault> {
    Ok(with_history_size(db, interview)?.0)
}

/// The pad and the total size of its edits.
pub(crate) fn with_history_size(
    db: &Connection,
    interview: InterviewId,
) -> Result<(Pad, u64), Fault> {
    let read = |row: &Row<'_>| Ok((pad(row)?, row.get::<_, i64>("history_bytes")? as u64));
    let mut statement = db.prepare_cached("SELECT * FROM pad WHERE interview = ?1")?;
    Ok(statement.query_row([interview], read).optional()?.unwrap_or_default())
}

/// The drafts, in the order of their versions.
pub(crate) fn drafts(db: &Connection, interview: InterviewId) -> Result<Vec<StoredDraft>, Fault> {
    let mut found = Vec::new();
    let mut statement = db.prepare_cached(
        "SELECT * FROM pad_draft WHERE interview = ?1 ORDER BY base_version, by, late",
    )?;
    let mut rows = statement.query([interview])?;
    while let Some(row) = rows.next()? {
        found.push(StoredDraft {
            base_version: row.get::<_, i64>("base_version")? as u64,
            by: row.get("by")?,
            at: time(row, "at")?,
            late: row.get("late")?,
            changes: serde_json::from_str(&row.get::<_, String>("changes")?)?,
        });
    }
    Ok(found)
}

/// A page of the edits after a version, oldest first.
pub fn edits(
    db: &Connection,
    interview: InterviewId,
    after: u64,
    items_max: usize,
) -> Result<Vec<StoredEdit>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT * FROM pad_edit WHERE interview = ?1 AND version > ?2 ORDER BY version LIMIT ?3",
    )?;
    let after = i64::try_from(after).unwrap_or(i64::MAX);
    let mut rows = statement.query(params![interview, after, items_max as i64])?;
    let (mut found, mut bytes) = (Vec::new(), 0);
    while bytes < PAGE_BYTES_MAX
        && let Some(row) = rows.next()?
    {
        let changes: String = row.get("changes")?;
        bytes += changes.len();
        found.push(StoredEdit {
            version: row.get::<_, i64>("version")? as u64,
            id: row.get("id")?,
            by: row.get("by")?,
            at: time(row, "at")?,
            changes: serde_json::from_str(&changes)?,
            language: row.get("language")?,
            question_id: row.get("question_id")?,
        });
    }
    Ok(found)
}

/// The runs after an event, oldest first.
pub fn runs(
    db: &Connection,
    interview: InterviewId,
    after: u64,
    items_max: usize,
) -> Result<Vec<StoredRun>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT seq, at, by, data FROM event
         WHERE interview = ?1 AND seq > ?2 AND kind = 'code.ran' ORDER BY seq LIMIT ?3",
    )?;
    let after = i64::try_from(after).unwrap_or(i64::MAX);
    let mut rows = statement.query(params![interview, after, items_max as i64])?;
    let mut found = Vec::new();
    while let Some(row) = rows.next()? {
        found.push(StoredRun {
            seq: row.get::<_, i64>("seq")? as u64,
            at: time(row, "at")?,
            by: row.get("by")?,
            run: serde_json::from_str(&row.get::<_, String>("data")?)?,
        });
    }
    Ok(found)
}

/// The `seq` of each run, by the pad's version that was run. The limit on runs bounds them.
pub(super) fn runs_by_version(
    db: &Connection,
    interview: InterviewId,
) -> Result<BTreeMap<u64, Vec<u64>>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT data ->> '$.version', seq FROM event WHERE interview = ?1 AND kind = 'code.ran'",
    )?;
    let mut rows = statement.query([interview])?;
    let mut found: BTreeMap<u64, Vec<u64>> = BTreeMap::new();
    while let Some(row) = rows.next()? {
        found.entry(row.get::<_, i64>(0)? as u64).or_default().push(row.get::<_, i64>(1)? as u64);
    }
    Ok(found)
}

fn pad(row: &Row<'_>) -> Result<Pad, rusqlite::Error> {
    Ok(Pad {
        language: row.get("language")?,
        text: row.get("text")?,
        version: row.get::<_, i64>("version")? as u64,
        question_id: row.get("question_id")?,
    })
}
