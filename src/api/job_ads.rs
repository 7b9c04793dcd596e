//! Job ads that a person practises for.

mod llm_questions;
pub(crate) mod practices;
pub(crate) mod requirements;

use axum::Json;
use axum::extract::{Path, State};
use greenroom_cluster::fresh;
use greenroom_domain::command::{Command, CommandOutcome};
use greenroom_domain::id::{JobAdId, PersonId};
use greenroom_domain::job_ad::{AD_BYTES_MAX, ADS_MAX, JobAd, JobAdCommand};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::router::reply::{Created, NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_insight::StopSignal;
use greenroom_insight::coach::job_questions::{Sources, choose};
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// A job ad to save.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewJobAd {
    /// The whole ad as plain text, in English, at most 30,000 bytes.
    text: String,
    /// The job title. If left out, it is taken from the ad.
    #[serde(default)]
    title: Option<String>,
}

/// A correction of a job ad.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct JobAdChange {
    /// The job title.
    title: String,
}

/// A saved job ad.
#[derive(Serialize, ToSchema)]
pub(crate) struct SavedJobAd {
    #[schema(format = "uuid")]
    id: String,
    title: String,
    /// The ad as it was pasted.
    text: String,
    /// When it was added or last renamed. Retention counts from here.
    #[schema(format = DateTime)]
    updated_at: String,
}

/// All of a person's job ads.
#[derive(Serialize, ToSchema)]
pub(crate) struct JobAdList {
    /// Newest first.
    items: Vec<SavedJobAd>,
    /// The most ads that one person can save.
    ads_max: usize,
    /// The most bytes of one ad.
    bytes_max: usize,
    /// The LLM that can write questions on request; null if the server has none.
    #[schema(required)]
    llm: Option<String>,
}

/// The title of an ad in which none was found.
const UNTITLED: &str = "Untitled job";

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
) -> Result<Json<JobAdList>, ApiError> {
    let person = caller.person()?.id;
    let ads = app.replica.read(move |db| query::job_ad::of(db, person)).await?;
    Ok(Json(JobAdList {
        items: ads.into_iter().map(SavedJobAd::from).collect(),
        ads_max: ADS_MAX,
        bytes_max: AD_BYTES_MAX,
        llm: app.chat.as_ref().map(|llm| llm.model.clone()),
    }))
}

pub(crate) async fn add(
    State(app): State<SharedApp>,
    write: WriteRequest<NewJobAd>,
) -> Result<Created<SavedJobAd>, ApiError> {
    let person = write.caller.person()?.id;
    let command = async || {
        let text = text_validation::prose("text", &write.body.text, AD_BYTES_MAX)?;
        let given = text_validation::optional_name("title", write.body.title.as_deref())?;
        let found = read_title(&app, person, text.clone()).await?;
        let title = given.or(found).unwrap_or_else(|| UNTITLED.to_owned());
        let job_ad = JobAdId(fresh());
        Ok(Command::JobAd(Box::new(JobAdCommand::Add { job_ad, person, title, text })))
    };
    let done = write.run(&app, command).await?;
    let CommandOutcome::JobAd { job_ad } = done.outcome else { return Err(not_found().into()) };
    let saved = SavedJobAd::from(find(&app, person, job_ad).await?);
    Ok(done.reply(Json(saved)))
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
) -> Result<Json<SavedJobAd>, ApiError> {
    Ok(Json(find(&app, caller.person()?.id, job_ad_id(&id)?).await?.into()))
}

pub(crate) async fn rename(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<JobAdChange>,
) -> Result<Reply<SavedJobAd>, ApiError> {
    let (person, job_ad) = (write.caller.person()?.id, job_ad_id(&id)?);
    let title = text_validation::name("title", &write.body.title)?;
    let rename = Box::new(JobAdCommand::Rename { job_ad, person, title });
    let done = write.run(&app, async || Ok(Command::JobAd(rename))).await?;
    let saved = SavedJobAd::from(find(&app, person, job_ad).await?);
    Ok(done.reply(Json(saved)))
}

pub(crate) async fn remove(
    State(app): State<SharedApp>,
    Path(id): Path<String>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let (person, job_ad) = (write.caller.person()?.id, job_ad_id(&id)?);
    let delete = Box::new(JobAdCommand::Delete { job_ad, person });
    let done = write.run(&app, async || Ok(Command::JobAd(delete))).await?;
    Ok(done.no_content())
}

/// The title in an ad. An ad without anything to ask about is refused.
async fn read_title(
    app: &SharedApp,
    person: PersonId,
    ad: String,
) -> Result<Option<String>, ApiError> {
    let engine = app.engine.clone();
    let work = move |stop: &StopSignal| {
        let engine = engine.until(stop);
        let questions = choose(&engine, &Sources { ad: &ad, ..Sources::default() });
        (engine.job(&ad).title, questions.is_empty())
    };
    match app.analyst.desk.compute(Some(person), work).await? {
        (_, true) => Err(nothing_to_ask().into()),
        (title, false) => Ok(title.and_then(|title| text_validation::name("title", &title).ok())),
    }
}

async fn find(app: &SharedApp, person: PersonId, ad: JobAdId) -> Result<JobAd, ApiError> {
    let found = app.replica.read(move |db| query::job_ad::find(db, person, ad)).await?;
    Ok(found.ok_or_else(not_found)?)
}

fn job_ad_id(text: &str) -> Result<JobAdId, Refusal> {
    text.parse().map_err(|_| not_found())
}

fn not_found() -> Refusal {
    Refusal::not_found("job ad")
}

fn nothing_to_ask() -> Refusal {
    let detail = "no requirements or duties to ask about were found; paste the whole ad, in \
        English, with one list item per line";
    Refusal::field("text", detail)
}

impl From<JobAd> for SavedJobAd {
    fn from(JobAd { id, title, text, updated_at }: JobAd) -> SavedJobAd {
        SavedJobAd { id: id.to_string(), title, text, updated_at: updated_at.to_string() }
    }
}
