//! What the owner of a practice deletes from it, and what they share with it.

use serde::{Deserialize, Serialize};

use crate::command_policy::Policy;
use crate::id::{AnswerId, InterviewId, PersonId, ShareId};
use crate::interviews::interview::{InterviewKind, InterviewPlan};
use crate::schema_version::QUESTIONS;

/// What a share link shows besides the practice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShareScope {
    /// The questions that were made from the CV, and the inconsistencies with it.
    pub cv: bool,
    /// The owner's name.
    pub name: bool,
}

/// Deletes from a practice, or widens a new share link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "change", rename_all = "snake_case")]
pub enum PracticePrivacyCommand {
    /// Deletes a practice or one attempt, and the quotes of it in other practices.
    Delete {
        /// The practice. It is deleted with its last answer too.
        interview: InterviewId,
        /// The attempt; `None` for the whole practice.
        answer: Option<AnswerId>,
    },
    /// Sets what a link shows, in the batch that creates it.
    SetShareScope {
        /// The link.
        share: ShareId,
        /// What it shows.
        scope: ShareScope,
    },
}

impl PracticePrivacyCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Delete { .. } => Policy::since(QUESTIONS).interactive().vital(),
            Self::SetShareScope { .. } => Policy::since(QUESTIONS),
        }
    }
}

/// Only its owner deletes a practice. A live interview is the organisation's record.
pub fn may_delete(by: Option<PersonId>, plan: &InterviewPlan) -> bool {
    plan.kind == InterviewKind::Practice && by == Some(plan.owner)
}
