//! Makes the next answer to a question a telling, and reports how well stories are known.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::command::Command;
use greenroom_domain::id::{InterviewId, JobAdId, PersonId, QuestionId, StoryId};
use greenroom_domain::interviews::interview::Question;
use greenroom_domain::interviews::room::Room;
use greenroom_domain::permission::RoomPermission;
use greenroom_domain::practice::PracticeStyle;
use greenroom_domain::practice::coaching::{ChosenRubric, CoachingCommand, ToldStory};
use greenroom_domain::practice::questions::{KeptAnswer, QuestionChange};
use greenroom_domain::practice::story::Story;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::STORIES;
use greenroom_feedback::review::PracticeReview;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::Reply;
use greenroom_http::write::WriteRequest;
use greenroom_room::attempts::QuestionAttempts;
use greenroom_services::app::SharedApp;
use greenroom_services::question_index::library::{Entry, Library};
use greenroom_services::question_index::recall::StoryRecall;
use greenroom_services::question_index::wording::key_of;
use greenroom_store::{Fault, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::questions::refresh;
use super::review::{self, Reader};
use crate::interviews::interview_context::room_for;

/// Asks for a story that has no question. Its title is private, and a question can be shared.
pub(super) const ANY_STORY: &str = "Tell me about something that you have done.";

/// The story to tell for an open question.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TellingChoice {
    /// One of your stories that has facts. It also becomes the question's story.
    #[schema(format = "uuid")]
    story_id: String,
    /// Whether you tell it without cue words. By default you do once you have told it completely.
    #[serde(default)]
    from_memory: Option<bool>,
}

/// How well you know the stories that you have told.
#[derive(Serialize, ToSchema)]
pub(crate) struct StoryRecallList {
    items: Vec<StoryRecallItem>,
}

/// How well you know one story.
#[derive(Serialize, ToSchema)]
pub(crate) struct StoryRecallItem {
    story_id: StoryId,
    #[serde(flatten)]
    recall: StoryRecall,
}

/// Writes the commands that turn questions into tellings.
struct Teller {
    library: Arc<Library>,
    time_zone: Option<String>,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
) -> Result<Json<StoryRecallList>, ApiError> {
    let library = refresh::library(&app, caller.person()?).await?;
    let item = |story_id| StoryRecallItem { story_id, recall: library.recall(story_id) };
    let all = library.stories.iter().map(|story| item(story.id));
    let items = all.filter(|item| item.recall.last_told_at.is_some()).collect();
    Ok(Json(StoryRecallList { items }))
}

pub(crate) async fn choose(
    State(app): State<SharedApp>,
    Id((interview, question)): Id<(InterviewId, QuestionId)>,
    write: WriteRequest<TellingChoice>,
) -> Result<Reply<PracticeReview>, ApiError> {
    let person = write.caller.person()?;
    let room = room_for(&app, interview, person.id, RoomPermission::Coach).await?;
    let command = async || {
        let asked = room.question(question).ok_or_else(|| Refusal::not_found("question"))?;
        let same_room = room.clone();
        let read = move |db: &query::Connection| {
            let is_follow_up = QuestionAttempts::load(db, interview)?.is_follow_up(question);
            Ok((allows_tellings(db, &same_room)? && !is_follow_up, job_of(db, interview)?))
        };
        let (is_allowed, job) = app.replica.read(read).await?;
        if !is_allowed || asked.answer_id.is_some() {
            let detail = "a story is told for an open question of a coached practice; start one";
            return Err(Refusal::conflict(detail).into());
        }

        let teller = Teller::of(&app, person).await?;
        let story = story_in(&teller.library, &write.body.story_id)?;
        write.staged.after(keep_choice(&teller.library, person.id, (&asked.text, job), story));
        Ok(teller.command((interview, question), story, write.body.from_memory))
    };
    let done = write.run(&app, command).await?;
    Ok(done.reply(Json(review::load(&app, interview, Reader::Member).await?)))
}

/// The commands for the questions of a new practice that have a story.
pub(super) async fn for_questions(
    app: &SharedApp,
    person: &Person,
    (interview, job): (InterviewId, Option<JobAdId>),
    questions: &[Question],
) -> Result<Vec<Command>, ApiError> {
    if !app.has_schema(STORIES).await? {
        return Ok(Vec::new());
    }

    let teller = Teller::of(app, person).await?;
    let commands = questions.iter().filter_map(|asked| {
        let entry = teller.library.find(key_of(&asked.text))?;
        let story = teller.library.story_to_tell(entry, job)?;
        Some(teller.command((interview, asked.id), story, None))
    });
    Ok(commands.collect())
}

/// The command for one question and this story, as it is now. `None` if the story is gone.
pub(super) async fn for_story(
    app: &SharedApp,
    person: &Person,
    place: (InterviewId, QuestionId),
    (story, from_memory): (StoryId, Option<bool>),
) -> Result<Option<Command>, ApiError> {
    let teller = Teller::of(app, person).await?;
    let story = teller.library.story(story).filter(|story| !story.facts.is_empty());
    Ok(story.map(|story| teller.command(place, story, from_memory)))
}

/// A story that a body names, and that can be told.
pub(super) fn story_in<'a>(library: &'a Library, id: &str) -> Result<&'a Story, Refusal> {
    let story = id.parse().ok().and_then(|id| library.story(id));
    let story = story.ok_or_else(|| Refusal::not_found("story"))?;
    if story.facts.is_empty() {
        return Err(Refusal::conflict("this story has no facts yet; add some first"));
    }
    Ok(story)
}

/// The command that makes a story the one for a question, unless it is.
pub(super) fn keep_choice(
    library: &Library,
    person: PersonId,
    (text, job): (&str, Option<JobAdId>),
    story: &Story,
) -> Option<Command> {
    let entry = library.find(key_of(text));
    let chosen = entry.and_then(|entry| library.story_for(entry, job));
    if text == ANY_STORY || chosen.is_some_and(|it| it.id == story.id) {
        return None;
    }

    let change = QuestionChange::KeepAnswer {
        question: entry.map_or_else(|| key_of(text), |entry| entry.id),
        text: entry.map_or(text, |entry| &entry.wording.text).to_owned(),
        job_ad: job.filter(|_| entry.is_some_and(Entry::is_about_employer)),
        answer: Some(KeptAnswer::Story(story.id)),
    };
    Some(change.by(person))
}

/// A mock interview gives no help.
pub(super) fn allows_tellings(db: &query::Connection, room: &Room) -> Result<bool, Fault> {
    let is_coached = query::practice::style(db, room.plan.id)? == Some(PracticeStyle::Coached);
    Ok(is_coached && !room.state.is_over())
}

pub(super) fn job_of(db: &query::Connection, id: InterviewId) -> Result<Option<JobAdId>, Fault> {
    Ok(query::practice::job_ad::practice(db, id)?.map(|practice| practice.job_ad))
}

impl Teller {
    async fn of(app: &SharedApp, person: &Person) -> Result<Teller, Fault> {
        let id = person.id;
        let read = move |db: &query::Connection| query::operations::mail::zones::reported(db, id);
        let time_zone = app.replica.read(read).await?;
        Ok(Teller { library: Box::pin(refresh::library(app, person)).await?, time_zone })
    }

    fn command(
        &self,
        (interview, question): (InterviewId, QuestionId),
        story: &Story,
        from_memory: Option<bool>,
    ) -> Command {
        let told = ToldStory {
            id: story.id,
            title: story.title.clone(),
            facts: story.facts.clone(),
            from_memory: from_memory.unwrap_or_else(|| self.library.tellings.is_known(story.id)),
            time_zone: self.time_zone.clone(),
        };
        let rubric = Box::new(ChosenRubric::for_story(told));
        CoachingCommand::ChooseRubric { interview, question, rubric, answer: None }.into()
    }
}
