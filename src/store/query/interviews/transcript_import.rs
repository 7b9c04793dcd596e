//! Queries about the transcripts and recordings that were imported into an interview.

use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::Fault;
use crate::query::operations::legal_hold;
use crate::query::time;

/// One imported file.
#[derive(Clone, Debug)]
pub struct StoredImport {
    /// The event of its first line. The same file gets another one when it is imported again.
    pub first_seq: u64,
    /// The `spoken.listen` of its events.
    pub source: String,
    /// When it was imported.
    pub at: Time,
    /// Who imported it.
    pub by: Option<PersonId>,
    /// The number of lines.
    pub lines: u64,
    /// The text of the first line.
    pub first_line: String,
}

/// An interview's imports, oldest first. The limit on its events bounds them.
///
/// A client can give its microphone's stream any name, so only lines that were written together
/// with an import's audit entry count.
pub fn all(db: &Connection, interview: InterviewId) -> Result<Vec<StoredImport>, Fault> {
    // Beside `min`, SQLite takes the other columns from the row with the minimum.
    let mut statement = db.prepare_cached(
        "WITH stream AS MATERIALIZED (
             SELECT min(seq) AS first_seq, count(*) AS lines, at, data ->> '$.text' AS first_line,
                    data ->> '$.spoken.listen' AS source
             FROM event WHERE interview = ?1 AND kind = 'transcript.final'
             AND data ->> '$.spoken.listen' GLOB 'import-*' GROUP BY source, at),
         audited AS MATERIALIZED (
             SELECT at, min(by) AS by FROM audit
             WHERE action = 'interview.transcript' AND instr(subject, ?1) = 1 GROUP BY at)
         SELECT * FROM stream CROSS JOIN audited USING (at) ORDER BY first_seq",
    )?;
    let rows = statement.query_map([interview], |row| {
        Ok(StoredImport {
            first_seq: row.get::<_, i64>("first_seq")? as u64,
            source: row.get("source")?,
            at: time(row, "at")?,
            by: row.get("by")?,
            lines: row.get::<_, i64>("lines")? as u64,
            first_line: row.get("first_line")?,
        })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// The text of every imported line, as it was imported. The limit on an interview's events bounds
/// them.
pub fn texts(db: &Connection, interview: InterviewId) -> Result<Vec<String>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT data ->> '$.text' FROM event WHERE interview = ?1 AND kind = 'transcript.final'
         AND data ->> '$.spoken.listen' GLOB 'import-*' ORDER BY seq",
    )?;
    let rows = statement.query_map([interview], |row| row.get(0))?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// Whether a submitted scorecard quotes an import. The remover's own counts only after a decision.
pub(crate) fn is_relied_on(
    db: &Connection,
    interview: InterviewId,
    import: &StoredImport,
    remover: Option<PersonId>,
) -> Result<bool, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT 1 FROM scorecard AS s CROSS JOIN scorecard_quote AS q
         CROSS JOIN json_each(q.parts) AS part CROSS JOIN event AS e
         WHERE s.interview = ?1 AND s.state = 'submitted'
         AND (s.person IS NOT ?4 OR EXISTS (SELECT 1 FROM decision WHERE interview = ?1))
         AND q.interview = ?1 AND q.person = s.person
         AND e.interview = ?1 AND e.seq = part.value ->> '$.seq' AND e.kind = 'transcript.final'
         AND e.at = ?3 AND e.data ->> '$.spoken.listen' = ?2",
    )?;
    Ok(statement.exists(params![interview, import.source, import.at.0, remover])?)
}

/// Whether a legal hold covers an interview, or a person who took part in it.
pub(crate) fn is_held(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    let is_named = db
        .prepare_cached("SELECT 1 FROM hold WHERE ended_at IS NULL AND interview = ?1")?
        .exists([interview])?;
    Ok(is_named || legal_hold::interviews(db)?.contains(&interview))
}

/// Whether a person began to upload a recording, and has neither imported nor discarded it.
pub fn is_unfinished(
    db: &Connection,
    interview: InterviewId,
    person: PersonId,
) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM unfinished_recording WHERE interview = ?1 AND person = ?2";
    Ok(db.prepare_cached(sql)?.exists(params![interview, person])?)
}
