//! A candidate's application for a position: who has access to it, and its history.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::pipeline::CandidateStatus;
use crate::id::{InterviewId, PersonId, PositionId};
use crate::refusal::Refusal;

/// The members of a hiring team.
pub const TEAM_MAX: usize = 50;

/// The events of one application. None is ever deleted, so further changes are refused.
pub const HISTORY_MAX: usize = 500;

/// A position's access settings. The default is open to all managers, who may all decide.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PositionAccess {
    /// Whether only the hiring team and admins can see the position.
    pub restricted: bool,
    /// The hiring team, besides the position's owner and its enforced decision makers.
    pub team: Vec<PersonId>,
    /// Whether only the position's decision makers can decide on its candidates.
    pub deciders_only: bool,
}

/// A person's relation to a position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PositionRole {
    /// They apply for it, and see only their own interviews, whatever their account's role.
    Applicant,
    /// They see only the interviews that they are a member of, and never as a manager.
    Outsider,
    /// They manage it.
    HiringTeam,
}

/// What a candidate's details or CV belong to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ProfileScope {
    /// Their application for this position.
    Position(PositionId),
    /// One interview that no hiring team arranged for them.
    Interview(InterviewId),
    /// What managers store about a candidate who has no application.
    General,
}

/// An entry in the history of an application.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ApplicationEventKind {
    /// They were added to the position.
    Added,
    /// They were removed from it.
    Removed,
    /// The hiring team rejected them.
    Rejected,
    /// They withdrew.
    Withdrawn,
    /// They missed an interview.
    NoShow,
    /// Their status was cleared.
    Reinstated,
    /// They were added to an interview that was scheduled for someone else.
    AddedToInterview,
    /// They were removed from one interview.
    RemovedFromInterview,
    /// They applied on the position's public page.
    Applied,
    /// They were returned to the candidates who have not been screened.
    MarkedNew,
    /// They were moved to a round, whose title is the entry's reason.
    MovedToRound,
    /// They skipped a round, whose title is the entry's reason.
    SkippedRound,
    /// They passed screening.
    Shortlisted,
    /// They accepted an offer.
    Hired,
    /// They declined an offer.
    OfferDeclined,
    /// They got an offer without an interview.
    Offered,
}

impl ProfileScope {
    /// The position, if it is an application.
    pub const fn position(self) -> Option<PositionId> {
        match self {
            ProfileScope::Position(position) => Some(position),
            ProfileScope::Interview(_) | ProfileScope::General => None,
        }
    }
}

/// The value stored in the database.
impl fmt::Display for ProfileScope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ProfileScope::Position(id) => id.fmt(f),
            ProfileScope::Interview(id) => id.fmt(f),
            ProfileScope::General => Ok(()),
        }
    }
}

impl ApplicationEventKind {
    /// The event of setting or clearing a status.
    pub const fn of(status: Option<CandidateStatus>) -> ApplicationEventKind {
        match status {
            Some(CandidateStatus::Rejected) => Self::Rejected,
            Some(CandidateStatus::Withdrawn) => Self::Withdrawn,
            Some(CandidateStatus::NoShow) => Self::NoShow,
            Some(CandidateStatus::New) => Self::MarkedNew,
            Some(CandidateStatus::Hired) => Self::Hired,
            Some(CandidateStatus::OfferDeclined) => Self::OfferDeclined,
            None => Self::Reinstated,
        }
    }

    /// The event of changing one status to another.
    pub const fn between(from: Option<CandidateStatus>, to: Option<CandidateStatus>) -> Self {
        match (from, to) {
            (Some(CandidateStatus::New), None) => Self::Shortlisted,
            _ => Self::of(to),
        }
    }

    /// See [`CandidateStatus::is_decision`].
    pub const fn is_decision(self) -> bool {
        matches!(self, Self::Rejected | Self::Hired | Self::OfferDeclined)
    }

    /// The value stored in the database.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Added => "added",
            Self::Removed => "removed",
            Self::Rejected => "rejected",
            Self::Withdrawn => "withdrawn",
            Self::NoShow => "no_show",
            Self::Reinstated => "reinstated",
            Self::AddedToInterview => "added_to_interview",
            Self::RemovedFromInterview => "removed_from_interview",
            Self::Applied => "applied",
            Self::MarkedNew => "marked_new",
            Self::MovedToRound => "moved_to_round",
            Self::SkippedRound => "skipped_round",
            Self::Shortlisted => "shortlisted",
            Self::Hired => "hired",
            Self::OfferDeclined => "offer_declined",
            Self::Offered => "offered",
        }
    }
}

/// The refusal for a manager who is not one of a position's enforced decision makers.
pub fn not_a_decider() -> Refusal {
    Refusal::denied("only this position's decision makers can do this; ask one of them")
}

/// The refusal for a change to an application whose history is full.
pub fn history_full() -> Refusal {
    let detail = format!("an application can be changed {HISTORY_MAX} times, and this one was");
    Refusal::conflict(detail)
}
