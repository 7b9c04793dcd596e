//! Stores the answer that a person keeps for a question.

use greenroom_domain::id::{JobAdId, QuestionKey};
use greenroom_domain::questions::KeptAnswer;
use rusqlite::params;

use super::Rows;
use crate::apply::ApplyResult;
use crate::query::saved_question;

impl Rows<'_> {
    /// Also drops the answers for jobs that were deleted, which bounds the list.
    pub(super) fn keep(
        &self,
        (question, text): (QuestionKey, &str),
        job: Option<JobAdId>,
        answer: Option<&KeptAnswer>,
    ) -> ApplyResult<()> {
        let jobs = saved_question::job_plans(self.db, self.person)?;
        let exists = |job: Option<JobAdId>| job.is_none_or(|id| jobs.iter().any(|it| it.id == id));
        let saved = saved_question::find(self.db, self.person, question)?;
        let mut kept = saved.map(|saved| saved.kept).unwrap_or_default();
        kept.retain(|(other, _)| *other != job && exists(*other));
        kept.extend(answer.map(|answer| (job, answer.clone())));
        let kept = (!kept.is_empty()).then(|| serde_json::to_string(&kept)).transpose()?;
        self.db.execute(
            "INSERT INTO saved_question (person, id, text, kind, kept, created_at, updated_at)
             VALUES (?1, ?2, ?3, 'noted', ?4, ?5, ?5)
             ON CONFLICT DO UPDATE SET text = ?3, kept = ?4, updated_at = ?5",
            params![self.person, question, text, kept, self.at],
        )?;
        self.drop_if_empty(question)
    }

    pub(super) fn forget_kept(&self, question: QuestionKey) -> ApplyResult<()> {
        let saved = saved_question::find(self.db, self.person, question)?;
        if saved.is_some_and(|saved| !saved.kept.is_empty()) {
            let sql = "UPDATE saved_question SET kept = NULL WHERE person = ?1 AND id = ?2";
            self.db.execute(sql, params![self.person, question])?;
        }
        Ok(())
    }
}
