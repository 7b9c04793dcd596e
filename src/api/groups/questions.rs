//! Finds the questions of a new assignment, and key points that do not quote the coach's CV.

use axum::Json;
use axum::extract::State;
use greenroom_domain::accounts::person::{Person, Role};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::groups::assignment::QUESTIONS_MAX;
use greenroom_domain::id::{GroupId, PersonId};
use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_domain::permission::GroupPermission;
use greenroom_domain::practice::coaching::{ChosenRubric, RubricSource};
use greenroom_domain::practice::job_ad::{AD_BYTES_MAX, JobQuestion, Origin, Reason};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::text_validation;
use greenroom_formats::kits::for_practice;
use greenroom_http::error::ApiError;
use greenroom_http::extract::id::Id;
use greenroom_http::extract::pagination::Page;
use greenroom_http::write::WriteRequest;
use greenroom_insight::StopSignal;
use greenroom_insight::coach::job_questions::{Ranked, Sources, is_ad, rank};
use greenroom_insight::coach::nearest_kit::Job;
use greenroom_services::app::SharedApp;
use greenroom_services::question_index::library::{Entry, Library};
use greenroom_services::question_index::wording::{Wording, key_of};
use greenroom_store::Fault;
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::group_for;
use crate::practice::job_ads::nothing_to_ask;
use crate::practice::key_points;
use crate::practice::questions::rubric::QuestionRubric;
use crate::practice::questions::scope::question_in;
use crate::practice::questions::{refresh, saved};
use crate::practice::review::has_points;

/// Questions for an ad, if the coach chooses none.
const FROM_AD: usize = 5;

/// A job ad to find questions for.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct AssignmentAd {
    /// Plain text in English, at most 30,000 bytes.
    ad: String,
}

/// A question for an ad.
#[derive(Serialize, ToSchema)]
pub(crate) struct AdQuestion {
    text: String,
    /// The line that it was chosen for. Empty for a question of the nearest role.
    quote: String,
}

/// The best questions come first.
pub(crate) async fn suggest(
    State(app): State<SharedApp>,
    Id(id): Id<GroupId>,
    write: WriteRequest<AssignmentAd>,
) -> Result<Json<Page<AdQuestion>>, ApiError> {
    let coach = write.caller.person()?;
    group_for(&app, coach, id, GroupPermission::Coach).await?;
    let found = for_ad(&app, coach.id, &write.body.ad).await?.into_iter();
    let items = found.map(|it| AdQuestion { text: it.question.text, quote: it.quote });
    Ok(Json(Page::whole(items.collect())))
}

/// Each question once, with a copy of its key points.
pub(super) async fn pin(
    app: &SharedApp,
    coach: &Person,
    questions: &[String],
    question_ids: &[String],
    ad: Option<&str>,
) -> Result<Vec<(String, ChosenRubric)>, ApiError> {
    let library = refresh::library(app, coach).await?;
    let on_ad = match ad {
        Some(ad) => for_ad(app, coach.id, ad).await?,
        None => Vec::new(),
    };
    let mut texts = questions.to_vec();
    for id in question_ids.iter().take(QUESTIONS_MAX + 1) {
        let detail = "one of these questions is not in your list; reload the list";
        let entry = question_in(&library, id)
            .map_err(|_| Refusal::field("question_ids", detail).with_key(ErrorKey::Stale))?;
        texts.push(entry.wording.text.clone());
    }
    if texts.is_empty() {
        texts.extend(on_ad.iter().take(FROM_AD).map(|it| it.question.text.clone()));
    }
    if !(1..=QUESTIONS_MAX).contains(&texts.len()) {
        let detail = format!("give 1 to {QUESTIONS_MAX} questions");
        let key = ErrorKey::QuestionCount { max: QUESTIONS_MAX };
        return Err(Refusal::field("questions", detail).with_key(key).into());
    }
    let mut pinned = Vec::new();
    for (id, text) in saved::typed("questions", &texts)? {
        let new = Entry::new(id, Wording::of(&text));
        let rubric = match on_ad.iter().find(|it| key_of(&it.question.text) == id) {
            Some(made) => copy_of(made.question.clone()),
            None => rubric(app, coach.id, &library, library.current(id).unwrap_or(&new)).await?,
        };
        pinned.push((text, rubric));
    }
    Ok(pinned)
}

async fn rubric(
    app: &SharedApp,
    coach: PersonId,
    library: &Library,
    entry: &Entry,
) -> Result<ChosenRubric, ApiError> {
    let text = &entry.wording.text;
    if entry.kits.first().is_some_and(|kit| kit.is_code) {
        let detail = "a hand-in has no code, so a programming problem cannot be set; remove it";
        return Err(Refusal::field("questions", detail)
            .with_key(ErrorKey::CodeInAssignment)
            .into());
    }
    if is_open_to_members(app, entry).await? {
        let found = QuestionRubric::of(app, library, entry, None).await?;
        let known = Some(found.question).filter(has_points).map(copy_of);
        let is_from_cv = found.for_job.is_some_and(|it| !it.question.reason.is_in_ad());
        if let Some(rubric) = known.or(found.chosen).filter(|_| !is_from_cv) {
            return Ok(rubric);
        }
    }
    key_points::general(app, coach, text).await
}

/// A coach who also hires must not hand out the key points of a kit for live interviews.
async fn is_open_to_members(app: &SharedApp, entry: &Entry) -> Result<bool, Fault> {
    let Some(id) = entry.needed_kit().map(str::to_owned) else { return Ok(true) };
    let read = move |db: &Connection| {
        let kit = query::interviews::kit::list(db)?.into_iter().find(|kit| kit.id == id);
        kit.map_or(Ok(false), |kit| query::interviews::kit::is_seen_by(db, &kit, Role::Candidate))
    };
    app.replica.read(read).await
}

fn copy_of(question: KitQuestion) -> ChosenRubric {
    ChosenRubric::new(RubricSource::Similar, question)
}

async fn for_ad(app: &SharedApp, coach: PersonId, ad: &str) -> Result<Vec<JobQuestion>, ApiError> {
    let ad = text_validation::prose("ad", ad, AD_BYTES_MAX)?;
    let ad = text_validation::with_plain_line_breaks(&ad);
    let shared = app.clone();
    let work = move |stop: &StopSignal| {
        let (kits, bank) = (for_practice(), &shared.bank);
        let sources = Sources { ad: &ad, cv: "", career: None, asked_before: &[], kits, bank };
        let engine = shared.engine.until(stop);
        let Ranked { on_ad, role, .. } = rank(&engine, &sources, Job::default());
        if !on_ad.is_empty() || !is_ad(&engine, &ad) {
            return on_ad;
        }

        let unquoted = |question| JobQuestion {
            question,
            reason: Reason::Duty,
            quote: String::new(),
            origin: Origin::BuiltIn,
        };
        role.into_iter().flat_map(|kit| kit.questions).map(unquoted).collect()
    };
    let found = app.analyser.pool.compute(Some(coach), work).await?;
    if found.is_empty() { Err(nothing_to_ask("ad").into()) } else { Ok(found) }
}
