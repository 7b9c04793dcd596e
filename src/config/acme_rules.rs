//! What `tls.acme.domain` implies for other settings, and which ones contradict it.

use std::net::{Ipv4Addr, SocketAddr};

use super::acme::LETS_ENCRYPT;
use super::install_defaults::{CLUSTER_PORT, HTTPS_PORT};
use super::settings::{SettingSource, Settings};

/// The port on which issuers validate a name (RFC 8555, section 8.3).
const CHALLENGE_PORT: u16 = 80;

/// Top-level domains that no public issuer certifies.
const PRIVATE_DOMAINS: [&str; 8] =
    ["localhost", "local", "internal", "lan", "home", "corp", "arpa", "test"];

impl Settings {
    /// Fills in the address and ports that a public name needs, unless they are set.
    pub(super) fn with_acme_defaults(mut self) -> Settings {
        let Some(domain) = &self.acme.domain else { return self };
        self.public_url.get_or_insert_with(|| format!("https://{domain}"));
        // Unsigned tokens were allowed only because the default address is loopback.
        let is_default = self.origins.get("listen") == Some(&SettingSource::Default);
        if is_default && !self.allow_unverified_jwt_dev {
            self.listen = (Ipv4Addr::UNSPECIFIED, HTTPS_PORT).into();
            self.cluster_listen.get_or_insert((Ipv4Addr::UNSPECIFIED, CLUSTER_PORT).into());
        }
        self.tls.redirect_listen.get_or_insert(SocketAddr::new(self.listen.ip(), CHALLENGE_PORT));
        self
    }

    /// Why `tls.acme.domain` cannot work with the other settings, and what to change.
    pub fn acme_conflict(&self) -> Option<String> {
        let domain = self.acme.domain.as_deref()?;
        let url = self.public_url.as_deref().unwrap_or_default();
        let host = url.strip_prefix("https://").and_then(|rest| rest.split(':').next());
        let is_private =
            domain.rsplit_once('.').is_none_or(|(_, top)| PRIVATE_DOMAINS.contains(&top));
        let conflict = if self.tls.certificate_file.is_some() || self.tls.key_file.is_some() {
            "tls.acme.domain replaces tls.certificate_file and tls.key_file; remove either it or \
             both files from the settings"
                .to_owned()
        } else if self.tls.local_authority == Some(false) {
            "tls.local_authority = false turns https off, but tls.acme.domain needs it; remove \
             one of them"
                .to_owned()
        } else if host != Some(domain) {
            format!(
                "public_url is {url}, but the certificate would be for {domain}; set public_url = \
                 \"https://{domain}\", or correct tls.acme.domain"
            )
        } else if is_private && self.acme.directory == LETS_ENCRYPT {
            format!(
                "Let's Encrypt certifies only public names, and {domain} is private; use a public \
                 name, or set tls.acme.directory to your own issuer"
            )
        } else if self.acme.eab_key_id.is_some() != self.acme.eab_key_file.is_some() {
            "tls.acme.eab_key_id and tls.acme.eab_key_file require each other; set both".to_owned()
        } else {
            return None;
        };
        Some(conflict)
    }
}
