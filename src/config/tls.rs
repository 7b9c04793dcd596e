//! What is set for TLS towards browsers and programs.

use std::net::SocketAddr;
use std::path::PathBuf;

/// Certificates for the listener, and what goes with them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tls {
    /// The operator's own certificate.
    pub certificate_file: Option<PathBuf>,
    /// Its key.
    pub key_file: Option<PathBuf>,
    /// Whether the node makes certificates itself; `None`: nobody has said.
    pub local_authority: Option<bool>,
    /// Further names and addresses in those.
    pub names: Vec<String>,
    /// Where plain http is sent on to https.
    pub redirect_listen: Option<SocketAddr>,
    /// How long browsers remember https.
    pub hsts_seconds: u64,
}

/// What the listener speaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Schemes {
    /// Plain http: only this machine comes, or a proxy, or somebody has said so.
    Plain,
    /// https, because it was set.
    Secure,
    /// https with certificates of its own, because others come and nobody has said anything; and
    /// plain http for programs and proxies.
    Both,
}

impl Tls {
    /// Whether these settings ask for TLS. A node on an open address may use it without being
    /// asked: `Settings::schemes` says what the listener speaks.
    pub fn is_on(&self) -> bool {
        self.certificate_file.is_some() || self.local_authority == Some(true)
    }
}
