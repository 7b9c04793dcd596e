//! Settings for a certificate from an ACME issuer.

use std::path::PathBuf;

/// The default issuer.
pub const LETS_ENCRYPT: &str = "https://acme-v02.api.letsencrypt.org/directory";

/// The `tls.acme` settings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AcmeSettings {
    /// The name to certify. Without it no issuer is contacted.
    pub domain: Option<String>,
    /// The issuer's directory URL.
    pub directory: String,
    /// CA certificates to trust for the issuer instead of the system's.
    pub ca_file: Option<PathBuf>,
    /// The account's email address.
    pub contact: Option<String>,
    /// The key id for external account binding.
    pub eab_key_id: Option<String>,
    /// The file with that key.
    pub eab_key_file: Option<PathBuf>,
}
