//! Matches the questions of a practice to those of its assignment, which may have been reworded.

use std::collections::BTreeMap;

use greenroom_domain::id::{AnswerId, AssignmentId, InterviewId};
use rusqlite::{Connection, Row};

use super::{has_terms, json, rows};
use crate::Fault;

/// Every text that an assignment's questions have or had, with its position.
#[derive(Clone, Debug, Default)]
pub struct Wordings(BTreeMap<String, usize>);

impl Wordings {
    /// Reads them. An unknown assignment has none.
    pub fn load(db: &Connection, assignment: AssignmentId) -> Result<Wordings, Fault> {
        let earlier = if has_terms(db)? { "earlier_wordings" } else { "'[]'" };
        let sql = format!("SELECT questions, {earlier} AS earlier FROM assignment WHERE id = ?1");

        let read = |row: &Row<'_>| {
            let earlier: Vec<(usize, String)> = json(row, "earlier")?;
            let current: Vec<String> = json(row, "questions")?;
            let all = earlier.into_iter().chain(current.into_iter().enumerate());
            Ok(Wordings(all.map(|(position, text)| (text, position)).collect()))
        };
        Ok(rows(db, &sql, [assignment], read)?.pop().unwrap_or_default())
    }

    /// The position of a question, if it is one of the assignment's.
    pub fn position(&self, text: &str) -> Option<usize> {
        self.0.get(text).copied()
    }

    /// A text, with all other wordings of its question.
    pub fn variants<'a>(&'a self, text: &'a str) -> Vec<&'a str> {
        let Some(position) = self.position(text) else { return vec![text] };
        self.0.iter().filter(|(_, it)| **it == position).map(|(text, _)| text.as_str()).collect()
    }

    /// A practice's latest attempt at each of these questions, by position.
    pub fn answers(
        &self,
        db: &Connection,
        interview: InterviewId,
    ) -> Result<BTreeMap<usize, AnswerId>, Fault> {
        let sql = "SELECT q.text, a.id FROM answer AS a JOIN question AS q ON q.id = a.question_id
                   WHERE a.interview = ?1 ORDER BY a.seq";
        let attempts: Vec<(String, AnswerId)> = rows(db, sql, [interview], |row| row.try_into())?;
        Ok(attempts.iter().filter_map(|(text, id)| Some((self.position(text)?, *id))).collect())
    }
}
