//! The released names of methods. Rust allows them only in the crate of their type; all other
//! released names are in the root crate's `compat`. Use the new names.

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
