//! TLS settings for browsers and API clients.

use std::net::SocketAddr;
use std::path::PathBuf;

/// The listener's certificate settings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TlsSettings {
    /// The operator's own certificate.
    pub certificate_file: Option<PathBuf>,
    /// Its private key.
    pub key_file: Option<PathBuf>,
    /// Whether the node issues its own certificates; `None` if unset.
    pub local_authority: Option<bool>,
    /// Additional names and addresses for those certificates.
    pub names: Vec<String>,
    /// The address that redirects plain HTTP to HTTPS.
    pub redirect_listen: Option<SocketAddr>,
    /// The HSTS `max-age`.
    pub hsts_seconds: u64,
}

/// The schemes that the listener serves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ListenSchemes {
    /// Plain HTTP: on loopback, behind a proxy, or by explicit choice.
    Plain,
    /// HTTPS only, as configured.
    Secure,
    /// Automatic TLS on an open address: HTTPS with local certificates, and plain HTTP for API
    /// clients and proxies.
    Both,
}

impl TlsSettings {
    /// Whether these settings ask for TLS. A node on an open address may use it without being
    /// asked: see `Settings::schemes`.
    pub fn is_on(&self) -> bool {
        self.certificate_file.is_some() || self.local_authority == Some(true)
    }
}
