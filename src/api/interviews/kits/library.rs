//! Handlers that search the question library and draft a kit from a job ad. Nothing is stored.

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::interviews::kit::Competency;
use greenroom_domain::language::Language;
use greenroom_domain::{limit, text_validation};
use greenroom_formats::kits::for_practice;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::write::WriteRequest;
use greenroom_insight::StopSignal;
use greenroom_insight::coach::job_questions::Sources;
use greenroom_insight::coach::kit_draft;
use greenroom_insight::coach::kit_library::{self, LibraryEntry};
use greenroom_insight::coach::kit_translation::{self, KitTranslation, detect_language};
use greenroom_insight::coach::nearest_kit::Job;
use greenroom_services::app::SharedApp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::catalog::{self, KitDefinition, KitQuestionDefinition};
use super::role_choice::{self, RoleChoice};

/// Results of one search. With more, adding a word is quicker than reading on.
const RESULTS_MAX: usize = 30;

/// The words to search for.
#[derive(Deserialize)]
pub(crate) struct LibraryQuery {
    q: Option<String>,
    language: Option<String>,
}

/// The job to draft a kit for.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct KitSuggestionBody {
    /// The job ad. Without it, the kit follows the title alone.
    ad: Option<String>,
    /// The language of the questions. If left out, it is that of `kit_text`, or else of the ad.
    /// Other languages than English have only the general questions, whatever the role.
    language: Option<Language>,
    /// Some questions of an existing kit, to show its language.
    kit_text: Option<String>,
    /// The job title. If left out, it is taken from the ad.
    title: Option<String>,
    /// The built-in role to take questions from. If left out, the title decides.
    role_id: Option<String>,
}

/// A built-in question with the competency that it assesses.
#[derive(Serialize, ToSchema)]
pub(crate) struct KitLibraryQuestion {
    question: KitQuestionDefinition,
    competency: Competency,
    /// The title of its built-in kit. Null if it suits any job.
    #[schema(required)]
    kit_title: Option<String>,
    /// The need that it asks about, in the ad's words. Empty for a built-in question.
    ad_lines: Vec<String>,
}

/// The library questions that match a search.
#[derive(Serialize, ToSchema)]
pub(crate) struct KitLibraryResponse {
    /// The best 30.
    questions: Vec<KitLibraryQuestion>,
    /// How many match in all.
    total: usize,
}

/// A kit that was drafted for a job.
#[derive(Serialize, ToSchema)]
pub(crate) struct KitSuggestionResponse {
    /// Its id is empty, and so is its title if none was given or found. Its first competency is
    /// meant for a phone screen.
    kit: KitDefinition,
    /// Null if the kit is not in English.
    #[schema(required)]
    role: Option<RoleChoice>,
    /// The questions that suit the job, including the kit's: one for each need in the ad, then those
    /// of the trade, then those for any job.
    questions: Vec<KitLibraryQuestion>,
    /// Whether the ad is not in English. The questions do not follow such an ad.
    ad_is_foreign: bool,
    /// The language of the questions.
    language: Language,
}

pub(crate) async fn search(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(params): Query<LibraryQuery>,
) -> Result<Json<KitLibraryResponse>, ApiError> {
    let text = params.q.unwrap_or_default();
    let text = text_validation::optional_prose("q", &text, limit::NAME_BYTES_MAX)?;
    let language = crate::language::parse("language", params.language.as_deref().unwrap_or("en"))?;
    let (person, bank) = (caller.person()?.id, app.bank.clone());
    let work = move |_: &StopSignal| {
        let english = kit_library::entries(for_practice(), &bank);
        if let Some(translation) = KitTranslation::for_language(language) {
            let found = kit_library::search(translation.entries(&english), &text);
            let total = found.len();
            return KitLibraryResponse { questions: translated_views(found), total };
        }

        let found = kit_library::search(english, &text);
        let total = found.len();
        let best = found.into_iter().take(RESULTS_MAX).map(|entry| view(entry, Vec::new()));
        KitLibraryResponse { questions: best.collect(), total }
    };
    Ok(Json(app.analyser.pool.compute(Some(person), work).await?))
}

pub(crate) async fn suggest(
    State(app): State<SharedApp>,
    write: WriteRequest<KitSuggestionBody>,
) -> Result<Json<KitSuggestionResponse>, ApiError> {
    let ad = write.body.ad.as_deref().unwrap_or_default();
    let ad = text_validation::optional_prose("ad", ad, limit::JOB_DESCRIPTION_BYTES_MAX)?;
    let ad = text_validation::with_plain_line_breaks(&ad);
    let given = text_validation::optional_name("title", write.body.title.as_deref())?;
    let role = write.body.role_id.as_deref().map(role_choice::checked).transpose()?;
    let kit_text = write.body.kit_text.as_deref().unwrap_or_default();
    let kit_text =
        text_validation::optional_prose("kit_text", kit_text, limit::JOB_DESCRIPTION_BYTES_MAX)?;
    let language = write.body.language;
    let (person, shared) = (write.caller.person()?.id, app.clone());
    let work = move |stop: &StopSignal| {
        let engine = shared.engine.until(stop);
        let ad_is_foreign = greenroom_insight::is_foreign(&engine, &ad);
        let sample = if kit_text.is_empty() { &ad } else { &kit_text };
        let language = language.unwrap_or_else(|| detect_language(&engine, sample));

        if let Some(translation) = KitTranslation::for_language(language) {
            let found = || text_validation::name("title", &translation.title(&ad)?).ok();
            let title = given.clone().or_else(found).unwrap_or_default();
            let english = kit_library::entries(for_practice(), &shared.bank);
            let entries = translation.entries(&english);
            let kit = kit_translation::draft(&entries, &title);
            let kit = catalog::whole(&kit);
            let questions = translated_views(entries);
            return KitSuggestionResponse { kit, role: None, questions, ad_is_foreign, language };
        }

        let found = || text_validation::name("title", &kit_draft::title(&engine, &ad)?).ok();
        let title = given.clone().or_else(found).unwrap_or_default();
        let sources =
            Sources { ad: &ad, kits: for_practice(), bank: &shared.bank, ..Sources::default() };
        let draft = kit_draft::draft(&engine, &sources, Job { title: &title, role, needs: &[] });
        let role = Some(RoleChoice::new(draft.role));
        let kit = catalog::whole(&draft.kit);
        let questions = draft
            .suggestions
            .into_iter()
            .map(|one| view(one.entry, Vec::from_iter(one.need.map(|need| need.text))));
        KitSuggestionResponse { kit, role, questions: questions.collect(), ad_is_foreign, language }
    };
    Ok(Json(app.analyser.pool.compute(Some(person), work).await?))
}

fn translated_views(entries: Vec<LibraryEntry<'_>>) -> Vec<KitLibraryQuestion> {
    entries.into_iter().map(|entry| view(entry, Vec::new())).collect()
}

fn view(entry: LibraryEntry<'_>, ad_lines: Vec<String>) -> KitLibraryQuestion {
    KitLibraryQuestion {
        question: catalog::question(entry.question),
        competency: entry.competency.clone(),
        kit_title: entry.trade.map(|kit| kit.title.clone()),
        ad_lines,
    }
}
