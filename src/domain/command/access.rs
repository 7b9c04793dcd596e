//! Commands that record which credential was used, or that withdraw access.

use serde::{Deserialize, Serialize};

use super::Delivery;
use crate::candidate_requests::Demographics;
use crate::id::{InterviewId, PersonId, SessionId, ShareId};
use crate::time::Time;

/// The commands of schema version [`crate::schema_version::ACCESS`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum AccessCommand {
    /// An API token creates a share link, which ends when the token does.
    TokenShare {
        /// The id of the share.
        share: ShareId,
        /// The practice whose report it shows.
        interview: InterviewId,
        /// SHA-256 of the link's secret, in hexadecimal.
        token_hash: String,
        /// When the link expires.
        expires_at: Time,
        /// The API token's session.
        token: SessionId,
    },
    /// A guest gives or declines consent.
    GuestConsent {
        /// The interview.
        interview: InterviewId,
        /// The guest.
        person: PersonId,
        /// Whether they agree.
        given: bool,
        /// The sentence that was shown.
        text: String,
        /// Its SHA-256, in hexadecimal.
        sha256: String,
        /// The guest session that answered.
        session: SessionId,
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
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        tell: Vec<Delivery>,
    },
    /// Deletes every version of a kit that no interview or position uses.
    DeleteKit {
        /// The kit's id.
        id: String,
    },
}
