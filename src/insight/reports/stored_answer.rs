//! One stored answer, as reports and coverage read it.

use greenroom_domain::interviews::analysis::Analysis;

/// One stored answer.
#[derive(Clone, Debug)]
pub struct AnsweredItem {
    /// The question's id.
    pub question_id: String,
    /// The question.
    pub question: String,
    /// The answer's id.
    pub answer_id: String,
    /// The answer.
    pub text: String,
    /// When it was given.
    pub at: String,
    /// The sequence number of its room event.
    pub seq: u64,
    /// What the engine said when it was given.
    pub analysis: Analysis,
}
