//! SMTP client that hands emails to the mail server.
//!
//! **Invariant:** an email that the server accepted is not sent again because `QUIT` failed.
//!
//! **Invariant:** an error contains no password, token or recipient address.

mod pace;
mod refusal;
mod tls;
mod turn;

use std::error::Error as _;
use std::sync::OnceLock;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use greenroom_config::mail::{MailSecurity, MailServer};
use greenroom_domain::operations::mail::{MailEncryption, MailSettings};
use greenroom_domain::{error_excerpt, limit};
use lettre::address::Address;
use lettre::message::Message;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::{AsyncSmtpConnection, TlsParameters};
use lettre::transport::smtp::commands::{Auth, Data, Mail, Rcpt, Rset};
use lettre::transport::smtp::extension::{Extension, MailBodyParameter, MailParameter};
pub use pace::{MailDelay, MailPriority};
use refusal::Stage;
pub(super) use refusal::advice;
use tokio::time::timeout;
pub use turn::MailTurn;

use super::email::{OutgoingEmail, message};
use super::oauth::TokenSource;
use super::{DeliveryError, FailureCause, secret};

/// The settings for the mail server, and the state that all senders share.
pub(super) struct SmtpClient {
    host: String,
    port: u16,
    security: MailSecurity,
    tls: Option<TlsParameters>,
    /// The fingerprint of the only certificate to trust.
    pinned: Option<String>,
    pub(super) untrusted: OnceLock<String>,
    username: String,
    login: Login,
    pub(super) from: Address,
    turns: turn::Turns,
    email_timeout: Duration,
}

/// The timeout for the connection, the login and the sender, which are the same for every email.
const BEGIN_TIMEOUT: Duration = Duration::from_secs(limit::LETTER_SECONDS);

/// The timeout for the recipient and the body. Giving up early can deliver an email twice, but the
/// ten minutes of RFC 5321 would hold up all others for as long.
const EMAIL_TIMEOUT: Duration = Duration::from_secs(180);

/// The timeout of `RSET` after a refusal. Exchange delays such replies by five seconds.
const RESET_TIMEOUT: Duration = Duration::from_secs(8);

/// How the client authenticates.
enum Login {
    None,
    Password(String),
    OAuth(Box<TokenSource>),
}

impl SmtpClient {
    /// Loads the secrets and the CA file; `None` if no host is configured.
    pub(super) fn open(
        settings: &MailServer,
        pinned: Option<&str>,
    ) -> Result<Option<SmtpClient>, String> {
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
            _ if pinned.is_some() => Some(tls::unverified(host)?),
            _ => Some(tls::verified(host, settings)?),
        };
        let from = from.parse().map_err(|error| format!("mail.from `{from}`: {error}"))?;

        Ok(Some(SmtpClient {
            host: host.clone(),
            port: settings.port.unwrap_or(settings.security.usual_port()),
            security: settings.security,
            tls,
            pinned: pinned.map(str::to_owned),
            untrusted: OnceLock::new(),
            username,
            login,
            from,
            turns: turn::Turns::default(),
            email_timeout: EMAIL_TIMEOUT,
        }))
    }

    /// The client for settings from the browser.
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
        let client = SmtpClient::open(&server, settings.certificate_sha256.as_deref())?;
        let mut client = client.expect("invariant: host and from are set");

        if let Some(login) = settings.login.clone() {
            client.username = login.username;
            client.login = Login::Password(login.password);
        }
        if let Some(oauth) = settings.oauth.clone() {
            client.username = oauth.username.as_ref().unwrap_or(&settings.from).clone();
            client.login = Login::OAuth(Box::new(TokenSource::from_stored(*oauth)));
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
            && let refused @ DeliveryError { is_transient: true, .. } =
                self.refused(Stage::Recipient, &error)
        {
            return Err(refused);
        }
        let _ = connection.command(Rset).await;
        quit(connection).await;
        Ok(())
    }

    /// Sends an email on a new connection, whatever the pace. Success ends an outage.
    pub(super) async fn send_test(&self, mail: &OutgoingEmail<'_>) -> Result<(), DeliveryError> {
        let mut open = None;
        let result = self.send(&mut open, mail).await;
        if let Some(connection) = open {
            quit(connection).await;
        }
        result.inspect(|()| self.pace().accepted(std::time::Instant::now()))
    }

    /// Sends an email on the open connection or a new one, and leaves it in `open` if it is usable.
    async fn send(
        &self,
        open: &mut Option<AsyncSmtpConnection>,
        mail: &OutgoingEmail<'_>,
    ) -> Result<(), DeliveryError> {
        let message = message(&self.from, mail)?;
        let result = self.transfer(open, &message).await;

        if let Err(error) = &result
            && let Some(mut connection) = open.take()
        {
            // A new permission may apply only after a new login.
            if error.cause == FailureCause::Outage {
                quit(connection).await;
            } else if matches!(timeout(RESET_TIMEOUT, connection.command(Rset)).await, Ok(Ok(_))) {
                *open = Some(connection);
            }
        }
        result
    }

    /// Sends the commands one by one, because the meaning of a refusal depends on the command.
    async fn transfer(
        &self,
        open: &mut Option<AsyncSmtpConnection>,
        message: &Message,
    ) -> Result<(), DeliveryError> {
        let recipients = message.envelope().to();
        let content = message.formatted();

        // After a timeout the connection is dropped, because the reply may still come.
        let Ok(begun) = timeout(BEGIN_TIMEOUT, self.begin(open, recipients, &content)).await else {
            return Err(too_slow(FailureCause::Outage, BEGIN_TIMEOUT));
        };
        let mut connection = begun?;

        let rest = async {
            for to in recipients {
                let recipient = connection.command(Rcpt::new(to.clone(), Vec::new())).await;
                recipient.map_err(|error| self.refused(Stage::Recipient, &error))?;
            }
            connection.command(Data).await.map_err(|error| self.refused(Stage::Body, &error))?;
            let body = connection.message(&content).await;
            body.map(drop).map_err(|error| self.refused(Stage::Body, &error))
        };
        let Ok(result) = timeout(self.email_timeout, rest).await else {
            return Err(too_slow(FailureCause::Unclear, self.email_timeout));
        };
        *open = Some(connection);
        result
    }

    /// Names the sender, and returns the connection. After a refusal it stays in `open`.
    async fn begin(
        &self,
        open: &mut Option<AsyncSmtpConnection>,
        recipients: &[Address],
        content: &[u8],
    ) -> Result<AsyncSmtpConnection, DeliveryError> {
        // Servers end a session that is idle, old or has sent many emails, so a reused connection
        // is replaced once.
        loop {
            let is_reused = open.is_some();
            let mut connection = match open.take() {
                Some(connection) => connection,
                None => self.session().await?,
            };

            let error = match mail_options(&connection, recipients, content) {
                Ok(options) => {
                    let sender = Mail::new(Some(self.from.clone()), options);
                    let Err(error) = connection.command(sender).await else {
                        return Ok(connection);
                    };
                    if is_reused && !refusal::is_rate_limit(&self.reply(&error, &[])) {
                        continue;
                    }
                    self.refused(Stage::Sender, &error)
                }
                Err(error) => error,
            };
            *open = Some(connection);
            return Err(error);
        }
    }

    /// Opens an authenticated connection.
    async fn session(&self) -> Result<AsyncSmtpConnection, DeliveryError> {
        crate::isolation::check().map_err(|why| DeliveryError::outage(why.to_owned()))?;
        let tokens = match &self.login {
            Login::None => return self.connect().await,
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
        let mut connection = self.connect().await?;
        let Some(mechanism) = connection.server_info().get_auth_mechanism(mechanisms) else {
            let names: Vec<String> = mechanisms.iter().map(ToString::to_string).collect();
            let mut why = format!("the mail server does not offer AUTH {}", names.join(" or "));
            if connection.server_info().supports_auth_mechanism(Mechanism::Xoauth2) {
                why.push_str(", but offers OAuth");
            }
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

    /// A failure before the recipient was named, which every other email would meet too.
    fn outage(&self, error: &Error) -> DeliveryError {
        DeliveryError::outage(self.describe(error, &[]))
    }

    fn refused(&self, stage: Stage, error: &Error) -> DeliveryError {
        let code = error.status().map(u16::from);
        let (cause, is_transient) = refusal::classify(stage, code, &self.reply(error, &[]));
        DeliveryError { why: self.describe(error, &[]), is_transient, cause, retry_after: None }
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

fn too_slow(cause: FailureCause, limit: Duration) -> DeliveryError {
    let why = format!("the mail server took longer than {} seconds", limit.as_secs());
    DeliveryError { cause, ..DeliveryError::transient(why) }
}

async fn quit(mut connection: AsyncSmtpConnection) {
    let _ = timeout(Duration::from_secs(limit::LETTER_GOODBYE_SECONDS), connection.quit()).await;
}

/// The extensions that an email needs.
fn mail_options(
    connection: &AsyncSmtpConnection,
    recipients: &[Address],
    content: &[u8],
) -> Result<Vec<MailParameter>, DeliveryError> {
    let supports = |extension| connection.server_info().supports_feature(extension);
    let mut options = Vec::new();

    if recipients.iter().any(|to| !to.user().is_ascii()) {
        if !supports(Extension::SmtpUtfEight) {
            return Err(DeliveryError::permanent(
                "the address has non-ASCII characters before the @, and the mail server does not \
                 support SMTPUTF8",
            ));
        }
        options.push(MailParameter::SmtpUtfEight);
    }
    if !content.is_ascii() && supports(Extension::EightBitMime) {
        options.push(MailParameter::Body(MailBodyParameter::EightBitMime));
    }
    Ok(options)
}

#[cfg(test)]
mod tests;
