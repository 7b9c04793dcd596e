//! Queries for feedback on reports.

use greenroom_domain::id::{FeedbackId, InterviewId, PersonId};
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};

use crate::query::{Fault, time};

/// Feedback on one report.
#[derive(Clone, Debug)]
pub struct StoredFeedback {
    /// Its id.
    pub id: FeedbackId,
    /// The interview.
    pub interview: InterviewId,
    /// Its time.
    pub at: Time,
    /// Whether the report seemed accurate.
    pub accurate: bool,
    /// An optional comment.
    pub note: Option<String>,
}

/// A person's feedback, newest first.
pub fn of_person(
    db: &Connection,
    person: PersonId,
    items_max: usize,
) -> Result<Vec<StoredFeedback>, Fault> {
    let given = db
        .prepare_cached(
            "SELECT * FROM feedback WHERE person = ?1 ORDER BY at DESC, id DESC LIMIT ?2",
        )?
        .query_map(params![person, items_max as i64], |row| {
            Ok(StoredFeedback {
                id: row.get("id")?,
                interview: row.get("interview")?,
                at: time(row, "at")?,
                accurate: row.get("accurate")?,
                note: row.get("note")?,
            })
        })?
        .collect::<Result<_, _>>()?;
    Ok(given)
}
