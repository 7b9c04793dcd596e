//! Lists the candidates of all positions that the caller manages, and searches their CVs.

use std::time::{Duration, Instant};

use axum::Json;
use axum::extract::{Query, State};
use greenroom_domain::application::ProfileScope;
use greenroom_domain::command::{CommandOutcome, Envelope};
use greenroom_domain::id::{PersonId, PositionId};
use greenroom_domain::intake::IntakeCommand;
use greenroom_domain::pipeline::PipelineStage;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::schema_version::{BOOKING, too_low};
use greenroom_domain::search::QUERY_CHARS_MAX;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::{Page, Paging};
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::intake::search::{CandidateSearch, Hit, Tier, is_complete};
use greenroom_store::query::intake::terms;
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::page::limited;
use super::snippet::{self, SnippetPart};

/// How long a request works on an incomplete index. The web app waits twice as long.
const INDEXING_TIMEOUT: Duration = Duration::from_secs(10);

/// The filters of the list.
#[derive(Deserialize)]
pub(crate) struct CandidateListQuery {
    #[serde(default)]
    q: String,
    position_id: Option<PositionId>,
}

/// One candidate of one position.
#[derive(Serialize, ToSchema)]
pub(crate) struct CandidateListItem {
    person_id: PersonId,
    display_name: String,
    email: String,
    position_id: PositionId,
    position_title: String,
    /// As the caller may see it.
    stage: PipelineStage,
    added_at: Time,
    /// The passage of the CV that matches. Empty if the name or email address does.
    snippet: Vec<SnippetPart>,
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Query(filter): Query<CandidateListQuery>,
    Query(paging): Query<Paging>,
) -> Result<Json<Page<CandidateListItem>>, ApiError> {
    let viewer = caller.person()?.id;
    let limit = paging.limit()?;
    let after: Option<Hit> = paging.cursor()?;
    let text = limited("q", &filter.q, QUERY_CHARS_MAX)?;
    let mut words = terms::words(&text);
    words.sort_unstable();
    words.dedup();
    if words.is_empty() && !text.is_empty() {
        return Ok(Json(Page::whole(Vec::new())));
    }
    complete_index(&app).await?;
    let read = move |db: &Connection| {
        let hidden = query::position_access::hidden_positions(db, viewer)?;
        let search = CandidateSearch { words: words.clone(), position: filter.position_id, hidden };
        let hits = search.page(db, after, limit + 1)?;
        let next = (hits.len() > limit).then(|| hits[limit - 1].to_string());
        let mut items = Vec::new();
        for hit in hits.into_iter().take(limit) {
            items.extend(item(db, viewer, hit, &words)?);
        }
        Ok(Page { items, next })
    };
    Ok(Json(app.replica.read(read).await?))
}

/// Indexes what an upgrade or a large import has left, so that no result is silently missing.
async fn complete_index(app: &SharedApp) -> Result<(), ApiError> {
    let version = app.replica.read(query::schema_version::current).await?;
    if version < BOOKING {
        return Err(Refusal::conflict(too_low(BOOKING, version)).into());
    }
    let started_at = Instant::now();
    while !app.replica.read(is_complete).await? {
        if started_at.elapsed() > INDEXING_TIMEOUT {
            let detail = "the search index is still being built; try again to continue it";
            return Err(Refusal::conflict(detail).about("search_index").into());
        }
        let command = IntakeCommand::ContinueIndexing {}.into();
        let outcome =
            app.replica.propose_command(Envelope::own(app.replica.now(), command)).await?;
        if let CommandOutcome::Refused { refusal } = outcome {
            return Err(refusal.into());
        }
    }
    Ok(())
}

fn item(
    db: &Connection,
    viewer: PersonId,
    Hit { tier, added_at, person, position }: Hit,
    words: &[String],
) -> Result<Option<CandidateListItem>, Fault> {
    let Some(application) = query::pipeline::application(db, position, person)? else {
        return Ok(None);
    };
    let mut snippet = Vec::new();
    let scope = Some(ProfileScope::Position(position));
    if tier > Tier::Name
        && let Some(cv) = query::candidate_profile::cv_in(db, person, scope)?
    {
        // A CV starts with the name, which says nothing about why it was found.
        let name = terms::words(&format!("{} {}", application.display_name, application.email));
        let mut words = words.to_vec();
        words.retain(|word| !name.iter().any(|part| part.starts_with(word.as_str())));
        snippet = snippet::of(&cv.text, &words, tier == Tier::CvPrefix);
    }
    Ok(Some(CandidateListItem {
        stage: application.placement_for(viewer, &query::position::rounds(db, position)?).stage,
        person_id: person,
        display_name: application.display_name,
        email: application.email,
        position_id: position,
        position_title: query::intake::title(db, position)?.unwrap_or_default(),
        added_at,
        snippet,
    }))
}
