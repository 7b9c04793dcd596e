//! Offers a person's closest stories for a question, and keeps their choice.

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::command::Command;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{JobAdId, PersonId, QuestionKey, StoryId};
use greenroom_domain::practice::questions::{JobPlan, KeptAnswer, QuestionChange};
use greenroom_domain::practice::story::StoryChange;
use greenroom_domain::refusal::Refusal;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::NoContent;
use greenroom_http::write::WriteRequest;
use greenroom_insight::StopSignal;
use greenroom_services::app::SharedApp;
use greenroom_services::question_index::library::Library;
use greenroom_services::stories::Candidates;
use greenroom_services::stories::vectors::Vectors;
use greenroom_store::Fault;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::story_by_id;
use super::view::{StoryName, StoryView};
use crate::practice::questions::scope::{Scope, ScopeQuery, job_in, question_by_id};
use crate::practice::questions::{cv_marks, refresh};

/// Stories that are offered for a question.
const CLOSEST: usize = 3;

/// Your stories for a question.
#[derive(Serialize, ToSchema)]
pub(crate) struct QuestionStories {
    /// The one that you chose for it, or else for another question of its theme.
    #[schema(required)]
    chosen: Option<StoryView>,
    /// Whether you have chosen neither a story for it nor none.
    follows_theme: bool,
    /// Up to three others, the closest first. They need not fit.
    closest: Vec<StoryName>,
}

/// The story to tell for a question.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct StoryChoice {
    /// Null leaves the question without one, whatever the others of its theme have.
    #[schema(required)]
    story_id: Option<StoryId>,
    /// The job that you are preparing for. A question about the employer has one story per job.
    #[serde(default)]
    job_id: Option<String>,
    /// With a null `story_id`: takes your choice back, so that the story of its theme counts again.
    #[serde(default)]
    follow_theme: bool,
}

/// What a story is chosen for.
pub(super) struct Place {
    question: QuestionKey,
    text: String,
    /// The job, if the question is about the employer.
    pub(super) job_ad: Option<JobAdId>,
}

impl Place {
    pub(super) fn of(
        library: &Library,
        question: QuestionKey,
        job: Option<&JobPlan>,
    ) -> Result<Place, Refusal> {
        let entry = question_by_id(library, question)?;
        let job_ad = job.map(|job| job.id).filter(|_| entry.is_about_employer());
        Ok(Place { question: entry.id, text: entry.wording.text.clone(), job_ad })
    }

    pub(super) fn choosing(&self, story: StoryId) -> QuestionChange {
        self.keeping(KeptAnswer::Story(story))
    }

    fn keeping(&self, answer: KeptAnswer) -> QuestionChange {
        QuestionChange::KeepAnswer {
            question: self.question,
            text: self.text.clone(),
            job_ad: self.job_ad,
            answer: Some(answer),
        }
    }

    /// A choice saves the question, which may have been made from the CV.
    pub(super) async fn cv_mark(
        &self,
        app: &SharedApp,
        person: PersonId,
        library: &Library,
    ) -> Result<Option<Command>, Fault> {
        cv_marks::command(app, person, library, &[(self.question, self.text.clone())]).await
    }
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(id): Id<QuestionKey>,
    Query(asked): Query<ScopeQuery>,
) -> Result<Json<QuestionStories>, ApiError> {
    let person = caller.person()?;
    let scope = Scope::of(&app, person, asked).await?;
    let library = &scope.library;
    let job = scope.job.as_ref().map(|job| job.id);
    let entry = question_by_id(library, id)?;
    let chosen = library.story_for(entry, job);

    // A story about an employer answers only a question about them.
    let employer = job.filter(|_| entry.is_about_employer());
    let others = Candidates::of(library, employer, |it| chosen.is_none_or(|own| own.id != it.id));
    let question = entry.wording.text.clone();
    let mut texts: Vec<String> = others.texts().collect();
    if !texts.is_empty() {
        texts.push(question.clone());
    }

    let vectors = Vectors::of(&app, person.id, texts).await;
    let rank = move |_: &StopSignal| others.ranked(&question, &vectors);
    let ranked = app.analyser.pool.compute(Some(person.id), rank).await?;
    let closest = ranked.iter().take(CLOSEST).filter_map(|near| library.story(near.story));
    Ok(Json(QuestionStories {
        chosen: chosen.map(|story| StoryView::of(story, library)),
        follows_theme: library.follows_theme(entry, job),
        closest: closest.map(StoryName::of).collect(),
    }))
}

pub(crate) async fn choose(
    State(app): State<SharedApp>,
    Id(id): Id<QuestionKey>,
    write: WriteRequest<StoryChoice>,
) -> Result<NoContent, ApiError> {
    let person = write.caller.person()?;
    let command = async || {
        let library = refresh::library(&app, person).await?;
        let job = write.body.job_id.as_deref().map(|id| job_in(&library, id)).transpose()?;
        let place = Place::of(&library, id, job)?;

        let Some(story) = write.body.story_id else {
            let Place { question, job_ad, .. } = place;
            for job in &library.jobs {
                write.staged.after(without_evidence(job, question).map(|it| it.by(person.id)));
            }
            let entry = question_by_id(&library, id)?;
            if !write.body.follow_theme && library.has_story_of_theme(entry) {
                return Ok(place.keeping(KeptAnswer::NoStory).by(person.id));
            }
            return Ok(StoryChange::Unchoose { question, job_ad }.by(person.id));
        };
        if !story_by_id(&library, story)?.suits(place.job_ad) {
            let detail = "this story is about one employer; choose or build another";
            return Err(Refusal::field("story_id", detail).with_key(ErrorKey::Stale).into());
        }

        write.staged.after(place.cv_mark(&app, person.id, &library).await?);
        Ok(place.choosing(story).by(person.id))
    };
    Ok(write.run(&app, command).await?.no_content())
}

/// The change that takes its story from the need that a question is about, if it has one.
fn without_evidence(job: &JobPlan, question: QuestionKey) -> Option<QuestionChange> {
    let at = job.on_needs.iter().position(|listed| listed.id == question)?;
    let mut needs = job.needs.clone()?;
    needs.get_mut(at).filter(|need| need.story().is_some())?.choice = None;
    Some(QuestionChange::SetNeeds { job_ad: job.id, needs })
}
