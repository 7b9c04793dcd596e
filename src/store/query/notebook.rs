//! Reads the interviewers' notebooks. The caller decides who may see an entry.

use greenroom_domain::id::{InterviewId, PersonId, QuestionId};
use greenroom_domain::schema_version::CODE_PAD;
use greenroom_domain::time::Time;
use rusqlite::Connection;
use serde::Serialize;
use utoipa::ToSchema;

use super::{Fault, id, optional_id, schema_version, time};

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

/// All entries of an interview, by author and question. Its members and questions bound them.
pub fn entries(db: &Connection, interview: InterviewId) -> Result<Vec<NotebookEntry>, Fault> {
    if schema_version::current(db)? < CODE_PAD {
        return Ok(Vec::new());
    }
    let mut statement = db.prepare_cached(
        "SELECT n.person, p.display_name, nullif(n.question_id, '') AS question, n.text, n.ticks,
             n.shared, n.revision, n.saved_at
         FROM notebook AS n JOIN person AS p ON p.id = n.person
         WHERE n.interview = ?1 ORDER BY n.person, n.question_id",
    )?;
    let mut rows = statement.query([interview.to_string()])?;
    let mut found = Vec::new();
    while let Some(row) = rows.next()? {
        found.push(NotebookEntry {
            by: id(row, "person")?,
            author: row.get("display_name")?,
            question_id: optional_id(row, "question")?,
            text: row.get("text")?,
            ticks: serde_json::from_str(&row.get::<_, String>("ticks")?)?,
            shared: row.get("shared")?,
            revision: row.get("revision")?,
            saved_at: time(row, "saved_at")?,
        });
    }
    Ok(found)
}
