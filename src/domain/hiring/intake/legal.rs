//! What the organisation states on every public page and in every email.

use serde::{Deserialize, Serialize};

use crate::refusal::FieldError;
use crate::text_validation::{Email, optional_prose, web_address, without_direction_marks};

/// A postal address, a register entry, the directors and a short disclaimer.
const SIGNATURE_BYTES_MAX: usize = 2_000;

/// A link fits on one line of an email, which has at most 998 bytes.
const URL_BYTES_MAX: usize = 500;

/// The organisation's legal details. An empty one is not shown.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LegalDetails {
    /// The email address for questions and requests about personal data.
    pub privacy_contact: String,
    /// The web address of the imprint.
    pub imprint_url: String,
    /// The web address of the privacy policy.
    pub privacy_url: String,
    /// Plain text below every email.
    pub email_signature: String,
}

impl LegalDetails {
    /// The details as they are stored.
    pub fn validated(&self) -> Result<LegalDetails, FieldError> {
        let privacy_contact = match self.privacy_contact.trim() {
            "" => String::new(),
            address => Email::new("privacy_contact", address)?.as_str().to_owned(),
        };
        let url = |field: &str, text: &str| match text.trim() {
            "" => Ok(String::new()),
            text => web_address(field, text, URL_BYTES_MAX),
        };
        let signature = without_direction_marks(&self.email_signature).replace('\r', "");
        let signature = signature.trim();

        Ok(LegalDetails {
            privacy_contact,
            imprint_url: url("imprint_url", &self.imprint_url)?,
            privacy_url: url("privacy_url", &self.privacy_url)?,
            email_signature: optional_prose("email_signature", signature, SIGNATURE_BYTES_MAX)?,
        })
    }
}
