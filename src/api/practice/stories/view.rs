//! A story, as responses show it.

use greenroom_domain::id::{JobAdId, QuestionKey, StoryId};
use greenroom_domain::practice::story::{Fact, Story};
use greenroom_domain::time::Time;
use greenroom_services::question_index::library::{Entry, Library};
use serde::Serialize;
use utoipa::ToSchema;

/// Something that you have prepared to tell.
#[derive(Serialize, ToSchema)]
#[schema(as = Story)]
pub(crate) struct StoryView {
    id: StoryId,
    title: String,
    /// In the order of telling.
    facts: Vec<Fact>,
    /// Free text beside the facts.
    notes: String,
    /// The one job that it is for, if it is about an employer.
    #[schema(required)]
    job_id: Option<JobAdId>,
    /// The questions for which you chose it, and then those of your jobs that share it.
    questions: Vec<StoryQuestion>,
    created_at: Time,
    /// When you last edited, chose or practised it. Retention counts from here.
    updated_at: Time,
}

/// A question that a story answers.
#[derive(Serialize, ToSchema)]
pub(crate) struct StoryQuestion {
    id: QuestionKey,
    text: String,
}

/// A story in a list.
#[derive(Serialize, ToSchema)]
pub(crate) struct StoryName {
    pub(crate) id: StoryId,
    title: String,
}

impl StoryView {
    pub(crate) fn of(story: &Story, library: &Library) -> StoryView {
        let question =
            |entry: &Entry| StoryQuestion { id: entry.id, text: entry.wording.text.clone() };
        StoryView {
            id: story.id,
            title: story.title.clone(),
            facts: story.facts.clone(),
            notes: story.notes.clone(),
            job_id: story.job_ad,
            questions: library.questions_with(story.id).map(question).collect(),
            created_at: story.created_at,
            updated_at: story.updated_at,
        }
    }
}

impl StoryName {
    pub(crate) fn of(story: &Story) -> StoryName {
        StoryName { id: story.id, title: story.title.clone() }
    }
}
