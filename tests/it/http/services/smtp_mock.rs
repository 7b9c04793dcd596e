//! A submission server with the replies of Exchange Online or Gmail. It offers no SMTPUTF8.

use std::sync::{Arc, Mutex, MutexGuard};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};

/// The only mailbox that can sign in.
pub(super) const MAILBOX: &str = "interviews@example.org";

const ACCEPTED: &str = "250 2.0.0 Queued";

#[derive(Clone)]
pub(super) struct SmtpMock {
    pub(super) port: u16,
    state: Arc<Mutex<SmtpState>>,
    /// While a test holds this, an email is recorded but not acknowledged.
    pub(super) acknowledgement: Arc<tokio::sync::Mutex<()>>,
}

#[derive(Default)]
pub(super) struct SmtpState {
    pub(super) is_gmail: bool,
    /// The access token that is valid.
    pub(super) token: String,
    pub(super) denies_send_as: bool,
    pub(super) logins: usize,
    /// Whether it takes any password.
    pub(super) takes_passwords: bool,
    /// With this many emails it reports Exchange's rate limit.
    pub(super) throttles_at: Option<usize>,
    /// The reply to every body, and how often it was given.
    pub(super) body_refusal: Option<&'static str>,
    pub(super) refused_bodies: usize,
    /// The reply to every recipient.
    pub(super) recipient_refusal: Option<&'static str>,
    /// Whether its replies of 250 have no text.
    pub(super) is_terse: bool,
    /// The name in the last `EHLO`.
    pub(super) client_name: String,
    /// Whether it hangs up at the next command.
    pub(super) hangs_up: bool,
    /// The recipient and content of each accepted email.
    pub(super) emails: Vec<(String, String)>,
}

impl SmtpState {
    /// Records the client's name, and shortens the reply of a terse server.
    fn finish(&mut self, command: &[&str], reply: &mut String) {
        if let ["EHLO", name] = command {
            self.client_name = (*name).to_owned();
        }
        if self.is_terse && reply.starts_with("250 ") {
            reply.truncate(3);
        }
    }
}

fn recipient_reply(recipient: &str) -> &'static str {
    match recipient {
        "TO:<gone@example.net>" => "550 5.1.1 <gone@example.net>: User unknown",
        "TO:<typo@example.ner>" => "450 4.1.2 Domain not found",
        "TO:<banned@example.net>" => "550 5.7.1 Recipient address rejected",
        _ if recipient.contains("mistyped") => "550 Unrouteable address",
        _ => "250 2.1.5 Recipient OK",
    }
}

impl SmtpMock {
    pub(super) async fn start() -> SmtpMock {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let mock = SmtpMock { port, state: Arc::default(), acknowledgement: Arc::default() };
        let server = mock.clone();
        tokio::spawn(async move {
            loop {
                tokio::spawn(server.clone().serve(listener.accept().await.unwrap().0));
            }
        });
        mock
    }

    pub(super) fn state(&self) -> MutexGuard<'_, SmtpState> {
        self.state.lock().unwrap()
    }

    async fn serve(self, stream: TcpStream) -> Option<()> {
        let mut stream = BufReader::new(stream);
        let (mut reply, mut is_signed_in, mut to) = ("220 ready".to_owned(), false, String::new());
        loop {
            if reply == ACCEPTED {
                drop(self.acknowledgement.lock().await);
            }
            stream.write_all(format!("{reply}\r\n").as_bytes()).await.ok()?;
            if reply.starts_with("421") {
                return None;
            }
            let end = if reply.starts_with("354") { "\r\n.\r\n" } else { "\r\n" };
            let mut input = String::new();
            while !input.ends_with(end) {
                stream.read_line(&mut input).await.ok().filter(|read| *read > 0)?;
            }
            let mut state = self.state();
            if std::mem::take(&mut state.hangs_up) {
                return None;
            }
            let words: Vec<&str> = input.split_whitespace().collect();
            reply = match words[..] {
                _ if end != "\r\n" && state.denies_send_as => {
                    "550 5.7.60 SMTP; Client does not have permissions to send as this sender"
                }
                _ if end != "\r\n" && state.body_refusal.is_some() => {
                    state.refused_bodies += 1;
                    state.body_refusal?
                }
                _ if end != "\r\n" => {
                    state.emails.push((to.clone(), input.clone()));
                    ACCEPTED
                }
                ["EHLO", ..] if state.takes_passwords => "250-hello\r\n250 AUTH PLAIN",
                ["AUTH", "PLAIN", _] if state.takes_passwords => {
                    is_signed_in = true;
                    state.logins += 1;
                    "235 2.7.0 Authentication successful"
                }
                ["MAIL", ..] if state.throttles_at == Some(state.emails.len()) => {
                    "421 4.4.2 Message submission rate for this client has exceeded the limit"
                }
                ["EHLO", ..] => "250-hello\r\n250-8BITMIME\r\n250 AUTH LOGIN XOAUTH2",
                ["AUTH", "XOAUTH2", response] => {
                    let valid = format!("user={MAILBOX}\x01auth=Bearer {}\x01\x01", state.token);
                    is_signed_in = response == STANDARD.encode(valid);
                    state.logins += 1;
                    match (is_signed_in, state.is_gmail) {
                        (true, _) => "235 2.7.0 Authentication successful",
                        (false, true) => "334 eyJzdGF0dXMiOiI0MDEifQ==",
                        (false, false) => "535 5.7.3 Authentication unsuccessful",
                    }
                }
                [] => "535-5.7.8 Username and Password not accepted.\r\n535 5.7.8 BadCredentials",
                ["AUTH", ..] => {
                    "550 5.7.30 Basic authentication is not supported for Client Submission"
                }
                ["MAIL", ..] if !is_signed_in => "530 5.7.57 Client not authenticated to send mail",
                ["RCPT", recipient] => {
                    to = recipient.to_owned();
                    state.recipient_refusal.unwrap_or_else(|| recipient_reply(recipient))
                }
                ["DATA"] => "354 Start mail input",
                _ => "250 2.0.0 OK",
            }
            .to_owned();
            state.finish(&words, &mut reply);
        }
    }
}
