//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

use greenroom_domain::time::Time;

use crate::cluster_secrets::Secrets;
use crate::error::SecretsError;

#[doc(hidden)]
impl Secrets {
    /// Now [`Self::set_signing_keys`].
    pub fn turn(
        &self,
        signing_key: &str,
        former: &[(String, Time)],
        next: Option<&str>,
    ) -> Result<(), SecretsError> {
        self.set_signing_keys(signing_key, former, next)
    }
}
