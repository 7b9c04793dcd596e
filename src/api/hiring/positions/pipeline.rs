//! Handler for a position's pipeline: its candidates by stage, filtered, sorted and paginated.

use axum::Json;
use axum::extract::{Path, Query, State};
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::limit;
use greenroom_domain::pipeline::{CandidateStatus, PipelineStage, SEARCH_WORDS_MAX, SELECTION_MAX};
use greenroom_domain::position::Position;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::Paging;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::pipeline_index::{PipelineFilter, PipelineSort, PipelineView};
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use utoipa::ToSchema;

use super::responses::PositionCandidate;
use super::{existing, position_id, view};

/// The stages that need a manager, most urgent first, then those that only need waiting.
const ATTENTION: [PipelineStage; 6] = [
    PipelineStage::ToSchedule,
    PipelineStage::AwaitingDecision,
    PipelineStage::AwaitingScorecards,
    PipelineStage::Passed,
    PipelineStage::InProgress,
    PipelineStage::Scheduled,
];

/// The filter and the order of a pipeline or its export.
#[derive(Deserialize)]
pub(crate) struct PipelineQuery {
    stage: Option<PipelineStage>,
    round: Option<String>,
    q: Option<String>,
    people: Option<String>,
    #[serde(default)]
    sort: PipelineSort,
    order: Option<SortOrder>,
}

#[derive(Deserialize, PartialEq)]
#[serde(rename_all = "snake_case")]
enum SortOrder {
    Asc,
    Desc,
}

/// A page of a position's pipeline, as the caller may see it.
#[derive(Serialize, ToSchema)]
pub(crate) struct PipelineResponse {
    items: Vec<PipelineCandidate>,
    /// The cursor of the next page: the number of candidates before it. Null if there is none.
    #[schema(required)]
    next: Option<String>,
    /// The number of candidates that match the filter.
    total: usize,
    /// The number of candidates in each stage, whatever the filter.
    stages: Vec<StageCount>,
    /// The candidate who needs attention first, whatever the filter.
    #[schema(required)]
    up_next: Option<PipelineCandidate>,
}

/// The number of candidates in a stage.
#[derive(Serialize, ToSchema)]
pub(crate) struct StageCount {
    stage: PipelineStage,
    count: usize,
}

/// A candidate in a pipeline.
#[derive(Serialize, ToSchema)]
pub(crate) struct PipelineCandidate {
    #[serde(flatten)]
    candidate: PositionCandidate,
    stage: PipelineStage,
    /// The id of the round that the stage refers to.
    #[schema(required)]
    round: Option<String>,
    /// The interview that the stage refers to.
    #[schema(required)]
    interview_id: Option<InterviewId>,
    added_at: Time,
    /// Null also while the caller may not see it.
    #[schema(required)]
    status: Option<CandidateStatusResponse>,
}

/// Why a candidate left the pipeline.
#[derive(Serialize, ToSchema)]
pub(crate) struct CandidateStatusResponse {
    status: CandidateStatus,
    reason: String,
    #[schema(required)]
    by: Option<PersonId>,
    at: Time,
}

impl PipelineQuery {
    pub(super) fn filter(self) -> Result<PipelineFilter, Refusal> {
        let text = self.q.unwrap_or_default();
        // As in "Roux, Émile" or an address that was copied from an email.
        let words = text.split(|c: char| c.is_whitespace() || ",;\"<>()".contains(c));
        let words: Vec<String> = words.filter(|item| !item.is_empty()).map(str::to_owned).collect();
        if words.len() > SEARCH_WORDS_MAX || text.len() > limit::EMAIL_BYTES_MAX {
            let detail = "is too long; search for part of a name or an email address";
            return Err(Refusal::field("q", detail));
        }
        let ids = |list: String| {
            let ids = list.split(',').filter(|id| !id.is_empty()).map(str::parse::<PersonId>);
            let ids = ids.collect::<Result<Vec<_>, _>>().ok();
            let detail = format!("must be at most {SELECTION_MAX} ids, separated by commas");
            ids.filter(|ids| ids.len() <= SELECTION_MAX)
                .ok_or_else(|| Refusal::field("people", detail))
        };
        Ok(PipelineFilter {
            stage: self.stage,
            round: self.round,
            words,
            people: self.people.map(ids).transpose()?,
            sort: self.sort,
            descending: self.order == Some(SortOrder::Desc),
        })
    }
}

pub(crate) async fn list(
    State(app): State<SharedApp>,
    caller: Caller,
    Path(id): Path<String>,
    Query(params): Query<PipelineQuery>,
    Query(paging): Query<Paging>,
) -> Result<Json<PipelineResponse>, ApiError> {
    let viewer = caller.person()?;
    let position = existing(&app, viewer, position_id(&id)?).await?.position;
    let (viewer, filter) = (viewer.id, params.filter()?);
    let (limit, offset) = (paging.limit()?, paging.cursor::<usize>()?.unwrap_or(0));
    let read = move |db: &Connection| {
        let pipeline = PipelineView::of(db, &position, viewer)?;
        let (counts, total) = (pipeline.counts()?, pipeline.count(&filter)?);
        let mut items = Vec::new();
        for person in pipeline.people(&filter, offset, limit)? {
            items.extend(candidate(db, &position, viewer, person)?);
        }
        let mut up_next = None;
        if let Some(stage) = ATTENTION.into_iter().find(|stage| !counts.contains(&(*stage, 0))) {
            let is_timed = stage != PipelineStage::ToSchedule;
            let sort = if is_timed { PipelineSort::Interview } else { PipelineSort::Name };
            let first = PipelineFilter { stage: Some(stage), sort, ..PipelineFilter::default() };
            if let Some(person) = pipeline.people(&first, 0, 1)?.pop() {
                up_next = candidate(db, &position, viewer, person)?;
            }
        }
        let end = offset.saturating_add(limit);
        let stages = counts.into_iter().map(|(stage, count)| StageCount { stage, count }).collect();
        let next = (end < total).then(|| end.to_string());
        Ok(PipelineResponse { items, next, total, stages, up_next })
    };
    Ok(Json(app.replica.read(read).await?))
}

/// One row of the pipeline. `None` if the person is not a candidate for the position.
pub(super) fn candidate(
    db: &Connection,
    position: &Position,
    viewer: PersonId,
    person: PersonId,
) -> Result<Option<PipelineCandidate>, Fault> {
    let Some(found) = query::pipeline::application(db, position.id, person)? else {
        return Ok(None);
    };
    let placement = found.placement_for(viewer, &position.rounds);
    let status = found.status_for(viewer).map(|stored| CandidateStatusResponse {
        status: stored.status,
        reason: stored.reason.clone(),
        by: stored.by,
        at: stored.at,
    });
    let current = placement.interview.and_then(|n| found.interviews.get(n));
    Ok(Some(PipelineCandidate {
        stage: placement.stage,
        round: placement.round,
        interview_id: current.map(|item| item.sitting.interview),
        added_at: found.added_at,
        status,
        candidate: PositionCandidate {
            person_id: person,
            interviews: found.interviews.iter().map(|item| view::interview(item, viewer)).collect(),
            display_name: found.display_name,
            email: found.email,
        },
    }))
}

/// The query parameters of the routes below a position, for the OpenAPI document.
pub(crate) fn query_parameters(
    method: &str,
    path: &str,
) -> Vec<(&'static str, &'static str, Value)> {
    let text = || json!({"type": "string"});
    let one_of = |values: Value| json!({"type": "string", "enum": values});
    let sorts = json!(["stage", "name", "added", "interview"]);
    let mut filter = vec![
        ("stage", "Only candidates in this stage", one_of(json!(PipelineStage::ALL))),
        ("round", "Only candidates in the round with this id", text()),
        ("q", "Words in the name or email address; case and accents are ignored", text()),
        ("people", "Only these candidates: ids, separated by commas", text()),
        ("sort", "Defaults to `stage`", one_of(sorts)),
        ("order", "Defaults to `asc`", one_of(json!(["asc", "desc"]))),
    ];
    match (method, path.strip_prefix("/api/v1/positions")) {
        ("GET", Some("/{id}/pipeline")) => filter.extend([
            ("limit", "The maximum number of items", json!({"type": "integer", "minimum": 1})),
            ("cursor", "The `next` value of the previous page", text()),
        ]),
        ("GET", Some("/{id}/export")) => {
            filter.push(("format", "Defaults to `xlsx`", one_of(json!(["xlsx", "csv"]))));
        }
        ("GET" | "PUT", Some("/{id}" | "/{id}/kits/{kit}"))
        | ("POST", Some("" | "/{id}/close")) => {
            return vec![("people", "`false` leaves `people` empty", json!({"type": "boolean"}))];
        }
        _ => return Vec::new(),
    }
    filter
}
