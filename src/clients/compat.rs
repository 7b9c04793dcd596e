//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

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
