//! Commands on the keys that sign tokens and links.

use serde::{Deserialize, Serialize};

use super::Policy;
use crate::id::ClusterId;
use crate::schema_version::{KEYS, LOCKS, SUCCESSORS};
use crate::time::Time;

/// A command on the keys that sign tokens and links.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "step", rename_all = "snake_case")]
pub enum KeyCommand {
    /// Rotates all keys, which invalidates every credential issued before.
    RotateAll(Box<RotatedKeys>),
    /// Replaces the key that signs access tokens.
    RotateNow(KeyRotation),
    /// Prepares or activates the next signing key.
    RotateInSteps {
        /// The step to take.
        #[serde(rename = "step_field")]
        step: KeyStep,
    },
}

impl KeyCommand {
    pub(super) fn policy(&self) -> Policy {
        match self {
            Self::RotateAll(_) => Policy::since(LOCKS).interactive(),
            Self::RotateNow(_) => Policy::since(KEYS).interactive().vital(),
            Self::RotateInSteps { .. } => Policy::since(SUCCESSORS).interactive(),
        }
    }
}

/// New keys for a restored or recovered state, and the one key that is kept.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotatedKeys {
    /// The key that signs access tokens (PKCS #8, base64).
    pub signing_key: String,
    /// The key that links and cookies are derived from (base64).
    pub link_key: String,
    /// The key of the CA that browsers trust, which is not rotated (SEC 1, base64).
    pub site_key: String,
    /// The cluster named in that CA's certificate.
    pub site: ClusterId,
}

/// Replaces the key that signs access tokens.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyRotation {
    /// The new key (PKCS #8, base64).
    pub signing_key: String,
    /// The previous public key (base64), which identifies it.
    pub former: String,
    /// When the previous key's tokens stop being accepted.
    pub until: Time,
}

/// A step in the scheduled rotation of the signing key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum KeyStep {
    /// Stores and publishes the next key, which does not sign yet.
    Prepare {
        /// The key (PKCS #8, base64).
        signing_key: String,
        /// Its public key (base64), which identifies it.
        public_key: String,
    },
    /// Starts signing with the prepared key.
    Turn {
        /// Its public key, so that a key discarded in the meantime is not revived.
        public_key: String,
        /// The previous public key (base64).
        former: String,
        /// When the previous key's tokens stop being accepted.
        until: Time,
    },
}
