//! Commands on sessions and API tokens.

use serde::{Deserialize, Serialize};

use super::Policy;
use crate::id::SessionId;
use crate::person::Session;
use crate::schema_version::{KEYS, SUCCESSORS, TRUST};
use crate::time::{Day, Time};

/// A command on sessions and API tokens.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum SessionCommand {
    /// Signs a person in.
    SignIn {
        /// The new session.
        session: Session,
    },
    /// Signs a person in with a password and a second factor.
    SignInWithFactor {
        /// The new session.
        session: Session,
        /// The presented factor.
        factor: SecondFactor,
    },
    /// Rotates a refresh token.
    Refresh {
        /// The session.
        session: SessionId,
        /// The generation of the presented token.
        generation: u32,
        /// The new expiry time.
        expires_at: Time,
    },
    /// Signs a person out.
    Revoke {
        /// The session.
        session: SessionId,
    },
    /// Creates an API token: a session without a sign-in.
    CreateToken {
        /// The token's session.
        session: Session,
        /// The token's name.
        name: String,
        /// Whether the token is read-only.
        read_only: bool,
    },
    /// Records the day on which API tokens were used.
    RecordTokenUse {
        /// The day.
        day: Day,
        /// The tokens' sessions.
        tokens: Vec<SessionId>,
    },
}

impl SessionCommand {
    pub(super) fn policy(&self) -> Policy {
        match self {
            Self::SignIn { .. } | Self::Refresh { .. } | Self::Revoke { .. } => {
                Policy::since(1).vital()
            }
            Self::SignInWithFactor { .. } => Policy::since(TRUST).vital(),
            Self::CreateToken { .. } => Policy::since(KEYS).interactive(),
            Self::RecordTokenUse { .. } => Policy::since(SUCCESSORS),
        }
    }
}

/// A presented second factor. Each can be used once.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SecondFactor {
    /// The time step of a valid TOTP code.
    Step(u64),
    /// SHA-256 of a recovery code.
    Recovery(String),
}
