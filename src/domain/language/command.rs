//! Commands on the language of pages and emails, and on the texts that candidates agree to.

use serde::{Deserialize, Serialize};

use crate::command_policy::Policy;
use crate::id::{InterviewId, PersonId, PositionId};
use crate::schema_version::LANGUAGES;
use crate::text_validation::Email;

/// Each language is a code that the proposer has validated, so a new one needs no schema version.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum LocaleCommand {
    /// Stores a person's choice.
    Choose {
        /// The person.
        person: PersonId,
        /// `None` follows their browser.
        language: Option<String>,
    },
    /// Stores the language of a person's browser, for their emails.
    ReportBrowser {
        /// The person.
        person: PersonId,
        /// The language.
        language: String,
    },
    /// Sets the language in which a position addresses its candidates.
    SetPosition {
        /// The position.
        position: PositionId,
        /// `None` follows each candidate.
        language: Option<String>,
    },
    /// Replaces the organisation's consent text in one language.
    SetConsentText {
        /// The language.
        language: String,
        /// `None` returns to the default.
        text: Option<String>,
    },
    /// Adds its language to the consent response of the same batch.
    LabelConsent {
        /// The interview.
        interview: InterviewId,
        /// The candidate.
        person: PersonId,
        /// The language of the text.
        language: String,
    },
    /// Adds the privacy notice that was shown to the application of the same batch.
    RecordNotice {
        /// The position.
        position: PositionId,
        /// The applicant.
        email: Email,
        /// The language of the page.
        language: String,
        /// The notice.
        text: String,
        /// The words with which they agreed to be considered for other positions, if they did.
        agreement: Option<String>,
    },
}

impl LocaleCommand {
    pub(crate) fn policy(&self) -> Policy {
        match self {
            Self::Choose { .. }
            | Self::ReportBrowser { .. }
            | Self::SetPosition { .. }
            | Self::RecordNotice { .. } => Policy::since(LANGUAGES),
            Self::SetConsentText { .. } => Policy::since(LANGUAGES).interactive(),
            // A full disk must not keep a candidate from withdrawing their consent.
            Self::LabelConsent { .. } => Policy::since(LANGUAGES).vital(),
        }
    }
}
