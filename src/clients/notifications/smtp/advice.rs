//! What an admin can do about an error. Errors are stored as text, so this reads the parts that the
//! client wrote itself, and the server's codes. It decides nothing about an email.

use super::reply::{self, Status};

pub(super) const RESPONDED: &str = "the mail server responded with ";
pub(super) const RESPONDED_TO_RECIPIENT: &str = "the mail server responded to the recipient with ";
pub(super) const UNREACHABLE: &str = "cannot send to the mail server";
pub(super) const TOO_SLOW: &str = "the mail server took longer";
pub(super) const NO_TOKEN: &str = "the OAuth token endpoint issued no token";
pub(super) const NO_MECHANISM: &str = "the mail server does not offer AUTH";
pub(super) const ONLY_OAUTH: &str = ", but offers OAuth";
pub(super) const NO_STARTTLS: &str = "it does not offer STARTTLS";
pub(super) const UNTRUSTED: &str = "the mail server's certificate is not trusted";

/// What to change in the settings file, and the same in the words of the form.
type Advice = (&'static str, &'static str);

const USE_OAUTH: Advice = (
    "If this server does not accept passwords, set up OAuth with the mail.oauth_ settings, or use \
     a relay.",
    "Choose OAuth as the sign-in method if this server does not accept passwords, or use a relay.",
);

const CHECK_RELAY: Advice = both(
    "Check that the mail server lets this machine and this sender address send to anyone. Its log \
     has the details.",
);

const CHECK_RECIPIENT: Advice = both(
    "Check the recipient's address for a typo. If it is correct, check that the mail server lets \
     this machine and this sender address send to anyone.",
);

const fn both(text: &'static str) -> Advice {
    (text, text)
}

/// `is_outage` says whether the server has refused several emails in a row.
pub(in crate::notifications) fn advice(error: &str, is_outage: impl FnOnce() -> bool) -> Advice {
    if error.starts_with(RESPONDED_TO_RECIPIENT) {
        return if is_outage() { CHECK_RELAY } else { CHECK_RECIPIENT };
    }
    if let Some(reply) = error.strip_prefix(RESPONDED) {
        let (code, text) = reply.split_once(':').unwrap_or((reply, ""));
        return for_reply(code.parse().unwrap_or_default(), reply::status(text));
    }

    match error {
        _ if error.starts_with(NO_TOKEN) => (
            "Check the mail.oauth_ settings. A client secret or refresh token may have expired.",
            "Check the OAuth fields. A client secret or refresh token may have expired.",
        ),
        _ if error.ends_with(ONLY_OAUTH) => USE_OAUTH,
        _ if error.starts_with(NO_MECHANISM) => (
            "Set mail.security to starttls or tls, or remove the login if the relay needs none.",
            "Check the encryption and the sign-in method, or clear the user name if none is needed.",
        ),
        _ if error.starts_with(UNTRUSTED) => (
            "If this is your server's fingerprint, set mail.fingerprint to it.",
            "If this is your server's fingerprint, trust the certificate in the email settings.",
        ),
        _ if error.ends_with(NO_STARTTLS) => (
            "Check mail.security and mail.port. For a relay without TLS, set mail.security to none \
             and mail.allow_unencrypted to true.",
            "Check the encryption and the port. For a relay without TLS, choose None.",
        ),
        _ if error.starts_with(UNREACHABLE) || error.starts_with(TOO_SLOW) => (
            "Check mail.host, mail.port and mail.security, and that no firewall blocks the port.",
            "Check the server, port and encryption, and that no firewall blocks the port.",
        ),
        _ if error.ends_with("confirms the date") => {
            both("Correct the server's clock, or confirm the date.")
        }
        _ => both("Check the mail server's log."),
    }
}

fn for_reply(code: u16, status: Option<Status>) -> Advice {
    match (code, status) {
        (_, Some((7, 30))) => USE_OAUTH,
        (_, Some((7, 139))) => both(
            "Turn on Authenticated SMTP for this mailbox in Microsoft 365, and sign in with OAuth.",
        ),
        (534 | 535, _) => (
            "Check mail.username and its password or OAuth permissions.",
            "Check the user name and its password or OAuth permissions. Google needs an app password.",
        ),
        (530, _) => (
            "Set mail.username with a password or OAuth, and mail.security to starttls or tls.",
            "Sign in with a password or OAuth, and choose STARTTLS or TLS.",
        ),
        (_, Some((1, 0 | 7 | 8) | (2, 252) | (7, 60))) => (
            "Set mail.from to an address that this account may send from, or have it unblocked.",
            "Use a sender address that this account may send from, or have it unblocked.",
        ),
        (_, Some((1, 1..=3 | 6 | 10))) => both("Check the recipient's address."),
        (554, Some((2, 2))) => both("If the sending mailbox is full, empty its Sent Items folder."),
        (_, Some((4, 5))) => both("A sending limit was reached. Wait, or use a relay."),
        (421 | 432, _) | (454, None) => {
            both("If the mail server has a rate limit, raise it or use a relay.")
        }
        _ => CHECK_RELAY,
    }
}
