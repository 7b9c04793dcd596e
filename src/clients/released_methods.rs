//! The released names of methods. Rust allows them only in the crate of their type; all other
//! released names are in the root crate's `compat`. Use the new names.

use crate::jwks::ExternalIssuers;
use crate::notifications::Notifier;

#[doc(hidden)]
impl ExternalIssuers {
    /// Now [`Self::reload_all`].
    pub async fn read_again(&self) -> Vec<(&str, Result<(), String>)> {
        self.reload_all().await
    }
}

#[doc(hidden)]
impl Notifier {
    /// Now [`Self::check_mail_server`].
    pub async fn greet(&self) -> Result<(), String> {
        self.check_mail_server().await
    }
}
