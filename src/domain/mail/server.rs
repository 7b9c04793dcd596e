//! The mail server that an admin sets up in the browser.

use std::fmt;

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// How the connection to the mail server is encrypted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum MailEncryption {
    /// STARTTLS, which the server must support.
    StartTls,
    /// TLS from the first byte.
    Tls,
    /// No encryption.
    None,
}

/// A mail server and its login.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailSettings {
    /// The host name or IP address.
    pub host: String,
    /// The port.
    pub port: u16,
    /// How the connection is encrypted.
    pub security: MailEncryption,
    /// The sender address.
    pub from: String,
    /// The login, unless the server trusts this machine.
    pub login: Option<MailLogin>,
    /// The URL at which the admin opened Greenroom. Links use it if `public_url` is not set.
    pub base_url: String,
}

/// An SMTP login.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailLogin {
    /// The user name.
    pub username: String,
    /// The password.
    pub password: String,
}

impl MailSettings {
    /// The stored login, if `next` would send it to the same server in the same way.
    pub fn login_for(&self, next: &MailSettings, username: &str) -> Option<MailLogin> {
        let is_same_server =
            self.host == next.host && self.port == next.port && self.security == next.security;
        self.login.clone().filter(|login| is_same_server && login.username == username)
    }
}

impl fmt::Debug for MailLogin {
    /// Prints no fields, because a log line may include a command.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("MailLogin(..)")
    }
}
