//! Handler for a position's pipeline: its candidates by stage, filtered, sorted and paginated.

use std::collections::BTreeSet;

use axum::Json;
use axum::extract::{Path, Query, State};
use greenroom_domain::application::ProfileScope;
use greenroom_domain::candidate_requests::AdjustmentState;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::limit;
use greenroom_domain::mail::EmailState;
use greenroom_domain::pipeline::{CandidateStatus, PipelineStage, SEARCH_WORDS_MAX, SELECTION_MAX};
use greenroom_domain::position::Position;
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use greenroom_http::auth::caller::Caller;
use greenroom_http::error::ApiError;
use greenroom_http::extract::pagination::Paging;
use greenroom_services::app::SharedApp;
use greenroom_store::Fault;
use greenroom_store::query::pipeline_index::{
    PipelineFilter, PipelineGroup, PipelineSort, PipelineTally, PipelineView,
};
use greenroom_store::query::{self, Connection};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::responses::{PositionCandidate, StageCount};
use super::{existing, position_id, view};

/// The stages that need a manager, most urgent first, then those that only need waiting.
const ATTENTION: [PipelineStage; 8] = [
    PipelineStage::New,
    PipelineStage::ToSchedule,
    PipelineStage::AwaitingDecision,
    PipelineStage::AwaitingScorecards,
    PipelineStage::Passed,
    PipelineStage::InProgress,
    PipelineStage::Scheduled,
    PipelineStage::ChoosingTime,
];

/// The filter and the order of a pipeline or its export.
#[derive(Deserialize)]
pub(crate) struct PipelineQuery {
    pub(super) group: Option<PipelineGroup>,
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
    /// The number of candidates whose application is in progress, whatever the filter.
    active: usize,
    /// The number of those who were hired or rejected, withdrew or declined an offer.
    archived: usize,
    /// The number of active candidates in each round, whatever the filter.
    rounds: Vec<RoundCount>,
    /// The candidate who needs attention first, whatever the filter.
    #[schema(required)]
    up_next: Option<PipelineCandidate>,
}

/// The number of candidates in a round.
#[derive(Serialize, ToSchema)]
pub(crate) struct RoundCount {
    round: String,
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
    /// The ids of the rounds that they do not skip, held or not.
    needed_rounds: Vec<String>,
    /// The interview that the stage refers to.
    #[schema(required)]
    interview_id: Option<InterviewId>,
    added_at: Time,
    /// The time of the step that led to the stage. Null for an archived candidate.
    #[schema(required)]
    waiting_since: Option<Time>,
    /// How they came to apply.
    #[schema(required)]
    source: Option<String>,
    /// Whether they asked for an adjustment, and whether it has been arranged.
    #[schema(required)]
    adjustment: Option<AdjustmentState>,
    /// Whether the last email to them could not be delivered.
    bounced: bool,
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
    let group = params.group;
    let (viewer, filter) = (viewer.id, params.filter()?);
    let (limit, offset) = (paging.limit()?, paging.cursor::<usize>()?.unwrap_or(0));
    let read = move |db: &Connection| {
        let pipeline = PipelineView::of(db, &position, viewer)?;
        let listed = pipeline.within(group);
        let total = listed.count(&filter)?;
        let mut items = Vec::new();
        // The exact number lets the query stop at the last match.
        for person in listed.people(&filter, offset, limit.min(total.saturating_sub(offset)))? {
            items.extend(candidate(db, &position, viewer, person)?);
        }
        let tallies = pipeline.tallies()?;
        let count = |matches: &dyn Fn(&PipelineTally) -> bool| -> usize {
            tallies.iter().filter(|tally| matches(tally)).map(|tally| tally.candidates).sum()
        };
        let in_stage = |stage| StageCount { stage, count: count(&|tally| tally.stage == stage) };
        let in_round = |id: &String| RoundCount {
            round: id.clone(),
            count: count(&|tally| !tally.stage.is_archived() && tally.round.as_ref() == Some(id)),
        };
        let first = most_urgent(&pipeline, &tallies)?;
        let up_next = first.map(|person| candidate(db, &position, viewer, person)).transpose()?;
        let end = offset.saturating_add(limit);
        let rounds = position.rounds.iter().map(|round| in_round(&round.id)).collect();
        Ok(PipelineResponse {
            items,
            next: (end < total).then(|| end.to_string()),
            total,
            stages: PipelineStage::ALL.into_iter().map(in_stage).collect(),
            active: count(&|tally| !tally.stage.is_archived()),
            archived: count(&|tally| tally.stage.is_archived()),
            rounds,
            up_next: up_next.flatten(),
        })
    };
    Ok(Json(app.replica.read(read).await?))
}

/// The candidate who needs attention first.
fn most_urgent(
    pipeline: &PipelineView<'_>,
    tallies: &[PipelineTally],
) -> Result<Option<PersonId>, Fault> {
    let stage = ATTENTION.into_iter().find(|stage| tallies.iter().any(|one| one.stage == *stage));
    let sort = match stage {
        None => return Ok(None),
        Some(PipelineStage::ToSchedule) => PipelineSort::Name,
        Some(PipelineStage::New | PipelineStage::ChoosingTime) => PipelineSort::Waiting,
        Some(_) => PipelineSort::Interview,
    };
    Ok(pipeline.people(&PipelineFilter { stage, sort, ..PipelineFilter::default() }, 0, 1)?.pop())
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
    let status = found.status_for(viewer).filter(|stored| stored.status.has_left());
    let status = status.map(|stored| CandidateStatusResponse {
        status: stored.status,
        reason: stored.reason.clone(),
        by: stored.by,
        at: stored.at,
    });
    let current = placement.interview.and_then(|n| found.interviews.get(n));
    let is_active = !placement.stage.is_archived();
    let scope = Some(ProfileScope::Position(position.id));
    let emails = query::mail::to_candidate(db, position.id, person, viewer)?;
    Ok(Some(PipelineCandidate {
        adjustment: query::tasks::adjustments::state(db, position.id, person)?,
        bounced: emails.first().is_some_and(|last| matches!(last.state, EmailState::Failed)),
        waiting_since: is_active.then(|| found.waiting_since(viewer, &placement)),
        source: query::candidate_profile::details_in(db, person, scope)?.source,
        stage: placement.stage,
        round: placement.round,
        needed_rounds: found.needed_rounds(viewer, &position.rounds),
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

/// The rows of those people who are candidates of the position.
pub(super) fn candidates(
    db: &Connection,
    position: &Position,
    viewer: PersonId,
    people: Vec<PersonId>,
) -> Result<Vec<PipelineCandidate>, Fault> {
    let rows = people.into_iter().map(|person| candidate(db, position, viewer, person));
    rows.filter_map(Result::transpose).collect()
}

/// The candidates that a request selects, sorted and without repeats.
pub(super) fn selection(people: &[PersonId]) -> Result<Vec<PersonId>, Refusal> {
    let people = Vec::from_iter(BTreeSet::from_iter(people.iter().copied()));
    if !(1..=SELECTION_MAX).contains(&people.len()) {
        return Err(Refusal::field("people", format!("must be 1 to {SELECTION_MAX} candidates")));
    }
    Ok(people)
}
