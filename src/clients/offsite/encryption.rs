//! The format of a copy: gzip inside age, so that standard tools open it without Greenroom.

use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};

use age::secrecy::ExposeSecret;
use age::{DecryptError, Decryptor, Encryptor, IdentityFile, Recipient};
use flate2::Compression;
use flate2::bufread::MultiGzDecoder;
use flate2::write::GzEncoder;

/// A new key pair.
pub struct RecoveryKey {
    /// The public key, `age1…`.
    pub recipient: String,
    /// The private key, `AGE-SECRET-KEY-1…`.
    pub identity: String,
}

/// Why a copy cannot be opened.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum OpenError {
    /// No key was given.
    #[error("it is encrypted")]
    NeedsKey,
    /// The key's file is something else.
    #[error("the key file has no line that starts with AGE-SECRET-KEY-")]
    NotAKey,
    /// It was encrypted to other keys.
    #[error("it was encrypted to another key")]
    WrongKey,
    /// It is cut off or was changed.
    #[error("it is incomplete or damaged ({0})")]
    Damaged(String),
}

const AGE_MAGIC: &[u8] = b"age-encryption.org/";
const GZIP_MAGIC: &[u8] = b"\x1f\x8b";

/// Generates an X25519 key.
#[expect(deprecated, reason = "the age 1.1 of Debian and Ubuntu cannot read post-quantum keys")]
pub fn generate_key() -> RecoveryKey {
    let identity = age::x25519::Identity::generate();
    let recipient = identity.to_public().to_string();
    RecoveryKey { recipient, identity: identity.to_string().expose_secret().to_owned() }
}

/// Checks that a copy can be encrypted to these public keys together.
pub fn check_recipients(recipients: &[String]) -> Result<(), String> {
    encryptor(recipients).map(drop)
}

/// Compresses and encrypts all of `plain`.
pub fn seal(plain: &mut dyn Read, recipients: &[String], out: &mut dyn Write) -> io::Result<()> {
    let encrypted = encryptor(recipients).map_err(io::Error::other)?.wrap_output(out)?;
    // Most of a backup is PDF, on which a higher level gains nothing.
    let mut compressed = GzEncoder::new(encrypted, Compression::fast());
    io::copy(&mut BufReader::with_capacity(1 << 18, plain), &mut compressed)?;
    compressed.finish()?.finish().map(drop)
}

/// Whether a file that starts with these bytes has to be decrypted or decompressed.
pub fn is_sealed(start: &[u8]) -> bool {
    start.starts_with(AGE_MAGIC) || start.starts_with(GZIP_MAGIC)
}

/// Undoes whichever of the two steps of [`seal`] the input has. `keys` is an age identity file.
/// A damaged input fails while it is read.
pub fn open<'a>(
    input: impl Read + 'a,
    keys: Option<&str>,
) -> Result<Box<dyn Read + 'a>, OpenError> {
    let damaged = |error: io::Error| OpenError::Damaged(error.to_string());
    let mut input: Box<dyn BufRead + 'a> = Box::new(BufReader::new(input));
    if input.fill_buf().map_err(damaged)?.starts_with(AGE_MAGIC) {
        let identities = identities(keys.ok_or(OpenError::NeedsKey)?)?;
        let identities = identities.iter().map(|identity| identity.as_ref() as &dyn age::Identity);
        let plain = Decryptor::new_buffered(input).and_then(|age| age.decrypt(identities));
        input = Box::new(BufReader::new(plain.map_err(|error| match error {
            DecryptError::NoMatchingKeys => OpenError::WrongKey,
            error => OpenError::Damaged(error.to_string()),
        })?));
    }
    if input.fill_buf().map_err(damaged)?.starts_with(GZIP_MAGIC) {
        return Ok(Box::new(MultiGzDecoder::new(input)));
    }
    Ok(input)
}

/// Whether a read from [`open`] failed because of the input's content.
pub fn is_damage(error: &io::Error) -> bool {
    use ErrorKind::{InvalidData, InvalidInput, UnexpectedEof};
    matches!(error.kind(), InvalidData | InvalidInput | UnexpectedEof)
}

/// The keys in a text, which may have passed through an editor or a password manager.
fn identities(text: &str) -> Result<Vec<Box<dyn age::Identity + Send + Sync>>, OpenError> {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-');
    let keys: Vec<&str> = words.filter(|word| word.starts_with("AGE-SECRET-KEY-")).collect();
    let file = IdentityFile::from_buffer(keys.join("\n").as_bytes()).ok();
    let found = file.and_then(|file| file.into_identities().ok());
    found.filter(|found| !found.is_empty()).ok_or(OpenError::NotAKey)
}

#[expect(deprecated, reason = "as in `generate_key`")]
fn encryptor(recipients: &[String]) -> Result<Encryptor, String> {
    let parse = |text: &String| -> Result<Box<dyn Recipient>, String> {
        if text.contains("AGE-SECRET-KEY") {
            return Err("is a private key; send the public one, which starts with age1".to_owned());
        }
        match (text.parse::<age::x25519::Recipient>(), text.parse::<age::pq::Recipient>()) {
            (Ok(key), _) => Ok(Box::new(key)),
            (_, Ok(key)) => Ok(Box::new(key)),
            _ => Err("is not a public key as `age-keygen` prints it".to_owned()),
        }
    };
    let keys = recipients.iter().map(parse).collect::<Result<Vec<_>, _>>()?;
    Encryptor::with_recipients(keys.iter().map(AsRef::as_ref)).map_err(|error| error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn opened(sealed: &[u8], keys: Option<&str>) -> Result<Vec<u8>, OpenError> {
        let mut plain = Vec::new();
        let read = open(sealed, keys)?.read_to_end(&mut plain);
        read.map(|_| plain).map_err(|error| {
            assert!(is_damage(&error), "{error:?}");
            OpenError::Damaged(error.to_string())
        })
    }

    #[test]
    fn a_copy_opens_only_whole_and_with_its_key() {
        let (key, mut sealed) = (generate_key(), Vec::new());
        seal(&mut &b"backup"[..], &[key.recipient], &mut sealed).unwrap();
        let saved = format!("\u{feff}# created by Notepad\r\n  {}  \r\n", key.identity);
        assert_eq!(opened(&sealed, Some(&saved)).unwrap(), b"backup");
        assert!(matches!(opened(&sealed, None), Err(OpenError::NeedsKey)));
        assert!(matches!(opened(&sealed, Some("age1")), Err(OpenError::NotAKey)));
        let other = generate_key().identity;
        assert!(matches!(opened(&sealed, Some(&other)), Err(OpenError::WrongKey)));
        for end in AGE_MAGIC.len()..sealed.len() {
            let cut = opened(&sealed[..end], Some(&saved));
            assert!(matches!(cut, Err(OpenError::Damaged(_))), "{end}: {cut:?}");
        }
    }
}
