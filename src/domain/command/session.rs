//! Commands on sessions and API tokens.

use serde::{Deserialize, Serialize};

use super::Policy;
use crate::accounts::person::Session;
use crate::accounts::sign_in_policy::{SessionMethod, SignInPolicy};
use crate::accounts::user_agent::UserAgent;
use crate::id::{PersonId, SessionId};
use crate::schema_version::{IDENTITY, KEYS, SESSION_DEVICES, SUCCESSORS, TRUST};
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
    /// Records how a session was proven. Refuses its batch if single sign-on was required instead.
    RecordProof {
        /// The session.
        session: SessionId,
        /// How it was started.
        method: SessionMethod,
        /// Whether a second factor was presented.
        used_factor: bool,
    },
    /// Records the browser and the device on which a session began.
    RecordAgent {
        /// The session.
        session: SessionId,
        /// What the client said.
        agent: UserAgent,
    },
    /// Postpones the expiry of a session that is in use.
    Renew {
        /// The session.
        session: SessionId,
        /// The new expiry time.
        expires_at: Time,
    },
    /// Stores the rules for signing in during setup.
    InitializePolicy {
        /// The rules.
        policy: SignInPolicy,
    },
    /// Changes the rules for signing in, also for existing sessions.
    SetPolicy {
        /// The rules.
        policy: SignInPolicy,
        /// The admin's session, which must meet a new requirement. The operator has none.
        session: Option<SessionId>,
    },
    /// Exempts an admin's current reset link from the requirement for staff.
    AllowRecovery {
        /// The account. Other roles get no exemption.
        person: PersonId,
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
            Self::RecordProof { .. } | Self::Renew { .. } | Self::InitializePolicy { .. } => {
                Policy::since(IDENTITY).vital()
            }
            Self::RecordAgent { .. } => Policy::since(SESSION_DEVICES).vital(),
            Self::SetPolicy { .. } | Self::AllowRecovery { .. } => {
                Policy::since(IDENTITY).interactive().vital()
            }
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
