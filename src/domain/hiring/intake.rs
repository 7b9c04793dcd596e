//! Application pages and the applications that they receive.

mod closing_date;
mod legal;
mod question;

pub use closing_date::{ClosingDate, applications_closed};
pub use legal::LegalDetails;
pub use question::{AnswerFilter, ApplicationAnswer, ApplicationQuestion, ApplicationQuestionKind};
use serde::{Deserialize, Serialize};

use crate::command_policy::Policy;
use crate::error_key::ErrorKey;
use crate::file::NewFile;
use crate::hiring::document::NewDocument;
use crate::id::{FileId, PersonId, PositionId};
use crate::refusal::{Refusal, RefusalCode};
use crate::schema_version::{
    APPLICATION_FILES, APPLICATION_NAMES, BOOKING, DELETION_DATES, NEXT_POSITION, PLAN_CHANGES,
    SCREENING,
};
use crate::text_validation::Email;
use crate::time::Time;

/// Questions on an application page. Longer forms lose applicants.
pub const QUESTIONS_MAX: usize = 5;

/// One question: two or three sentences.
pub const QUESTION_CHARS_MAX: usize = 300;

/// The options of one question. A longer list is hard to read on a phone.
pub const OPTIONS_MAX: usize = 20;

/// One option. All of a question's together fit into an answer.
pub const OPTION_CHARS_MAX: usize = 100;

/// One answer: a short cover letter. Five fit beside the largest CV in one request.
pub const ANSWER_CHARS_MAX: usize = 3_000;

/// An organisation's privacy notice: about five pages.
pub const NOTICE_CHARS_MAX: usize = 15_000;

/// The source in a page's URL: the name of a job board or a campaign.
pub const SOURCE_CHARS_MAX: usize = 40;

/// How long the emailed link works: a weekend, for a person whose CV is on another device.
pub const LINK_DAYS: i64 = 3;

/// The same in milliseconds.
pub const LINK_MS: i64 = LINK_DAYS * 24 * 60 * 60 * 1_000;

/// The logo travels in one command, and loads with every public page.
pub const LOGO_BYTES_MAX: usize = crate::limit::FILE_PART_BYTES;

/// What applicants may upload to one position in a day: a thousand typical CVs, or twelve of the
/// largest applications. Every node stores them.
pub const DAILY_BYTES_MAX: usize = 250 << 20;

/// The least that a CV counts against that, so that small files cannot fill a position in a day.
pub const CV_BYTES_COUNTED_MIN: usize = 256 << 10;

/// How often one person can apply for one position.
pub const FORMS_MAX: usize = 5;

/// The event of the email that confirms an application, and has the link to it.
pub const RECEIPT_EMAIL: &str = "application.receipt";

/// What a position's public page shows besides its title and description.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApplicationPage {
    /// Whether anyone can open it.
    pub enabled: bool,
    /// Where the work is; may be empty.
    pub location: String,
    /// What applicants are asked.
    pub questions: Vec<ApplicationQuestion>,
    /// The organisation's addition to the standard notice; may be empty.
    pub privacy_notice: String,
    /// When it stops taking applications.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub closing: Option<ClosingDate>,
}

/// Where an application page is advertised, and where the work is. Countries are ISO 3166-1 codes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct JobListing {
    /// Whether it is advertised. Until staff choose, it is unless the position is restricted.
    pub listed: Option<bool>,
    /// The country of the workplace; may be empty.
    pub country: String,
    /// Where applicants may live if they work remotely. Empty if they cannot.
    pub remote_countries: Vec<String>,
}

/// The organisation's logo.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Logo {
    /// Detected from the content.
    pub media_type: String,
    /// Its bytes in base64.
    pub content: String,
}

/// A candidate with a CV whose parts are stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CandidateWithCv {
    /// The position.
    pub position: PositionId,
    /// The id of the record, if this email address and name have none yet.
    pub new_id: PersonId,
    /// The email address.
    pub email: Email,
    /// The name.
    pub name: String,
    /// The phone number.
    pub phone: Option<String>,
    /// How they came to apply.
    pub source: String,
    /// The CV.
    pub file: NewFile,
    /// Its text; empty if it has none.
    pub text: String,
}

/// A command on application pages and the applications that they receive.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum IntakeCommand {
    /// Replaces a position's page.
    SetPage {
        /// The position.
        position: PositionId,
        /// The page.
        page: ApplicationPage,
        /// The revision that it replaces, if it must be that one.
        base_revision: Option<u32>,
    },
    /// Starts the upload of a CV.
    BeginUpload {
        /// The file.
        file: FileId,
        /// Whose CV it is, so that their erasure deletes it.
        email: Email,
        /// Its size.
        bytes: u32,
        /// The page whose daily budget it counts against, unless staff upload it.
        page: Option<PositionId>,
    },
    /// Stores a part of it.
    StorePart {
        /// The file.
        file: FileId,
        /// The part's number, from 0.
        number: u32,
        /// Its bytes in base64.
        content: String,
    },
    /// Adds a person who confirmed their email address as a new candidate.
    Apply {
        /// The applicant.
        candidate: Box<CandidateWithCv>,
        /// Their answers.
        answers: Vec<ApplicationAnswer>,
        /// When their link was issued.
        link_issued_at: Time,
        /// Whether they agreed to be considered for other positions.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        other_positions: bool,
        /// The retention period that the form stated, which may change during the upload.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        retention_days: Option<u32>,
        /// The files after the CV.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        documents: Vec<NewDocument>,
    },
    /// Withdraws an application through its link, and cancels its upcoming interviews.
    Withdraw {
        /// The position.
        position: PositionId,
        /// The applicant.
        person: PersonId,
        /// Their message; may be empty.
        note: String,
    },
    /// Ties an applicant's record to the account of the person who has its link.
    Claim {
        /// The record.
        person: PersonId,
        /// The account, which has proved the record's address.
        account: PersonId,
    },
    /// Adds a new candidate from a CV that the author uploaded.
    ImportCv {
        /// The candidate.
        candidate: Box<CandidateWithCv>,
    },
    /// Adds more applications to the search index, after an upgrade or a large import.
    ContinueIndexing {},
    /// Replaces a position's listing.
    SetListing {
        /// The position.
        position: PositionId,
        /// The listing.
        listing: JobListing,
    },
    /// Replaces or removes the organisation's logo.
    SetLogo {
        /// `None` removes it.
        logo: Option<Logo>,
    },
    /// Changes the name that pages and emails show.
    RenameOrganisation {
        /// The new name.
        name: String,
    },
    /// Sets what every public page and email states.
    SetLegalDetails {
        /// The new details.
        details: LegalDetails,
        /// Whether it may replace stored details. A manager can only give the first ones.
        may_replace: bool,
        /// The organisation's first retention period for applications, in days.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        application_days: Option<u32>,
    },
}

impl IntakeCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::SetPage { page, .. } if page.closing.is_some() => Policy::since(NEXT_POSITION),
            Self::SetPage { page, .. } if page.questions.iter().any(|one| !one.kind.is_text()) => {
                Policy::since(SCREENING)
            }
            Self::Apply { documents, .. } if !documents.is_empty() => {
                Policy::since(APPLICATION_FILES)
            }
            Self::Withdraw { .. } => Policy::since(APPLICATION_FILES),
            Self::Claim { .. } => Policy::since(APPLICATION_NAMES).interactive().vital(),
            Self::Apply { other_positions: true, .. } => Policy::since(SCREENING),
            Self::SetPage { .. }
            | Self::BeginUpload { .. }
            | Self::StorePart { .. }
            | Self::Apply { .. }
            | Self::ImportCv { .. }
            | Self::ContinueIndexing { .. } => Policy::since(BOOKING),
            Self::SetLegalDetails { application_days, .. } => {
                Policy::since(DELETION_DATES).interactive_if(application_days.is_some())
            }
            Self::SetListing { .. } | Self::SetLogo { .. } | Self::RenameOrganisation { .. } => {
                Policy::since(PLAN_CHANGES)
            }
        }
    }
}

/// What an applicant's link says about their application. A rejection does not change it until
/// they were told, because staff choose when to tell.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum OwnApplicationState {
    /// They can change its files, or withdraw it.
    Open,
    /// It was withdrawn.
    Withdrawn,
    /// The position is closed, they have answered an offer, or they know of their rejection.
    Closed,
}

impl OwnApplicationState {
    /// Refuses a change unless the application is open.
    pub fn check_open(self) -> Result<(), Refusal> {
        if self == Self::Open {
            return Ok(());
        }
        let detail = "this application can no longer be changed; contact the hiring team";
        Err(Refusal::conflict(detail).about("token").with_key(ErrorKey::ApplicationEnded))
    }
}

/// The refusal of a used link, which does not say what became of its application.
pub fn used_link() -> Refusal {
    let detail = "this link has been used; to apply again, request another on the application page";
    let key = ErrorKey::ApplicationLinkUsed;
    Refusal::new(RefusalCode::NotFound, detail).about("used_token").with_key(key)
}

/// The one refusal for a page that is off, a closed position and an unknown id.
pub fn no_page() -> Refusal {
    Refusal::not_found("application page")
}
