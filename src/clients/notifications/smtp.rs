//! SMTP client that hands emails to the mail server.
//!
//! **Invariant:** an email that the server accepted is not sent again because `QUIT` failed.
//!
//! **Invariant:** an error contains no password, token or recipient address.

mod refusal;

use std::error::Error as _;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use greenroom_config::mail::{MailSecurity, MailServer};
use greenroom_domain::mail::{MailEncryption, MailSettings};
use greenroom_domain::{error_excerpt, limit};
use lettre::address::Address;
use lettre::message::Message;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::{
    AsyncSmtpConnection, Certificate, CertificateStore, TlsParameters,
};
use lettre::transport::smtp::commands::{Auth, Data, Mail, Rcpt, Rset};
use lettre::transport::smtp::extension::{ClientId, Extension, MailBodyParameter, MailParameter};
pub use refusal::advice;
pub(super) use refusal::form_advice;
use tokio::time::timeout;

use super::email::{OutgoingEmail, message};
use super::oauth::TokenSource;
use super::{DeliveryError, secret};
use crate::http::TrustRoots;

/// The connection settings for the mail server.
pub(super) struct SmtpClient {
    host: String,
    port: u16,
    security: MailSecurity,
    tls: Option<TlsParameters>,
    username: String,
    login: Login,
    pub(super) from: Address,
}

/// How the client authenticates.
enum Login {
    None,
    Password(String),
    OAuth(Box<TokenSource>),
}

impl SmtpClient {
    /// Loads the secrets and the CA file; `None` if no host is configured.
    pub(super) fn open(settings: &MailServer) -> Result<Option<SmtpClient>, String> {
        let (Some(host), Some(from)) = (&settings.host, &settings.from) else { return Ok(None) };
        let username = settings.username.as_ref().unwrap_or(from).clone();
        let login = match (&settings.password_file, settings.oauth.is_set()) {
            (None, false) => Login::None,
            (Some(path), false) => Login::Password(secret(path)?),
            (None, true) => Login::OAuth(Box::new(TokenSource::open(&settings.oauth, &username)?)),
            (Some(_), true) => return Err("with OAuth, remove mail.password_file".to_owned()),
        };
        let tls = match settings.security {
            MailSecurity::None => None,
            MailSecurity::StartTls | MailSecurity::Tls => Some(trust(host, settings)?),
        };
        let from = from.parse().map_err(|error| format!("mail.from `{from}`: {error}"))?;
        let (host, security) = (host.clone(), settings.security);
        let port = settings.port.unwrap_or(security.usual_port());
        Ok(Some(SmtpClient { host, port, security, tls, username, login, from }))
    }

    /// The client for settings from the browser. It trusts the system's CAs.
    pub(super) fn from_stored(settings: &MailSettings) -> Result<SmtpClient, String> {
        let server = MailServer {
            host: Some(settings.host.clone()),
            port: Some(settings.port),
            security: match settings.security {
                MailEncryption::StartTls => MailSecurity::StartTls,
                MailEncryption::Tls => MailSecurity::Tls,
                MailEncryption::None => MailSecurity::None,
            },
            from: Some(settings.from.clone()),
            ..MailServer::default()
        };
        let mut client = SmtpClient::open(&server)?.expect("invariant: host and from are set");
        if let Some(login) = settings.login.clone() {
            client.username = login.username;
            client.login = Login::Password(login.password);
        }
        Ok(client)
    }

    /// The server's host and port.
    pub(super) fn address(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }

    /// Authenticates, starts an email from and to the sender address, and abandons it.
    pub(super) async fn check(&self) -> Result<(), DeliveryError> {
        let mut connection = self.session().await?;
        let sender = connection.command(Mail::new(Some(self.from.clone()), Vec::new())).await;
        sender.map_err(|error| self.outage(&error))?;
        // Postfix reports a refused client or sender only here. The address need not be a mailbox.
        if let Err(error) = connection.command(Rcpt::new(self.from.clone(), Vec::new())).await
            && error.is_permanent()
            && let refused @ DeliveryError { is_transient: true, .. } = self.refused(&error)
        {
            return Err(refused);
        }
        let _ = connection.command(Rset).await;
        quit(connection).await;
        Ok(())
    }

    pub(super) async fn send(&self, mail: &OutgoingEmail<'_>) -> Result<(), DeliveryError> {
        let seconds = limit::LETTER_SECONDS;
        let message = message(&self.from, mail)?;
        let transfer = timeout(Duration::from_secs(seconds), async {
            let mut connection = self.session().await?;
            Ok((self.transfer(&mut connection, &message).await, connection))
        });
        let (result, connection) = transfer.await.unwrap_or_else(|_| {
            Err(DeliveryError::outage(format!(
                "the mail server took longer than {seconds} seconds"
            )))
        })?;
        quit(connection).await;
        result
    }

    /// Sends the commands one by one, because the meaning of a refusal depends on the command.
    async fn transfer(
        &self,
        connection: &mut AsyncSmtpConnection,
        message: &Message,
    ) -> Result<(), DeliveryError> {
        let (recipients, content) = (message.envelope().to(), message.formatted());
        let supports = |extension| connection.server_info().supports_feature(extension);
        let mut options = Vec::new();
        if recipients.iter().any(|to| !to.user().is_ascii()) {
            if !supports(Extension::SmtpUtfEight) {
                return Err(DeliveryError::permanent(
                    "the address has non-ASCII characters before the @, and the mail server does \
                     not support SMTPUTF8",
                ));
            }
            options.push(MailParameter::SmtpUtfEight);
        }
        if !content.is_ascii() && supports(Extension::EightBitMime) {
            options.push(MailParameter::Body(MailBodyParameter::EightBitMime));
        }
        let sender = connection.command(Mail::new(Some(self.from.clone()), options)).await;
        sender.map_err(|error| self.outage(&error))?;
        for to in recipients {
            let recipient = connection.command(Rcpt::new(to.clone(), Vec::new())).await;
            recipient.map_err(|error| self.refused(&error))?;
        }
        connection.command(Data).await.map_err(|error| self.refused(&error))?;
        connection.message(&content).await.map(drop).map_err(|error| self.refused(&error))
    }

    /// Opens an authenticated connection.
    async fn session(&self) -> Result<AsyncSmtpConnection, DeliveryError> {
        crate::isolation::check().map_err(|why| DeliveryError::outage(why.to_owned()))?;
        let tokens = match &self.login {
            Login::None => return self.connect().await.map_err(|error| self.outage(&error)),
            Login::Password(password) => return self.log_in(password).await,
            Login::OAuth(tokens) => tokens,
        };
        // A cached token may have been revoked, or issued before a permission was granted.
        if let Some(token) = tokens.cached().await
            && let Ok(connection) = self.log_in(&token).await
        {
            return Ok(connection);
        }
        let token = tokens.fetch().await.map_err(|why| {
            DeliveryError::outage(format!("the OAuth token endpoint issued no token: {why}"))
        })?;
        self.log_in(&token).await
    }

    /// Connects and authenticates with a password or an access token.
    async fn log_in(&self, secret: &str) -> Result<AsyncSmtpConnection, DeliveryError> {
        let mechanisms = match self.login {
            Login::OAuth(_) => &[Mechanism::Xoauth2][..],
            Login::None | Login::Password(_) => &[Mechanism::Plain, Mechanism::Login],
        };
        let mut connection = self.connect().await.map_err(|error| self.outage(&error))?;
        let Some(mechanism) = connection.server_info().get_auth_mechanism(mechanisms) else {
            let names: Vec<String> = mechanisms.iter().map(ToString::to_string).collect();
            let why = format!("the mail server does not offer AUTH {}", names.join(" or "));
            return Err(DeliveryError::outage(why));
        };
        let credentials = Credentials::new(self.username.clone(), secret.to_owned());
        let accepted = match mechanism {
            Mechanism::Xoauth2 => xoauth2(&mut connection, credentials.clone()).await,
            _ => connection.auth(&[mechanism], &credentials).await.map(drop),
        };
        accepted.map(|()| connection).map_err(|error| {
            let sent = mechanism.response(&credentials, None).unwrap_or_else(|_| secret.to_owned());
            DeliveryError::outage(self.describe(&error, &[secret, &STANDARD.encode(sent)]))
        })
    }

    async fn connect(&self) -> Result<AsyncSmtpConnection, Error> {
        let name = ClientId::Domain(self.from.domain().to_owned());
        let (implicit_tls, start_tls) = match self.security {
            MailSecurity::Tls => (self.tls.clone(), None),
            MailSecurity::StartTls | MailSecurity::None => (None, self.tls.clone()),
        };
        let host = (self.host.as_str(), self.port);
        let connection = AsyncSmtpConnection::connect_tokio1(host, None, &name, implicit_tls, None);
        let mut connection = connection.await?;
        if let Some(tls) = start_tls {
            connection.starttls(tls, &name).await?;
        }
        Ok(connection)
    }

    /// A failure before the recipient was named, which every other email would meet too.
    fn outage(&self, error: &Error) -> DeliveryError {
        DeliveryError::outage(self.describe(error, &[]))
    }

    /// A refusal of the recipient or the body.
    fn refused(&self, error: &Error) -> DeliveryError {
        let why = self.describe(error, &[]);
        match error.status().filter(|_| error.is_permanent()) {
            Some(code) if !refusal::is_about_settings(code.into(), &self.reply(error, &[])) => {
                DeliveryError::permanent(why)
            }
            _ => DeliveryError::transient(why),
        }
    }

    fn describe(&self, error: &Error, private: &[&str]) -> String {
        let reply = self.reply(error, private);
        match error.status() {
            Some(code) => format!("the mail server responded with {code}: {reply}"),
            None => format!("cannot send to the mail server: {reply}"),
        }
    }

    /// The server's text. Servers echo addresses, and only our own may reach the log.
    fn reply(&self, error: &Error, private: &[&str]) -> String {
        let text = error.source().map_or_else(|| error.to_string(), ToString::to_string);
        let is_ours = |word: &str| {
            let address = word.trim_matches(|c: char| !c.is_alphanumeric());
            address == self.from.to_string() || address == self.username
        };
        let is_shown = |word: &str| !word.contains('@') || is_ours(word);
        let words =
            text.split_whitespace().map(|word| if is_shown(word) { word } else { "[address]" });
        error_excerpt::of_text(&words.collect::<Vec<_>>().join(" "), private)
    }
}

/// Authenticates with an access token. Google refuses one with a challenge, and sends the reason
/// only after an empty response.
async fn xoauth2(
    connection: &mut AsyncSmtpConnection,
    credentials: Credentials,
) -> Result<(), Error> {
    let response = connection.command(Auth::new(Mechanism::Xoauth2, credentials, None)?).await?;
    if response.has_code(334) {
        connection.command("\r\n").await?;
    }
    Ok(())
}

async fn quit(mut connection: AsyncSmtpConnection) {
    let _ = timeout(Duration::from_secs(limit::LETTER_GOODBYE_SECONDS), connection.quit()).await;
}

/// The TLS parameters, trusting `mail.ca_file` if it is set.
fn trust(host: &str, settings: &MailServer) -> Result<TlsParameters, String> {
    let mut tls = TlsParameters::builder(host.to_owned());
    if let Some(path) = &settings.ca_file {
        let wrong = |why: String| {
            format!("mail.ca_file {} is not a valid certificate file: {why}", path.display())
        };
        TrustRoots::file(path).map_err(wrong)?;
        let text = std::fs::read(path).map_err(|error| wrong(error.to_string()))?;
        let authorities = Certificate::from_pem(&text).map_err(|error| wrong(error.to_string()))?;
        tls = tls.certificate_store(CertificateStore::None).add_root_certificate(authorities);
    }
    tls.build().map_err(|error| error.to_string())
}
