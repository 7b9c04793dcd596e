//! What proves that an email address is an account's. `auth/DESIGN.md` has the rules.

use serde::{Deserialize, Serialize};

/// What a person has shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "of", rename_all = "snake_case")]
pub enum Proof {
    /// The mailbox, and the account's own session or password.
    Account,
    /// The mailbox alone. A stranger may have created the account, so its credentials end.
    Mailbox {
        /// The password that replaces them, if any.
        password_hash: Option<String>,
    },
}
