//! Hands one email to the server, and classifies a refusal by its step and its codes.

use std::time::Duration;

use greenroom_domain::limit;
use lettre::address::Address;
use lettre::transport::smtp::commands::{Data, Mail, Rcpt, Rset};
use lettre::transport::smtp::extension::{Extension, MailBodyParameter, MailParameter};
use tokio::time::timeout;

use super::advice::{RESPONDED, RESPONDED_TO_RECIPIENT, TOO_SLOW, UNREACHABLE};
use super::refusals::Evidence;
use super::reply::Reply;
use super::{Connection, DeliveryError, FailureCause, OutgoingEmail, SmtpClient, SmtpError, quit};
use crate::notifications::email::message;

/// The timeout for the connection, the login and the sender, which are the same for every email.
const BEGIN_TIMEOUT: Duration = Duration::from_secs(limit::LETTER_SECONDS);

/// The timeout of `RSET` after a refusal. Exchange delays such replies by five seconds.
const RESET_TIMEOUT: Duration = Duration::from_secs(8);

/// Why an email was not accepted.
#[derive(Debug)]
pub(super) enum Failure {
    /// A final refusal of the recipient or the body. Only other emails can show its cause.
    Final(String, Evidence),
    Other(DeliveryError),
}

impl From<DeliveryError> for Failure {
    fn from(error: DeliveryError) -> Failure {
        Failure::Other(error)
    }
}

impl SmtpClient {
    /// Authenticates, starts an email from and to the sender address, and abandons it.
    pub(in crate::notifications) async fn check(&self) -> Result<(), DeliveryError> {
        let mut connection = self.session().await?;
        let sender = connection.command(Mail::new(Some(self.from.clone()), Vec::new())).await;
        sender.map_err(|error| self.outage(&error))?;

        // Postfix reports a refused client or sender only here. The address need not be a mailbox.
        let own = connection.command(Rcpt::new(self.from.clone(), Vec::new())).await;
        if let Err(error) = &own
            && let Some(reply) = Reply::of(error)
            && reply.is_final()
            && !reply.names_recipient()
            && (reply.names_policy()
                || matches!(reply.status, Some((1, _)))
                || !self.treats_postmaster_differently(&mut connection, reply).await)
        {
            return Err(self.outage(error));
        }

        let _ = connection.command(Rset).await;
        quit(connection).await;
        Ok(())
    }

    /// Sends an email on the open connection or a new one, and leaves it in `open` if it is usable.
    pub(super) async fn send(
        &self,
        open: &mut Option<Connection>,
        email: &OutgoingEmail<'_>,
    ) -> Result<(), Failure> {
        let message = message(&self.from, email)?;
        let result = self.transfer(open, message.envelope().to(), &message.formatted()).await;

        if let Err(failure) = &result
            && let Some(mut connection) = open.take()
        {
            // A new permission may apply only after a new login.
            if matches!(failure, Failure::Other(error) if error.cause == FailureCause::Outage) {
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
        open: &mut Option<Connection>,
        recipients: &[Address],
        content: &[u8],
    ) -> Result<(), Failure> {
        // After a timeout the connection is dropped, because the reply may still come.
        let Ok(begun) = timeout(BEGIN_TIMEOUT, self.begin(open, recipients, content)).await else {
            return Err(too_slow(FailureCause::Outage, BEGIN_TIMEOUT).into());
        };
        let mut connection = begun?;

        let rest = async {
            for to in recipients {
                if let Err(error) = connection.command(Rcpt::new(to.clone(), Vec::new())).await {
                    let evidence = self.examine(&mut connection, &error).await;
                    return Err(self.recipient_refused(&error, evidence));
                }
            }
            self.send_body(&mut connection, content).await
        };
        let Ok(result) = timeout(self.email_timeout, rest).await else {
            return Err(too_slow(FailureCause::Unclear, self.email_timeout).into());
        };
        *open = Some(connection);
        result
    }

    async fn send_body(&self, connection: &mut Connection, content: &[u8]) -> Result<(), Failure> {
        let refused = |error: SmtpError| self.classify(&error, Evidence::default());

        // A server that does not expect the body would read its lines as commands.
        if !connection.command(Data).await.map_err(refused)?.has_code(354) {
            let why = format!("{UNREACHABLE}: it did not ask for the email after DATA");
            return Err(DeliveryError::outage(why).into());
        }
        connection.message(content).await.map(drop).map_err(refused)
    }

    /// Names the sender, and returns the connection. After a refusal it stays in `open`.
    async fn begin(
        &self,
        open: &mut Option<Connection>,
        recipients: &[Address],
        content: &[u8],
    ) -> Result<Connection, DeliveryError> {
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
                    match connection.command(sender).await {
                        Ok(_) => return Ok(connection),
                        Err(_) if is_reused => continue,
                        Err(error) => self.sender_refused(&error),
                    }
                }
                Err(error) => error,
            };
            *open = Some(connection);
            return Err(error);
        }
    }

    fn sender_refused(&self, error: &SmtpError) -> DeliveryError {
        let cause =
            if error.is_transient() { FailureCause::Throttled } else { FailureCause::Outage };
        DeliveryError { cause, ..self.outage(error) }
    }

    /// After a refused recipient, offers our own addresses for comparison. The email is then
    /// abandoned, so they receive nothing.
    async fn examine(&self, connection: &mut Connection, error: &SmtpError) -> Evidence {
        let Some(reply) = Reply::of(error) else { return Evidence::default() };
        if reply.names_policy() || reply.names_login() {
            return Evidence::default();
        }

        let names_recipient = reply.names_recipient();
        // The sender address need not be a mailbox.
        let is_selective = treats_differently(connection, &self.from, reply).await
            || names_recipient && self.treats_postmaster_differently(connection, reply).await;
        Evidence { names_recipient, is_selective }
    }

    async fn treats_postmaster_differently(
        &self,
        connection: &mut Connection,
        refusal: Reply,
    ) -> bool {
        let Ok(postmaster) = Address::new("postmaster", self.from.domain()) else { return false };
        treats_differently(connection, &postmaster, refusal).await
    }

    /// Where the codes name no cause, the error names the step, which is the best hint.
    fn recipient_refused(&self, error: &SmtpError, evidence: Evidence) -> Failure {
        match self.classify(error, evidence) {
            Failure::Final(why, _) if Reply::of(error).is_some_and(Reply::is_unspecific) => {
                Failure::Final(why.replacen(RESPONDED, RESPONDED_TO_RECIPIENT, 1), evidence)
            }
            failure => failure,
        }
    }

    /// Classifies a failure of the recipient or the body.
    fn classify(&self, error: &SmtpError, evidence: Evidence) -> Failure {
        let why = self.describe(error, &[]);
        let cause = match Reply::of(error) {
            None => FailureCause::Unclear,
            Some(reply) if reply.names_login() => FailureCause::Outage,
            Some(reply) if reply.is_final() => return Failure::Final(why, evidence),
            Some(_) if evidence.is_selective && evidence.names_recipient => FailureCause::Delivery,
            Some(_) if evidence.is_selective => FailureCause::Recipient,
            // The server is closing, has too many connections (Exchange) or limits the rate (SES).
            Some(Reply { code: 421 | 432, .. } | Reply { code: 454, status: None }) => {
                FailureCause::Throttled
            }
            Some(_) => FailureCause::Unclear,
        };
        DeliveryError { cause, ..DeliveryError::transient(why) }.into()
    }
}

/// Whether the server accepts this recipient, or only does not know it, unlike the refused one.
async fn treats_differently(connection: &mut Connection, to: &Address, refusal: Reply) -> bool {
    let Err(error) = connection.command(Rcpt::new(to.clone(), Vec::new())).await else {
        return true;
    };
    Reply::of(&error)
        .is_some_and(|reply| reply.is_final() && reply.names_recipient() && reply != refusal)
}

pub(super) fn too_slow(cause: FailureCause, limit: Duration) -> DeliveryError {
    let why = format!("{TOO_SLOW} than {} seconds", limit.as_secs());
    DeliveryError { cause, ..DeliveryError::transient(why) }
}

/// The parameters of `MAIL FROM` that an email needs.
fn mail_options(
    connection: &Connection,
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
