//! Handlers that search the question library and draft a kit from a job ad. Nothing is stored.

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::kit::{Competency, KitExtras};
use greenroom_domain::{limit, text_validation};
use greenroom_formats::kits::{built_in_code, essential_points, for_practice};
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::write::WriteRequest;
use greenroom_insight::StopSignal;
use greenroom_insight::coach::job_questions::Sources;
use greenroom_insight::coach::kit_draft;
use greenroom_insight::coach::kit_library::{self, LibraryEntry};
use greenroom_services::app::SharedApp;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::catalog::{self, KitDefinition, KitQuestionDefinition};
use super::extras;

/// Results of one search. With more, adding a word is quicker than reading on.
const RESULTS_MAX: usize = 30;

/// The words to search for.
#[derive(Deserialize)]
pub(crate) struct LibraryQuery {
    q: Option<String>,
}

/// The job to draft a kit for.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct KitSuggestionBody {
    /// The job ad, in English. Without it, the kit follows the title alone.
    ad: Option<String>,
    /// The job title. If left out, it is taken from the ad.
    title: Option<String>,
}

/// A built-in question with the competency that it assesses.
#[derive(Serialize, ToSchema)]
pub(crate) struct KitLibraryQuestion {
    question: KitQuestionDefinition,
    competency: Competency,
    /// The title of its built-in kit. Null if it suits any job.
    #[schema(required)]
    kit_title: Option<String>,
    /// The lines of the ad that call for it. Empty in a search.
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
    /// The questions that suit the job, including the kit's: the best 80 for the ad, then those of
    /// the trade, then those for any job.
    questions: Vec<KitLibraryQuestion>,
    /// Whether the ad is not in English. The questions always are, and do not follow such an ad.
    ad_is_foreign: bool,
}

pub(crate) async fn search(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(params): Query<LibraryQuery>,
) -> Result<Json<KitLibraryResponse>, ApiError> {
    let text = params.q.unwrap_or_default();
    let text = text_validation::optional_prose("q", &text, limit::NAME_BYTES_MAX)?;
    let (person, bank) = (caller.person()?.id, app.bank.clone());
    let work = move |_: &StopSignal| {
        let found = kit_library::search(kit_library::entries(for_practice(), &bank), &text);
        let total = found.len();
        let best = found.into_iter().take(RESULTS_MAX).map(|entry| view(entry, Vec::new()));
        KitLibraryResponse { questions: best.collect(), total }
    };
    Ok(Json(app.analyst.desk.compute(Some(person), work).await?))
}

pub(crate) async fn suggest(
    State(app): State<SharedApp>,
    write: WriteRequest<KitSuggestionBody>,
) -> Result<Json<KitSuggestionResponse>, ApiError> {
    let ad = write.body.ad.as_deref().unwrap_or_default();
    let ad = text_validation::optional_prose("ad", ad, limit::JOB_DESCRIPTION_BYTES_MAX)?;
    let given = text_validation::optional_name("title", write.body.title.as_deref())?;
    let (person, shared) = (write.caller.person()?.id, app.clone());
    let work = move |stop: &StopSignal| {
        let engine = shared.engine.until(stop);
        let found = || text_validation::name("title", &kit_draft::title(&engine, &ad)?).ok();
        let title = given.clone().or_else(found).unwrap_or_default();
        let sources =
            Sources { ad: &ad, kits: for_practice(), bank: &shared.bank, ..Sources::default() };
        let draft = kit_draft::draft(&engine, &sources, &title);
        let kit = catalog::whole(&draft.kit, &extras::built_in(&draft.kit));
        let questions = draft.suggestions.into_iter().map(|one| view(one.entry, one.lines));
        let ad_is_foreign = greenroom_insight::is_foreign(&engine, &ad);
        KitSuggestionResponse { kit, questions: questions.collect(), ad_is_foreign }
    };
    Ok(Json(app.analyst.desk.compute(Some(person), work).await?))
}

fn view(entry: LibraryEntry<'_>, ad_lines: Vec<String>) -> KitLibraryQuestion {
    let LibraryEntry { question, competency, trade } = entry;
    let mut extras = KitExtras::default();
    for at in essential_points(&question.looks_for) {
        let points = extras.essential.entry(question.id.clone()).or_default();
        points.push(question.looks_for[at].clone());
    }
    let code = trade.and_then(|kit| built_in_code().get(kit.id.as_str())?.get(&question.id));
    extras.code.extend(code.map(|code| (question.id.clone(), code.clone())));
    KitLibraryQuestion {
        question: catalog::question(question, &extras),
        competency: competency.clone(),
        kit_title: trade.map(|kit| kit.title.clone()),
        ad_lines,
    }
}
