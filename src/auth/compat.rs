//! Adapters for released programs that Rust allows only in this crate. The root crate's `compat`
//! has the others. The product does not use them.

#![allow(missing_docs, reason = "the current types are documented")]

use greenroom_domain::compat::{Freeze, Refusal};
use greenroom_domain::time::Time;

use crate::access_token::Claims;
use crate::cluster_secrets::Secrets;
use crate::error::SecretsError;
use crate::external_token::{self, ExpectedClaims, ExternalClaims, IssuerKeys};

#[doc(hidden)]
impl Secrets {
    /// Now [`Self::verify_access`].
    pub fn read_access(&self, token: &str, now: Time, issuer: &str) -> Result<Claims, Refusal> {
        self.verify_access(token, now, issuer).freeze()
    }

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

#[doc(hidden)]
impl IssuerKeys {
    /// Now [`Self::verify_token`].
    pub fn verify(
        &self,
        token: &str,
        expected: &ExpectedClaims<'_>,
        now: Time,
    ) -> Result<ExternalClaims, VerifyError> {
        Ok(self.verify_token(token, expected, now)?)
    }
}

#[derive(Debug, PartialEq, Eq)]
pub enum VerifyError {
    Refused(Refusal),
    UnknownKey,
}

impl From<external_token::VerifyError> for VerifyError {
    fn from(error: external_token::VerifyError) -> Self {
        match error {
            external_token::VerifyError::Refused(refusal) => Self::Refused(refusal.into()),
            external_token::VerifyError::UnknownKey => Self::UnknownKey,
        }
    }
}
