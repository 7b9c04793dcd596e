//! Commands on an interview, outside its room.

use serde::{Deserialize, Serialize};

use super::{Delivery, Policy, TranscriptImport};
use crate::hiring::appointment::Appointment;
use crate::hiring::candidate_requests::{Adjustments, Demographics};
use crate::hiring::position::PinnedKit;
use crate::hiring::scorecard::{CardPatch, HiringDecision};
use crate::id::{ContestId, InterviewId, PersonId, SessionId};
use crate::interviews::interview::{InterviewPlan, Member, Question};
use crate::interviews::notebook::NotebookSave;
use crate::interviews::pad::PadDraft;
use crate::schema_version::{ACCESS, CODE_PAD, EVIDENCE, HIRING, KINDS, RECRUITING, RUBRICS};

/// A command on an interview, outside its room.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum InterviewCommand {
    /// Creates an interview.
    Create {
        /// Its immutable properties.
        plan: Box<InterviewPlan>,
        /// Its members.
        members: Vec<Member>,
        /// Its planned questions.
        questions: Vec<Question>,
        /// The kit of a live interview, pinned so that later edits do not affect it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        kit: Option<Box<PinnedKit>>,
    },
    /// Schedules or reschedules an interview.
    Schedule {
        /// The appointment.
        appointment: Appointment,
        /// The emails to send.
        #[serde(rename = "tell", default, skip_serializing_if = "Vec::is_empty")]
        deliveries: Vec<Delivery>,
    },
    /// Runs a scorecard command.
    Scorecard {
        /// The interview.
        interview: InterviewId,
        /// The command.
        card: Box<ScorecardCommand>,
        /// The notifications to send.
        #[serde(rename = "tell", default, skip_serializing_if = "Vec::is_empty")]
        deliveries: Vec<Delivery>,
    },
    /// Runs a candidate's command.
    CandidateRequest {
        /// The interview.
        interview: InterviewId,
        /// The command.
        #[serde(rename = "word")]
        request: Box<CandidateCommand>,
    },
    /// A guest fills in the voluntary form. Only this session can read the answers back.
    GuestDemographics {
        /// The interview.
        interview: InterviewId,
        /// The answers.
        demographics: Demographics,
        /// The guest session that answered.
        session: SessionId,
    },
    /// Replaces a guest's link to an interview and ends their guest sessions.
    ReissueLink {
        /// The interview.
        interview: InterviewId,
        /// The guest.
        person: PersonId,
        /// The email with the new link, if the server sends email.
        #[serde(rename = "tell", default, skip_serializing_if = "Vec::is_empty")]
        deliveries: Vec<Delivery>,
    },
    /// Saves an interviewer's notes on one question.
    SaveNotebook(Box<NotebookSave>),
    /// Saves typed code that could not become an edit of the pad.
    SavePadDraft(PadDraft),
    /// Imports a transcript.
    ImportTranscript(TranscriptImport),
}

impl InterviewCommand {
    pub(super) fn policy(&self) -> Policy {
        match self {
            Self::Create { kit, questions, .. } => Policy::since(match kit {
                Some(pinned) if pinned.kit.has_rubrics() => RUBRICS,
                _ if questions.iter().any(|question| question.asks.is_some()) => KINDS,
                Some(_) => HIRING,
                None => 1,
            }),
            Self::Schedule { .. } | Self::CandidateRequest { .. } => Policy::since(HIRING),
            // Decisions and early access to scorecards must be attributable to a person.
            Self::Scorecard { card, .. } => Policy::since(HIRING).interactive_if(matches!(
                **card,
                ScorecardCommand::Decide { .. } | ScorecardCommand::Look { .. }
            )),
            Self::GuestDemographics { .. } => Policy::since(ACCESS),
            Self::ReissueLink { .. } => Policy::since(ACCESS).interactive().vital(),
            Self::SaveNotebook(_) => Policy::since(CODE_PAD),
            Self::SavePadDraft(_) => Policy::since(EVIDENCE),
            Self::ImportTranscript(_) => Policy::since(RECRUITING),
        }
    }
}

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
