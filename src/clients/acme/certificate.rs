//! Checks an issued certificate and prepares it for TLS handshakes.

use std::sync::Arc;

use greenroom_domain::operations::acme::{AcmeCertificate, KeyText};
use greenroom_domain::time::Time;
use instant_acme::CertificateIdentifier;
use rustls::client::verify_server_name;
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::server::ParsedCertificate;
use rustls::sign::CertifiedKey;

use super::error::AcmeError;

/// A certificate that matches its key and name.
#[derive(Clone)]
pub struct ServerCertificate {
    /// The chain and the key.
    pub certified_key: Arc<CertifiedKey>,
    /// The start of its validity.
    pub not_before: Time,
    /// The end of its validity.
    pub not_after: Time,
}

impl ServerCertificate {
    /// Parses a chain and its key, both PEM. The error never quotes the key.
    pub fn parse(domain: &str, chain: &str, key: &KeyText) -> Result<Self, AcmeError> {
        let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(chain.as_bytes()).collect();
        let chain = chain.map_err(unusable)?;
        let first = chain.first().ok_or_else(|| unusable("it is not PEM"))?;
        let name = ServerName::try_from(domain).map_err(unusable)?;
        let parsed = ParsedCertificate::try_from(first).map_err(unusable)?;
        verify_server_name(&parsed, &name).map_err(unusable)?;
        let (_, fields) = x509_parser::parse_x509_certificate(first).map_err(unusable)?;
        let not_before = Time(fields.validity().not_before.timestamp() * 1_000);
        let not_after = Time(fields.validity().not_after.timestamp() * 1_000);
        let key = PrivateKeyDer::from_pem_slice(key.0.as_bytes())
            .map_err(|_| unusable("its key is not PEM"))?;
        let provider = rustls::crypto::aws_lc_rs::default_provider();
        let certified_key = CertifiedKey::from_der(chain, key, &provider).map_err(unusable)?;
        Ok(ServerCertificate { certified_key: Arc::new(certified_key), not_before, not_after })
    }
}

/// The certificate's id for renewal information; `None` if it does not name its issuer's key.
pub(super) fn identifier(stored: &AcmeCertificate) -> Option<CertificateIdentifier<'static>> {
    let first = CertificateDer::from_pem_slice(stored.chain.as_bytes()).ok()?;
    CertificateIdentifier::try_from(&first).ok().map(CertificateIdentifier::into_owned)
}

fn unusable(why: impl std::fmt::Display) -> AcmeError {
    AcmeError::other(format!("the issued certificate cannot be used: {why}"))
}
