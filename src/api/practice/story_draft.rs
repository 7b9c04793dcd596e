//! Drafts a story from a person's replies, and says what to ask them next.
//!
//! **Invariant:** nothing is stored, and an LLM writes only questions, never a word of the draft.

mod llm_question;

use axum::Json;
use axum::extract::State;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::interviews::analysis::QuestionType;
use greenroom_domain::language::Language;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation::optional_prose;
use greenroom_feedback::story_draft::{
    self, DraftFact, MissingDetail, STEPS_MAX, StoryReply, StoryStep,
};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::write::WriteRequest;
use greenroom_insight::StopSignal;
use greenroom_insight::coach::short_name;
use greenroom_services::app::SharedApp;
use greenroom_services::job_needs::cv_lines;
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::key_points::type_of;
use super::questions::refresh;
use super::questions::rubric::QuestionRubric;
use super::questions::scope::{job_in, question_in};

/// About two minutes of speech, which is as long as a whole story should be.
const REPLY_BYTES_MAX: usize = 2_000;

/// The replies so far.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct StoryDraftBody {
    /// The question that the story is for. Without one, it is about something that happened.
    #[serde(default)]
    question_id: Option<String>,
    #[serde(default)]
    job_id: Option<String>,
    /// The language of the questions. Defaults to English.
    #[serde(default)]
    language: Option<Language>,
    /// The line of the CV that the story starts from. It can name the story, and is no fact.
    #[serde(default)]
    cv_line: Option<String>,
    /// One for each step, each text at most 2,000 bytes. Null for a step that is still open.
    replies: Vec<Option<StoryReply>>,
}

/// A story in the making.
#[derive(Serialize, ToSchema)]
pub(crate) struct StoryDraft {
    /// The text of the question that it is for.
    #[schema(required)]
    question: Option<String>,
    /// A few words for a question of a built-in kit.
    #[schema(required)]
    question_name: Option<String>,
    steps: Vec<StoryStep>,
    /// Only words of the replies.
    facts: Vec<DraftFact>,
    /// A suggestion. Empty while there is nothing to take it from.
    title: String,
    /// Null when every step has its reply.
    #[schema(required)]
    next: Option<StoryPrompt>,
}

/// What to ask next.
#[derive(Serialize, ToSchema)]
pub(crate) struct StoryPrompt {
    /// An index of `steps`.
    step: usize,
    /// Set if the step gets a further question, whose reply is its `more`.
    #[schema(required)]
    missing: Option<MissingDetail>,
    /// An LLM's wording, which follows what was said.
    #[schema(required)]
    written: Option<WrittenStoryQuestion>,
}

/// A question by an LLM.
#[derive(Serialize, ToSchema)]
pub(crate) struct WrittenStoryQuestion {
    text: String,
    model: String,
}

/// The statements of your CV.
#[derive(Serialize, ToSchema)]
pub(crate) struct CvLineList {
    /// The first 200, in their order.
    items: Vec<String>,
}

/// The question that a story is for.
#[derive(Default)]
struct Subject {
    text: Option<String>,
    name: Option<String>,
    steps: Vec<StoryStep>,
}

pub(crate) async fn create(
    State(app): State<SharedApp>,
    write: WriteRequest<StoryDraftBody>,
) -> Result<Json<StoryDraft>, ApiError> {
    let person = write.caller.person()?;
    let body = &write.body;
    check(body)?;

    let language = body.language.unwrap_or_default();
    let Subject { text, name, steps } = subject(&app, person, body, language).await?;
    let replies = body.replies.clone();
    let work = move |_: &StopSignal| story_draft::facts(&replies, language);
    let mut facts = app.analyser.pool.compute(Some(person.id), work).await?;
    facts.retain(|fact| fact.step < steps.len());

    let has_parts = steps.iter().any(|step| step.part.is_some());
    let cv_line = body.cv_line.as_deref().unwrap_or_default();
    let own_title = story_draft::title(&steps, &facts, cv_line, language);
    // A question's name is in English.
    let is_named = !has_parts && language == Language::English;
    let title = name.clone().filter(|_| is_named).unwrap_or(own_title);

    let next = story_draft::next(&steps, &body.replies, language);
    let mut draft =
        StoryDraft { question: text, question_name: name, steps, facts, title, next: None };
    if let Some((step, missing)) = next {
        let mut prompt = StoryPrompt { step, missing, written: None };
        prompt.written = llm_question::write(&app, person.id, body, &draft, &prompt).await;
        draft.next = Some(prompt);
    }
    Ok(Json(draft))
}

pub(crate) async fn list_cv_lines(
    State(app): State<SharedApp>,
    caller: Caller,
) -> Result<Json<CvLineList>, ApiError> {
    let person = caller.person()?.id;
    let read = move |db: &query::Connection| {
        Ok(query::accounts::person::context(db, person)?.unwrap_or_default().cv_text)
    };
    let work = |cv: String, _: &StopSignal| cv_lines::read(&cv);

    let mut items = app.analyser.pool.compute_from(Some(person), read, work).await?;
    items.truncate(cv_lines::LINES_MAX);
    Ok(Json(CvLineList { items }))
}

fn check(body: &StoryDraftBody) -> Result<(), Refusal> {
    if body.replies.len() > STEPS_MAX {
        let detail = format!("give at most {STEPS_MAX} replies, one for each step");
        let key = ErrorKey::LineCount { max: STEPS_MAX };
        return Err(Refusal::field("replies", detail).with_key(key));
    }

    optional_prose("cv_line", body.cv_line.as_deref().unwrap_or_default(), REPLY_BYTES_MAX)?;
    for (n, reply) in body.replies.iter().enumerate() {
        let Some(StoryReply { text, more }) = reply else { continue };
        let more = more.as_deref().unwrap_or_default();
        optional_prose(&format!("replies[{n}].text"), text, REPLY_BYTES_MAX)?;
        optional_prose(&format!("replies[{n}].more"), more, REPLY_BYTES_MAX)?;
    }
    Ok(())
}

async fn subject(
    app: &SharedApp,
    person: &Person,
    body: &StoryDraftBody,
    language: Language,
) -> Result<Subject, ApiError> {
    let Some(id) = &body.question_id else {
        let steps = story_draft::steps(QuestionType::Story, &[], language);
        return Ok(Subject { steps, ..Subject::default() });
    };

    let library = refresh::library(app, person).await?;
    let job = body.job_id.as_deref().map(|id| job_in(&library, id)).transpose()?;
    let entry = question_in(&library, id)?;
    let rubric = QuestionRubric::of(app, &library, entry, job.map(|job| job.id)).await?;
    let question = rubric.chosen.map_or(rubric.question, |chosen| chosen.question);
    let asks = match question.asks {
        // An occasion also answers the other questions of the theme, and an intention does not.
        _ if entry.theme().is_some() => QuestionType::Story,
        Some(asks) => asks,
        None => type_of(app, person.id, &entry.wording.text, None).await?,
    };

    let built_in = entry.kits.first().filter(|kit| kit.is_built_in);
    Ok(Subject {
        text: Some(entry.wording.text.clone()),
        name: built_in.map(|kit| short_name::of(&kit.kit_id, &kit.question.id)),
        steps: story_draft::steps(asks, &question.follow_ups, language),
    })
}
