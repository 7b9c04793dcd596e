//! Settings for a certificate from an ACME issuer.

use super::super::acme::LETS_ENCRYPT;
use super::super::identity_providers::is_safe_url;
use super::super::value::{self, SettingValue};
use super::{Setting, SettingType};

pub(super) const DOMAIN: Setting = Setting {
    key: "tls.acme.domain",
    env: "GREENROOM_TLS_ACME_DOMAIN",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "rooms.example.org",
    brief: "Public host name for which Greenroom gets and renews a trusted certificate",
    long: "The name must point to this machine, and port 80 must be open to the issuer. Setting \
         it accepts the issuer's terms of service; without it, no issuer is contacted. It \
         changes the defaults of `public_url` to this name, `listen` to 0.0.0.0:443 (and then \
         `cluster_listen` to port 8081) and `tls.redirect_listen` to port 80. Use the same \
         `tls.acme` settings on every node.",
    set: |settings, value| domain(value.text()?).map(|name| settings.acme.domain = Some(name)),
    get: |settings| settings.acme.domain.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const DIRECTORY: Setting = Setting {
    key: "tls.acme.directory",
    env: "GREENROOM_TLS_ACME_DIRECTORY",
    flag: None,
    takes: SettingType::Text,
    default: Some(LETS_ENCRYPT),
    example: "",
    brief: "Directory URL of the ACME issuer",
    long: "The default is Let's Encrypt. After a change, a new certificate is ordered.",
    set: |settings, value| directory(value.text()?).map(|url| settings.acme.directory = url),
    get: |settings| Some(SettingValue::Text(settings.acme.directory.clone())),
    flagged: |_| None,
};

pub(super) const CA_FILE: Setting = Setting {
    key: "tls.acme.ca_file",
    env: "GREENROOM_TLS_ACME_CA_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/issuer-ca.pem",
    brief: "PEM file with the CA certificates of an internal issuer",
    long: "They replace the system's trust store for connections to `tls.acme.directory`.",
    set: |settings, value| value::path(value).map(|path| settings.acme.ca_file = Some(path)),
    get: |settings| Some(SettingValue::Text(settings.acme.ca_file.as_ref()?.display().to_string())),
    flagged: |_| None,
};

pub(super) const CONTACT: Setting = Setting {
    key: "tls.acme.contact",
    env: "GREENROOM_TLS_ACME_CONTACT",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "it@example.org",
    brief: "Email address for the account at the issuer",
    long: "Some issuers require one; Let's Encrypt does not.",
    set: |settings, value| contact(value.text()?).map(|to| settings.acme.contact = Some(to)),
    get: |settings| settings.acme.contact.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const EAB_KEY_ID: Setting = Setting {
    key: "tls.acme.eab_key_id",
    env: "GREENROOM_TLS_ACME_EAB_KEY_ID",
    flag: None,
    takes: SettingType::Text,
    default: None,
    example: "kid-1",
    brief: "Key id for external account binding (EAB)",
    long: "An issuer that requires a customer account gives you this id, and the key for \
         `tls.acme.eab_key_file`.",
    set: |settings, value| value.text().map(|id| settings.acme.eab_key_id = Some(id.to_owned())),
    get: |settings| settings.acme.eab_key_id.clone().map(SettingValue::Text),
    flagged: |_| None,
};

pub(super) const EAB_KEY_FILE: Setting = Setting {
    key: "tls.acme.eab_key_file",
    env: "GREENROOM_TLS_ACME_EAB_KEY_FILE",
    flag: None,
    takes: SettingType::Path,
    default: None,
    example: "/etc/greenroom/eab.key",
    brief: "File with the HMAC key for external account binding",
    long: "The key is in base64url or base64, as the issuer shows it.",
    set: |settings, value| value::path(value).map(|path| settings.acme.eab_key_file = Some(path)),
    get: |settings| {
        Some(SettingValue::Text(settings.acme.eab_key_file.as_ref()?.display().to_string()))
    },
    flagged: |_| None,
};

fn domain(text: &str) -> Result<String, String> {
    let name = value::host(text.trim().trim_end_matches('.')).ok();
    name.filter(|name| name.parse::<std::net::IpAddr>().is_err()).ok_or_else(|| {
        let hint = if text.is_ascii() { "" } else { "; write it in its xn--… form" };
        format!(
            "expected one host name such as rooms.example.org, not an IP address, wildcard or \
             URL, found `{text}`{hint}"
        )
    })
}

fn directory(url: &str) -> Result<String, String> {
    if is_safe_url(url) {
        Ok(url.to_owned())
    } else {
        Err(format!("expected an https URL such as {LETS_ENCRYPT}"))
    }
}

fn contact(text: &str) -> Result<String, String> {
    let address = text.trim().trim_start_matches("mailto:");
    let is_valid = address.split_once('@').is_some_and(|(name, host)| {
        !name.is_empty() && !name.contains([' ', ',', '?']) && value::host(host).is_ok()
    });
    if is_valid {
        Ok(address.to_owned())
    } else {
        Err(format!("expected one email address such as it@example.org, found `{text}`"))
    }
}
