//! Password hashing with Argon2id, off the async threads and with bounded concurrency. The work is
//! the same whether or not the account exists.

mod memory;

use argon2::password_hash::{self, phc::PasswordHash};
use argon2::{Algorithm, Argon2, Params, Version};
use greenroom_domain::error_key::ErrorKey;
use greenroom_domain::limit::{self, pools};
use greenroom_domain::refusal::FieldError;
use greenroom_domain::text_validation::wrong;
use greenroom_runtime::pool::{Pool, PoolFull};
use tokio::task;

/// Why a password could not be hashed or compared.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PasswordError {
    /// The requester has too many hashes waiting.
    #[error(
        "too many password checks are waiting for you or your network; try again in a few seconds"
    )]
    Busy(#[from] PoolFull),
    /// The stored hash cannot be read, or the machine has no memory for the work.
    #[error("a password could not be hashed or compared: {0}")]
    Fault(String),
}

/// Hashes and compares passwords, [`pools::HASHES`] at once.
#[derive(Clone, Debug)]
pub struct Passwords {
    pool: Pool,
}

/// The cost: 19 MiB, 2 passes, 1 lane. It is OWASP's minimum, and two cores can sustain it. Hashes
/// record their own cost, so raising it keeps older hashes valid.
const MEMORY_KIB: u32 = 19 * 1_024;
const PASSES: u32 = 2;
const LANES: u32 = 1;

/// What RFC 9106 recommends for a salt.
pub const DIGEST_SALT_BYTES: usize = 16;

const DIGEST_BYTES: usize = 32;

/// A dummy hash for a missing account or password. Nothing matches it, and the work is the same.
const DUMMY_HASH: &str = "$argon2id$v=19$m=19456,t=2,p=1$Z3JlZW5yb29tbm9ib2R5IQ\
    $AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8";

/// Common passwords: words and keyboard rows. They are compared in lower case, without punctuation
/// or spaces.
const COMMON: [&str; 41] = [
    "abc",
    "abcd",
    "abcdef",
    "admin",
    "administrator",
    "adminadmin",
    "asdfghjkl",
    "baseball",
    "changeme",
    "changemenow",
    "default",
    "dragon",
    "football",
    "greenroom",
    "hello",
    "helloworld",
    "iloveyou",
    "interview",
    "iwanttobehired",
    "letmein",
    "letmeinplease",
    "login",
    "master",
    "monkey",
    "mypassword",
    "newpassword",
    "pass",
    "password",
    "passwordpassword",
    "princess",
    "qazwsxedc",
    "qwerty",
    "qwertyuiop",
    "qwertzuiop",
    "secret",
    "sunshine",
    "superman",
    "temppassword",
    "thisisapassword",
    "welcome",
    "whatever",
];

/// Common passwords that mix in digits.
const COMMON_AS_TYPED: [&str; 6] = [
    "1q2w3e4r5t6y",
    "1qaz2wsx3edc",
    "123qweasdzxc",
    "zaq12wsxcde3",
    "1234qwerasdf",
    "q1w2e3r4t5y6",
];

/// The longest unit that counts as repetition: "abcdabcdabcd" is as weak as four characters.
const PIECE_CHARS_MAX: usize = 4;

impl Passwords {
    /// Creates the hasher with an empty pool.
    pub fn new() -> Passwords {
        Passwords { pool: Pool::new(pools::HASHES) }
    }

    /// A new hash with a new salt, as a PHC string.
    pub async fn hash(&self, password: String) -> Result<String, PasswordError> {
        self.work(move || {
            let hash = memory::hash(&hasher(), password.as_bytes()).map_err(|e| fault(&e))?;
            Ok(hash.to_string())
        })
        .await
    }

    /// Whether the password matches the hash. Without a hash it is false, after the same work.
    pub async fn verify(
        &self,
        password: String,
        hash: Option<String>,
    ) -> Result<bool, PasswordError> {
        self.work(move || {
            let stored = PasswordHash::new(hash.as_deref().unwrap_or(DUMMY_HASH))
                .map_err(|error| PasswordError::Fault(format!("the stored hash: {error}")))?;
            let same = memory::verify(password.as_bytes(), &stored).map_err(|e| fault(&e))?;
            Ok(same && hash.is_some())
        })
        .await
    }

    /// A deterministic digest of a secret and salt, as hard to reverse as a stored hash.
    pub async fn digest(
        &self,
        secret: String,
        salt: [u8; DIGEST_SALT_BYTES],
    ) -> Result<[u8; DIGEST_BYTES], PasswordError> {
        self.work(move || {
            let mut digest = [0; DIGEST_BYTES];
            memory::derive(&hasher(), secret.as_bytes(), &salt, &mut digest)
                .map_err(|error| PasswordError::Fault(error.to_string()))?;
            Ok(digest)
        })
        .await
    }

    /// Runs work on a blocking thread once the pool has a slot.
    async fn work<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> Result<T, PasswordError> + Send + 'static,
    ) -> Result<T, PasswordError> {
        let permit = self.pool.acquire().await?;
        // The thread holds the permit, so a cancelled caller frees it only when the work ends.
        let done = task::spawn_blocking(move || {
            let result = work();
            drop(permit);
            result
        });
        done.await.map_err(|error| PasswordError::Fault(error.to_string()))?
    }
}

impl Default for Passwords {
    fn default() -> Passwords {
        Passwords::new()
    }
}

/// Whether a new password is hard enough to guess. `names` are the person's and the organisation's.
///
/// There are no character class rules, because they lead to worse passwords.
pub fn check_strength(password: &str, email: &str, names: &[&str]) -> Result<(), FieldError> {
    let refuse = |detail: &str, key: ErrorKey| Err(wrong("password", detail).with_key(key));
    let chars = password.chars().count();
    if chars < limit::PASSWORD_CHARS_MIN {
        let min = limit::PASSWORD_CHARS_MIN;
        let detail = format!("too short: {chars} characters, at least {min} are needed");
        return refuse(&detail, ErrorKey::PasswordTooShort { min });
    }
    if password.len() > limit::PASSWORD_BYTES_MAX {
        let (length, max) = (password.len(), limit::PASSWORD_BYTES_MAX);
        let detail = format!("too long: {length} bytes where {max} are allowed");
        return refuse(&detail, ErrorKey::over_bytes(password, max));
    }
    if is_repetitive(password) || is_sequential(password) {
        let detail = "repeated or sequential characters are easy to guess; choose another password";
        return refuse(detail, ErrorKey::PasswordRepetitive);
    }
    let typed = letters_and_digits(password);
    let stem = stem(password);
    let common = COMMON.contains(&typed.as_str()) || COMMON_AS_TYPED.contains(&typed.as_str());
    if common {
        let detail = "one of the most common passwords; choose another one";
        return refuse(detail, ErrorKey::PasswordCommon);
    }
    let host = email.split_once('@').map_or("", |(local, _)| local);
    let own = names.iter().copied().chain([email, host]);
    // A name followed by a year still counts as that name.
    let is_own = |known: &str| {
        let known = letters_and_digits(known);
        !known.is_empty() && (known == typed || stem == self::stem(&known) && !stem.is_empty())
    };
    if own.into_iter().any(is_own) {
        let detail = "must not be your email address or name; choose another one";
        return refuse(detail, ErrorKey::PasswordPersonal);
    }
    Ok(())
}

fn hasher() -> Argon2<'static> {
    let params = Params::new(MEMORY_KIB, PASSES, LANES, None);
    let params = params.expect("invariant: the cost is within what Argon2 allows");
    Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
}

fn fault(error: &password_hash::Error) -> PasswordError {
    PasswordError::Fault(error.to_string())
}

/// Whether the text repeats one short unit; the last repetition may be partial.
fn is_repetitive(text: &str) -> bool {
    let chars: Vec<char> = text.to_lowercase().chars().collect();
    (1..=PIECE_CHARS_MAX)
        .any(|piece| chars.len() > piece && chars.iter().zip(&chars[piece..]).all(|(a, b)| a == b))
}

/// Whether the text counts up or down, as 123456789012 and abcdefghijkl do.
fn is_sequential(text: &str) -> bool {
    let chars: Vec<char> = text.to_lowercase().chars().collect();
    let follows = |a: char, b: char| match (a.to_digit(10), b.to_digit(10)) {
        (Some(a), Some(b)) => (a + 1) % 10 == b,
        _ => u32::from(a) + 1 == u32::from(b),
    };
    let all = |check: &dyn Fn(char, char) -> bool| chars.windows(2).all(|w| check(w[0], w[1]));
    all(&follows) || all(&|a, b| follows(b, a))
}

fn letters_and_digits(text: &str) -> String {
    text.to_lowercase().chars().filter(|c| c.is_alphanumeric()).collect()
}

/// The base word: without leading and trailing digits or symbols, and with leetspeak undone.
fn stem(text: &str) -> String {
    let text = text.to_lowercase();
    let word = text.trim_matches(|c: char| !c.is_alphabetic() && c != '@' && c != '$');
    let letters = word.chars().map(|c| match c {
        '0' => 'o',
        '1' | '!' => 'i',
        '3' => 'e',
        '4' | '@' => 'a',
        '5' | '$' => 's',
        '7' => 't',
        other => other,
    });
    letters.filter(|c| c.is_alphanumeric()).collect()
}

#[cfg(test)]
mod tests {
    use std::pin::pin;
    use std::task::{Context, Poll, Waker};

    use argon2::password_hash::PasswordHasher;
    use greenroom_runtime::pool::{ClientNetwork, Requester, RequesterId};

    use super::*;

    #[tokio::test]
    async fn only_the_right_password_matches_its_hash() {
        let passwords = Passwords::new();
        let hash = passwords.hash("correct horse".to_owned()).await.unwrap();
        assert!(hash.starts_with("$argon2id$v=19$m=19456,t=2,p=1$"), "{hash}");
        assert_ne!(hash, passwords.hash("correct horse".to_owned()).await.unwrap(), "salted");
        for (password, fits) in [("correct horse", true), ("Correct horse", false), ("", false)] {
            let verified = passwords.verify(password.to_owned(), Some(hash.clone())).await;
            assert_eq!(verified, Ok(fits), "{password}");
        }
    }

    #[tokio::test]
    async fn unknown_account_fails_with_the_same_hashing_cost() {
        let dummy = PasswordHash::new(DUMMY_HASH).unwrap();
        let real: PasswordHash = hasher().hash_password(b"any").unwrap();
        assert_eq!(dummy.params.to_string(), real.params.to_string());
        assert_eq!((dummy.algorithm, dummy.version), (real.algorithm, real.version));
        let length = |hash: &PasswordHash| hash.hash.as_ref().unwrap().len();
        assert_eq!(length(&dummy), length(&real));
        assert_eq!(Passwords::new().verify("any".to_owned(), None).await, Ok(false));
    }

    #[tokio::test]
    async fn corrupt_hash_is_an_error_not_a_wrong_password() {
        for damaged in ["", "x", "$argon2id$v=19$m=1,t=2,p=1$c2FsdHNhbHQ$aGFzaA", "$md5$x$y"] {
            let verified =
                Passwords::new().verify("any".to_owned(), Some(damaged.to_owned())).await;
            assert!(!matches!(verified, Ok(true)), "{damaged}: {verified:?}");
        }
        let verified = Passwords::new().verify("any".to_owned(), Some("x".to_owned())).await;
        assert!(matches!(verified, Err(PasswordError::Fault(_))), "{verified:?}");
    }

    #[tokio::test]
    async fn flood_from_one_network_does_not_block_another() {
        let passwords = Passwords::new();
        let from = |n: u8| {
            let requester = RequesterId::Address(ClientNetwork::of([192, 0, 2, n].into()));
            Requester { who: requester, vital: true }
        };
        let mut context = Context::from_waker(Waker::noop());
        let mut flood = Vec::new();
        for _ in 0..pools::HASHES.network + pools::HASHES.waiting {
            let mut one = Box::pin(from(1).during(passwords.verify("any".to_owned(), None)));
            assert!(one.as_mut().poll(&mut context).is_pending());
            flood.push(one);
        }
        // Poll once instead of awaiting, which would hang if the queue had no limit.
        let refused = pin!(from(1).during(passwords.verify("any".to_owned(), None)));
        assert_eq!(refused.poll(&mut context), Poll::Ready(Err(PasswordError::Busy(PoolFull))));
        let verified = from(2).during(passwords.verify("any".to_owned(), None)).await;
        assert_eq!(verified, Ok(false));
    }

    #[test]
    fn weak_passwords_are_rejected() {
        let check = |password: &str| {
            check_strength(
                password,
                "ada.lovelace@example.org",
                &["Ada Lovelace", "Analytical Engines"],
            )
        };
        let long = "ab cd ef gh i".repeat(100);
        for good in ["violet kettle swims", "zqkm-vtxp-wjrh", "ünterwegs im März", "92736450018263"]
        {
            assert_eq!(check(good), Ok(()), "{good}");
        }
        for weak in [
            "",
            "sevench",
            "ééééééééééé",
            &long,
            "aaaaaaaaaaaa",
            "abcabcabcabcab",
            "123456789012",
            "987654321098",
            "abcdefghijkl",
            "PasswordPassword",
            "1q2w3e4r5t6y",
            "qwertyuiop",
            "I love you!",
            "ada.lovelace@example.org",
            "Ada Lovelace",
            "AdaLovelace1815",
            "ada.lovelace!",
            "analytical engines 1",
        ] {
            let found = check(weak).unwrap_err();
            assert_eq!(found.field, "password");
            assert!(!found.detail.contains(weak) || weak.is_empty(), "no password in an answer");
        }
    }
}
