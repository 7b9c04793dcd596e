//! Finds the questions of a position's interviews, and the interviews that share one.
//!
//! Questions are the same if their wording is, because each interview has its own ids and may have
//! pinned another version of the kit.

use greenroom_domain::id::{InterviewId, PersonId, PositionId, QuestionId};
use rusqlite::{Connection, OptionalExtension, params};

use crate::query::Fault;

/// Each question `q` and candidate `m` of the interviews that the position `?1` has held. An
/// interview with an imported transcript was held, even if it never started here.
const HELD: &str = "FROM appointment AS a CROSS JOIN interview AS i CROSS JOIN member AS m
    CROSS JOIN applicant AS c CROSS JOIN person AS p CROSS JOIN question AS q
    WHERE a.position = ?1 AND i.id = a.interview AND m.interview = i.id AND m.part = 'candidate'
    AND c.position = ?1 AND c.person = m.person AND p.id = m.person AND q.interview = i.id
    AND (i.state = 'finished' OR i.state IN ('scheduled', 'lobby')
         AND EXISTS (SELECT 1 FROM event WHERE interview = i.id AND kind = 'transcript.final'))";

/// A question of a position.
#[derive(Clone, Debug)]
pub struct SharedQuestion {
    /// Its id in one of the interviews.
    pub id: QuestionId,
    /// Its wording.
    pub text: String,
    /// The number of interviews that have it.
    pub interviews: u32,
}

/// A candidate's interview that has a question.
#[derive(Clone, Debug)]
pub struct QuestionUse {
    /// The interview.
    pub interview: InterviewId,
    /// The id of its round.
    pub round: Option<String>,
    /// The candidate.
    pub person: PersonId,
    /// The candidate's name.
    pub display_name: String,
}

/// A page of a position's questions: those of its kits in guide order, then the others.
pub fn all(
    db: &Connection,
    position: PositionId,
    skipped: u32,
    items_max: usize,
) -> Result<Vec<SharedQuestion>, Fault> {
    let mut statement = db.prepare_cached(&format!(
        "SELECT min(q.id) AS id, q.text, count(DISTINCT i.id) AS interviews {HELD} GROUP BY q.text
         ORDER BY min(q.competency IS NULL), min(i.id), min(q.position), q.text LIMIT ?3 OFFSET ?2"
    ))?;
    let page = params![position, skipped, items_max as i64];
    let rows = statement.query_map(page, |row| {
        let (text, interviews) = (row.get("text")?, row.get("interviews")?);
        Ok(SharedQuestion { id: row.get("id")?, text, interviews })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// The wording of a question, if one of the position's interviews has it.
pub fn wording(
    db: &Connection,
    position: PositionId,
    question: QuestionId,
) -> Result<Option<String>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT q.text FROM question AS q CROSS JOIN appointment AS a
         WHERE q.id = ?2 AND a.interview = q.interview AND a.position = ?1",
    )?;
    let key = params![position, question];
    Ok(statement.query_row(key, |row| row.get(0)).optional()?)
}

/// The interviews that have a question, by the candidate's name. The limit on a position's
/// candidates bounds them.
pub fn uses(db: &Connection, position: PositionId, text: &str) -> Result<Vec<QuestionUse>, Fault> {
    let mut statement = db.prepare_cached(&format!(
        "SELECT DISTINCT i.id, a.round, m.person, p.display_name {HELD} AND q.text = ?2
         ORDER BY p.display_name COLLATE NOCASE, m.person, i.id"
    ))?;
    let rows = statement.query_map(params![position, text], |row| {
        Ok(QuestionUse {
            interview: row.get("id")?,
            round: row.get("round")?,
            person: row.get("person")?,
            display_name: row.get("display_name")?,
        })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}
