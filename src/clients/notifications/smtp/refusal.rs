//! Decides whether an SMTP refusal is about the email or about the settings, and what to change.
//!
//! The reply code does not tell: Microsoft 365 refuses a wrong sender with 550 after the body, and
//! Postfix reports a missing login at `RCPT TO`.

/// Enhanced status codes (RFC 3463) for a recipient that does not exist or cannot receive email.
const BAD_RECIPIENT: [&str; 7] = ["5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1", "5.4.1"];

/// Words in a refusal of one email's content.
const BAD_CONTENT: [&str; 3] = ["spam", "virus", "content"];

/// Enhanced status codes for a bad sender address, and for a sending quota at Google and Microsoft.
const BAD_SENDER: [&str; 5] = ["5.1.7", "5.1.8", "5.1.90", "5.2.252", "5.4.5"];

/// Words in a refusal of this client or sender, from servers without enhanced status codes.
const ABOUT_THE_SENDER: [&str; 8] = [
    "authenticat",
    "relay",
    "sender",
    "send as",
    "helo",
    "client host",
    "not verified",
    "submissionquota",
];

/// What to change, by the words in an error. The first match applies.
const ADVICE: [(&[&str], &str); 10] = [
    (
        &["token endpoint"],
        "Check the mail.oauth_ settings. A client secret or refresh token may have expired.",
    ),
    (
        &["5.7.30", "basic authentication"],
        "This server does not accept passwords. Set up OAuth with the mail.oauth_ settings, or \
         use a relay.",
    ),
    (
        &["smtpclientauthentication"],
        "Turn on Authenticated SMTP for this mailbox in Microsoft 365.",
    ),
    (
        &["5.7.60", "5.2.252", "sender address", "sender identity", "not verified"],
        "Set mail.from to an address that this account may send from, or grant it that permission.",
    ),
    (&["5.4.5", "5.1.90", "quota"], "A sending limit was reached. Wait, or use a relay."),
    (
        &["starttls", "certificate", "corrupt message"],
        "Check mail.security and mail.port. For a private CA, set mail.ca_file.",
    ),
    (
        &["does not offer"],
        "Set mail.security to starttls or tls, or remove the login if the relay needs none.",
    ),
    (&["with 535", "with 534"], "Check mail.username and its password or OAuth permissions."),
    (
        &["with 530", "authenticat", "relay", "access denied"],
        "Set mail.username with a password or OAuth, or allow this machine to relay.",
    ),
    (
        &["cannot send to", "took longer"],
        "Check mail.host, mail.port and mail.security, and that no firewall blocks the port.",
    ),
];

/// What to change in the form, by the setting that [`ADVICE`] names. The first match applies.
const FORM_ADVICE: [(&str, &str); 5] = [
    ("mail.from", "Use a sender address that this account may send from."),
    ("mail.host", "Check the server, port and encryption, and that no firewall blocks the port."),
    ("mail.ca_file", "Check the encryption and the port. A private CA needs the settings file."),
    ("mail.security", "Turn on encryption, or clear the user name if the server needs none."),
    ("mail.username", "Check the user name and password. Some providers need an app password."),
];

/// Whether a permanent refusal of the recipient or the body would end with other settings.
pub(super) fn is_about_settings(code: u16, text: &str) -> bool {
    let text = text.to_lowercase();
    let status = text.split_whitespace().next().unwrap_or_default();
    let mentions = |words: &[&str]| words.iter().any(|word| text.contains(word));
    if BAD_RECIPIENT.contains(&status) || mentions(&["user unknown", "no such user"]) {
        return false;
    }
    (530..=538).contains(&code)
        || status.starts_with("5.7.") && !mentions(&BAD_CONTENT)
        || BAD_SENDER.contains(&status)
        || mentions(&ABOUT_THE_SENDER)
}

/// What an admin can do about an error from sending an email.
pub fn advice(error: &str) -> &'static str {
    let error = error.to_lowercase();
    let found = ADVICE.iter().find(|(words, _)| words.iter().any(|word| error.contains(word)));
    found.map_or("Check the mail server's log.", |(_, advice)| advice)
}

/// The same for settings from the browser, in the words of its form.
pub(crate) fn form_advice(error: &str) -> &'static str {
    let advice = advice(error);
    let found = FORM_ADVICE.iter().find(|(setting, _)| advice.contains(setting));
    found.map_or(advice, |(_, advice)| advice)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_refusal_of_the_recipient_or_the_content_is_final() {
        for (code, text, is_settings) in [
            (554, "5.7.1 [address] Relay access denied", true),
            (550, "relay not permitted", true),
            (554, "5.2.252 SendAsDenied; not allowed to send as [address]", true),
            (550, "5.4.5 Daily user sending limit exceeded.", true),
            (550, "5.7.1 Service unavailable, Client host blocked using Spamhaus.", true),
            (550, "5.1.1 [address] User unknown in relay recipient table", false),
            (550, "5.4.1 Recipient address rejected: Access denied.", false),
            (554, "5.7.1 Spam message rejected", false),
            (552, "5.3.4 Message size exceeds fixed limit", false),
        ] {
            assert_eq!(is_about_settings(code, text), is_settings, "{text}");
        }
    }
}
