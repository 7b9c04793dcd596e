//! Job ads that a person practises for.

mod llm_questions;
pub(crate) mod practices;
pub(crate) mod requirements;
mod rounds;

use axum::Json;
use axum::extract::State;
use greenroom_cluster::fresh;
use greenroom_domain::command::{Command, CommandOutcome};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::id::{JobAdId, PersonId};
use greenroom_domain::local_time::TimeOfDay;
use greenroom_domain::practice::job_ad::{AD_BYTES_MAX, ADS_MAX, JobAd, JobAdCommand};
use greenroom_domain::practice::job_rounds::JobRounds;
use greenroom_domain::practice::needs::JobNeed;
use greenroom_domain::practice::questions::{JobPlan, QuestionChange};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::JOB_ROUNDS;
use greenroom_domain::text_validation;
use greenroom_domain::time::Day;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::router::reply::{Created, NoContent, Reply};
use greenroom_http::write::{EmptyBody, WriteRequest};
use greenroom_insight::coach::job_questions::{first_needs, is_ad};
use greenroom_insight::coach::nearest_kit::{Job, NO_ROLE, heading, title_in};
use greenroom_insight::{StopSignal, is_foreign};
use greenroom_services::app::SharedApp;
use greenroom_store::query;
use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use super::questions::round_questions::{self, JobRoundQuestion};

/// A job ad to save.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewJobAd {
    /// The whole ad as plain text, at most 30,000 bytes. Only English lines can be asked about.
    text: String,
    /// The job title. If left out, it is taken from the ad.
    #[serde(default)]
    title: Option<String>,
    /// The day of the interview, in your own time zone.
    #[serde(default)]
    interview_date: Option<Day>,
    /// Its local time, before 24:00. Needs `interview_date`.
    #[serde(default)]
    interview_time: Option<TimeOfDay>,
}

/// A change to a job ad. Give at least one field.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct JobAdChange {
    /// The job title.
    #[serde(default)]
    title: Option<String>,
    /// The day of the next round, in your own time zone. Null removes it, and the time too.
    #[serde(default, deserialize_with = "given")]
    interview_date: Option<Option<Day>>,
    /// Its local time, before 24:00. The job needs a date. Null removes it.
    #[serde(default, deserialize_with = "given")]
    interview_time: Option<Option<TimeOfDay>>,
    /// Replaces the rounds and the outcome.
    #[serde(default)]
    #[schema(nullable = false)]
    rounds: Option<JobRounds>,
}

/// A saved job ad.
#[derive(Serialize, ToSchema)]
pub(crate) struct SavedJobAd {
    #[schema(format = "uuid")]
    id: String,
    title: String,
    /// The ad as it was pasted.
    text: String,
    #[schema(required)]
    interview_date: Option<Day>,
    #[schema(required)]
    interview_time: Option<TimeOfDay>,
    /// Null until the cluster's upgrade is finalized.
    #[schema(required)]
    rounds: Option<JobRounds>,
    /// The questions that its rounds make likely, the most urgent first.
    round_questions: Vec<JobRoundQuestion>,
    /// When it was added, or its title, date, rounds, needs or list last changed. Retention counts
    /// from here.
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
    let ads = app.replica.read(move |db| query::practice::job_ad::of(db, person)).await?;
    let plans = plans(&app, person).await?;
    let has_rounds = app.has_schema(JOB_ROUNDS).await?;
    Ok(Json(JobAdList {
        items: ads.into_iter().map(|ad| SavedJobAd::of(ad, &plans, has_rounds)).collect(),
        ads_max: ADS_MAX,
        bytes_max: AD_BYTES_MAX,
        llm: app.configured_llm.as_ref().map(|llm| llm.model.clone()),
    }))
}

pub(crate) async fn add(
    State(app): State<SharedApp>,
    write: WriteRequest<NewJobAd>,
) -> Result<Created<SavedJobAd>, ApiError> {
    let person = write.caller.person()?.id;
    let command = async || {
        let text = text_validation::prose("text", &write.body.text, AD_BYTES_MAX)?;
        let text = text_validation::with_plain_line_breaks(&text);
        let given = text_validation::optional_name("title", write.body.title.as_deref())?;
        let (title, needs) = read_ad(&app, person, text.clone(), given).await?;
        let (job_ad, date) = (JobAdId(fresh()), write.body.interview_date);
        write.staged.after([QuestionChange::SetNeeds { job_ad, needs }.by(person)]);
        write.staged.after(date.map(|_| QuestionChange::SetDate { job_ad, date }.by(person)));

        let time = checked_time(date, write.body.interview_time)?;
        write.staged.after(time.map(|_| QuestionChange::SetTime { job_ad, time }.by(person)));
        Ok(JobAdCommand::Add { job_ad, person, title, text }.into())
    };
    let done = write.run(&app, command).await?;
    let CommandOutcome::JobAd { job_ad } = done.outcome else { return Err(not_found().into()) };
    Ok(done.reply(Json(saved(&app, person, job_ad).await?)))
}

pub(crate) async fn show(
    State(app): State<SharedApp>,
    caller: Caller,
    Id(job_ad): Id<JobAdId>,
) -> Result<Json<SavedJobAd>, ApiError> {
    Ok(Json(saved(&app, caller.person()?.id, job_ad).await?))
}

pub(crate) async fn change(
    State(app): State<SharedApp>,
    Id(job_ad): Id<JobAdId>,
    write: WriteRequest<JobAdChange>,
) -> Result<Reply<SavedJobAd>, ApiError> {
    let person = write.caller.person()?.id;
    let JobAdChange { title, interview_date, interview_time, rounds: new_rounds } = &write.body;
    let title = title.as_deref().map(|title| text_validation::name("title", title)).transpose()?;
    let rename = title.map(|title| JobAdCommand::Rename { job_ad, person, title });
    let set_date = interview_date.map(|date| QuestionChange::SetDate { job_ad, date }.by(person));

    let plan = plans(&app, person).await?.into_iter().find(|plan| plan.id == job_ad);
    let plan = plan.ok_or_else(not_found)?;
    let date = interview_date.unwrap_or(plan.date);
    let time = match interview_time {
        Some(time) => Some(checked_time(date, *time)?),
        None => (*interview_date == Some(None) && plan.time.is_some()).then_some(None),
    };
    let set_time = time.map(|time| QuestionChange::SetTime { job_ad, time }.by(person));

    let set_rounds = match new_rounds {
        Some(new) => rounds::commands(&app, write.caller.person()?, job_ad, new).await?,
        None => Vec::new(),
    };

    let commands = rename.map(Command::JobAd).into_iter().chain(set_date).chain(set_time);
    let mut commands = commands.chain(set_rounds);
    let nothing =
        || Refusal::field("title", "give a title, interview_date, interview_time or rounds");
    let first = commands.next().ok_or_else(nothing)?;
    write.staged.after(commands);
    let done = write.run(&app, async || Ok(first)).await?;
    Ok(done.reply(Json(saved(&app, person, job_ad).await?)))
}

pub(crate) async fn remove(
    State(app): State<SharedApp>,
    Id(job_ad): Id<JobAdId>,
    write: WriteRequest<EmptyBody>,
) -> Result<NoContent, ApiError> {
    let person = write.caller.person()?.id;
    let delete = JobAdCommand::Delete { job_ad, person };
    let done = write.run(&app, async || Ok(Command::JobAd(delete))).await?;
    Ok(done.no_content())
}

/// A new job's title and needs. An English text without a requirement or a duty is refused.
/// One in another language cannot be read, so it has no needs.
async fn read_ad(
    app: &SharedApp,
    person: PersonId,
    ad: String,
    given_title: Option<String>,
) -> Result<(String, Vec<JobNeed>), ApiError> {
    let engine = app.engine.clone();
    let work = move |stop: &StopSignal| {
        let engine = engine.until(stop);
        // A short ad may name only the job. Its trade's questions make the plan.
        let has_role = || Job::default().nearest(&engine, &ad) != NO_ROLE;
        if !is_ad(&engine, &ad) && !is_foreign(&engine, &ad) && !has_role() {
            return None;
        }

        let found = title_in(&engine, &ad).or_else(|| heading(&ad).map(str::to_owned));
        let found = found.and_then(|title| text_validation::name("title", &title).ok());
        let title = given_title.or(found).unwrap_or_else(|| UNTITLED.to_owned());

        let needs = first_needs(&engine, &title, &ad).into_iter();
        let needs =
            needs.map(|need| JobNeed { text: need.text, reason: need.reason, choice: None });
        Some((title, needs.collect::<Vec<_>>()))
    };
    let read = app.analyser.pool.compute(Some(person), work).await?;
    Ok(read.ok_or_else(|| nothing_to_ask("text"))?)
}

async fn find(app: &SharedApp, person: PersonId, ad: JobAdId) -> Result<JobAd, ApiError> {
    let found = app.replica.read(move |db| query::practice::job_ad::find(db, person, ad)).await?;
    Ok(found.ok_or_else(not_found)?)
}

fn not_found() -> Refusal {
    Refusal::not_found("job ad")
}

pub(crate) fn nothing_to_ask(field: &str) -> Refusal {
    let detail = "no requirements or duties to ask about were found; paste the whole ad, in \
        English, with one list item per line";
    Refusal::field(field, detail).with_key(ErrorKey::NoRequirements)
}

async fn saved(app: &SharedApp, person: PersonId, ad: JobAdId) -> Result<SavedJobAd, ApiError> {
    let has_rounds = app.has_schema(JOB_ROUNDS).await?;
    Ok(SavedJobAd::of(find(app, person, ad).await?, &plans(app, person).await?, has_rounds))
}

async fn plans(app: &SharedApp, person: PersonId) -> Result<Vec<JobPlan>, ApiError> {
    Ok(app.replica.read(move |db| query::practice::saved_question::job_plans(db, person)).await?)
}

fn checked_time(date: Option<Day>, time: Option<TimeOfDay>) -> Result<Option<TimeOfDay>, Refusal> {
    let detail = match time {
        Some(_) if date.is_none() => "give an interview_date too",
        Some(TimeOfDay(minute)) if minute >= 24 * 60 => "must be from 00:00 to 23:59",
        _ => return Ok(time),
    };
    Err(Refusal::field("interview_time", detail))
}

/// Tells a null value from one that is left out.
fn given<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    value: D,
) -> Result<Option<Option<T>>, D::Error> {
    Option::deserialize(value).map(Some)
}

impl SavedJobAd {
    fn of(ad: JobAd, plans: &[JobPlan], has_rounds: bool) -> SavedJobAd {
        let plan = plans.iter().find(|plan| plan.id == ad.id);
        let rounds = plan.map(|plan| plan.rounds.clone()).unwrap_or_default();
        SavedJobAd {
            id: ad.id.to_string(),
            title: ad.title,
            text: ad.text,
            interview_date: plan.and_then(|plan| plan.date),
            interview_time: plan.and_then(|plan| plan.time),
            round_questions: round_questions::of(&rounds),
            rounds: has_rounds.then_some(rounds),
            updated_at: ad.updated_at.to_string(),
        }
    }
}
