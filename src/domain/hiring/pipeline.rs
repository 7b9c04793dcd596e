//! A candidate's stage in a position's pipeline, derived from their interviews and their status.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::scorecard::HiringDecision;
use crate::interviews::interview::InterviewState;
use crate::time::Time;

/// Candidates in one bulk action. Each may have interviews to cancel, one write each, and their ids
/// must fit in a URL.
pub const SELECTION_MAX: usize = 100;

/// Words in a search. More are a pasted text, and each costs a pass over every name.
pub const SEARCH_WORDS_MAX: usize = 8;

/// A stage that is set for a candidate, and does not follow from their interviews.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum CandidateStatus {
    /// Rejected by the organisation, usually before any interview.
    Rejected,
    /// The candidate withdrew.
    Withdrawn,
    /// The candidate did not attend their interview.
    NoShow,
    /// The candidate has not been screened yet.
    New,
    /// The candidate accepted an offer.
    Hired,
    /// The candidate declined an offer.
    OfferDeclined,
}

impl CandidateStatus {
    /// The value stored in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            CandidateStatus::Rejected => "rejected",
            CandidateStatus::Withdrawn => "withdrawn",
            CandidateStatus::NoShow => "no_show",
            CandidateStatus::New => "new",
            CandidateStatus::Hired => "hired",
            CandidateStatus::OfferDeclined => "offer_declined",
        }
    }

    /// Whether the candidate's interviews need no more work.
    pub const fn has_left(self) -> bool {
        !matches!(self, CandidateStatus::New)
    }

    /// Whether it is the organisation's decision, which only decision makers may set.
    pub const fn is_decision(self) -> bool {
        matches!(self, Self::Rejected | Self::Hired | Self::OfferDeclined)
    }

    /// Whether setting the status cancels an interview in this state. Only a no-show ends one that
    /// has started, because the panel may have started it and waited.
    pub const fn cancels(self, state: InterviewState) -> bool {
        match state {
            InterviewState::Live => matches!(self, CandidateStatus::NoShow),
            state => self.has_left() && !state.is_over(),
        }
    }
}

/// Where a candidate stands. The database stores the discriminants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum PipelineStage {
    /// The next round has no interview yet.
    ToSchedule = 0,
    /// An interview is scheduled.
    Scheduled = 1,
    /// An interview is taking place.
    InProgress = 2,
    /// An interview is over, and scorecards are missing.
    AwaitingScorecards = 3,
    /// All scorecards are in.
    AwaitingDecision = 4,
    /// Advanced from the last round.
    Passed = 5,
    /// Put on hold.
    OnHold = 6,
    /// The decision is an offer.
    Offer = 7,
    /// Rejected, by a decision or a status.
    Rejected = 8,
    /// The candidate withdrew.
    Withdrawn = 9,
    /// The candidate did not attend.
    NoShow = 10,
    /// Not screened yet.
    New = 11,
    /// The candidate has a booking link, and has not booked yet.
    ChoosingTime = 12,
    /// The candidate accepted an offer.
    Hired = 13,
    /// The candidate declined an offer.
    OfferDeclined = 14,
}

impl PipelineStage {
    /// All stages, by discriminant.
    pub const ALL: [PipelineStage; 15] = [
        Self::ToSchedule,
        Self::Scheduled,
        Self::InProgress,
        Self::AwaitingScorecards,
        Self::AwaitingDecision,
        Self::Passed,
        Self::OnHold,
        Self::Offer,
        Self::Rejected,
        Self::Withdrawn,
        Self::NoShow,
        Self::New,
        Self::ChoosingTime,
        Self::Hired,
        Self::OfferDeclined,
    ];

    /// All stages in sort order. The database stores the indexes, so a change needs a migration.
    pub const IN_ORDER: [PipelineStage; 15] = [
        Self::New,
        Self::ToSchedule,
        Self::ChoosingTime,
        Self::Scheduled,
        Self::InProgress,
        Self::AwaitingScorecards,
        Self::AwaitingDecision,
        Self::Passed,
        Self::OnHold,
        Self::Offer,
        Self::Hired,
        Self::OfferDeclined,
        Self::Rejected,
        Self::Withdrawn,
        Self::NoShow,
    ];

    /// The index in [`Self::IN_ORDER`].
    pub fn order(self) -> usize {
        Self::IN_ORDER.iter().take_while(|stage| **stage != self).count()
    }

    /// Whether the application is over. A no-show still needs a new time or a rejection.
    pub const fn is_archived(self) -> bool {
        matches!(self, Self::Hired | Self::OfferDeclined | Self::Rejected | Self::Withdrawn)
    }
}

/// What the stage depends on in one interview.
#[derive(Clone, Copy, Debug)]
pub struct InterviewFacts<'a> {
    /// The id of its round.
    pub round: Option<&'a str>,
    /// Its lifecycle state.
    pub state: InterviewState,
    /// When it begins, or began.
    pub starts_at: Option<Time>,
    /// Whether scorecards are missing.
    pub lacks_cards: bool,
    /// The latest decision, with its time.
    pub decision: Option<(HiringDecision, Time)>,
}

/// A candidate's place in the pipeline.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placement {
    /// The stage.
    pub stage: PipelineStage,
    /// The round that the stage refers to.
    pub round: Option<String>,
    /// The index of the interview that the stage refers to.
    pub interview: Option<usize>,
}
