//! Hiring commands: positions, appointments, scorecards and decisions.

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::appointment::Appointment;
use crate::candidate_requests::{Adjustments, Demographics};
use crate::id::{ContestId, InterviewId, PersonId, PositionId};
use crate::position::{PinnedKit, Position};
use crate::scorecard::{CardPatch, HiringDecision};
use crate::time::Time;

/// A command on the scorecards of a live interview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum ScorecardCommand {
    /// Edits the caller's own scorecard.
    Draft {
        /// The changes.
        patch: CardPatch,
    },
    /// Submits the scorecard, which freezes it.
    Submit {},
    /// Declines to rate.
    Decline {
        /// The reason.
        reason: String,
    },
    /// Amends a submitted scorecard.
    Amend {
        /// The reason.
        reason: String,
        /// The changes, which exclude the private note.
        patch: CardPatch,
    },
    /// Opens the scorecards to a manager or admin before all are submitted.
    Look {
        /// The reason.
        reason: String,
    },
    /// Records a decision on the candidate.
    Decide {
        /// The decision.
        outcome: HiringDecision,
        /// The reason.
        reason: String,
        /// The justification for deciding although scorecards or ratings are missing.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        anyway: Option<String>,
    },
}

/// A hiring command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum HiringCommand {
    /// Runs a scorecard command.
    Rate {
        /// The interview.
        interview: InterviewId,
        /// The command.
        card: Box<ScorecardCommand>,
        /// The notifications to send.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        tell: Vec<Delivery>,
    },
    /// Runs a candidate's command.
    Visit {
        /// The interview.
        interview: InterviewId,
        /// The command.
        word: Box<CandidateCommand>,
    },
    /// Creates or updates a position.
    Keep {
        /// The position.
        position: Position,
        /// The kit that it uses from now on.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        kit: Option<PinnedKit>,
    },
    /// Closes a position.
    Close {
        /// The position.
        position: PositionId,
    },
    /// Adds candidates to a position.
    Enter {
        /// The position.
        position: PositionId,
        /// The candidates.
        people: Vec<PersonId>,
    },
    /// Withdraws a candidate.
    Withdraw {
        /// The position.
        position: PositionId,
        /// The candidate.
        person: PersonId,
    },
    /// Schedules or reschedules an interview.
    Appoint {
        /// The appointment.
        appointment: Appointment,
        /// The emails to send.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        tell: Vec<Delivery>,
    },
    /// Saves a kit draft.
    DraftKit {
        /// The future kit's id.
        id: String,
        /// The draft as entered, in JSON.
        body: String,
    },
    /// Discards a kit draft.
    DropKit {
        /// The draft's id.
        id: String,
    },
    /// Creates the caller's calendar feed and revokes the previous one.
    OpenCalendar {
        /// Its id, from which the link is derived.
        calendar: Uuid,
    },
    /// Revokes the caller's calendar feed.
    CloseCalendar {},
    /// Queues emails and webhook calls.
    Send {
        /// The deliveries.
        deliveries: Vec<Delivery>,
    },
    /// Records the result of a delivery attempt.
    Sent {
        /// The delivery.
        delivery: Uuid,
        /// The error; `None` on success.
        error: Option<String>,
        /// When to retry; `None` if there will be no further attempt.
        again_at: Option<Time>,
    },
}

/// A queued email or webhook call. Its content is rendered from the state when it is sent, so the
/// queue holds no candidate data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Delivery {
    /// Its id; a duplicate is ignored.
    pub id: Uuid,
    /// The interview concerned.
    pub interview: InterviewId,
    /// What happened, for instance `scorecard.submitted`.
    pub event: String,
    /// The recipient, for an email.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub person: Option<PersonId>,
    /// The webhook's name in the settings, for a webhook call.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub hook: Option<String>,
}

/// A command that a candidate issues about their own interview.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum CandidateCommand {
    /// Requests adjustments.
    Adjust {
        /// The complete set of adjustments.
        adjustments: Adjustments,
    },
    /// Disputes a passage of the transcript.
    Contest {
        /// The new dispute's id.
        contest: ContestId,
        /// The event that contains the passage.
        seq: u64,
        /// The disputed text.
        passage: String,
        /// The candidate's objection.
        text: String,
    },
    /// Submits the voluntary demographics form.
    Describe {
        /// The answers.
        demographics: Demographics,
    },
}
