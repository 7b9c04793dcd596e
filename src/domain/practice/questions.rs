//! What a person saves about the questions that they practise: their own questions, the story
//! for each, and each job's date, needs and list.

pub mod daily_plan;

use serde::{Deserialize, Serialize};

use super::chosen_rubric::ChosenRubric;
use super::job_ad::JobQuestion;
use super::job_rounds::JobRounds;
use super::needs::{CvMatch, JobNeed};
use crate::command_policy::Policy;
use crate::id::{AnswerId, InterviewId, JobAdId, PersonId, QuestionKey, StoryId};
use crate::local_time::TimeOfDay;
use crate::schema_version::{IDENTITY, KEPT_ANSWERS, NEEDS, QUESTIONS, SHARED_STORIES, STORIES};
use crate::time::{Day, Time};

/// Own questions and questions with notes, per person: twice the built-in ones.
pub const SAVED_MAX: usize = 1_000;

/// Cue notes are a few prompts, not a script.
pub const NOTES_CHARS_MAX: usize = 2_000;

/// Bytes of an answer that a person edits and keeps: about ten minutes of speech.
pub const KEPT_BYTES_MAX: usize = 10_000;

/// Edits of one question. Each earlier wording is remembered, so that its attempts stay with it.
pub const WORDINGS_MAX: usize = 50;

/// Questions on a job's list: three a day for twenty days.
pub const JOB_LIST_MAX: usize = 60;

/// Added and removed questions that a job remembers: more than all roles suggest. Beyond that, it
/// forgets the oldest removal.
const JOB_CHOICES_MAX: usize = 1_000;

/// A command on a person's own questions, cue notes, or a job's date or list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuestionCommand {
    /// Whose data it changes.
    pub person: PersonId,
    /// The change.
    pub change: QuestionChange,
}

/// A change to what a person has saved.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum QuestionChange {
    /// Saves own questions. Saving one again restarts its retention period.
    Save {
        /// Each id with its text.
        questions: Vec<(QuestionKey, String)>,
    },
    /// Edits an own question.
    Reword {
        /// Its id so far.
        question: QuestionKey,
        /// The id of the new text.
        to: QuestionKey,
        /// The new text.
        text: String,
    },
    /// Deletes an own question. Its story stays.
    Delete {
        /// The question.
        question: QuestionKey,
        /// Whether a practice has it, which would otherwise bring it back.
        was_asked: bool,
    },
    /// Replaces cue notes, unless they changed since they were read.
    SetNotes {
        /// The question.
        question: QuestionKey,
        /// Its text, so that the notes outlast its kit, job or practice.
        text: String,
        /// The new notes.
        notes: String,
        /// The revision that was read.
        revision: i64,
    },
    /// Sets or clears a job's interview date.
    SetDate {
        /// The job.
        job_ad: JobAdId,
        /// A calendar date without a zone.
        date: Option<Day>,
    },
    /// Sets or clears the time of a job's interview.
    SetTime {
        /// The job.
        job_ad: JobAdId,
        /// A local time without a zone.
        time: Option<TimeOfDay>,
    },
    /// Chooses the role whose questions a job gets.
    SetRole {
        /// The job.
        job_ad: JobAdId,
        /// The role's built-in kit.
        kit_id: String,
        /// Replaces the record of which questions the person added to the list or removed.
        chosen: Vec<QuestionKey>,
    },
    /// Replaces a job's needs.
    SetNeeds {
        /// The job.
        job_ad: JobAdId,
        /// At least one.
        needs: Vec<JobNeed>,
    },
    /// Stores the lines of the CV that are closest to a job's needs.
    MatchNeeds {
        /// The job.
        job_ad: JobAdId,
        /// The needs of its ad, which are stored unless it has some.
        read: Vec<JobNeed>,
        /// `None` without a CV.
        cv_match: Option<CvMatch>,
    },
    /// Stores a job's list, with changes.
    EditList {
        /// The job.
        job_ad: JobAdId,
        /// The list to start from, if none is stored yet.
        suggested: Vec<ListedQuestion>,
        /// Appended, unless they are listed.
        add: Vec<ListedQuestion>,
        /// Removed first.
        remove: Vec<QuestionKey>,
    },
    /// Records which answers the questions of a new practice retry.
    LinkAttempts {
        /// The new practice.
        interview: InterviewId,
        /// The last attempt at each question that has one.
        answers: Vec<AnswerId>,
    },
    /// Records that saved questions were made from the CV.
    MarkFromCv {
        /// The questions.
        questions: Vec<QuestionKey>,
    },
    /// Keeps a story or an answer in place of the best attempt, or goes back to that.
    KeepAnswer {
        /// The question.
        question: QuestionKey,
        /// Its text, so that the answer outlasts its kit, job or practice.
        text: String,
        /// The job, if the question is about the employer.
        job_ad: Option<JobAdId>,
        /// `None` goes back to the best attempt.
        answer: Option<KeptAnswer>,
    },
}

impl QuestionCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self.change {
            QuestionChange::Save { .. }
            | QuestionChange::Reword { .. }
            | QuestionChange::SetNotes { .. }
            | QuestionChange::SetDate { .. }
            | QuestionChange::EditList { .. }
            | QuestionChange::LinkAttempts { .. }
            | QuestionChange::MarkFromCv { .. } => Policy::since(QUESTIONS),
            QuestionChange::Delete { .. } => Policy::since(QUESTIONS).vital(),
            QuestionChange::KeepAnswer { answer: Some(KeptAnswer::Story(_)), .. } => {
                Policy::since(STORIES)
            }
            QuestionChange::KeepAnswer { answer: Some(KeptAnswer::NoStory), .. } => {
                Policy::since(SHARED_STORIES)
            }
            QuestionChange::KeepAnswer { .. } => Policy::since(KEPT_ANSWERS),
            QuestionChange::SetRole { .. } => Policy::since(IDENTITY),
            QuestionChange::SetNeeds { .. }
            | QuestionChange::MatchNeeds { .. }
            | QuestionChange::SetTime { .. } => Policy::since(NEEDS),
        }
    }
}

impl QuestionChange {
    /// Whether it needs schema version [`crate::schema_version::KEPT_ANSWERS`].
    pub const fn keeps_answer(&self) -> bool {
        matches!(self, QuestionChange::KeepAnswer { .. })
    }
}

/// The answer that a person keeps for a question.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KeptAnswer {
    /// One of their attempts. Its words are not copied, so they go when it is deleted.
    Attempt(AnswerId),
    /// Their own edit. Like cue notes, it outlasts the practice.
    Edited(String),
    /// One of their stories. From schema version 35 on, a question has only these, and the other
    /// kinds are stored in a story.
    Story(StoryId),
    /// None, although another question of its theme has a story. From schema version 36 on.
    NoStory,
}

/// A question on a job's list. A kit's text is not copied, because the kit may be closed later.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedQuestion {
    /// The question.
    pub id: QuestionKey,
    /// Its text, rubric and reason, if it was made for a line of an ad.
    pub for_ad: Option<JobQuestion>,
}

/// Adds the questions that only one of two lists has to those that a person added or removed.
pub fn with_choices(
    mut chosen: Vec<QuestionKey>,
    old: &[ListedQuestion],
    new: &[ListedQuestion],
) -> Vec<QuestionKey> {
    let has = |list: &[ListedQuestion], id: QuestionKey| list.iter().any(|one| one.id == id);
    for id in old.iter().chain(new).map(|one| one.id) {
        if has(old, id) != has(new, id) && !chosen.contains(&id) {
            chosen.push(id);
        }
    }

    chosen.sort_by_key(|id| has(new, *id));
    chosen.split_off(chosen.len().saturating_sub(JOB_CHOICES_MAX))
}

/// Why a question is saved.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SavedKind {
    /// The person wrote it.
    Own,
    /// It has a story, notes or a kept answer.
    Noted,
    /// It was their own, and a practice still has it.
    Deleted,
}

/// A stored question.
#[derive(Clone, Debug)]
pub struct SavedQuestion {
    /// The id of its text.
    pub id: QuestionKey,
    /// Empty once it is deleted.
    pub text: String,
    /// Why it is saved.
    pub kind: SavedKind,
    /// The ids of its earlier wordings.
    pub former_ids: Vec<QuestionKey>,
    /// The cue notes. From schema version 35 on, they are stored in its story.
    pub notes: String,
    /// Changes with the notes; 0 if there never were any.
    pub revision: i64,
    /// The key points that were last chosen for it.
    pub rubric: Option<ChosenRubric>,
    /// The kept answers, each with its job if the question is about the employer.
    pub kept: Vec<(Option<JobAdId>, KeptAnswer)>,
    /// When it was first saved.
    pub created_at: Time,
    /// Retention counts from here.
    pub updated_at: Time,
}

impl SavedQuestion {
    /// Its chosen stories, each with its job if the question is about the employer.
    pub fn stories(&self) -> impl Iterator<Item = (Option<JobAdId>, StoryId)> {
        self.kept.iter().filter_map(|(job, kept)| match kept {
            KeptAnswer::Story(story) => Some((*job, *story)),
            KeptAnswer::Attempt(_) | KeptAnswer::Edited(_) | KeptAnswer::NoStory => None,
        })
    }

    /// The story that was chosen for this job, or for any.
    pub fn story(&self, job: Option<JobAdId>) -> Option<StoryId> {
        self.stories().find(|(chosen_for, _)| *chosen_for == job).map(|(_, story)| story)
    }
}

/// A job with its date and its list.
#[derive(Clone, Debug)]
pub struct JobPlan {
    /// The ad.
    pub id: JobAdId,
    /// The job title.
    pub title: String,
    /// The day of the interview.
    pub date: Option<Day>,
    /// The local time of the interview.
    pub time: Option<TimeOfDay>,
    /// Whether the list is stored. Until then it is suggested from the ad.
    pub is_stored: bool,
    /// The list, in order.
    pub questions: Vec<ListedQuestion>,
    /// `None` for a job that an earlier release saved without them. They are then read from the ad.
    pub needs: Option<Vec<JobNeed>>,
    /// The question for each need, listed or not. It is derived, so the store leaves it empty.
    pub on_needs: Vec<ListedQuestion>,
    /// Its rounds and outcome. `date` and `time` are those of the next round.
    pub rounds: JobRounds,
}
