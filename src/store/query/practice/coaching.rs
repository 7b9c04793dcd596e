//! Reads what feedback depends on besides an answer's analysis.

use greenroom_domain::id::{AnswerId, InterviewId, QuestionId};
use greenroom_domain::interviews::analysis::Conflict;
use greenroom_domain::interviews::code_run::CodeRun;
use greenroom_domain::interviews::content_detail::ContentDetail;
use greenroom_domain::practice::coaching::{ChosenRubric, conflict_id};
use greenroom_domain::schema_version::COACHING;
use rusqlite::{Connection, OptionalExtension, Params, Row, params};
use serde::de::DeserializeOwned;

use crate::query::interviews::interview::StoredAnswer;
use crate::query::{Fault, schema_version};

/// The dismissed inconsistencies and advice of one or more practices.
#[derive(Debug)]
pub struct Dismissals(Vec<(AnswerId, String)>);

impl Dismissals {
    /// Reads those of these practices.
    pub fn load(
        db: &Connection,
        practices: impl IntoIterator<Item = InterviewId>,
    ) -> Result<Dismissals, Fault> {
        let sql = "SELECT * FROM conflict_dismissal WHERE interview = ?1 AND dismissed";
        let read = |row: &Row<'_>| Ok((row.get("answer")?, row.get("conflict_id")?));
        let mut found = Vec::new();
        for practice in practices {
            found.extend(rows(db, sql, [practice], read)?);
        }
        Ok(Dismissals(found))
    }

    /// Whether this inconsistency of an answer is dismissed.
    pub fn contains(&self, answer: AnswerId, conflict: &Conflict) -> bool {
        self.0.contains(&(answer, conflict_id(conflict)))
    }

    /// The ids of all that was dismissed for an answer, also its warnings and advice.
    pub fn of(&self, answer: AnswerId) -> Vec<String> {
        self.0.iter().filter(|(of, _)| *of == answer).map(|(_, id)| id.clone()).collect()
    }

    /// Takes them out of the answers' analyses.
    pub fn remove_from(&self, answers: &mut [StoredAnswer]) {
        for answer in answers {
            if let Some(analysis) = &mut answer.analysis {
                analysis.conflicts.retain(|conflict| !self.contains(answer.id, conflict));
            }
        }
    }
}

/// Whether an inconsistency of a practice was ever dismissed.
pub fn has_dismissals(db: &Connection, interview: InterviewId) -> Result<bool, Fault> {
    let sql = "SELECT 1 FROM conflict_dismissal WHERE interview = ?1 LIMIT 1";
    Ok(!rows(db, sql, [interview], |_| Ok(()))?.is_empty())
}

/// The detail of an answer's content check.
pub fn detail(db: &Connection, answer: AnswerId) -> Result<Option<ContentDetail>, Fault> {
    let sql = "SELECT detail FROM content_check WHERE answer = ?1 AND detail IS NOT NULL";
    document(db, sql, [answer])
}

/// The revision of the key points that an answer is queued for, if they were chosen after it.
pub fn check_revision(db: &Connection, answer: AnswerId) -> Result<Option<u32>, Fault> {
    let sql = "SELECT revision FROM content_check WHERE answer = ?1 AND revision IS NOT NULL";
    Ok(rows(db, sql, [answer], |row| row.get(0))?.pop())
}

/// The unsure key points to which the person said No.
pub fn denials(
    db: &Connection,
    interview: InterviewId,
    answer: AnswerId,
) -> Result<Vec<usize>, Fault> {
    let sql = "SELECT point FROM point_claim WHERE interview = ?1 AND answer = ?2 AND denied";
    let read = |row: &Row<'_>| Ok(row.get::<_, u32>(0)? as usize);
    rows(db, sql, params![interview, answer], read)
}

/// The key points that were last chosen for a question.
pub fn chosen_rubric(
    db: &Connection,
    interview: InterviewId,
    question: QuestionId,
) -> Result<Option<ChosenRubric>, Fault> {
    let sql = "SELECT body FROM chosen_rubric WHERE interview = ?1 AND question_id = ?2
               ORDER BY revision DESC LIMIT 1";
    document(db, sql, params![interview, question])
}

/// The answer that a practice retries, with its own practice, unless that was deleted.
pub fn retried_answer(
    db: &Connection,
    interview: InterviewId,
) -> Result<Option<(InterviewId, AnswerId)>, Fault> {
    let sql = "SELECT a.interview, a.id FROM practice_retry AS r
               JOIN answer AS a ON a.id = r.answer WHERE r.interview = ?1";
    let read = |row: &Row<'_>| Ok((row.get("interview")?, row.get("id")?));
    Ok(rows(db, sql, [interview], read)?.pop())
}

/// The last run of a question's code that ran its tests or failed before them, before an event.
pub fn last_test_run(
    db: &Connection,
    interview: InterviewId,
    question: QuestionId,
    before_seq: u64,
) -> Result<Option<CodeRun>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT data FROM event WHERE interview = ?1 AND seq < ?3 AND kind = 'code.ran'
         AND data ->> 'question_id' = ?2
         AND (data ->> 'tests' IS NOT NULL OR data ->> 'status' <> 'ok')
         ORDER BY seq DESC LIMIT 1",
    )?;
    let before = i64::try_from(before_seq).unwrap_or(i64::MAX);
    let values = params![interview, question, before];
    let run: Option<String> = statement.query_row(values, |row| row.get(0)).optional()?;
    Ok(run.map(|text| serde_json::from_str(&text)).transpose()?)
}

/// There are none below the schema version that has these tables and columns.
fn rows<T>(
    db: &Connection,
    sql: &str,
    values: impl Params,
    read: impl FnMut(&Row<'_>) -> Result<T, rusqlite::Error>,
) -> Result<Vec<T>, Fault> {
    if schema_version::current(db)? < COACHING {
        return Ok(Vec::new());
    }
    Ok(db.prepare_cached(sql)?.query_map(values, read)?.collect::<Result<_, _>>()?)
}

fn document<T: DeserializeOwned>(
    db: &Connection,
    sql: &str,
    values: impl Params,
) -> Result<Option<T>, Fault> {
    let text: Option<String> = rows(db, sql, values, |row| row.get(0))?.pop();
    Ok(text.map(|text| serde_json::from_str(&text)).transpose()?)
}
