//! The status of people who sign in with an LDAP directory.

use serde::{Deserialize, Serialize};

/// The issuer of every directory identity. It depends on no setting, so accounts survive a move.
pub const ISSUER: &str = "ldap";

/// What the directory shows of a person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DirectoryStatus {
    /// They may sign in.
    Active {
        /// The DN above their entry.
        container: String,
    },
    /// Their entry is disabled or gone.
    Left,
}
