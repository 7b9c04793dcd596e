//! The certificate authorities that outbound TLS connections trust.

use std::path::Path;
use std::sync::{Arc, OnceLock};

use greenroom_domain::limit::http as limit;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::{self, PemObject};
use rustls::{ClientConfig, RootCertStore};

/// The CA certificates to trust.
#[derive(Clone)]
pub struct TrustRoots(Option<Arc<ClientConfig>>);

impl TrustRoots {
    /// The system trust store, so that an organisation's own CA needs no extra setting.
    pub const MACHINE: TrustRoots = TrustRoots(None);

    /// Trusts only the CA certificates in this file.
    pub(crate) fn file(path: &Path) -> Result<TrustRoots, String> {
        let length = std::fs::metadata(path).map_err(|error| error.to_string())?.len();
        if length > limit::TLS_FILE_BYTES_MAX {
            return Err(format!("it is larger than {} bytes", limit::TLS_FILE_BYTES_MAX));
        }
        TrustRoots::bundle(path)
    }

    /// Like [`TrustRoots::file`], for a file of any size that is named on the command line.
    pub fn bundle(path: &Path) -> Result<TrustRoots, String> {
        TrustRoots::of(CertificateDer::pem_file_iter(path).map_err(|error| error.to_string())?)
    }

    /// Trusts only the CA certificates in this text.
    pub(crate) fn pem(text: &str) -> Result<TrustRoots, String> {
        TrustRoots::of(CertificateDer::pem_slice_iter(text.as_bytes()))
    }

    fn of(
        found: impl Iterator<Item = Result<CertificateDer<'static>, pem::Error>>,
    ) -> Result<TrustRoots, String> {
        let mut roots = RootCertStore::empty();
        for certificate in found {
            let certificate = certificate.map_err(|error| error.to_string())?;
            roots.add(certificate).map_err(|error| error.to_string())?;
        }
        if roots.is_empty() {
            Err("it contains no certificate".to_owned())
        } else {
            Ok(TrustRoots(Some(Arc::new(tls_config(roots)?))))
        }
    }

    /// The TLS configuration. The machine's certificates are loaded on first use.
    pub fn config(&self) -> Result<Arc<ClientConfig>, String> {
        static MACHINE: OnceLock<Arc<ClientConfig>> = OnceLock::new();
        if let Some(config) = self.0.as_ref().or_else(|| MACHINE.get()) {
            return Ok(config.clone());
        }
        let mut roots = RootCertStore::empty();
        let certificates = rustls_native_certs::load_native_certs().certs;
        let (read, _) = roots.add_parsable_certificates(certificates);
        if read == 0 {
            let what = "this machine has no trusted CA certificates; install ca-certificates";
            return Err(what.to_owned());
        }
        let config = Arc::new(tls_config(roots)?);
        Ok(MACHINE.get_or_init(|| config).clone())
    }
}

/// A client configuration on aws-lc that trusts exactly these roots.
pub(super) fn tls_config(roots: RootCertStore) -> Result<ClientConfig, String> {
    let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
    Ok(ClientConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .map_err(|error| error.to_string())?
        .with_root_certificates(roots)
        .with_no_client_auth())
}
