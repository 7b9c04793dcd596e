//! Encrypts an API key that an admin entered, so that commands and tables do not show it. It becomes
//! unreadable when a restore rotates the link key, so a restored copy does not use it.

use super::{Secrets, sealed_email};

/// The HMAC's input. It differs from that of every token, and of emails.
const LABEL: &[u8] = b"sealed-api-key\0";

/// Encrypts a key. `None` if the system has no randomness.
pub fn seal(secrets: &Secrets, key: &str) -> Option<String> {
    sealed_email::seal_as(LABEL, secrets, key.as_bytes().to_vec())
}

/// Decrypts a key. `None` if the link key has changed.
pub fn open(secrets: &Secrets, sealed: &str) -> Option<String> {
    String::from_utf8(sealed_email::open_as(LABEL, secrets, sealed)?).ok()
}
