//! The response types of the candidate page.

use greenroom_domain::hiring::application::ApplicationEventKind;
use greenroom_domain::hiring::appointment::format::InterviewFormat;
use greenroom_domain::hiring::candidate_profile::CandidateDetails;
use greenroom_domain::hiring::candidate_requests::AdjustmentState;
use greenroom_domain::hiring::pipeline::PipelineStage;
use greenroom_domain::hiring::scorecard::{HiringDecision, Recommendation};
use greenroom_domain::hiring::screening::Opinion;
use greenroom_domain::hiring::standard_text::StandardText;
use greenroom_domain::id::{CommentId, InterviewId, PersonId, PositionId};
use greenroom_domain::interviews::interview::InterviewState;
use greenroom_domain::operations::mail::EmailState;
use greenroom_domain::text_validation::Email;
use greenroom_domain::time::Time;
use greenroom_store::query::hiring::candidate_profile::StoredCv;
use serde::Serialize;
use utoipa::ToSchema;

use super::document_list::CandidateDocument;
use crate::interviews::interview_context::scorecards::ScorecardState;

/// What the caller may see of a candidate. An interviewer gets only the name, the CV and their own
/// interviews.
#[derive(Serialize, ToSchema)]
pub(crate) struct CandidateResponse {
    pub(super) id: PersonId,
    pub(super) display_name: String,
    #[schema(required)]
    pub(super) email: Option<Email>,
    /// Their last address, if it now belongs to another person. `email` is then a placeholder.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) former_email: Option<Email>,
    /// The application that `details` and `cv` belong to. Null if they belong to none.
    #[schema(required)]
    pub(super) position_id: Option<PositionId>,
    #[schema(required)]
    pub(super) details: Option<CandidateDetails>,
    /// The country of a phone number without a country code; may be empty.
    pub(super) phone_country: String,
    /// Present if Greenroom wrote the source.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) source_key: Option<StandardText>,
    /// Whether the caller may change the name and email address, with `PATCH /api/v1/people/{id}`.
    pub(super) may_correct: bool,
    /// Whether the caller may change at least the name.
    pub(super) may_correct_name: bool,
    #[schema(required)]
    pub(super) cv: Option<CandidateCv>,
    /// All files of that application. The first is `cv`.
    pub(super) documents: Vec<CandidateDocument>,
    /// The CVs that were replaced after an interview or a rating, newest first. Left out if there
    /// are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub(super) earlier_cvs: Vec<CandidateDocument>,
    /// Newest first, like the other lists.
    pub(super) applications: Vec<CandidateApplication>,
    pub(super) interviews: Vec<ProfileInterview>,
    /// Whether older interviews were left out.
    pub(super) more_interviews: bool,
    /// An interviewer gets their own, and those that ask them.
    pub(super) comments: Vec<CandidateComment>,
    /// Present for an interviewer whom a colleague has asked about this application.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) asked: Option<super::comments::AskedApplication>,
    /// Whether the caller owes a scorecard, which hides what others wrote since that interview.
    pub(super) comments_blind: bool,
    pub(super) timeline: Vec<CandidateEvent>,
    /// Send it in `If-Match`, and an update is refused if the name, the email address or `details`
    /// have changed since. Null if `details` is.
    #[schema(required)]
    pub(super) etag: Option<String>,
    /// The version for correcting the name or email address with `PATCH /api/v1/people/{id}`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) account_etag: Option<String>,
}

/// The CV of an application. It is never the CV that they saved for practice.
#[derive(Serialize, ToSchema)]
pub(crate) struct CandidateCv {
    pub(super) file_name: String,
    pub(super) media_type: String,
    pub(super) bytes: u64,
    pub(super) uploaded_at: Time,
    /// Whether it came from the candidate's account or link.
    pub(super) by_candidate: bool,
    /// Empty if the file has no readable text, as in a scan.
    pub(super) text: String,
}

/// An application for a position.
#[derive(Serialize, ToSchema)]
pub(crate) struct CandidateApplication {
    pub(super) position_id: PositionId,
    pub(super) title: String,
    pub(super) added_at: Time,
    /// When the position was closed.
    #[schema(required)]
    pub(super) closed_at: Option<Time>,
    /// The stage in the position's pipeline.
    pub(super) stage: PipelineStage,
    /// Whether they asked for an adjustment, and whether it has been arranged.
    #[schema(required)]
    pub(super) adjustment: Option<AdjustmentState>,
}

/// One of a candidate's interviews.
#[derive(Serialize, ToSchema)]
pub(crate) struct ProfileInterview {
    pub(super) interview_id: InterviewId,
    /// The round's title, or else the interview's.
    pub(super) title: String,
    /// The position's title.
    #[schema(required)]
    pub(super) position: Option<String>,
    #[schema(required)]
    pub(super) position_id: Option<PositionId>,
    pub(super) state: InterviewState,
    /// When it begins, or began.
    #[schema(required)]
    pub(super) starts_at: Option<Time>,
    /// Whether the caller may read the submitted scorecards of others.
    pub(super) open: bool,
    pub(super) scorecards: Vec<ProfileScorecard>,
    /// The last one applies.
    pub(super) decisions: Vec<ProfileDecision>,
}

/// An interviewer and the status of their scorecard.
#[derive(Serialize, ToSchema)]
pub(crate) struct ProfileScorecard {
    pub(super) person_id: PersonId,
    pub(super) display_name: String,
    pub(super) state: ScorecardState,
    /// Whether they did not attend. The state is then `declined`.
    pub(super) absent: bool,
    /// Whether they have declined the interview. False once it has started.
    pub(super) cannot_attend: bool,
    /// Null unless it is submitted and the caller may read it.
    #[schema(required)]
    pub(super) content: Option<ProfileScorecardContent>,
}

/// A submitted scorecard with its amendments applied.
#[derive(Serialize, ToSchema)]
pub(crate) struct ProfileScorecardContent {
    #[schema(required)]
    pub(super) recommendation: Option<Recommendation>,
    pub(super) summary: String,
    pub(super) ratings: Vec<ProfileRating>,
    pub(super) amended: bool,
    /// Whether the last amendment was made after the decision.
    pub(super) amended_after_decision: bool,
    /// Whether it was submitted after the decision.
    pub(super) after_decision: bool,
}

/// The rating of a competency.
#[derive(Serialize, ToSchema)]
pub(crate) struct ProfileRating {
    /// The competency's name.
    pub(super) competency: String,
    /// Null if it was not assessed.
    #[schema(required)]
    pub(super) rating: Option<u8>,
    /// The kit's description of that level.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) anchor: Option<String>,
}

/// A hiring decision.
#[derive(Serialize, ToSchema)]
pub(crate) struct ProfileDecision {
    pub(super) outcome: HiringDecision,
    /// Empty until a member of the panel has submitted their own scorecard.
    pub(super) reason: String,
    pub(super) display_name: String,
    pub(super) at: Time,
}

/// A comment on a candidate.
#[derive(Serialize, ToSchema)]
pub(crate) struct CandidateComment {
    #[schema(value_type = String)]
    pub(super) id: CommentId,
    #[schema(required)]
    pub(super) position_id: Option<PositionId>,
    pub(super) by: PersonId,
    pub(super) display_name: String,
    pub(super) at: Time,
    /// May be empty if there is an opinion.
    pub(super) text: String,
    /// The names of the colleagues whom it asks.
    pub(super) mentions: Vec<String>,
    /// Whether the caller is one of them.
    pub(super) asks_you: bool,
    /// Whether it replies to the caller, who has not marked it as read.
    pub(super) unread: bool,
    #[schema(required)]
    pub(super) opinion: Option<Opinion>,
}

/// An entry of a candidate's timeline.
#[derive(Serialize, ToSchema)]
pub(crate) struct CandidateEvent {
    pub(super) at: Time,
    pub(super) kind: CandidateEventKind,
    /// The name of the person who did it, where that is recorded.
    #[schema(required)]
    pub(super) by: Option<String>,
    /// The title of the position or interview.
    #[schema(required)]
    pub(super) subject: Option<String>,
    /// The format of the interview that it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) format: Option<InterviewFormat>,
    /// The name of the interviewer whose absence it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) interviewer: Option<String>,
    /// The reason that was given for a status. For a move or a skip, the title of the round.
    #[schema(required)]
    pub(super) reason: Option<String>,
    /// Present if Greenroom wrote the reason.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) reason_key: Option<StandardText>,
    /// Present for the kind `email`.
    #[schema(required)]
    pub(super) email: Option<TimelineEmail>,
    /// Present for the kind `interview_moved`, whose `reason` is the note.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub(super) moved: Option<TimelineMove>,
}

/// The start of an interview before and after a move.
#[derive(Serialize, ToSchema)]
pub(crate) struct TimelineMove {
    pub(super) from: Time,
    pub(super) to: Time,
}

/// An email to the candidate.
#[derive(Serialize, ToSchema)]
pub(crate) struct TimelineEmail {
    /// What it is about, such as `appointment` or `booking.link`.
    pub(super) kind: String,
    /// Stored only if staff wrote the email, like the text.
    #[schema(required)]
    pub(super) subject: Option<String>,
    #[schema(required)]
    pub(super) text: Option<String>,
    pub(super) status: EmailState,
    /// The time until which it is or was held.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) send_at: Option<Time>,
    /// The error of the last delivery attempt.
    #[schema(required)]
    pub(super) error: Option<String>,
}

/// What happened. Later releases may add kinds.
#[derive(Clone, Copy, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum CandidateEventKind {
    Added,
    PositionClosed,
    InterviewScheduled,
    InterviewMoved,
    InterviewChanged,
    InterviewStarted,
    InterviewFinished,
    InterviewCancelled,
    InterviewMissed,
    InterviewMissedUndone,
    InterviewHeldUndone,
    InterviewerAbsent,
    InterviewerAbsentUndone,
    LinkCopyUsed,
    ScorecardSubmitted,
    DecisionMade,
    Rejected,
    Withdrawn,
    NoShow,
    NameCorrected,
    EmailCorrected,
    DetailsEdited,
    CvUploaded,
    CvDeleted,
    Removed,
    Reinstated,
    AddedToInterview,
    RemovedFromInterview,
    Applied,
    MarkedNew,
    Shortlisted,
    Offered,
    Hired,
    OfferDeclined,
    Email,
    MovedToRound,
    SkippedRound,
    MarkedTold,
}

/// The CVs of an interview's candidates. A candidate gets only their own.
#[derive(Serialize, ToSchema)]
pub(crate) struct InterviewCvsResponse {
    pub(super) items: Vec<InterviewCv>,
}

/// A candidate of an interview, and their CV.
#[derive(Serialize, ToSchema)]
pub(crate) struct InterviewCv {
    pub(super) person_id: PersonId,
    pub(super) display_name: String,
    /// Null if there is none that the caller may read.
    #[schema(required)]
    pub(super) cv: Option<CandidateCv>,
    /// All files that the caller may read. The first is `cv`.
    pub(super) documents: Vec<CandidateDocument>,
    /// The CVs that were replaced after an interview or a rating, newest first. Left out if there
    /// are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[schema(required = false)]
    pub(super) earlier_cvs: Vec<CandidateDocument>,
}

impl CandidateCv {
    pub(super) fn of(person: PersonId, stored: StoredCv) -> CandidateCv {
        CandidateCv {
            file_name: stored.file.name,
            media_type: stored.file.media_type,
            bytes: stored.file.bytes,
            uploaded_at: stored.file.at,
            by_candidate: stored.by == person,
            text: stored.text,
        }
    }
}

impl CandidateEvent {
    pub(super) fn new(
        at: Time,
        kind: CandidateEventKind,
        by: Option<String>,
        subject: Option<String>,
    ) -> CandidateEvent {
        CandidateEvent {
            at,
            kind,
            by,
            subject,
            format: None,
            interviewer: None,
            reason: None,
            reason_key: None,
            email: None,
            moved: None,
        }
    }
}

impl From<ApplicationEventKind> for CandidateEventKind {
    fn from(kind: ApplicationEventKind) -> CandidateEventKind {
        match kind {
            ApplicationEventKind::Added => Self::Added,
            ApplicationEventKind::Removed => Self::Removed,
            ApplicationEventKind::Rejected => Self::Rejected,
            ApplicationEventKind::Withdrawn => Self::Withdrawn,
            ApplicationEventKind::NoShow => Self::NoShow,
            ApplicationEventKind::Reinstated => Self::Reinstated,
            ApplicationEventKind::AddedToInterview => Self::AddedToInterview,
            ApplicationEventKind::RemovedFromInterview => Self::RemovedFromInterview,
            ApplicationEventKind::Applied => Self::Applied,
            ApplicationEventKind::MarkedNew => Self::MarkedNew,
            ApplicationEventKind::Shortlisted => Self::Shortlisted,
            ApplicationEventKind::Offered => Self::Offered,
            ApplicationEventKind::Hired => Self::Hired,
            ApplicationEventKind::OfferDeclined => Self::OfferDeclined,
            ApplicationEventKind::MovedToRound => Self::MovedToRound,
            ApplicationEventKind::SkippedRound => Self::SkippedRound,
        }
    }
}
