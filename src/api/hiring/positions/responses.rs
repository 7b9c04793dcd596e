//! Response bodies for positions.

use std::collections::BTreeMap;

use greenroom_domain::accounts::person::Role;
use greenroom_domain::hiring::intake::ClosingDate;
use greenroom_domain::hiring::pipeline::PipelineStage;
use greenroom_domain::hiring::scorecard::HiringDecision;
use greenroom_domain::id::{InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::interview::InterviewState;
use greenroom_domain::language::Language;
use greenroom_domain::time::Time;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::rounds::PositionRound;

/// A position, as it appears in lists.
#[derive(Serialize, ToSchema)]
pub(crate) struct PositionSummary {
    pub(super) id: PositionId,
    pub(super) title: String,
    pub(super) state: PositionState,
    pub(super) owner: PersonId,
    #[schema(required)]
    pub(super) kit_id: Option<String>,
    #[schema(required)]
    pub(super) kit: Option<PositionKit>,
    /// The kits of the rounds that do not use the position's kit, by round id.
    pub(super) round_kits: BTreeMap<String, PositionKit>,
    pub(super) rounds: Vec<PositionRound>,
    /// It has an effect only with `deciders_only`.
    pub(super) deciders: Vec<PersonId>,
    /// Whether only `deciders` can decide on, reject and remove candidates.
    pub(super) deciders_only: bool,
    /// Whether only its hiring team and admins can see it.
    pub(super) restricted: bool,
    /// Its hiring team, besides the owner and enforced decision makers.
    pub(super) team: Vec<PersonId>,
    /// The days for which its applications are kept. Null if the general rule applies.
    #[schema(required)]
    pub(super) retention_days: Option<u32>,
    pub(super) asks_demographics: bool,
    /// The language of its candidates' pages and emails. Null follows each candidate.
    #[schema(required)]
    pub(super) language: Option<Language>,
    pub(super) created_at: Time,
    #[schema(required)]
    pub(super) closed_at: Option<Time>,
    /// The closing date of its application page, while that is published.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) closing: Option<ClosingDate>,
    /// The number of candidates.
    pub(super) candidates: usize,
    /// Scorecards that are still due for finished interviews.
    pub(super) cards_missing: usize,
    /// The number of candidates who are not archived.
    pub(super) active: usize,
    /// The stages that have candidates, in the pipeline's order.
    pub(super) stages: Vec<StageCount>,
}

/// The number of candidates in a stage.
#[derive(Serialize, ToSchema)]
pub(crate) struct StageCount {
    pub(super) stage: PipelineStage,
    pub(super) count: usize,
}

/// Whether a position is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum PositionState {
    Open,
    Closed,
}

/// The kit version that a position uses.
#[derive(Serialize, ToSchema)]
pub(crate) struct PositionKit {
    pub(super) id: String,
    pub(super) version: u32,
    pub(super) title: String,
}

/// A position with its candidates.
#[derive(Serialize, ToSchema)]
pub(crate) struct PositionResponse {
    #[serde(flatten)]
    pub(super) summary: PositionSummary,
    pub(super) people: Vec<PositionCandidate>,
    /// Whether the caller can decide on, reject and remove its candidates.
    pub(super) may_decide: bool,
    /// The rows of imported lists that have yet to be added.
    pub(super) importing: usize,
    /// The names of its owner, hiring team, interviewers and deciders.
    pub(super) names: BTreeMap<PersonId, String>,
    pub(super) coverage: Vec<CompetencyRounds>,
    /// Gaps and overlaps in the interview plan.
    pub(super) warnings: Vec<String>,
    #[schema(required)]
    pub(super) totals: Option<PositionTotals>,
    /// The job description; may be empty.
    pub(super) description: String,
    /// The language of its interviews. Null stands for the server's.
    #[schema(required)]
    pub(super) spoken_language: Option<String>,
    /// Its kits that have a newer version.
    pub(super) kit_updates: Vec<KitUpdate>,
    /// Send it in `If-Match`, and an update is refused if the position has changed since.
    pub(super) etag: String,
}

/// A kit version that a position can adopt.
#[derive(Serialize, ToSchema)]
pub(crate) struct KitUpdate {
    pub(super) id: String,
    pub(super) title: String,
    /// The version that the position uses.
    pub(super) version: u32,
    pub(super) newest_version: u32,
}

/// The rounds that assess a competency.
#[derive(Serialize, ToSchema)]
pub(crate) struct CompetencyRounds {
    /// The kit that defines the competency.
    pub(super) kit_id: String,
    pub(super) competency: String,
    pub(super) name: String,
    pub(super) rounds: Vec<String>,
}

/// Anonymous counts that remain after the candidates' data was deleted.
#[derive(Deserialize, Serialize, ToSchema)]
pub(crate) struct PositionTotals {
    pub(super) candidates: u64,
    pub(super) outcomes: BTreeMap<String, u64>,
    #[serde(default)]
    pub(super) hired: u64,
    #[serde(default)]
    pub(super) offer_declined: u64,
}

/// A candidate for a position.
#[derive(Serialize, ToSchema)]
pub(crate) struct PositionCandidate {
    pub(super) person_id: PersonId,
    pub(super) display_name: String,
    pub(super) email: String,
    pub(super) interviews: Vec<CandidateInterview>,
}

/// One of a candidate's interviews.
#[derive(Serialize, ToSchema)]
pub(crate) struct CandidateInterview {
    pub(super) interview_id: InterviewId,
    #[schema(required)]
    pub(super) round: Option<String>,
    pub(super) state: InterviewState,
    #[schema(required)]
    pub(super) starts_at: Option<Time>,
    pub(super) cards: ScorecardCount,
    /// The latest decision. Null also while the caller may not see it.
    #[schema(required)]
    pub(super) decision: Option<HiringDecision>,
    /// The number of contested passages.
    pub(super) contested: usize,
}

/// How many scorecards are submitted, and how many are expected.
#[derive(Serialize, ToSchema)]
pub(crate) struct ScorecardCount {
    pub(super) submitted: usize,
    pub(super) due: usize,
}

/// A person who can be asked to interview.
#[derive(Serialize, ToSchema)]
pub(crate) struct InterviewerResponse {
    pub(super) id: PersonId,
    pub(super) display_name: String,
    pub(super) role: Role,
}
