//! Commands on the links that share a report.

use serde::{Deserialize, Serialize};

use super::Policy;
use crate::id::{InterviewId, SessionId, ShareId};
use crate::schema_version::ACCESS;
use crate::time::Time;

/// A command on the links that share a report.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum ShareLinkCommand {
    /// Creates a share link.
    Create {
        /// Its id.
        share: ShareId,
        /// The interview whose report it shows.
        interview: InterviewId,
        /// SHA-256 of the token, as hexadecimal digits.
        token_hash: String,
        /// The expiry time.
        expires_at: Time,
    },
    /// An API token creates a share link, which ends when the token does.
    CreateWithToken {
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
    /// Revokes a share link.
    Revoke {
        /// The link.
        share: ShareId,
        /// Its interview.
        interview: InterviewId,
    },
}

impl ShareLinkCommand {
    pub(super) fn policy(&self) -> Policy {
        match self {
            Self::Create { .. } => Policy::since(1),
            Self::CreateWithToken { .. } => Policy::since(ACCESS),
            Self::Revoke { .. } => Policy::since(1).vital(),
        }
    }
}
