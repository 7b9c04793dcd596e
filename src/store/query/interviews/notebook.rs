//! Reads the interviewers' notebooks. The caller decides who may see an entry.

use greenroom_domain::id::{InterviewId, PersonId, QuestionId};
use greenroom_domain::time::Time;
use rusqlite::Connection;
use serde::Serialize;
use utoipa::ToSchema;

use crate::query::{Fault, time};

/// One interviewer's notes on one question.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = NotebookEntryResponse)]
pub struct NotebookEntry {
    /// Its author.
    pub by: PersonId,
    /// The author's name.
    pub author: String,
    /// Null for notes on the whole interview.
    #[schema(required)]
    pub question_id: Option<QuestionId>,
    /// The notes.
    pub text: String,
    /// The indexes of the question's key points that the author heard.
    pub ticks: Vec<u32>,
    /// Whether the other interviewers can read it before they rate.
    pub shared: bool,
    /// How often it was saved.
    pub revision: u32,
    /// When it was last saved.
    pub saved_at: Time,
}

/// Notes as they were before their author changed them under a legal hold.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = HeldNotesResponse)]
pub struct HeldNotes {
    /// Their author.
    pub by: PersonId,
    /// Null for notes on the whole interview.
    #[schema(required)]
    pub question_id: Option<QuestionId>,
    /// The notes.
    pub text: String,
    /// When they were changed.
    pub replaced_at: Time,
    /// How many versions are kept. The author's data export has all of them.
    pub versions: u32,
}

/// The first version of each entry that a legal hold keeps.
pub fn held(db: &Connection, interview: InterviewId) -> Result<Vec<HeldNotes>, Fault> {
    // Beside `min`, SQLite takes the other columns from the row with the minimum.
    let mut statement = db.prepare_cached(
        "SELECT person, nullif(replace(field, 'notes/', ''), 'general') AS question, text,
             replaced_at, min(number), count(*) AS versions
         FROM held_version WHERE interview = ?1 AND field GLOB 'notes/*' GROUP BY person, field",
    )?;
    let rows = statement.query_map([interview], |row| {
        Ok(HeldNotes {
            by: row.get("person")?,
            question_id: row.get("question")?,
            text: row.get("text")?,
            replaced_at: time(row, "replaced_at")?,
            versions: row.get("versions")?,
        })
    })?;
    Ok(rows.collect::<Result<_, _>>()?)
}

/// All entries of an interview, by author and question. Its members and questions bound them.
pub fn entries(db: &Connection, interview: InterviewId) -> Result<Vec<NotebookEntry>, Fault> {
    let mut statement = db.prepare_cached(
        "SELECT n.person, p.display_name, nullif(n.question_id, '') AS question, n.text, n.ticks,
             n.shared, n.revision, n.saved_at
         FROM notebook AS n JOIN person AS p ON p.id = n.person
         WHERE n.interview = ?1 ORDER BY n.person, n.question_id",
    )?;
    let mut rows = statement.query([interview])?;
    let mut found = Vec::new();
    while let Some(row) = rows.next()? {
        found.push(NotebookEntry {
            by: row.get("person")?,
            author: row.get("display_name")?,
            question_id: row.get("question")?,
            text: row.get("text")?,
            ticks: serde_json::from_str(&row.get::<_, String>("ticks")?)?,
            shared: row.get("shared")?,
            revision: row.get("revision")?,
            saved_at: time(row, "saved_at")?,
        });
    }
    Ok(found)
}
